//! Excerpts of the catalogue: the parts that a front node needs to sell an event (ADR 0100).
//!
//! An excerpt is a catalogue itself, so that it is encoded and read like one.

use std::collections::BTreeSet;
use std::sync::Arc;

use ledger::EventId;
use people::HouseId;

use crate::{Catalogue, DocumentId, EventRecord};

impl Catalogue {
    /// The number of shards, the cluster version, the nodes, the restores, whether the shop is closed, and the payment
    /// accounts if the pages depend on them.
    #[must_use]
    pub fn cluster_excerpt(&self) -> Self {
        Self {
            shards: self.shards,
            version: self.version,
            registry: self.registry.clone(),
            restores: self.restores.clone(),
            holds_returns: self.is_closed(),
            payment_accounts: if self.payment_accounts.concerns_pages() {
                self.payment_accounts.clone()
            } else {
                Arc::default()
            },
            ..Self::default()
        }
    }

    /// A live event with its house and the descriptions of their pictures. See [`Self::add_plan`] for its hall plan.
    pub fn event_excerpt(&self, event: EventId) -> Option<Self> {
        let record = self.event(event)?;
        let mut excerpt = Self::default();
        excerpt.events.insert(event, record.clone());
        excerpt.slugs.add(event, &record.details.slugs);
        excerpt.relations.add(record);
        let house = HouseId(record.organizer);
        if let Some(content) = self.house(house) {
            excerpt.houses.insert(house, content.clone());
        }
        for id in self.pictures_of(record) {
            let documents = &mut excerpt.documents;
            let bytes = self.documents.get(id).map(|bytes| (id, bytes.clone()));
            documents.complete.extend(bytes);
            let file = self.documents.file(id).map(|file| (id, file.clone()));
            documents.files.extend(file);
        }
        Some(excerpt)
    }

    /// Adds the bytes of a hall plan to an excerpt.
    pub fn add_plan(&mut self, id: DocumentId, plan: &[u8]) {
        self.documents.complete.insert(id, Arc::from(plan));
    }

    /// Replaces what [`Self::cluster_excerpt`] contains.
    pub fn adopt_cluster(&mut self, excerpt: Self) {
        (self.shards, self.version) = (excerpt.shards, excerpt.version);
        (self.registry, self.restores) = (excerpt.registry, excerpt.restores);
        self.holds_returns = excerpt.holds_returns;
        self.payment_accounts = excerpt.payment_accounts;
    }

    /// Adds or replaces what [`Self::event_excerpt`] contains.
    pub fn adopt_event(&mut self, excerpt: Self) {
        for (event, record) in excerpt.events {
            let before = self.events.insert(event, record);
            self.follow_relations(event, before.as_deref());
            let slugs = before.as_ref().map(|it| it.details.slugs.as_slice());
            self.follow_slugs(event, slugs.unwrap_or_default());
        }
        self.houses.extend(excerpt.houses);
        self.documents.complete.extend(excerpt.documents.complete);
        self.documents.files.extend(excerpt.documents.files);
    }

    /// Removes the adopted events that are not `kept`, and whatever no remaining event refers to.
    pub fn retain_adopted(&mut self, kept: impl Fn(EventId) -> bool) {
        self.events.retain(|event, _| kept(*event));
        self.slugs = self.slug_index();
        self.relations = self.relation_index();
        let houses: BTreeSet<_> = self.events().map(|it| HouseId(it.organizer)).collect();
        let used = |record: &Arc<EventRecord>| self.pictures_of(record).chain(record.details.chart);
        let used: BTreeSet<DocumentId> = self.events().flat_map(used).collect();
        self.houses.retain(|house, _| houses.contains(house));
        self.documents.complete.retain(|id, _| used.contains(id));
        self.documents.files.retain(|id, _| used.contains(id));
    }

    fn pictures_of(&self, record: &EventRecord) -> impl Iterator<Item = DocumentId> + use<> {
        let house = self.house(HouseId(record.organizer));
        let logo = house.and_then(|house| house.logo);
        record.details.picture.into_iter().chain(logo)
    }
}
