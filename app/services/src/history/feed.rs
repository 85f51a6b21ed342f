//! The feed of all changes of an event, from the read model.

use api_types::history::{FeedLineView, FeedQuery, FeedView};
use api_types::problem::{Code, Problem};
use catalogue::{EventRecord, text};
use ledger::change::{Change, SeatChange};
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::scan::Movement;
use ledger::seats::ticket_id;
use ledger::{SeatNo, ShardId};

use super::query::query;
use super::{FeedLine, parse_limit};
use crate::Context;
use crate::auth::{Caller, Task};
use crate::events::parse_event_id;
use crate::orders::{seat_id, status};

/// The changes of an event in one shard, for the people who run the event.
pub async fn feed(
    context: &Context,
    caller: Caller,
    event_id: &str,
    params: FeedQuery,
) -> Result<FeedView, Problem> {
    let event = parse_event_id(event_id)?;
    let record = context.event(event)?;
    context.require(&caller, Task::Orders, &record)?;
    let shards = context.router()?.count();
    if !(1..=shards).contains(&params.shard) {
        return Err(Problem::new(Code::QUERY_INVALID, format!("1 to {shards}")).at("shard"));
    }
    let (shard, limit) = (ShardId(params.shard), parse_limit(params.limit)?);
    let from = params.from.unwrap_or(1);
    let page = query(context, move |history| history.feed(shard, from, limit)).await?;
    let next = page
        .lines
        .last()
        .map_or(page.end.min(from.max(page.first)), |line| line.number + 1);
    let lines = page.lines.iter();
    let of_event = lines.filter(|line| line.change.event() == event);
    Ok(FeedView {
        shard: params.shard,
        shards,
        first: page.first,
        end: page.end,
        rebuilt: page.rebuilt,
        next,
        facts: of_event
            .map(|line| feed_line_view(shard, line, Some(&record)))
            .collect(),
    })
}

/// Without the event's record, sections and seats are shown by number.
pub fn feed_line_view(
    shard: ShardId,
    line: &FeedLine,
    record: Option<&EventRecord>,
) -> FeedLineView {
    let mut view = FeedLineView {
        number: line.number,
        index: line.index,
        at: text::time(line.at),
        event_id: text::id(line.change.event().0),
        ..FeedLineView::default()
    };
    if let Some(order) = line.change.order() {
        view.order_id = Some(text::id(order.order.0));
        view.buyer = Some(text::hex(&order.buyer.0.to_be_bytes()));
    }
    if let Some(moved) = line.change.seat_change() {
        set_seats(&mut view, moved, record);
    }
    view.kind = match &line.change {
        Change::EventInstalled { version, .. } => view.set_value("event_installed", *version),
        Change::RulesChanged { version, .. } => view.set_value("rules_changed", *version),
        Change::QueueJoined { joined, .. } => view.set_value("queue_joined", *joined),
        Change::QueueDrawn { people, .. } => view.set_value("queue_drawn", *people),
        Change::QueueAdmitted { cursor, .. } => view.set_value("queue_admitted", *cursor),
        Change::OrderOpened { .. } => "order_opened",
        Change::OrderHeld { until, .. } => {
            view.until = Some(text::time(*until));
            "order_held"
        }
        Change::OrderExtended { until, .. } => {
            view.until = Some(text::time(*until));
            "order_extended"
        }
        Change::PaymentStarted {
            attempt, amount, ..
        } => {
            view.amount = Some(*amount);
            view.set_attempt("payment_started", *attempt)
        }
        Change::PaymentDeclined { attempt, .. } => view.set_attempt("payment_declined", *attempt),
        Change::PaymentInDoubt { attempt, .. } => view.set_attempt("payment_in_doubt", *attempt),
        Change::BuyerMustAct { until, .. } => {
            view.until = Some(text::time(*until));
            "buyer_must_act"
        }
        Change::OrderCommitted { .. } => "order_committed",
        Change::OrderPaid { amount, .. } => {
            view.amount = Some(*amount);
            "order_paid"
        }
        Change::OrderClosed { why, .. } => {
            view.why = Some(status(OrderPhase::Closed(*why)).to_owned());
            "order_closed"
        }
        Change::RefundStarted { .. } => "refund_started",
        Change::OrderRefunded { .. } => "order_refunded",
        Change::TicketsRefunded { amount, .. } => {
            view.amount = Some(*amount);
            "tickets_refunded"
        }
        Change::TicketsMoved { amount, .. } => {
            view.amount = Some(*amount);
            "tickets_moved"
        }
        Change::SeatReturned { seat, ordinal }
        | Change::TicketOnSale { seat, ordinal }
        | Change::TicketOffSale { seat, ordinal }
        | Change::TicketResold { seat, ordinal } => {
            let ticket = ticket_id(shard, seat.leg, *ordinal);
            view.ticket_ids = vec![text::id(ticket.0)];
            match &line.change {
                Change::TicketOnSale { .. } => "ticket_on_sale",
                Change::TicketOffSale { .. } => "ticket_off_sale",
                Change::TicketResold { .. } => "ticket_resold",
                _ => "seat_returned",
            }
        }
        Change::TicketScanned { ticket, scan, .. } => {
            view.ticket_ids = vec![text::id(ticket.0)];
            view.scanned_at = Some(text::time(scan.at()));
            match (scan.movement, scan.is_undone) {
                (_, true) => "scan_undone",
                (Movement::Entry, _) => "ticket_used",
                (Movement::Exit, _) => "ticket_left",
                (Movement::Clash, _) => "ticket_used_again",
            }
        }
        Change::TicketRenewed {
            ticket, revision, ..
        } => {
            view.ticket_ids = vec![text::id(ticket.0)];
            view.set_value("ticket_renewed", u64::from(*revision))
        }
        Change::TicketPassedOn {
            ticket, revision, ..
        } => {
            view.ticket_ids = vec![text::id(ticket.0)];
            view.set_value("ticket_passed_on", u64::from(*revision))
        }
        Change::TicketImported {
            ticket, is_void, ..
        } => {
            view.ticket_ids = vec![text::id(ticket.0)];
            match is_void {
                true => "imported_ticket_void",
                false => "ticket_imported",
            }
        }
        Change::SeatsHeld(_) => "seats_held",
        Change::SeatsPinned(_) => "seats_pinned",
        Change::SeatsUnpinned(_) => "seats_unpinned",
        Change::SeatsSold(moved) => view.set_tickets("seats_sold", shard, moved),
        Change::SeatsFreed(_) => "seats_freed",
        Change::SaleRevoked(moved) => view.set_tickets("sale_revoked", shard, moved),
    }
    .to_owned();
    view
}

fn set_seats(view: &mut FeedLineView, moved: &SeatChange, record: Option<&EventRecord>) {
    let section = moved.section.section;
    view.order_id = Some(text::id(moved.leg.order.0));
    view.buyer = Some(text::hex(&moved.buyer.0.to_be_bytes()));
    view.places = Some(moved.seats.count());
    view.section = Some(match record {
        Some(record) => record.section_name(section).to_owned(),
        None => format!("#{}", section.0),
    });
    if let LegSeats::Numbered(seats) = &moved.seats {
        let name = |seat: &SeatNo| {
            let id = record.and_then(|record| seat_id(record, section, *seat));
            id.unwrap_or_else(|| format!("#{}", seat.0))
        };
        view.seats = seats.as_slice().iter().map(name).collect();
    }
}
