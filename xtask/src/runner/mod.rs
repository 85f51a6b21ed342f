//! Building and running of tests, with their CPU time.

mod costs;
pub mod cpu_time;
mod folder;
mod lint;
mod named;
mod nextest;

pub use costs::{Costs, Part};
pub use lint::lint;
pub use named::named_tests;
pub use nextest::{Selection, Tier};
