//! Tickets in the wallets of phones: signed files for Apple Wallet ([`apple`]), and links with a signed token for
//! Google Wallet ([`google`]).
//!
//! Both show the same [`Ticket`]. Its code is the one on the printed ticket, so doors treat all forms alike. Texts come
//! from the caller. Nothing here reads a clock or opens a connection.
//!
//! A pass for Google is inserted through its REST API, because a link with the whole pass exceeds the safe length of
//! 1,800 characters. That link is the fallback. Tests check signatures with OpenSSL, and fields against published
//! types.

pub mod apple;
pub mod google;
mod key;
mod ticket;

pub use key::{Key, KeyError};
pub use ticket::{ChangingDigits, Colours, Event, Order, Place, Ticket};
