//! Consent of people to the news of houses.
//!
//! A consent is a record of its own, so a change of the person's profile never touches it. A revocation replaces the
//! consent and is kept as long as an erasure is listed. It refuses a late repetition of the consent, and a restore
//! applies it to an older backup.
//!
//! A record has the time and the wording, which a house must be able to prove. In the profile, an export would have to
//! decrypt every person. In an order or a roster, an erasure would not reach it. Pages store it in the background, so a
//! purchase never waits for the system group; a consent that is lost in this way is asked for again. A revocation that
//! is newer than the saved list of erased people is lost in a restore.

use ledger::{BuyerId, Timestamp};

use crate::limits::{CONSENT_WORDING_BYTES_MAX, ERASURE_LISTED_MS};
use crate::owners::Record;
use crate::state::{BY_EXPIRY, BY_PERSON};
use crate::table::Row;
use crate::{HouseId, People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// A person's latest decision about the news of one house.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consent {
    pub house: HouseId,
    pub person: BuyerId,
    /// When it was given or revoked.
    pub at: Timestamp,
    /// The text to which the person has agreed. Empty: the consent is revoked.
    pub wording: String,
}

/// A revoked consent, as the list outside the backups has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Revocation {
    pub house: HouseId,
    pub person: BuyerId,
    pub at: Timestamp,
}

impl Row for Consent {
    const INDEXES: &'static [fn(&Self) -> u128] = &[
        |it| it.person.0,
        |it| it.revoked_at().map_or(u128::MAX, |at| at.0.into()),
    ];
}

impl Consent {
    pub fn is_given(&self) -> bool {
        !self.wording.is_empty()
    }

    pub fn revoked_at(&self) -> Option<Timestamp> {
        (!self.is_given()).then_some(self.at)
    }

    pub(crate) fn key(&self) -> (HouseId, BuyerId) {
        (self.house, self.person)
    }
}

impl People {
    pub fn consent(&self, house: HouseId, person: BuyerId) -> Option<&Consent> {
        self.consents.get(&(house, person))
    }

    /// A person's given and revoked consents, sorted by house.
    pub fn consents_of(&self, person: BuyerId) -> impl Iterator<Item = &Consent> {
        self.consents.with(BY_PERSON, person.0).map(|(_, it)| it)
    }

    /// A house's given and revoked consents from this person on, sorted by person.
    pub fn consents_from(&self, house: HouseId, first: BuyerId) -> impl Iterator<Item = &Consent> {
        let keys = (house, first)..=(house, BuyerId(u128::MAX));
        self.consents.range(keys).map(|(_, it)| it)
    }

    /// The revocations of all houses, oldest first. A restore from a backup needs the newest list.
    pub fn revocations(&self) -> impl Iterator<Item = Revocation> {
        let consents = self.consents.sorted_by(BY_EXPIRY);
        consents.map_while(|(&(house, person), consent)| {
            let at = consent.revoked_at()?;
            Some(Revocation { house, person, at })
        })
    }

    /// A consent that is already given keeps its time and wording.
    pub(crate) fn give_consent(
        &mut self,
        (house, person): (HouseId, BuyerId),
        wording: &str,
        revoked_at: Option<Timestamp>,
    ) -> PeopleOutcome {
        if !(1..=CONSENT_WORDING_BYTES_MAX).contains(&wording.len()) {
            return Err(PeopleRejection::TooLarge);
        }
        if !self.persons.contains_key(&person) {
            return Err(PeopleRejection::PersonUnknown);
        }
        match self.consent(house, person) {
            Some(known) if known.is_given() => return Ok(PeopleAcceptance::ConsentSaved),
            Some(known) if known.revoked_at() != revoked_at => {
                return Err(PeopleRejection::ConsentRevoked);
            }
            None if self.consents.len() >= self.limits.consents => {
                return Err(PeopleRejection::Full);
            }
            Some(_) | None => {}
        }
        let consent = Consent {
            house,
            person,
            at: self.now,
            wording: wording.to_owned(),
        };
        self.consents.insert(consent.key(), consent);
        Ok(PeopleAcceptance::ConsentSaved)
    }

    /// A revocation needs no new record, so a full table never refuses it.
    pub(crate) fn revoke_consent(&mut self, house: HouseId, person: BuyerId) -> PeopleOutcome {
        if let Some(given) = self.consent(house, person).filter(|it| it.is_given()) {
            // The clock may have been set back since, and a restore compares the two times.
            let at = self.now.max(given.at);
            self.list_revoked(Revocation { house, person, at });
        }
        Ok(PeopleAcceptance::ConsentSaved)
    }

    /// Repeats the revocations that this state does not contain yet. A consent that was given after a revocation stays.
    pub(crate) fn revoke_again(&mut self, revocations: &[Revocation]) -> PeopleOutcome {
        for &revocation in revocations {
            // The backup can be from the moment between a payment and its consent.
            self.forget_pending_consents_of(revocation.person, |it| {
                it.house == revocation.house && it.revoked_at < Some(revocation.at)
            });
            let known = self.consent(revocation.house, revocation.person);
            if known.is_some_and(|known| known.at <= revocation.at) {
                self.list_revoked(revocation);
            }
        }
        Ok(PeopleAcceptance::ConsentSaved)
    }

    fn list_revoked(&mut self, Revocation { house, person, at }: Revocation) {
        let revoked = Consent {
            house,
            person,
            at,
            wording: String::new(),
        };
        self.consents.insert(revoked.key(), revoked);
    }

    /// Removes the oldest revocation if it has expired. Returns whether it had.
    pub(crate) fn remove_expired_revocation(&mut self) -> bool {
        let oldest = self.revocations().next();
        let expired = oldest.filter(|it| it.at.plus_ms(ERASURE_LISTED_MS) <= self.now);
        if let Some(expired) = expired {
            self.remove_consent((expired.house, expired.person));
        }
        expired.is_some()
    }

    pub(crate) fn forget_consents_of(&mut self, person: BuyerId) {
        self.forget_pending_consents_of(person, |_| true);
        for key in Vec::from_iter(self.consents_of(person).map(Consent::key)) {
            self.remove_consent(key);
        }
    }

    fn remove_consent(&mut self, key: (HouseId, BuyerId)) {
        self.consents.remove(&key);
        self.owners.note_removal(Record::consent(key));
    }
}
