//! Index of the house for which each record was stored (ADR 0126).
//!
//! A record gets its house from [`PeopleCommand::ForHouse`](crate::PeopleCommand::ForHouse), and keeps it until it is
//! deleted. Sign-in codes and records from before cluster version 6 have none. `house_shares` decides with this index.

use std::collections::{BTreeMap, BTreeSet};

use ledger::{BuyerId, EventId, OrderId, TicketId, Timestamp};

use crate::table::Table;
use crate::{HouseId, LetterId, Reminder, WalletDeviceId};

/// A table of which each house has a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Store {
    Customers,
    Answers,
    InvoiceAddresses,
    OrderFiles,
    OrderReviews,
    Reminders,
    WalletPasses,
    Mails,
    Letters,
    /// A record is a letter, and counts its unsent emails.
    LetterMails,
    /// A record is a waiting list, and counts its people.
    StandbyEntries,
    BankRecords,
    Consents,
}

/// The key of a record in its table. Emails and reminders are ordered as in theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Record {
    pub store: Store,
    pub number: u64,
    pub first: u128,
    pub second: u128,
}

impl Record {
    fn new(store: Store, number: u64, [first, second]: [u128; 2]) -> Self {
        Self {
            store,
            number,
            first,
            second,
        }
    }

    pub fn of_order(store: Store, (person, order): (BuyerId, OrderId)) -> Self {
        Self::new(store, 0, [person.0, order.0])
    }

    pub fn review(order: OrderId) -> Self {
        Self::new(Store::OrderReviews, 0, [order.0, 0])
    }

    pub fn reminder(Reminder { at, person, order }: Reminder) -> Self {
        Self::new(Store::Reminders, at.0, [person.0, order.0])
    }

    pub fn wallet_pass(device: WalletDeviceId, ticket: TicketId) -> Self {
        Self::new(Store::WalletPasses, 0, [device.0, ticket.0])
    }

    pub fn mail(number: u64) -> Self {
        Self::new(Store::Mails, number, [0, 0])
    }

    pub fn letter(letter: LetterId) -> Self {
        Self::new(Store::Letters, 0, [letter.0, 0])
    }

    pub fn letter_mails(letter: LetterId) -> Self {
        Self::new(Store::LetterMails, 0, [letter.0, 0])
    }

    pub fn standby_list(event: EventId) -> Self {
        Self::new(Store::StandbyEntries, 0, [event.0, 0])
    }

    pub fn bank_record((house, id): (HouseId, u128)) -> Self {
        Self::new(Store::BankRecords, 0, [house.0, id])
    }

    pub fn consent((house, person): (HouseId, BuyerId)) -> Self {
        Self::new(Store::Consents, 0, [house.0, person.0])
    }

    pub fn to_reminder(self) -> Reminder {
        Reminder {
            at: Timestamp(self.number),
            person: BuyerId(self.first),
            order: OrderId(self.second),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Owners {
    /// Only this is part of snapshots.
    pub houses: Table<Record, HouseId>,
    /// Numbers of the records in `houses`, without zeros.
    counts: BTreeMap<(Store, HouseId), usize>,
    /// Emails and reminders that are still to be sent, without empty sets.
    queues: BTreeMap<(Store, Option<HouseId>), BTreeSet<Record>>,
    /// Records of `houses` that the running command has removed. It may insert them again, with a change.
    pub removed: Vec<Record>,
}

impl Owners {
    pub fn house(&self, record: Record) -> Option<HouseId> {
        self.houses.get(&record).copied()
    }

    /// The houses that have records in a table, with their numbers.
    pub fn counts(&self, store: Store) -> impl Iterator<Item = (HouseId, usize)> {
        let all = (store, HouseId(0))..=(store, HouseId(u128::MAX));
        let counts = self.counts.range(all);
        counts.map(|((_, house), count)| (*house, *count))
    }

    /// The queue of each house, and that of the records without one.
    pub fn queues(&self, store: Store) -> impl Iterator<Item = &BTreeSet<Record>> {
        let all = (store, None)..=(store, Some(HouseId(u128::MAX)));
        self.queues.range(all).map(|(_, queue)| queue)
    }

    /// A record that has a house keeps it.
    pub fn assign(&mut self, record: Record, house: HouseId) {
        if self.houses.contains_key(&record) {
            return;
        }
        let was_queued = self.dequeue(record);
        self.houses.insert(record, house);
        *self.counts.entry((record.store, house)).or_default() += 1;
        if was_queued {
            self.enqueue(record);
        }
    }

    /// Called by every removal from a table. See [`Self::removed`].
    pub fn note_removal(&mut self, record: Record) {
        self.dequeue(record);
        if self.houses.contains_key(&record) {
            self.removed.push(record);
        }
    }

    pub fn release(&mut self, record: Record) {
        if let Some(house) = self.houses.remove(&record)
            && let Some(count @ 2..) = self.counts.remove(&(record.store, house))
        {
            self.counts.insert((record.store, house), count - 1);
        }
    }

    pub fn enqueue(&mut self, record: Record) {
        let key = (record.store, self.house(record));
        self.queues.entry(key).or_default().insert(record);
    }

    /// Returns whether the record was in a queue.
    pub fn dequeue(&mut self, record: Record) -> bool {
        let key = (record.store, self.house(record));
        let Some(queue) = self.queues.get_mut(&key) else {
            return false;
        };
        let was_queued = queue.remove(&record);
        if queue.is_empty() {
            self.queues.remove(&key);
        }
        was_queued
    }
}
