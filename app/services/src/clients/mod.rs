//! Clients of requests: their addresses, and the budgets of requests that each sender has.

mod address_block;
mod apparent;
pub mod request_rates;

pub use self::address_block::{AddressBlock, InvalidBlock};
pub use self::apparent::Client;
pub use self::request_rates::{Budget, RequestRates, Sender};
