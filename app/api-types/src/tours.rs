//! Tours and their sale phases, as buyers see them. See [`crate::phases`] for organizers.

use serde::{Deserialize, Serialize};

use crate::events::SaleState;
use crate::schema::ToSchema;

/// The nights that share a purchase limit, and their sale phases. An event without a tour has itself as the only night.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TourView {
    pub tour_id: String,
    /// Maximum number of seats per buyer over all nights.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// Those that are not archived, the earliest first.
    pub nights: Vec<NightView>,
    /// In the order in which they open.
    pub phases: Vec<PhaseView>,
    /// The different prices of the nights.
    pub price_lists: Vec<PriceList>,
}

/// The ordinary prices of a night's admissions on public sale.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PriceList {
    /// In the order of their zones.
    pub categories: Vec<ListedPrice>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ListedPrice {
    /// As in the event's sections.
    #[schema(minimum = 0, maximum = 255)]
    pub zone: u8,
    /// The name of a category of the hall plan or of an area, or else those of the first sections with this price.
    pub names: Vec<String>,
    /// The number of further sections, which are not named.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub unnamed: u32,
    /// Those of an area's name. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
    /// In minor units of the nights' currency.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NightView {
    pub event_id: String,
    /// The event's page is `/e/{slug}` as well as `/e/{event_id}`. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    pub name: String,
    /// Those of the name, as in the event's `about`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
    pub venue: String,
    pub town: Option<String>,
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
    /// As in the event. A phase can sell a night that is `scheduled`.
    pub sale: String,
    /// When its own sale opens, which is after all phases. Null if a phase has no end.
    pub own_sale_at: Option<String>,
    /// The seats that are available on public sale, whatever the shares of phases are.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub available: u64,
    /// Index into `price_lists`. Absent if no admission is on public sale, and until the node has loaded the hall plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 65535)]
    pub price_list: Option<u16>,
}

/// A period in which one waiting room admits buyers to all nights.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PhaseView {
    /// Takes the place of an event's id in the routes of the waiting room.
    pub phase_id: String,
    /// Unique within the tour.
    #[schema(minimum = 1, maximum = 8)]
    pub number: u8,
    pub name: String,
    pub opens_at: String,
    /// Null if it lasts as long as the nights sell.
    pub ends_at: Option<String>,
    pub state: PhaseState,
    pub access: Access,
    /// What a member number has to come with; one of several is enough. Absent if the number alone admits.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub member_checks: Vec<MemberCheck>,
    /// Null unless the phase is a ballot.
    pub ballot: Option<BallotTerms>,
    /// Whether people can join with an unverified email address.
    pub verify_at_turn: bool,
    /// It sells a section until this part is taken: its share and those of the phases that open no later, or 100
    /// without a share.
    #[schema(minimum = 0, maximum = 100)]
    pub ceiling_percent: u8,
    /// The seats of each night that the phase can sell now, in the order of `nights`.
    pub available: Vec<NightCount>,
}

/// `email`: the buyer signs in with the member's address. Otherwise `code` has the number, a space, and the surname or
/// the postcode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MemberCheck {
    Email,
    Surname,
    Postcode,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NightCount {
    pub event_id: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub seats: u64,
}

/// People can join while a phase is `scheduled`, and later ones queue behind them. A ballot is `registration_closed`
/// between the closing of its roster and its opening.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PhaseState {
    Scheduled,
    RegistrationClosed,
    Open,
    Paused,
    Ended,
}

/// The people who may join a phase. Each generated or listed code and each member number admits one person.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Access {
    #[default]
    Everybody,
    SharedCode,
    GeneratedCodes,
    ListedCodes,
    MemberNumbers,
    EmailAddresses,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BallotTerms {
    /// When the registration closes, RFC 3339. The draw follows half a minute later.
    #[schema(format = "date-time")]
    pub closes_at: String,
    /// The drawn positions from 1 to this number are admitted.
    #[schema(minimum = 1, maximum = 10000000)]
    pub winners: u32,
}

impl TourView {
    /// The prices of a night; empty if they are not known.
    pub fn prices_of(&self, night: &NightView) -> &[ListedPrice] {
        let list = night.price_list.map(usize::from);
        let list = list.and_then(|index| self.price_lists.get(index));
        list.map_or(&[], |it| &it.categories)
    }
}

impl NightView {
    pub fn sale(&self) -> SaleState {
        SaleState::of(&self.sale)
    }
}

impl Access {
    /// As in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Everybody => "everybody",
            Self::SharedCode => "shared_code",
            Self::GeneratedCodes => "generated_codes",
            Self::ListedCodes => "listed_codes",
            Self::MemberNumbers => "member_numbers",
            Self::EmailAddresses => "email_addresses",
        }
    }

    /// Whether a buyer types something in order to join.
    pub fn needs_code(self) -> bool {
        !matches!(self, Self::Everybody | Self::EmailAddresses)
    }

    /// Whether the organizer uploads files.
    pub fn has_list(self) -> bool {
        matches!(self, Self::ListedCodes | Self::MemberNumbers | Self::EmailAddresses)
    }
}
