//! Handlers of a waiting room's draw: the draw file, proofs and groups.

use std::iter;

use api_types::problem::Problem;
use api_types::queue::{GroupAnswer, ProofDocument};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use futures::stream;
use http::{HeaderMap, header};
use sale::queue::draw_file::DrawFile;
use sale::queue::{group, proof};

use crate::{CoreState, auth};

pub async fn queue_draw(state: &CoreState, event_id: &str) -> Result<Response, Problem> {
    let mut file = DrawFile::open(state, event_id)?;
    let name = format!("attachment; filename=\"draw-{}.txt\"", file.head.event_id);
    let caching = if file.is_final() {
        "public, max-age=86400"
    } else {
        "public, max-age=1"
    };
    let headers = [
        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
        (header::CACHE_CONTROL, caching),
        (header::CONTENT_DISPOSITION, &name),
    ];
    let first = iter::once(Ok(file.first_line()));
    let backend = state.backend.clone();
    // Lazy: a part is read when the client is ready for it.
    let parts = iter::from_fn(move || file.next_part(&*backend).transpose());
    let body = Body::from_stream(stream::iter(first.chain(parts)));
    Ok((headers, body).into_response())
}

pub async fn queue_proof(state: &CoreState, headers: &HeaderMap) -> Result<ProofDocument, Problem> {
    proof::proof(state, auth::bearer(headers)?)
}

pub async fn queue_group(state: &CoreState, headers: &HeaderMap) -> Result<GroupAnswer, Problem> {
    group::group(state, auth::bearer(headers)?)
}
