//! API keys for programs: `usher_<id>_<secret>`, sent in place of an identity token. The catalogue stores a
//! hash of each key. A node checks its own replica at every request, so it refuses a revoked key as soon as
//! it has applied the revocation.
//!
//! Requests with invalid keys are answered with status 429 above [`WRONG_PER_S_MAX`]. The limit does not
//! apply to valid keys, so an attacker cannot lock their holders out.

use std::sync::{Mutex, PoisonError};

use catalogue::{KeyId, KeyRecord, KeyRole, text};
use ledger::{BuyerId, Timestamp};
use sha2::{Digest, Sha256};

use super::{Role, person_id};

/// The prefix of every key, by which secret scanners recognize leaked ones.
pub const PREFIX: &str = "usher_";

/// The issuer in [`person_id`] of a key's holder. Keys of the same name have the same holder.
const ISSUER: &str = "usher key";

/// The same for keys with the role `gate`. Stewards choose their names, so each of these keys is a holder of its own.
const GATE_ISSUER: &str = "usher gate key";

/// The same for keys of an existing house. Keys of the same house and name have the same holder.
const HOUSE_ISSUER: &str = "usher house key";

/// Requests with invalid keys that one node answers with the reason, per second.
pub const WRONG_PER_S_MAX: u32 = 20;

/// A key as its holder has it. It has no `Debug`, so that it does not get into logs.
#[derive(Clone, PartialEq, Eq)]
pub struct ApiKey {
    pub id: KeyId,
    pub secret: [u8; 32],
}

impl ApiKey {
    /// `random` must come from a cryptographic source.
    pub fn from_random(random: &[u8; 40]) -> Self {
        let (id, secret) = random.split_at(8);
        Self {
            id: KeyId(u64::from_be_bytes(id.try_into().expect("8 bytes"))),
            secret: secret.try_into().expect("32 bytes"),
        }
    }

    /// The text to send as a bearer token.
    pub fn text(&self) -> String {
        format!("{PREFIX}{}_{}", self.id, text::hex(&self.secret))
    }

    pub fn parse(text: &str) -> Option<Self> {
        let (id, secret) = text.strip_prefix(PREFIX)?.split_once('_')?;
        let key = Self {
            id: KeyId::parse(id)?,
            secret: text::parse_hex(secret)?.try_into().ok()?,
        };
        // Each key has one valid text: capital letters are refused.
        (key.text() == text).then_some(key)
    }

    /// The hash that the catalogue stores.
    pub fn hash(&self) -> [u8; 32] {
        Sha256::digest(self.secret).into()
    }
}

/// The person as whom a key acts.
pub fn holder(id: KeyId, record: &KeyRecord) -> BuyerId {
    match (record.role, record.house) {
        (KeyRole::Gate, _) => person_id(GATE_ISSUER, &id.to_string()),
        (_, Some(house)) => {
            let subject = format!("{} {}", text::id(house.0), record.name);
            person_id(HOUSE_ISSUER, &subject)
        }
        (_, None) => person_id(ISSUER, &record.name),
    }
}

pub fn role(role: KeyRole) -> Role {
    match role {
        KeyRole::Organizer => Role::Organizer,
        KeyRole::Operator => Role::Operator,
        KeyRole::Gate => Role::Gate,
        KeyRole::ReadOnly => Role::ReadOnly,
    }
}

/// The inverse of [`role`] and [`Role::name`].
pub fn role_named(name: &str) -> Option<KeyRole> {
    let mut all = KeyRole::ALL.into_iter();
    all.find(|&known| role(known).name() == name)
}

/// The current second of the wall clock and the number of invalid keys in it.
#[derive(Default)]
pub struct WrongKeys(Mutex<(u64, u32)>);

impl WrongKeys {
    /// Counts an invalid key. `true` when that exceeds [`WRONG_PER_S_MAX`].
    pub fn exceeds_limit(&self, now: Timestamp) -> bool {
        let mut seen = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let second = now.0 / 1_000;
        if seen.0 != second {
            *seen = (second, 0);
        }
        seen.1 = seen.1.saturating_add(1);
        seen.1 > WRONG_PER_S_MAX
    }
}
