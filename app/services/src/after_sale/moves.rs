//! Seat changes by the box office for tickets of a paid order.

use std::collections::BTreeSet;

use api_types::after_sale::{MoveAnswer, MoveQuery, MoveRequest, MovedTicket};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::reserve::StandingWant;
use catalogue::{EventRecord, text};
use ledger::command::{Command, LegWant, MoveTickets, MovedPrice, Want};
use ledger::office::OfficeWay;
use ledger::{OrderId, Rejection, SectionNo, TicketId, version};

use super::check_count;
use crate::auth::{AuditContext, Caller, Task};
use crate::orders::{FoundOrder, find_visible, move_answers};
use crate::reserve::{named_legs, named_seat};
use crate::{Context, rejections};

/// Gives tickets other seats.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    MoveQuery { check }: MoveQuery,
    request: MoveRequest,
) -> Result<MoveAnswer, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Orders, true).await?;
    context.require(&caller, Task::Orders, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let (home, deadline) = (order.id.home(), context.config.limits.deadline);
    context.require_version(home, version::AFTER_SALE)?;
    let pay_out = request.pay_out.unwrap_or(true);
    if !pay_out {
        context.require_version(home, version::JOURNAL)?;
    }
    let mut moved = move_command(&request, &record, order.id, caller.person.0)?;
    if !order.is_local() || moved.legs.iter().any(|leg| leg.shard != home) {
        context.require_feature(&record.plan, version::AFTER_SALE)?;
    }
    // Both at the same moment: the clerk takes the difference.
    let (before, after, has_journal) = context.read(home, |ledger, _| {
        let before = ledger.order(order.id).unwrap_or(&order).amount();
        let has_journal = ledger.version() >= version::JOURNAL;
        (before, ledger.price_after_move(&moved), has_journal)
    })?;
    if let MovedPrice::New { method, .. } = &mut moved.price
        && has_journal
        && after.is_some_and(|after| after < before)
    {
        // The method only names the clerk who pays out: each part of the difference goes back the way it came.
        *method = match pay_out {
            true => OfficeWay::Cash.method(caller.person.0),
            false => String::new(),
        };
    }
    let answer = MoveAnswer {
        before: Price::of(&record, before),
        after: after.map(|amount| Price::of(&record, amount)),
    };
    if check {
        return Ok(answer);
    }
    // The entry comes first, so that no move lacks one. A move that is refused or repeated gets none.
    let is_new = context.read(home, |ledger, _| ledger.would_move(&moved))?;
    if is_new.map_err(rejections::problem)? {
        let others = moved
            .tickets
            .iter()
            .map(|it| it.shard())
            .chain(moved.legs.iter().map(|leg| leg.shard));
        for shard in others
            .filter(|shard| *shard != home)
            .collect::<BTreeSet<_>>()
        {
            context.backend.catch_up(shard, deadline).await?;
            match context.read(shard, |ledger, _| ledger.check_moved_seats(&order, &moved))? {
                // The same move can be under way.
                Ok(_) | Err(Rejection::Busy | Rejection::LegEnded) => {}
                Err(why) => return Err(rejections::problem(why)),
            }
        }
        let about = format!("{} {} tickets", text::id(order.id.0), moved.tickets.len());
        let entry = audit.entry(context, "order.move", about);
        context.add_audit_entry(entry).await?;
    }

    let command = Command::MoveTickets(Box::new(moved));
    let committed = context.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    context.backend.catch_up(home, deadline).await?;
    move_answers(context, &record, order.id).await?;
    Ok(answer)
}

pub(crate) fn move_command(
    request: &MoveRequest,
    record: &EventRecord,
    order: OrderId,
    clerk: u128,
) -> Result<MoveTickets, Problem> {
    check_count("tickets", request.tickets.len())?;
    let (mut seats, mut standing) = (Vec::new(), Vec::<StandingWant>::new());
    for (number, ticket) in request.tickets.iter().enumerate() {
        match (&ticket.seat_id, &ticket.section) {
            (Some(seat), None) => seats.push(seat.clone()),
            (None, Some(section)) => {
                match standing.iter_mut().find(|want| want.section == *section) {
                    Some(want) => want.count += 1,
                    None => standing.push(StandingWant {
                        section: section.clone(),
                        count: 1,
                    }),
                }
            }
            _ => {
                let detail = "either seat_id or section";
                return Err(Problem::field(format!("tickets[{number}]"), detail));
            }
        }
    }
    let legs = named_legs(record, &seats, &standing)?;
    let way = request.method.as_deref().map(|method| {
        let way = OfficeWay::parse(method);
        way.ok_or_else(|| Problem::field("method", "cash, card or transfer"))
    });
    Ok(MoveTickets {
        order,
        tickets: tickets_in_seat_order(request, record, &legs)?,
        legs,
        price: match &request.price {
            None => MovedPrice::Kept,
            Some(price) => MovedPrice::New {
                expected: price.amount,
                method: way
                    .transpose()?
                    .map_or(String::new(), |way| way.method(clerk)),
            },
        },
    })
}

/// The tickets in the sequence of the seats that `legs` has for them.
fn tickets_in_seat_order(
    request: &MoveRequest,
    record: &EventRecord,
    legs: &[LegWant],
) -> Result<Vec<TicketId>, Problem> {
    let mut sorted: Vec<(usize, usize, TicketId)> = Vec::with_capacity(request.tickets.len());
    for (number, ticket) in request.tickets.iter().enumerate() {
        let field = format!("tickets[{number}].ticket_id");
        let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field);
        let id = text::parse_ticket(&ticket.ticket_id).ok_or_else(unknown)?;
        let place = position_in_legs(ticket, record, legs);
        // `named_legs` has found all of them.
        let (leg, seat) = place.unwrap_or((usize::MAX, number));
        sorted.push((leg, seat, id));
    }
    sorted.sort_by_key(|(leg, seat, _)| (*leg, *seat));
    Ok(sorted.into_iter().map(|(.., id)| id).collect())
}

/// Index of the leg that has the ticket's new seat, and of the seat in it; 0 for all places in a standing section.
fn position_in_legs(
    ticket: &MovedTicket,
    record: &EventRecord,
    legs: &[LegWant],
) -> Option<(usize, usize)> {
    let of_section = |section: SectionNo| {
        let leg = legs.iter().position(|leg| match leg.want {
            Want::Seats { section: known, .. } | Want::Standing { section: known, .. } => {
                known == section
            }
            Want::Best { .. } => false,
        })?;
        Some((leg, &legs[leg].want))
    };
    if let Some(section) = &ticket.section {
        return Some((of_section(record.section_no(section)?)?.0, 0));
    }
    let (section, seat) = named_seat(record, ticket.seat_id.as_deref()?)?;
    let (leg, Want::Seats { seats, .. }) = of_section(section)? else {
        return None;
    };
    let at = seats.as_slice().iter().position(|known| *known == seat)?;
    Some((leg, at))
}
