//! Changes of seats and ticket types by the box office for tickets of a paid order.

use std::collections::BTreeSet;

use api_types::after_sale::{MoveAnswer, MoveQuery, MoveRequest};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::{MoveTickets, MovedPrice};
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::{Money, TicketId};
use sale::mails::holders::customer_of;
use sale::orders::holder_lock::locked;
use sale::orders::{FoundOrder, companions, find_visible, move_answers};
use sale::outflows::{self, Outflow};

use super::exchange::Exchange;
use super::new_seats::{NewSeats, check_in_shards};

/// Gives tickets other seats or types, or exchanges them for another event.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    MoveQuery { check }: MoveQuery,
    request: MoveRequest,
) -> Result<MoveAnswer, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Orders, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    if check {
        return Box::pin(change(context, caller, &audit, &record, &order, true, &request)).await;
    }
    // The conditions depend on the buyer's other tickets, in an exchange also on those for the new event.
    let target = request.event_id.as_deref().and_then(text::parse_event);
    let target = target.filter(|it| context.event(*it).is_ok_and(|it| it.organizer == record.organizer));
    let mut holders = BTreeSet::from([(order.buyer, order.event), (customer_of(context, &order)?, order.event)]);
    holders.extend(target.map(|event| (order.buyer, event)));
    let holders = Vec::from_iter(holders);
    let changed = async {
        // The previous owner of the lock may have changed the order.
        let current = context.read(order.id.home(), |ledger, _| ledger.order(order.id).cloned())?;
        let current = current.as_ref().unwrap_or(&order);
        change(context, caller, &audit, &record, current, false, &request).await
    };
    locked(context, &holders, Box::pin(changed)).await
}

async fn change(
    context: &Context,
    caller: Caller,
    audit: &AuditContext,
    record: &EventRecord,
    order: &Order,
    check: bool,
    request: &MoveRequest,
) -> Result<MoveAnswer, Problem> {
    let other = request.event_id.as_deref();
    if let Some(event) = other.filter(|it| text::parse_event(it) != Some(order.event)) {
        let exchange = Exchange::new(context, caller, record, order, event, request)?;
        return Box::pin(exchange.answer(audit, check)).await;
    }
    let seats = NewSeats::read(context, request, record, order, record)?;
    let mut moved = move_command(request, &seats, order, caller);
    let pay_out = request.pay_out.unwrap_or(true);
    check_places(order, &moved.tickets)?;
    if !moved.types.is_empty() {
        companions::check_change(record, Some(order), &seats.tickets, &seats.typed)?;
    }
    Box::pin(seats.check_conditions(context, record, order, request)).await?;
    // Both at the same moment: the clerk takes the difference.
    let (before, after) = context.read(order.id.home(), |ledger, _| {
        let before = ledger.order(order.id).unwrap_or(order).amount();
        (before, ledger.price_after_move(&moved))
    })?;
    if let MovedPrice::New { method, .. } = &mut moved.price
        && after.is_some_and(|after| after < before)
    {
        // The method only names the clerk who pays out: each part of the difference goes back the way it came.
        *method = if pay_out {
            OfficeWay::Cash.method(caller.person.0)
        } else {
            String::new()
        };
    }
    if check {
        outflows::preview(context, order.id, Outflow::Move(moved.clone())).await?;
        check_in_ledgers(context, order, &seats, &moved).await?;
    } else {
        propose(context, audit, order, &seats, moved).await?;
        move_answers(context, record, order.id).await?;
    }
    Ok(MoveAnswer {
        before: Price::of(record, before.0),
        after: after.map(|amount| Price::of(record, amount.0)),
        order_id: None,
    })
}

/// Each moved ticket takes a further place of its order. Void tickets do not count, because the request may be a
/// repetition.
pub(super) fn check_places(order: &Order, tickets: &[TicketId]) -> Result<(), Problem> {
    let wanted = order.tickets().filter(|id| tickets.contains(id)).count();
    let max = SEATS_PER_ORDER_MAX;
    let left = max.saturating_sub(order.legs.iter().map(|leg| leg.count()).sum());
    if wanted <= usize::from(left) {
        return Ok(());
    }
    let detail = format!(
        "an order has at most {max} tickets, and each moved one counts again: move up to {left}, or refund the tickets and sell the new seats"
    );
    let problem = Problem::new(Code::TOO_MANY_SEATS, detail);
    Err(problem.with("max", max).with("left", left))
}

/// Refuses a move as its command would be refused. `false` means that it is already made.
async fn check_in_ledgers(
    context: &Context,
    order: &Order,
    seats: &NewSeats,
    moved: &MoveTickets,
) -> Result<bool, Problem> {
    let home = order.id.home();
    let is_new = context.read(home, |ledger, _| ledger.would_move(moved))?;
    let is_new = is_new.map_err(rejections::problem)?;
    if is_new {
        let mut others = seats.shards();
        others.remove(&home);
        check_in_shards(context, others, |it| it.check_moved_seats(order, moved).err()).await?;
    }
    Ok(is_new)
}

async fn propose(
    context: &Context,
    audit: &AuditContext,
    order: &Order,
    seats: &NewSeats,
    moved: MoveTickets,
) -> Result<(), Problem> {
    let (home, deadline) = (order.id.home(), context.config.limits.deadline);
    let cleared = outflows::check(context, order.id, Outflow::Move(moved.clone())).await?;
    // The audit entry comes first, so that no move lacks one. A move that is refused or repeated gets none.
    if check_in_ledgers(context, order, seats, &moved).await? {
        let action = if moved.types.is_empty() {
            "order.move"
        } else {
            "order.change_type"
        };
        let about = format!("{} {} tickets", text::id(order.id.0), moved.tickets.len());
        let entry = audit.entry(context, action, about);
        context.add_audit_entry(entry).await?;
    }
    let command = cleared.into_command();
    let committed = context.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    context.backend.catch_up(home, deadline).await?;
    Ok(())
}

fn move_command(request: &MoveRequest, seats: &NewSeats, order: &Order, clerk: Caller) -> MoveTickets {
    let method = seats.way.map(|way| way.method(clerk.person.0));
    MoveTickets {
        order: order.id,
        tickets: seats.tickets.clone(),
        legs: seats.legs.clone(),
        types: if request.tickets.iter().any(|it| it.ticket_type.is_some()) {
            seats.types()
        } else {
            Vec::new()
        },
        price: match &request.price {
            None => MovedPrice::Kept,
            Some(price) => MovedPrice::New {
                expected: Money(price.amount),
                method: method.unwrap_or_default(),
            },
        },
    }
}
