//! The services of organizers and box offices, and the jobs that archive events and erase old data. No buyer waits for them.

pub mod archive;
pub mod bank_statements;
mod batch;
pub mod body_rights;
pub mod drafts;
pub mod events;
pub mod halls;
pub mod houses;
pub mod imported_tickets;
pub mod letters;
mod list_import;
pub mod lists;
pub mod live;
pub mod office;
pub mod phases;
pub mod productions;
pub mod record;
pub mod reseating;
pub mod retention;
pub mod review;
mod rules;
pub mod season;
pub mod statement;
pub mod tax;
pub mod texts;
pub mod translations;
pub mod vouchers;
