//! The caller's orders and tickets, from the read model and the archive.

use std::collections::BTreeMap;

use api_types::history::{ListQuery, OrderList, OrderSummary, TicketList, TicketSummary};
use api_types::problem::{Code, Problem};
use base::Context;
use base::archive::AnyEvent;
use base::context::query::query;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use base::identity::Caller;
use base::read_model::{OrderLine, PageRequest, parse_limit};
use catalogue::archive::HeldTicket;
use catalogue::text;
use cluster::route::Router;
use ledger::events::AreaKind;
use ledger::outcome::OrderPhase;
use ledger::seats::{Ticket, TicketState};
use ledger::{BuyerId, EventId, OrderId, TicketId};
use sale::orders::find::{is_customer, read_local};
use sale::orders::status;
use sale::tickets::delivery::delivered_later;
use sale::tickets::forms::code_forms;
use sale::tickets::show::{PASSED_ON, ticket_status};

use super::archived::{Archived, past_events};
use crate::holders::offers::handed_to;

fn page_request<Id>(query: &ListQuery, parse: fn(&str) -> Option<Id>) -> Result<PageRequest<Id>, Problem> {
    let after = query.after.as_deref().map(|after| {
        let invalid = || Problem::new(Code::QUERY_INVALID, "an id from this list").at("after");
        parse(after).ok_or_else(invalid)
    });
    Ok(PageRequest {
        after: after.transpose()?,
        // One line more than the page has shows whether another page follows.
        limit: parse_limit(query.limit)? + 1,
    })
}

/// The lines to read for a page. At a house's domain that is the rest of the buyer's list, because its cursor must not
/// be an id of another house.
fn lines_to_read<Id>(caller: &Caller, page: PageRequest<Id>) -> PageRequest<Id> {
    let limit = caller.house.map_or(page.limit, |_| usize::MAX);
    PageRequest { limit, ..page }
}

/// The lines of a page, and the cursor of the next one. The request is for one line more than the page has.
fn cut_page<Id: Copy + Ord, T>(
    lines: BTreeMap<Id, T>,
    page: PageRequest<Id>,
    number: fn(Id) -> u128,
) -> (Vec<T>, Option<String>) {
    let rest = lines.into_iter().filter(|(id, _)| Some(*id) > page.after);
    let mut lines: Vec<(Id, T)> = rest.take(page.limit).collect();
    let more = lines.len() == page.limit;
    lines.truncate(page.limit - 1);
    let next = lines.last().filter(|_| more).map(|(id, _)| text::id(number(*id)));
    (lines.into_iter().map(|(_, line)| line).collect(), next)
}

/// The caller's orders.
pub async fn orders(context: &Context, caller: Caller, params: ListQuery) -> Result<OrderList, Problem> {
    let buyer = caller.require_buyer()?;
    let page = page_request(&params, text::parse_order)?;
    let read = lines_to_read(&caller, page);
    let mut listing = query(context, move |history| history.orders_of(buyer, read)).await?;
    listing.lines.retain(|line| context.shows(caller.house, line.event));
    let open = listing.lines.iter().filter(|line| line.closed.is_none());
    let events = open.map(|line| line.event).collect();
    let archived = Box::pin(Archived::of(context, buyer, events)).await?;
    let (mut lines, mut phases) = (BTreeMap::new(), BTreeMap::new());
    for held in &archived.holdings.orders {
        let line = OrderLine {
            order: held.id,
            event: held.event,
            at: held.at,
            closed: None,
        };
        lines.insert(held.id, line);
        phases.insert(held.id, held.phase);
    }
    lines.extend(listing.lines.into_iter().map(|line| (line.order, line)));
    lines.retain(|_, line| context.shows(caller.house, line.event));
    let (lines, next) = cut_page(lines, page, |order| order.0);
    let mut orders = Vec::new();
    for line in &lines {
        let phase = match (phases.get(&line.order), line.closed) {
            (Some(phase), _) => Some(*phase),
            (None, Some(why)) => Some(OrderPhase::Closed(why)),
            (None, None) => current_phase(context, line.order, buyer)?,
        };
        orders.extend(phase.map(|phase| OrderSummary {
            order_id: text::id(line.order.0),
            event_id: text::id(line.event.0),
            status: status(phase).into(),
            at: text::time(line.at),
        }));
    }
    Ok(OrderList {
        orders,
        next,
        complete: listing.complete && is_current(context) && archived.is_complete(context)?,
        archived_events: past_events(context, lines.iter().map(|line| line.event)),
    })
}

/// The caller's tickets, also those that others have passed on to them.
pub async fn tickets(context: &Context, caller: Caller, params: ListQuery) -> Result<TicketList, Problem> {
    let buyer = caller.require_buyer()?;
    let page = page_request(&params, text::parse_ticket)?;
    let read = lines_to_read(&caller, page);
    let is_shown = |ticket: &Ticket| context.shows(caller.house, ticket.section.event);
    let mut listing = query(context, move |history| history.tickets_of(buyer, read)).await?;
    listing.lines.retain(is_shown);
    let events = listing.lines.iter().map(|it| it.section.event).collect();
    let archived = Box::pin(Archived::of(context, buyer, events)).await?;
    let received = handed_to(context, buyer)?.into_iter().map(|(ticket, _)| ticket);
    let live = received.filter(|ticket| ticket.buyer == buyer).chain(listing.lines);
    let mut lines: BTreeMap<TicketId, HeldTicket> = live
        .map(|ticket| Ok((ticket.id, current_ticket(context, ticket)?)))
        .collect::<Result<_, Problem>>()?;
    lines.extend(archived.holdings.tickets.iter().map(|held| (held.ticket.id, *held)));
    lines.retain(|_, held| is_shown(&held.ticket));
    let (lines, next) = cut_page(lines, page, |ticket| ticket.0);
    let mut by_event = BTreeMap::<EventId, Vec<HeldTicket>>::new();
    for held in lines {
        by_event.entry(held.ticket.section.event).or_default().push(held);
    }
    let mut complete = listing.complete && is_current(context) && archived.is_complete(context)?;
    let mut tickets = Vec::new();
    for (event, held) in &by_event {
        let Some(event) = context.any_event(*event) else {
            continue;
        };
        match Box::pin(summaries(context, &event, held)).await {
            Ok(summaries) => tickets.extend(summaries),
            Err(problem) if matches!(event, AnyEvent::Archived(_)) => {
                tracing::warn!(why = problem.detail(), "a buyer's list lacks an archived event");
                complete = false;
            }
            Err(problem) => return Err(problem),
        }
    }
    // Ids and their texts have the same order.
    tickets.sort_unstable_by(|a, b| a.ticket_id.cmp(&b.ticket_id));
    Ok(TicketList {
        tickets,
        next,
        complete,
        archived_events: past_events(context, by_event.into_keys()),
    })
}

/// A ticket of a person as its shard has it now. The read model follows a moment after a return.
fn current_ticket(context: &Context, ticket: Ticket) -> Result<HeldTicket, Problem> {
    let (revision, known) = context.read(ticket.id.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        (tickets.revision(ticket.id), tickets.get(ticket.id))
    })?;
    let state = known.map_or(ticket.state, |known| known.state);
    Ok(HeldTicket {
        ticket: Ticket { state, ..ticket },
        revision,
        is_passed_on: known.is_some_and(|known| known.buyer != ticket.buyer),
    })
}

async fn summaries(context: &Context, event: &AnyEvent, tickets: &[HeldTicket]) -> Result<Vec<TicketSummary>, Problem> {
    let record = context.whole_record(event).await?;
    let _documents = context.load_documents(&record).await?;
    let places = Places::of(context, &record)?;
    let summary = |held: &HeldTicket| {
        let (ticket, is_own) = (&held.ticket, !held.is_passed_on);
        let section = ticket.section.section;
        let later = delivered_later(context, ticket.order, &record);
        let is_donation = record
            .plan
            .area(section)
            .is_some_and(|it| it.kind == AreaKind::Donation);
        Ok(TicketSummary {
            ticket_id: text::id(ticket.id.0),
            order_id: text::id(ticket.order.0),
            event_id: text::id(ticket.section.event.0),
            section: record.section_name(section).to_owned(),
            seat_id: ticket.seat.and_then(|seat| seat_id(&record, section, seat)),
            place: ticket.seat.map(|seat| places.seat(section, seat)),
            status: if is_own || ticket.state == TicketState::Void {
                ticket_status(ticket.state).into()
            } else {
                PASSED_ON.into()
            },
            delivered_at: later.filter(|_| is_own).map(text::time),
            short_code: if is_own && later.is_none() && !is_donation {
                code_forms(context, ticket.id)?.short(held.revision).text()
            } else {
                String::new()
            },
        })
    };
    tickets.iter().map(summary).collect()
}

/// Whether all local replicas can be shown to buyers as the current state.
fn is_current(context: &Context) -> bool {
    let mut shards = context.router().into_iter().flat_map(Router::shards);
    shards.all(|shard| context.is_current(shard).unwrap_or(false))
}

/// The phase of an order in its home shard; `None` when the ledger has removed it.
fn current_phase(context: &Context, order: OrderId, buyer: BuyerId) -> Result<Option<OrderPhase>, Problem> {
    let (Some(found), _) = read_local(context, order)? else {
        return Ok(None);
    };
    // A clerk may have corrected the address that made this person the buyer.
    let is_hidden = found.buyer() == buyer && !is_customer(context, &found, buyer)?;
    Ok((!is_hidden).then(|| found.phase()))
}
