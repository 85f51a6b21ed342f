//! Catalogue records of events and of API keys.

use ledger::events::EventPlan;
use ledger::{BuyerId, EventId, Money, SectionNo, Timestamp};
use people::HouseId;

use super::{EventDetails, ProductionId};

/// An event: the plan that shards need, and the names that buyers see.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRecord {
    pub plan: EventPlan,
    pub name: String,
    pub venue: String,
    /// Entry `i` names section number `i`. Names are unique within the event.
    pub section_names: Vec<String>,
    /// Hash of the subject that created the event.
    pub organizer: u128,
    pub created_at: Timestamp,
    pub details: EventDetails,
    /// Hash of the request that created the event. It recognizes a repetition of that request after the rules
    /// have changed (P8). `None` in records of releases that did not store it.
    pub request_hash: Option<u128>,
}

impl EventRecord {
    /// An event that has never joined or left a production has one with its own id, which other dates can join.
    pub fn production(&self) -> ProductionId {
        let own = ProductionId(self.plan.event.0);
        self.details.production.unwrap_or(own)
    }

    /// The path of the event's page, for links that people see or share.
    pub fn public_path(&self) -> String {
        match self.details.slug() {
            Some(slug) => format!("/e/{slug}"),
            None => format!("/e/{}", crate::text::id(self.plan.event.0)),
        }
    }

    /// Sort key of a section with this tier and price; the smallest is best. In a hall plan the dearest seats are the
    /// best, also after prices were corrected, which leaves tiers as they are.
    pub fn seat_rank(&self, tier: u16, price: Money) -> (u64, u64) {
        match self.details.chart {
            Some(_) => (u64::MAX - price.0, tier.into()),
            None => (tier.into(), price.0),
        }
    }

    pub fn section_no(&self, name: &str) -> Option<SectionNo> {
        let index = self.section_names.iter().position(|known| known == name)?;
        u16::try_from(index).ok().map(SectionNo)
    }

    /// The name of a section; empty if the event has no such section.
    pub fn section_name(&self, section: SectionNo) -> &str {
        self.section_names
            .get(usize::from(section.0))
            .map_or("", String::as_str)
    }
}

/// Public identifier of an API key, drawn at random. Written as 16 hex digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyId(pub u64);

impl KeyId {
    pub fn parse(text: &str) -> Option<Self> {
        // `from_str_radix` alone would accept a sign.
        let digits = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        let number = u64::from_str_radix(text, 16).ok();
        number.filter(|_| digits).map(Self)
    }
}

impl std::fmt::Display for KeyId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// What the holder of a key may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyRole {
    /// Creates events and runs their sales.
    Organizer,
    /// Runs the cluster and every sale.
    Operator,
    /// Checks tickets at the entrance.
    Gate,
    /// Reads what operators can read and changes nothing.
    ReadOnly,
}

impl KeyRole {
    pub const ALL: [Self; 4] = [Self::Organizer, Self::Operator, Self::Gate, Self::ReadOnly];
}

/// A key of the HTTP API. Only the hash of its secret is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRecord {
    pub role: KeyRole,
    /// Label for people. An organizer's keys with the same name manage the same events.
    pub name: String,
    /// The only event the key is valid for; `None` if it is not restricted to one.
    pub event: Option<EventId>,
    /// SHA-256 of the secret. The secret has 256 random bits, so one round without salt is sufficient.
    pub hash: [u8; 32],
    pub created_at: Timestamp,
    /// `None`: the key does not expire.
    pub expires_at: Option<Timestamp>,
    pub revoked_at: Option<Timestamp>,
    /// The member of the house who has made a scanner's setup code. The key works only while that member runs the
    /// doors. `None` for other keys, for scanners of operators, and below cluster version 5.
    pub set_up_by: Option<BuyerId>,
    /// Time of a scanner's latest recorded request. `None` before the first one, and for other keys.
    pub last_contact_at: Option<Timestamp>,
    /// The existing house for which an organizer's key acts. `None`: the keys of one name have a house of their own.
    /// Since cluster version 7.
    pub house: Option<HouseId>,
    /// The API key that has made a scanner's setup code, or has taken the scanner over. The scanner works only while
    /// that key is valid. Since cluster version 8.
    pub set_up_by_key: Option<KeyId>,
    /// The key whose webhooks and scanners this one has taken over at its creation, unless it was revoked by then.
    /// Since cluster version 8.
    pub replaces: Option<KeyId>,
}

impl KeyRecord {
    /// Whether the key is neither revoked nor expired.
    pub fn is_valid_at(&self, now: Timestamp) -> bool {
        self.revoked_at.is_none() && self.expires_at.is_none_or(|end| now < end)
    }

    /// Whether this is a key as setup codes make them: for the doors of one event, and for a limited time.
    pub fn is_scanner(&self) -> bool {
        self.role == KeyRole::Gate && self.event.is_some() && self.expires_at.is_some()
    }
}
