//! A merchant account and its books. Amounts are in Adyen's minor units.

use std::collections::BTreeMap;

use sha2::{Digest, Sha256};

use crate::reports::Movement;
use crate::{Chargeback, Event, ModificationReference, Session};

pub const API_KEY: &str = "AQEyTestKey";
/// Hexadecimal, as the Customer Area shows it.
pub const HMAC_KEY: &str = "0123456789ABCDEF0123456789ABCDEF0123456789ABCDEF0123456789ABCDEF";

#[derive(Clone, Debug, Default)]
pub struct Account {
    /// Since the Unix epoch. The caller sets it.
    pub now_ms: u64,
    pub merchant_account: String,
    pub api_key: String,
    pub hmac_key: String,
    /// A session's page is `{page_url}/hosted/{id}`.
    pub page_url: String,
    /// A movement of money is in a report only after this time.
    pub settlement_delay_ms: u64,
    /// The reason with which the next valid refund is refused.
    pub refund_refusal: Option<String>,
    /// The reason with which the next valid capture is refused.
    pub capture_refusal: Option<String>,
    /// The webhook's setting "Include the originalReference for CHARGEBACK_REVERSED events". It is off in a new
    /// account.
    pub names_reversed_disputes: bool,
    /// The merchant reference in the webhooks of captures, refunds and reversals.
    pub modification_reference: ModificationReference,
    /// Webhooks have no empty `reason`, and only an authorisation has a `paymentMethod`.
    pub omits_optional_fields: bool,
    /// The `reason` of a capture or refund that Adyen has repeated. The guide also names "Transaction Auto-recaptured".
    pub repetition_reason: &'static str,
    /// The account's money was paid out, so that every refund is refused with [`crate::NO_FUNDS`].
    pub lacks_funds: bool,
    /// A session without one of these fields is refused. The guide requires [`crate::HOSTED_FIELDS`], and the OpenAPI
    /// file does not.
    pub required_session_fields: &'static [&'static str],
    pub(crate) sessions: Vec<Session>,
    pub(crate) payments: Vec<Payment>,
    pub(crate) events: Vec<Event>,
    /// Positions of sessions and payments by id. A refund or dispute has that of its payment.
    pub(crate) positions: BTreeMap<String, usize>,
    /// By idempotency key: the time of the first call, and its answer.
    pub(crate) answers: BTreeMap<String, (u64, String)>,
    /// Those that are in no report yet.
    pub(crate) movements: Vec<Movement>,
    pub(crate) reports: Vec<String>,
    references: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Authorised,
    Cancelled,
    Captured,
    /// The card scheme has rejected a capture that Adyen had reported as successful.
    CaptureFailed,
}

#[derive(Clone, Debug)]
pub struct Payment {
    /// The PSP reference.
    pub reference: String,
    pub session: String,
    pub merchant_reference: String,
    pub method: String,
    pub value: u64,
    pub currency: String,
    pub created_ms: u64,
    pub state: State,
    pub refunds: Vec<Refund>,
    /// The amounts of calls for refunds that Adyen has refused.
    pub refused_refunds: Vec<u64>,
    /// One for each dispute, oldest first.
    pub chargebacks: Vec<Chargeback>,
    /// PSP reference and merchant reference of the capture.
    pub(crate) capture: (String, String),
    /// The `eventDate` of its latest event.
    pub(crate) last_event_ms: u64,
}

#[derive(Clone, Debug)]
pub struct Refund {
    pub reference: String,
    pub merchant_reference: String,
    pub value: u64,
    /// The money has come back.
    pub has_failed: bool,
    /// The buyer's bank has sent it back. Adyen never repeats such a refund.
    pub is_reversed: bool,
}

impl Payment {
    pub fn refunded(&self) -> u64 {
        let made = self.refunds.iter().filter(|it| !it.has_failed);
        made.map(|it| it.value).sum()
    }

    pub fn charged_back(&self) -> u64 {
        let lost = self.chargebacks.iter().filter(|it| !it.is_reversed);
        lost.map(|it| it.value).sum()
    }

    /// What was captured, less refunds and chargebacks. It is negative if the buyer has got more than was captured.
    pub fn net(&self) -> i64 {
        let captured = match self.state {
            State::Captured => self.value,
            State::Authorised | State::Cancelled | State::CaptureFailed => 0,
        };
        captured.cast_signed() - (self.refunded() + self.charged_back()).cast_signed()
    }

    /// What can still be refunded.
    pub fn balance(&self) -> u64 {
        self.net().max(0).cast_unsigned()
    }

    /// Whether the buyer's money is reserved.
    pub fn is_open(&self) -> bool {
        self.state == State::Authorised
    }
}

impl Account {
    pub fn new(merchant_account: &str) -> Self {
        Self {
            merchant_account: merchant_account.to_owned(),
            api_key: API_KEY.to_owned(),
            hmac_key: HMAC_KEY.to_owned(),
            page_url: "https://checkout.adyen.example".to_owned(),
            repetition_reason: "Transaction Recaptured",
            ..Self::default()
        }
    }

    pub fn payments(&self) -> &[Payment] {
        &self.payments
    }

    pub fn payment(&self, reference: &str) -> Option<&Payment> {
        self.position(reference).ok().map(|at| &self.payments[at])
    }

    pub(crate) fn position(&self, payment: &str) -> Result<usize, String> {
        let at = self.positions.get(payment).copied();
        let is_it = |it: &Payment| it.reference == payment;
        let at = at.filter(|at| self.payments.get(*at).is_some_and(is_it));
        at.ok_or_else(|| format!("no payment {payment}"))
    }

    /// The position of the payment to which a refund or dispute belongs.
    pub(crate) fn position_of_part(&self, reference: &str) -> Result<usize, String> {
        let at = self.positions.get(reference).copied();
        let at = at.filter(|at| *at < self.payments.len());
        at.ok_or_else(|| format!("no refund or dispute {reference}"))
    }

    /// A PSP reference: 16 characters, unique among all accounts.
    pub(crate) fn new_reference(&mut self) -> String {
        self.references += 1;
        let hash = Sha256::digest(&self.merchant_account);
        let account = u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]);
        format!("{account:08X}{:08X}", self.references)
    }
}

/// ISO 8601 in whole seconds. Adyen writes its own time zone.
pub(crate) fn iso_time(ms: u64) -> String {
    let offset = jiff::tz::Offset::constant(1);
    timestamp(ms).display_with_offset(offset).to_string()
}

pub(crate) fn timestamp(ms: u64) -> jiff::Timestamp {
    jiff::Timestamp::from_second((ms / 1_000).cast_signed()).expect("a time before the year 9999")
}
