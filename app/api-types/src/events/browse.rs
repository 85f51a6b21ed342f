//! The list of events with its query, and the view of one event.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::events::{About, Area, CountsView, Day, SaleState, SectionArea};
use crate::houses::PublicHouse;
use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventSummary {
    pub event_id: String,
    /// The event's page is `/e/{slug}` as well as `/e/{event_id}`. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// Whether only the event's link finds it. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub unlisted: bool,
    /// Shared by the dates of a production: the parameter `production` of `GET /api/v1/events`.
    pub production_id: String,
    /// The event's organizer: the parameter `organizer` of `GET /api/v1/events`.
    pub organizer: String,
    pub name: String,
    /// Those of the name, as in `about`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
    pub venue: String,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    /// When the event ends. Absent if it is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<String>,
    /// When the last of the event's days begins. Absent for an event without days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_day_starts_at: Option<String>,
    /// Name of the venue's time zone; null if it is not known.
    pub time_zone: Option<String>,
    pub town: Option<String>,
    /// Id of a picture.
    pub picture: Option<String>,
    /// When the sale opens.
    pub opens_at: String,
    /// ISO 4217.
    pub currency: String,
    /// The lowest price of an admission on public sale, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_min: u64,
    /// The highest such price, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_max: u64,
    /// `scheduled`, `open`, `paused`, `closed`, `cancelled` or `sold_out`.
    pub sale: Cow<'static, str>,
    /// Whether the event sells only in the phases of its tour, which `opens_at` and `sale` do not describe. Absent if
    /// false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sells_in_phases: bool,
    /// Shared by the nights of a tour. Absent unless the event is one of them or has sale phases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tour_id: Option<String>,
    pub counts: CountsView,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct EventList {
    /// In the requested order.
    pub events: Vec<EventSummary>,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct QueueView {
    /// Buyers admitted per minute.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: u32,
    /// People can join with an unverified email address.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub verify_at_turn: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketTypeView {
    pub name: String,
    /// Sold only beside a wheelchair space.
    pub companion: bool,
    /// No longer sold. Its tickets stay valid.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub retired: bool,
    /// Sold only with a ticket of a type without this condition, or to its holder.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub needs_adult: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SectionView {
    pub name: String,
    /// `seated` or `standing`.
    pub kind: Cow<'static, str>,
    /// Rows of a seated section.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub rows: Option<u16>,
    /// Seats in each row of a seated section.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub seats_per_row: Option<u16>,
    /// Number of wheelchair spaces.
    #[schema(minimum = 0, maximum = 1000000)]
    pub accessible: u32,
    /// Ids of the wheelchair spaces. Absent with a hall plan, which contains them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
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
    /// Names of the ticket types that are not sold here. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excluded_types: Vec<String>,
    /// Absent unless the section is a tier of an area.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub area: Option<SectionArea>,
    #[serde(flatten)]
    pub counts: CountsView,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct EventView {
    pub event_id: String,
    /// The event's page is `/e/{slug}` as well as `/e/{event_id}`. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// Shared by the dates of a production: the parameter `production` of `GET /api/v1/events`.
    pub production_id: String,
    /// The event's organizer: the parameter `organizer` of `GET /api/v1/events`.
    pub organizer: String,
    pub name: String,
    pub venue: String,
    /// When the sale opens.
    pub opens_at: String,
    /// ISO 4217.
    pub currency: String,
    #[schema(minimum = 0, maximum = 86400)]
    pub hold_seconds: u64,
    /// Maximum number of seats per order.
    #[schema(minimum = 1, maximum = 64)]
    pub max_per_order: u16,
    /// Maximum number of seats per buyer, over all nights of a tour.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// Absent unless the event is a night of a tour or has sale phases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tour: Option<TourMembership>,
    /// `scheduled`, `open`, `paused`, `closed` or `sold_out`.
    pub sale: Cow<'static, str>,
    /// Null when the event has no waiting room.
    pub queue: Option<QueueView>,
    /// The hall plan, see `GET /api/v1/charts/{id}`; null for an event with rectangular sections.
    pub chart_id: Option<String>,
    /// The ticket types, the ordinary one first. Empty if the event has no ticket types.
    pub ticket_types: Vec<TicketTypeView>,
    pub about: About,
    /// Names of the doors that also refuse the sections that no rule names. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub exclusive_doors: Vec<String>,
    /// The organizer's branding, which replaces the shop's. Absent if the organizer has no name or legal pages of their
    /// own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub house: Option<PublicHouse>,
    /// The start before the latest change of time; null if there was none.
    pub previous_starts_at: Option<String>,
    /// The opening of the doors before its latest change; null if there was none.
    pub previous_doors_at: Option<String>,
    /// The name before its latest change; null if there was none.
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
    /// Admissions, without extras. A place that several areas share counts once.
    pub counts: CountsView,
    pub sections: Vec<SectionView>,
    /// Those that the caller may see. Absent if there are none, as `days`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub areas: Vec<Area>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub days: Vec<Day>,
}

/// The path of an event's page: with its slug if it has one, and otherwise with its id.
pub fn public_path(event_id: &str, slug: Option<&str>) -> String {
    format!("/e/{}", slug.unwrap_or(event_id))
}

impl EventSummary {
    /// The path of the event's page, for links that people see or share.
    pub fn public_path(&self) -> String {
        public_path(&self.event_id, self.slug.as_deref())
    }

    pub fn sale(&self) -> SaleState {
        SaleState::of(&self.sale)
    }
}

/// The tour of an event.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TourMembership {
    /// Shared by the nights of the tour. `GET /api/v1/events/{id}/tour` lists them and the phases.
    pub tour_id: String,
    /// Whether the event sells only to people whom a phase has admitted. Its own sale and waiting room open afterwards.
    pub sells_in_phases: bool,
}

impl EventView {
    /// The path of the event's page, for links that people see or share.
    pub fn public_path(&self) -> String {
        public_path(&self.event_id, self.slug.as_deref())
    }

    pub fn is_listed(&self) -> bool {
        self.about.unlisted != Some(true)
    }

    pub fn sale(&self) -> SaleState {
        SaleState::of(&self.sale)
    }

    /// See [`TourMembership::sells_in_phases`].
    pub fn sells_in_phases(&self) -> bool {
        self.tour.as_ref().is_some_and(|tour| tour.sells_in_phases)
    }

    /// Whether buyers have to be admitted by a waiting room: the event's own, or that of a phase.
    pub fn needs_admission(&self) -> bool {
        self.queue.is_some() || self.sells_in_phases()
    }

    /// Whether a section has numbered seats.
    pub fn has_seats(&self) -> bool {
        let mut sections = self.sections.iter();
        sections.any(|section| section.seats_per_row.is_some())
    }

    /// The seller that the event names, or else the name of its house.
    pub fn seller(&self) -> Option<&str> {
        let house = self.house.as_ref().and_then(|house| house.name.as_ref());
        self.about.seller.as_ref().or(house).map(String::as_str)
    }

    pub fn has_free_seats(&self) -> bool {
        self.counts.available > 0
    }

    /// Whether no ticket costs anything.
    pub fn is_free(&self) -> bool {
        let mut sections = self.sections.iter();
        sections.all(|section| section.price == 0 && section.type_prices.iter().all(|price| *price == 0))
    }

    /// Whether holders can resell their tickets.
    pub fn has_resale(&self) -> bool {
        let rules = self.about.after_sale.as_ref();
        rules.is_some_and(|rules| rules.resale.is_some())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    /// `next` of the previous page.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// Page size; 100 by default if there are other parameters.
    #[param(minimum = 1, maximum = 500, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
    /// Words in the name, the venue, the town or the seller.
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub town: Option<String>,
    /// Only events with this `organizer`.
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organizer: Option<String>,
    /// Only events with this `production_id`.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub production: Option<String>,
    /// Only this event and the other dates of its production. If it has none, the events of its house with the same
    /// name count as its dates, unless they have joined a production.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dates_of: Option<String>,
    /// Only events that begin at this time or later.
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Only events that begin before this time.
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Only events that end at this time or later. For events without an end, the start counts.
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_from: Option<String>,
    /// Sort order: by id, or by start time.
    #[param(pattern = "^(id|start)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
}
