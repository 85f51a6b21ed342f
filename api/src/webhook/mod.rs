//! `POST /webhooks/payments/{gateway}`: notifications of the payment provider.
//!
//! The provider's own signature is checked, and a webhook is at most five minutes old. It is acknowledged only after its
//! content is in the log, so that the provider repeats it otherwise. Repeated and reordered webhooks change
//! nothing, because the ledger ignores results that it has already recorded. What returned money means is decided in
//! `refunds.rs`.
//!
//! Most webhooks repeat the answer of a call that the payment worker is about to record. They wait briefly
//! for that entry instead of adding one of their own.

mod refunds;

use std::time::Duration;

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use ledger::payment::{PaymentResult, PaymentStep};
use ledger::payments::AttemptKey;
use ledger::{Command, OrderId, Outcome, Rejection};
use payments::{AttemptName, Notice, PaymentNotice, WebhookRequest, attempt_of_key};
use utoipa::ToSchema;

use crate::extract::{self, BODY_BYTES_MAX};
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// How long the payment worker has to record the answer of its own call.
const WORKER_RECORDS_WITHIN: Duration = Duration::from_millis(50);
const SEND_AGAIN: &str = "not recorded; send it again";
const REFERENCE_BYTES_MAX: usize = ledger::limits::PROVIDER_REFERENCE_BYTES_MAX;

/// The sandbox's format, for the API's documentation: `payments::SandboxWebhook` reads it.
#[derive(ToSchema)]
#[expect(dead_code, reason = "only described")]
struct SandboxWebhookBody {
    /// The same for every repetition.
    id: String,
    /// `authorized`, `captured`, `cancelled`, `refunded`, `declined` or `refund_failed`.
    r#type: String,
    /// Usher's order id.
    order: String,
    /// `authorize`, `capture`, `cancel` or `refund`; follows from `type` when absent.
    step: Option<String>,
    /// Number of the payment attempt; follows from `key` when absent.
    #[schema(minimum = 0, maximum = 255)]
    attempt: Option<u8>,
    /// Idempotency key of the call that caused the change.
    key: String,
    /// The provider's payment id.
    reference: String,
}

/// Accepts a notification of the payment provider, in the provider's own format and with its own signature. The sandbox's are
/// described here.
#[utoipa::path(post, path = "/webhooks/payments/{gateway}", tag = "payments",
    params(("gateway" = String, Path),
        ("Usher-Signature" = Option<String>, Header, description = "of the sandbox: `t=SECONDS,v1=HMAC`")),
    request_body(content = SandboxWebhookBody, content_type = "application/json"),
    responses((status = 200), (status = "4XX", body = crate::problem::ProblemBody),
        (status = 503, body = crate::problem::ProblemBody)))]
pub async fn webhook(
    State(state): State<AppState>,
    extract::PathText(gateway): extract::PathText,
    request: Request,
) -> Result<Response, Problem> {
    if gateway != state.gateway.name() {
        return Err(Problem::new(Code::NOT_FOUND, "no such gateway"));
    }
    let (parts, body) = request.into_parts();
    let body = extract::bytes(&parts.headers, body, BODY_BYTES_MAX).await?;
    let notice = state.gateway.read_webhook(WebhookRequest {
        headers: &parts.headers,
        body: &body,
        now: state.backend.now(),
    });
    let notice = notice.map_err(|error| {
        let problem = Problem::new(Code::WEBHOOK_INVALID, error.reason);
        match error.field {
            Some(field) => problem.at(field),
            None => problem,
        }
    })?;
    match notice {
        Notice::Payment(notice) => record_payment(&state, &notice).await?,
        Notice::RefundFailed(failed) => refunds::fail(&state, failed).await?,
        Notice::Alarm { about, what } => {
            state.metrics.payments.count_alarm();
            tracing::error!(payment = about, what, "the payment provider reports");
        }
        Notice::Irrelevant => {}
    }
    Ok(StatusCode::OK.into_response())
}

async fn record_payment(state: &AppState, notice: &PaymentNotice) -> Result<(), Problem> {
    if notice.payment.reference.len() > REFERENCE_BYTES_MAX {
        return Err(invalid("reference"));
    }
    let named = Named::find(state, &notice.order, &notice.key, notice.attempt)?;
    check_price(state, &named, notice)?;
    if refunds::follow(state, &named, notice).await? {
        return Ok(());
    }
    let known = state.read(named.order.home(), |ledger, _| {
        Some(ledger.attempt(named.order, named.attempt)?.state)
    });
    // `None` while the payment is not decided.
    let Some((step, result)) = notice.payment.cause_for(known.ok().flatten()) else {
        return Ok(());
    };
    let command = Command::RecordPayment {
        order: named.order,
        step,
        attempt: named.attempt,
        opened_s: named.opened_s,
        result,
    };
    if !is_recorded_soon(state, &command).await {
        // A rejected result was recorded before or is stale.
        let (Ok(_) | Err(_)) = propose(state, named.order, command).await?;
    }
    Ok(())
}

/// The payment that a webhook is about.
struct Named {
    order: OrderId,
    attempt: u8,
    /// `None` if the webhook does not state it.
    opened_s: Option<u32>,
}

impl Named {
    /// `attempt` is only used if it does not follow from `key`.
    fn find(
        state: &AppState,
        order: &str,
        key: &str,
        attempt: Option<u8>,
    ) -> Result<Self, Problem> {
        let order = text::parse_order(order).ok_or_else(|| invalid("order"))?;
        if state.router()?.order_home(order).is_none() {
            let detail = "no order of this cluster";
            return Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("order"));
        }
        let named = attempt_of_key(&state.config.cluster, order, key);
        let (attempt, opened_s) = match named {
            Some(AttemptName { number, opened_s }) => (number, Some(opened_s)),
            None => (attempt.ok_or_else(|| invalid("attempt"))?, None),
        };
        Ok(Self {
            order,
            attempt,
            opened_s,
        })
    }

    fn key(&self) -> AttemptKey {
        AttemptKey {
            order: self.order,
            attempt: self.attempt,
        }
    }
}

fn invalid(field: &'static str) -> Problem {
    Problem::new(Code::WEBHOOK_INVALID, "not understood").at(field)
}

/// Refunds do not change the price that the provider states.
fn check_price(state: &AppState, named: &Named, notice: &PaymentNotice) -> Result<(), Problem> {
    let Some((amount, currency)) = &notice.price else {
        return Ok(());
    };
    let order = named.order;
    let known = state.read(order.home(), |ledger, _| ledger.original_price(named.key()));
    // A payment that no order accounts for has no amount.
    if let Ok(Some(known)) = known
        && known.0 > 0
        && (known.0 != *amount || known.1 != currency.as_bytes())
    {
        state.metrics.payments.count_alarm();
        tracing::error!(%order, amount, currency, "the provider reports another price");
        let detail = "the order has another amount or currency";
        return Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("amount"));
    }
    Ok(())
}

/// Puts the content of a webhook into the log. Most rejections are answers as well: it was recorded before, is stale, or is
/// about an order that has been forgotten, and a repetition would change nothing.
///
/// # Errors
/// It may not be in the log, and has to be sent again.
async fn propose(state: &AppState, order: OrderId, command: Command) -> Result<Outcome, Problem> {
    let deadline = state.config.limits.deadline;
    let committed = state.backend.propose(order.home(), command, deadline).await;
    match committed.map(|committed| committed.outcome) {
        Ok(Err(Rejection::Overloaded)) => Err(Problem::new(Code::OVERLOADED, SEND_AGAIN)),
        Ok(outcome) => Ok(outcome),
        Err(_) => Err(Problem::new(Code::NO_LEADER, SEND_AGAIN).retry_after_s(1)),
    }
}

/// Whether the local replica contains the result already or after [`WORKER_RECORDS_WITHIN`].
async fn is_recorded_soon(state: &AppState, command: &Command) -> bool {
    let Command::RecordPayment {
        order,
        step,
        attempt,
        opened_s,
        result,
    } = command
    else {
        return false;
    };
    let is_recorded = || {
        let known = state.read(order.home(), |ledger, _| {
            ledger.is_payment_recorded(*order, *step, *attempt, *opened_s, result)
        });
        known.unwrap_or(false)
    };
    if is_recorded() {
        return true;
    }
    let repeats_an_answer = matches!(step, PaymentStep::Authorize | PaymentStep::Capture)
        && matches!(result, PaymentResult::Done { .. });
    if repeats_an_answer {
        tokio::time::sleep(WORKER_RECORDS_WITHIN).await;
    }
    repeats_an_answer && is_recorded()
}
