//! Use of the store's caps, for metrics.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Unbounded};

use crate::owners::Store;
use crate::shares::Usage;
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

    /// The share of a house that uses `own` of a store of `size`, of which all use `total`.
    pub fn share(name: &'static str, Usage { own, total }: Usage, size: usize) -> Self {
        Self::new(name, own, Usage::share(size, total.saturating_sub(own)))
    }
}

/// The tables in which houses have shares, with the names of the total and of the share.
#[rustfmt::skip] // one table a line
const SHARED: [(Store, &str, &str); 13] = [
    (Store::Customers, "customers", "house_customers"),
    (Store::Answers, "answers", "house_answers"),
    (Store::InvoiceAddresses, "invoice_addresses", "house_invoice_addresses"),
    (Store::OrderFiles, "order_files", "house_order_files"),
    (Store::OrderReviews, "order_reviews", "house_order_reviews"),
    (Store::StandbyEntries, "waiting_list_entries", "house_waiting_list_entries"),
    (Store::WalletPasses, "wallet_passes", "house_wallet_passes"),
    (Store::BankRecords, "bank_records", "house_bank_records"),
    (Store::Consents, "news_consents", "house_news_consents"),
    (Store::Mails, "emails", "house_emails"),
    (Store::Reminders, "reminders", "house_reminders"),
    (Store::Letters, "announcements", "house_announcements"),
    (Store::LetterMails, "announcement_emails", "house_announcement_emails"),
];

/// Calls its argument with a state machine, under the lock of the replica.
pub type Reader<'a, T> = &'a dyn Fn(&mut dyn FnMut(&T));

/// Visits all records of a table, and releases the lock after each page. Records that are added or removed meanwhile
/// may be missed.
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
    /// The caps of the store at a cluster version. A cap of each house has the use of the fullest one.
    pub fn caps(read: Reader<'_, Self>, version: u16) -> Vec<Cap> {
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
        read(&mut |people| caps = people.counted_caps(members, version));
        for (store, all, house) in SHARED {
            read(&mut |people| {
                let (total, size) = people.total_and_size(store);
                let own = people.use_by_house(store).into_values().max().unwrap_or(0);
                caps.push(Cap::new(all, total, size));
                caps.push(Cap::share(house, Usage { own, total }, size));
            });
        }
        caps
    }

    #[rustfmt::skip] // one cap a line
    fn counted_caps(&self, members_of_house: usize, version: u16) -> Vec<Cap> {
        let limits = &self.limits;
        let longest_list = self.standby_lists_in_use().map(|(_, list)| list.len()).max();
        vec![
            Cap::new("people", self.persons.len(), limits.persons),
            Cap::new("sessions", self.sessions.len(), limits.sessions),
            Cap::new("sign_in_codes", self.sign_ins.len(), limits.sign_ins_at(version)),
            Cap::new("members", self.members.len(), limits.house_members),
            Cap::new("house_members", members_of_house, limits.members_per_house),
            Cap::new("event_waiting_list", longest_list.unwrap_or(0), limits.standby_per_event),
        ]
    }
}
