//! The pages of an order's tickets, with everything that is printed on them.

use api_types::halls::PlaceView;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use catalogue::{AreaDetails, text};
use charts::{Hall, MarkKind, Point, Section};
use ledger::events::AreaKind;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{SeatNo, SectionNo};
use locale::Language;
use locale::format::{chair_name, fill, has_number, list};
use ticket_files::{Drawing, Page};

use super::holder_rules;
use crate::orders::answers::stored::answers_of;
use crate::orders::contact::{Contact, order_contact};
use crate::orders::held_tickets::{held_tickets, holder_and_revision};
use crate::orders::{is_complimentary, type_label, type_name};
use crate::texts::OrderMailTexts;
use crate::tickets::days::Schedule;
use crate::tickets::shown_code::{CodedTicket, ShownCode, shown_code_of};
use crate::tickets::words::Words;

/// Background and text colour (RGB) of each price zone, as in the shop's stylesheet.
const COLOURS: [[[u8; 3]; 2]; 8] = [
    [[0x21, 0x48, 0xc8], [0xff; 3]],
    [[0xe0, 0x5a, 0x16], [0x14, 0x17, 0x1c]],
    [[0x16, 0x8f, 0x94], [0x14, 0x17, 0x1c]],
    [[0x56, 0x10, 0x5f], [0xff; 3]],
    [[0x74, 0x46, 0x12], [0xff; 3]],
    [[0x0a, 0x2e, 0x05], [0xff; 3]],
    [[0xb8, 0x4a, 0xf5], [0x14, 0x17, 0x1c]],
    [[0xab, 0x0b, 0x65], [0xff; 3]],
];

/// The largest number of seats in a hall for which the map on a ticket shows the whole hall's seats. In a larger hall,
/// the map shows only the seats of the block in which the ticket's seat is.
const CHAIRS_MAX: usize = 3_000;

/// The details of a ticket that an email shows apart from those of its [`Page`].
pub(super) struct Card {
    pub is_extra: bool,
    /// The name that was entered for the ticket.
    pub holder: Option<String>,
    pub ticket_type: Option<String>,
    /// Block, row, seat, entrance and days, each with its label.
    pub facts: Vec<String>,
    /// As in `Ticket 1 of 3`. Tickets and extras are counted separately.
    pub position: String,
}

/// Builds the printable page of each valid ticket that the recipient holds, in the order of the seats.
pub fn pages(context: &Context, words: &Words<'_>) -> Result<Vec<Page>, Problem> {
    Ok(pages_and_cards(context, words)?.0)
}

/// The [`pages`], and the card of each.
pub(super) fn pages_and_cards(context: &Context, words: &Words<'_>) -> Result<(Vec<Page>, Vec<Card>), Problem> {
    let (places, order, t) = (words.places, words.order, words.texts());
    let record = places.record();
    let seller = context.seller(record);
    let answers = answers_of(context, words.holder, order.id).unwrap_or_default();
    let (mut pages, mut cards) = (Vec::new(), Vec::new());
    for leg in order.held_legs() {
        let area = record.details.area_of(leg.section);
        if area.is_some_and(|area| area.kind == AreaKind::Donation) {
            continue;
        }
        let is_extra = area.is_some_and(AreaDetails::is_extra);
        let number = usize::from(leg.leg);
        let returned = order.returned_seats(number);
        let tickets = (0u8..).zip(order.leg_tickets(number));
        for (at, ticket) in tickets.filter(|(at, _)| !returned.contains(*at)) {
            let seat = match &leg.seats {
                LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(at)).copied(),
                LegSeats::Standing(_) => None,
            };
            let cost = order.seat_price(number, at);
            let kind = type_name(record, cost.map_or(0, |cost| cost.ticket_type));
            let is_free = cost.is_some_and(|cost| is_complimentary(record, cost));
            let kind = kind.map(|it| words.translated(&it));
            let kind = type_label(words.profile.language, kind, is_free).filter(|_| !is_extra);
            let (holder, revision) = holder_and_revision(context, order, ticket)?;
            let is_theirs = holder == words.holder;
            let coded = CodedTicket {
                id: ticket,
                order: order.id,
                place: (leg.section, seat),
                revision,
                buyer: order.buyer,
            };
            let code = shown_code_of(context, record, &coded, words.for_house)?;
            let is_paper = matches!(code, ShownCode::Fixed { .. }) && record.details.changing_codes;
            if !is_theirs && !is_paper {
                // Its code belongs to another holder, who may have asked the box office for a printed ticket.
                continue;
            }
            let (code, hint) = words.code(&code, area);
            let place = seat.map(|seat| places.seat(leg.section, seat));
            let section = record.section_name(leg.section);
            let written = match area {
                Some(area) => WrittenPlace::of_area(words.translated(&area.name)),
                None => WrittenPlace::new(t, &words.translated(section), place.as_ref()),
            };
            let days = area.iter().flat_map(|it| &it.days);
            let days: Vec<String> = days.map(|it| words.translated(it)).collect();
            let door = places.entrance(leg.section).map(|door| (t.enter_by, door));
            let days = (!days.is_empty()).then(|| (t.valid_on, list(&days)));
            let on_card = written.facts.iter().chain(&door).chain(&days);
            cards.push(Card {
                is_extra,
                holder: if is_theirs {
                    answers.name(record, number, at)
                } else {
                    order_contact(context, holder, order.id).map(Contact::called)
                },
                ticket_type: kind.clone(),
                facts: Vec::from_iter(on_card.map(|(name, value)| words.labelled(name, value))),
                position: String::new(),
            });
            let others: Vec<_> = door
                .into_iter()
                .chain(is_extra.then(|| (t.extra, t.no_admission.to_owned())))
                .chain(days)
                .chain(kind.map(|kind| (t.kind, kind)))
                .collect();
            let line = others
                .iter()
                .map(|(name, value)| format!(", {}", fill(t.labelled, &[name, value])));
            let line = written.name + &line.collect::<String>();
            pages.push(Page {
                event: words.event(),
                seller: seller.clone(),
                when: when_on_page(words, leg.section),
                place: words.place(),
                label: written.label,
                line,
                colours: COLOURS[usize::from(places.zone(leg.section)) % COLOURS.len()],
                facts: written
                    .facts
                    .into_iter()
                    .chain(others)
                    .map(|(name, value)| (name.to_owned(), value))
                    .collect(),
                code,
                hint,
                notes: if words.for_buyer {
                    vec![(
                        cost.map_or(String::new(), |cost| words.ticket_price(cost.price)),
                        t.fees.to_owned(),
                    )]
                } else {
                    Vec::new()
                },
                drawing: drawing(places, leg.section, seat, t),
            });
        }
    }
    let rules = holder_rules::text(context, words)?;
    let extras = cards.iter().filter(|card| card.is_extra).count();
    let mut counters = [
        (t.position, 0_usize, cards.len() - extras),
        (t.extra_position, 0, extras),
    ];
    for (page, card) in pages.iter_mut().zip(&mut cards) {
        let (position, number, count) = &mut counters[usize::from(card.is_extra)];
        *number += 1;
        card.position = fill(*position, &[&number.to_string(), &count.to_string()]);
        let order = fill(t.order, &[&words.order_name()]);
        let order = format!("{}, {order}", card.position);
        let holder = (card.holder.clone())
            .or_else(|| words.profile.name.clone())
            .unwrap_or_else(|| words.profile.email.clone());
        page.notes.insert(0, (holder, order));
        page.notes.push((t.cannot_come.to_owned(), rules.clone()));
    }
    Ok((pages, cards))
}

/// The date and time that are printed on the tickets of a section. Tickets for up to three days show each day on its
/// own line. Tickets for more days show a summary of the dates.
fn when_on_page(words: &Words<'_>, section: SectionNo) -> String {
    let days = words.schedule_of(&[section]);
    match days.lines(words.profile.language) {
        lines if (1..=3).contains(&lines.len()) => lines.join("\n"),
        _ => words.when_of(&days),
    }
}

/// The sections in which the email's recipient holds valid tickets of the order. Sections that sell donations are
/// included. The result is empty if the event has no areas.
pub fn held_sections(context: &Context, words: &Words<'_>) -> Result<Vec<SectionNo>, Problem> {
    let (order, mut sections) = (words.order, Vec::new());
    if !words.places.record().plan.has_areas() || !order.is_paid() {
        return Ok(sections);
    }
    let held = held_tickets(context, order, words.holder)?;
    for leg in order.held_legs() {
        if order.leg_tickets(leg.leg.into()).iter().any(|it| held.contains(it)) {
            sections.push(leg.section);
        }
    }
    Ok(sections)
}

/// The event days on which the tickets of an email's recipient are valid. If the recipient holds no ticket of the
/// order, returns the days of the whole order.
pub fn held_schedule<'a>(context: &Context, words: &Words<'a>) -> Result<Schedule<'a>, Problem> {
    Ok(match &held_sections(context, words)?[..] {
        [] => words.schedule(),
        sections => words.schedule_of(sections),
    })
}

/// How a ticket names its seat or standing area.
struct WrittenPlace {
    /// The short name of the seat or standing area, such as `F 12`, which is printed in large type on the ticket.
    label: String,
    /// The full name, such as `Stalls F 12`. It has no non-breaking spaces, so that a search in emails and calendars
    /// finds it.
    name: String,
    /// Captions and values that are printed beside the label, such as block, row and seat.
    facts: Vec<(&'static str, String)>,
}

/// The translations of "row" and "seat".
pub fn seat_words(language: Language) -> [&'static str; 2] {
    let t = OrderMailTexts::of(language);
    [t.row, t.seat]
}

impl WrittenPlace {
    fn of_area(name: String) -> Self {
        Self {
            label: name.clone(),
            name,
            facts: Vec::new(),
        }
    }

    fn new(t: &OrderMailTexts, section: &str, place: Option<&PlaceView>) -> Self {
        let Some(place) = place else {
            return Self {
                label: section.to_owned(),
                name: section.to_owned(),
                facts: vec![(t.block, section.to_owned())],
            };
        };
        let (row, seat, words) = (&place.row_label, &place.seat_label, [t.row, t.seat]);
        let mut facts = vec![(t.block, place.block.clone())];
        // The label has these words itself if the row is a number.
        if !has_number(row) {
            facts.extend([(t.row, row.clone()), (t.seat, seat.clone())]);
        }
        Self {
            label: chair_name(row, seat, words),
            name: place.name(words),
            facts,
        }
    }
}

/// The map on a ticket: the hall, with the path from the entrance to the seat. `None` without a hall plan.
fn drawing(places: &Places<'_>, section: SectionNo, seat: Option<SeatNo>, t: &OrderMailTexts) -> Option<Drawing> {
    let hall = places.hall()?;
    let own = places.section(section)?;
    let chair = seat.and_then(|seat| places.chair(section, seat));
    let point = |at: Point| [at.x as f32, at.y as f32];
    let outlines = |outlines: &mut dyn Iterator<Item = &Vec<Point>>| {
        outlines
            .map(|outline| outline.iter().copied().map(point).collect())
            .collect()
    };
    let of_kind = |kind: MarkKind| {
        let marks = hall.marks.iter().filter(move |mark| mark.kind == kind);
        marks.map(|mark| &mark.outline).filter(|outline| outline.len() > 2)
    };
    let seat = seat.and_then(|seat| seat_id(places.record(), section, seat));
    let way = seat.and_then(|seat| places.way(&seat));
    let way = way.as_deref().unwrap_or_default();
    let door = places.entrance(section).filter(|_| !way.is_empty());
    Some(Drawing {
        frame: [0.0, 0.0, hall.size.x as f32, hall.size.y as f32],
        areas: outlines(&mut hall.blocks.iter().map(|block| &block.outline)),
        stages: outlines(&mut of_kind(MarkKind::Stage)),
        chairs: chairs(hall, own).into_iter().map(point).collect(),
        way: way.iter().copied().map(point).collect(),
        seat: chair.map(|chair| point(chair.at)),
        description: match door {
            Some(door) => fill(t.way, &[&door]),
            None => t.way_unknown.to_owned(),
        },
    })
}

fn chairs(hall: &Hall, own: &Section) -> Vec<Point> {
    let all: usize = hall.sections.iter().map(|section| section.chairs().count()).sum();
    let is_shown = |section: &&Section| all <= CHAIRS_MAX || section.block == own.block;
    let shown = hall.sections.iter().filter(is_shown);
    shown
        .flat_map(|section| section.chairs().map(|(_, chair)| chair.at))
        .collect()
}

/// The `UID` of an order's calendar entry.
pub fn uid(order: &Order) -> String {
    text::id(order.id.0)
}
