//! The live dashboard of a running sale.
//!
//! The figures are calculated once for all who watch, a few times a second, on threads that do not sell. Seats and
//! money are counted by the ledgers as they change, so no seats or orders are scanned.
//!
//! | module | contents |
//! |---|---|
//! | `figures` | reads the ledgers |
//! | `areas` | places by area, tier and day of the event |
//! | `listings` | tickets that are listed for resale |
//! | `festival` | the figures of an event with days |
//! | `days`, `minutes` | tickets sold by day and by minute |
//! | `health`, `trouble` | the last five minutes, and the verdict about them |
//! | `tour` | the figures of all nights and phases of a tour |
//! | `forecast` | estimates for selling out and for the waiting room |
//! | `attention` | alerts |
//! | `cache` | one result for all callers |

pub(crate) mod areas;
pub(crate) mod attention;
mod cache;
pub(crate) mod days;
mod festival;
mod figures;
pub(crate) mod forecast;
mod health;
mod listings;
mod minutes;
mod tour;
pub(crate) mod trouble;

pub use cache::LiveSales;
