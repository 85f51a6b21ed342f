//! The box office.
//!
//! | module | contents |
//! |---|---|
//! | `find`, `named` | order search by name, seat or code |
//! | `people_index`, `people_search` | names and addresses, decrypted in memory |
//! | `history` | everything that has happened to an order |
//! | `order_file` | notes about an order, and another address for its mails |
//! | `corrected_addresses` | erasure of the people to whom such an address belongs |
//! | `counter`, `pay`, `release` | reserving for a customer, recording the payment, and cancelling a reservation |
//! | `guest_list` | complimentary tickets for a list of names |
//! | `customer` | the person who is served |
//! | `reservations` | groups, changes of reservations, their confirmations and pro forma invoices |
//! | `split` | seats of an order that go to another person |
//! | `blocking` | seats that are taken out of the sale |
//! | `reminders` | the email before a reservation expires |
//! | `cancelled` | reservations that end because their event is cancelled |
//! | `booking` | commands of clerks that move money, and what went where |
//! | `debts`, `payout` | refunds that are owed, and their payout |
//! | `sums` | takings and payouts by clerk |
//! | `takings`, `closings` | the takings report; counting and closing a till |

pub mod blocking;
pub(crate) mod booking;
pub(crate) mod cancelled;
pub mod closings;
pub(crate) mod corrected_addresses;
pub mod counter;
mod customer;
pub mod debts;
pub mod find;
mod find_archived;
pub mod guest_list;
pub mod history;
mod named;
pub mod order_file;
pub mod pay;
pub mod payout;
mod people_index;
mod people_search;
pub mod release;
mod reminders;
pub mod reservations;
pub mod split;
mod sums;
pub mod takings;

pub use self::blocking::SEATS_BYTES_MAX;
pub(crate) use self::blocking::check_seats_count;
pub(crate) use self::find::seat_names;
pub(crate) use self::people_index::Contact;
pub use self::people_index::PeopleIndex;
pub(crate) use self::people_search::{contact, order_contact};
pub use self::reminders::ReminderMails;
