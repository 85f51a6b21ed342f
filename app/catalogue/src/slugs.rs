//! Slugs: the readable names of events in the paths of their pages, as in `/e/hamlet`.
//!
//! A slug belongs to at most one event of the cluster, live or archived. The index is derived from the events, so
//! snapshots lack it.
//!
//! A slug that its event loses, by a deletion or by becoming unlisted, is *retired*: it stays with the house, so that a
//! printed link does not lead to the event of another organizer.

use std::collections::BTreeMap;
use std::sync::Arc;

use ledger::EventId;
use people::shares::Usage;

use crate::{Catalogue, CatalogueRejection, EventRecord, text, version};

pub const SLUG_BYTES_MAX: usize = 80;

/// The present slug of an event and its former ones.
pub const SLUGS_PER_EVENT_MAX: usize = 20;

/// Of all houses together. Beyond this limit or a house's share of it, a lost slug is available to all.
const RETIRED_SLUGS_MAX: usize = 100_000;

/// Whether a text consists of words of `a` to `z` and digits, joined by single hyphens, and cannot be taken for an id.
pub fn is_slug(name: &str) -> bool {
    let is_letter = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(is_letter);
    name.len() <= SLUG_BYTES_MAX && name.split('-').all(is_word) && text::parse_id(name).is_none()
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SlugIndex(BTreeMap<Arc<str>, EventId>);

impl SlugIndex {
    pub(crate) fn add(&mut self, event: EventId, slugs: &[String]) {
        for slug in slugs {
            self.0.insert(Arc::from(slug.as_str()), event);
        }
    }

    pub(crate) fn remove(&mut self, slugs: &[String]) {
        for slug in slugs {
            self.0.remove(slug.as_str());
        }
    }
}

impl Catalogue {
    /// The live or archived event that has or had this slug.
    pub fn event_of_slug(&self, slug: &str) -> Option<EventId> {
        self.slugs.0.get(slug).copied()
    }

    /// Whether no other event has or had this slug, and no other house has retired it.
    pub fn is_slug_available(&self, slug: &str, event: EventId, house: u128) -> bool {
        self.event_of_slug(slug).is_none_or(|owner| owner == event)
            && self.retired_slugs.get(slug).is_none_or(|it| *it == house)
    }

    /// Updates the retired slugs after a command about a live event. The index must be up to date.
    pub(crate) fn retire_slugs(&mut self, event: EventId, before: Option<&EventRecord>) {
        for slug in self.events.get(&event).iter().flat_map(|it| &it.details.slugs) {
            self.retired_slugs.remove(slug);
        }
        let Some(before) = before.filter(|_| self.version() >= version::SLUGS_RETIRED) else {
            return;
        };
        let house = before.organizer;
        let mut lost = before.details.slugs.clone();
        lost.retain(|slug| self.event_of_slug(slug).is_none());
        if lost.is_empty() {
            return;
        }
        let own = self.retired_slugs.values().filter(|it| **it == house);
        let usage = Usage {
            own: own.count() + lost.len(),
            total: self.retired_slugs.len() + lost.len(),
        };
        if usage.total <= RETIRED_SLUGS_MAX && self.allows(usage, RETIRED_SLUGS_MAX) {
            let retired = lost.into_iter().map(|slug| (slug, house));
            self.retired_slugs.extend(retired);
        }
    }

    /// Checks that an event can have these slugs.
    pub(crate) fn check_slugs(&self, event: EventId, slugs: &[String]) -> Result<(), CatalogueRejection> {
        if slugs.len() > SLUGS_PER_EVENT_MAX || !slugs.iter().all(|slug| is_slug(slug)) {
            return Err(CatalogueRejection::EventInvalid);
        }
        let mut owners = slugs.iter().filter_map(|slug| self.event_of_slug(slug));
        if owners.all(|owner| owner == event) {
            Ok(())
        } else {
            Err(CatalogueRejection::SlugTaken)
        }
    }

    /// Updates the index after a command about a live event that had the slugs `before`.
    pub(crate) fn follow_slugs(&mut self, event: EventId, before: &[String]) {
        self.slugs.remove(before);
        if let Some(record) = self.events.get(&event) {
            self.slugs.add(event, &record.details.slugs);
        }
    }

    /// Builds the index from all events.
    pub(crate) fn slug_index(&self) -> SlugIndex {
        let mut index = SlugIndex::default();
        for (event, slugs) in self.slugs_by_event() {
            index.add(event, slugs);
        }
        index
    }

    pub(crate) fn slug_invariants(&self) -> [(&'static str, bool); 2] {
        let mut events = self.slugs_by_event();
        [
            (
                "the slugs of every event are valid, and no other event has them",
                events.all(|(event, slugs)| self.check_slugs(event, slugs).is_ok()),
            ),
            (
                "the index of slugs follows from the events",
                self.slugs == self.slug_index(),
            ),
        ]
    }

    fn slugs_by_event(&self) -> impl Iterator<Item = (EventId, &[String])> {
        let live = self.events.values();
        let live = live.map(|it| (it.plan.event, it.details.slugs.as_slice()));
        let archived = self.archive.events();
        live.chain(archived.map(|it| (it.event, it.slugs.as_slice())))
    }
}
