//! `GET /api/v1/orders/{id}/receipts`, `/receipt.pdf` and `/receipt.xml`.

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::backend::SYSTEM;
use catalogue::text;
use catalogue::{EventRecord, InvoiceFacts};
use http::header;
use ledger::orders::{Invoice, Order};
use serde::{Deserialize, Serialize};
use ticket_files::Receipt;
use utoipa::ToSchema;

use super::address::{self, Address};
use super::content::{self, Content};
use super::{facts, print, xml};
use crate::accounts::Profile;
use crate::auth::{Caller, Role, Task};
use crate::blocking;
use crate::extract::{PathText, Query};
use crate::halls::Places;
use crate::orders::{FoundOrder, Price, find_visible};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::Language;

#[derive(Serialize, ToSchema)]
pub struct ReceiptsView {
    /// The receipt, then its corrections, and receipts for seats that the order got later. Empty until the order is paid, for orders that cost nothing, and for those that were paid
    /// below cluster version 4.
    receipts: Vec<ReceiptView>,
    /// The company to which the invoice is addressed.
    address: Option<Address>,
    /// Until when the caller can add or correct the address; null if that is not possible.
    address_until: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct ReceiptView {
    /// Numbers of an event and a shard follow each other without gaps.
    number: String,
    issued_at: String,
    /// Number of the receipt that this one corrects; null for the receipt itself.
    corrects: Option<String>,
    /// What was paid, or goes back.
    price: Price,
    /// Tax by rate. Empty if the organizer has stated none.
    tax: Vec<RateView>,
    /// Whether there is a structured invoice (EN 16931): for companies, if the organizer has stated the tax.
    structured: bool,
}

#[derive(Serialize, ToSchema)]
pub struct RateView {
    /// In basis points: 1900 is 19 %.
    #[schema(minimum = 0, maximum = 5000)]
    rate: u16,
    /// Minor units, without tax.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    net: u64,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    tax: u64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileQuery {
    correction: Option<u8>,
}

/// An order with what its invoice says.
struct Invoiced {
    order: Box<Order>,
    record: Arc<EventRecord>,
    invoice: Invoice,
    facts: InvoiceFacts,
}

async fn find(
    state: &AppState,
    caller: &Caller,
    id: &str,
) -> Result<
    (
        FoundOrder,
        Arc<EventRecord>,
        Option<(Invoice, InvoiceFacts)>,
    ),
    Problem,
> {
    let (found, mut record) = find_visible(state, id, caller, Task::Orders, false).await?;
    let FoundOrder::Open(order) = &found else {
        return Ok((found, record, None));
    };
    let Some(invoice) = order.invoice() else {
        return Ok((found, record, None));
    };
    if facts::of_invoice(&record, invoice.facts).is_none() {
        // The order's shard has learned of a change before this replica of the catalogue.
        let deadline = state.config.limits.deadline;
        state.backend.catch_up(SYSTEM, deadline).await?;
        record = state.event(order.event)?;
    }
    let known = facts::of_invoice(&record, invoice.facts);
    let known = known.ok_or_else(facts::not_received)?;
    Ok((found, record, Some((invoice, known))))
}

/// The receipt of a paid order, and what corrects it.
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipts", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = ReceiptsView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<ReceiptsView>, Problem> {
    let (found, record, invoiced) = find(&state, &caller, &id).await?;
    let FoundOrder::Open(order) = found else {
        return Ok(axum::Json(ReceiptsView {
            receipts: Vec::new(),
            address: None,
            address_until: None,
        }));
    };
    let address = state.current_address(&order).await?;
    let now = state.backend.now();
    let until = address::changed_until(&record, &order, now);
    let may_change = match caller.role {
        Role::Buyer => true,
        Role::ReadOnly => false,
        _ => state.rights(&caller).may(Task::People, &record),
    };
    let until = until.filter(|until| now < *until && may_change);
    let places = Places::of(&state, &record);
    let receipts = invoiced.map_or(Vec::new(), |(invoice, facts)| {
        let address = address.as_ref();
        content::all(&places, &order, &invoice, &facts, address, Language::En)
    });
    Ok(axum::Json(ReceiptsView {
        receipts: receipts
            .iter()
            .map(|content| ReceiptView::new(&record, content))
            .collect(),
        address: address.filter(|_| may_see_buyer(&state, &caller, &record, &order)),
        address_until: until.map(text::time),
    }))
}

/// Receipts name their buyer, so a role that only reads orders gets the figures and not the documents.
fn may_see_buyer(state: &AppState, caller: &Caller, record: &EventRecord, order: &Order) -> bool {
    caller.role == Role::Buyer || state.may_hand_out(caller, Task::People, record, order.id)
}

impl ReceiptView {
    fn new(record: &EventRecord, content: &Content) -> Self {
        let rates = content.amounts.rates.iter().map(|sum| RateView {
            rate: sum.rate.basis_points,
            net: sum.net,
            tax: sum.tax,
        });
        Self {
            number: content.number.clone(),
            issued_at: text::time(content.issued_at),
            corrects: content.corrects.as_ref().map(|(number, _)| number.clone()),
            price: Price::of(record, content.amounts.paid),
            tax: rates.collect(),
            structured: content.facts.tax.is_some() && content.address.is_some(),
        }
    }
}

/// Writes one of an order's documents: the receipt, or the one at this place after it.
async fn file<T: Send + 'static>(
    state: AppState,
    caller: Caller,
    id: &str,
    correction: Option<u8>,
    write: impl FnOnce(&AppState, &EventRecord, &Content, &Profile) -> T + Send + 'static,
) -> Result<T, Problem> {
    let none = || Problem::new(Code::NOT_FOUND, "the order has no such receipt");
    let (found, record, invoiced) = find(&state, &caller, id).await?;
    let (FoundOrder::Open(order), Some((invoice, facts))) = (found, invoiced) else {
        return Err(none());
    };
    if !may_see_buyer(&state, &caller, &record, &order) {
        let detail = "the receipt names its buyer, and your role does not include finding people";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    let at = usize::from(correction.unwrap_or(0));
    if correction == Some(0) || at > invoice.corrections.len() + invoice.further.len() {
        return Err(none());
    }
    let address = address::for_invoice(&state, &record, &order).await?;
    let profile = state.recipient(order.buyer, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::En));
    let invoiced = Invoiced {
        order,
        record,
        invoice,
        facts,
    };
    let written = blocking::run(move || {
        let Invoiced {
            order,
            record,
            invoice,
            facts,
        } = &invoiced;
        let places = Places::of(&state, record);
        let (address, language) = (address.as_ref(), profile.language);
        let mut all = content::all(&places, order, invoice, facts, address, language);
        write(&state, record, &all.swap_remove(at), &profile)
    });
    written
        .await
        .ok_or_else(|| Problem::new(Code::INTERNAL, "the file could not be written"))
}

fn answer(
    content_type: &'static str,
    disposition: &'static str,
    file: impl IntoResponse,
) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CONTENT_DISPOSITION, disposition),
        (header::CACHE_CONTROL, "private, no-store"),
    ];
    (headers, file).into_response()
}

/// The receipt or the invoice of a paid order as a PDF, or one of its corrections.
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipt.pdf", tag = "orders",
    params(("id" = String, Path), ("correction" = Option<u8>, Query, minimum = 1, maximum = 65, description = "place in the list after the first document, from 1")),
    responses((status = 200, content_type = "application/pdf", body = Vec<u8>),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn pdf(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(FileQuery { correction }): Query<FileQuery>,
) -> Result<Response, Problem> {
    let write = |state: &AppState, record: &EventRecord, content: &Content, profile: &Profile| {
        let seller = &state.config.shop.name;
        let buyer = profile.name.as_ref().unwrap_or(&profile.email);
        let receipt = Receipt {
            logo: state.paper_logo(record),
            ..print::receipt(content, profile.language, seller, buyer)
        };
        ticket_files::receipt_pdf(&receipt)
    };
    let written = file(state, caller, &id, correction, write).await?;
    let written = written.map_err(|why| Problem::new(Code::INTERNAL, why))?;
    let disposition = "inline; filename=\"receipt.pdf\"";
    Ok(answer("application/pdf", disposition, written))
}

/// The invoice for a company, or one of its corrections, for programs: EN 16931 in the syntax of UN/CEFACT (Cross Industry Invoice).
#[utoipa::path(get, path = "/api/v1/orders/{id}/receipt.xml", tag = "orders",
    params(("id" = String, Path), ("correction" = Option<u8>, Query, minimum = 1, maximum = 65, description = "place in the list after the first document, from 1")),
    responses((status = 200, content_type = "application/xml", body = String),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn structured(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(FileQuery { correction }): Query<FileQuery>,
) -> Result<Response, Problem> {
    let write = |_: &AppState, _: &EventRecord, content: &Content, profile: &Profile| {
        xml::xml(content, &profile.email)
    };
    let written = file(state, caller, &id, correction, write).await?;
    let written = written.ok_or_else(|| {
        let detail = "a structured invoice needs the address of a company and the tax";
        Problem::new(Code::NOT_FOUND, detail)
    })?;
    let disposition = "attachment; filename=\"invoice.xml\"";
    Ok(answer("application/xml", disposition, written))
}
