//! The request that creates an event, and its validation. Every refusal names the offending field.

use std::collections::{BTreeMap, HashSet};
use std::ops::RangeInclusive;

use catalogue::seat_ids;
use charts::Hall;
use cluster::route::SHARDS_MAX;
use ledger::event::{AfterSale, DrawRules, EventRules, Grid, Layout, QueueRules, Sale};
use ledger::limits::{
    HOLD_MS_MAX, PUBLIC_VALUE_BYTES_MAX, RELEASE_WINDOW_MS_MAX, SEATS_PER_EVENT_MAX,
    SEATS_PER_ORDER_MAX, SEATS_PER_SECTION_MAX, SECTIONS_PER_EVENT_MAX, STANDING_CAPACITY_MAX,
    TICKET_TYPES_MAX,
};
use ledger::{SeatNo, ShardId};
use serde::{Deserialize, Serialize, Serializer};
use utoipa::ToSchema;

use super::about::About;
use super::amount::Amount;
use super::in_hall::{self, CategoryPrice, HeldBack};
use crate::problem::{Code, Problem};
use catalogue::text;

const NAME_CHARS_MAX: usize = 200;
const SECTION_NAME_CHARS_MAX: usize = 64;
/// The total of 64 seats at this price is still below 2^53, which JSON clients can represent exactly.
pub(crate) const PRICE_MAX: u64 = 1_000_000_000_000;
/// Of events with a waiting room. Longer than people wait between two looks at the seats.
const RELEASE_WINDOW_S: u16 = 20;
pub const ADMIT_PER_MINUTE_MAX: u32 = 10_000_000;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateRequest {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub venue: String,
    /// When the sale opens without an action of the organizer, RFC 3339.
    #[schema(format = "date-time")]
    pub opens_at: String,
    /// ISO 4217.
    #[schema(pattern = "^[A-Z]{3}$")]
    pub currency: String,
    /// How long seats stay reserved without a payment.
    #[serde(default = "default_hold_seconds")]
    #[schema(minimum = 1, maximum = 86400, default = 600)]
    pub hold_seconds: u32,
    /// Seats that one order may have.
    #[schema(minimum = 1, maximum = 64)]
    pub max_per_order: u16,
    /// Seats one person may have.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// Null for an event without a waiting room.
    pub queue: Option<QueueRequest>,
    /// Number of shards that the sections are spread over, or all when the cluster has fewer; by default one
    /// for every 100,000 seats. With more shards many cores can sell in parallel; with fewer an order costs
    /// less work.
    #[schema(minimum = 1, maximum = 4095)]
    pub spread: Option<u16>,
    /// Rectangular sections. Required for an event without a hall plan.
    #[serde(default, serialize_with = "list_or_empty")]
    #[schema(max_items = 2000, value_type = Vec<SectionRequest>, required = false)]
    pub sections: Option<Vec<SectionRequest>>,
    /// Seats that were reserved and not paid become available at a random time within this one after the reservation has
    /// ended, so that programs that wait for them gain nothing. With 0 they are available at once. The default is 20 with a
    /// waiting room and 0 without.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 600)]
    pub release_window_seconds: Option<u16>,
    // A repeated request is recognised by its fields, so those that older releases did not have are left out.
    /// The hall plan, see `POST /api/v1/charts`. It replaces `sections`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chart: Option<String>,
    /// With a hall plan: the price of each of its categories, in minor units and with all fees.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub prices: BTreeMap<String, CategoryPrice>,
    /// With a hall plan: seats that are not for sale.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    pub held_back: Vec<HeldBack>,
    /// For whom tickets are, the ordinary type first. Without types all tickets are alike.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub ticket_types: Vec<TicketTypeRequest>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<About>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypeRequest {
    /// 1 to 64 characters.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// Only beside a wheelchair place: one such ticket for each place.
    #[serde(default)]
    pub companion: bool,
}

/// Repeated requests are recognised by their JSON, in which absent sections have been an empty list.
fn list_or_empty<S: Serializer>(
    sections: &Option<Vec<SectionRequest>>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(sections.iter().flatten())
}

/// `draw` is `None` without a waiting room.
pub(super) fn default_release_window_s(draw: Option<&DrawRules>) -> u16 {
    match draw {
        Some(DrawRules::Public { .. }) => RELEASE_WINDOW_S,
        // Events with a secret are created while nodes may run a release that knows no window.
        Some(DrawRules::Secret { .. }) | None => 0,
    }
}

fn default_hold_seconds() -> u32 {
    600
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QueueRequest {
    /// People admitted a minute.
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: u32,
    /// `random`: one draw at the opening, first come first served after it.
    #[serde(default = "default_draw")]
    #[schema(pattern = "^random$", default = "random")]
    pub draw: String,
    // A repeated request of an earlier release is recognised by its fields, so this one stays.
    /// Has no effect: a public beacon decides the draw, see docs/fair-draw.md. Below cluster version 3 it is the public value
    /// that is mixed with the organizer's secret.
    #[schema(max_length = 1024)]
    pub beacon: Option<String>,
}

fn default_draw() -> String {
    "random".to_owned()
}

/// A section: `rows` and `seats_per_row`, or `capacity`.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SectionRequest {
    /// Unique within the event, 1 to 64 letters, digits, spaces, `_`, `.` or `-`.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// Rows of numbered seats.
    #[schema(minimum = 1, maximum = 60000)]
    pub rows: Option<u16>,
    /// Seats in each row.
    #[schema(minimum = 1, maximum = 60000)]
    pub seats_per_row: Option<u16>,
    /// The row whose middle has the best seats. By default the first one, which is the front row.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 60000)]
    pub best_row: Option<u16>,
    /// Number of places in a standing section.
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: Option<u32>,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub price: u64,
    /// Quality of the seats: smaller is better. `best_available` prefers better seats.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 65535, default = 0)]
    pub tier: u16,
    /// Prices of the ticket types after the first one, which costs `price`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 7, value_type = Vec<Amount>)]
    pub type_prices: Vec<u64>,
    /// Ids of seats that are not for sale.
    #[serde(default)]
    pub blocked: Vec<String>,
    /// Ids of seats for wheelchair users.
    #[serde(default)]
    pub accessible: Vec<String>,
}

#[derive(Serialize, ToSchema)]
pub struct CreatedAnswer {
    pub event_id: String,
    /// SHA-256 of the secret that decides the draw. Null if there is none: without a waiting room, and if a public beacon
    /// decides.
    pub draw_commitment: Option<String>,
}

pub struct ValidSection {
    pub layout: Layout,
    pub price: u64,
    pub tier: u16,
    pub type_prices: Vec<u64>,
}

pub struct ValidEvent {
    /// The caller still has to choose `room_shard`.
    pub rules: EventRules,
    /// With their names.
    pub sections: Vec<(String, ValidSection)>,
}

impl CreateRequest {
    /// Validates the request; the error names the first offending field. `draw` is `None` without a waiting room, and `hall`
    /// is the one that the request names.
    pub fn validate(
        &self,
        draw: Option<DrawRules>,
        hall: Option<&Hall>,
    ) -> Result<ValidEvent, Problem> {
        if self.sections.is_none() && self.chart.is_none() {
            // The answer to every other required field that is missing.
            let missing = Problem::new(Code::BODY_INVALID, "missing field `sections`");
            return Err(missing.at("sections"));
        }
        check_names(&self.name, &self.venue)?;
        let opens_at = text::parse_time(&self.opens_at)
            .ok_or_else(|| Problem::field("opens_at", "an RFC 3339 time since 1970"))?;
        let letters = self.currency.as_bytes();
        let currency: [u8; 3] = letters
            .try_into()
            .ok()
            .filter(|code: &[u8; 3]| code.iter().all(u8::is_ascii_uppercase))
            .ok_or_else(|| Problem::field("currency", "three capital letters (ISO 4217)"))?;
        let hold_ms = u64::from(self.hold_seconds) * 1_000;
        require_range("hold_seconds", self.hold_seconds, 1..=HOLD_MS_MAX / 1_000)?;
        require_range(
            "max_per_order",
            self.max_per_order,
            1..=u64::from(SEATS_PER_ORDER_MAX),
        )?;
        require_range("max_per_buyer", self.max_per_buyer, 1..=u64::from(u16::MAX))?;
        if let Some(spread) = self.spread {
            require_range("spread", spread, 1..=SHARDS_MAX.into())?;
        }
        let queue = self
            .queue
            .as_ref()
            .zip(draw)
            .map(|(queue, draw)| queue.validate(draw))
            .transpose()?;
        let draw = queue.as_ref().map(|queue| &queue.draw);
        let release_window_s = self
            .release_window_seconds
            .unwrap_or_else(|| default_release_window_s(draw));
        let release_window_ms = u32::from(release_window_s) * 1_000;
        require_range(
            "release_window_seconds",
            release_window_s,
            0..=u64::from(RELEASE_WINDOW_MS_MAX / 1_000),
        )?;
        self.check_ticket_types()?;
        let types = self.ticket_types.len().max(1);
        let sections = match hall {
            Some(_) if self.sections.iter().flatten().next().is_some() => {
                return Err(Problem::field("sections", "they follow from the hall plan"));
            }
            Some(hall) => in_hall::sections(hall, &self.prices, types, &self.held_back)?,
            None if !self.prices.is_empty() || !self.held_back.is_empty() => {
                let detail = "prices and held_back belong to a hall plan; sections have their own";
                return Err(Problem::field("chart", detail));
            }
            None => self.rectangular_sections(types)?,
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
            order_seats_max: self.max_per_order,
            buyer_seats_max: self.max_per_buyer,
            currency,
            queue,
            waiting_room_shard: ShardId(1),
            notice: 0,
            release_window_ms,
            vouchers: Vec::new(),
            invoice_facts: 0,
            after_sale: AfterSale::default(),
            standby_sections: Vec::new(),
        };
        Ok(ValidEvent { rules, sections })
    }

    fn check_ticket_types(&self) -> Result<(), Problem> {
        require_range(
            "ticket_types",
            self.ticket_types.len() as u64,
            0..=TICKET_TYPES_MAX as u64,
        )?;
        for (number, ticket_type) in self.ticket_types.iter().enumerate() {
            let field = format!("ticket_types[{number}].name");
            require_printable(&field, &ticket_type.name, SECTION_NAME_CHARS_MAX)?;
            let before = &self.ticket_types[..number];
            if before.iter().any(|other| other.name == ticket_type.name) {
                return Err(Problem::field(field, "this name is taken"));
            }
        }
        match self.ticket_types.first() {
            Some(first) if first.companion => {
                let detail = "the first type is the ordinary one";
                Err(Problem::field("ticket_types[0].companion", detail))
            }
            _ => Ok(()),
        }
    }

    fn rectangular_sections(&self, types: usize) -> Result<Vec<(String, ValidSection)>, Problem> {
        let max = SECTIONS_PER_EVENT_MAX as u64;
        let requested = self.sections.as_deref().unwrap_or_default();
        require_range("sections", requested.len() as u64, 1..=max)?;
        let mut names = HashSet::new();
        let mut sections = Vec::with_capacity(requested.len());
        for (number, section) in requested.iter().enumerate() {
            if !names.insert(section.name.as_str()) {
                return Err(Problem::field(
                    format!("sections[{number}].name"),
                    "this name is taken",
                ));
            }
            if section.type_prices.len() + 1 != types {
                let detail = format!("{} prices, one for each further ticket type", types - 1);
                return Err(Problem::field(
                    format!("sections[{number}].type_prices"),
                    detail,
                ));
            }
            sections.push((section.name.clone(), section.validate(number)?));
        }
        Ok(sections)
    }
}

impl QueueRequest {
    fn validate(&self, draw: DrawRules) -> Result<QueueRules, Problem> {
        let rate = u64::from(self.admit_per_minute);
        require_range(
            "queue.admit_per_minute",
            rate,
            0..=u64::from(ADMIT_PER_MINUTE_MAX),
        )?;
        if self.draw != "random" {
            return Err(Problem::field("queue.draw", "must be random"));
        }
        let value = self.beacon.clone().unwrap_or_default().into_bytes();
        let max = PUBLIC_VALUE_BYTES_MAX as u64;
        require_range("queue.beacon", value.len() as u64, 0..=max)?;
        Ok(QueueRules {
            admit_per_minute: self.admit_per_minute,
            draw: match draw {
                DrawRules::Secret { secret, .. } => DrawRules::Secret {
                    secret,
                    public_value: value,
                },
                public => public,
            },
        })
    }
}

impl SectionRequest {
    fn validate(&self, number: usize) -> Result<ValidSection, Problem> {
        let field = |name: &str| format!("sections[{number}].{name}");
        require_printable(&field("name"), &self.name, SECTION_NAME_CHARS_MAX)?;
        let plain = |letter: char| letter.is_alphanumeric() || " _.-".contains(letter);
        if !self.name.chars().all(plain) || self.name.trim() != self.name {
            return Err(Problem::field(
                field("name"),
                "letters, digits, spaces, _, . and -",
            ));
        }
        for price in self.type_prices.iter().chain([&self.price]) {
            require_range(&field("price"), *price, 0..=PRICE_MAX)?;
        }
        let layout = match (self.rows, self.seats_per_row, self.capacity) {
            (Some(rows), Some(seats_per_row), None) => self.seated(number, rows, seats_per_row)?,
            (None, None, Some(capacity)) => {
                require_range(
                    &field("capacity"),
                    capacity,
                    1..=u64::from(STANDING_CAPACITY_MAX),
                )?;
                if !self.blocked.is_empty() {
                    return Err(Problem::field(
                        field("blocked"),
                        "this section has no numbered seats",
                    ));
                }
                if !self.accessible.is_empty() {
                    return Err(Problem::field(
                        field("accessible"),
                        "this section has no numbered seats",
                    ));
                }
                Layout::Standing { capacity }
            }
            (Some(_), None, None) => {
                return Err(Problem::field(
                    field("seats_per_row"),
                    "missing beside rows",
                ));
            }
            (None, Some(_), None) => {
                return Err(Problem::field(
                    field("rows"),
                    "missing beside seats_per_row",
                ));
            }
            (None, None, None) => {
                return Err(Problem::field(
                    field("capacity"),
                    "rows and seats_per_row, or capacity",
                ));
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
            price: self.price,
            tier: self.tier,
            type_prices: self.type_prices.clone(),
        })
    }

    fn seated(&self, number: usize, rows: u16, seats_per_row: u16) -> Result<Layout, Problem> {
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
                    .filter(|(section, ..)| *section == self.name)
                    .and_then(|(_, row, seat)| seat_ids::seat_no(rows, seats_per_row, row, seat))
                    .ok_or_else(|| {
                        Problem::field(
                            format!("{}[{at}]", field(name)),
                            "not a seat of this section",
                        )
                    })?;
                seats.push(seat);
            }
            seats.sort_unstable();
            if seats.windows(2).any(|pair| pair[0] == pair[1]) {
                return Err(Problem::field(field(name), "a seat is listed twice"));
            }
            Ok(seats)
        };
        let best_row = self.best_row.unwrap_or(1);
        require_range(&field("best_row"), best_row, 1..=rows.into())?;
        let blocked = listed("blocked", &self.blocked)?;
        let accessible = listed("accessible", &self.accessible)?;
        Ok(Layout::Seated(Grid {
            rows,
            seats_per_row,
            blocked,
            accessible,
            best_row: best_row - 1,
            ..Grid::default()
        }))
    }
}

fn require_range(
    field: &str,
    value: impl Into<u64>,
    range: RangeInclusive<u64>,
) -> Result<(), Problem> {
    if range.contains(&value.into()) {
        return Ok(());
    }
    let detail = format!("{} to {}", range.start(), range.end());
    Err(Problem::field(field, detail))
}

pub(super) fn check_names(name: &str, venue: &str) -> Result<(), Problem> {
    require_printable("name", name, NAME_CHARS_MAX)?;
    require_printable("venue", venue, NAME_CHARS_MAX)
}

fn require_printable(field: &str, text: &str, max: usize) -> Result<(), Problem> {
    let count = text.chars().count();
    if (1..=max).contains(&count) && !text.chars().any(char::is_control) && charts::is_visible(text)
    {
        return Ok(());
    }
    Err(Problem::field(
        field,
        format!("1 to {max} printable characters"),
    ))
}
