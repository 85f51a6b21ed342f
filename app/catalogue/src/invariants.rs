//! Invariants of the catalogue: conditions that hold after every command, in a catalogue that began at cluster version
//! 4 or later.

use cluster::SYSTEM_GROUP;
use cluster::members::NODES_MAX;
use ledger::limits::SEATS_PER_CLUSTER_MAX;

use super::events::{is_valid, numbered_seats};
use super::subscriptions::{PREVIOUS_SECRETS_MAX, QUEUED_MAX, SUBSCRIPTIONS_PER_HOUSE_MAX};
use super::{Catalogue, DocumentId};

/// A condition in words, and whether it holds.
type Condition = (&'static str, bool);

impl Catalogue {
    /// The invariants that do not hold. This reads the whole state.
    pub fn violated_invariants(&self) -> Vec<&'static str> {
        let conditions = self.event_invariants().into_iter();
        let conditions = conditions
            .chain(self.archive_invariants())
            .chain(self.slug_invariants())
            .chain(self.relation_invariants())
            .chain(self.store_invariants())
            .chain(self.subscription_invariants())
            .chain(self.node_invariants());
        let violated = conditions.filter(|(_, holds)| !holds);
        violated.map(|(condition, _)| condition).collect()
    }

    fn event_invariants(&self) -> [Condition; 10] {
        // Restored events may exceed the capacity.
        let is_new = |event| self.archive.restored_at(event).is_none();
        let new = || self.events().filter(|record| is_new(record.plan.event));
        let sections: usize = new().map(|event| event.plan.sections.len()).sum();
        let seats: u64 = new().map(|event| numbered_seats(event)).sum();
        let translations: usize = new().map(|event| event.details.translation_bytes()).sum();
        let deleted_by_houses: u64 = self.deleted_by_house.values().sum();
        [
            (
                "every section of an event has its own name and an existing shard, and the seats of named blocks are blocked",
                self.events()
                    .all(|event| self.router().is_some_and(|router| is_valid(event, router))),
            ),
            (
                "the documents of every event exist",
                self.events().all(|event| self.has_documents(&event.details)),
            ),
            (
                "no event is both present and deleted",
                self.events.keys().all(|event| !self.is_deleted(*event)),
            ),
            (
                "only present events are recorded as installed",
                self.installed().all(|(event, ..)| self.event(event).is_some()),
            ),
            (
                "only present events have an expected crowd",
                (self.expectations.keys()).all(|event| self.event(*event).is_some()),
            ),
            (
                "only present events and tours have recipients of their settlement",
                (self.settlement_mails.iter()).all(|(scope, all)| self.is_live_scope(*scope) && !all.is_empty()),
            ),
            (
                "only present events are watched for resellers",
                (self.resale_watches.keys()).all(|event| self.event(*event).is_some()),
            ),
            (
                "events, sections, seats and translations are within the capacity",
                new().count() <= self.capacity.events
                    && sections <= self.capacity.sections
                    && translations <= self.capacity.translation_bytes
                    && seats <= SEATS_PER_CLUSTER_MAX,
            ),
            (
                "deleted events are within the capacity",
                self.deleted.len() <= self.capacity.deleted_events,
            ),
            (
                "houses have deleted no more events than are deleted",
                deleted_by_houses <= self.deleted.len() as u64,
            ),
        ]
    }

    fn store_invariants(&self) -> [Condition; 12] {
        let (capacity, documents) = (&self.capacity, &self.documents);
        let usage = self.document_usage();
        let caps = [usage.count, usage.bytes, usage.memory_bytes];
        let all = documents.complete.keys().chain(documents.files.keys());
        let mut unarchived: Vec<_> = all.filter(|id| !self.archive.uses(**id)).collect();
        unarchived.sort_unstable();
        let draft_bytes: usize = self.drafts.values().map(|draft| draft.body.len()).sum();
        let house_bytes: usize = self.houses.values().map(|house| house.bytes()).sum();
        let mut logos = self.houses.values().flat_map(|house| house.logos());
        let records = || self.audit_log.records();
        [
            (
                "the id of every document is its hash",
                documents.iter().all(|(id, bytes)| DocumentId::of(bytes) == id),
            ),
            (
                "only stored documents have owners",
                documents.owned().all(|id| documents.contains(id)),
            ),
            (
                "each document is in the state or a file, and is indexed unless an archived event uses it",
                documents.unarchived.iter().eq(unarchived),
            ),
            (
                "documents are within the capacity, unless some may have returned from the archive",
                self.archive.generation() > 0 || caps.iter().all(|cap| cap.used <= cap.max),
            ),
            (
                "the logo of every house exists",
                logos.all(|logo| documents.contains(logo)),
            ),
            (
                "drafts and texts of houses are within the capacity",
                draft_bytes <= capacity.draft_bytes && house_bytes <= capacity.house_bytes,
            ),
            (
                "the inbox is within its capacity",
                self.inbox.usage().total <= capacity.inbox_items,
            ),
            (
                "only registered nodes have reported settings, and no two payment accounts have the same name",
                self.node_settings
                    .keys()
                    .all(|node| self.registry.node(*node).is_some())
                    && self
                        .payment_accounts
                        .iter()
                        .all(|it| self.payment_accounts.get(&it.name) == Some(it)),
            ),
            (
                "only registered nodes report problems, and exactly these problems last",
                self.alarms.is_consistent(&self.registry),
            ),
            (
                "the closings of a house are numbered from 1 without gaps",
                self.closings.keys().all(|&(house, number)| {
                    number == 1 || self.closings.contains_key(&(house, number.wrapping_sub(1)))
                }),
            ),
            (
                "audit records are within the capacity, and numbered without gaps",
                records().count() <= capacity.audit_records
                    && records()
                        .zip(records().skip(1))
                        .all(|(one, next)| one.number + 1 == next.number),
            ),
            (
                "idempotency keys are within the capacity",
                self.idempotency_keys.is_within(capacity),
            ),
        ]
    }

    fn subscription_invariants(&self) -> [Condition; 2] {
        let all = || self.subscriptions.values();
        [
            (
                "subscriptions are within the capacity, and within the limit of their house",
                all().count() <= self.capacity.subscriptions
                    && all().all(|one| self.subscriptions_of(one.house) <= SUBSCRIPTIONS_PER_HOUSE_MAX),
            ),
            (
                "the settings, secrets, queue and log of every subscription are within their limits",
                all().all(|one| {
                    one.settings.is_valid()
                        && one.previous_secrets.len() <= PREVIOUS_SECRETS_MAX
                        && one.queued.len() <= QUEUED_MAX
                        && one.has_bounded_log()
                }),
            ),
        ]
    }

    fn node_invariants(&self) -> [Condition; 5] {
        let (registry, placement) = (&self.registry, &self.registry.placement);
        let shards = u32::from(self.shards);
        let mut voters = placement.groups.values().flat_map(|group| &group.voters);
        [
            (
                "nodes are within the limit, and none was removed",
                registry.nodes.len() <= NODES_MAX && registry.nodes.keys().all(|node| !registry.removed.contains(node)),
            ),
            (
                "every voter is a registered node",
                voters.all(|voter| registry.nodes.contains_key(voter)),
            ),
            (
                "enough core nodes remain for every group",
                registry.candidates(SYSTEM_GROUP).len() >= usize::from(placement.replication),
            ),
            (
                "only shard nodes retire, from shards in which they are no desired voters",
                (placement.retiring.iter()).all(|(group, node)| !registry.belongs_to(*node, *group)),
            ),
            (
                "the placement has the usable shards, and behind them those that are being added",
                match &placement.new_shards {
                    Some(new) => new.first == shards + 1 && new.first <= placement.last_group(),
                    None => placement.version == 0 || placement.last_group() == shards,
                },
            ),
        ]
    }
}
