//! Mails about orders, with their files: the tickets as a PDF, and the event as a calendar file.
//!
//! | module | contents |
//! |---|---|
//! | `due` | the queue of due emails, from the replicated state of a shard |
//! | `letter` | content of an email |
//! | `latest_return` | tickets and refund of the latest return |
//! | `refund` | subjects and sentences about refunds and failed payments |
//! | `previous` | previous and current details of a changed event |
//! | `outbox` | mails that are sent from the people's store |
//! | `passed_on` | the email to the recipient of transferred tickets |
//! | `holders` | the mails to the same people when something happens to these tickets |
//! | `holder_rules` | sentences about transfer, return and resale |
//! | `order_mail` | the complete mail, and its files |
//! | `paper_logos` | logos of houses on printed tickets and receipts |
//! | `tickets` | the tickets of an order with everything that is written on them |
//! | `html` | the mail as a page: one table, no remote pictures |
//! | `texts` | the words, in every language |
//! | `downloads`, `resend` | downloading the files, and sending the email again |

pub mod downloads;
mod due;
pub(crate) mod holder_rules;
pub(crate) mod holders;
mod html;
mod latest_return;
mod letter;
mod order_mail;
mod outbox;
mod paper_logos;
mod passed_on;
mod previous;
mod refund;
mod resend;
mod tickets;

pub use due::OrderMails;
pub(crate) use due::{due_messages, message as order_message};
pub(crate) use html::{FONT, escaped};
pub(crate) use order_mail::notice;
pub(crate) use paper_logos::PaperLogos;
pub use passed_on::HolderMails;
pub(crate) use passed_on::message as holder_message;
pub use resend::resend_tickets;
pub use tickets::order_name;
pub(crate) use tickets::{Words, dated_name, order_page, seat_words};
