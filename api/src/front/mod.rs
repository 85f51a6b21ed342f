//! The state of the HTTP layer that only a front node has (ADR 0100).

pub(crate) mod recent_writes;

use std::sync::Arc;

use api_types::problem::Problem;
use axum::extract::Request;
use axum::response::Response;
use base::address_block::AddressBlock;
use futures::future::BoxFuture;
use people::SessionId;

use self::recent_writes::RecentWrites;

/// The way from a front node to the core nodes.
pub trait CoreNodes: Send + Sync + 'static {
    /// Lets a core node answer a request. Requests of one `client` go to the same node.
    ///
    /// # Errors
    /// After `OUTCOME_UNKNOWN`, a core node may have acted.
    fn forward(&self, request: Request, client: Option<AddressBlock>) -> BoxFuture<'_, Result<Response, Problem>>;

    /// Whether a core node has reported that this session was ended. It reads only local memory.
    fn has_ended(&self, session: SessionId) -> bool;
}

pub(crate) struct Front {
    pub(crate) cores: Arc<dyn CoreNodes>,
    pub(crate) writes: RecentWrites,
}

impl Front {
    pub(crate) fn new(cores: Arc<dyn CoreNodes>) -> Self {
        Self {
            cores,
            writes: RecentWrites::default(),
        }
    }
}
