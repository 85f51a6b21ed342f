//! Requests and responses for sign-in, sessions, passkeys and profiles.

use std::borrow::Cow;
use std::collections::BTreeMap;

use locale::Language;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::receipts::Address;
use crate::standby::StandbyEntryView;

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeRequest {
    #[schema(max_length = 254)]
    pub email: String,
    /// Language of the mail.
    #[serde(default)]
    pub language: Language,
    /// Page of the shop that the link in the mail leads to after signing in: a path like `/e/...`.
    #[schema(max_length = 1000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_to: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CodeAnswer {
    /// To be sent with the code.
    pub sign_in_id: String,
    /// When the code expires.
    pub expires_at: String,
    /// Seconds after which another code should be offered. Only a few codes are sent to an address within half an hour.
    #[schema(minimum = 0, maximum = 3600)]
    pub resend_after_s: u32,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MailView {
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The same as a page; null for mails that are only text.
    pub html: Option<String>,
    /// Names of the attached files.
    pub files: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MailList {
    /// Codes with the newest first, then mails about orders.
    pub mails: Vec<MailView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MeView {
    /// The person's id in orders and feeds. It is a keyed hash of the e-mail address.
    pub person_id: String,
    pub email: String,
    pub name: Option<String>,
    /// `en` or `de`, whichever is closer to `locale`.
    pub language: Language,
    /// The language of the person's emails and tickets (BCP 47).
    #[serde(default)]
    pub locale: String,
    /// When the person agreed to get news by e-mail; null without consent.
    pub news_consent_at: Option<String>,
    /// Staff roles that this person can sign in with. Members of a house sign in as organizers.
    pub roles: Vec<Cow<'static, str>>,
    /// When the cluster first knew the person.
    pub known_since: String,
    pub passkeys: Vec<PasskeyView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SessionView {
    pub started_at: String,
    pub until: String,
    /// `buyer` or a staff role.
    pub role: Cow<'static, str>,
}

/// Everything that the cluster stores under the person's name. Orders and tickets are at `/api/v1/orders` and
/// `/api/v1/tickets`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PersonData {
    pub profile: MeView,
    pub sessions: Vec<SessionView>,
    /// Mails that have not been sent yet.
    #[schema(minimum = 0, maximum = 1000000)]
    pub mails_waiting: usize,
    /// What the person has answered for tickets.
    pub answers: Vec<GivenAnswers>,
    pub houses: Vec<Membership>,
    /// Companies to which invoices are addressed.
    pub invoice_addresses: Vec<GivenAddress>,
    /// Sold-out events for which the person waits.
    pub standby: Vec<StandbyEntryView>,
    /// Tickets in Apple Wallet, one for each phone that wants to know of their changes.
    pub wallet_tickets: Vec<WalletTicket>,
    /// What box offices have entered about the person.
    pub customer_records: Vec<CustomerRecord>,
    /// Earlier names and languages, which the documents of that time keep. The oldest comes first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub earlier_profiles: Vec<EarlierProfile>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct EarlierProfile {
    pub name: Option<String>,
    /// BCP 47.
    pub locale: String,
    /// When it was changed.
    pub until: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CustomerRecord {
    pub order_id: String,
    pub name: Option<String>,
    pub email: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct WalletTicket {
    pub ticket_id: String,
    /// When the phone is forgotten.
    pub until: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GivenAddress {
    pub order_id: String,
    pub address: Address,
    /// When it is deleted.
    pub until: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GivenAnswers {
    pub order_id: String,
    /// For each ticket with answers: the answers by the id of their question.
    pub tickets: Vec<BTreeMap<String, String>>,
    /// The answers to questions that are asked once for the order.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub order: BTreeMap<String, String>,
}

/// A house for which the person works.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Membership {
    pub house_id: String,
    /// `everything`, `sale`, `box_office`, `gate` or `numbers`.
    pub role: Cow<'static, str>,
}

/// Absent members stay as they are.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProfileChange {
    /// Empty to delete it.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Whether the person agrees to get news by e-mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub news_consent: Option<bool>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignInRequest {
    /// From the answer to the request for the code.
    pub sign_in_id: String,
    /// The digits in the mail. Spaces and hyphens are ignored.
    #[schema(max_length = 32)]
    pub code: String,
    /// Role of the session: `buyer`, or a staff role that this person was given.
    #[schema(pattern = "^(buyer|organizer|operator|gate)$", default = "buyer")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RenewalRequest {
    #[schema(max_length = 64)]
    pub renewal_token: String,
}

/// Without `Debug`, so that it does not get into logs.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StartedSession {
    /// For `Authorization: Bearer`.
    pub token: String,
    /// When the token expires.
    pub expires_at: String,
    /// Gets new tokens. To be kept secret.
    pub renewal_token: String,
    /// When the session ends.
    pub session_until: String,
    pub email: String,
}

/// For `navigator.credentials.get`. Bytes are in Base64 for URLs, here and in all requests.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SignInOptions {
    pub challenge: String,
    /// The shop's host name.
    pub rp_id: String,
}

/// For `navigator.credentials.create`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NewPasskeyOptions {
    pub challenge: String,
    /// The shop's host name.
    pub rp_id: String,
    /// The shop's name.
    pub rp_name: String,
    pub user_id: String,
    /// The person's e-mail address.
    pub user_name: String,
    /// COSE numbers of the accepted algorithms, the preferred one first.
    pub algorithms: Vec<i32>,
    /// Ids of the passkeys that the person has.
    pub known: Vec<String>,
}

/// What the browser returns for a new passkey. Attestation is not used.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPasskey {
    #[schema(max_length = 1400)]
    pub id: String,
    /// `getPublicKey()`.
    #[schema(max_length = 1400)]
    pub public_key: String,
    /// `clientDataJSON`.
    pub client_data: String,
    /// `getAuthenticatorData()`.
    pub authenticator_data: String,
    /// By which the person recognizes it.
    #[schema(max_length = 100)]
    pub name: String,
}

/// A signature of a passkey, as the browser returns it.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PasskeySignIn {
    #[schema(max_length = 1400)]
    pub id: String,
    /// `userHandle`.
    #[schema(max_length = 64)]
    pub user_id: String,
    /// `clientDataJSON`.
    pub client_data: String,
    pub authenticator_data: String,
    pub signature: String,
    /// Role of the session: `buyer`, or a staff role that this person was given.
    #[schema(pattern = "^(buyer|organizer|operator|gate)$", default = "buyer")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PasskeyView {
    pub id: String,
    pub name: String,
    pub created_at: String,
}

impl MeView {
    pub fn is_organizer(&self) -> bool {
        self.roles.iter().any(|role| role == "organizer")
    }
}
