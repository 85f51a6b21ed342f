//! Keeps the relational record of a cluster up to date in PostgreSQL (ADR 0093).
//!
//! The nodes make the rows (`services::record`), and this crate writes them. Rows and the feed's cursor are written in
//! one transaction, and the process keeps no state of its own, so it can be killed at any time.
//!
//! | module | contents |
//! |---|---|
//! | `exporter` | the main loop: connect, copy if needed, follow the changes |
//! | `nodes` | requests to the cluster, with failover |
//! | `connection_string`, `parameters` | the URL and the environment, as libpq reads them |
//! | `database`, `tls`, `pooler` | the connection |
//! | `schema`, `state` | migrations and the lock; the cursor |
//! | `copy`, `changes`, `people` | the three ways in which rows are written |
//! | `tables`, `sections` | the statements that write them; sections whose seats are requested |
//! | `metrics`, `progress`, `backoff`, `error` | what operators see |

mod backoff;
mod changes;
mod connection_string;
mod copy;
mod database;
mod error;
mod exporter;
mod metrics;
mod nodes;
mod parameters;
mod people;
mod pooler;
mod progress;
mod schema;
mod sections;
mod state;
mod tables;
mod tls;

pub use database::Database;
pub use error::Error;
pub use exporter::{Options, run};

/// Private parts that `cli/tests/parts/` tests on their own. Inline tests would make cargo compile this crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::connection_string::parse;
    pub use crate::database::configure;
    pub use crate::tables::lines;
}
