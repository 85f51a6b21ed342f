//! Handlers of vouchers and their promo codes.

use std::convert::Infallible;

use api_types::orders::OrderView;
use api_types::problem::{Problem, ProblemBody};
use api_types::vouchers::{
    CodeList, OfferQuery, VoucherChange, VoucherCodeRequest, VoucherList, VoucherOfferView,
    VoucherRequest, VoucherView,
};
use axum::extract::FromRequestParts;
use http::StatusCode;
use http::request::Parts;
use services::auth::{AuditContext, Caller};
use services::clients::Sender;
use services::idempotency::RequestKey;
use services::productions;
use services::vouchers::{CodeTries, codes, manage, offer, use_code};

use crate::extract::{Json, PathText, PathTexts, Query};
use crate::{AppState, State};

/// The single codes of a voucher.
#[utoipa::path(get, path = "/api/v1/events/{id}/vouchers/{number}/codes", tag = "vouchers",
    params(("id" = String, Path), ("number" = u16, Path, minimum = 1, maximum = 65535)),
    responses((status = 200, body = CodeList), (status = "4XX", body = ProblemBody)))]
pub async fn voucher_codes(
    State(state): State<AppState>,
    caller: Caller,
    PathTexts(path): PathTexts<2>,
) -> Result<axum::Json<CodeList>, Problem> {
    let [event, number] = path;
    codes::list(&state, caller, &event, &number)
        .await
        .map(axum::Json)
}

/// The vouchers of an event, with the number of tickets that were bought with each.
#[utoipa::path(get, path = "/api/v1/events/{id}/vouchers", tag = "vouchers", params(("id" = String, Path)),
    responses((status = 200, body = VoucherList), (status = "4XX", body = ProblemBody)))]
pub async fn vouchers_list(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<VoucherList>, Problem> {
    manage::list(&state, caller, &event_id)
        .await
        .map(axum::Json)
}

/// Makes a voucher: one code for everybody, or many single ones.
#[utoipa::path(post, path = "/api/v1/events/{id}/vouchers", tag = "vouchers", params(("id" = String, Path)),
    request_body = VoucherRequest,
    responses((status = 201, body = VoucherView), (status = "4XX", body = ProblemBody)))]
pub async fn voucher_create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    key: RequestKey,
    Json(request): Json<VoucherRequest>,
) -> Result<(StatusCode, axum::Json<VoucherView>), Problem> {
    let answer =
        productions::vouchers::create(&state, caller, audit, &event_id, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Changes how often a voucher can be used and until when.
#[utoipa::path(patch, path = "/api/v1/events/{id}/vouchers/{number}", tag = "vouchers",
    params(("id" = String, Path), ("number" = u16, Path, minimum = 1, maximum = 65535)),
    request_body = VoucherChange,
    responses((status = 200, body = VoucherView), (status = "4XX", body = ProblemBody)))]
pub async fn voucher_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathTexts(path): PathTexts<2>,
    Json(request): Json<VoucherChange>,
) -> Result<axum::Json<VoucherView>, Problem> {
    let [event, number] = path;
    productions::vouchers::change(&state, caller, audit, &event, &number, request)
        .await
        .map(axum::Json)
}

/// What a code is good for.
#[utoipa::path(get, path = "/api/v1/events/{id}/voucher", tag = "vouchers",
    params(("id" = String, Path), ("code" = String, Query, description = "as people type it")),
    responses((status = 200, body = VoucherOfferView), (status = "4XX", body = ProblemBody)))]
pub async fn voucher_show(
    State(state): State<AppState>,
    tries: CodeTries,
    PathText(event_id): PathText,
    Query(query): Query<OfferQuery>,
    headers: http::HeaderMap,
) -> Result<axum::Json<VoucherOfferView>, Problem> {
    let caller = state.caller(&headers).ok().map(|caller| caller.person);
    offer::show(&state, tries, caller, &event_id, query)
        .await
        .map(axum::Json)
}

impl FromRequestParts<AppState> for CodeTries {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        // The guard does not authenticate callers of public routes.
        if let Ok(caller) = state.caller(&parts.headers) {
            return Ok(Self::of(&caller));
        }
        let client = state.clients.apparent(&parts.extensions, &parts.headers);
        Ok(Self {
            sender: client.map(Sender::Network),
            connection: state
                .clients
                .unlisted_peer(&parts.extensions)
                .map(Sender::Connection),
        })
    }
}

/// Uses a voucher for an order, in place of any other. If it is good for fewer tickets than the order has, the others keep their price.
/// A voucher that is `required` for the seats stays (`VOUCHER_NEEDED`). Staff can do this for orders of the box office.
#[utoipa::path(post, path = "/api/v1/orders/{id}/voucher", tag = "orders", params(("id" = String, Path)),
    request_body = VoucherCodeRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody)))]
pub async fn order_voucher(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<VoucherCodeRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    use_code::set(&state, caller, &id, request)
        .await
        .map(axum::Json)
}
