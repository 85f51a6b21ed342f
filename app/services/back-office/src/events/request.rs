//! Validation of the request that creates an event. Every refusal names the offending field.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use api_types::events::{CreateRequest, PRICE_MAX, QueueRequest, SectionRequest};
use api_types::problem::{Code, FieldCause, Problem};
use catalogue::{seat_ids, text};
use charts::Hall;
use cluster::route::SHARDS_MAX;
use ledger::events::{AfterSale, DrawRules, EventRules, Grid, Layout, QueueRules, Sale};
use ledger::limits::{
    HOLD_MS_MAX, PUBLIC_VALUE_BYTES_MAX, RELEASE_WINDOW_MS_MAX, SEATS_PER_EVENT_MAX, SEATS_PER_ORDER_MAX,
    SEATS_PER_SECTION_MAX, SECTIONS_PER_EVENT_MAX, STANDING_CAPACITY_MAX, TICKET_TYPES_MAX,
};
use ledger::{Money, SeatNo, ShardId};

use super::in_hall;

pub(crate) const NAME_CHARS_MAX: usize = 200;

pub(super) const SECTION_NAME_CHARS_MAX: usize = 64;

/// Of events with a waiting room. Longer than people wait between two looks at the seats.
const RELEASE_WINDOW_S: u16 = 20;

pub(crate) const ADMIT_PER_MINUTE_MAX: u32 = 10_000_000;

/// `draw` is `None` without a waiting room.
pub(super) fn default_release_window_s(draw: Option<&DrawRules>) -> u16 {
    match draw {
        Some(DrawRules::Public { .. }) => RELEASE_WINDOW_S,
        // Events with a secret draw were created without a window.
        Some(DrawRules::Secret { .. }) | None => 0,
    }
}

pub struct ValidSection {
    pub layout: Layout,
    pub price: Money,
    pub tier: u16,
    pub type_prices: Vec<Money>,
}

pub struct ValidEvent {
    /// The caller still has to choose `room_shard`.
    pub rules: EventRules,
    /// With their names.
    pub sections: Vec<(String, ValidSection)>,
}

/// Validates the request; the error names the first offending field. A waiting room needs `draw`, and `hall`
/// is the one that the request names.
pub(crate) fn validate_event(
    request: &CreateRequest,
    draw: Option<DrawRules>,
    hall: Option<&Hall>,
) -> Result<ValidEvent, Problem> {
    if request.sections.is_none() && request.chart.is_none() && request.areas.is_empty() {
        // The answer to every other required field that is missing.
        let name = "sections".to_owned();
        let missing = Problem::invalid("sections", FieldCause::Missing { name });
        return Err(missing.coded(Code::BODY_INVALID));
    }
    check_names(&request.name, &request.venue)?;
    let opens_at =
        text::parse_time(&request.opens_at).ok_or_else(|| Problem::field("opens_at", "an RFC 3339 time since 1970"))?;
    let letters = request.currency.as_bytes();
    let currency: [u8; 3] = letters
        .try_into()
        .ok()
        .filter(|code: &[u8; 3]| code.iter().all(u8::is_ascii_uppercase))
        .ok_or_else(|| Problem::field("currency", "three capital letters (ISO 4217)"))?;
    let hold_ms = u64::from(request.hold_seconds) * 1_000;
    require_range("hold_seconds", request.hold_seconds, 1..=HOLD_MS_MAX / 1_000)?;
    require_range(
        "max_per_order",
        request.max_per_order,
        1..=u64::from(SEATS_PER_ORDER_MAX),
    )?;
    require_range("max_per_buyer", request.max_per_buyer, 1..=u64::from(u16::MAX))?;
    if let Some(spread) = request.spread {
        require_range("spread", spread, 1..=SHARDS_MAX.into())?;
    }
    let queue = request
        .queue
        .as_ref()
        .zip(draw)
        .map(|(queue, draw)| validate_queue(queue, draw))
        .transpose()?;
    let draw = queue.as_ref().map(|queue| &queue.draw);
    let release_window_s = request
        .release_window_seconds
        .unwrap_or_else(|| default_release_window_s(draw));
    let release_window_ms = u32::from(release_window_s) * 1_000;
    require_range(
        "release_window_seconds",
        release_window_s,
        0..=u64::from(RELEASE_WINDOW_MS_MAX / 1_000),
    )?;
    check_ticket_types(request)?;
    let types = request.ticket_types.len().max(1);
    let sections = match hall {
        Some(_) if request.sections.iter().flatten().next().is_some() => {
            return Err(Problem::field("sections", "they follow from the hall plan"));
        }
        Some(hall) => in_hall::sections(hall, &request.prices, types, &request.held_back)?,
        None if !request.prices.is_empty() || !request.held_back.is_empty() => {
            let detail = "prices and held_back belong to a hall plan; sections have their own";
            return Err(Problem::field("chart", detail));
        }
        None => rectangular_sections(request, types)?,
    };
    let seated = sections.iter().map(|(_, section)| match &section.layout {
        Layout::Seated(_) => u64::from(section.layout.capacity()),
        Layout::Standing { .. } => 0,
    });
    if seated.sum::<u64>() > SEATS_PER_EVENT_MAX {
        let detail = format!("at most {SEATS_PER_EVENT_MAX} numbered seats in all sections");
        return Err(Problem::field("sections", detail));
    }
    let rules = EventRules {
        sale: Sale::Scheduled,
        opens_at,
        hold_ms,
        order_seats_max: request.max_per_order,
        buyer_seats_max: request.max_per_buyer,
        currency,
        queue,
        waiting_room_shard: ShardId(1),
        notice: 0,
        release_window_ms,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        claimed_homes: false,
        counts_mailboxes: false,
        tour: None,
        bank_transfer: None,
    };
    Ok(ValidEvent { rules, sections })
}

fn check_ticket_types(request: &CreateRequest) -> Result<(), Problem> {
    require_range(
        "ticket_types",
        request.ticket_types.len() as u64,
        0..=TICKET_TYPES_MAX as u64,
    )?;
    for (number, ticket_type) in request.ticket_types.iter().enumerate() {
        let field = format!("ticket_types[{number}].name");
        require_printable(&field, &ticket_type.name, SECTION_NAME_CHARS_MAX)?;
        let before = &request.ticket_types[..number];
        if before.iter().any(|other| other.name == ticket_type.name) {
            return Err(Problem::field(field, "this name is taken"));
        }
    }
    match request.ticket_types.first() {
        Some(first) if first.companion => {
            let detail = "the first type is the ordinary one";
            Err(Problem::field("ticket_types[0].companion", detail))
        }
        _ => Ok(()),
    }
}

fn rectangular_sections(request: &CreateRequest, types: usize) -> Result<Vec<(String, ValidSection)>, Problem> {
    let max = SECTIONS_PER_EVENT_MAX as u64;
    let requested = request.sections.as_deref().unwrap_or_default();
    let min = u64::from(request.areas.is_empty());
    require_range("sections", requested.len() as u64, min..=max)?;
    let mut names = HashSet::new();
    let mut sections = Vec::with_capacity(requested.len());
    for (number, section) in requested.iter().enumerate() {
        if !names.insert(section.name.as_str()) {
            return Err(Problem::field(format!("sections[{number}].name"), "this name is taken"));
        }
        if section.type_prices.len() + 1 != types {
            let detail = format!("{} prices, one for each further ticket type", types - 1);
            return Err(Problem::field(format!("sections[{number}].type_prices"), detail));
        }
        sections.push((section.name.clone(), validate_section(section, number)?));
    }
    Ok(sections)
}

fn validate_queue(request: &QueueRequest, draw: DrawRules) -> Result<QueueRules, Problem> {
    let rate = u64::from(request.admit_per_minute);
    require_range("queue.admit_per_minute", rate, 0..=u64::from(ADMIT_PER_MINUTE_MAX))?;
    if request.draw != "random" {
        return Err(Problem::field("queue.draw", "must be random"));
    }
    let length = request.beacon.as_ref().map_or(0, String::len);
    let max = PUBLIC_VALUE_BYTES_MAX as u64;
    require_range("queue.beacon", length as u64, 0..=max)?;
    Ok(QueueRules {
        admit_per_minute: request.admit_per_minute,
        verify_at_turn: request.verify_at_turn,
        draw,
    })
}

fn validate_section(request: &SectionRequest, number: usize) -> Result<ValidSection, Problem> {
    let field = |name: &str| format!("sections[{number}].{name}");
    require_printable(&field("name"), &request.name, SECTION_NAME_CHARS_MAX)?;
    let plain = |letter: char| letter.is_alphanumeric() || " _.-".contains(letter);
    if !request.name.chars().all(plain) || request.name.trim() != request.name {
        return Err(Problem::field(field("name"), "letters, digits, spaces, _, . and -"));
    }
    for price in request.type_prices.iter().chain([&request.price]) {
        require_range(&field("price"), *price, 0..=PRICE_MAX)?;
    }
    let layout = match (request.rows, request.seats_per_row, request.capacity) {
        (Some(rows), Some(seats_per_row), None) => seated_layout(request, number, rows, seats_per_row)?,
        (None, None, Some(capacity)) => {
            require_range(&field("capacity"), capacity, 1..=u64::from(STANDING_CAPACITY_MAX))?;
            if !request.blocked.is_empty() {
                return Err(Problem::field(field("blocked"), "this section has no numbered seats"));
            }
            if !request.accessible.is_empty() {
                return Err(Problem::field(
                    field("accessible"),
                    "this section has no numbered seats",
                ));
            }
            Layout::Standing { capacity }
        }
        (Some(_), None, None) => {
            return Err(Problem::field(field("seats_per_row"), "missing beside rows"));
        }
        (None, Some(_), None) => {
            return Err(Problem::field(field("rows"), "missing beside seats_per_row"));
        }
        (None, None, None) => {
            return Err(Problem::field(field("capacity"), "rows and seats_per_row, or capacity"));
        }
        (_, _, Some(_)) => {
            return Err(Problem::field(
                field("capacity"),
                "either capacity, or rows and seats_per_row",
            ));
        }
    };
    Ok(ValidSection {
        layout,
        price: Money(request.price),
        tier: request.tier,
        type_prices: request.type_prices.iter().copied().map(Money).collect(),
    })
}

fn seated_layout(request: &SectionRequest, number: usize, rows: u16, seats_per_row: u16) -> Result<Layout, Problem> {
    let field = |name: &str| format!("sections[{number}].{name}");
    require_range(&field("rows"), rows, 1..=u64::from(SEATS_PER_SECTION_MAX))?;
    require_range(
        &field("seats_per_row"),
        seats_per_row,
        1..=u64::from(SEATS_PER_SECTION_MAX),
    )?;
    let seats = u32::from(rows) * u32::from(seats_per_row);
    if seats > SEATS_PER_SECTION_MAX {
        let detail = format!("{seats} seats; one section has at most {SEATS_PER_SECTION_MAX}");
        return Err(Problem::field(field("rows"), detail));
    }
    let listed = |name: &str, ids: &[String]| -> Result<Vec<SeatNo>, Problem> {
        let mut seats = Vec::with_capacity(ids.len());
        for (at, id) in ids.iter().enumerate() {
            let seat = seat_ids::parse_seat_id(id)
                .filter(|(section, ..)| *section == request.name)
                .and_then(|(_, row, seat)| seat_ids::seat_no(rows, seats_per_row, row, seat))
                .ok_or_else(|| Problem::field(format!("{}[{at}]", field(name)), "not a seat of this section"))?;
            seats.push(seat);
        }
        seats.sort_unstable();
        if seats.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(Problem::field(field(name), "a seat is listed twice"));
        }
        Ok(seats)
    };
    let best_row = request.best_row.unwrap_or(1);
    require_range(&field("best_row"), best_row, 1..=rows.into())?;
    let blocked = listed("blocked", &request.blocked)?;
    let accessible = listed("accessible", &request.accessible)?;
    Ok(Layout::Seated(Grid {
        rows,
        seats_per_row,
        blocked,
        accessible,
        best_row: best_row - 1,
        ..Grid::default()
    }))
}

fn require_range(field: &str, value: impl Into<u64>, range: RangeInclusive<u64>) -> Result<(), Problem> {
    if range.contains(&value.into()) {
        return Ok(());
    }
    let (min, max) = range.into_inner();
    Err(Problem::invalid(field, FieldCause::OutOfRange { min, max }))
}

pub(super) fn check_names(name: &str, venue: &str) -> Result<(), Problem> {
    require_printable("name", name, NAME_CHARS_MAX)?;
    require_printable("venue", venue, NAME_CHARS_MAX)
}

pub(crate) fn require_printable(field: &str, text: &str, max: usize) -> Result<(), Problem> {
    let count = text.chars().count();
    if (1..=max).contains(&count) && !text.chars().any(char::is_control) && charts::is_visible(text) {
        return Ok(());
    }
    Err(Problem::invalid(field, FieldCause::TextInvalid { max }))
}
