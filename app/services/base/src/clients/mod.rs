//! Clients of requests: their addresses, and the budgets of requests that each sender has.

mod apparent;
pub mod request_rates;

pub use apparent::Client;
pub use request_rates::{Budget, RequestRates, Sender};
