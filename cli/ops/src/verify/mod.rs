//! Verification of the promises P1 to P7 (`docs/internals/invariants.md`): for running clusters ([`online`]), and for
//! the data directories of stopped nodes ([`offline`]). Both give a verdict for each promise ([`report`]).

mod clock;
pub mod offline;
pub mod online;
pub mod report;
