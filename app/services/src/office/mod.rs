//! The box office.
//!
//! | module | contents |
//! |---|---|
//! | `find`, `named` | the order of somebody who calls and remembers only a name, a seat or a code |
//! | `people_index`, `people_search` | names and addresses, decrypted in memory |
//! | `history` | everything that has happened to an order |
//! | `order_file` | notes about an order, and another address for its mails |
//! | `counter`, `pay`, `release` | reserving for somebody else, the money that was taken for it, and seats that nobody wants after all |
//! | `customer` | the person who is served |
//! | `split` | seats of an order that become somebody else's |
//! | `blocking` | seats that are taken out of the sale |
//! | `reminders` | the mail before kept seats are free again |
//! | `cancelled` | reservations that end because their event is cancelled |
//! | `sums`, `taken_at` | what each person has taken, and when |
//! | `takings`, `closings` | the same between two times; counting and closing a till |

pub mod blocking;
pub(crate) mod cancelled;
pub mod closings;
pub mod counter;
mod customer;
pub mod find;
pub mod history;
mod named;
pub mod order_file;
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
pub(crate) use self::find::seat_names;
pub(crate) use self::people_index::{Contact, PeopleIndex};
pub(crate) use self::people_search::{contact, order_contact};
pub use self::reminders::ReminderMails;
pub(crate) use self::taken_at::taken_at;
