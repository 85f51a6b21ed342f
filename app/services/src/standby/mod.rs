//! Standby lists: people who want tickets of a sold-out event are offered the seats that become free, one after the other.
//!
//! Not the waiting room (`queue`), in which people wait before they choose seats themselves (ADR 0058).
//!
//! | module | contents |
//! |---|---|
//! | `terms` | whether an event's list is open, until when, and how long an offer lasts |
//! | `join` | joining and leaving, and what people see of their places |
//! | `manage` | what the organizer sees and decides |
//! | `kept` | which free seats nobody else can buy |
//! | `fitting` | the free seats that suit a wish |
//! | `offers` | makes and ends offers, for the leader of the system group |
//! | `offer_mail` | the mail about an offer |
//! | `end_mail` | the mail when somebody has waited in vain |

mod end_mail;
mod fitting;
pub mod join;
mod kept;
pub mod manage;
mod offer_mail;
mod offers;
mod terms;

pub use offers::{look_after, serve_standby_lists};
