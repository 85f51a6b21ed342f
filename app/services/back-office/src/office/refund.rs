//! Refunds by the organizer: of an order, of single tickets, of an amount, or of credit. The log entry that starts the
//! refund of tickets also releases their seats. If a refund has failed, the same request tries it again at once.

use api_types::orders::{CreditAction, RefundAnswer, RefundQuery, RefundRequest};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::{OfficeRefund, RefundScope};
use ledger::journal::Totals;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::outcome::{Acceptance, OrderPhase};
use ledger::{Money, OrderId, Rejection, TicketId};
use sale::checkout::credit::gather_granted;
use sale::orders::{FoundOrder, find_visible, status};
use sale::outflows::{self, Outflow};

use super::booking::{amount_in, book, part, parts, request_id};

/// Starts a refund, or with `check` shows what it would do. Repeating the refund of tickets starts no second one; that
/// of an amount or of credit requires a key for this.
pub async fn refund(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    RefundQuery { check }: RefundQuery,
    request: RefundRequest,
) -> Result<RefundAnswer, Problem> {
    // Linearizable, because only a request that starts a refund gets an audit log entry.
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Orders, &record)?;
    let order = found.id();
    let scope = scope(&request, &record)?;
    if !check && key.key.is_none() && !matches!(scope, RefundScope::Tickets { .. }) {
        let detail =
            "send an `Idempotency-Key` with `amount` and `credit`, so that a repeated request refunds nothing twice";
        return Err(Problem::new(Code::IDEMPOTENCY_KEY_INVALID, detail));
    }
    if request.paid_otherwise {
        if check {
            let detail = "paid_otherwise cannot be checked";
            return Err(Problem::new(Code::QUERY_INVALID, detail).at("check"));
        }
        return settle(context, audit, order, request.despite_dispute).await;
    }
    if request.despite_dispute {
        return Err(Problem::field("despite_dispute", "only with paid_otherwise"));
    }
    if let (RefundScope::Tickets { tickets, .. }, FoundOrder::Open(known)) = (&scope, &found)
        && tickets.iter().any(|id| known.place_of(*id).is_none())
    {
        return Err(rejections::problem(Rejection::TicketUnknown));
    }
    // A check gathers it too; the sum stays the same.
    if let RefundScope::Credit { .. } | RefundScope::WithdrawCredit { .. } = scope {
        // Only the shard has both the order and the balance.
        context.leave_archive(record.plan.event).await?;
        gather_granted(context, order).await?;
    }
    let refund = OfficeRefund {
        order,
        clerk: caller.person,
        request: request_id(context, &caller, key),
        scope,
        pay_out: request.pay_out.unwrap_or(true),
        frozen: Money::ZERO,
    };
    if check {
        preview(context, &record, &found, refund).await
    } else {
        by_clerk(context, audit, &record, &found, refund).await
    }
}

fn posted_by(context: &Context, refund: &OfficeRefund) -> Result<Totals, Problem> {
    let postings = context.read(refund.order.home(), |ledger, _| ledger.preview_refund(refund))?;
    let postings = postings.map_err(rejections::problem)?;
    Ok(Totals::of(&postings))
}

async fn preview(
    context: &Context,
    record: &EventRecord,
    found: &FoundOrder,
    mut refund: OfficeRefund,
) -> Result<RefundAnswer, Problem> {
    let decided = outflows::preview(context, refund.order, Outflow::Refund(refund.clone()));
    let till_state = match decided.await? {
        Outflow::Refund(OfficeRefund { pay_out: true, .. }) => "paid_out",
        _ => "owed",
    };
    // Only the postings of a payout name the payment methods.
    refund.pay_out = true;
    let posted = posted_by(context, &refund)?;
    let mut parts = parts(record, &posted, till_state);
    // Money that was paid online or with several methods before an exchange is never paid out at once.
    let owed = posted.money().owed;
    parts.extend(owed.is_positive().then(|| part(record, "online", owed, "owed")));
    Ok(RefundAnswer {
        status: status(found.phase()).into(),
        parts,
    })
}

async fn by_clerk(
    context: &Context,
    audit: AuditContext,
    record: &EventRecord,
    found: &FoundOrder,
    refund: OfficeRefund,
) -> Result<RefundAnswer, Problem> {
    let cleared = outflows::check(context, refund.order, Outflow::Refund(refund.clone())).await?;
    let moves_money = posted_by(context, &refund)? != Totals::default();
    let id = text::id(refund.order.0);
    let (action, about) = match refund.scope {
        RefundScope::Tickets { fee: Money::ZERO, .. } => ("order.refund", id),
        RefundScope::Tickets { fee, .. } => ("order.refund", format!("{id} fee {fee}")),
        RefundScope::Amount { amount } => ("order.refund", format!("{id} amount {amount}")),
        RefundScope::Credit { amount } => ("order.refund", format!("{id} credit {amount}")),
        RefundScope::WithdrawCredit { amount } => ("order.withdraw_credit", format!("{id} credit {amount}")),
    };
    // The audit log belongs to another Raft group than the order. The entry is written first, so that no refund starts
    // without one.
    let voids_tickets = matches!(refund.scope, RefundScope::Tickets { .. }) && !is_refunded(found);
    if moves_money || voids_tickets {
        let entry = audit.entry(context, action, about);
        context.add_audit_entry(entry).await?;
    }
    let (order, request) = (refund.order, refund.request);
    let is_withdrawal = matches!(refund.scope, RefundScope::WithdrawCredit { .. });
    let answer = book(context, record, order, request, cleared).await?;
    if is_withdrawal {
        // The withdrawn credit covers a part of a loss, for which spent credit may have been claimed.
        sale::payment_notices::claim_spent_credit(context, order).await?;
    }
    Ok(answer)
}

/// Records that the refunds of an order were paid otherwise. No till is concerned.
async fn settle(
    context: &Context,
    audit: AuditContext,
    order: OrderId,
    despite_dispute: bool,
) -> Result<RefundAnswer, Problem> {
    let outflow = Outflow::PaidOtherwise { order, despite_dispute };
    let command = outflows::check(context, order, outflow).await?.into_command();
    let audit_entry = audit.entry(context, "order.refund", text::id(order.0));
    context.add_audit_entry(audit_entry).await?;
    let committed = context
        .backend
        .propose(order.home(), command, context.config.limits.deadline)
        .await?;
    let phase = match committed.outcome.map_err(rejections::problem)? {
        Acceptance::Payment { phase } => phase,
        _ => OrderPhase::Refunding,
    };
    Ok(RefundAnswer {
        status: status(phase).into(),
        parts: Vec::new(),
    })
}

fn is_refunded(found: &FoundOrder) -> bool {
    matches!(found.phase(), OrderPhase::Refunding | OrderPhase::Refunded)
}

fn scope(request: &RefundRequest, record: &EventRecord) -> Result<RefundScope, Problem> {
    let kinds = [
        (
            "ticket_ids or fee",
            request.ticket_ids.is_some() || request.fee.is_some(),
        ),
        ("amount", request.amount.is_some()),
        ("credit", request.credit.is_some()),
        ("paid_otherwise", request.paid_otherwise),
    ];
    let mut named = kinds.into_iter().filter(|(_, is_named)| *is_named);
    if let (Some((first, _)), Some((second, _))) = (named.next(), named.next()) {
        return Err(Problem::field(second, format!("cannot be combined with {first}")));
    }
    let positive = |field: &str, price| match amount_in(record, field, price)? {
        Money::ZERO => Err(Problem::field(field, "more than 0")),
        amount => Ok(amount),
    };
    if let Some(amount) = &request.amount {
        let amount = positive("amount", amount)?;
        return Ok(RefundScope::Amount { amount });
    }
    if let Some(credit) = &request.credit {
        let amount = positive("credit.amount", &credit.amount)?;
        return Ok(match credit.action {
            CreditAction::PayOut => RefundScope::Credit { amount },
            CreditAction::Withdraw => RefundScope::WithdrawCredit { amount },
        });
    }
    let fee = request.fee.as_ref();
    Ok(RefundScope::Tickets {
        tickets: request.ticket_ids.as_deref().map_or(Ok(Vec::new()), tickets)?,
        fee: fee.map_or(Ok(Money::ZERO), |fee| amount_in(record, "fee", fee))?,
    })
}

fn tickets(ids: &[String]) -> Result<Vec<TicketId>, Problem> {
    if !(1..=usize::from(SEATS_PER_ORDER_MAX)).contains(&ids.len()) {
        let detail = format!("1 to {SEATS_PER_ORDER_MAX} tickets");
        return Err(Problem::field("ticket_ids", detail));
    }
    let tickets: Option<Vec<_>> = ids.iter().map(|id| text::parse_ticket(id)).collect();
    tickets.ok_or_else(|| Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at("ticket_ids"))
}
