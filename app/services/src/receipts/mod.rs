//! Receipts and invoices of paid orders, and the documents that correct them.
//!
//! The log gives each its number (`ledger/src/orders/invoicing.rs`), and the catalogue keeps what applied when the order was paid, so a
//! document is the same whenever it is written.
//!
//! | module | contents |
//! |---|---|
//! | `tax` | the seller, and the tax in prices |
//! | `facts` | event details at the time of payment |
//! | `amounts` | lines and sums for each rate |
//! | `content` | content of a document |
//! | `number` | format of invoice numbers |
//! | `print`, `xml` | the document for people, and for programs (EN 16931) |
//! | `address` | the company to which an invoice is addressed |
//! | `documents` | listing and downloading the documents of an order |

pub mod address;
mod amounts;
pub(crate) mod content;
pub mod documents;
pub(crate) mod facts;
mod number;
mod print;
pub mod tax;
mod texts;
mod xml;

pub(crate) use number::{of_order as numbers, seconds};
