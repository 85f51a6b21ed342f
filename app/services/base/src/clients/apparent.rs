//! The client that seems to have sent a request.
//!
//! Behind an unknown proxy it is the address that the proxy reports last. Whoever connects directly can invent that one, so it
//! serves to share something out among clients, and not to refuse anybody for good.

use crate::address_block::AddressBlock;

/// The client of a request; `None` if the request did not come over a network.
#[derive(Clone, Copy, Debug)]
pub struct Client(pub Option<AddressBlock>);
