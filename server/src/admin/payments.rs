//! The two sides of the books: payments as the provider lists them, and as the ledger has them. `usher payments`
//! compares them. The node asks the provider, so that operators' machines need none of its keys.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use ledger::payments::{Attempt, AttemptKey, PaymentRef};
use ledger::{OrderId, ShardId, Timestamp};
use payments::{Fee, ListedPayment, attempt_of_key};
use serde::{Deserialize, Serialize};

use super::{Admin, problem};

/// Payment attempts in one response.
const ATTEMPTS_MAX: usize = 50_000;
/// A settlement report that is later than its usual delay by this much counts as missing.
const REPORT_GRACE: Duration = Duration::from_hours(7 * 24);

/// A payment at the provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderPaymentView {
    #[serde(with = "payments::reference_text")]
    pub reference: PaymentRef,
    /// Order, number of the attempt, and when the order was opened; `None` for payments of others.
    pub attempt: Option<AttemptId>,
    /// As in `payments::ProviderState`.
    pub state: String,
    /// Minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// Minor units, without what was refunded.
    pub captured: u64,
    /// Minor units.
    pub refunded: u64,
    /// What banks have taken back and kept, in minor units. It is part of `captured`.
    #[serde(default)]
    pub disputed: u64,
    /// What the provider keeps, in minor units of `currency`.
    pub fee: Option<u64>,
    /// The same if the account is paid out in another currency, in which the provider takes its fee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub foreign_fee: Option<ForeignFee>,
    pub created_ms: u64,
    /// Absent unless the provider's list consists of settlement reports.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settlement: Option<SettlementView>,
}

/// As `payments::Settlement`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettlementView {
    /// Gross credits less gross debits of all lines, in minor units, by currency.
    pub balances: BTreeMap<String, i64>,
    /// The provisional part of the balance, in minor units.
    pub uncleared: i64,
    pub has_installments: bool,
    /// The fees in further currencies in which lines of the payment were paid out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further_fees: Vec<ForeignFee>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignFee {
    /// Minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AttemptId {
    pub order: String,
    pub number: u8,
    pub opened_s: u32,
}

/// `GET /admin/payments/provider`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProviderPageView {
    /// Name of the provider.
    pub provider: String,
    pub payments: Vec<ProviderPaymentView>,
    /// For the next request; `None` after the last page of the last account.
    pub next: Option<String>,
    pub account: String,
    /// Later movements of money can be missing in the account's list; absent if it is current. 0 if no report was
    /// found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub complete_until_ms: Option<u64>,
    /// Earlier movements have to be in the list by now, wherever it ends; absent if it is current.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub overdue_until_ms: Option<u64>,
}

/// A payment attempt, or a refund of a part of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttemptView {
    pub id: AttemptId,
    /// `None` if the order is no longer known.
    pub event: Option<String>,
    /// Minor units. What single refunded tickets cost is not contained.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// As in `ledger::payments::AttemptState`.
    pub state: String,
    /// Since when the attempt is in this state.
    pub since_ms: u64,
    /// The provider's payment id; empty if it is not known.
    #[serde(with = "payments::reference_text")]
    pub reference: PaymentRef,
}

/// `GET /admin/payments`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct AttemptsView {
    /// Ordered by order and number.
    pub attempts: Vec<AttemptView>,
    /// Whether there are more after the last one.
    pub more: bool,
    /// Names of the events, by id.
    pub events: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ProviderQuery {
    #[serde(default)]
    since_ms: u64,
    after: Option<String>,
}

fn fee_view(Fee { amount, currency }: Fee) -> ForeignFee {
    ForeignFee {
        amount: amount.0,
        currency,
    }
}

pub(super) async fn provider(State(admin): State<Arc<Admin>>, Query(query): Query<ProviderQuery>) -> Response {
    // The cursor of a named account begins like its references.
    let cursor = PaymentRef::from(query.after.unwrap_or_default());
    let (name, after) = (cursor.account(), cursor.id());
    let mut accounts = admin.api.accounts.iter().skip_while(|it| it.name != name);
    let Some(account) = accounts.next() else {
        let detail = "after: names no account".to_owned();
        return problem(StatusCode::BAD_REQUEST, "QUERY_INVALID", detail);
    };
    let next_account = accounts.next().map(|it| PaymentRef::new(&it.name, ""));
    let (gateway, after) = (&account.gateway, Some(after).filter(|it| !it.is_empty()));
    let page = gateway.list(Timestamp(query.since_ms), after);
    let page = match page.await {
        Ok(page) => page,
        Err(why) => {
            let why = format!("account {name}: {why}");
            return problem(StatusCode::BAD_GATEWAY, "PROVIDER_UNAVAILABLE", why);
        }
    };
    let view = |payment: ListedPayment| {
        let order = text::parse_order(&payment.order);
        let attempt = order.and_then(|order| {
            let named = attempt_of_key(&admin.api.config.cluster, order, &payment.key)?;
            Some(AttemptId {
                order: text::id(order.0),
                number: named.number,
                opened_s: named.opened_s,
            })
        });
        let (own, foreign) = match payment.fee {
            Some(fee) if fee.currency == payment.currency => (Some(fee.amount.0), None),
            fee => (None, fee),
        };
        ProviderPaymentView {
            reference: payment.reference,
            attempt,
            state: payment.state.name().to_owned(),
            amount: payment.amount.0,
            currency: payment.currency,
            captured: payment.captured.0,
            refunded: payment.refunded.0,
            disputed: payment.disputed.0,
            fee: own,
            foreign_fee: foreign.map(fee_view),
            created_ms: payment.created_at.0,
            settlement: payment.settlement.map(|it| SettlementView {
                balances: it.balances,
                uncleared: it.uncleared,
                has_installments: it.has_installments,
                further_fees: it.further_fees.into_iter().map(fee_view).collect(),
            }),
        }
    };
    Json(ProviderPageView {
        provider: gateway.name().to_owned(),
        payments: page.payments.into_iter().map(view).collect(),
        next: page
            .next
            .map(|it| PaymentRef::new(name, &it))
            .or(next_account)
            .map(String::from),
        account: name.to_owned(),
        complete_until_ms: page.complete_until.map(|it| it.0),
        overdue_until_ms: gateway.terms().list_delay.map(|delay| {
            let wait_ms = (delay + REPORT_GRACE).as_secs() * 1_000;
            admin.api.backend.now().0.saturating_sub(wait_ms)
        }),
    })
    .into_response()
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AttemptsQuery {
    group: u16,
    /// Only attempts after this one, as `ORDER.NUMBER`.
    after: Option<String>,
}

pub(super) async fn attempts(State(admin): State<Arc<Admin>>, Query(query): Query<AttemptsQuery>) -> Response {
    let Some(replica) = admin.replicas.ledgers.get(ShardId(query.group)) else {
        let detail = "group: must be one of this node's shards".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    };
    let after = query.after.as_deref().map(parse_key);
    let Some(after) = after.map_or(Some(None), |key| key.map(Some)) else {
        let detail = "after: must be ORDER.NUMBER".to_owned();
        return problem(StatusCode::BAD_REQUEST, "QUERY_INVALID", detail);
    };
    let (replica, api) = (replica.clone(), admin.api.clone());
    let view = move || -> AttemptsView {
        let (ledger, ..) = replica.copy();
        let event = |order| Some(text::id(ledger.order(order)?.event.0));
        let mut page = ledger.attempts_after(after, ATTEMPTS_MAX + 1);
        let more = page.len() > ATTEMPTS_MAX;
        page.truncate(ATTEMPTS_MAX);
        let attempts = page
            .into_iter()
            .map(|(key, attempt)| view(key, attempt, event(key.order)));
        let attempts: Vec<AttemptView> = attempts.collect();
        let ids = attempts.iter().filter_map(|attempt| attempt.event.as_ref());
        let named = ids.collect::<BTreeSet<_>>().into_iter().filter_map(|id| {
            let record = api.backend.event(text::parse_event(id)?)?;
            Some((id.clone(), record.name.clone()))
        });
        AttemptsView {
            events: named.collect(),
            attempts,
            more,
        }
    };
    super::verification::respond_blocking("PAYMENTS_FAILED", view).await
}

/// The orders that become void when the shop goes live.
pub(super) async fn test_orders(
    State(admin): State<Arc<Admin>>,
) -> Result<Json<api_types::test_orders::TestOrderList>, api_types::problem::Problem> {
    let list = sale::test_orders::list::of_houses(&admin.context, |_| true);
    Ok(Json(Box::pin(list).await?))
}

fn parse_key(text: &str) -> Option<AttemptKey> {
    let (order, attempt) = text.split_once('.')?;
    Some(AttemptKey {
        order: text::parse_order(order)?,
        attempt: attempt.parse().ok()?,
    })
}

fn view(key: AttemptKey, attempt: &Attempt, event: Option<String>) -> AttemptView {
    let AttemptKey {
        order: OrderId(order),
        attempt: number,
    } = key;
    AttemptView {
        id: AttemptId {
            order: text::id(order),
            number,
            opened_s: attempt.opened_s.seconds(),
        },
        event,
        amount: attempt.amount.0,
        currency: attempt.currency.iter().copied().map(char::from).collect(),
        state: format!("{:?}", attempt.state).to_lowercase(),
        since_ms: attempt.since.0,
        reference: attempt.reference.clone(),
    }
}
