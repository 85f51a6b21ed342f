//! The routes for operators that a node answers in its role. Most of them read every shard, which only core nodes have.

use api::AppState;
use api_types::problem::{Code, Problem};
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::middleware::Next;
use axum::response::Response;

use crate::config::Role;

pub(super) const CORE_NODE_NEEDED: Code = Code::new(StatusCode::CONFLICT, "CORE_NODE_NEEDED", "CORE_NODE_NEEDED");

/// Routes that are about this node and its own replicas.
const OF_SHARD_NODES: [&str; 7] = [
    "/admin/status",
    "/admin/digests",
    "/admin/audit",
    "/admin/feed",
    "/admin/scrub",
    "/admin/debug/facts",
    "/admin/debug/log",
];

pub(super) async fn refuse(State((role, api)): State<(Role, AppState)>, request: Request, next: Next) -> Response {
    let is_answered = match role {
        Role::Core => true,
        Role::Shard => OF_SHARD_NODES.contains(&request.uri().path()),
        Role::Front => request.uri().path() == "/admin/status",
    };
    if is_answered {
        return next.run(request).await;
    }
    let detail = format!("this is a {} node: ask a core node", role.name());
    Problem::new(CORE_NODE_NEEDED, detail).render(&api.request_id(request.headers()))
}
