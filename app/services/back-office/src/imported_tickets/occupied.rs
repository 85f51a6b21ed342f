//! The event's record of the places that its imported tickets occupy ([`catalogue::imported`]).
//!
//! The record is raised before tickets are stored, and counted from the stored tickets afterwards. So an interruption
//! can keep too much off sale, and the next import or deletion corrects that.

use std::collections::{BTreeMap, BTreeSet};

use after_sale::gate::imported::shard;
use after_sale::gate::imported_details::open_details;
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::AuditContext;
use catalogue::backend::SYSTEM;
use catalogue::blocks::EventSeat;
use catalogue::imported::ImportedPlaces;
use catalogue::version::IMPORTED_PLACES;
use catalogue::{CorrectEvent, EventRecord, text};
use ledger::events::Sale;
use ledger::{EventId, SectionNo};

use super::seat_labels::Place;
use crate::events::areas::plan_sections;
use crate::events::blocking::with_imported_seats;
use crate::events::change::{no_correction, save};

/// Counts of the tickets while other imports change them.
const RECOUNTS_MAX: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Occupied {
    pub seats: BTreeSet<EventSeat>,
    pub counts: BTreeMap<SectionNo, u32>,
}

/// Whether the event's places can still be sold.
pub(super) fn has_sale(context: &Context, record: &EventRecord) -> bool {
    record.details.is_changeable(context.backend.now()) && record.plan.rules.sale != Sale::Cancelled
}

impl Occupied {
    pub fn add(&mut self, place: Place) {
        match place {
            Place::Seat(seat) => _ = self.seats.insert(seat),
            Place::Standing(section) => *self.counts.entry(section).or_default() += 1,
        }
    }

    /// The correction after which imported tickets occupy exactly these places. No seat is unblocked.
    pub fn correction(&self, record: &EventRecord) -> Result<CorrectEvent, Problem> {
        let mut by_section: BTreeMap<SectionNo, ImportedPlaces> = BTreeMap::new();
        for (section, seat) in &self.seats {
            by_section.entry(*section).or_default().seats.push(*seat);
        }
        for (section, count) in &self.counts {
            by_section.entry(*section).or_default().count = *count;
        }
        let mut correction = no_correction(record);
        let (details, sections) = (&mut correction.change.details, &mut correction.sections);
        *sections = details.with_full_capacities(sections);
        details.imported.clear();
        for (section, mut places) in by_section {
            places.section = section;
            places.deduct_from(sections);
            details.imported.push(places);
        }
        plan_sections(&[], details, record.plan.first_shard(), sections)?;
        Ok(correction)
    }

    /// Takes these places off sale in addition to the recorded ones, and blocks the seats `contested`. Returns the
    /// event's version that has them.
    pub async fn raise(
        &self,
        context: &Context,
        audit: &AuditContext,
        record: &EventRecord,
        contested: &BTreeSet<EventSeat>,
    ) -> Result<u64, Problem> {
        if self.seats.is_empty() && self.counts.is_empty() && contested.is_empty() {
            return Ok(record.plan.version);
        }
        for shard in record.plan.shards() {
            context.require_version(shard, IMPORTED_PLACES)?;
        }
        let event = record.plan.event;
        let entry = audit.entry(context, "event.seats", self.about(event));
        let saved = save(context, event, &entry, |record| {
            let mut all = self.clone();
            for known in &record.details.imported {
                let seats = known.seats.iter().map(|seat| (known.section, *seat));
                all.seats.extend(seats);
                let count = all.counts.entry(known.section).or_default();
                *count = known.count.max(*count);
            }
            with_imported_seats(record, all.correction(record)?, &(&all.seats | contested))
        });
        saved.await
    }

    fn about(&self, event: EventId) -> String {
        let (id, seats) = (text::id(event.0), self.seats.len());
        let places: u32 = self.counts.values().sum();
        format!("{id} {seats} seats and {places} places of imported tickets")
    }

    /// The places of the valid tickets in the local replica. It takes too long for a thread that serves requests.
    fn count(context: &Context, record: &EventRecord) -> Result<Self, Problem> {
        let sealed = context.read(shard(record), |ledger, _| {
            let known = ledger.imported().of_event(record.plan.event);
            let valid = known.filter(|it| !it.ticket.is_void);
            Vec::from_iter(valid.map(|it| it.ticket.details.clone()))
        })?;
        let mut occupied = Self::default();
        for sealed in sealed {
            let unreadable = || Problem::new(Code::INTERNAL, "an imported ticket cannot be read");
            let details = open_details(context, &sealed).ok_or_else(unreadable)?;
            if let Some(place) = Place::of(&details) {
                occupied.add(place);
            }
        }
        Ok(occupied)
    }
}

/// Makes the record agree with the stored tickets. Each change is followed by another count, because a concurrent
/// import may have stored tickets meanwhile.
pub(super) async fn recount(context: &Context, audit: &AuditContext, record: &EventRecord) -> Result<(), Problem> {
    if !has_sale(context, record) {
        return Ok(());
    }
    let (event, deadline) = (record.plan.event, context.config.limits.deadline);
    for _ in 0..RECOUNTS_MAX {
        context.backend.catch_up(shard(record), deadline).await?;
        let (reader, owned) = (context.clone(), record.clone());
        let count = move || Occupied::count(&reader, &owned);
        let occupied = context.calculations.run(None, count).await??;
        context.backend.catch_up(SYSTEM, deadline).await?;
        let entry = audit.entry(context, "event.seats", occupied.about(event));
        let mut has_changed = false;
        let saved = save(context, event, &entry, |record| {
            let correction = occupied.correction(record)?;
            let command = with_imported_seats(record, correction, &occupied.seats)?;
            has_changed |= command.is_some();
            Ok(command)
        });
        saved.await?;
        if !has_changed {
            return Ok(());
        }
    }
    let detail = "others are importing tickets into this event";
    Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1))
}
