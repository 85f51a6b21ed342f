//! The catalogue is the state machine of the `system` group. It holds every event with its rules and the
//! shards of its sections, every node with the groups it has to vote in, the keys of the HTTP API, and the
//! audit log.
//!
//! The catalogue is the source of an event's plan, and each of its shards needs a copy.
//! [`Catalogue::missing_installs`] lists the copies that are absent or outdated until `RecordInstalled`
//! confirms them, so a new leader finds the outstanding work in the state.
//!
//! [`backend`] is the port through which the application uses the replicas of a node.

mod alarm_kind;
pub mod alarms;
pub mod archive;
mod archive_command;
mod archived_event;
mod areas;
mod audit_log;
pub mod backend;
pub mod blobs;
pub mod blocks;
mod capacity;
mod caps;
mod closings;
pub mod codec;
mod commands;
pub mod deliveries;
mod details;
mod document_caps;
mod document_files;
mod documents;
mod doors;
mod drafts;
mod earlier_facts;
mod events;
mod excerpt;
mod expectations;
pub mod feed;
mod houses;
mod idempotency;
pub mod imported;
mod inbox;
mod installations;
mod invariants;
mod keys;
mod lookup;
mod min_version;
mod node_settings;
mod nodes;
mod owner;
pub mod payment_accounts;
mod placement;
mod questions;
mod records;
mod related;
pub mod repairs;
mod resale_watch;
pub mod restores;
mod review;
mod revision;
mod scanners;
pub mod seat_ids;
pub mod settlement_mails;
pub mod slugs;
pub mod subscriptions;
mod tax;
pub mod text;
mod tours;
mod translations;
pub mod version;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cluster::members::Registry;
use cluster::route::Router;
use ledger::{EventId, ShardId, Timestamp};
use probes::planted;

pub use self::areas::{AreaDetails, Day, Tier};
pub use self::audit_log::{AUDIT_RECORDS_MAX, AUDIT_TEXT_BYTES_MAX, Actor, AuditEntry, AuditLog, AuditRecord};
pub use self::capacity::Capacity;
pub use self::closings::{CLOSING_BYTES_MAX, CLOSINGS_PER_HOUSE_MAX, ClosedSum, Closing, Closings};
pub use self::commands::{
    CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection, ChangeDetails, CorrectEvent,
};
pub use self::details::{EventDetails, ProductionId, ReturnDeadline, RoomMessage, TicketType};
pub use self::document_caps::{DocumentCap, DocumentUsage};
pub use self::document_files::{DocumentFile, DocumentFormat};
pub use self::documents::{DOCUMENT_BYTES_MAX, DocumentId, Documents, Piece};
pub use self::doors::{DoorPlan, DoorRefusal, DoorRules};
pub use self::drafts::{DRAFT_BYTES_MAX, DRAFTS_BYTES_MAX, DRAFTS_PER_ORGANIZER_MAX, Draft, DraftId, Drafts};
pub use self::earlier_facts::EarlierFacts;
pub use self::expectations::Expectation;
pub use self::houses::{BankAccount, EarlierLogo, HOUSE_BYTES_MAX, HOUSES_BYTES_MAX, House, Houses};
use self::idempotency::IdempotencyKeys;
pub use self::idempotency::{KEY_BOUND_MS, KeyBinding};
pub use self::inbox::{INBOX_ITEM_BYTES_MAX, InboxItem};
pub use self::keys::{KEY_NAME_BYTES_MAX, KEYS_MAX};
pub use self::lookup::Lookup;
pub use self::node_settings::{AccountMode, AccountSettings, SETTINGS_BYTES_MAX, SettingDigest, SettingsReport};
pub use self::owner::SETUP_ACTOR;
pub use self::questions::{Question, QuestionKind};
pub use self::records::{EventRecord, KeyId, KeyRecord, KeyRole};
pub use self::resale_watch::ResaleWatch;
pub use self::restores::Restore;
pub use self::review::{ReviewRules, ReviewSign, ReviewWeight};
pub use self::scanners::{SCANNERS_MAX, SCANNERS_PER_HOUSE_MAX, SCANNERS_PER_HOUSE_MIN, SCANNERS_PER_MEMBER_MAX};
use self::subscriptions::Subscriptions;
pub use self::tax::{Fee, InvoiceFacts, InvoicedArea, Seller, Tax, TaxRate};
pub use self::tours::{AccessFile, ListKind, MemberCheck, PhaseAccess};
pub use self::translations::{TranslatedText, Translation};

/// Private parts that `app/catalogue/tests/documents.rs` tests on their own. Inline tests would make cargo compile this
/// crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::document_caps::house_bytes_max;
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Catalogue {
    /// Number of ledger shards; 0 until the cluster is initialized.
    pub(crate) shards: u16,
    /// Cluster version; 0 stands for [`version::OLDEST`].
    pub(crate) version: u16,
    pub(crate) origin_cluster_id: Option<u128>,
    pub(crate) restores: Vec<Restore>,
    /// [`Self::awaits_reconciliation`] from [`version::RESTORES`] on.
    pub(crate) is_unreconciled: bool,
    /// See [`Self::is_closed`]. Stored from [`version::RETURNS_HELD`] on.
    pub(crate) holds_returns: bool,
    pub(crate) repairs: repairs::Repairs,
    pub(crate) events: BTreeMap<EventId, Arc<EventRecord>>,
    /// The event version that each shard has confirmed. No entry, or version 0: the shard has none.
    pub(crate) installed: BTreeMap<(EventId, ShardId), u64>,
    /// Ids of deleted events. Shards remove these events, and the ids are never used again.
    pub(crate) deleted: BTreeSet<EventId>,
    /// How many of them each house has deleted since [`version::HOUSE_SHARES`].
    pub(crate) deleted_by_house: BTreeMap<u128, u64>,
    pub(crate) archive: archive::Archive,
    pub(crate) slugs: slugs::SlugIndex,
    /// The slugs that no event has any more, with the house that had each.
    pub(crate) retired_slugs: BTreeMap<String, u128>,
    pub(crate) relations: related::RelationIndex,
    pub(crate) documents: Documents,
    pub(crate) drafts: Drafts,
    pub(crate) houses: Houses,
    pub(crate) closings: Closings,
    pub(crate) subscriptions: Subscriptions,
    pub(crate) inbox: inbox::Inbox,
    pub(crate) registry: Registry,
    /// The latest report of each registered node that has made one.
    pub(crate) node_settings: BTreeMap<u64, Arc<SettingsReport>>,
    pub(crate) payment_accounts: Arc<payment_accounts::PaymentAccounts>,
    pub(crate) expectations: BTreeMap<EventId, Expectation>,
    pub(crate) alarms: alarms::AlarmRecords,
    pub(crate) resale_watches: BTreeMap<EventId, ResaleWatch>,
    pub(crate) settlement_mails: BTreeMap<settlement_mails::SettlementScope, Vec<settlement_mails::Recipient>>,
    pub(crate) keys: BTreeMap<KeyId, KeyRecord>,
    pub(crate) audit_log: AuditLog,
    /// See [`Self::owner`].
    pub(crate) owner: Option<people::HouseId>,
    pub(crate) idempotency_keys: IdempotencyKeys,
    /// The same on every replica, and not part of snapshots.
    pub(crate) capacity: Capacity,
    pub(crate) revision: revision::Revision,
}

impl Catalogue {
    /// A catalogue of the oldest version without events, for trying out commands about nodes on a copy of the registry.
    pub fn with_registry(shards: u16, registry: Registry) -> Self {
        Self {
            shards,
            registry,
            ..Self::default()
        }
    }

    /// Applies a command and, if it is accepted, adds `entry` to the audit log in the same step, so that no
    /// audited change is missing from the log. `entry` is `None` for commands that the cluster issues itself.
    pub fn apply_audited(
        &mut self,
        at: Timestamp,
        entry: Option<&AuditEntry>,
        command: &CatalogueCommand,
    ) -> CatalogueOutcome {
        let outcome = self.apply(command);
        // Replicas of releases without an audit log would otherwise diverge.
        if let (Some(entry), Ok(_)) = (entry, &outcome)
            && self.version() >= version::AUDIT_LOG
            && !planted!(TrailForgets)
        {
            // After a reset of the clock, new records must not take over the wrong time of the last one.
            let at = if self.version() >= ledger::version::CLOCK_RESET {
                at
            } else {
                at.max(self.audit_log.last_at())
            };
            self.keep_owner();
            self.audit_log.append(at, entry, self.capacity.audit_records);
        }
        outcome
    }

    /// Checks that every node can decode `command` at the present cluster version. Call this before
    /// proposing: a replica of an older release stops at a command that it cannot decode.
    ///
    /// # Errors
    /// [`CatalogueRejection::VersionTooLow`] if the cluster version has to be raised first.
    pub fn check_version(&self, command: &CatalogueCommand) -> Result<(), CatalogueRejection> {
        let required = command.min_version();
        let raises = matches!(command, CatalogueCommand::RaiseVersion { .. });
        if required <= self.version() || raises {
            return Ok(());
        }
        Err(CatalogueRejection::VersionTooLow { required })
    }

    pub fn apply(&mut self, command: &CatalogueCommand) -> CatalogueOutcome {
        self.check_version(command)?;
        self.count_revision(command);
        let Some(event) = command.changed_event() else {
            let acceptance = self.decide(command)?;
            if command.changes_reporting_nodes() {
                self.follow_settings();
                self.alarms.drop_removed_nodes(&self.registry);
            }
            return Ok(acceptance);
        };
        self.check_live(event)?;
        let before = self.event(event).cloned();
        let acceptance = self.decide(command)?;
        self.follow_relations(event, before.as_deref());
        self.follow_tour(event, before.as_ref().map(|it| &it.plan));
        let slugs = before.as_ref().map(|it| it.details.slugs.as_slice());
        self.follow_slugs(event, slugs.unwrap_or_default());
        self.retire_slugs(event, before.as_deref());
        Ok(acceptance)
    }

    fn decide(&mut self, command: &CatalogueCommand) -> CatalogueOutcome {
        match command {
            CatalogueCommand::Archive(command) => self.change_archive(command),
            CatalogueCommand::FixShards { shards } => self.fix_shards(*shards),
            CatalogueCommand::CreateEvent(record) => self.create_event(record),
            CatalogueCommand::ChangeRules { event, expected, rules } => self.change_rules(*event, *expected, rules),
            CatalogueCommand::ChangeDetails(change) => self.change_details(change),
            CatalogueCommand::CorrectEvent(correction) => self.correct_event(correction),
            CatalogueCommand::StorePiece(piece) => self.store_piece(piece),
            CatalogueCommand::RegisterDocument { document, file, owner } => {
                self.register_document(*document, file, *owner)
            }
            CatalogueCommand::MoveDocument { document, file } => self.move_document(*document, file),
            CatalogueCommand::DeleteDocument { document } => self.delete_document(*document),
            CatalogueCommand::ReleaseDocument { document, house } => self.release_document(*document, *house),
            CatalogueCommand::BindIdempotencyKey(binding) => self.idempotency_keys.bind(binding, &self.capacity),
            CatalogueCommand::ReleaseIdempotencyKey(binding) => self.idempotency_keys.release(binding),
            CatalogueCommand::SaveDraft { draft, content } => self.save_draft(*draft, content),
            CatalogueCommand::DeleteDraft { draft, revision } => self.delete_draft(*draft, *revision),
            CatalogueCommand::SaveHouse { house, content } => self.save_house(*house, content),
            CatalogueCommand::CloseTill { house, after, closing } => self.close_till(*house, *after, closing),
            CatalogueCommand::CreateSubscription(new) => self.create_subscription(new),
            CatalogueCommand::ChangeSubscription {
                subscription,
                expected,
                settings,
            } => self.change_subscription(*subscription, *expected, settings),
            CatalogueCommand::DeleteSubscription { subscription } => {
                self.subscriptions.remove(subscription);
                subscriptions::UPDATED
            }
            CatalogueCommand::RotateSecret {
                subscription,
                generation,
                at,
            } => self.rotate_secret(*subscription, *generation, *at),
            CatalogueCommand::ReplayFeed {
                subscription,
                request,
                position,
            } => self.replay_feed(*subscription, *request, position),
            CatalogueCommand::QueueMessage { subscription, message } => self.queue_message(*subscription, *message),
            CatalogueCommand::RecordDeliveries { reports } => self.record_deliveries(reports),
            CatalogueCommand::RecordWebhookReported { subscription, revision } => {
                self.record_reported(*subscription, *revision)
            }
            CatalogueCommand::StoreInboxItem(item) => self.store_inbox_item(item),
            CatalogueCommand::RemoveInboxItem { account, id } => {
                self.inbox.remove(account, *id);
                Ok(CatalogueAcceptance::InboxUpdated)
            }
            CatalogueCommand::ReportSettings { node, report } => self.report_settings(*node, report),
            CatalogueCommand::RecordAccountPayment { account } => self.record_account_payment(account),
            CatalogueCommand::ReportAlarms { node, alarms, at } => self.report_alarms(*node, alarms, *at),
            CatalogueCommand::SaveExpectation { event, expectation } => self.save_expectation(*event, *expectation),
            CatalogueCommand::RecordAlarmsMailed { kinds, at } => self.record_alarms_mailed(kinds, *at),
            CatalogueCommand::RecordResaleWatch { event, watch } => self.record_resale_watch(*event, *watch),
            CatalogueCommand::SetSettlementRecipients {
                scope,
                replaces,
                recipients,
            } => self.set_settlement_recipients(*scope, replaces, recipients),
            CatalogueCommand::RecordSettlementMailed {
                scope,
                person,
                morning,
                is_last,
            } => self.record_settlement_mailed(*scope, *person, *morning, *is_last),
            CatalogueCommand::RecordInstalled { event, shard, version } => {
                self.record_installed(*event, *shard, *version)
            }
            CatalogueCommand::DeleteEvent { event, expected } => self.delete_event(*event, *expected),
            CatalogueCommand::AddNode {
                node,
                record,
                shards,
                supports,
            } => self.add_node(*node, record, *shards, *supports),
            CatalogueCommand::ClaimNode {
                node,
                record,
                shards,
                supports,
            } => self.claim_node(*node, record, *shards, *supports),
            CatalogueCommand::SetNodeAddress { node, peer } => self.set_node_address(*node, peer),
            CatalogueCommand::DrainNode { node } => self.drain_node(*node),
            CatalogueCommand::UndrainNode { node } => self.undrain_node(*node),
            CatalogueCommand::RemoveNode { node } => self.remove_node(*node),
            CatalogueCommand::FinishNodeRemoval { node } => self.finish_node_removal(*node),
            CatalogueCommand::SetPlacement {
                expected,
                replication,
                groups,
            } => self.set_placement(*expected, *replication, groups),
            CatalogueCommand::AddShards {
                expected,
                replication,
                groups,
            } => self.add_shards(*expected, *replication, groups),
            CatalogueCommand::FinishNewShards { shards } => self.finish_new_shards(*shards),
            CatalogueCommand::ReleaseReplica { expected, group, node } => {
                self.release_replica(*expected, *group, *node)
            }
            CatalogueCommand::SetOriginCluster { origin_cluster_id } => self.set_origin_cluster(*origin_cluster_id),
            CatalogueCommand::RecordRestore(restore) => self.record_restore(restore),
            CatalogueCommand::HoldReturns { are_held } => {
                self.holds_returns = *are_held;
                Ok(CatalogueAcceptance::AuditEntryAdded)
            }
            CatalogueCommand::EndReconciliation => {
                self.is_unreconciled = false;
                Ok(CatalogueAcceptance::AuditEntryAdded)
            }
            CatalogueCommand::BeginRepair {
                generation,
                restore,
                may_lack_tickets,
                at,
            } => self.begin_repair(generation, restore, may_lack_tickets.then_some(*at)),
            CatalogueCommand::RecordFindings { findings } => self.record_findings(findings),
            CatalogueCommand::EndRepair => {
                self.repairs.is_running = false;
                Ok(CatalogueAcceptance::RepairRecorded)
            }
            CatalogueCommand::RaiseVersion { to } => self.raise_version(*to),
            CatalogueCommand::CreateKey { key, record } => self.create_key(*key, record),
            CatalogueCommand::RevokeKey { key, at } => self.revoke_key(*key, *at),
            CatalogueCommand::RecordScannerContact { key, at } => self.record_contact(*key, *at),
            CatalogueCommand::AddAuditEntry => Ok(CatalogueAcceptance::AuditEntryAdded),
        }
    }

    /// `None` until the cluster is initialized.
    pub fn router(&self) -> Option<Router> {
        Router::new(self.shards)
    }

    /// The cluster version. Commands that need a later one are rejected.
    pub fn version(&self) -> u16 {
        self.version.max(version::OLDEST)
    }

    /// The same catalogue with another cluster version.
    #[must_use]
    pub fn at_version(self, version: u16) -> Self {
        Self { version, ..self }
    }

    /// The same catalogue with other sizes of its stores, for tests.
    #[must_use]
    pub fn with_capacity(self, capacity: Capacity) -> Self {
        Self { capacity, ..self }
    }

    /// Whether a house may grow to this use of a store of `size`.
    fn allows(&self, usage: people::shares::Usage, size: usize) -> bool {
        self.version() < version::HOUSE_SHARES || usage.is_within_share(size)
    }

    /// Id of the cluster under which keys were first derived, if a restore brought this state into the
    /// present cluster. `None` if the state began here.
    pub fn origin_cluster_id(&self) -> Option<u128> {
        self.origin_cluster_id
    }

    pub fn key(&self, key: KeyId) -> Option<&KeyRecord> {
        self.keys.get(&key)
    }

    /// All keys of the HTTP API in the order of their ids, revoked ones included.
    pub fn keys(&self) -> impl Iterator<Item = (KeyId, &KeyRecord)> {
        self.keys.iter().map(|(&key, record)| (key, record))
    }

    pub fn audit_log(&self) -> &AuditLog {
        &self.audit_log
    }

    pub fn registry(&self) -> &Registry {
        &self.registry
    }

    pub fn event(&self, event: EventId) -> Option<&Arc<EventRecord>> {
        self.events.get(&event)
    }

    /// All events in the order of their ids.
    pub fn events(&self) -> impl Iterator<Item = &Arc<EventRecord>> {
        self.events.values()
    }

    /// The same from this id on.
    pub fn events_from(&self, first: EventId) -> impl Iterator<Item = &Arc<EventRecord>> {
        self.events.range(first..).map(|(_, record)| record)
    }

    /// Whether the event existed and was deleted.
    pub fn is_deleted(&self, event: EventId) -> bool {
        self.deleted.contains(&event)
    }

    /// The registry and the founders of generations are cleared because they describe the nodes of the cluster that was
    /// backed up. The placement reconciler registers the nodes of this cluster instead.
    fn set_origin_cluster(&mut self, origin_cluster_id: u128) -> CatalogueOutcome {
        if *self.origin_cluster_id.get_or_insert(origin_cluster_id) != origin_cluster_id {
            return Err(CatalogueRejection::OriginClusterIsFixed);
        }
        self.registry = Registry::default();
        self.repairs.generations.clear();
        Ok(CatalogueAcceptance::OriginClusterSet)
    }

    fn raise_version(&mut self, to: u16) -> CatalogueOutcome {
        if self.version() < version::RESTORES && version::RESTORES <= to {
            self.is_unreconciled = self.audit_log_ends_unreconciled();
        }
        if self.version() < version::RETURNS_HELD && version::RETURNS_HELD <= to {
            self.holds_returns = self.audit_log_ends_held();
        }
        // The shop has been selling since its restore, and an upgrade must not close it.
        if self.version() < version::REFUND_FACTS && version::REFUND_FACTS <= to {
            self.holds_returns = false;
        }
        if self.version() < version::ROLES && version::ROLES <= to {
            self.keep_events_in_all_shards();
        }
        let has_events = !self.events.is_empty() || self.archive.events().next().is_some();
        if has_events && self.version() < version::SHARED_SETTINGS && version::SHARED_SETTINGS <= to {
            Arc::make_mut(&mut self.payment_accounts).has_earlier_payments = true;
        }
        self.version = self.version().max(to);
        let version = self.version;
        Ok(CatalogueAcceptance::VersionRaised { version })
    }

    fn fix_shards(&mut self, shards: u16) -> CatalogueOutcome {
        if self.shards != 0 && self.shards != shards {
            return Err(CatalogueRejection::ShardsAreFixed { shards: self.shards });
        }
        Router::new(shards).ok_or(CatalogueRejection::NoShards)?;
        self.archive.is_default |= self.shards == 0 && self.version() >= version::ARCHIVE;
        self.shards = shards;
        Ok(CatalogueAcceptance::ShardsFixed { shards })
    }
}
