//! Views of events with the number of seats in each state, read from the local replicas.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use api_types::events::{
    About, CountsView, EventList, EventSummary, EventView, QueueView, SectionView, TicketTypeView, TourMembership,
};
use api_types::orders::currency;
use api_types::problem::Problem;
use api_types::translations::Translations;
use base::halls::{InHall, Places};
use base::houses::public::public_house;
use base::{Context, SaleContext};
use catalogue::backend::read_catalogue;
use catalogue::{EventRecord, House, TicketType, seat_ids, text};
use ledger::events::{ALL_PERCENT, Layout, SectionPlan};
use ledger::vouchers::Voucher;
use ledger::{EventId, SectionNo, ShardId, Timestamp};
use locale::format::known;

use super::about::about_view;
use super::areas;
use super::filter::Filter;
use super::organizer_name::organizer_name;

/// The listed events that can match `filter`. The dates of one production are found without reading all events.
pub fn candidates(context: &Context, filter: &Filter) -> Vec<Arc<EventRecord>> {
    let backend = &*context.backend;
    let mut records = match (filter.dates_of, filter.production) {
        (Some(event), _) => read_catalogue(backend, |it| it.event(event).map_or(Vec::new(), |own| it.dates_of(own))),
        (None, Some(id)) => read_catalogue(backend, |it| it.production(id).cloned().collect()),
        (None, None) => backend.events(),
    };
    records.retain(|record| record.details.is_listed());
    records
}

/// Filters and sorts `records`, and returns one page of their summaries.
///
/// # Errors
/// This node has no replica of a shard.
pub fn page(context: &SaleContext, filter: &Filter, records: Vec<Arc<EventRecord>>) -> Result<EventList, Problem> {
    let (records, has_more) = filter.page(records);
    let last = records.last().filter(|_| has_more);
    Ok(EventList {
        next: last.map(|record| text::id(record.plan.event.0)),
        events: summaries(context, &records)?,
    })
}

/// Summaries of events for a list, with their seat counts and price ranges.
///
/// # Errors
/// This node has no replica of a shard.
pub fn summaries(context: &SaleContext, records: &[Arc<EventRecord>]) -> Result<Vec<EventSummary>, Problem> {
    let mut counts: HashMap<EventId, CountsView> = HashMap::with_capacity(records.len());
    if !records.is_empty() {
        for shard in context.router()?.shards() {
            context.read(shard, |ledger, _| {
                for event in records.iter().map(|record| record.plan.event) {
                    let in_shard = CountsView::of(ledger.seats().counts(event));
                    counts.entry(event).or_default().add(in_shard);
                }
            })?;
        }
    }
    let now = context.backend.now();
    let summary = |record: &Arc<EventRecord>| {
        let is_sum = record.plan.rules.standby_sections.is_empty() && record.details.areas.is_empty();
        let by_section = if is_sum {
            Vec::from_iter(counts.get(&record.plan.event).copied())
        } else {
            counts_by_section(context, record)?
        };
        let counts = areas::total(record, &by_section, now);
        let prices = areas::price_range(record, &by_section, now);
        let about = about_view(&record.details);
        Ok(EventSummary {
            starts_at: about.starts_at,
            ends_at: about.ends_at,
            last_day_starts_at: (record.details.days.last()).map(|day| text::time(day.starts_at)),
            time_zone: about.time_zone,
            town: about.town,
            picture: about.picture,
            price_min: prices.start().0,
            price_max: prices.end().0,
            production_id: text::id(record.production().0),
            event_id: text::id(record.plan.event.0),
            slug: record.details.slug().map(str::to_owned),
            unlisted: !record.details.is_listed(),
            organizer: organizer_name(record),
            name: record.name.clone(),
            translations: Translations::of_text(&record.details.translations, &record.name),
            venue: record.venue.clone(),
            opens_at: text::time(record.plan.rules.opens_at),
            currency: currency(record),
            sale: sale_state(record, now, &counts, &by_section).into(),
            sells_in_phases: now < record.plan.rules.phases_until(),
            tour_id: (record.plan.rules.tour.as_ref()).map(|tour| public_tour_id(tour.id)),
            counts,
        })
    };
    records.iter().map(summary).collect()
}

/// An event together with the number of its available, held and sold seats at one moment.
pub struct EventSnapshot<'a> {
    pub revision: EventRevision,
    places: Places<'a>,
    house: Option<Arc<House>>,
    now: Timestamp,
}

impl<'a> EventSnapshot<'a> {
    /// Reads an event's current seat counts from the local replicas.
    ///
    /// # Errors
    /// This node has no replica of a shard, or has not loaded the event's hall plan.
    pub fn read(context: &SaleContext, record: &'a EventRecord) -> Result<Self, Problem> {
        let by_section = counts_by_section(context, record)?;
        Self::new(context, record, by_section)
    }

    /// A preview of an event that has not been created yet, with the seat counts of its plan.
    pub fn planned(context: &SaleContext, record: &'a EventRecord) -> Result<Self, Problem> {
        let by_section = record.plan.sections.iter().map(planned_counts).collect();
        Self::new(context, record, by_section)
    }

    fn new(context: &SaleContext, record: &'a EventRecord, by_section: Vec<CountsView>) -> Result<Self, Problem> {
        let house = context.house_of(record);
        let places = Places::of(context, record)?;
        let now = context.backend.now();
        let total = areas::total(record, &by_section, now);
        let revision = EventRevision {
            version: record.plan.version,
            sale: sale_state(record, now, &total, &by_section),
            next_area_change: record
                .details
                .areas
                .first()
                .and_then(|_| record.plan.next_area_change(now)),
            sells_in_phases: now < record.plan.rules.phases_until(),
            has_hall: places.hall().is_some(),
            house: house.as_ref().map_or(0, |house| house.revision),
            by_section,
        };
        Ok(Self {
            revision,
            places,
            house,
            now,
        })
    }

    pub fn view(&self) -> EventView {
        let house = self.house.as_deref();
        event_view(self.places.record(), &self.places, &self.revision, house, self.now)
    }
}

fn event_view(
    record: &EventRecord,
    places: &Places,
    revision: &EventRevision,
    house: Option<&House>,
    now: Timestamp,
) -> EventView {
    let rules = &record.plan.rules;
    let by_section = revision.by_section.iter().copied();
    let numbered = record.plan.sections.iter().zip(by_section).enumerate();
    let sections = numbered
        .map(|(number, (plan, counts))| {
            let number = SectionNo(number as u16);
            let name = record.section_name(number);
            let shown = if areas::is_offered(record, number, &revision.by_section, now) {
                counts
            } else {
                CountsView {
                    capacity: counts.capacity - counts.available,
                    available: 0,
                    ..counts
                }
            };
            let excluded = record.details.ticket_types.iter().filter(|it| !it.is_sold_in(number));
            SectionView {
                zone: places.zone(number),
                excluded_types: excluded.map(|it| it.name.clone()).collect(),
                area: areas::section_area(record, number, &counts, now),
                ..section_view(name, plan, shown, places.in_hall(number))
            }
        })
        .collect();
    let ticket_type = |known: &TicketType| TicketTypeView {
        name: known.name.clone(),
        companion: known.is_companion,
        retired: known.is_retired,
        needs_adult: known.needs_adult,
    };
    EventView {
        event_id: text::id(record.plan.event.0),
        slug: record.details.slug().map(str::to_owned),
        production_id: text::id(record.production().0),
        organizer: organizer_name(record),
        name: record.name.clone(),
        venue: record.venue.clone(),
        opens_at: text::time(rules.opens_at),
        currency: currency(record),
        hold_seconds: rules.hold_ms / 1_000,
        max_per_order: rules.order_seats_max,
        max_per_buyer: rules.buyer_seats_max,
        tour: rules.tour.as_ref().map(|tour| TourMembership {
            tour_id: public_tour_id(tour.id),
            sells_in_phases: revision.sells_in_phases,
        }),
        sale: revision.sale.into(),
        queue: rules.queue.as_ref().map(|queue| QueueView {
            admit_per_minute: queue.admit_per_minute,
            verify_at_turn: queue.verify_at_turn,
        }),
        chart_id: record.details.chart.map(|chart| text::id(chart.0)),
        ticket_types: record.details.ticket_types.iter().map(ticket_type).collect(),
        about: About {
            tax: None,
            translations: Translations::of(&record.details.translations),
            ..about_view(&record.details)
        },
        exclusive_doors: record.details.exclusive_doors().collect(),
        house: house.map(|house| public_house(house, record.plan.event)),
        previous_starts_at: record.details.previous_starts_at.map(text::time),
        previous_doors_at: record.details.previous_doors_at.map(text::time),
        previous_name: known(&record.details.previous_name),
        previous_place: known(&record.details.previous_place),
        returns_until: (rules.after_sale.returns)
            .and(record.details.returns_end())
            .map(text::time),
        invoices: record.details.tax.is_some(),
        notice: rules.notice,
        version: record.plan.version,
        has_vouchers: !rules.vouchers.is_empty(),
        counts: areas::total(record, &revision.by_section, now),
        sections,
        areas: record
            .details
            .areas
            .iter()
            .map(|it| areas::area_view(record, it))
            .collect(),
        days: record.details.days.iter().map(areas::day_view).collect(),
    }
}

/// The id under which the API shows a tour, which is a hash of the tour's internal id. The internal id must stay
/// hidden: it equals the id of the tour's first event, and that event may be unlisted.
pub fn public_tour_id(tour: EventId) -> String {
    text::id(base::input::id_of_key("usher tour 1", tour.0, ""))
}

fn section_view(name: &str, plan: &SectionPlan, counts: CountsView, in_hall: Option<InHall>) -> SectionView {
    let InHall {
        block,
        category,
        category_name,
    } = in_hall.unwrap_or_default();
    let (accessible, accessible_seats) = match &plan.layout {
        Layout::Seated(grid) => {
            let listed = grid.accessible.iter().filter(|_| block.is_none());
            let ids = listed.map(|seat| seat_ids::seat_id(name, grid.seats_per_row, *seat));
            (grid.accessible.len() as u32, ids.collect())
        }
        Layout::Standing { .. } => (0, Vec::new()),
    };
    let (kind, rows, seats_per_row) = match &plan.layout {
        Layout::Seated(grid) => ("seated", Some(grid.rows), Some(grid.seats_per_row)),
        Layout::Standing { .. } => ("standing", None, None),
    };
    SectionView {
        name: name.to_owned(),
        kind: kind.into(),
        rows,
        seats_per_row,
        accessible,
        accessible_seats,
        price: plan.price.0,
        type_prices: plan.type_prices.iter().map(|price| price.0).collect(),
        block,
        category,
        category_name,
        zone: 0,
        tier: plan.tier,
        excluded_types: Vec::new(),
        area: None,
        counts,
    }
}

/// The seat counts of each section as they are shown to buyers. Seats that are reserved for the waiting list are shown
/// as held. For the event's total, see [`areas::total`].
pub fn counts_by_section(context: &SaleContext, record: &EventRecord) -> Result<Vec<CountsView>, Problem> {
    let mut counts = ledger_counts(context, record)?;
    // The places of imported tickets count as blocked, like their seats.
    for imported in &record.details.imported {
        if let Some(counts) = counts.get_mut(usize::from(imported.section.0)) {
            let area = record.plan.area(imported.section);
            let places = u64::from(area.map_or(imported.deducted, |_| imported.count));
            counts.capacity += places;
            counts.blocked += places;
        }
    }
    for &section in record.plan.rules.kept_sections() {
        // A place of a shared capacity must count as held in only one of the sections that share it.
        let once = record
            .plan
            .area(section)
            .map(|_| areas::places_left(record, &counts, ALL_PERCENT, |it| it == section));
        if let Some(counts) = counts.get_mut(usize::from(section.0)) {
            let available = once.unwrap_or(counts.available);
            let capacity = counts.capacity - (counts.available - available);
            *counts = CountsView {
                capacity,
                available,
                ..*counts
            }
            .kept_for_standby();
        }
    }
    Ok(counts)
}

/// The seat counts of each section according to the ledgers. A section that its shard has not installed yet has its
/// planned counts.
pub fn ledger_counts(context: &SaleContext, record: &EventRecord) -> Result<Vec<CountsView>, Problem> {
    let mut counts: Vec<CountsView> = record.plan.sections.iter().map(planned_counts).collect();
    for shard in shards(record) {
        context.read_seats(shard, record.plan.event, |seats, _| {
            for section in seats.sections() {
                if let Some(planned) = counts.get_mut(usize::from(section.key().section.0)) {
                    *planned = CountsView::of(section.counts());
                }
            }
        })?;
    }
    Ok(counts)
}

fn planned_counts(plan: &SectionPlan) -> CountsView {
    let capacity = u64::from(plan.layout.capacity());
    let blocked = match &plan.layout {
        Layout::Seated(grid) => grid.blocked.len() as u64,
        Layout::Standing { .. } => 0,
    };
    CountsView {
        capacity,
        available: capacity - blocked.min(capacity),
        blocked,
        held: 0,
        sold: 0,
    }
}

/// The shards that own an event's sections, each once.
pub fn shards(record: &EventRecord) -> Vec<ShardId> {
    let sections = record.plan.sections.iter();
    let mut shards: Vec<ShardId> = sections.map(|section| section.shard).collect();
    shards.sort_unstable();
    shards.dedup();
    shards
}

/// The state of an event's sale as the API reports it: `scheduled`, `open`, `paused`, `closed`, `cancelled` or
/// `sold_out`. The seat counts decide whether the event is sold out.
///
/// `by_section` has the seat counts of each section, and `counts` is their [total](areas::total). For an event without
/// areas, the caller may pass the total as the only element of `by_section`.
pub fn sale_state(
    record: &EventRecord,
    now: Timestamp,
    counts: &CountsView,
    by_section: &[CountsView],
) -> &'static str {
    // Seats that are offered to people on the waiting list can be held for half a day.
    let is_settled = counts.held == 0 || !record.plan.rules.standby_sections.is_empty();
    let opens_later = || {
        record
            .plan
            .areas()
            .any(|it| it.is_public_admission() && now < it.opens_at)
    };
    let has_tickets = counts.sold > 0 || !record.details.imported.is_empty();
    let sold_out = counts.available == 0 && is_settled && has_tickets && !opens_later();
    match super::sale_state::state(&record.plan.rules, now) {
        "open" if sold_out && !sells_only_by_code(record, by_section, now) => "sold_out",
        "open" | "paused" if super::sale_state::is_over(record, now) => "closed",
        state => state,
    }
}

/// Whether an event has no tickets for the public, but still has unsold tickets that require a promo code. It is false
/// for an event that also has public tickets: that event is sold out once the public ones are gone.
fn sells_only_by_code(record: &EventRecord, by_section: &[CountsView], now: Timestamp) -> bool {
    let is_public = |it: &SectionPlan| match (&it.area, &it.layout) {
        (Some(area), _) => area.is_public_admission(),
        (None, Layout::Seated(grid)) => grid.blocked.len() < it.layout.capacity() as usize,
        (None, Layout::Standing { .. }) => true,
    };
    let has_places = |(section, counts): (&SectionPlan, &CountsView)| {
        counts.available + counts.held > 0
            && section
                .area
                .as_ref()
                .is_some_and(|it| it.audience == ledger::events::Audience::Code && !it.is_extra() && now < it.ends_at)
    };
    let sections = || record.plan.sections.iter();
    !sections().any(is_public)
        && (sections().zip(by_section).any(has_places) || has_code_seats(record, by_section, now))
}

/// Whether a hall that is sold out for the public still has seats that a promo code unlocks. Two conditions must hold.
/// At least one promo code that unlocks seats is still valid. Also, the hall has sold fewer seats than its promo codes
/// unlock in total.
fn has_code_seats(record: &EventRecord, by_section: &[CountsView], now: Timestamp) -> bool {
    let vouchers = &record.plan.rules.vouchers;
    let kept = vouchers.iter().flat_map(|it| &it.seats);
    let seats: BTreeSet<_> = kept
        .flat_map(|kept| kept.seats.iter().map(move |seat| (kept.section, *seat)))
        .collect();
    let counts = by_section.iter().zip(&record.plan.sections);
    let in_hall = counts.filter(|(_, plan)| plan.area.is_none());
    let sold: u64 = in_hall.map(|(counts, _)| counts.sold).sum();
    let is_valid = |it: &Voucher| !it.seats.is_empty() && !it.is_over(now);
    sold < seats.len() as u64 && vouchers.iter().any(is_valid)
}

/// The cache key of an [`EventView`]: all values on which the view depends. `version` covers every change that an
/// organizer can make to the event.
#[derive(Clone, Debug, PartialEq)]
pub struct EventRevision {
    pub version: u64,
    pub sale: &'static str,
    pub sells_in_phases: bool,
    pub next_area_change: Option<Timestamp>,
    /// Whether this node has loaded the event's hall plan, which can arrive later than the event.
    pub has_hall: bool,
    /// Revision of the organizer profile of the event's house.
    pub house: u64,
    pub by_section: Vec<CountsView>,
}
