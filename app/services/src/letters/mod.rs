//! Letters: an organizer writes to everybody who has tickets for an event, a part of the hall, or of a type.
//!
//! The people's store keeps a letter with its recipients, each of whom gets one mail, however many tickets they have
//! (`people::Letter`).
//!
//! | module | contents |
//! |---|---|
//! | `recipients` | who has such a ticket |
//! | `content` | what the organizer has written |
//! | `written` | the mail, with what is added to it |
//! | `source` | the mails that are due |
//! | `routes`, `view` | writing a letter, and how far it is |

mod content;
pub mod recipients;
pub mod routes;
mod source;
mod texts;
pub mod view;
mod written;

pub use source::LetterMails;
