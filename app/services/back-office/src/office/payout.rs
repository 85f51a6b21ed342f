//! Payout of an order's debts. It counts in the till of the clerk who records it.

use std::sync::Arc;

use api_types::debts::PayoutRequest;
use api_types::orders::{Price, RefundAnswer};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::{Command, PayOut};
use ledger::office::OfficeWay;
use ledger::payments::Debt;
use ledger::{OrderId, Rejection};
use sale::orders::find_visible;
use sale::orders::origin::{check_not_suspended, disputed_origin};
use sale::orders::overdrawn::overdrawn_order;
use serde_json::json;

use super::booking::{amount_in, book, request_id};

/// Checks the caller's rights, and makes the command that pays out all that is owed for an order.
pub(crate) async fn prepare(
    context: &Context,
    caller: &Caller,
    key: RequestKey,
    id: &str,
    request: &PayoutRequest,
) -> Result<(Arc<EventRecord>, PayOut), Problem> {
    let (found, record) = find_visible(context, id, caller, Task::Counter, true).await?;
    context.require(caller, Task::Orders, &record)?;
    let order = found.id();
    let way = request.method.as_deref().map(|method| {
        OfficeWay::parse(method).ok_or_else(|| Problem::field("method", "cash, card or transfer"))
    });
    let payout = PayOut {
        order,
        clerk: caller.person,
        request: request_id(context, caller, key),
        amount: amount_in(&record, "amount", &request.amount)?,
        way: way.transpose()?,
    };
    Ok((record, payout))
}

pub(crate) async fn commit(
    context: &Context,
    audit: &AuditContext,
    record: &EventRecord,
    payout: PayOut,
    despite_dispute: bool,
) -> Result<RefundAnswer, Problem> {
    let order = payout.order;
    // The entry comes first, so that no payout lacks one. A payout that is refused or repeated gets none.
    let is_new = context.read(order.home(), |ledger, _| ledger.would_pay_out(&payout))?;
    if is_new.map_err(|why| refusal(record, why))? {
        check_not_suspended(context, order).await?;
        if !despite_dispute {
            check_origin(context, order).await?;
        }
        let about = format!("{} amount {}", text::id(order.0), payout.amount);
        let entry = audit.entry(context, "order.payout", about);
        context.add_audit_entry(entry).await?;
    }
    let command = Command::PayOut(Box::new(payout));
    book(context, record, order, payout.request, command).await
}

/// Refuses to pay out money that the buyer may have got back through the payment provider or their bank. Money that was paid in
/// cash or at a terminal cannot be taken back, so it is refused only if the whole purchase is overdrawn.
async fn check_origin(context: &Context, id: OrderId) -> Result<(), Problem> {
    let debts = context.read(id.home(), |ledger, _| {
        Some(ledger.debts_of(ledger.order(id)?))
    })?;
    let is_final = |debt: &Debt| matches!(debt.way, Some(OfficeWay::Cash | OfficeWay::Card));
    let origin = match debts.iter().flatten().all(is_final) {
        true => overdrawn_order(context, id).await?,
        false => disputed_origin(context, id).await?,
    };
    if origin.is_none() {
        return Ok(());
    }
    let detail = "the buyer may have got this money back through the payment provider; check `disputed_origin` of the history, and send `despite_dispute` to pay anyway";
    Err(Problem::new(Code::PAYMENT_DISPUTED, detail))
}

fn refusal(record: &EventRecord, why: Rejection) -> Problem {
    match why {
        Rejection::PriceChanged { price } => {
            let detail = "nothing was recorded; another amount is owed";
            let changed = Problem::new(Code::PRICE_CHANGED, detail);
            changed.with("price", json!(Price::of(record, price.0)))
        }
        // The order is not paid.
        Rejection::RefundImpossible | Rejection::OrderClosed { .. } => {
            rejections::problem(Rejection::NothingOwed)
        }
        why => rejections::problem(why),
    }
}
