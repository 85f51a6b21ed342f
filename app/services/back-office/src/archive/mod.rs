//! The job that moves finished events into the archive and back (ADR 0094).

mod restore;
mod seal;
pub mod worker;
