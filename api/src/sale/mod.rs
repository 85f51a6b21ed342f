//! The routes that a sale needs at full speed, with their caches.
//!
//! Every buyer of a busy sale calls them, most of them many times. They are kept apart from [`crate::handlers`], so
//! that their cost and the state that they depend on can be seen in one place. Their rows in
//! `app/api-types/src/routes/` have the property `sale`.
//!
//! | module | contents |
//! |---|---|
//! | `events`, `rendered_events` | the list of events, and one event |
//! | `queue` | the waiting room: its public state, joining, and a buyer's position |
//! | `seats`, `rendered_maps` | seat maps |
//! | `stream`, `broadcasts` | changes of seat maps as server-sent events |
//! | `state` | the caches of these routes |
//! | `holds` | reserving and releasing seats |
//! | `direct` | calls the busiest routes without the router |

pub(crate) mod broadcasts;
mod direct;
pub(crate) mod events;
pub(crate) mod holds;
pub(crate) mod queue;
pub(crate) mod rendered_events;
pub(crate) mod rendered_maps;
pub(crate) mod seats;
pub(crate) mod state;
mod stream;

use api_types::problem::{Code, Problem};
use axum::response::Response;
use bytes::Bytes;
use http::{HeaderValue, StatusCode, header};
use serde::Serialize;

pub use self::direct::DirectRoutes;

/// Name of the route that waiting buyers poll without a token. Its answer is rendered once for all of them.
pub(crate) const QUEUE_DOCUMENT: &str = "queue_document";

/// Enough for a reservation of four seats.
const USUAL_ANSWER_BYTES: usize = 1_024;

/// Marks the response to a poll of a waiting room. The listener keeps its connection open until the next poll.
#[derive(Clone, Copy, Debug)]
pub struct QueuePoll;

pub(crate) fn json_bytes(document: &impl Serialize) -> Result<Bytes, Problem> {
    serde_json::to_vec(document).map(Bytes::from).map_err(not_rendered)
}

/// As `axum::Json`, whose buffer would grow several times.
fn json_response(status: StatusCode, document: &impl Serialize) -> Result<Response, Problem> {
    let mut json = Vec::with_capacity(USUAL_ANSWER_BYTES);
    serde_json::to_writer(&mut json, document).map_err(not_rendered)?;
    let mut response = Response::new(json.into());
    *response.status_mut() = status;
    let content_type = const { HeaderValue::from_static("application/json") };
    response.headers_mut().insert(header::CONTENT_TYPE, content_type);
    Ok(response)
}

fn not_rendered(_: serde_json::Error) -> Problem {
    Problem::new(Code::INTERNAL, "the answer could not be rendered")
}
