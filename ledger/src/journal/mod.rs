//! The double-entry journal of all money of paid orders (P13, ADR 0090).
//!
//! | module | contents |
//! |---|---|
//! | `posting` | accounts, kinds of postings, and the posting itself |
//! | `derive` | the postings that follow from an order's state: the only place that maps states to accounts |
//! | `record` | appending postings when a command changes an order |
//! | `booked`, `booking` | what the feed reports when a paid order changes |
//! | `totals` | sums of postings |
//! | `index`, `queries` | totals by event, and indexes of tills, debts and disputes |
//!
//! An order that has not changed since it was paid stores no postings; they are derived from its state. The postings
//! are stored when the order first changes. For each change, the journal compares the derived totals before and after,
//! and appends postings for the difference. Command handlers therefore never write postings, and stored postings never
//! change.
//!
//! Below cluster version 5, no postings are stored, because replicas of older releases must have the same state.
//!
//! A payment whose order ended without a sale is cancelled or refunded in full (`payments/`), and has no postings.

mod booked;
mod booking;
mod cause;
mod derive;
mod index;
mod posting;
mod queries;
mod record;
mod state;
mod totals;

pub use booked::{BookedItem, BookedPayment, Booking};
pub(crate) use cause::Cause;
pub use posting::{Account, Posting, PostingKind, VoidTime};
pub(crate) use queries::of_event;
pub(crate) use state::Journal;
pub use totals::{Flow, OrderMoney, Total, Totals, unsigned};
