//! Handlers for receipts, invoices and tax rates.

use api_types::problem::{Problem, ProblemBody};
use api_types::receipts::{Address, FileQuery, ReceiptsView, Tax};
use axum::response::Response;
use services::auth::{AuditContext, Caller};
use services::receipts::{address, documents, tax};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State, download};

/// Addresses an invoice to a company, before the payment or for 60 days after it and after the event. The box office can do it too.
///
/// After the payment, a new address cancels the receipt or the invoice and issues a replacement.
#[utoipa::path(patch, path = "/api/v1/orders/{id}/invoice-address", tag = "orders", params(("id" = String, Path)),
    request_body = Address,
    responses((status = 200, body = Address), (status = "4XX", body = ProblemBody)))]
pub async fn order_invoice_address(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(address): Json<Address>,
) -> Result<axum::Json<Address>, Problem> {
    address::change(&state, caller, audit, &id, address)
        .await
        .map(axum::Json)
}

/// The receipt of a paid order, and what corrects it.
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipts", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = ReceiptsView), (status = "4XX", body = ProblemBody)))]
pub async fn order_receipts(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<ReceiptsView>, Problem> {
    documents::list(&state, caller, &id).await.map(axum::Json)
}

/// The receipt or the invoice of a paid order as a PDF, or one of its corrections.
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipt.pdf", tag = "orders",
    params(("id" = String, Path), ("correction" = Option<u8>, Query, minimum = 1, maximum = 65, description = "place in the list after the first document, from 1"),
        ("document" = Option<u16>, Query, minimum = 0, maximum = 65535, description = "position in the list of documents, from 0; it takes precedence over `correction`. Without both: the invoice of the current recipient")),
    responses((status = 200, content_type = "application/pdf", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_receipt_pdf(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<FileQuery>,
) -> Result<Response, Problem> {
    let file = documents::pdf(&state, &caller, &id, query).await?;
    Ok(download::inline("application/pdf", "receipt.pdf", file))
}

/// The invoice for a company, or one of its corrections, for programs: EN 16931 in the syntax of UN/CEFACT (Cross Industry Invoice).
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipt.xml", tag = "orders",
    params(("id" = String, Path), ("correction" = Option<u8>, Query, minimum = 1, maximum = 65, description = "place in the list after the first document, from 1"),
        ("document" = Option<u16>, Query, minimum = 0, maximum = 65535, description = "position in the list of documents, from 0; it takes precedence over `correction`. Without both: the invoice of the current recipient")),
    responses((status = 200, content_type = "application/xml", body = String),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_receipt_xml(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<FileQuery>,
) -> Result<Response, Problem> {
    let file = documents::xml(&state, &caller, &id, query).await?;
    Ok(download::attachment("application/xml", "invoice.xml", file))
}

/// Who sells the tickets of an event, and the tax in their prices, as invoices state it now.
#[utoipa::path(get, path = "/api/v1/events/{id}/tax", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = Tax), (status = "4XX", body = ProblemBody)))]
pub async fn event_tax(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<Tax>, Problem> {
    tax::show(&state, caller, &event_id).await.map(axum::Json)
}
