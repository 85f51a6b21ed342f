//! `POST /admin/skip-reconciliation`: allows refunds in a restored cluster that cannot read its provider's list of payments.

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::restores::{SKIP_ACTION, end_reconciliation};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::commit;
use super::{Admin, problem};

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct SkipOptions {
    accept_double_refunds: bool,
}

/// Response of `POST /admin/skip-reconciliation`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ReconciliationSkipView {
    /// `false` if refunds were allowed already. Nothing has changed then.
    pub skipped: bool,
}

pub(super) async fn skip(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<SkipOptions>,
) -> Response {
    let backend = &admin.context.backend;
    if !backend.awaits_reconciliation() {
        return Json(ReconciliationSkipView { skipped: false }).into_response();
    }
    let refused = |detail: String| problem(StatusCode::CONFLICT, "REFUSED", detail);
    if !options.accept_double_refunds {
        return refused(
            "without a reconciliation, money that was refunded or charged back after the backup can be returned a second time. \
             Confirm with --accept-double-refunds"
                .to_owned(),
        );
    }
    let about = "refunds and chargebacks after the cut may be missing";
    let entry = identity.audit_entry(SKIP_ACTION, about);
    if let Err(error) = commit(&admin, &entry, &end_reconciliation(backend.version())).await {
        return error.response(|rejection| refused(rejection.to_string()));
    }
    tracing::warn!("an operator has skipped the reconciliation: {about}");
    Json(ReconciliationSkipView { skipped: true }).into_response()
}
