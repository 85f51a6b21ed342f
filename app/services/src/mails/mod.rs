//! Mails about orders, with their files: the tickets as a PDF, and the event as a calendar file.
//!
//! | module | contents |
//! |---|---|
//! | `due` | which mails are due, from the replicated state of a shard |
//! | `letter` | what a mail says |
//! | `latest_return` | which tickets were returned last, and what goes back for them |
//! | `previous` | what applied before an event was changed, beside what applies now |
//! | `outbox` | mails that are sent from the people's store |
//! | `passed_on` | the mail to somebody who got tickets from others |
//! | `holders` | the mails to the same people when something happens to these tickets |
//! | `order_mail` | the complete mail, and its files |
//! | `paper_logos` | logos of houses on printed tickets and receipts |
//! | `tickets` | the tickets of an order with everything that is written on them |
//! | `html` | the mail as a page: one table, no remote pictures |
//! | `texts` | the words, in every language |
//! | `routes` | downloading the files, and sending the mail again |

mod due;
pub(crate) mod holders;
mod html;
mod latest_return;
mod letter;
pub mod order_mail;
mod outbox;
mod paper_logos;
mod passed_on;
mod previous;
pub mod routes;
mod texts;
pub mod tickets;

pub use due::OrderMails;
pub(crate) use due::{due_messages, message as order_message};
pub(crate) use html::{FONT, escaped};
pub(crate) use order_mail::notice;
pub(crate) use paper_logos::PaperLogos;
pub use passed_on::HolderMails;
pub(crate) use passed_on::message as holder_message;
pub use tickets::{Words, order_name};
pub(crate) use tickets::{order_page, seat_words};
