//! Consent to news that waits for the payment of an order.
//!
//! It is stored before the payment begins, and counts for nothing yet. The store does not know orders, so a job reads
//! each order in its shard, gives the consent if it was sold, and removes the record.

use ledger::{BuyerId, OrderId, Timestamp};

use crate::limits::CONSENT_WORDING_BYTES_MAX;
use crate::table::Row;
use crate::{HouseId, People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// The content of a later [`PeopleCommand::GiveConsent`](crate::PeopleCommand::GiveConsent), with its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingConsent {
    pub person: BuyerId,
    pub order: OrderId,
    pub house: HouseId,
    pub wording: String,
    /// The revocation that was stored when the person was asked.
    pub revoked_at: Option<Timestamp>,
}

impl Row for PendingConsent {}

impl PendingConsent {
    pub(crate) fn key(&self) -> (BuyerId, OrderId) {
        (self.person, self.order)
    }
}

impl People {
    pub fn pending_consent(&self, person: BuyerId, order: OrderId) -> Option<&PendingConsent> {
        self.pending_consents.get(&(person, order))
    }

    /// Sorted by person and order.
    pub fn pending_consents(&self) -> impl Iterator<Item = &PendingConsent> {
        self.pending_consents.values()
    }

    pub(crate) fn set_pending_consent(&mut self, pending: &PendingConsent) -> PeopleOutcome {
        if pending.wording.is_empty() {
            self.pending_consents.remove(&pending.key());
            return Ok(PeopleAcceptance::ConsentSaved);
        }
        if pending.wording.len() > CONSENT_WORDING_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if !self.persons.contains_key(&pending.person) {
            return Err(PeopleRejection::PersonUnknown);
        }
        let is_new = !self.pending_consents.contains_key(&pending.key());
        if is_new && self.pending_consents.len() >= self.limits.consents {
            return Err(PeopleRejection::Full);
        }
        self.pending_consents.insert(pending.key(), pending.clone());
        Ok(PeopleAcceptance::ConsentSaved)
    }

    pub(crate) fn forget_pending_consents_of(&mut self, person: BuyerId, is_meant: impl Fn(&PendingConsent) -> bool) {
        let of_person = (person, OrderId(0))..=(person, OrderId(u128::MAX));
        let own = self.pending_consents.range(of_person);
        let meant = own.filter(|(_, it)| is_meant(it)).map(|(key, _)| *key);
        for key in Vec::from_iter(meant) {
            self.pending_consents.remove(&key);
        }
    }
}
