//! The seats and places that an import takes off sale, so that none is sold twice.
//!
//! Seats are blocked, which can be repeated. A place is taken from the capacity of its section once, and [`Details::lacks_place`] records
//! whether that has happened. No import puts anything on sale again, because the other system may sell a cancelled seat too.

use std::collections::{BTreeMap, BTreeSet};

use api_types::gate::{Details, PreviewTicket};
use api_types::imports::{FindingCode, ImportQuery, ListPreview, PreviewSection};
use api_types::problem::Problem;
use base::Context;
use base::auth::AuditContext;
use base::halls::Places;
use catalogue::blocks::EventSeat;
use catalogue::{EventRecord, text};
use ledger::events::{Layout, Sale};
use ledger::{EventId, SectionKey, SectionNo};

use super::seat_labels::{Place, Sections, find, section_key};
use crate::events::blocking::with_imported_seats;
use crate::events::change::{no_correction, save};
use crate::list_import::findings::{finding, listing};

/// Sections of a list for which the preview offers a choice.
const SECTIONS_MAX: usize = 200;

/// A ticket that is to be stored, with its details from an earlier import.
pub(super) type Update = (PreviewTicket, Option<Details>);

#[derive(Default)]
pub(super) struct OffSale {
    seats: BTreeSet<EventSeat>,
    places: BTreeMap<SectionNo, u32>,
}

impl OffSale {
    /// Finds the places of the valid tickets, sets `lacks_place` of all, and asks about those that have none yet.
    pub fn plan(
        context: &Context,
        record: &EventRecord,
        query: &ImportQuery,
        tickets: &mut [Update],
        preview: &mut ListPreview,
    ) -> Result<Self, Problem> {
        let mut off_sale = Self::default();
        let is_over = !record.details.is_changeable(context.backend.now());
        if is_over || record.plan.rules.sale == Sale::Cancelled {
            return Ok(off_sale);
        }
        let places = Places::of(context, record)?;
        let sections = Sections::of(&places, query.sections.as_deref())?;
        let listed: Vec<&Details> = tickets.iter().map(|(it, _)| &it.details).collect();
        let found = find(&places, &sections, &listed);
        let (mut unmatched, mut taken, mut unknown) = (Vec::new(), Vec::new(), BTreeMap::new());
        for ((PreviewTicket { details, is_void }, before), place) in tickets.iter_mut().zip(found) {
            let has_moved = |it: &Details| it.seat.is_some() && it.seat != details.seat;
            let before = before.as_ref();
            let is_new = before.is_none_or(|it| it.lacks_place || has_moved(it));
            details.lacks_place = is_new && (*is_void || place.is_none() && !query.accept_seats);
            if *is_void {
                continue;
            }
            match place {
                Some(Place::Seat(seat)) => {
                    off_sale.seats.insert(seat);
                    if is_new && is_taken(context, record, seat)? {
                        taken.push(places.seat(seat.0, seat.1).label());
                    }
                }
                Some(Place::Standing(section)) if is_new => {
                    *off_sale.places.entry(section).or_default() += 1;
                }
                None if is_new => unmatched.push(label(details)),
                _ => {}
            }
            let key = section_key(details);
            if sections.chosen.contains_key(&key) || is_new && place.is_none() {
                let text = || details.section.clone().unwrap_or_default();
                unknown.entry(key).or_insert_with(text);
            }
        }
        let mut removed = Vec::new();
        for (section, count) in &off_sale.places {
            let name = record.section_name(*section);
            removed.push(format!("{name}: {count}"));
            if u64::from(*count) > available(context, record, *section)? {
                taken.push(name.to_owned());
            }
        }
        let blocked = Some(off_sale.seats.len()).filter(|count| *count > 0);
        let blocked = blocked.map(|count| finding(FindingCode::SeatsBlocked, count));
        let removed = listing(FindingCode::PlacesRemoved, removed);
        preview.notes.extend(blocked.into_iter().chain(removed));
        let unmatched = listing(FindingCode::SeatsUnmatched, unmatched);
        let taken = listing(FindingCode::SeatsTaken, taken);
        let findings = unmatched.into_iter().chain(taken);
        match query.accept_seats {
            true => preview.notes.extend(findings),
            false => preview.questions.extend(findings),
        }
        offer_sections(&sections, unknown, preview);
        Ok(off_sale)
    }

    /// Corrects the event. This precedes the import, so an interruption can keep too much off sale, but never too little.
    pub async fn apply(
        &self,
        context: &Context,
        audit: &AuditContext,
        event: EventId,
    ) -> Result<(), Problem> {
        let (id, seats) = (text::id(event.0), self.seats.len());
        let places: u32 = self.places.values().sum();
        let about = format!("{id} {seats} seats and {places} places of imported tickets");
        let entry = audit.entry(context, "event.seats", about);
        let saved = save(context, event, &entry, |record| {
            let mut correction = no_correction(record);
            for (section, count) in &self.places {
                let plan = correction.sections.get_mut(usize::from(section.0));
                if let Some(Layout::Standing { capacity }) = plan.map(|it| &mut it.layout) {
                    *capacity = capacity.saturating_sub(*count).max(1);
                }
            }
            with_imported_seats(record, correction, &self.seats)
        });
        saved.await.map(drop)
    }
}

/// Lists the sections among `unknown`, by key with their text, that the event lacks.
fn offer_sections(known: &Sections, unknown: BTreeMap<String, String>, preview: &mut ListPreview) {
    let unknown = unknown.into_iter().filter_map(|(value, text)| {
        let chosen = known.chosen.get(&value);
        let section = chosen.and_then(|key| known.names.get(key)).cloned();
        (section.is_some() || !known.names.contains_key(&value)).then_some(PreviewSection {
            value,
            text,
            section,
        })
    });
    if !known.names.is_empty() {
        preview.sections = unknown.take(SECTIONS_MAX).collect();
    }
    if !preview.sections.is_empty() {
        preview.event_sections = known.names.values().cloned().collect();
    }
}

/// The ticket's seat, or its code if it has none.
fn label(ticket: &Details) -> String {
    let seat = ticket.seat.as_deref().unwrap_or(&ticket.code);
    let parts: Vec<&str> = ticket
        .section
        .as_deref()
        .into_iter()
        .chain([seat])
        .collect();
    parts.join(" ")
}

/// Whether an order of this shop has the seat.
fn is_taken(
    context: &Context,
    record: &EventRecord,
    (section, seat): EventSeat,
) -> Result<bool, Problem> {
    let (event, plan) = (
        record.plan.event,
        &record.plan.sections[usize::from(section.0)],
    );
    context.read(plan.shard, |ledger, _| {
        let (seats, key) = (ledger.seats(), SectionKey { event, section });
        seats.leg_of_seat(key, seat).is_some() || seats.ticket_on_sale(key, seat).is_some()
    })
}

fn available(context: &Context, record: &EventRecord, section: SectionNo) -> Result<u64, Problem> {
    let (event, plan) = (
        record.plan.event,
        &record.plan.sections[usize::from(section.0)],
    );
    context.read(plan.shard, |ledger, _| {
        let state = ledger.seats().section(SectionKey { event, section });
        state.map_or(0, |it| u64::from(it.counts().available))
    })
}
