//! Index of the live events by production, tour and title, with which a page finds the events related to one without
//! reading all.
//!
//! The index is derived from the events, so snapshots lack it.

use std::collections::BTreeSet;
use std::sync::Arc;

use ledger::EventId;

use crate::{Catalogue, EventRecord, ProductionId};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relation {
    Production(u128),
    Tour(EventId),
    /// A house and a name. Only events that have not joined the production of another one have this relation.
    Title(u128, Arc<str>),
}

impl Relation {
    fn title(record: &EventRecord) -> Option<Self> {
        let is_own = record.production().0 == record.plan.event.0;
        is_own.then(|| Self::Title(record.organizer, record.name.as_str().into()))
    }

    /// A sale phase is only a member of its tour.
    fn all(record: &EventRecord) -> impl Iterator<Item = Self> + use<> {
        let is_date = !record.plan.is_phase();
        let relations = [
            Some(Self::Tour(record.plan.tour_id())),
            is_date.then(|| Self::Production(record.production().0)),
            Self::title(record).filter(|_| is_date),
        ];
        relations.into_iter().flatten()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RelationIndex(BTreeSet<(Relation, EventId)>);

impl RelationIndex {
    pub(crate) fn add(&mut self, record: &EventRecord) {
        let entries = Relation::all(record).map(|it| (it, record.plan.event));
        self.0.extend(entries);
    }

    pub(crate) fn remove(&mut self, record: &EventRecord) {
        for relation in Relation::all(record) {
            self.0.remove(&(relation, record.plan.event));
        }
    }
}

impl Catalogue {
    /// The live dates of a production, by id.
    pub fn production(&self, id: ProductionId) -> impl Iterator<Item = &Arc<EventRecord>> {
        self.related(Relation::Production(id.0))
    }

    /// The live dates of an event's production, including the event. If it has no other one, the events of its house
    /// that have the same name and have joined no production count as its dates, because series of earlier releases
    /// have nothing else in common.
    pub fn dates_of(&self, record: &EventRecord) -> Vec<Arc<EventRecord>> {
        let dates = Vec::from_iter(self.production(record.production()).cloned());
        let is_alone = dates.iter().all(|it| it.plan.event == record.plan.event);
        match Relation::title(record).filter(|_| is_alone) {
            Some(title) => self.related(title).cloned().collect(),
            None => dates,
        }
    }

    /// In the order of their ids.
    pub(crate) fn related(&self, relation: Relation) -> impl Iterator<Item = &Arc<EventRecord>> {
        let range = (relation.clone(), EventId(0))..=(relation, EventId(u128::MAX));
        let entries = self.relations.0.range(range);
        entries.filter_map(|(_, event)| self.events.get(event))
    }

    /// Updates the index after a change of an event that was `before`.
    pub(crate) fn follow_relations(&mut self, event: EventId, before: Option<&EventRecord>) {
        if let Some(before) = before {
            self.relations.remove(before);
        }
        if let Some(record) = self.events.get(&event) {
            self.relations.add(record);
        }
    }

    /// Builds the index from all events.
    pub(crate) fn relation_index(&self) -> RelationIndex {
        let mut index = RelationIndex::default();
        for record in self.events() {
            index.add(record);
        }
        index
    }

    pub(crate) fn relation_invariants(&self) -> [(&'static str, bool); 1] {
        [(
            "the index of productions, tours and titles follows from the events",
            self.relations == self.relation_index(),
        )]
    }
}
