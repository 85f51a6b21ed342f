//! Receipts and invoices of paid orders, and the documents that correct them.
//!
//! A document is written on request, and is the same every time. The log gives it its number and its amounts
//! (`ledger/src/invoices`). All its other content is read as it was when the document was issued, never as it is now
//! (ADR 0055).

pub mod address;
pub mod address_fields;
mod addressee;
pub(crate) mod amounts;
pub mod content;
mod countries;
pub mod documents;
pub mod facts;
pub mod number;
mod print;
pub mod pro_forma;
pub mod recipients;
pub(crate) mod remainder;
pub(crate) mod sequence;
pub mod unpaid;
pub mod vat_id;
mod xml;

pub use amounts::tax_in;
pub use content::percent;
pub use number::of_order as numbers;
