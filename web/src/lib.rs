//! Web pages: the shop for buyers, the gate for stewards, and the operators' page. All files are embedded in the program; pages load nothing from
//! other origins.

pub mod gate;
pub mod operator;
mod organizer;
mod page_headers;
mod router;
pub mod shop;

pub use router::router;
