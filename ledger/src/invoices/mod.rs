//! Invoice numbers. An order stores the numbers and dates of its documents; their content is computed outside of the ledger.

mod invoice;
mod numbering;

pub use invoice::{Correction, FurtherInvoice, Invoice, Issued};
pub(crate) use invoice::{FactsNumber, InvoiceCounts};
