//! Requests and responses for organizer profiles and members.

use catalogue::{House, text};
use locale::Language;
use locale::format::known;
use serde::{Deserialize, Serialize};

use crate::bank_account::BankAccount;
use crate::receipts::Tax;
use crate::schema::{IntoParams, ToSchema};

/// The organizer profile of a house, which replaces the shop's branding. Absent fields are not set, or stay unchanged
/// when the house is changed. An empty string removes a field.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Face {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub name: Option<String>,
    /// Id of a picture, see `POST /api/v1/pictures`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logo: Option<String>,
    /// For example `#1b5e7a`. Text on it is black or white, whichever has more contrast.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub colour: Option<String>,
    /// The legal notice: a text in Markdown, or a URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub imprint: Option<String>,
    /// The privacy policy, in the format of `imprint`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub privacy: Option<String>,
    /// The terms and conditions, in the format of `imprint`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub terms: Option<String>,
    /// Contact details: an email address, a text or a URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub contact: Option<String>,
    /// Translations of the texts for buyers, in the format of an event's `about.translations`. A URL can be translated
    /// into another URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
    /// The sender's name in emails to buyers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub sender: Option<String>,
    /// The reply-to address of these emails.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub reply_to: Option<String>,
    /// Markdown at the end of emails about the house's events.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2000)]
    pub email_text: Option<String>,
    /// A text that the box office's pro forma invoices state instead of `bank_account`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub bank_details: Option<String>,
    /// The account that receives bank transfers. An empty `iban` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_account: Option<BankAccount>,
}

impl Face {
    pub fn of(house: &House) -> Self {
        Self {
            name: known(&house.name),
            logo: house.logo.map(|logo| text::id(logo.0)),
            colour: known(&house.colour),
            imprint: known(&house.imprint),
            privacy: known(&house.privacy),
            terms: known(&house.terms),
            contact: known(&house.contact),
            translations: crate::translations::Translations::of(&house.translations),
            sender: known(&house.sender),
            reply_to: known(&house.reply_to),
            email_text: known(&house.email_text),
            bank_details: known(&house.bank_details),
            bank_account: house.bank_account.as_ref().map(BankAccount::of),
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MemberView {
    pub member_id: String,
    /// Null for a program, and if the person has deleted their data.
    pub email: Option<String>,
    /// Set for a program, and for the founder of the house.
    pub name: Option<String>,
    /// `everything`, `sale`, `box_office`, `cashier`, `gate` or `numbers`.
    pub role: String,
    /// Ids of the only events at which the role applies. Absent: all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100)]
    pub events: Option<Vec<String>>,
    /// Every change adds 1; 0 for the only member of a house.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    /// Whether it is the caller.
    pub is_you: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MemberList {
    pub members: Vec<MemberView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvitationRequest {
    #[schema(max_length = 254)]
    pub email: String,
    #[schema(pattern = "^(everything|sale|box_office|cashier|gate|numbers)$")]
    pub role: String,
    /// Limits the member to the events with these ids. Not for the role `everything`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100)]
    pub events: Option<Vec<String>>,
    /// Language of the email if the invited person has not signed in before.
    #[serde(default)]
    pub language: Language,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MemberChange {
    #[schema(pattern = "^(everything|sale|box_office|cashier|gate|numbers)$")]
    pub role: String,
    /// Limits the member to the events with these ids. Absent: a limit stays, unless the role is `everything`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100)]
    pub events: Option<Vec<String>>,
    /// `true` lifts the limit.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub all_events: bool,
    /// The revision that was read. The change is refused if the member has changed since.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u64>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HouseView {
    pub house_id: String,
    /// The caller's role: `everything`, `sale`, `box_office`, `cashier`, `gate` or `numbers`.
    pub role: String,
    /// The caller's rights: `figures`, `sale`, `orders`, `people`, `tickets`, `doors`, `house`, `counter`, `customers`,
    /// `revenue`.
    pub may: Vec<String>,
    /// Whether the caller is a member who is limited to certain events. `may` then applies only to those.
    #[serde(default)]
    pub limited: bool,
    /// Every change adds 1; 0 if the house has no profile.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    pub face: Face,
    /// The measured colour of the logo's outline, for example `#ffffff`. On backgrounds of a similar brightness, the
    /// logo gets a black or white backing. Absent if it has a background of its own, or was not measured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub logo_colour: Option<String>,
    /// The seller and the tax with which new events and drafts start. Absent if the house has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax: Option<Tax>,
    /// The house has decided that its receipts show no tax. Absent if it has `tax`, or has not decided.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub declines_tax: bool,
    /// Names of the tracking links, sorted. A link is the URL of a page of the shop with `src=NAME`. Absent if the
    /// house has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tracking_links: Vec<String>,
    /// All houses of the caller. The first one is the default for requests without the header `Usher-House`.
    pub houses: Vec<HouseSummary>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HouseSummary {
    pub house_id: String,
    /// Null while it has no name.
    pub name: Option<String>,
    pub role: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HouseChange {
    /// The revision that was read and is replaced.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    pub face: Face,
    /// The seller and one rate, without a fee. Empty `rates` remove them, and set `declines_tax`. Existing events do
    /// not change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax: Option<Tax>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TrackingLinksChange {
    /// Name of a new link. It is stored in lower case, with hyphens for spaces and punctuation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub add: Option<String>,
    /// Name of a link. Its figures stay, and its URL still works.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remove: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ShowQuery {
    /// Selects the house that runs this event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
}

/// The house that runs an event, with the URLs of its legal pages. Those that begin with `/` are pages of this shop.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PublicHouse {
    pub name: Option<String>,
    /// Id of a picture.
    pub logo: Option<String>,
    /// For example `#1b5e7a`.
    pub colour: Option<String>,
    pub imprint: Option<String>,
    pub privacy: Option<String>,
    pub terms: Option<String>,
    pub contact: Option<String>,
}

/// The profile and legal texts of an event's house: texts or URLs.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct HouseTexts {
    pub name: Option<String>,
    pub imprint: Option<String>,
    pub privacy: Option<String>,
    pub terms: Option<String>,
    pub contact: Option<String>,
    /// As in the organizer profile. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
}
