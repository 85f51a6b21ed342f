//! How much of this node's capacity one client address may take: connections, event streams and sign-in codes.
//!
//! Without these limits one address could take all connections of the node, and buyers would find it unreachable.
//! They are enforced only if the operator has listed the trusted proxies, because behind an unknown proxy all buyers
//! seem to have one address. Otherwise an exceeded limit is counted and logged.
//!
//! A client without a proxy takes a connection for as long as it is open. The connections of a trusted proxy are not
//! limited; there, each running request counts as a connection of the client that the proxy reports.

mod address_block;
mod apparent;
pub mod request_rates;

pub use self::address_block::{AddressBlock, InvalidBlock};
pub use self::apparent::Client;
pub use self::request_rates::{Budget, RequestRates, Sender};
