//! The live dashboard of a running sale.
//!
//! The figures are calculated once for all who watch, a few times a second, on threads that do not sell. Seats and money are
//! counted by the ledgers as they change, so no seats or orders are scanned.
//!
//! | module | contents |
//! |---|---|
//! | `figures` | reads the ledgers |
//! | `days` | tickets sold by day and by minute |
//! | `forecast` | estimates for selling out and for the waiting room |
//! | `attention` | alerts |
//! | `cache` | one result for all callers |

mod attention;
mod cache;
mod days;
mod figures;
mod forecast;

pub use cache::LiveSales;
