//! The seats and places that the tickets of a list get, so that none is sold twice.
//!
//! A ticket whose place is taken or not found is left out until the caller accepts it. Only a ticket that names no
//! place at all is stored meanwhile, unless the event has areas, whose days it would ignore.

use std::collections::{BTreeMap, BTreeSet};

use api_types::gate::{Details, PreviewTicket};
use api_types::imports::{FindingCode, ImportQuery, ListPreview, PreviewSection};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::EventRecord;
use catalogue::blocks::EventSeat;
use ledger::{SectionKey, SectionNo};

use super::occupied::{Occupied, has_sale};
use super::room::Room;
use super::seat_labels::{Place, Sections, find, section_key};
use crate::list_import::findings::{finding, listing};

/// Sections of a list for which the preview offers a choice.
const SECTIONS_MAX: usize = 200;

/// A ticket that is to be stored, with its details if an earlier import has left it valid.
pub(super) type Update = (PreviewTicket, Option<Details>);

#[derive(Default)]
pub(super) struct Placement {
    /// The tickets that are under no open question, with their places.
    pub clear: Vec<PreviewTicket>,
    /// Number of the other tickets.
    pub left_out: u64,
    /// The places of all valid tickets after the import.
    pub occupied: Occupied,
    /// Seats that orders have. They are blocked, so that they do not return to the sale.
    pub contested: BTreeSet<EventSeat>,
    pub new_places: NewPlaces,
    /// Seats of the valid tickets that the list lacks or leaves in doubt.
    seats_of_others: BTreeSet<EventSeat>,
}

/// The new places that were found available. Orders can take them until the shards have taken them off sale.
#[derive(Default)]
pub(super) struct NewPlaces {
    places: Vec<Place>,
    /// The places that imported tickets had before.
    beside: Occupied,
}

impl NewPlaces {
    /// Whether every shard has the event's `version`, which takes the places off sale, and no order has got one before.
    pub async fn confirm(self, context: &Context, record: &EventRecord, version: u64) -> Result<bool, Problem> {
        if self.places.is_empty() {
            return Ok(true);
        }
        let (event, deadline) = (record.plan.event, context.config.limits.deadline);
        for shard in record.plan.shards() {
            context.backend.catch_up(shard, deadline).await?;
            let installed = context.read(shard, |ledger, _| ledger.event(event).map(|it| it.plan.version))?;
            if installed < Some(version) {
                return Ok(false);
            }
        }
        let (reader, owned) = (context.clone(), record.clone());
        let check = move || self.are_available(&reader, &owned);
        context.calculations.run(None, check).await?
    }

    fn are_available(&self, context: &Context, record: &EventRecord) -> Result<bool, Problem> {
        let mut room = Room::beside(context, record, &self.beside)?;
        for place in &self.places {
            let is_available = match *place {
                Place::Seat(seat) => !is_taken(context, record, seat)?,
                Place::Standing(section) => room.take(section),
            };
            if !is_available {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Placement {
    /// Finds the places of the valid tickets, and asks about those that get none. `others` are the places of the valid
    /// tickets that are not among `updates`.
    pub fn plan(
        context: &Context,
        record: &EventRecord,
        query: &ImportQuery,
        (updates, others): (Vec<Update>, Occupied),
        preview: &mut ListPreview,
    ) -> Result<Self, Problem> {
        let mut plan = Self::default();
        let places = Places::of(context, record)?;
        let sections = Sections::of(&places, query.sections.as_deref())?;
        let listed: Vec<&Details> = updates.iter().map(|(it, _)| &it.details).collect();
        let found = find(&places, &sections, &listed);
        let mut new = Vec::new();
        let mut unknown = BTreeMap::new();
        let asks = has_sale(context, record);
        plan.seats_of_others.clone_from(&others.seats);
        plan.occupied = others;
        for ((mut ticket, before), found) in updates.into_iter().zip(found) {
            let details = &mut ticket.details;
            let known = before.as_ref().and_then(Place::of);
            let is_same = before
                .is_some_and(|it| !it.lacks_place && (&it.section, &it.seat) == (&details.section, &details.seat));
            // The choice of a section lasts as long as the labels stay the same.
            let place = found.or(known.filter(|_| is_same));
            let place = place.filter(|_| !ticket.is_void);
            let is_new = asks && !ticket.is_void && place.map_or(!is_same, |_| place != known);
            let key = section_key(details);
            if sections.chosen.contains_key(&key) || is_new && place.is_none() {
                let text = || details.section.clone().unwrap_or_default();
                unknown.entry(key).or_insert_with(text);
            }
            if is_new {
                new.push((plan.clear.len(), place, known));
            }
            // A valid ticket keeps its place until it gets another one.
            if let Some(own) = place.or(known).filter(|_| !ticket.is_void) {
                own.give_to(details);
                if !is_new || place.is_none() {
                    plan.occupied.add(own);
                }
            }
            plan.clear.push(ticket);
        }
        if asks {
            plan.place_new(context, &places, query, new, preview)?;
        } else {
            plan.occupied = Occupied::default();
        }
        offer_sections(&sections, unknown, preview);
        Ok(plan)
    }

    /// `new` are the tickets that need a place, by their indexes in `clear`, with that place and their earlier one.
    fn place_new(
        &mut self,
        context: &Context,
        places: &Places<'_>,
        query: &ImportQuery,
        new: Vec<(usize, Option<Place>, Option<Place>)>,
        preview: &mut ListPreview,
    ) -> Result<(), Problem> {
        let (record, accepts) = (places.record(), query.accept_seats);
        let mut room = Room::beside(context, record, &self.occupied)?;
        self.new_places.beside = self.occupied.clone();
        let (mut unmatched, mut taken, mut full) = (Vec::new(), Vec::new(), BTreeSet::new());
        let (mut added, mut is_clear) = (Occupied::default(), vec![true; self.clear.len()]);
        let (mut kept, mut takers) = (Vec::new(), BTreeMap::<Place, Vec<_>>::new());
        for (at, place, known) in new {
            let details = &mut self.clear[at].details;
            let is_open = match place {
                Some(Place::Seat(seat)) if is_taken(context, record, seat)? => {
                    self.contested.insert(seat);
                    taken.push(places.seat(seat.0, seat.1).label());
                    true
                }
                Some(Place::Seat(seat)) if self.seats_of_others.contains(&seat) => {
                    // Otherwise the open question about the other ticket comes first, since its answer can free the
                    // seat.
                    if query.void_missing == Some(false) {
                        taken.push(places.seat(seat.0, seat.1).label());
                    }
                    true
                }
                // Another ticket of the list keeps it, perhaps without naming it.
                Some(Place::Seat(seat)) if self.new_places.beside.seats.contains(&seat) => {
                    taken.push(places.seat(seat.0, seat.1).label());
                    true
                }
                Some(Place::Standing(section)) if !room.take(section) => {
                    full.insert(record.product_name(section).to_owned());
                    true
                }
                Some(place) => {
                    self.new_places.places.push(place);
                    false
                }
                None => {
                    unmatched.push(label(details));
                    details.lacks_place = !accepts;
                    details.section.is_some() || details.seat.is_some() || record.plan.has_areas()
                }
            };
            if is_open && !accepts {
                is_clear[at] = false;
                self.left_out += 1;
                // Without a new place, the earlier one is in `occupied` already.
                kept.extend(place.and(known));
            } else if let Some(place) = place {
                self.occupied.add(place);
                added.add(place);
                takers.entry(place).or_default().push((at, known));
            }
        }
        // A ticket that is left out keeps its earlier place, so the tickets that might get it have to wait too.
        while let Some(place) = kept.pop() {
            let waiting = match place {
                Place::Seat(seat) => {
                    added.seats.remove(&seat);
                    takers.remove(&place).unwrap_or_default()
                }
                Place::Standing(section) if room.take(section) => {
                    self.occupied.add(place);
                    Vec::new()
                }
                // Areas share capacities, so this concerns all standing places.
                Place::Standing(_) => {
                    added.counts.clear();
                    let standing = takers.split_off(&Place::Standing(SectionNo(0)));
                    standing.into_values().flatten().collect()
                }
            };
            for (at, known) in waiting {
                is_clear[at] = false;
                self.left_out += 1;
                kept.extend(known);
            }
        }
        let mut is_clear = is_clear.into_iter();
        self.clear.retain(|_| is_clear.next() == Some(true));
        let blocked = Some(added.seats.len()).filter(|count| *count > 0);
        let blocked = blocked.map(|count| finding(FindingCode::SeatsBlocked, count));
        let removed = added.counts.iter();
        let removed = removed.map(|(it, count)| format!("{}: {count}", record.product_name(*it)));
        let removed = listing(FindingCode::PlacesRemoved, removed);
        preview.notes.extend(blocked.into_iter().chain(removed));
        taken.extend(full);
        let unmatched = listing(FindingCode::SeatsUnmatched, unmatched);
        let taken = listing(FindingCode::SeatsTaken, taken);
        let findings = unmatched.into_iter().chain(taken);
        if accepts {
            preview.notes.extend(findings);
        } else {
            preview.questions.extend(findings);
        }
        Ok(())
    }
}

/// Lists the sections among `unknown`, by key with their text, that the event lacks.
fn offer_sections(known: &Sections, unknown: BTreeMap<String, String>, preview: &mut ListPreview) {
    let unknown = unknown.into_iter().filter_map(|(value, text)| {
        let chosen = known.chosen.get(&value);
        let section = chosen.and_then(|key| known.names.get(key)).cloned();
        (section.is_some() || !known.names.contains_key(&value)).then_some(PreviewSection { value, text, section })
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
    let parts: Vec<&str> = ticket.section.as_deref().into_iter().chain([seat]).collect();
    parts.join(" ")
}

/// Whether an order of this shop has the seat.
fn is_taken(context: &Context, record: &EventRecord, (section, seat): EventSeat) -> Result<bool, Problem> {
    let (event, plan) = (record.plan.event, &record.plan.sections[usize::from(section.0)]);
    context.read(plan.shard, |ledger, _| {
        let (seats, key) = (ledger.seats(), SectionKey { event, section });
        seats.leg_of_seat(key, seat).is_some() || seats.ticket_on_sale(key, seat).is_some()
    })
}
