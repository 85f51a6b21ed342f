//! Requests and responses for sign-in, sessions, passkeys and profiles.

use std::borrow::Cow;
use std::collections::BTreeMap;

use locale::Language;
use serde::{Deserialize, Serialize};

use crate::receipts::Address;
use crate::schema::ToSchema;
use crate::standby::StandbyEntryView;

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeRequest {
    #[schema(max_length = 254)]
    pub email: String,
    /// Language of the email.
    #[serde(default)]
    pub language: Language,
    /// Path of the shop page to which the link in the email leads after sign-in, such as `/e/...`.
    #[schema(max_length = 1000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_to: Option<String>,
    /// The buyer verifies a queue position before its turn is near. The email is sent after all other codes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub early: bool,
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
    /// Estimated seconds until the email is sent. Above 240, a request is refused with `OVERLOADED`.
    #[schema(minimum = 0, maximum = 600)]
    #[serde(default)]
    pub email_wait_s: u32,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MailView {
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The HTML version; null for plain-text emails.
    pub html: Option<String>,
    /// Names of the attached files.
    pub files: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MailList {
    /// Sign-in codes and other queued emails, newest first, followed by emails about orders and ballots, announcements
    /// and reminders.
    pub mails: Vec<MailView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MeView {
    /// The person's id in orders and feeds. It is a keyed hash of the email address.
    pub person_id: String,
    pub email: String,
    pub name: Option<String>,
    /// `en` or `de`, whichever is closer to `locale`.
    pub language: Language,
    /// The language of the person's emails and tickets (BCP 47).
    #[serde(default)]
    pub locale: String,
    /// When the person agreed to get news by email; null without consent. It counts for no house: see
    /// `/api/v1/me/news-consents`.
    pub news_consent_at: Option<String>,
    /// Staff roles that this person can sign in with. Members of a house sign in as organizers.
    pub roles: Vec<Cow<'static, str>>,
    /// When the account was first recorded.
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

/// All data that the cluster stores about the person. Orders and tickets are at `/api/v1/orders` and `/api/v1/tickets`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PersonData {
    pub profile: MeView,
    pub sessions: Vec<SessionView>,
    /// Emails that have not been sent yet.
    #[schema(minimum = 0, maximum = 1000000)]
    pub mails_waiting: usize,
    /// The person's answers to the questions of events.
    pub answers: Vec<GivenAnswers>,
    pub houses: Vec<Membership>,
    /// Companies to which invoices are addressed.
    pub invoice_addresses: Vec<GivenAddress>,
    /// The person's entries on waiting lists.
    pub standby: Vec<StandbyEntryView>,
    /// Tickets in Apple Wallet, one for each device that is registered for updates.
    pub wallet_tickets: Vec<WalletTicket>,
    /// Customer records that box offices have entered about the person.
    pub customer_records: Vec<CustomerRecord>,
    /// The payers of the person's orders, from bank statements. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub bank_payers: Vec<crate::bank::BankParty>,
    /// Consents to the news of houses, and their revocations. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub news_consents: Vec<crate::news::ConsentView>,
    /// Earlier names and languages, which documents issued at that time still show. Oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub earlier_profiles: Vec<EarlierProfile>,
    /// Ids of the events and tours whose settlement is emailed to the person. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub settlement_emails: Vec<String>,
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
    /// When the registration expires.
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

/// A house of which the person is a member.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Membership {
    pub house_id: String,
    /// `everything`, `sale`, `box_office`, `cashier`, `gate` or `numbers`.
    pub role: Cow<'static, str>,
}

/// Absent fields stay unchanged.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProfileChange {
    /// Empty to delete it.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Whether the person agrees to get news by email. It counts for no house.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub news_consent: Option<bool>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignInRequest {
    /// From the answer to the request for the code.
    pub sign_in_id: String,
    /// The digits in the email. Spaces and hyphens are ignored.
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

/// A new or renewed session.
// Without `Debug`, so that it does not get into logs.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StartedSession {
    /// For `Authorization: Bearer`.
    pub token: String,
    /// When the token expires.
    pub expires_at: String,
    /// Secret with which new tokens are requested.
    pub renewal_token: String,
    /// When the session ends.
    pub session_until: String,
    pub email: String,
}

/// Options for `navigator.credentials.get`. Bytes are encoded in base64url, here and in all requests.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SignInOptions {
    pub challenge: String,
    /// The shop's host name.
    pub rp_id: String,
}

/// Options for `navigator.credentials.create`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NewPasskeyOptions {
    pub challenge: String,
    /// The shop's host name.
    pub rp_id: String,
    /// The shop's name.
    pub rp_name: String,
    pub user_id: String,
    /// The person's email address.
    pub user_name: String,
    /// COSE numbers of the accepted algorithms, the preferred one first.
    pub algorithms: Vec<i32>,
    /// Ids of the passkeys that the person has.
    pub known: Vec<String>,
}

/// The browser's response for a new passkey. Attestation is not used.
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
    /// Display name of the passkey.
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
