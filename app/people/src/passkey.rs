//! Passkeys (WebAuthn): keys with which people sign in without a mail. The private key never leaves the person's
//! device.
//!
//! Staff and members of houses who have a passkey get their role only with a passkey: a mailbox alone must not be
//! enough to refund a stadium. Taking the last role away also removes the passkeys, for people who have lost theirs.

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};
use sha2::{Digest, Sha256};

use crate::limits::{PASSKEY_PART_BYTES_MAX, REMOVED_PASSKEYS_MAX};
use crate::{NewSession, People, PeopleAcceptance, PeopleOutcome, PeopleRejection, Person, Roles, SessionId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passkey {
    /// Chosen by the device.
    pub id: Bytes,
    /// `SubjectPublicKeyInfo` in DER.
    pub public_key: Bytes,
    /// The name that the person has given it, encrypted.
    pub name: Bytes,
    pub created_at: Timestamp,
}

impl Passkey {
    fn short_hash(&self) -> u64 {
        let hash: [u8; 32] = Sha256::digest(&self.id).into();
        u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
    }
}

impl Person {
    pub(crate) fn remove_passkeys(&mut self, which: impl Fn(&Passkey) -> bool) {
        let (removed, kept): (Vec<_>, Vec<_>) = self.passkeys.iter().cloned().partition(which);
        let mut hashes = self.removed_passkeys.to_vec();
        hashes.extend(removed.iter().map(Passkey::short_hash));
        let older = hashes.len().saturating_sub(REMOVED_PASSKEYS_MAX);
        (self.passkeys, self.removed_passkeys) = (kept.into(), hashes[older..].into());
    }
}

impl People {
    /// Whether passkeys protect a staff role or a membership of this person.
    pub fn is_protected(&self, person: BuyerId) -> bool {
        self.persons.get(&person).is_some_and(|known| {
            let has_role = known.roles != Roles::default() || self.houses_of(person).next().is_some();
            has_role && !known.passkeys.is_empty()
        })
    }

    pub(crate) fn add_passkey(
        &mut self,
        person: BuyerId,
        passkey: &Passkey,
        session: Option<SessionId>,
    ) -> PeopleOutcome {
        let parts = [&passkey.id, &passkey.public_key, &passkey.name];
        if passkey.id.is_empty() || parts.iter().any(|part| part.len() > PASSKEY_PART_BYTES_MAX) {
            return Err(PeopleRejection::TooLarge);
        }
        let record = self.persons.get_mut(&person);
        let record = record.ok_or(PeopleRejection::PersonUnknown)?;
        if record.passkeys.iter().any(|known| known.id == passkey.id) {
            return Ok(PeopleAcceptance::PersonSaved);
        }
        if record.removed_passkeys.contains(&passkey.short_hash()) {
            return Err(PeopleRejection::PasskeyRemoved);
        }
        if record.passkeys.len() >= self.limits.passkeys_per_person {
            return Err(PeopleRejection::PasskeysMax);
        }
        let added = Passkey {
            created_at: self.now,
            ..passkey.clone()
        };
        record.passkeys = record.passkeys.iter().cloned().chain([added]).collect();
        let session = session.and_then(|id| self.sessions.get_mut(&id));
        if let Some(session) = session.filter(|session| session.person == person) {
            session.has_passkey = true;
        }
        Ok(PeopleAcceptance::PersonSaved)
    }

    pub(crate) fn use_passkey(
        &mut self,
        person: BuyerId,
        id: &Bytes,
        challenge: u64,
        session: NewSession,
    ) -> PeopleOutcome {
        // It may have been removed or erased since the API server verified the signature.
        let known = self.persons.get(&person);
        let known = known.filter(|known| known.passkeys.iter().any(|passkey| passkey.id == *id));
        let profile = known.ok_or(PeopleRejection::PasskeyRemoved)?.profile.clone();
        // 0 stands for sessions without a challenge.
        self.start_session(person, profile, session, Some(challenge.max(1)))
    }

    pub(crate) fn remove_passkey(&mut self, person: BuyerId, id: &Bytes) -> PeopleOutcome {
        if let Some(record) = self.persons.get_mut(&person) {
            record.remove_passkeys(|known| known.id == *id);
        }
        Ok(PeopleAcceptance::PersonSaved)
    }

    /// Whether a code is not enough for this session.
    pub(crate) fn needs_passkey(&self, person: BuyerId, session: &NewSession) -> bool {
        let known = self.persons.get(&person);
        session.role.is_some() && known.is_some_and(|known| !known.passkeys.is_empty())
    }
}
