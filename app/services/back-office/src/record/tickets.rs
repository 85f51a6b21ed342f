//! Rows of a ticket and its scans.

use api_types::problem::Problem;
use api_types::record::{Rows, ScanRow, TicketRow};
use base::Context;
use catalogue::text;
use ledger::scan::{Movement, RecordedScan};
use ledger::seats::TicketState;
use ledger::{EventId, Ledger, TicketId};

/// `false` for a ticket whose order is not paid. Seats are sold before the payment is captured, which can still fail.
pub(super) fn is_recorded(context: &Context, id: TicketId) -> Result<bool, Problem> {
    let Some(ticket) = context.read(id.shard(), |ledger, _| ledger.tickets().get(id))? else {
        return Ok(true);
    };
    context.read(ticket.order.home(), |ledger, _| {
        ledger.order(ticket.order).is_some_and(|it| it.was_paid())
    })
}

/// Adds the rows of a sold or imported ticket. If this node has not issued it yet, a later fact adds them.
pub(super) fn add(context: &Context, event: EventId, id: TicketId, rows: &mut Rows) -> Result<(), Problem> {
    context.read(id.shard(), |ledger, _| {
        let Some((ticket, scans)) = read(context, ledger, event, id) else {
            return;
        };
        let doors = ledger.doors().of(event);
        for (position, scan) in (1..=u16::MAX).zip(scans) {
            let door = doors.and_then(|doors| doors.door(scan.door));
            let movement = match scan.movement {
                Movement::Entry => "entry",
                Movement::Exit => "exit",
                Movement::Clash => "duplicate_entry",
            };
            rows.scans.push(ScanRow {
                ticket_id: ticket.id.clone(),
                position,
                event_id: ticket.event_id.clone(),
                scanned_at: text::time(scan.at()),
                door: door.map_or("", |door| door.name.as_str()).to_owned(),
                movement: movement.to_owned(),
                is_undone: scan.is_undone,
            });
        }
        rows.tickets.push(ticket);
    })
}

fn read(context: &Context, ledger: &Ledger, event: EventId, id: TicketId) -> Option<(TicketRow, Vec<RecordedScan>)> {
    let tickets = ledger.tickets();
    let sold = tickets.get(id);
    let (shown_id, is_valid, scans) = match &sold {
        Some(sold) => (id, sold.state == TicketState::Valid, tickets.scans(sold)),
        None => {
            let imported = ledger.imported().get(event, id)?;
            let keyed = context.config.people.imported_ticket_id(id);
            (keyed, !imported.ticket.is_void, imported.scans.clone())
        }
    };
    let row = TicketRow {
        id: text::id(shown_id.0),
        event_id: text::id(event.0),
        order_id: sold.map(|sold| text::id(sold.order.0)),
        holder_id: sold.map(|sold| text::id(sold.buyer.0)),
        section_no: sold.map(|sold| sold.section.section.0),
        seat_no: sold.and_then(|sold| sold.seat).map(|seat| seat.0),
        revision: tickets.revision(id),
        is_valid,
    };
    Some((row, scans))
}
