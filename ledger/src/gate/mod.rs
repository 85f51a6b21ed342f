//! Admission at the doors: the decision whether a scanned ticket admits its holder (P11).
//!
//! If a ticket is scanned twice, the scan that reaches the log first is the valid entry. An offline scanner has already
//! let the visitor in, so its scans are always recorded. If such a scan is a second entry, it is recorded as a *clash*,
//! and reported with the time and door of the first entry. Each scan has an id, so a scan that is sent twice counts
//! once.
//!
//! The scans of a ticket are stored with the ticket (`seats/tickets.rs`). This folder contains the decisions, the
//! counts for each door, and the tickets that another system has sold.

mod decide;
mod doors;
mod import;
mod imported;
mod record;
mod renew;
mod unpaid;

pub use decide::{Effect, Question, decide};
pub use doors::{Door, DoorTable, EventDoors};
pub use imported::{ImportedRecord, ImportedTickets};
