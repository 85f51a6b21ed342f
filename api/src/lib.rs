//! The public HTTP API: routes, authentication, load shedding, OpenAPI.
//!
//! Handlers extract, authorize and render. Workflows and rules are in the crate `services`, and requests and answers in
//! `api-types`.
//!
//! | module | contents |
//! |---|---|
//! | `routes`, `route` | the route table: each route is declared once |
//! | `sale` | the routes that a sale needs at full speed, with their rows of the table and their caches |
//! | `handlers` | all other routes |
//! | `state` | [`AppState`]: the services' context, and the state of the HTTP layer |
//! | `guard`, `endpoint`, `request_id` | the middleware around every route: access, load shedding, problems, metrics |
//! | `front`, `front_routes` | which requests a front node answers, and which it forwards |
//! | `scope` | the state of a request that names an archived event |
//! | `auth` | access rules, and the caller of a request |
//! | `bodies` | size, right and memory of a request body, before it is read |
//! | `idempotency` | binds an `Idempotency-Key` to its first request |
//! | `clients` | limits for a single client address |
//! | `cors` | access for web pages of other origins |
//! | `extract`, `download`, `event_stream`, `gzip` | requests and responses |
//! | `probes`, `openapi` | health probes, metrics and the OpenAPI document |

pub mod auth;
pub mod bodies;
pub mod clients;
mod cors;
mod download;
mod endpoint;
mod event_stream;
pub mod extract;
mod front;
mod front_routes;
mod guard;
pub mod gzip;
pub mod handlers;
mod idempotency;
mod openapi;
mod probes;
mod request_id;
mod route;
mod routes;
mod sale;
mod scope;
mod state;

pub use event_stream::event_stream;
pub use front::CoreNodes;
pub use route::Route;
pub use routes::{admin_router, refusing_router, router, routes};
pub use sale::{DirectRoutes, QueuePoll};
pub use scope::State;
pub use state::{AppState, Inner};
