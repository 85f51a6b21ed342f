//! The public HTTP API: routes, authentication, load shedding, OpenAPI.
//!
//! Handlers extract, authorize and render. Workflows and rules are in the crates of `app/services/`, and requests and
//! answers in `api-types`.
//!
//! | module | contents |
//! |---|---|
//! | `table`, `route`, `arguments` | the expansion of `app/api-types/src/routes/`, which declares each route once |
//! | `routers` | the routers of the listeners |
//! | `sale` | the routes that a sale needs at full speed, with their caches |
//! | `handlers` | the other routes that need more than a call of their service |
//! | `state` | [`AppState`]: the services' context, and the state of the HTTP layer |
//! | `guard`, `endpoint`, `request_id` | the middleware around every route: access, load shedding, problems, metrics |
//! | `office_threads` | the threads for the back office and for requests of staff |
//! | `front`, `front_routes` | which requests a front node answers, and which it forwards |
//! | `public_cache` | responses that are the same for all clients |
//! | `scope` | the state of a request that names an archived event |
//! | `domains` | the routes of a house's domain |
//! | `closed` | the requests that a restored shop answers before it is resumed |
//! | `auth` | access rules, and the caller of a request |
//! | `bodies` | size, right and memory of a request body, before it is read |
//! | `idempotency` | binds an `Idempotency-Key` to its first request |
//! | `clients` | limits for a single client address |
//! | `cors` | access for web pages of other origins |
//! | `extract`, `download`, `event_stream`, `gzip` | requests and responses |
//! | `openapi` | the OpenAPI document and its page |

mod arguments;
pub mod auth;
pub mod bodies;
pub mod clients;
mod closed;
mod code_tries;
mod cors;
mod domains;
mod download;
mod endpoint;
mod event_stream;
pub mod extract;
mod front;
mod front_routes;
mod guard;
pub mod gzip;
mod handlers;
mod idempotency;
mod office_threads;
mod openapi;
mod public_cache;
mod request_id;
mod route;
mod routers;
mod sale;
mod scope;
mod state;
mod table;

pub use domains::DomainRule;
pub use event_stream::event_stream;
pub use front::CoreNodes;
pub use office_threads::OfficeThreads;
pub use public_cache::PublicCache;
pub use route::{KeyRule, Route};
pub use routers::{admin_router, refusing_router, router, routes};
pub use sale::{DirectRoutes, QueuePoll};
pub use scope::{EventScope, State};
pub use state::{AppState, Inner};

use state::CoreState;

/// Private parts that `api/tests/parts/` tests on their own. Inline tests would make cargo compile this crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::clients::forwarded::client_behind;
    pub use crate::front::recent_writes::RecentWrites;
    pub use crate::sale::broadcasts::{ChangeBroadcasts, GROUP_STREAMS_MAX, Update};
    pub use crate::sale::rendered_events::RenderedEvents;
    pub use crate::sale::rendered_maps::{Rendered, Slot};
}
