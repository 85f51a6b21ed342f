//! Receipts and invoices of paid orders, and the documents that correct them.
//!
//! The log gives each its number (`ledger/src/orders/invoicing.rs`), and the catalogue keeps what applied when the order was paid, so a
//! document is the same whenever it is written.
//!
//! | module | contents |
//! |---|---|
//! | `tax` | what the organizer states: the seller, and the tax in prices |
//! | `facts` | what applied to the event when an order was paid |
//! | `amounts` | lines and sums for each rate |
//! | `content` | everything that stands on a document |
//! | `number` | how numbers are written |
//! | `print`, `xml` | the document for people, and for programs (EN 16931) |
//! | `address` | the company to which an invoice is addressed |
//! | `routes` | reading them |

pub mod address;
mod amounts;
pub mod content;
pub(crate) mod facts;
mod number;
pub mod print;
pub mod routes;
pub mod tax;
mod texts;
pub mod xml;

pub(crate) use number::{of_order as numbers, seconds};
