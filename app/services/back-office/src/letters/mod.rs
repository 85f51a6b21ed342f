//! Announcements (`letters` in the API): emails to the ticket holders of an event, one of its days, a part of the hall,
//! or a ticket type.
//!
//! The people's store keeps an announcement with its recipients, each of whom gets one email, however many tickets they
//! have (`people::Letter`).
//!
//! | module | contents |
//! |---|---|
//! | `recipients` | the holders of matching tickets |
//! | `content` | subject, body and audience |
//! | `written` | the email to one recipient |
//! | `source` | the mails that are due |
//! | `manage`, `view` | sending an announcement, and its delivery progress |
//! | `reminder`, `reminder_mails` | the reminder on the day before an event, which is stored as a letter too |

mod content;
mod delivery;
pub mod manage;
pub(crate) mod recipients;
mod reminder;
mod reminder_mails;
mod source;
mod view;
mod written;

pub(crate) use delivery::deliver_now;
pub use reminder::{queue_reminders, run_reminders};
pub use reminder_mails::EventReminderMails;
pub use source::LetterMails;
