//! Changes and corrections of a published event.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::after_sale::AfterSaleRules;
use crate::events::{About, Amount, Area, CategoryPrice, Day, HeldBack};
use crate::productions::DateChange;
use crate::schema::{IntoParams, ToSchema};

/// Absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeRequest {
    /// The event's `version` that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u64>,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<About>,
    /// The readable name in the path of the event's page, `/e/{slug}`; former ones keep working. An empty string makes
    /// one from the name, or removes all slugs of an unlisted event. Other dates keep theirs.
    #[schema(max_length = 80)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// When the sale opens, RFC 3339. Possible until it has opened.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
    /// Maximum number of seats per order.
    #[schema(minimum = 1, maximum = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_per_order: Option<u16>,
    /// Maximum number of seats per buyer.
    #[schema(minimum = 1, maximum = 65535)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_per_buyer: Option<u16>,
    /// With a hall plan: new prices of categories, in minor units and including fees. Existing holds keep their price.
    #[serde(default)]
    pub prices: BTreeMap<String, CategoryPrice>,
    /// With a hall plan: all blocked seats, replacing the earlier list. Held or sold seats are blocked when they become
    /// available.
    #[schema(max_items = 1000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held_back: Option<Vec<HeldBack>>,
    /// Without a hall plan: the sections that change.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<SectionCorrection>,
    /// Ticket types that are added, retired or priced. They apply after `prices` and `sections`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub ticket_types: Vec<TicketTypeChange>,
    /// Each entry replaces the area of its name, or adds one. Without a hall plan, a standing section of that name
    /// becomes the area. Tiers that are left out are no longer sold.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 200)]
    pub areas: Vec<Area>,
    /// All days, replacing the earlier list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 31)]
    pub days: Option<Vec<Day>>,
    /// Id of an event of the same house, whose production this event joins. An empty string removes it from its
    /// production.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub date_of: Option<String>,
    /// Also changes the other dates of the production that are neither over nor cancelled. They keep their times, doors
    /// and blocked seats.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub all_dates: bool,
    /// With `all_dates` and without `areas`: the other dates also take the price tiers of this event's areas, and keep
    /// their capacities. There, each of `ticket_types` is sold wherever it gets a price.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub align_prices: bool,
    /// With `all_dates`: the event's values before this change. A repeated request has the same ones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier: Option<EarlierValues>,
}

/// The values against which a change for all dates is compared.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EarlierValues {
    /// Other dates whose sale opens at this time take the request's `opens_at`, and the rest are refused. RFC 3339.
    #[schema(format = "date-time")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
    /// Other dates take only those rules of `about.after_sale` that differ from these.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_sale: Option<AfterSaleRules>,
    /// The names of the categories or sections in which a ticket type was sold, by the type's name. Other dates gain or
    /// lose only those in which its `only_for` differs from these.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub only_for: BTreeMap<String, Vec<String>>,
}

/// A change of one ticket type.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypeChange {
    /// 1 to 64 characters; optional with `ordinary`. Names never change.
    #[serde(default)]
    #[schema(max_length = 64)]
    pub name: String,
    /// Selects the first type, whatever its name. If the event has no types yet, its tickets get `name`.
    #[serde(default)]
    pub ordinary: bool,
    /// Adds the type if the event lacks it. It then needs all `prices`.
    #[serde(default)]
    pub add: bool,
    /// With `add`: sold only beside a wheelchair space.
    #[serde(default)]
    pub companion: bool,
    /// `true` ends the type's sale, and `false` resumes it. The first type cannot be retired.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retired: Option<bool>,
    /// Whether it is sold only with a ticket of a type without this condition.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub needs_adult: Option<bool>,
    /// The categories, or without a hall plan the sections, in which it is sold. A new type needs prices only for
    /// these.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 2000)]
    pub only_for: Option<Vec<String>>,
    /// New prices by key or name of a category, or by name of a section without a hall plan. Areas list their prices
    /// themselves.
    #[serde(default)]
    pub prices: BTreeMap<String, Amount>,
}

impl ChangeRequest {
    /// Names of the given fields about prices, limits, seats and the begin of the sale.
    pub fn corrections(&self) -> Vec<&'static str> {
        let given = [
            ("opens_at", self.opens_at.is_some()),
            ("max_per_order", self.max_per_order.is_some()),
            ("max_per_buyer", self.max_per_buyer.is_some()),
            ("prices", !self.prices.is_empty()),
            ("held_back", self.held_back.is_some()),
            ("sections", !self.sections.is_empty()),
            ("ticket_types", !self.ticket_types.is_empty()),
            ("areas", !self.areas.is_empty()),
            ("days", self.days.is_some()),
        ];
        let given = given.into_iter().filter(|(_, is_given)| *is_given);
        given.map(|(field, _)| field).collect()
    }
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
pub struct ChangeQuery {
    /// Dry run: changes nothing, and returns the changes that would be announced.
    #[serde(default)]
    pub check: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChangeAnswer {
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    /// The changed fields about which ticket holders get an email.
    pub announced: Vec<String>,
    /// After a request with `all_dates`: the result for each date, the earliest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dates: Vec<DateChange>,
}

/// Absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SectionCorrection {
    /// The section's name, which stays.
    pub name: String,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<u64>,
    /// Prices of the ticket types after the first one.
    #[schema(max_items = 7, value_type = Option<Vec<Amount>>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_prices: Option<Vec<u64>>,
    /// Number of places in a standing section. Tickets stay valid if there were more.
    #[schema(minimum = 1, maximum = 1000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<u32>,
    /// Ids of all seats that are not for sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<Vec<String>>,
}
