//! The people on the standby list of one event, in their order.

use std::collections::{BTreeMap, BTreeSet};

use ledger::{BuyerId, OrderId, SectionNo, Timestamp};

/// The tickets that somebody waits for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StandbyWish {
    pub count: u8,
    /// Whether only seats side by side will do.
    pub is_together: bool,
    /// Whether one of them has to be a wheelchair space.
    pub is_accessible: bool,
    /// Sorted. Empty: all sections.
    pub sections: Vec<SectionNo>,
}

impl StandbyWish {
    pub fn accepts(&self, section: SectionNo) -> bool {
        self.sections.is_empty() || self.sections.contains(&section)
    }

    /// Whether any seats that suit `other` suit this wish as well.
    fn includes(&self, other: &Self) -> bool {
        let sections = if other.sections.is_empty() {
            self.sections.is_empty()
        } else {
            other.sections.iter().all(|section| self.accepts(*section))
        };
        let is_beside = !self.is_together || self.count == 1 || other.is_together;
        let is_usable = !self.is_accessible || other.is_accessible;
        sections && is_beside && is_usable && self.count <= other.count
    }

    fn overlaps(&self, other: &Self) -> bool {
        let mut sections = self.sections.iter();
        self.sections.is_empty() || other.sections.is_empty() || sections.any(|section| other.accepts(*section))
    }
}

/// Seats that are reserved for somebody on the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StandbyOffer {
    /// The order that holds the seats, as soon as the ledger has opened it.
    pub order: OrderId,
    pub until: Timestamp,
    /// Whether the order is open, and its person is told.
    pub is_announced: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StandbyEntry {
    /// The smallest of the list is the next in line.
    pub number: u64,
    pub joined_at: Timestamp,
    pub wish: StandbyWish,
    pub offer: Option<StandbyOffer>,
    /// The person has left, and the order of the offer has to end.
    pub is_leaving: bool,
}

/// What the organizer decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StandbyRules {
    /// How long seats are reserved for somebody, at most.
    pub offer_ms: u64,
    /// How long before the event the list closes.
    pub closes_before_ms: u64,
    /// Nobody can join, and nobody gets an offer. Places are kept.
    pub is_closed: bool,
}

impl Default for StandbyRules {
    fn default() -> Self {
        Self {
            offer_ms: 12 * 3_600_000,
            closes_before_ms: 2 * 3_600_000,
            is_closed: false,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StandbyList {
    pub rules: StandbyRules,
    /// Offers that were announced.
    pub offers: u32,
    /// Tickets that people have bought through the list.
    pub sold: u32,
    /// The number of the next person who joins.
    pub(crate) next: u64,
    entries: BTreeMap<BuyerId, StandbyEntry>,
    /// Those of `entries` who wait for an offer, by wish and number.
    waiting: BTreeMap<StandbyWish, BTreeMap<u64, BuyerId>>,
    /// The others.
    offered: BTreeSet<BuyerId>,
}

impl StandbyList {
    /// A list of a snapshot, before its people are inserted.
    pub(crate) fn without_people(rules: StandbyRules, next: u64, offers: u32, sold: u32) -> Self {
        Self {
            rules,
            offers,
            sold,
            next,
            ..Self::default()
        }
    }

    /// Everybody on the list, in no particular order.
    pub fn entries(&self) -> impl Iterator<Item = (BuyerId, &StandbyEntry)> {
        self.entries.iter().map(|(person, entry)| (*person, entry))
    }

    pub fn entry(&self, person: BuyerId) -> Option<&StandbyEntry> {
        self.entries.get(&person)
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// What people wait for, without those who have an offer, and how many want the same.
    pub fn wishes(&self) -> impl Iterator<Item = (&StandbyWish, usize)> {
        self.waiting.iter().map(|(wish, line)| (wish, line.len()))
    }

    /// People who have an offer, or for whom one is being made.
    pub fn offered(&self) -> impl Iterator<Item = (BuyerId, &StandbyEntry)> {
        let offered = self.offered.iter();
        offered.filter_map(|person| Some((*person, self.entries.get(person)?)))
    }

    /// The first person for each wish, in the order in which they are served. Wheelchair spaces go to people who need
    /// one, if any of them waits, so these come first; no other seats suit them.
    pub fn next_in_line(&self) -> Vec<(BuyerId, &StandbyWish)> {
        let first = self.waiting.iter().filter_map(|(wish, line)| {
            let (number, person) = line.first_key_value()?;
            Some((!wish.is_accessible, *number, *person, wish))
        });
        let mut first: Vec<_> = first.collect();
        first.sort_unstable();
        let first = first.into_iter();
        first.map(|(.., person, wish)| (person, wish)).collect()
    }

    /// The best and the worst place that somebody who waits can have: it depends on which seats become free. Whoever is
    /// served before and takes everything that suits this person comes first in any case; whoever wants other seats too
    /// may.
    pub fn places(&self, person: BuyerId) -> Option<(u32, u32)> {
        let own = self.entries.get(&person)?;
        let before =
            |wish: &StandbyWish, line: &BTreeMap<u64, BuyerId>| match (wish.is_accessible, own.wish.is_accessible) {
                (true, false) => line.len(),
                (false, true) => 0,
                _ => line.range(..own.number).count(),
            };
        let count = |is_meant: &dyn Fn(&StandbyWish) -> bool| {
            let lines = self.waiting.iter().filter(|(wish, _)| is_meant(wish));
            let before = lines.map(|(wish, line)| before(wish, line));
            u32::try_from(before.sum::<usize>()).unwrap_or(u32::MAX)
        };
        let surely = count(&|wish| wish.includes(&own.wish));
        let possibly = count(&|wish| wish.overlaps(&own.wish));
        Some((surely + 1, possibly + 1))
    }

    pub(crate) fn insert(&mut self, person: BuyerId, entry: StandbyEntry) {
        self.remove(person);
        if entry.offer.is_some() {
            self.offered.insert(person);
        } else {
            let line = self.waiting.entry(entry.wish.clone()).or_default();
            line.insert(entry.number, person);
        }
        self.entries.insert(person, entry);
    }

    pub(crate) fn remove(&mut self, person: BuyerId) -> Option<StandbyEntry> {
        let entry = self.entries.remove(&person)?;
        self.offered.remove(&person);
        if let Some(line) = self.waiting.get_mut(&entry.wish) {
            line.remove(&entry.number);
            if line.is_empty() {
                self.waiting.remove(&entry.wish);
            }
        }
        Some(entry)
    }

    /// Removes somebody. If seats are reserved for them, the entry stays until the order has ended.
    pub(crate) fn leave(&mut self, person: BuyerId) {
        if let Some(entry) = self.remove(person)
            && entry.offer.is_some()
        {
            let is_leaving = true;
            self.insert(person, StandbyEntry { is_leaving, ..entry });
        }
    }
}
