//! Areas, their price tiers, and the days of an event.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

pub use crate::area_kind::AreaKind;
use crate::events::{Amount, EventView, SectionView};
use crate::receipts::TaxRate;
use crate::schema::ToSchema;

pub const TIERS_PER_AREA_MAX: usize = 8;

/// A period in which a ticket admits once. It can end after midnight.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Day {
    /// Unique within the event, for example `Friday`.
    #[schema(min_length = 1, max_length = 32)]
    pub name: String,
    /// When the doors open. Not before the end of the day before.
    #[schema(format = "date-time")]
    pub starts_at: String,
    #[schema(format = "date-time")]
    pub ends_at: String,
    /// Maximum for the tickets of all areas that include this day. Extras do not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: Option<u32>,
}

/// A product without numbered seats: a ticket, an extra or a donation. Each of its tiers is a standing section.
///
/// By default, `kind` is `ticket` and `audience` is `public`. `kind` never changes, and `days` cannot change while
/// tickets are sold or reserved, except that an extra can gain days. A standing section that has become an area can no
/// longer be changed by `sections` or by a ticket type's `prices`. New areas go into the event's first shard, whatever
/// its `spread`, and standing sections in different shards cannot share a day's capacity.
///
/// `description` is Markdown. A refusal is `FIELD_INVALID`, with one of these codes in `cause`:
///
/// - `capacity_below_sold`: a capacity or quantity is below `sold`, which includes reserved tickets.
/// - `capacity_missing`: nothing limits a ticket.
/// - `tier_never_ends`: a tier without a quantity or an end would overlap the next one.
/// - `tier_ends_too_early`: a tier ends no later than an earlier one, or than its area's sale opens.
/// - `tier_is_cheaper`: a price is below that of an earlier tier.
/// - `last_tier_ends`: no price would follow the last tier.
/// - `day_unknown`, `day_in_use`: an area names a day that does not exist, or would no longer exist.
/// - `day_ends_before_start`, `days_overlap`: a day ends before it starts, or two days overlap.
/// - `days_sold`, `cannot_change`: the request changes the days of an area with tickets, or an area's kind.
/// - `name_taken`, `not_for_this_kind`: a name is repeated, or a field belongs to another kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Area {
    /// Unique within the event. It never changes.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 1000)]
    pub description: Option<String>,
    #[serde(default)]
    pub kind: AreaKind,
    #[serde(default)]
    pub audience: Audience,
    /// Begin of its online sale, if that is after the event's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub opens_at: Option<String>,
    /// End of its online sale. By default the end of its last day, or of the event's sale.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// Maximum for all tiers together. Required for a ticket unless one of its days has a capacity.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: Option<u32>,
    /// Names of the days on each of which it admits once. Without days it admits once, at any time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 31)]
    pub days: Vec<String>,
    /// Its prices, in the order of their sale. Each but the last needs `quantity` or `until`.
    #[schema(min_items = 1, max_items = 8)]
    pub tiers: Vec<PriceTier>,
    /// Of an extra: sold only with a ticket, or to its holder.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub needs_ticket: bool,
    /// Of an extra or a donation: maximum per order, by default 16.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 16)]
    pub max_per_order: Option<u8>,
    /// Replaces the event's rates on invoices.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_rate: Option<TaxRate>,
}

/// Who can buy: the public, holders of a promo code that names the area, the box office only, or no one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Audience {
    #[default]
    Public,
    Code,
    BoxOffice,
    Closed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PriceTier {
    /// Identifies the tier within its area. Required if there are several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 32)]
    pub name: Option<String>,
    /// In minor units, including fees.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub price: u64,
    /// Prices of the event's further ticket types, by name. Types without a price are not sold in this tier.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub type_prices: BTreeMap<String, Amount>,
    /// The tier sells at most this many places.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000000)]
    pub quantity: Option<u32>,
    /// The tier ends at this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub until: Option<String>,
}

/// The area of which a section is a tier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SectionArea {
    pub name: String,
    /// Index in the area's `tiers`; null for a tier that was removed.
    #[schema(minimum = 0, maximum = 7)]
    pub tier: Option<u8>,
    pub period: SalePeriod,
    /// Places that its quantity and the shared capacities allow. The section's `available` is 0 unless it is the
    /// current tier of an area that is on public sale now.
    #[schema(minimum = 0, maximum = 1000000)]
    pub remaining: u64,
    /// Places that its own `quantity` has left, and 0 after its `until`. Absent if neither limits it. The current tier
    /// for a party is the first one that has enough left.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1000000)]
    pub quantity_left: Option<u64>,
    /// Whether its tickets can be listed for resale, if the event has resale.
    pub allows_resale: bool,
}

/// Whether a tier can be reserved now, by its own times and those of its area. Those of a closed area have ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SalePeriod {
    Scheduled,
    Open,
    Ended,
}

/// The only rule for the choice of a price tier: the first one that has `count` places of its own left. A party is not
/// divided between tiers. `tiers` are in the order of their sale, each with its [`SectionArea::quantity_left`].
///
/// All tiers of an area share its capacities and its sale period, so these decide whether the tier can be sold, and not
/// which one.
pub fn current_tier<T>(tiers: impl IntoIterator<Item = (T, Option<u64>)>, count: u64) -> Option<T> {
    let mut tiers = tiers.into_iter();
    let found = tiers.find(|(_, left)| left.is_none_or(|left| left >= count.max(1)));
    found.map(|(tier, _)| tier)
}

impl Area {
    pub fn is_extra(&self) -> bool {
        self.kind != AreaKind::Ticket
    }
}

impl SectionView {
    /// The places that the box office can sell.
    pub fn remaining(&self) -> u64 {
        self.area.as_ref().map_or(self.counts.available, |it| it.remaining)
    }
}

impl EventView {
    pub fn area_of(&self, section: &SectionView) -> Option<&Area> {
        let name = &section.area.as_ref()?.name;
        self.areas.iter().find(|area| area.name == *name)
    }

    /// The sections that admit to the event: all but extras and donations.
    pub fn admissions(&self) -> impl Iterator<Item = &SectionView> {
        let sections = self.sections.iter();
        sections.filter(|it| !self.area_of(it).is_some_and(Area::is_extra))
    }

    /// The tiers of an area with their sections, in the order of their sale.
    pub fn tiers_of<'a>(&'a self, area: &'a Area) -> impl Iterator<Item = (&'a PriceTier, &'a SectionView)> {
        (0..).zip(&area.tiers).filter_map(|(number, tier)| {
            let is_tier = |it: &SectionArea| it.name == area.name && it.tier == Some(number);
            let mut sections = self.sections.iter();
            Some((tier, sections.find(|it| it.area.as_ref().is_some_and(is_tier))?))
        })
    }

    /// The [`current_tier`] of an area for a party of `count`, even if it cannot be sold now.
    pub fn current_tier<'a>(&'a self, area: &'a Area, count: u64) -> Option<&'a SectionView> {
        let left = |it: &SectionView| it.area.as_ref().and_then(|it| it.quantity_left);
        current_tier(self.tiers_of(area).map(|(_, it)| (it, left(it))), count)
    }

    /// The current tier of an area, if buyers can reserve `count` places in it now.
    pub fn tier_for<'a>(&'a self, area: &'a Area, count: u64) -> Option<&'a SectionView> {
        let fits = |it: &SectionArea| it.period == SalePeriod::Open && it.remaining >= count.max(1);
        let tier = self.current_tier(area, count);
        tier.filter(|it| it.area.as_ref().is_some_and(fits))
    }
}
