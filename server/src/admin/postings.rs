//! The journal's postings, by order. `usher payments` exports them, and compares them with the provider's books.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::problem::Problem;
use axum::Json;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use ledger::journal::{Posting, Totals};
use ledger::orders::Order;
use ledger::payments::{PaymentRef, Suspension};
use ledger::{EventId, Ledger, ShardId};
use serde::{Deserialize, Serialize};

use super::verification::{answer_blocking, find_archived, not_archived};
use super::{Admin, problem};

/// Orders in one response.
const ORDERS_MAX: usize = 50_000;

/// `GET /admin/postings`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PostingsView {
    /// Orders that were paid, by id.
    pub orders: Vec<PostedOrderView>,
    /// Whether there are more after the last one.
    pub more: bool,
    /// Names of the events, by id.
    pub events: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostedOrderView {
    pub order: String,
    pub event: String,
    /// ISO 4217.
    pub currency: String,
    /// The provider's payment id; empty if the order was not paid there.
    #[serde(with = "payments::reference_text")]
    pub reference: PaymentRef,
    /// When the order was opened, in seconds since the Unix epoch; 0 if that is not recorded.
    pub opened_s: u32,
    /// Oldest first.
    pub postings: Vec<PostingView>,
    /// Open and ended ones. Absent without any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub suspensions: Vec<PostedSuspensionView>,
    /// Only with `tax=true`: the order's receipts, invoices and corrections that state tax.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tax: Vec<StatedTaxView>,
}

/// The tax of one document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatedTaxView {
    pub at_ms: u64,
    /// Minor units; negative for a correction.
    pub amount: i64,
}

/// As `ledger::payments::Suspension`. It posts nothing, although money may have moved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostedSuspensionView {
    /// `capture_failed`, `refund_failed` or `bank_debit`.
    pub cause: String,
    pub is_open: bool,
    /// Minor units.
    pub amount: u64,
    /// The time of its latest report.
    pub at_ms: u64,
}

/// As `ledger::journal::Posting`, with the names of its kind and its accounts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostingView {
    pub at_ms: u64,
    pub kind: String,
    pub is_reversal: bool,
    pub debit: String,
    pub credit: String,
    /// Minor units.
    pub amount: u64,
    /// Whether it changes what invoices state, and so contains tax.
    pub is_invoiced: bool,
}

impl PostedOrderView {
    /// Debits less credits of the account with this name, in minor units.
    pub fn balance(&self, account: &str) -> i128 {
        let change = |posting: &PostingView| {
            let sign = i128::from(posting.debit == account) - i128::from(posting.credit == account);
            sign * i128::from(posting.amount)
        };
        self.postings.iter().map(change).sum()
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PostingsQuery {
    group: u16,
    /// Only orders after this one.
    after: Option<String>,
    /// The orders of this archived event, instead of the live ones.
    event: Option<String>,
    #[serde(default)]
    tax: bool,
}

pub(super) async fn list(State(admin): State<Arc<Admin>>, Query(query): Query<PostingsQuery>) -> Response {
    let Some(replica) = admin.replicas.ledgers.get(ShardId(query.group)) else {
        let detail = "group: must be one of this node's shards".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    };
    let after = query.after.as_deref().map(text::parse_order);
    let Some(after) = after.map_or(Some(None), |order| order.map(Some)) else {
        let detail = "after: must be the id of an order".to_owned();
        return problem(StatusCode::BAD_REQUEST, "QUERY_INVALID", detail);
    };
    let (replica, mut api, mut slice) = (replica.clone(), admin.context.clone(), None);
    if let Some(event) = &query.event {
        let Some(archived) = find_archived(&admin, event) else {
            return not_archived();
        };
        let opened = admin.context.in_archive(&archived).await.and_then(|archive| {
            let slice = archive.read(ShardId(query.group), |slice, _| slice.clone())?;
            Ok((archive, Some(slice)))
        });
        (api, slice) = match opened {
            Ok(opened) => opened,
            Err(problem) => return problem.into_response(),
        };
    }
    let view = move || -> Result<Json<PostingsView>, Problem> {
        let ledger = slice.unwrap_or_else(|| replica.copy().0);
        let mut page = ledger.orders();
        page.retain(|order| order.was_paid() && after.is_none_or(|after| order.id > after));
        let more = page.len() > ORDERS_MAX;
        page.truncate(ORDERS_MAX);
        let events: BTreeSet<EventId> = page.iter().map(|order| order.event).collect();
        let name = |event: EventId| Some((text::id(event.0), api.backend.event(event)?.name.clone()));
        let mut orders = Vec::with_capacity(page.len());
        for order in &page {
            let mut view = order_view(&ledger, order);
            if query.tax {
                let stated = back_office::tax::of_documents(&api, order)?.into_iter();
                view.tax
                    .extend(stated.map(|(at, amount)| StatedTaxView { at_ms: at.0, amount }));
            }
            orders.push(view);
        }
        Ok(Json(PostingsView {
            orders,
            more,
            events: events.into_iter().filter_map(name).collect(),
        }))
    };
    answer_blocking("PAYMENTS_FAILED", view).await
}

fn order_view(ledger: &Ledger, order: &Order) -> PostedOrderView {
    let payment = ledger.attempt(order.id, order.attempts);
    let online = payment.filter(|payment| payment.captured && payment.is_online());
    let event = ledger.event(order.event);
    let currency = event.map(|event| event.plan.rules.currency);
    let currency = currency.or(payment.map(|payment| payment.currency));
    PostedOrderView {
        order: text::id(order.id.0),
        event: text::id(order.event.0),
        currency: currency.into_iter().flatten().map(char::from).collect(),
        reference: online.map(|it| it.reference.clone()).unwrap_or_default(),
        opened_s: order.opened_s.seconds(),
        postings: ledger.postings(order).iter().map(posting_view).collect(),
        suspensions: ledger.suspensions_of(order.id).iter().map(suspension_view).collect(),
        tax: Vec::new(),
    }
}

fn suspension_view(suspension: &Suspension) -> PostedSuspensionView {
    let cause = suspension.cause.name();
    PostedSuspensionView {
        cause: cause.to_owned(),
        is_open: suspension.is_open,
        amount: suspension.amount.0,
        at_ms: suspension.reported_at.0,
    }
}

fn posting_view(posting: &Posting) -> PostingView {
    PostingView {
        at_ms: posting.at.0,
        kind: posting.kind.name().to_owned(),
        is_reversal: posting.is_reversal,
        debit: posting.debit.name().to_owned(),
        credit: posting.credit.name().to_owned(),
        amount: posting.amount.0,
        is_invoiced: Totals::of([posting]).invoiced() != 0,
    }
}
