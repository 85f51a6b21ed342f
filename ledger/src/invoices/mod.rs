//! Invoices. An order stores the numbers, dates and amounts of its documents; their texts and tax are computed outside
//! of the ledger.

mod amounts;
mod invoice;
mod numbering;
mod reissue;

pub use invoice::{Correction, ExactAmount, FurtherInvoice, Invoice, Issued, Reissue};
pub(crate) use invoice::{FactsNumber, InvoiceCounts};
