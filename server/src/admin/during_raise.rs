//! The routes for operators that a node answers while old data waits for its raise: those that show, save and repair
//! the cluster. The routes of the export also wait until a restored shop is resumed.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use axum::extract::{Request, State};
use axum::http::Method;
use axum::middleware::Next;
use axum::response::Response;

use super::Admin;

/// Beginnings of the paths whose changes need no service, and can remove an obstacle.
const CHANGES: [&str; 11] = [
    "/admin/backup/",
    "/admin/check",
    "/admin/init",
    "/admin/members",
    "/admin/move-leader",
    "/admin/rebalance",
    "/admin/repair",
    "/admin/scrub",
    "/admin/skip-entry",
    "/admin/trust-replica",
    "/admin/version",
];

pub(super) async fn refuse(State(admin): State<Arc<Admin>>, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    let is_export = path.starts_with("/admin/record");
    let is_answered = match *request.method() {
        Method::GET => !is_export,
        _ => CHANGES.iter().any(|it| path.starts_with(it)),
    };
    let refusal = match admin.raise.pending().filter(|_| !is_answered) {
        Some(reason) => Problem::new(Code::NOT_READY, reason),
        None if is_export && admin.replicas.catalogue.read(|it, _, _| it.is_closed()) => {
            Problem::new(Code::SHOP_CLOSED, crate::closed_shop::WARNING)
        }
        None => return next.run(request).await,
    };
    refusal.render(&admin.api.request_id(request.headers()))
}
