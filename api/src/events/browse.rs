//! `GET /api/v1/events` and `/events/{id}`: events with the number of seats in each state, read from the
//! local replicas.

use std::collections::HashMap;
use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::{EventRecord, House, TicketType};
use http::header;
use ledger::event::{Layout, SectionPlan};
use ledger::{EventId, SectionNo, ShardId, Timestamp};
use serde::Serialize;
use utoipa::ToSchema;

use super::about::About;
use super::counts::CountsView;
use super::filter::{Filter, ListQuery};
use super::organizer_name::organizer_name;
use super::rendered_events::Shown;
use crate::clients::Client;
use crate::extract::{PathText, Query};
use crate::halls::{InHall, Places};
use crate::houses::PublicHouse;
use crate::orders::currency;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::seat_ids;
use catalogue::text;
use locale::format::known;

#[derive(Debug, Serialize, ToSchema)]
pub struct EventSummary {
    pub event_id: String,
    /// Who runs the event: the parameter `organizer` of `GET /api/v1/events`.
    pub organizer: String,
    pub name: String,
    pub venue: String,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    /// Name of the venue's time zone; null if it is not known.
    pub time_zone: Option<String>,
    pub town: Option<String>,
    /// Id of a picture.
    pub picture: Option<String>,
    /// When the sale opens.
    pub opens_at: String,
    /// ISO 4217.
    pub currency: String,
    /// The lowest price of a seat, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_min: u64,
    /// The highest price of a seat, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_max: u64,
    /// `scheduled`, `open`, `paused`, `closed`, `cancelled` or `sold_out`.
    pub sale: &'static str,
    pub counts: CountsView,
}

#[derive(Serialize, ToSchema)]
pub struct EventList {
    /// In the requested order.
    pub events: Vec<EventSummary>,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct QueueView {
    /// People admitted a minute.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: u32,
}

#[derive(Serialize, ToSchema)]
pub struct TicketTypeView {
    pub name: String,
    /// Only beside a wheelchair place.
    pub companion: bool,
}

#[derive(Serialize, ToSchema)]
pub struct SectionView {
    pub name: String,
    /// `seated` or `standing`.
    pub kind: &'static str,
    /// Rows of a seated section.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub rows: Option<u16>,
    /// Seats in each row of a seated section.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub seats_per_row: Option<u16>,
    /// Number of wheelchair places.
    #[schema(minimum = 0, maximum = 1000000)]
    pub accessible: u32,
    /// Ids of the wheelchair places. Absent with a hall plan, which contains them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accessible_seats: Vec<String>,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// Prices of the event's further ticket types.
    pub type_prices: Vec<u64>,
    /// The part of the hall; null without a hall plan.
    pub block: Option<String>,
    /// Key of the category in the hall plan; null without one.
    pub category: Option<String>,
    /// Name of the category; null without a hall plan.
    pub category_name: Option<String>,
    /// Number of the price zone, from 0 for the best. Pages give each zone a letter and a colour.
    #[schema(minimum = 0, maximum = 255)]
    pub zone: u8,
    /// Quality of the seats: smaller is better.
    #[schema(minimum = 0, maximum = 65535)]
    pub tier: u16,
    #[serde(flatten)]
    pub counts: CountsView,
}

#[derive(Serialize, ToSchema)]
pub struct EventView {
    pub event_id: String,
    /// Who runs the event: the parameter `organizer` of `GET /api/v1/events`.
    pub organizer: String,
    pub name: String,
    pub venue: String,
    /// When the sale opens.
    pub opens_at: String,
    /// ISO 4217.
    pub currency: String,
    #[schema(minimum = 0, maximum = 86400)]
    pub hold_seconds: u64,
    /// Seats that one order may have.
    #[schema(minimum = 1, maximum = 64)]
    pub max_per_order: u16,
    /// Seats one person may have.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// `scheduled`, `open`, `paused`, `closed` or `sold_out`.
    pub sale: &'static str,
    /// Null when the event has no waiting room.
    pub queue: Option<QueueView>,
    /// The hall plan, see `GET /api/v1/charts/{id}`; null for an event with rectangular sections.
    pub chart_id: Option<String>,
    /// For whom tickets are, the ordinary type first. Empty if all tickets are alike.
    pub ticket_types: Vec<TicketTypeView>,
    pub about: About,
    /// Who runs the event, in place of the shop. Absent if the organizer has no name or legal pages of their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub house: Option<PublicHouse>,
    /// When the event was to begin before its latest change of time; null if there was none.
    pub previous_starts_at: Option<String>,
    /// When the doors were to open before the latest change of that; null if there was none.
    pub previous_doors_at: Option<String>,
    /// The name before the latest change of it; null if there was none.
    pub previous_name: Option<String>,
    /// Venue, address and town in one line before the latest change of one of them; null if there was none.
    pub previous_place: Option<String>,
    /// Until when holders can return tickets. Absent if they cannot, or if the event has no date and no such end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns_until: Option<String>,
    /// Whether companies can get an invoice with their address.
    pub invoices: bool,
    /// Number of the latest change of name, place or time; 0 before the first.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub notice: u32,
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    /// Whether there are vouchers, see `GET /api/v1/events/{id}/voucher`.
    pub has_vouchers: bool,
    pub counts: CountsView,
    pub sections: Vec<SectionView>,
}

/// The events: without parameters all of them, up to 10,000, and otherwise a page. The answer may be a second old, and a minute on a busy node.
#[utoipa::path(get, path = "/api/v1/events", tag = "events",
    params(ListQuery),
    responses((status = 200, body = EventList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    Client(client): Client,
    Query(query): Query<ListQuery>,
) -> Result<Response, Problem> {
    let filter = query.check()?;
    let (reader, asked) = (state.clone(), filter.clone());
    let page = move || json_bytes(&page(&reader, &asked, reader.backend.events())?);
    let (now, calculations) = (state.backend.now(), &state.calculations);
    let page = state
        .event_pages
        .get(filter, now, (calculations, client), page)
        .await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, page).into_response())
}

/// A page of these events.
///
/// # Errors
/// This node has no replica of a shard.
pub(super) fn page(
    state: &AppState,
    filter: &Filter,
    records: Vec<Arc<EventRecord>>,
) -> Result<EventList, Problem> {
    let (records, has_more) = filter.page(records);
    let last = records.last().filter(|_| has_more);
    Ok(EventList {
        next: last.map(|record| text::id(record.plan.event.0)),
        events: summaries(state, &records)?,
    })
}

/// The events with their numbers of seats.
///
/// # Errors
/// This node has no replica of a shard.
pub fn summaries(
    state: &AppState,
    records: &[Arc<EventRecord>],
) -> Result<Vec<EventSummary>, Problem> {
    let mut counts: HashMap<EventId, CountsView> = HashMap::with_capacity(records.len());
    if !records.is_empty() {
        for shard in state.router()?.shards() {
            state.read(shard, |ledger, _| {
                for event in records.iter().map(|record| record.plan.event) {
                    let in_shard = CountsView::of(ledger.seats().counts(event));
                    counts.entry(event).or_default().add(in_shard);
                }
            })?;
        }
    }
    let has_standby = |record: &&Arc<EventRecord>| !record.plan.rules.standby_sections.is_empty();
    for record in records.iter().filter(has_standby) {
        let total = CountsView::total(&counts_by_section(state, record)?);
        counts.insert(record.plan.event, total);
    }
    let now = state.backend.now();
    let summary = |record: &Arc<EventRecord>| {
        let counts = counts.get(&record.plan.event).copied().unwrap_or_default();
        let prices = record.plan.sections.iter().map(|section| section.price);
        let about = About::of(&record.details);
        EventSummary {
            starts_at: about.starts_at,
            time_zone: about.time_zone,
            town: about.town,
            picture: about.picture,
            price_min: prices.clone().min().unwrap_or(0),
            price_max: prices.max().unwrap_or(0),
            event_id: text::id(record.plan.event.0),
            organizer: organizer_name(record),
            name: record.name.clone(),
            venue: record.venue.clone(),
            opens_at: text::time(record.plan.rules.opens_at),
            currency: currency(record),
            sale: sale_state(record, now, &counts),
            counts,
        }
    };
    Ok(records.iter().map(summary).collect())
}

/// An event with its sections.
#[utoipa::path(get, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = EventView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(State(state): State<AppState>, path: PathText) -> Result<Response, Problem> {
    let record = state.event(super::event_in_path(&path)?)?;
    let house = state.house_of(&record);
    let by_section = counts_by_section(&state, &record)?;
    let places = Places::of(&state, &record);
    let shown = Shown {
        version: record.plan.version,
        sale: sale_state(
            &record,
            state.backend.now(),
            &CountsView::total(&by_section),
        ),
        has_hall: places.hall().is_some(),
        house: house.as_ref().map_or(0, |house| house.revision),
        by_section,
    };
    let render = |shown: &Shown| json_bytes(&event_view(&record, &places, shown, house.as_deref()));
    let event = record.plan.event;
    let document = state.rendered_events.get(event, shown, render)?;
    let kind = (header::CONTENT_TYPE, "application/json");
    Ok(([kind], document).into_response())
}

/// What [`show`] would answer about an event that does not exist yet.
pub(super) fn preview(state: &AppState, record: &EventRecord) -> Result<Response, Problem> {
    let by_section: Vec<CountsView> = record.plan.sections.iter().map(planned_counts).collect();
    let places = Places::of(state, record);
    let shown = Shown {
        version: record.plan.version,
        sale: sale_state(record, state.backend.now(), &CountsView::total(&by_section)),
        has_hall: places.hall().is_some(),
        house: 0,
        by_section,
    };
    let house = state.house_of(record);
    Ok(axum::Json(event_view(record, &places, &shown, house.as_deref())).into_response())
}

fn json_bytes(document: &impl Serialize) -> Result<Bytes, Problem> {
    let bytes = serde_json::to_vec(document).map(Bytes::from);
    bytes.map_err(|_| Problem::new(Code::INTERNAL, "the answer could not be rendered"))
}

fn event_view(
    record: &EventRecord,
    places: &Places,
    shown: &Shown,
    house: Option<&House>,
) -> EventView {
    let rules = &record.plan.rules;
    let by_section = shown.by_section.iter().copied();
    let numbered = record.plan.sections.iter().zip(by_section).enumerate();
    let sections = numbered
        .map(|(number, (plan, counts))| {
            let number = SectionNo(number as u16);
            let name = record.section_name(number);
            SectionView {
                zone: places.zone(number),
                ..section_view(name, plan, counts, places.in_hall(number))
            }
        })
        .collect();
    let ticket_type = |known: &TicketType| TicketTypeView {
        name: known.name.clone(),
        companion: known.is_companion,
    };
    EventView {
        event_id: text::id(record.plan.event.0),
        organizer: organizer_name(record),
        name: record.name.clone(),
        venue: record.venue.clone(),
        opens_at: text::time(rules.opens_at),
        currency: currency(record),
        hold_seconds: rules.hold_ms / 1_000,
        max_per_order: rules.order_seats_max,
        max_per_buyer: rules.buyer_seats_max,
        sale: shown.sale,
        queue: rules.queue.as_ref().map(|queue| QueueView {
            admit_per_minute: queue.admit_per_minute,
        }),
        chart_id: record.details.chart.map(|chart| text::id(chart.0)),
        ticket_types: record
            .details
            .ticket_types
            .iter()
            .map(ticket_type)
            .collect(),
        about: About {
            tax: None,
            ..About::of(&record.details)
        },
        house: house.map(|house| PublicHouse::of(house, record.plan.event)),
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
        counts: CountsView::total(&shown.by_section),
        sections,
    }
}

fn section_view(
    name: &str,
    plan: &SectionPlan,
    counts: CountsView,
    in_hall: Option<InHall>,
) -> SectionView {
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
        kind,
        rows,
        seats_per_row,
        accessible,
        accessible_seats,
        price: plan.price,
        type_prices: plan.type_prices.clone(),
        block,
        category,
        category_name,
        zone: 0,
        tier: plan.tier,
        counts,
    }
}

/// A section whose shard has not installed the event yet counts as planned.
pub(crate) fn counts_by_section(
    state: &AppState,
    record: &EventRecord,
) -> Result<Vec<CountsView>, Problem> {
    let mut counts: Vec<CountsView> = record.plan.sections.iter().map(planned_counts).collect();
    for shard in shards(record) {
        state.read(shard, |ledger, _| {
            for section in ledger.seats().sections(record.plan.event) {
                if let Some(planned) = counts.get_mut(usize::from(section.key().section.0)) {
                    *planned = CountsView::of(section.counts());
                }
            }
        })?;
    }
    for section in &record.plan.rules.standby_sections {
        if let Some(counts) = counts.get_mut(usize::from(section.0)) {
            *counts = counts.kept_for_standby();
        }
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
pub(super) fn shards(record: &EventRecord) -> Vec<ShardId> {
    let sections = record.plan.sections.iter();
    let mut shards: Vec<ShardId> = sections.map(|section| section.shard).collect();
    shards.sort_unstable();
    shards.dedup();
    shards
}

/// `scheduled`, `open`, `paused`, `closed`, `cancelled` or `sold_out`.
pub(crate) fn sale_state(
    record: &EventRecord,
    now: Timestamp,
    counts: &CountsView,
) -> &'static str {
    // Seats that are offered to people on the standby list can be reserved for half a day.
    let is_settled = counts.held == 0 || !record.plan.rules.standby_sections.is_empty();
    let sold_out = counts.available == 0 && is_settled && counts.sold > 0;
    match super::sale::state(&record.plan.rules, now) {
        "open" if sold_out => "sold_out",
        "open" | "paused" if super::sale::is_over(record, now) => "closed",
        state => state,
    }
}
