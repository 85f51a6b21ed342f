//! Tests of the catalogue. One program, because each takes seconds to build.

mod alarms;
mod caps;
mod changed_bytes;
mod closings;
mod documents;
mod drafts;
mod events;
mod every_command;
mod expectations;
mod golden;
mod houses;
mod members;
mod model;
mod operators;
mod payment_accounts;
mod plan;
#[cfg(debug_assertions)]
mod planted;
mod resale_watch;
mod scanners;
mod seat_ids;
mod settlement_mails;
mod shares;
mod text;
mod versions;
