//! In-memory index of decrypted names and email addresses, for the order search.
//!
//! Nothing of it is stored. A search brings it up to date first, at most every two seconds. With 100,000 people and
//! more that takes too long for search-as-you-type, and happens after the answer. The words of all people are one text,
//! which is searched as a whole. The index is dropped after a period without searches.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use base::name_search::{Match, NameSearch, searchable};
use bytes::Bytes;
use ledger::BuyerId;
use tokio::time::Instant;

const CURRENT_FOR: Duration = Duration::from_secs(2);

/// A search does not wait longer than this until the index is up to date.
const QUICK: Duration = Duration::from_millis(30);

/// Between two updates of the index, at least so many times as long as one takes.
const PAUSES: u32 = 50;

/// Maximum number of people that a search finds. A query that matches more, such as a common domain, has to be refined
/// anyway.
const FOUND_MAX: usize = 20_000;

const FORGOTTEN_AFTER: Duration = Duration::from_secs(10 * 60);

#[derive(Default)]
pub struct PeopleIndex {
    index: Mutex<Index>,
    /// Held while it is brought up to date.
    updating: Mutex<()>,
    /// Whether a task waits to forget it.
    is_watched: AtomicBool,
}

#[derive(Default)]
struct Everybody {
    /// By id.
    people: Vec<IndexedPerson>,
    /// The [`searchable`] words of each person.
    words: String,
}

#[derive(Default)]
struct Index {
    people: Arc<Everybody>,
    updated_at: Option<Instant>,
    /// How long that took.
    took: Duration,
}

struct IndexedPerson {
    id: BuyerId,
    stored: Stored,
    /// The range in [`Everybody::words`] with the words of the name, the email addresses and the names on tickets.
    words: Range<usize>,
}

/// A person's data as it is in the people's store. A change replaces it.
#[derive(PartialEq, Eq)]
pub struct Stored {
    /// The person's own profile and those that box offices have entered, encrypted.
    pub profiles: Vec<Bytes>,
    /// The person's answers for tickets, encrypted.
    pub answers: Vec<Bytes>,
    /// Other addresses for the mails about their orders, encrypted.
    pub mail_to: Vec<Bytes>,
}

/// Where the index gets its content from.
pub trait Source {
    /// Some people after this one, in the order of their ids. Empty after the last one.
    fn people_after(&self, after: Option<BuyerId>) -> Vec<(BuyerId, Stored)>;
    /// Name and addresses of a person, and the names on their tickets, as far as they can be decrypted.
    fn open(&self, stored: &Stored) -> Vec<String>;
}

impl PeopleIndex {
    /// People who match by their name, their address or a name on their tickets. Takes a while the first time.
    /// A large index stays outdated until [`PeopleIndex::update_unless_running`] is called.
    #[doc(hidden)]
    pub fn find(&self, source: &impl Source, wanted: &NameSearch) -> BTreeMap<BuyerId, Match> {
        if self.is_outdated() && self.lock().is_quick() {
            let _updating = self.updating.lock().unwrap_or_else(PoisonError::into_inner);
            self.update(source);
        }
        let everybody = self.lock().people.clone();
        everybody.find(wanted)
    }

    pub(super) fn is_outdated(&self) -> bool {
        !self.lock().is_current()
    }

    /// Makes the next search update the index, so that a test need not wait.
    #[doc(hidden)]
    pub fn mark_outdated(&self) {
        self.lock().updated_at = None;
    }

    /// Returns at once while another thread does it.
    pub(super) fn update_unless_running(&self, source: &impl Source) {
        if let Ok(_updating) = self.updating.try_lock() {
            self.update(source);
        }
    }

    /// Reads who is new or has changed. The caller holds `updating`.
    fn update(&self, source: &impl Source) {
        // Another search may have done it meanwhile.
        if !self.is_outdated() {
            return;
        }
        let before = self.lock().people.clone();
        let begun = Instant::now();
        let mut people = Everybody::default();
        let mut earlier = before.people.iter().peekable();
        loop {
            let part = source.people_after(people.people.last().map(|last| last.id));
            if part.is_empty() {
                break;
            }
            for (id, stored) in part {
                while earlier.next_if(|known| known.id < id).is_some() {}
                let start = people.words.len();
                match earlier.next_if(|known| known.id == id && known.stored == stored) {
                    Some(known) => people.words += &before.words[known.words.clone()],
                    None => people.words += &searchable(source.open(&stored)),
                }
                let words = start..people.words.len();
                people.people.push(IndexedPerson { id, stored, words });
            }
        }
        *self.lock() = Index {
            people: Arc::new(people),
            updated_at: Some(Instant::now()),
            took: begun.elapsed(),
        };
    }

    /// Frees the memory after a period without searches.
    pub(super) fn forget_when_unused(self: &Arc<Self>) {
        if self.is_watched.swap(true, Ordering::Relaxed) {
            return;
        }
        let index = self.clone();
        tokio::spawn(async move {
            loop {
                tokio::time::sleep(FORGOTTEN_AFTER).await;
                let mut known = index.lock();
                if !known.is_younger_than(FORGOTTEN_AFTER) {
                    *known = Index::default();
                    index.is_watched.store(false, Ordering::Relaxed);
                    return;
                }
            }
        });
    }

    fn lock(&self) -> MutexGuard<'_, Index> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Index {
    /// Whether a search can wait until it is up to date.
    fn is_quick(&self) -> bool {
        self.updated_at.is_none() || self.took <= QUICK
    }

    /// Keeping it up to date takes a small part of a core's time, however many people there are.
    fn is_current(&self) -> bool {
        self.is_younger_than(CURRENT_FOR.max(self.took * PAUSES))
    }

    fn is_younger_than(&self, age: Duration) -> bool {
        self.updated_at.is_some_and(|updated_at| updated_at.elapsed() < age)
    }
}

impl Everybody {
    fn find(&self, wanted: &NameSearch) -> BTreeMap<BuyerId, Match> {
        let mut found = BTreeMap::new();
        for needle in wanted.needles() {
            let (mut from, mut left) = (0, self.people.as_slice());
            while found.len() < FOUND_MAX
                && let Some(at) = self.words[from..].find(needle)
            {
                left = &left[left.partition_point(|known| known.words.end <= from + at)..];
                let known = &left[0];
                if let Some(quality) = wanted.best_match(&self.words[known.words.clone()]) {
                    found.insert(known.id, quality);
                }
                from = known.words.end;
            }
        }
        found
    }
}
