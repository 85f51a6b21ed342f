//! Rows of events, their days, sections and seats, and of sale phases.

use after_sale::feed::sale_name;
use api_types::orders::currency;
use api_types::problem::Problem;
use api_types::record::{
    AreaDayRow, DayRow, EventRow, Page, PhaseRow, Rows, SeatRow, SectionRow, SectionVersion, TicketTypeRow,
};
use base::Context;
use base::archive::OpenEvent;
use base::halls::Places;
use catalogue::{AreaDetails, EventRecord, seat_ids, text};
use ledger::events::{AreaKind, Layout, Phase};
use ledger::seats::SeatStatus;
use ledger::table::fingerprint_of;
use ledger::{EventId, Ledger, SeatNo, SectionKey, SectionNo};
use locale::format::{decimals, known};
use sale::events::tour::{access_of, time_unless_never};

use super::reader::Reader;
use crate::lists::money::whole;

/// A page ends with the section in which it has reached this number of seats.
const PAGE_SEATS: usize = 10_000;
/// Seats that are read under one lock.
const LOCKED_SEATS: usize = 2_000;

/// Zones that PostgreSQL reads as abbreviations with a fixed offset, and the zones that they are links to.
const AMBIGUOUS_ZONES: [(&str, &str); 7] = [
    ("CET", "Europe/Brussels"),
    ("MET", "Europe/Brussels"),
    ("EET", "Europe/Athens"),
    ("WET", "Europe/Lisbon"),
    ("EST", "America/Panama"),
    ("MST", "America/Phoenix"),
    ("HST", "Pacific/Honolulu"),
];

fn time_zone(name: &str) -> &str {
    let mut ambiguous = AMBIGUOUS_ZONES.into_iter();
    match ambiguous.find(|(short, _)| short.eq_ignore_ascii_case(name)) {
        Some((_, zone)) => zone,
        None if name.is_empty() => "UTC",
        None => name,
    }
}

pub(super) fn add_event(record: &EventRecord, rows: &mut Rows) {
    if let Some(phase) = record.plan.rules.phase() {
        return rows.phases.push(phase_row(record, phase));
    }
    let (id, details) = (text::id(record.plan.event.0), &record.details);
    let stated = |text: &String| (!text.is_empty()).then(|| text.clone());
    let types = (0..=u16::MAX).zip(&details.ticket_types);
    rows.ticket_types.extend(types.map(|(type_no, known)| TicketTypeRow {
        event_id: id.clone(),
        type_no,
        name: known.name.clone(),
    }));
    add_days(record, rows);
    let currency = currency(record);
    rows.events.push(EventRow {
        id,
        house_id: text::id(record.organizer),
        name: record.name.clone(),
        venue: record.venue.clone(),
        town: stated(&details.town),
        time_zone: time_zone(&details.time_zone).to_owned(),
        starts_at: details.starts_at.map(text::time),
        ends_at: details.ends_at.map(text::time),
        sale: sale_name(record.plan.rules.sale).to_owned(),
        opens_at: text::time(record.plan.rules.opens_at),
        currency_digits: decimals(&currency).into(),
        currency,
        created_at: text::time(record.created_at),
        tour_id: record.plan.rules.tour.as_ref().map(|it| text::id(it.id.0)),
    });
}

fn add_days(record: &EventRecord, rows: &mut Rows) {
    let event_id = text::id(record.plan.event.0);
    for (day_no, day) in (0..=u16::MAX).zip(&record.details.days) {
        rows.days.push(DayRow {
            event_id: event_id.clone(),
            day_no,
            name: day.name.clone(),
            starts_at: text::time(day.starts_at),
            ends_at: text::time(day.ends_at),
            capacity: day.capacity.map(i64::from),
        });
        let areas = record.details.areas.iter();
        for area in areas.filter(|area| area.days.contains(&day.name)) {
            rows.area_days.push(AreaDayRow {
                event_id: event_id.clone(),
                area: area.name.clone(),
                day_no,
            });
        }
    }
}

fn kind_name(area: &AreaDetails) -> &'static str {
    match area.kind {
        AreaKind::Admission => "ticket",
        AreaKind::Extra => "extra",
        AreaKind::Donation => "donation",
    }
}

fn phase_row(record: &EventRecord, phase: &Phase) -> PhaseRow {
    PhaseRow {
        id: text::id(record.plan.event.0),
        tour_id: text::id(record.plan.tour_id().0),
        phase_no: phase.number.into(),
        name: record.name.clone(),
        sale: sale_name(record.plan.rules.sale).to_owned(),
        opens_at: text::time(record.plan.rules.opens_at),
        ends_at: time_unless_never(phase.ends_at),
        share_percent: phase.share_percent.map(u16::from),
        access: access_of(record).name().to_owned(),
        ballot_closes_at: phase.ballot.map(|it| text::time(it.closes_at)),
        ballot_winners: phase.ballot.map(|it| it.winners.into()),
    }
}

pub(super) fn version(record: &EventRecord, section: SectionNo) -> SectionVersion {
    let (plan, name) = (record.plan.section(section), record.section_name(section));
    let stated = (plan, name, record.details.chart);
    let fingerprint = match record.details.area_of(section) {
        Some(area) => fingerprint_of(&(stated, area.capacity, area.tier_name(section))),
        None => fingerprint_of(&stated),
    };
    SectionVersion {
        event_id: text::id(record.plan.event.0),
        section_no: section.0,
        fingerprint: fingerprint.cast_signed(),
    }
}

/// The rows of the first of these sections and of their seats: at least one, unless the event was deleted.
///
/// # Errors
/// The event has no such section, or a replica is being rebuilt.
pub async fn sections(reader: &Reader, event: EventId, numbers: &[u16]) -> Result<Page, Problem> {
    let read = |open: OpenEvent| {
        let numbers = numbers.to_vec();
        reader.run(move |_| section_rows(&open.context, &open.record, &numbers))
    };
    let page = Box::pin(reader.context.read_event(event, read)).await?;
    Ok(page.unwrap_or_else(|| Page {
        deleted_events: vec![text::id(event.0)],
        ..Page::default()
    }))
}

fn section_rows(context: &Context, record: &EventRecord, numbers: &[u16]) -> Result<Page, Problem> {
    let mut page = Page::default();
    let places = Places::of(context, record)?;
    for section in numbers.iter().copied().map(SectionNo) {
        let plan = record.plan.section(section);
        let plan = plan.ok_or_else(|| Problem::field("numbers", "the event has no such section"))?;
        let (version, area) = (version(record, section), record.details.area_of(section));
        page.rows.sections.push(SectionRow {
            event_id: version.event_id,
            section_no: section.0,
            name: record.section_name(section).to_owned(),
            category: places.in_hall(section).and_then(|it| it.category_name),
            is_numbered: matches!(plan.layout, Layout::Seated(_)),
            capacity: plan.layout.capacity().into(),
            price: whole(plan.price.0),
            fingerprint: version.fingerprint,
            area: area.map(|it| it.name.clone()),
            tier: area.and_then(|it| known(it.tier_name(section))),
            kind: area.map(|it| kind_name(it).to_owned()),
            area_capacity: area.and_then(|it| it.capacity).map(i64::from),
        });
        if let Layout::Seated(grid) = &plan.layout {
            let cells = (0..grid.cells()).map(|cell| SeatNo(cell as u16));
            let seats: Vec<SeatNo> = cells.filter(|seat| grid.has_seat(*seat)).collect();
            for seats in seats.chunks(LOCKED_SEATS) {
                add_seats(context, &places, section, seats, &mut page.rows)?;
            }
        }
        if page.rows.seats.len() >= PAGE_SEATS {
            break;
        }
    }
    Ok(page)
}

pub(super) fn add_seats(
    context: &Context,
    places: &Places<'_>,
    section: SectionNo,
    seats: &[SeatNo],
    rows: &mut Rows,
) -> Result<(), Problem> {
    let (record, event) = (places.record(), places.record().plan.event);
    let plan = record.plan.section(section);
    let Some((plan, Layout::Seated(grid))) = plan.map(|plan| (plan, &plan.layout)) else {
        return Ok(());
    };
    let key = SectionKey { event, section };
    let sold: Vec<bool> = context.read(plan.shard, |ledger, _| {
        let sold = seats.iter().map(|seat| is_sold(ledger, key, *seat));
        sold.collect()
    })?;
    let event_id = text::id(event.0);
    for (&seat, is_sold) in seats.iter().zip(sold) {
        let place = places.seat(section, seat);
        // Holds are not in the record, so the plan decides about a seat that is not sold.
        let status = match (is_sold, grid.blocked.binary_search(&seat).is_ok()) {
            (true, _) => "sold",
            (false, true) => "blocked",
            (false, false) => "available",
        };
        rows.seats.push(SeatRow {
            event_id: event_id.clone(),
            section_no: section.0,
            seat_no: seat.0,
            seat_id: seat_ids::seat_id(record.section_name(section), grid.seats_per_row, seat),
            block: place.block,
            row_label: place.row_label,
            seat_label: place.seat_label,
            price: whole(plan.price.0),
            status: status.to_owned(),
        });
    }
    Ok(())
}

/// Whether the seat has a valid ticket, which may be listed for resale.
fn is_sold(ledger: &Ledger, key: SectionKey, seat: SeatNo) -> bool {
    let seats = ledger.seats();
    let status = seats.section(key).and_then(|section| section.state_of(seat));
    status == Some(SeatStatus::Sold) || seats.ticket_on_sale(key, seat).is_some()
}
