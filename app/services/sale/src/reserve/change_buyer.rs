//! Change of buyer: another account takes over a held order.
//!
//! A single command makes the change (`ledger/src/orders/change_buyer.rs`).

use api_types::orders::OrderView;
use api_types::problem::{Code, Problem};
use api_types::reserve::BuyerChangeRequest;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::{ChangeBuyer, Command};
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::{BuyerId, OrderId, Rejection};

use super::open_order::close_refused;
use super::{Seed, extras};
use crate::orders::reservation::is_by_clerk;
use crate::orders::view::order_view;
use crate::orders::{FoundOrder, copy_answers, find_own_held, wait_until_held};
use crate::receipts::address;

/// Gives a held order to another account, with its seats, ticket types, voucher, answers and invoice address.
pub async fn change(
    context: &Context,
    caller: Caller,
    id: &str,
    request: BuyerChangeRequest,
) -> Result<OrderView, Problem> {
    let from = caller.require_buyer()?;
    let other = context.identities.verify(&request.token, context.backend.now());
    let to = other.and_then(|other| {
        other.require(other.house == caller.house, "a token of another domain")?;
        let is_over = other.session.is_some_and(|it| context.is_session_over(it));
        other.require(!is_over, "its session has ended")?;
        other.require_buyer().map(|to| (other, to))
    });
    let (other, to) = to.map_err(|_| Problem::field("token", "a valid token of a buyer"))?;
    let mut found = find_own_held(context, id, from).await?;
    let record = context.event(found.event())?;
    if to != from {
        let home = found.id().home();
        context.link_mailbox(&record.plan, &other, home).await?;
        let new = give(context, &record, found.id(), from, to).await?;
        found = wait_until_held(context, new, to).await?;
    }
    Ok(order_view(&Places::of(context, &record)?, &found, true))
}

/// Moves a held order from the buyer `from` to the buyer `to`, and returns the id of the new order.
async fn give(
    context: &Context,
    record: &EventRecord,
    id: OrderId,
    from: BuyerId,
    to: BuyerId,
) -> Result<OrderId, Problem> {
    let person = Claimant::Person(to);
    let home = context.claim_home(&record.plan, person, id.home()).await?;
    let (shard, deadline) = (id.home(), context.config.limits.deadline);
    // The same order and buyer always give the same id. No `Idempotency-Key` contains a line break.
    let key = format!("buyer of\n{}", text::id(id.0));
    let seed = Seed::new(&*context.backend, record.plan.event, to, shard, Some(&key));
    if let Some(known) = seed.find_order(context).await? {
        return Ok(known.id);
    }
    context.backend.catch_up(shard, deadline).await?;
    let order = match wait_until_held(context, id, from).await? {
        FoundOrder::Open(order) if order.phase() == OrderPhase::Held => order,
        FoundOrder::Open(_) => return Err(rejections::problem(Rejection::OrderInPayment)),
        FoundOrder::Closed(_) => return Err(Problem::new(Code::ORDER_OVER, "the order is over")),
    };
    if order.is_by_bank_transfer() {
        return Err(rejections::problem(Rejection::OrderAwaitsTransfer));
    }
    if is_by_clerk(context, &order) {
        let detail = "the box office has reserved these seats for you; ask it to change the name";
        return Err(Problem::new(Code::ORDER_NOT_REPLACEABLE, detail));
    }
    let checked = context.read(home, |ledger, _| ledger.check_new_buyer(&order, to))?;
    checked.map_err(rejections::problem)?;
    let new_order = seed.order_id(0);
    extras::check_taken_over(context, record, &order, to, new_order).await?;
    // Answers and address are copied before the new order exists, so that it never lacks them.
    copy_answers(context, record, &order, to, new_order).await?;
    address::copy(context, order.event, (from, id), (to, new_order)).await?;
    context.introduce(&record.plan, person, shard).await?;
    let command = Command::ChangeBuyer(ChangeBuyer {
        order: id,
        from,
        new_order,
        to,
    });
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    context.backend.catch_up(shard, deadline).await?;
    // Concurrent changes can each pass the first check, and still exceed a limit together.
    let confirmed = extras::check_taken_over(context, record, &order, to, new_order).await;
    if confirmed.as_ref().is_err_and(|it| it.code().status.is_client_error()) {
        close_refused(context, new_order, to).await;
    }
    confirmed.map(|()| new_order)
}
