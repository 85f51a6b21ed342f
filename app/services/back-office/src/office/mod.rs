//! The box office.

pub mod answers;
pub(crate) mod booking;
pub mod cancelled;
pub mod closings;
pub mod corrected_address;
pub mod counter;
mod customer;
pub mod debts;
pub(crate) mod delayed;
pub mod find;
mod find_archived;
pub mod guest_list;
pub mod history;
pub(crate) mod named;
pub(crate) mod new_codes;
pub mod order_file;
pub mod pay;
pub mod payout;
pub(crate) mod people_index;
mod people_search;
pub mod print;
pub mod refund;
pub mod release;
mod reminders;
pub mod reservations;
pub mod split;
mod sums;
pub mod takings;
pub mod ticket_history;

pub(crate) use find::seat_names;
pub use people_index::PeopleIndex;
pub use reminders::ReminderMails;
