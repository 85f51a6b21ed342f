//! The box office.
//!
//! | module | contents |
//! |---|---|
//! | `find`, `named` | order search by name, seat or code |
//! | `people_index`, `people_search` | names and addresses, decrypted in memory |
//! | `history` | everything that has happened to an order |
//! | `order_file` | notes about an order, and another address for its mails |
//! | `counter`, `pay`, `release` | reserving for a customer, recording the payment, and cancelling a reservation |
//! | `guest_list` | complimentary tickets for a list of names |
//! | `customer` | the person who is served |
//! | `split` | seats of an order that go to another person |
//! | `blocking` | seats that are taken out of the sale |
//! | `reminders` | the email before a reservation expires |
//! | `cancelled` | reservations that end because their event is cancelled |
//! | `sums`, `taken_at` | takings by clerk, and their times |
//! | `takings`, `closings` | the takings report; counting and closing a till |

pub mod blocking;
pub(crate) mod cancelled;
pub mod closings;
pub mod counter;
mod customer;
pub mod find;
pub mod guest_list;
pub mod history;
mod named;
pub mod order_file;
pub mod pay;
mod people_index;
mod people_search;
pub mod release;
mod reminder_texts;
mod reminders;
pub mod split;
mod sums;
mod taken_at;
pub mod takings;

pub use self::blocking::SEATS_BYTES_MAX;
pub(crate) use self::blocking::check_seats_count;
pub(crate) use self::counter::office_shard;
pub(crate) use self::find::seat_names;
pub(crate) use self::people_index::Contact;
pub use self::people_index::PeopleIndex;
pub(crate) use self::people_search::{contact, order_contact};
pub use self::reminders::ReminderMails;
pub(crate) use self::taken_at::taken_at;
