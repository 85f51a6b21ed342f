//! Holds for requests that specify ticket types, such as reduced or child tickets.
//!
//! The ticket types are validated before the seats are held. A second command then sets the types, which keeps the
//! command of an ordinary hold small. If the second command fails, the response is `OUTCOME_UNKNOWN`, and repeating the
//! request sets the types.

use api_types::problem::Problem;
use api_types::reserve::{ReserveAnswer, ReserveRequest};
use base::halls::Places;
use base::identity::Caller;
use base::{Context, SaleContext, rejections};
use catalogue::{EventRecord, text};
use ledger::events::ALL_PERCENT;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::{BuyerId, Command, OrderId, Rejection};

use super::online::{answer_at_order_prices, hold_seats, requested_event};
use super::open_order::outcome_unknown;
use super::plan::{self, named_seat};
use super::{Seed, office, replace};
use crate::orders::companions::TypedSeat;
use crate::orders::{FoundOrder, ticket_types, unknown_order, wait_until_held};

const FIELD: &str = "ticket_types";

/// Holds all requested seats with their ticket types, or none.
pub(super) async fn reserve(
    sale: &SaleContext,
    caller: &Caller,
    key: Option<&str>,
    request: &ReserveRequest,
) -> Result<ReserveAnswer, Problem> {
    let (context, buyer) = (&sale.core()?, caller.require_buyer()?);
    let record = &*sale.event_on_sale(requested_event(request)?)?;
    let replaced = match &request.replaces {
        Some(id) => replace::replaced(context, record.plan.event, buyer, id).await?,
        None => None,
    };
    let typed = match (check(context, record, buyer, request, replaced.as_deref()).await, key) {
        // A repeated request keeps a type that its order has, even if the type was retired since.
        (Err(problem), Some(key)) => {
            let seed = office::seed(context, record, buyer, key).await?;
            let order = seed.find_order(context).await?.ok_or(problem)?;
            check(context, record, buyer, request, Some(&order)).await?
        }
        (checked, _) => checked?,
    };
    let answer = hold_seats(sale, caller, buyer, key, request).await?;
    let id = text::parse_order(&answer.order_id).ok_or_else(unknown_order)?;
    match set(context, id, buyer, typed).await {
        Ok(Some(order)) => Ok(answer_at_order_prices(&Places::of(context, record)?, &order)),
        Ok(None) => Ok(answer),
        Err(problem) => {
            tracing::debug!(order = %id, ?problem, "the ticket types of a new order may not be set");
            Err(outcome_unknown(id))
        }
    }
}

/// Validates the ticket types of a hold request, and returns each requested seat with its type. `before` is the order
/// that the request replaces. If a type is no longer on sale, the request may contain at most as many tickets of that
/// type as `before` does.
async fn check(
    context: &Context,
    record: &EventRecord,
    buyer: BuyerId,
    request: &ReserveRequest,
    before: Option<&Order>,
) -> Result<Vec<TypedSeat>, Problem> {
    let wants = request.ticket_types.as_deref().unwrap_or_default();
    if request.best_available.is_some() || wants.len() > usize::from(SEATS_PER_ORDER_MAX) {
        let detail = format!("at most {SEATS_PER_ORDER_MAX} entries, and not with best_available");
        return Err(Problem::field(FIELD, detail));
    }
    let mut seats: Vec<(_, Option<u8>)> = Vec::new();
    // Named seats do not depend on the seed.
    let seed = Seed::random(&*context.backend, record.plan.first_shard());
    let plan = plan::plan(context, record, request, &seed, ALL_PERCENT)?;
    for (section, held) in plan.first_legs().iter().filter_map(|leg| leg.want.named()) {
        match held {
            LegSeats::Standing(count) => seats.extend((0..count).map(|_| ((section, None), None))),
            LegSeats::Numbered(list) => {
                seats.extend(list.as_slice().iter().map(|it| ((section, Some(*it)), None)));
            }
        }
    }
    let mut held = before.map_or(Vec::new(), Order::ticket_types);
    for (at, want) in wants.iter().enumerate() {
        let field = format!("{FIELD}[{at}]");
        let standing = record.section_no(&want.place).map(|it| (it, None));
        let seat = named_seat(record, &want.place).map(|(section, it)| (section, Some(it)));
        // Named types take the last places of a section.
        let untyped = seats.iter_mut().rev().filter(|it| it.1.is_none());
        let mut untyped = untyped.filter(|it| [standing, seat].contains(&Some(it.0)));
        let missing = || Problem::field(field.clone(), "1 to as many places as the request has there");
        if want.count == 0 {
            return Err(missing());
        }
        for _ in 0..want.count {
            let kind = ticket_types::number(record, &want.ticket_type, &mut held, &field)?;
            untyped.next().ok_or_else(missing)?.1 = Some(kind);
        }
    }
    let typed = Vec::from_iter(seats.into_iter().map(|(seat, it)| (seat, it.unwrap_or(0))));
    ticket_types::check(context, record, buyer, &typed, before, FIELD).await?;
    Ok(typed)
}

/// Sets the validated ticket types `typed` on a held order, and returns the order. Returns `None` if the order has
/// ended. If the order's payment has already begun, which can happen when a request is repeated, the order is returned
/// unchanged.
async fn set(
    context: &Context,
    id: OrderId,
    buyer: BuyerId,
    typed: Vec<TypedSeat>,
) -> Result<Option<Box<Order>>, Problem> {
    let FoundOrder::Open(order) = wait_until_held(context, id, buyer).await? else {
        return Ok(None);
    };
    let Some(types) = changed_types(&order, typed).filter(|_| order.phase() == OrderPhase::Held) else {
        return Ok(Some(order));
    };
    let command = Command::SetTicketTypes {
        order: id,
        buyer,
        types,
    };
    let (home, deadline) = (id.home(), context.config.limits.deadline);
    match context.backend.propose(home, command, deadline).await?.outcome {
        Ok(_) | Err(Rejection::OrderAwaitsTransfer) => {}
        Err(why) => return Err(rejections::problem(why)),
    }
    context.backend.catch_up(home, deadline).await?;
    Ok(match wait_until_held(context, id, buyer).await? {
        FoundOrder::Open(order) => Some(order),
        FoundOrder::Closed(_) => None,
    })
}

/// The ticket type that `typed` assigns to each ticket of an order, in the order's own sequence. `None` if the order
/// already has these types, or if it has a seat that `typed` lacks.
fn changed_types(order: &Order, mut typed: Vec<TypedSeat>) -> Option<Vec<u8>> {
    let lines = order.lines().into_iter();
    let present = Vec::from_iter(lines.map(|it| ((it.section, it.seat), it.price.ticket_type)));
    let [one, other] = [&present, &typed].map(|it| {
        let mut sorted = it.clone();
        sorted.sort_unstable();
        sorted
    });
    if one == other {
        return None;
    }
    let types = present.iter().map(|(seat, _)| {
        let at = typed.iter().position(|it| it.0 == *seat)?;
        Some(typed.remove(at).1)
    });
    types.collect()
}
