//! Formats of banks.

mod archive;
mod camt;
mod charset;
mod columns;
pub mod epc;
mod iban;
mod pain;
mod reference;
mod sepa;
mod statement;
mod table;

pub use iban::{Iban, grouped, parse_bic};
pub use pain::{CreditTransfer, Debtor, Obstacle, PostalAddress, TransferFile};
pub use reference::Reference;
pub use statement::{
    Amount, ENTRIES_MAX, Entry, Statement, StatementError, read_statements, shortened,
};
