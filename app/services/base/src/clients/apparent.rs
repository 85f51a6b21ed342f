//! The client that seems to have sent a request.
//!
//! Behind an unknown proxy it is the address that the proxy reports last. A client that connects directly can forge
//! that one, so it is used to share capacity among clients, and never to block one permanently.

use crate::address_block::AddressBlock;

/// The client of a request; `None` if the request did not come over a network.
#[derive(Clone, Copy, Debug)]
pub struct Client(pub Option<AddressBlock>);
