//! Use of the store's caps, for metrics.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Unbounded};

use crate::{HouseId, People};

/// Records that [`visit_in_pages`] reads under one lock.
const PAGE_RECORDS: usize = 256;

/// A limit on stored data at which commands are rejected. `docs/reference/limits.md` lists all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cap {
    /// Label of the metric, so it never changes.
    pub name: &'static str,
    pub used: u64,
    pub max: u64,
}

impl Cap {
    pub fn new(name: &'static str, used: usize, max: usize) -> Self {
        Self {
            name,
            used: used as u64,
            max: max as u64,
        }
    }
}

/// Calls its argument with a state machine, under the lock of the replica.
pub type Reader<'a, T> = &'a dyn Fn(&mut dyn FnMut(&T));

/// Visits all records of a table, and releases the lock after each page. Records that are added or removed meanwhile may be missed.
pub fn visit_in_pages<T, K: Ord + Copy, V>(
    read: Reader<'_, T>,
    table: fn(&T) -> &BTreeMap<K, V>,
    mut visit: impl FnMut(&T, K, &V),
) {
    let mut next = Some(Unbounded);
    while let Some(from) = next.take() {
        read(&mut |state| {
            for (key, record) in table(state).range((from, Unbounded)).take(PAGE_RECORDS) {
                visit(state, *key, record);
                next = Some(Excluded(*key));
            }
        });
    }
}

impl People {
    /// The caps of the store. A cap of each house has the use of the fullest one.
    pub fn caps(read: Reader<'_, Self>) -> Vec<Cap> {
        let mut members: BTreeMap<HouseId, usize> = BTreeMap::new();
        visit_in_pages(
            read,
            |people| &people.members,
            |_, (house, _), member| {
                *members.entry(house).or_default() += usize::from(member.role.is_some());
            },
        );
        let members = members.into_values().max().unwrap_or(0);
        let mut caps = Vec::new();
        read(&mut |people| caps = people.counted_caps(members));
        caps
    }

    #[rustfmt::skip] // one cap a line
    fn counted_caps(&self, members_of_house: usize) -> Vec<Cap> {
        let limits = &self.limits;
        let longest_list = self.standby_lists_in_use().map(|(_, list)| list.len()).max();
        vec![
            Cap::new("people", self.persons.len(), limits.persons),
            Cap::new("sessions", self.sessions.len(), limits.sessions),
            Cap::new("sign_in_codes", self.sign_ins.len(), limits.sign_ins),
            Cap::new("members", self.members.len(), limits.house_members),
            Cap::new("house_members", members_of_house, limits.members_per_house),
            Cap::new("customers", self.customers.len(), limits.customers),
            Cap::new("answers", self.answers.len(), limits.answered_orders),
            Cap::new("invoice_addresses", self.invoice_addresses.len(), limits.invoice_addresses),
            Cap::new("order_files", self.order_files.len(), limits.order_files),
            Cap::new("order_reviews", self.order_reviews.len(), limits.order_reviews),
            Cap::new("waiting_list_entries", self.standby_entries(), limits.standby),
            Cap::new("event_waiting_list", longest_list.unwrap_or(0), limits.standby_per_event),
            Cap::new("wallet_passes", self.wallet_passes.len(), limits.wallet_passes),
            Cap::new("emails", self.mails.len(), limits.mails),
            Cap::new("reminders", self.reminders.len(), limits.reminders),
            Cap::new("announcements", self.letters.len(), limits.letters),
            Cap::new("announcement_emails", self.letter_mails_waiting(), limits.letters_waiting),
        ]
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    #[test]
    fn a_table_is_visited_once_and_in_pages() {
        let table: BTreeMap<usize, ()> = (0..=2 * PAGE_RECORDS).map(|key| (key, ())).collect();
        let (locks, mut seen) = (Cell::new(0), Vec::new());
        let read: Reader<'_, BTreeMap<usize, ()>> = &|look| {
            locks.set(locks.get() + 1);
            look(&table);
        };
        visit_in_pages(read, |table| table, |_, key, ()| seen.push(key));
        assert!(seen.iter().eq(table.keys()));
        assert_eq!(locks.get(), 4, "three pages and an empty one");
    }
}
