//! Encrypted records of a house's bank account: imported entries, the payer of each order, and outgoing transfers (ADR
//! 0140).
//!
//! The store does not interpret them. It saves several at once if none has changed since it was read, which lets
//! concurrent imports agree on the entry that pays an order.

use std::collections::BTreeSet;

use bytes::Bytes;
use ledger::{BuyerId, OrderId, Timestamp};

use crate::command::BANK_GROUPS_VERSION;
use crate::limits::{BANK_RECORD_BYTES_MAX, BANK_RECORDS_PER_COMMAND_MAX};
use crate::owners::Record;
use crate::state::{BY_EXPIRY, BY_PERSON};
use crate::table::Row;
use crate::{HouseId, People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

const OPEN_BY_HOUSE: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankRecord {
    pub house: HouseId,
    /// Unique within the house.
    pub id: u128,
    /// From 1; every change adds 1.
    pub revision: u64,
    /// Encrypted, without personal data.
    pub content: Bytes,
    /// Name, IBAN and remittance text, encrypted. Empty: unknown, no longer needed, or erased.
    pub party: Bytes,
    /// The buyer whose erasure deletes `party`.
    pub person: Option<BuyerId>,
    pub order: Option<OrderId>,
    /// When the store deletes it. `None`: the record is open, and stays until a clerk has dealt with it.
    pub until: Option<Timestamp>,
}

impl Row for BankRecord {
    const INDEXES: &'static [fn(&Self) -> u128] = &[
        |it| it.person.map_or(0, |person| person.0),
        |it| it.until.map_or(u128::MAX, |until| until.0.into()),
        |it| it.until.map_or(it.house.0, |_| 0),
    ];
}

impl BankRecord {
    /// Records whose ids differ only in these bits are a group. An erasure that deletes the party of one deletes those
    /// of all, so several buyers can be tied to one party.
    pub const GROUP_BITS: u8 = 0x3f;

    pub(crate) fn key(&self) -> (HouseId, u128) {
        (self.house, self.id)
    }
}

impl People {
    pub fn bank_record(&self, house: HouseId, id: u128) -> Option<&BankRecord> {
        self.bank_records.get(&(house, id))
    }

    /// The records of all houses from this house and id on, sorted by both.
    pub fn bank_records_from(&self, first: (HouseId, u128)) -> impl Iterator<Item = &BankRecord> {
        self.bank_records.range(first..).map(|(_, it)| it)
    }

    /// In the order of their ids.
    pub fn open_bank_records(&self, house: HouseId) -> impl Iterator<Item = &BankRecord> {
        let records = self.bank_records.with(OPEN_BY_HOUSE, house.0);
        records.map(|(_, it)| it).filter(|it| it.until.is_none())
    }

    pub fn bank_records_of(&self, person: BuyerId) -> impl Iterator<Item = &BankRecord> {
        let records = self.bank_records.with(BY_PERSON, person.0);
        let records = records.map(|(_, it)| it);
        records.filter(move |it| it.person == Some(person))
    }

    pub(crate) fn save_bank_records(&mut self, records: &[BankRecord]) -> PeopleOutcome {
        let is_large = |it: &BankRecord| it.content.len() + it.party.len() > BANK_RECORD_BYTES_MAX;
        if records.len() > BANK_RECORDS_PER_COMMAND_MAX || records.iter().any(is_large) {
            return Err(PeopleRejection::TooLarge);
        }
        let stored = |record: &BankRecord| self.bank_records.get(&record.key());
        if records.iter().all(|it| stored(it) == Some(it)) {
            return Ok(PeopleAcceptance::BankRecordsSaved);
        }
        let mut keys = BTreeSet::new();
        for record in records {
            let present = stored(record).map_or(0, |it| it.revision);
            if record.revision.checked_sub(1) != Some(present) || !keys.insert(record.key()) {
                return Err(PeopleRejection::BankRecordChanged);
            }
        }
        let added = records.iter().filter(|it| stored(it).is_none()).count();
        if self.bank_records.len() + added > self.limits.bank_records {
            return Err(PeopleRejection::Full);
        }
        for record in records {
            self.bank_records.insert(record.key(), record.clone());
        }
        Ok(PeopleAcceptance::BankRecordsSaved)
    }

    /// Removes the record that has expired first. Returns whether there was one.
    pub(crate) fn remove_expired_bank_record(&mut self) -> bool {
        let first = self.bank_records.sorted_by(BY_EXPIRY).next();
        let expired = first.filter(|(_, it)| it.until.is_some_and(|until| until <= self.now));
        let Some((&key, _)) = expired else {
            return false;
        };
        self.bank_records.remove(&key);
        self.owners.note_removal(Record::bank_record(key));
        true
    }

    /// Deletes the payers of a person's orders, or of one. The records stay, so that their entries are not imported
    /// again.
    pub(crate) fn forget_payers_of(&mut self, version: u16, person: BuyerId, order: Option<OrderId>) {
        let records = self.bank_records_of(person);
        let records = records.filter(|it| !it.party.is_empty());
        let records = records.filter(|it| order.is_none() || it.order == order);
        let bits = if version >= BANK_GROUPS_VERSION {
            BankRecord::GROUP_BITS
        } else {
            0
        };
        for (house, id) in Vec::from_iter(records.map(BankRecord::key)) {
            for key in (0..=bits).map(|member| (house, id ^ u128::from(member))) {
                if let Some(record) = self.bank_records.get_mut(&key)
                    && !record.party.is_empty()
                {
                    record.party = Bytes::new();
                    record.revision = record.revision.saturating_add(1);
                }
            }
        }
    }
}
