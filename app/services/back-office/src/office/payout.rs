//! Payout of an order's debts. It counts in the till of the clerk who records it.

use api_types::debts::PayoutRequest;
use api_types::orders::RefundAnswer;
use api_types::problem::Problem;
use base::Context;
use base::auth::{AuditContext, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::command::PayOut;
use ledger::office::OfficeWay;
use sale::orders::find_visible;
use sale::outflows::{self, Outflow};

use super::booking::{amount_in, book, request_id};

/// Records that the caller has paid out all that is owed for an order.
pub async fn record(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    request: PayoutRequest,
) -> Result<RefundAnswer, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Orders, &record)?;
    let way = request
        .method
        .as_deref()
        .map(|method| OfficeWay::parse(method).ok_or_else(|| Problem::field("method", "cash, card or transfer")));
    let payout = PayOut {
        order: found.id(),
        clerk: caller.person,
        request: request_id(context, &caller, key),
        amount: amount_in(&record, "amount", &request.amount)?,
        way: way.transpose()?,
    };
    commit(context, &audit, &record, payout, request.despite_dispute).await
}

pub(crate) async fn commit(
    context: &Context,
    audit: &AuditContext,
    record: &EventRecord,
    payout: PayOut,
    despite_dispute: bool,
) -> Result<RefundAnswer, Problem> {
    let order = payout.order;
    let outflow = Outflow::Payout {
        payout,
        despite_dispute,
    };
    let cleared = outflows::check(context, order, outflow).await?;
    // The entry comes first, so that no payout lacks one. A payout that is refused or repeated gets none.
    if context.read(order.home(), |ledger, _| ledger.would_pay_out(&payout))? == Ok(true) {
        let about = format!("{} amount {}", text::id(order.0), payout.amount);
        let entry = audit.entry(context, "order.payout", about);
        context.add_audit_entry(entry).await?;
    }
    book(context, record, order, payout.request, cleared).await
}
