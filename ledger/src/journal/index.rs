//! The journal's totals for each event, and its indexes of the orders that have till postings, debts, disputes or
//! granted credit. They are computed from the postings, and are rebuilt when a ledger is restored. The outcome of a
//! command never depends on them.

use std::collections::{BTreeMap, BTreeSet};

use super::posting::{Account, Posting};
use super::totals::Totals;
use crate::Money;
use crate::ids::*;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Index {
    pub(super) events: BTreeMap<EventId, EventTotals>,
    /// Orders by the times of their postings that involve a till.
    pub(super) tills: BTreeSet<(Timestamp, OrderId)>,
    pub(super) debts: BTreeSet<(EventId, OrderId)>,
    pub(super) disputes: BTreeSet<(EventId, OrderId)>,
    /// Orders that have lost all money of their valid tickets.
    pub(super) without_money: BTreeSet<(EventId, OrderId)>,
    /// Orders that have granted store credit, by buyer.
    pub(super) credits: BTreeSet<(BuyerId, OrderId)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct EventTotals {
    pub(super) totals: Totals,
    pub(super) refundable: i128,
}

/// One order's contribution to the journal's index. The index has the totals of the postings, and lists the orders that
/// have till postings, debts or chargebacks.
pub(super) struct Entry {
    pub(super) event: EventId,
    pub(super) order: OrderId,
    pub(super) postings: Vec<Posting>,
    pub(super) refundable: Money,
    pub(super) is_disputed: bool,
    pub(super) has_lost_its_money: bool,
    /// The buyer, if the order has granted store credit.
    pub(super) credited: Option<BuyerId>,
}

impl Entry {
    pub(super) fn income(&self) -> i128 {
        self.postings.iter().map(Posting::income).sum()
    }

    fn till_keys(&self) -> impl Iterator<Item = (Timestamp, OrderId)> + '_ {
        let at_tills = self.postings.iter().filter(|it| it.till().is_some());
        at_tills.map(|posting| (posting.at, self.order))
    }
}

impl Index {
    pub(super) fn add(&mut self, entry: &Entry) {
        if entry.postings.is_empty() {
            return;
        }
        let key = (entry.event, entry.order);
        let event = self.events.entry(entry.event).or_default();
        entry.postings.iter().for_each(|it| event.totals.add(it));
        event.refundable += entry.refundable.signed();
        self.tills.extend(entry.till_keys());
        // An order with a debt has at least two postings: a payment and a refund.
        if entry.postings.len() > 1 && Totals::of(&entry.postings).balance(Account::Owed) < 0 {
            self.debts.insert(key);
        }
        if entry.is_disputed {
            self.disputes.insert(key);
        }
        if entry.has_lost_its_money {
            self.without_money.insert(key);
        }
        self.credits.extend(entry.credited.map(|buyer| (buyer, entry.order)));
    }

    /// Adds the index of other events.
    pub(crate) fn merge(&mut self, other: Self) {
        let Self {
            events,
            tills,
            debts,
            disputes,
            without_money,
            credits,
        } = other;
        self.events.extend(events);
        self.tills.extend(tills);
        self.debts.extend(debts);
        self.disputes.extend(disputes);
        self.without_money.extend(without_money);
        self.credits.extend(credits);
    }

    pub(super) fn remove(&mut self, entry: &Entry) {
        let Some(event) = self.events.get_mut(&entry.event) else {
            return;
        };
        entry.postings.iter().for_each(|it| event.totals.remove(it));
        event.refundable -= entry.refundable.signed();
        if *event == EventTotals::default() {
            self.events.remove(&entry.event);
        }
        self.unlist(entry);
    }

    /// Removes an order from all lists. Its postings stay in the totals of its event.
    pub(super) fn unlist(&mut self, entry: &Entry) {
        for key in entry.till_keys() {
            self.tills.remove(&key);
        }
        self.debts.remove(&(entry.event, entry.order));
        self.disputes.remove(&(entry.event, entry.order));
        self.without_money.remove(&(entry.event, entry.order));
        if let Some(buyer) = entry.credited {
            self.credits.remove(&(buyer, entry.order));
        }
    }
}
