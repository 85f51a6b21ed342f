//! Sales by source: names of sources, and the visits that a node counts and reports to the ledger.

mod name;
mod visits;

pub use name::{NAME_PART_BYTES_MAX, SourceName};
pub use visits::{REPORT_INTERVAL, name_of};
