//! Sale phases of a tour: planning, access lists, figures, and the emails of a ballot (ADR 0136).

mod ballot_email;
mod ballot_mails;
pub mod codes;
pub mod lists;
pub mod lost_draw;
pub mod manage;
pub mod operator;
pub mod pause;
pub(crate) mod reschedule;
mod settings;
pub mod timeline;
pub(crate) mod tour;

pub use ballot_mails::BallotMails;
