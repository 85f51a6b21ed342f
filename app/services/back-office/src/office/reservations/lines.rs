//! The lines of a reservation after a change.
//!
//! A request speaks about the tickets. Extras keep their product, quantity and tier, and a ticket keeps everything that
//! the request does not name. At another event, products and ticket types correspond by their names.

use std::collections::BTreeSet;

use api_types::problem::{Code, Problem};
use api_types::reservations::ReservationChange;
use base::halls::seat_ids::seat_id;
use catalogue::EventRecord;
use ledger::events::AreaKind;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::orders::{Line, Order};
use ledger::{SectionNo, Timestamp};
use probes::planted;
use sale::orders::type_name;
use sale::reserve::named_seat;

use super::open::{Content, Opening, Source};
use super::seats::{Seat, Wish};
use super::tickets::{self, Kind, Ticket};

/// Lines with their places in the order.
pub type PlacedLines = Vec<(u8, Line)>;

/// Divides an order's lines into its tickets and its extras. Without admissions, the units of the first extra count as
/// its tickets.
pub fn divide(record: &EventRecord, order: &Order) -> (PlacedLines, PlacedLines) {
    let lines = order.lines();
    let is_admission = |line: &Line| !record.plan.is_extra(line.section);
    let first = lines.first().filter(|_| !lines.iter().any(is_admission));
    let first = first.map(|line| record.product_name(line.section));
    let is_ticket = |line: &Line| is_admission(line) || first == Some(record.product_name(line.section));
    (0..).zip(lines).partition(|(_, line)| is_ticket(line))
}

/// The order after the change; `None` if its event and all its lines stay.
pub fn edit<'a>(
    order: &'a Order,
    from: &'a EventRecord,
    opening: &Opening<'_>,
    wanted: &ReservationChange,
    until: Timestamp,
) -> Result<Option<Content<'a>>, Problem> {
    let to = opening.record;
    let is_same_event = order.event == to.plan.event;
    let (present, extras) = divide(from, order);
    let carry = |&(place, line): &(u8, Line)| Ticket {
        kind: Kind::of(&line),
        was: Some(place),
        seat: if is_same_event {
            Some((line.section, line.seat))
        } else {
            same_seat(&line, from, to)
        },
    };
    let kinds = Vec::from_iter(present.iter().map(|(_, line)| Kind::of(line)));
    let counted = wanted.tickets.clone();
    let counted = counted.unwrap_or_else(|| tickets::counted(from, &kinds));
    let before = Vec::from_iter(present.iter().map(carry));
    let at_target = Vec::from_iter(kinds.iter().map(|kind| same_kind(*kind, from, to)));
    let retired = if is_same_event { &kinds[..] } else { &[] };
    let wanted_kinds = tickets::read(to, &counted, retired, &at_target)?;
    let mut tickets = tickets::continued(&wanted_kinds, &before, &at_target);
    let mut kept = Vec::from_iter(extras.iter().filter(|_| !wanted.without_extras).map(carry));
    planted!(ChangeLosesTicketType => tickets.iter_mut().for_each(|it| it.kind.ticket_type = 0));
    planted!(ChangeLosesExtras => kept.clear());
    if tickets.len() + kept.len() > usize::from(SEATS_PER_ORDER_MAX) {
        let detail = format!("at most {SEATS_PER_ORDER_MAX} tickets and extras");
        return Err(Problem::new(Code::TOO_MANY_SEATS, detail).at("tickets"));
    }
    let section_of = |ticket: &Ticket| {
        let mut all = present.iter().chain(&extras);
        all.find(|it| Some(it.0) == ticket.was).map(|it| it.1.section)
    };
    let is_in_area = |it: &Ticket| section_of(it).is_some_and(|it| from.plan.area(it).is_some());
    let is_unchanged = kept.len() == extras.len() && tickets.iter().map(|it| &it.kind).eq(&kinds);
    let named = Wish::read(to, &wanted.seat_ids, &wanted.sections, tickets.len())?;
    let products = tickets.iter().filter_map(section_of);
    let products = BTreeSet::from_iter(products.map(|it| from.product_name(it)));
    let is_mixed = products.len() > 1 && tickets.iter().any(is_in_area);
    if is_mixed && named.is_none() && tickets.iter().any(|it| it.was.is_none()) {
        let detail = "the reservation has different tickets, so it is unclear which one to add; reserve it separately";
        return Err(Problem::field("tickets", detail).with("reason", "mixed"));
    }
    let wish = match named {
        Some(wish) => {
            if let Some((_, first)) = present.first() {
                check_move(from, first.section, to, &wish, !extras.is_empty())?;
            }
            wish
        }
        None if !is_same_event => {
            // Seats in the hall can be replaced by others. A ticket for an area stays in it.
            if tickets.iter().any(|it| it.was.is_some() && !is_in_area(it)) {
                kept.extend(tickets.extract_if(.., |it| is_in_area(it)));
            }
            Wish::Similar(tickets::staying_seats(&tickets, &before))
        }
        None if opening.is_renewal() => Wish::Again(tickets::staying_seats(&tickets, &before)),
        None if is_unchanged => return Ok(None),
        None => Wish::Resized(tickets::staying_seats(&tickets, &before)),
    };
    let unnamed = tickets.iter().filter(|_| matches!(wish, Wish::Similar(_)));
    let lacking = unnamed.chain(&kept).find(|it| it.seat.is_none() && is_in_area(it));
    if let Some(section) = lacking.and_then(section_of) {
        let name = from.product_name(section);
        let problem = Problem::new(
            Code::SECTION_UNKNOWN,
            format!("that event does not have the same {name:?}"),
        );
        return Err(problem.at("event_id").with("area", name));
    }
    Ok(Some(Content {
        source: Source::Earlier(order, from),
        tickets,
        kept,
        wish,
        until,
    }))
}

fn kind_of(record: &EventRecord, section: SectionNo) -> AreaKind {
    record.plan.area(section).map_or(AreaKind::Admission, |it| it.kind)
}

/// Refuses a move of the lines in `section` that would change what they are. An extra becomes another one only if the
/// reservation has no others, because the request does not say which is meant. A donation never does, because its
/// amount would change.
fn check_move(
    from: &EventRecord,
    section: SectionNo,
    to: &EventRecord,
    wish: &Wish,
    has_other_extras: bool,
) -> Result<(), Problem> {
    let kind = kind_of(from, section);
    let is_allowed = |target: &SectionNo| {
        let is_same = to.product_name(*target) == from.product_name(section);
        kind_of(to, *target) == kind
            && match kind {
                AreaKind::Admission => true,
                AreaKind::Extra => is_same || !has_other_extras,
                AreaKind::Donation => is_same && to.plan.event == from.plan.event,
            }
    };
    let is_possible = match wish {
        Wish::Together(sections) => sections.iter().all(is_allowed),
        _ => kind == AreaKind::Admission,
    };
    let detail = "a ticket cannot become an extra, nor an extra another product";
    is_possible
        .then_some(())
        .ok_or_else(|| Problem::field("sections", detail))
}

/// The seat or the product of a line at another event; `None` if that has none with its name and kind. A line of a
/// donation is one step of its amount, so the steps must be equal too.
fn same_seat(line: &Line, from: &EventRecord, to: &EventRecord) -> Option<Seat> {
    if let Some(seat) = line.seat {
        let (section, seat) = named_seat(to, &seat_id(from, line.section, seat)?)?;
        return Some((section, Some(seat)));
    }
    let name = from.product_name(line.section);
    let section = match to.details.areas.iter().find(|it| it.name == name) {
        Some(area) => area.tiers.first()?.section,
        None => to.section_no(name)?,
    };
    let (kind, step) = (kind_of(from, line.section), line.price.price + line.price.discount);
    let keeps_amount = kind != AreaKind::Donation || to.plan.section(section)?.price == step;
    (kind_of(to, section) == kind && keeps_amount).then_some((section, None))
}

/// The kind of a ticket at another event; `None` if that has no ticket type with its name.
fn same_kind(kind: Kind, from: &EventRecord, to: &EventRecord) -> Option<Kind> {
    let Some(name) = type_name(from, kind.ticket_type) else {
        return Some(kind);
    };
    let mut types = to.details.ticket_types.iter();
    let ticket_type = types.position(|it| it.name == name)? as u8;
    Some(Kind { ticket_type, ..kind })
}
