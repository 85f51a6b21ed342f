//! The settlement of an event or a tour for its artist, and the recipients of its daily email. Amounts are in minor
//! units.

use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct EventSettlementQuery {
    /// With `true`, all nights of the event's tour, also archived ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour: Option<bool>,
    #[param(pattern = "^(json|pdf|xlsx)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// Language of a file.
    #[param(pattern = "^(en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

/// Amounts are in minor units.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct EventSettlement {
    /// Of the event, or of the first night of a tour.
    pub name: String,
    /// Empty for a tour.
    pub venue: String,
    /// Absent for a tour, and for an event without a date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub starts_at: Option<String>,
    /// The start of the last day of a festival with several days.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub last_day_at: Option<String>,
    /// IANA name; empty for UTC. A tour has that of its last night.
    pub time_zone: String,
    pub seller: String,
    /// The time of the figures.
    #[schema(format = "date-time")]
    pub at: String,
    /// ISO 4217.
    pub currency: String,
    /// Whether the groups are the nights of a tour.
    pub is_tour: bool,
    /// Whether this is the settlement of one event that belongs to a tour or has sale phases.
    pub is_night: bool,
    /// Whether the event, or every night of the tour, is cancelled.
    pub is_cancelled: bool,
    /// The price categories and areas that admit visitors, or the nights of a tour.
    pub groups: Vec<SettlementGroup>,
    /// All admissions. A place that several areas share counts once, so capacity and unsold places can be below the
    /// sums of `groups`.
    pub admissions: SettlementPlaces,
    /// The days of a festival that have a capacity. A pass counts on each of its days.
    pub days: Vec<SettlementDay>,
    /// Extras and donations. Their places have no capacity.
    pub extras: Vec<SettlementGroup>,
    /// What has remained of void tickets, such as fees for returns and resales.
    pub retained: SettlementAmounts,
    /// Void tickets that were not refunded, because a chargeback has taken their money.
    pub charged_back: SettlementAmounts,
    /// Refunds and failed payments that have left their tickets valid; negative.
    pub other_refunds: SettlementAmounts,
    /// The sum of all rows, `retained`, `charged_back` and `other_refunds`. Its gross amount equals sales and refunds
    /// of all `methods`.
    pub total: SettlementAmounts,
    /// The fees per ticket that sold tickets have had.
    pub fees_per_ticket: Vec<u64>,
    /// The tax rates of sold tickets and extras, in basis points.
    pub tax_rates: Vec<u16>,
    /// The payment methods that were used.
    pub methods: Vec<SettlementMethod>,
    /// Admissions that were sold and are void, also after an exchange or a resale, without `void_chargeback_tickets`.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub refunded_tickets: u32,
    /// Orders with a chargeback that was not won.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub chargeback_orders: u32,
    /// The admissions that these chargebacks concern, by their amounts.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub chargeback_tickets: u32,
    /// The admissions in `charged_back`.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub void_chargeback_tickets: u32,
    /// Store credit for returned tickets that is frozen because of these chargebacks. It is set off against them.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub frozen_credit: i64,
}

impl EventSettlement {
    pub fn net_after_chargebacks(&self) -> i64 {
        let chargebacks: i64 = self.methods.iter().map(|it| it.chargebacks).sum();
        self.total.net + chargebacks + self.frozen_credit
    }

    /// Whether the capacities of the groups add up to more than that of the event.
    pub fn has_shared_places(&self) -> bool {
        let capacities = self.groups.iter().map(|it| it.places.capacity);
        capacities.sum::<u32>() > self.admissions.capacity
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct SettlementGroup {
    /// A night has the name of its venue, or else its own.
    pub name: String,
    /// Of a category in a hall plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 255)]
    pub zone: Option<u8>,
    /// Only in a tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub night: Option<SettlementNight>,
    pub places: SettlementPlaces,
    /// One for each price tier, ticket type and price that was paid. A night has one row.
    pub rows: Vec<SettlementRow>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct SettlementNight {
    #[schema(format = "uuid")]
    pub event_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub starts_at: Option<String>,
    /// IANA name; empty for UTC.
    pub time_zone: String,
    /// A cancelled night has no holds and no unsold places.
    pub is_cancelled: bool,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct SettlementDay {
    pub name: String,
    pub places: SettlementPlaces,
}

/// `capacity` is the sum of `holds`, `complimentary`, `sold` and `unsold`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SettlementPlaces {
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub capacity: u32,
    /// Blocked seats, sorted by name.
    pub holds: Vec<SettlementHold>,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub complimentary: u32,
    /// Valid tickets, without complimentary ones.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub sold: u32,
    /// Available or reserved.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub unsold: u32,
    /// The complimentary tickets that were scanned at a door.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub complimentary_scanned: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SettlementHold {
    /// Empty for seats that are blocked without a name, and for the standing places of imported tickets.
    pub name: String,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub seats: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SettlementRow {
    /// Empty outside areas with named price tiers.
    pub tier: String,
    /// Empty without ticket types.
    pub ticket_type: String,
    /// The name of the promo code that has lowered the price; empty if it is not known. Absent without a discount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discount: Option<String>,
    /// Including the fee and what was paid with store credit. Absent for a night.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: Option<i64>,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub sold: u32,
    /// The sold tickets that were scanned at a door.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub scanned: u32,
    pub amounts: SettlementAmounts,
}

/// `net` is `gross` less `fees` and `tax`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SettlementAmounts {
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub gross: i64,
    /// The fees per ticket, including their tax.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub fees: i64,
    /// The tax in the rest, rounded once per row and rate.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub tax: i64,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub net: i64,
}

impl std::iter::Sum for SettlementAmounts {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, it| Self {
            gross: sum.gross + it.gross,
            fees: sum.fees + it.fees,
            tax: sum.tax + it.tax,
            net: sum.net + it.net,
        })
    }
}

/// Money that leaves is negative. The sum of the three amounts is the balance of the method's accounts in the journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SettlementMethod {
    pub method: SettlementMethodKind,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub sales: i64,
    /// Including failed payments.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub refunds: i64,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub chargebacks: i64,
}

/// `exchange` is money that has moved from or to another date, and `owed` are refunds that a clerk still has to pay
/// out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SettlementMethodKind {
    Online,
    Card,
    Cash,
    Transfer,
    Credit,
    Exchange,
    PaidOtherwise,
    Owed,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct SettlementRecipientsQuery {
    /// With `true`, the list for all nights of the event's tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour: Option<bool>,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct SettlementRecipients {
    pub emails: Vec<String>,
    /// Whether the morning after the event has passed, so that no recipient can be added.
    pub has_ended: bool,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSettlementRecipients {
    /// An empty list stops the emails.
    #[schema(max_items = 10)]
    pub emails: Vec<String>,
    /// Of the emails; `en` by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^(en|de)$")]
    pub language: Option<String>,
    /// The version that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub expected_version: Option<u64>,
}
