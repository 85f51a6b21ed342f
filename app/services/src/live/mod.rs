//! `GET /api/v1/events/{id}/live`: a running sale for the people who run it.
//!
//! The figures are calculated once for all who watch, a few times a second, on threads that do not sell. Seats and money are
//! counted by the ledgers as they change, so nobody walks through seats or orders.
//!
//! | module | contents |
//! |---|---|
//! | `figures` | reads the ledgers |
//! | `days` | on which day, and in which minute, tickets were sold |
//! | `forecast` | when tickets and waiting people will be gone |
//! | `attention` | what somebody has to look at |
//! | `views`, `shared` | the answer, and how it is shared |

mod attention;
mod days;
pub mod figures;
mod forecast;
mod shared;

pub(crate) use self::shared::LiveSales;
