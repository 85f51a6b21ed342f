//! The doors of an event: phones of stewards, and other scanners.
//!
//! An organizer makes a setup code for a door (`setups`), and the phone that reads it first gets a key (`devices`). It
//! loads the event's tickets once (`list`), so that it can decide without a connection, and follows the other doors
//! (`changes`). Scans are decided in the log (`scans`). `attendance` tells the organizer about the evening, and
//! `attendees` is the list on paper. `search` finds people who have no ticket at hand, and gives a `handle` for each.
//! `imported` looks up tickets that another system has sold. The house lists and revokes its `scanners`, and sees their
//! last `contact`. `terms` has the rules for days and extras. `unpaid` finds the tickets whose money has gone back.

pub mod attendance;
pub mod attendees;
pub mod changes;
mod contact;
pub mod devices;
mod door;
pub mod door_rules;
pub mod event;
mod expected;
pub mod handle;
mod holder;
pub mod imported;
pub mod imported_details;
mod known_tickets;
pub mod list;
mod list_cache;
mod matching;
mod next_event;
mod read_code;
mod scan_order;
pub mod scanners;
pub mod scans;
pub mod search;
pub mod setups;
pub mod terms;
mod unpaid;

pub use door::DoorNames;
pub use known_tickets::{KnownTicket, Opener};
pub use list_cache::TicketLists;
pub use next_event::next_event;
pub use scan_order::in_time_order;
pub use setups::set_up;
