//! The client that seems to have sent a request.
//!
//! Behind an unknown proxy it is the address that the proxy reports last. Whoever connects directly can invent that
//! one, so it serves to share something out among clients, and not to refuse anybody for good.

use std::convert::Infallible;

use axum::extract::FromRequestParts;
use base::address_block::AddressBlock;
use base::clients::Client;
use http::request::Parts;
use http::{Extensions, HeaderMap};

use crate::AppState;
use crate::clients::forwarded::last_reported;
use crate::clients::{Clients, Peer};

impl FromRequestParts<AppState> for Client {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        Ok(Self(state.clients.apparent(&parts.extensions, &parts.headers)))
    }
}

impl Clients {
    pub fn apparent(&self, extensions: &Extensions, headers: &HeaderMap) -> Option<AddressBlock> {
        let &Peer(peer) = extensions.get()?;
        let client = self.client(extensions, headers);
        let client = client.or_else(|| last_reported(headers)).unwrap_or(peer);
        Some(AddressBlock::of_client(client))
    }
}
