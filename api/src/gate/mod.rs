//! The doors of an event: phones of stewards, and other scanners.
//!
//! An organizer makes a setup code for a door (`setups`), and the phone that reads it first gets a key (`devices`). It loads the
//! event's tickets once (`tickets`), so that it can decide without a connection, and follows the other doors (`changes`). Scans are
//! decided in the log (`scans`). `attendance` tells the organizer about the evening, and `attendees` is the list on paper. `search`
//! finds people who have no ticket at hand. Tickets that another system has sold can be `imported`. The house lists and
//! revokes its `scanners`, and turns `old_codes` off.

pub(crate) mod attendance;
pub(crate) mod attendees;
pub(crate) mod changes;
pub(crate) mod devices;
mod door;
pub(crate) mod event;
mod expected;
mod holder;
pub(crate) mod imported;
mod kept_lists;
mod known_tickets;
mod list;
mod next_event;
pub(crate) mod old_codes;
mod read_code;
pub(crate) mod scanners;
pub(crate) mod scans;
pub(crate) mod search;
pub(crate) mod setups;
pub(crate) mod tickets;

pub(crate) use door::DoorNames;
pub(crate) use expected::last_name_first;
pub(crate) use kept_lists::TicketLists;
pub(crate) use known_tickets::{KnownTicket, Opener};
pub use next_event::next_event;
pub use setups::{SetupAnswer, set_up};
