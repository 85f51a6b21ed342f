//! The live dashboard of a running sale.
//!
//! The figures are calculated once for all who watch, a few times a second, on threads that do not sell. Seats and money are
//! counted by the ledgers as they change, so no seats or orders are scanned.
//!
//! | module | contents |
//! |---|---|
//! | `figures` | reads the ledgers |
//! | `areas` | places by area, tier and day of the event |
//! | `days` | tickets sold by day and by minute |
//! | `forecast` | estimates for selling out and for the waiting room |
//! | `attention` | alerts |
//! | `cache` | one result for all callers |

mod areas;
mod attention;
mod cache;
pub(crate) mod days;
mod figures;
pub(crate) mod forecast;

pub use cache::LiveSales;
