//! Receipts and invoices of paid orders, and the documents that correct them.
//!
//! A document is written on request, and is the same every time. The log gives it its number and its amounts (`ledger/src/invoices`).
//! Whatever else it states is read as it was when the document was issued, never as it is now (ADR 0123).
//!
//! | module | contents |
//! |---|---|
//! | `tax` | the seller, and the tax in prices |
//! | `facts` | event details at the time of payment |
//! | `amounts` | lines and sums for each rate |
//! | `sequence` | the order in which documents were issued |
//! | `remainder` | what corrections take back, and what they leave |
//! | `content` | content of a document |
//! | `number` | format of invoice numbers |
//! | `print`, `xml` | the document for people, and for programs (EN 16931) |
//! | `unpaid` | the layout of confirmations and pro forma invoices |
//! | `address` | the company to which an invoice is addressed |
//! | `addressee` | the buyer's name, email address and language on a document |
//! | `recipients` | the stored addresses of all recipients |
//! | `vat_id` | VAT ids as they are printed, and in the XML |
//! | `countries` | country codes, VAT id prefixes and postcodes |
//! | `documents` | listing and downloading the documents of an order |

pub mod address;
mod addressee;
mod amounts;
pub(crate) mod content;
mod countries;
pub mod documents;
pub(crate) mod facts;
pub(crate) mod number;
mod print;
mod recipients;
mod remainder;
mod sequence;
pub mod tax;
pub(crate) mod unpaid;
mod vat_id;
mod xml;

pub use content::percent;
pub(crate) use number::of_order as numbers;
