//! Customers of box offices: the name and address that a clerk has entered for an order.
//!
//! Anyone can enter any address, so the entry belongs to the order and not to the owner's profile. It takes the
//! profile's place for this order. An erasure empties the entry and keeps its key, so that the order does not get a
//! profile that is created later.
//!
//! All houses share a profile. If the counter showed or created one, a house could read a stranger's name, and its
//! entry would reach other houses. One entry per person and house would let a later entry change earlier receipts. The
//! search index is shared too, so it only proposes candidates, and each order is checked against its own data. Counter
//! orders from below cluster version 5 have no entry, and show the profile.

use std::ops::RangeInclusive;

use bytes::Bytes;
use ledger::{BuyerId, OrderId};

use crate::limits::PROFILE_BYTES_MAX;
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

impl People {
    /// The encrypted profile that a box office has entered for this person and order. Empty if the person was erased
    /// since.
    pub fn customer(&self, person: BuyerId, order: OrderId) -> Option<&Bytes> {
        self.customers.get(&(person, order))
    }

    /// The profiles that box offices have entered for a person, without erased ones.
    pub fn customers_of(&self, person: BuyerId) -> impl Iterator<Item = (OrderId, &Bytes)> {
        let entries = self.customers.range(all_of(person));
        let entries = entries.filter(|(_, profile)| !profile.is_empty());
        entries.map(|((_, order), profile)| (*order, profile))
    }

    /// The first person from this id on for whom a box office has entered a profile.
    pub fn first_customer_from(&self, from: BuyerId) -> Option<BuyerId> {
        let mut entries = self.customers.range((from, OrderId(0))..);
        entries.next().map(|((person, _), _)| *person)
    }

    pub(crate) fn set_customer(&mut self, key: (BuyerId, OrderId), profile: &Bytes) -> PeopleOutcome {
        if profile.len() > PROFILE_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if !self.customers.contains_key(&key) && self.customers.len() >= self.limits.customers {
            return Err(PeopleRejection::Full);
        }
        self.customers.insert(key, profile.clone());
        let (person, _) = key;
        self.record_activity(person, self.account_kind(person));
        Ok(PeopleAcceptance::PersonSaved)
    }

    pub(crate) fn remove_customer(&mut self, key: (BuyerId, OrderId)) {
        self.customers.remove(&key);
        let record = Record::of_order(Store::Customers, key);
        self.owners.note_removal(record);
        let (person, _) = key;
        if self.person(person).is_none() && self.first_customer_from(person) != Some(person) {
            self.activity.remove(&person);
        }
    }

    /// Exchanges and changed reservations copy an entry byte for byte, so orders with an equal one have the same
    /// customer.
    pub(crate) fn erase_customer(&mut self, version: u16, person: BuyerId, order: OrderId) -> PeopleOutcome {
        let entered = self.customer(person, order);
        let copies = self.customers_of(person);
        let copies = copies.filter(|(_, profile)| Some(*profile) == entered);
        let orders: Vec<OrderId> = copies.map(|(copy, _)| copy).chain([order]).collect();
        for order in orders {
            if let Some(profile) = self.customers.get_mut(&(person, order)) {
                *profile = Bytes::new();
            }
            self.remove_answers(person, order);
            self.remove_order_file((person, order));
            self.forget_payers_of(version, person, Some(order));
            let address = self.invoice_address(person, order);
            if address.is_some_and(|address| !address.is_invoiced) {
                self.remove_invoice_address(person, order);
            }
        }
        Ok(PeopleAcceptance::PersonErased)
    }

    pub(crate) fn forget_customers_of(&mut self, person: BuyerId) {
        let keys = self.customers.range(all_of(person)).map(|(key, _)| *key);
        for key in Vec::from_iter(keys) {
            self.customers.insert(key, Bytes::new());
        }
    }
}

fn all_of(person: BuyerId) -> RangeInclusive<(BuyerId, OrderId)> {
    (person, OrderId(0))..=(person, OrderId(u128::MAX))
}
