//! Admission at the doors: the decision whether a scanned ticket admits its holder (P11).
//!
//! The first entry in the log counts. A door that could not ask has already let its people in, so its scans are recorded in any
//! case, and a second entry becomes a clash with the time and place of the first one. Scans have ids: a repeated one counts once.
//!
//! The scans of a ticket are stored with the ticket (`seats/tickets.rs`). This folder has the decisions, what is counted for each
//! door, and the tickets that another system has sold.

mod decide;
mod doors;
mod import;
mod imported;
mod record;
mod renew;

pub use decide::{Effect, Question, decide};
pub use doors::{Door, DoorTable, EventDoors};
pub use imported::{ImportedRecord, ImportedTickets};
