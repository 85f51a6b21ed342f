//! Formats of banks.

mod archive;
mod camt;
mod charset;
mod columns;
mod doubts;
pub mod epc;
mod iban;
mod layout;
mod mapping;
mod overview;
mod pain;
mod proposal;
mod reference;
mod rows;
mod sepa;
mod statement;
mod table;
mod values;

pub use columns::Column;
pub use iban::{Iban, grouped, parse_bic};
pub use mapping::{DateOrder, Mapping};
pub use overview::{Overview, Sample};
pub use pain::{CreditTransfer, Debtor, Obstacle, PostalAddress, TransferFile};
pub use reference::{Reference, transfer_in, transfer_mark};
pub use statement::{Amount, ENTRIES_MAX, Entry, Statement, StatementError, StatementFile, read_statements, shortened};
pub use table::{Reading, Tables};
