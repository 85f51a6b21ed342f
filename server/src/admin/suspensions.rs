//! `POST /admin/payments/decide`: an operator's decision about a capture or refund that no settlement report decides
//! (ADR 0144).

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use catalogue::text;
use sale::payment_notices::Doubt;
use serde::{Deserialize, Serialize};

use super::Admin;
use super::access::Identity;

/// Body of `POST /admin/payments/decide`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecisionRequest {
    pub order: String,
    /// The provider's id of the refund, or of the payment for its capture.
    pub id: String,
    /// Whether the provider has made the capture or refund in the end.
    pub has_succeeded: bool,
}

pub(super) async fn decide(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Json(request): Json<DecisionRequest>,
) -> Result<StatusCode, Problem> {
    let order = text::parse_order(&request.order);
    let order = order.ok_or_else(|| Problem::new(Code::ORDER_UNKNOWN, "not the id of an order"))?;
    let doubt = Box::pin(Doubt::find(&admin.context, order, &request.id)).await?;
    let outcome = if request.has_succeeded { "succeeded" } else { "failed" };
    let about = format!("{} {} {outcome}", text::id(order.0), request.id);
    let entry = identity.audit_entry("order.decide_payment", about);
    admin.context.add_audit_entry(entry).await?;
    Box::pin(doubt.decide(&admin.context, request.has_succeeded)).await?;
    Ok(StatusCode::NO_CONTENT)
}
