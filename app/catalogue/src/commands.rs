//! The catalogue's commands, their acceptances and their rejections. A repeated command with the same content
//! gets the same acceptance.

use cluster::members::{GroupPlacement, NodeRecord};
use ledger::events::{EventRules, SectionPlan};
use ledger::{EventId, ShardId, Timestamp};
use people::HouseId;

use super::deliveries::{FeedPosition, Message, Report};
use super::records::{EventRecord, KeyId, KeyRecord};
use super::subscriptions::{NewSubscription, SUBSCRIPTIONS_PER_HOUSE_MAX, Settings, SubscriptionId};
use super::{Closing, DocumentFile, DocumentId, Draft, DraftId, EventDetails, House, KeyBinding, Piece};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CatalogueCommand {
    /// Initializes the cluster with 1 to 4095 shards.
    FixShards {
        shards: u16,
    },
    CreateEvent(Box<EventRecord>),
    /// Replaces an event's rules if the event is still at version `expected`.
    ChangeRules {
        event: EventId,
        expected: u64,
        rules: Box<EventRules>,
    },
    ChangeDetails(Box<ChangeDetails>),
    CorrectEvent(Box<CorrectEvent>),
    /// Adds a piece of a hall plan or a picture.
    StorePiece(Piece),
    /// Adds a document whose file is stored on a majority of the nodes, or a further owner of it. Has the acceptance of
    /// a last piece.
    RegisterDocument {
        document: DocumentId,
        file: DocumentFile,
        owner: u128,
    },
    /// Drops the bytes of a document from the state, after its file is stored on three nodes. Has the acceptance of a
    /// last piece.
    MoveDocument {
        document: DocumentId,
        file: DocumentFile,
    },
    /// Deletes a hall plan or a picture that no event uses.
    DeleteDocument {
        document: DocumentId,
    },
    /// Ends a house's ownership of a document that the house does not use. The document is deleted unless other houses
    /// own or use it.
    ReleaseDocument {
        document: DocumentId,
        house: HouseId,
    },
    /// Binds an idempotency key to a request, before the request is carried out.
    BindIdempotencyKey(KeyBinding),
    /// Removes the binding of a request that was refused.
    ReleaseIdempotencyKey(KeyBinding),
    /// Stores an event that is not published yet, as a certain revision.
    SaveDraft {
        draft: DraftId,
        content: Box<Draft>,
    },
    /// Deletes a draft if it is still at this revision.
    DeleteDraft {
        draft: DraftId,
        revision: u64,
    },
    /// Stores what a house says about itself, as a certain revision.
    SaveHouse {
        house: HouseId,
        content: Box<House>,
    },
    /// Stores what somebody has counted in their till, if nobody has closed it since the closing `after`, which is 0
    /// for the first.
    CloseTill {
        house: HouseId,
        after: u32,
        closing: Box<Closing>,
    },
    /// Creates a subscription, unless the house has one with this id.
    CreateSubscription(Box<NewSubscription>),
    /// Replaces a subscription's settings if it is still at revision `expected`.
    ChangeSubscription {
        subscription: SubscriptionId,
        expected: u64,
        settings: Box<Settings>,
    },
    DeleteSubscription {
        subscription: SubscriptionId,
    },
    /// Gives a subscription a new secret. `at` is the proposer's time, from which the overlap counts.
    RotateSecret {
        subscription: SubscriptionId,
        generation: u128,
        at: Timestamp,
    },
    /// Sets a subscription's position, unless `request` is that of its latest replay.
    ReplayFeed {
        subscription: SubscriptionId,
        request: u128,
        position: FeedPosition,
    },
    QueueMessage {
        subscription: SubscriptionId,
        message: Message,
    },
    /// Records the progress of several subscriptions.
    RecordDeliveries {
        reports: Vec<Report>,
    },
    /// Records that the admins have an email about a subscription that has stopped. It has no effect on another
    /// revision.
    RecordWebhookReported {
        subscription: SubscriptionId,
        revision: u64,
    },
    /// Stores a payment webhook, unless its account has one with this id.
    StoreInboxItem(crate::InboxItem),
    /// Removes a stored payment webhook, if it exists.
    RemoveInboxItem {
        account: String,
        id: u128,
    },
    /// Replaces a node's report of its shared settings. The payment accounts are adopted once all nodes report the same
    /// ones.
    ReportSettings {
        node: u64,
        report: crate::SettingsReport,
    },
    /// Records that the account with this name in payments has a payment, so that another account cannot replace it
    /// unnoticed.
    RecordAccountPayment {
        account: String,
    },
    /// Replaces the crowd that is expected at an event or a sale phase. Has the acceptance of [`Self::ReportSettings`].
    SaveExpectation {
        event: EventId,
        expectation: crate::Expectation,
    },
    /// Replaces the problems that a node reports. `at` is the proposer's time. Has the acceptance of
    /// [`Self::ReportSettings`].
    ReportAlarms {
        node: u64,
        alarms: Vec<crate::alarms::Alarm>,
        at: Timestamp,
    },
    /// Records an email to the shop's admins about these kinds. Has the acceptance of [`Self::ReportSettings`].
    RecordAlarmsMailed {
        kinds: Vec<crate::alarms::AlarmKind>,
        at: Timestamp,
    },
    /// Replaces the record of an event or a sale phase, but emails stay recorded. Has the acceptance of
    /// [`Self::ReportSettings`].
    RecordResaleWatch {
        event: EventId,
        watch: crate::ResaleWatch,
    },
    /// Replaces the recipients of a settlement's daily email, if they are still `replaces`. Those who stay keep their
    /// progress. Has the acceptance of [`Self::ReportSettings`], as the next one.
    SetSettlementRecipients {
        scope: crate::settlement_mails::SettlementScope,
        replaces: Vec<ledger::BuyerId>,
        recipients: Vec<crate::settlement_mails::Recipient>,
    },
    /// Finishes a recipient's email of a morning. After the last one, the recipient is removed. The morning
    /// [`UNSUBSCRIBED`](crate::settlement_mails::UNSUBSCRIBED) also keeps them from being added again.
    RecordSettlementMailed {
        scope: crate::settlement_mails::SettlementScope,
        person: ledger::BuyerId,
        morning: Timestamp,
        is_last: bool,
    },
    /// Confirms that a shard has this version of an event.
    RecordInstalled {
        event: EventId,
        shard: ShardId,
        version: u64,
    },
    /// Deletes an event whose sale is closed and whose rules are still at version `expected`. The caller has checked
    /// that no shard has orders of it. Every shard then removes it.
    DeleteEvent {
        event: EventId,
        expected: u64,
    },
    /// Moves an event into the archive or back.
    Archive(crate::archive_command::ArchiveCommand),
    /// Registers a node. It votes in no group until the placement includes it.
    /// Repeating the command can add a zone to a node that was registered without one.
    AddNode {
        node: u64,
        record: NodeRecord,
        /// Number of shards in the node's configuration: the cluster's, or from [`ROLES`](crate::version::ROLES) on a
        /// lower one. A shard node sends 0, which releases without roles reject.
        shards: u16,
        /// The newest cluster version that the node's release supports.
        supports: u16,
    },
    /// Registers an empty node like [`Self::AddNode`], but succeeds only once for an id, which proves that the id has
    /// no log anywhere. A member with the same address is removed, and the node gets its place in every group (ADR
    /// 0108).
    ClaimNode {
        node: u64,
        record: NodeRecord,
        shards: u16,
        supports: u16,
    },
    /// Records the address to which a member has moved.
    SetNodeAddress {
        node: u64,
        peer: String,
    },
    /// Takes all votes and leaderships from a node. It keeps its replicas.
    DrainNode {
        node: u64,
    },
    /// Allows a drained node to vote again.
    UndrainNode {
        node: u64,
    },
    /// Starts the removal of a node: it is drained, then its replicas are removed from every group. This
    /// cannot be undone.
    RemoveNode {
        node: u64,
    },
    /// Completes the removal of a node that is in no group any more. Its id is never reused; its address can
    /// be.
    FinishNodeRemoval {
        node: u64,
    },
    /// Replaces the placement if it is still at version `expected`.
    SetPlacement {
        expected: u64,
        /// Voters per group.
        replication: u8,
        /// Every group, the system group included.
        groups: Vec<(u32, GroupPlacement)>,
    },
    /// [`Self::SetPlacement`] with further shards. The desired voters of the system group become their founders.
    AddShards {
        expected: u64,
        replication: u8,
        groups: Vec<(u32, GroupPlacement)>,
    },
    /// Lets events use the shards that are being added, if the last one has this number. Has the acceptance of
    /// [`Self::FixShards`].
    FinishNewShards {
        shards: u16,
    },
    /// Lets a shard node close a replica, if the placement is still at version `expected`. The caller has checked that
    /// the node has left the group.
    ReleaseReplica {
        expected: u64,
        group: u32,
        node: u64,
    },
    /// First command of a restored cluster: keys, payment keys and tickets stay those of the origin cluster.
    /// The registered nodes are deleted, because they belong to the cluster that was backed up.
    SetOriginCluster {
        origin_cluster_id: u128,
    },
    /// Follows [`Self::SetOriginCluster`], and has the same acceptance.
    RecordRestore(crate::Restore),
    /// Allows refunds again after a restore. Has the acceptance of [`Self::AddAuditEntry`].
    EndReconciliation,
    /// Sets [`Catalogue::is_closed`](crate::Catalogue::is_closed).
    HoldReturns {
        are_held: bool,
    },
    /// Starts a new generation of a shard that has lost its voters, and with it a new series of its document numbers.
    BeginRepair {
        generation: crate::repairs::ShardGeneration,
        restore: crate::Restore,
        /// A core node can have issued tickets that the founder's copy lacks. The sales with seats in the shard are
        /// paused.
        may_lack_tickets: bool,
        at: Timestamp,
    },
    /// Lists findings of the running repair, and changes the plans of their events.
    RecordFindings {
        findings: Vec<crate::repairs::Finding>,
    },
    /// All repaired shards sell again.
    EndRepair,
    /// Raises the cluster version (see [`crate::version`]). Releases that do not support it can no longer
    /// join.
    RaiseVersion {
        to: u16,
    },
    CreateKey {
        key: KeyId,
        record: Box<KeyRecord>,
    },
    /// Revokes a key for ever. `at` is the proposer's time.
    RevokeKey {
        key: KeyId,
        at: Timestamp,
    },
    /// Sets [`KeyRecord::last_contact_at`]. `at` is the proposer's time.
    RecordScannerContact {
        key: KeyId,
        at: Timestamp,
    },
    /// Changes nothing except the audit log, for changes that are made outside the catalogue.
    AddAuditEntry,
}

/// Replaces what people read about an event, if the event is still at version `expected`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeDetails {
    pub event: EventId,
    pub expected: u64,
    pub name: String,
    pub venue: String,
    pub details: EventDetails,
    /// Whether people who have tickets get a mail.
    pub is_announced: bool,
}

/// Replaces what people read about an event, its rules, and what
/// [`EventPlan::corrects`](ledger::events::EventPlan::corrects) allows of its sections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CorrectEvent {
    pub change: ChangeDetails,
    /// The number of the latest notice follows from the change.
    pub rules: EventRules,
    pub sections: Vec<SectionPlan>,
}

impl CatalogueCommand {
    /// The event whose record this command creates, changes or deletes.
    pub fn changed_event(&self) -> Option<EventId> {
        match self {
            Self::CreateEvent(record) => Some(record.plan.event),
            Self::ChangeRules { event, .. } | Self::DeleteEvent { event, .. } => Some(*event),
            Self::ChangeDetails(change) => Some(change.event),
            Self::CorrectEvent(correction) => Some(correction.change.event),
            _ => None,
        }
    }

    /// Whether the command can change a node's report of its settings, or the nodes whose reports count.
    pub(crate) fn changes_reporting_nodes(&self) -> bool {
        matches!(
            self,
            Self::ReportSettings { .. }
                | Self::SetPlacement { .. }
                | Self::RemoveNode { .. }
                | Self::FinishNodeRemoval { .. }
                | Self::SetOriginCluster { .. }
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CatalogueAcceptance {
    ShardsFixed {
        shards: u16,
    },
    /// An event was created or changed; `version` is its present version.
    EventSaved {
        version: u64,
    },
    InstallRecorded,
    /// The event is deleted; shards may still have to remove it.
    EventDeleted,
    /// The acceptance of all commands about the archive.
    ArchiveUpdated {
        seal: u64,
    },
    /// The document was received up to this byte, and is complete with the last one.
    PieceStored {
        through: u32,
    },
    DocumentDeleted,
    /// `is_new` is false if the key was bound to the same request before.
    IdempotencyKeyBound {
        is_new: bool,
    },
    IdempotencyKeyReleased,
    DraftSaved {
        revision: u64,
    },
    DraftDeleted,
    HouseSaved {
        revision: u64,
    },
    TillClosed {
        number: u32,
    },
    /// The acceptance of all commands about subscriptions.
    SubscriptionUpdated,
    /// The registry has the requested state of the node.
    NodeUpdated {
        node: u64,
    },
    PlacementSet {
        version: u64,
    },
    OriginClusterSet,
    /// `version` is the present cluster version, which may be later than the requested one.
    VersionRaised {
        version: u16,
    },
    /// The key was created or revoked.
    KeyUpdated {
        key: KeyId,
    },
    AuditEntryAdded,
    RepairRecorded,
    InboxUpdated,
    SettingsRecorded,
}

/// Why a command changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CatalogueRejection {
    #[error("the command could not be decoded")]
    Malformed,
    #[error("the cluster has {shards} shards")]
    ShardsAreFixed { shards: u16 },
    #[error("the cluster is not initialized yet")]
    NoShards,
    #[error("an event with this id exists and has different content")]
    EventExistsWithDifferentContent,
    #[error("the event exceeds a limit, or a section's name or shard is invalid")]
    EventInvalid,
    #[error("the production has this date already")]
    DateExists,
    #[error("another event has or had this slug")]
    SlugTaken,
    #[error(
        "the cluster has no room for more translations of this house; delete outdated ones, or archive past events"
    )]
    TranslationsMax,
    #[error("no such event")]
    EventUnknown,
    /// The rules were changed concurrently. The caller should read them and try again.
    #[error("the event is at version {version}")]
    VersionConflict { version: u64 },
    #[error("too many events")]
    EventsMax,
    #[error("an event with this id was deleted; use a new Idempotency-Key")]
    EventWasDeleted,
    #[error("the event is archived; restore it first")]
    EventArchived,
    #[error("the event is being archived or restored; try again in a moment")]
    EventInTransit,
    #[error("not every shard has the latest change of the event yet; try again in a moment")]
    EventNotInstalled,
    #[error("the event was archived or restored meanwhile")]
    SealStale,
    #[error("the event's sale is not closed")]
    EventOnSale,
    #[error("an event may have {max} numbered seats")]
    EventSeatsMax { max: u64 },
    #[error("all events of an organizer may have {max} numbered seats together")]
    OrganizerSeatsMax { max: u64 },
    #[error("all events of the cluster may have {max} numbered seats together")]
    ClusterSeatsMax { max: u64 },
    #[error("all events of the cluster may have {max} sections together")]
    ClusterSectionsMax { max: u64 },
    #[error("this house has used its share of the cluster's events or sections; archive past events")]
    HouseShareMax,
    #[error("this Idempotency-Key was used for another request; use a new one")]
    IdempotencyKeyReused,
    #[error("the document has another hash or size than announced")]
    DocumentInvalid,
    #[error("the cluster stores too many hall plans and pictures; delete some")]
    DocumentsMax,
    #[error("an event uses this document")]
    DocumentInUse,
    #[error("no such hall plan or picture")]
    DocumentUnknown,
    #[error("no such draft; it may have been published or deleted")]
    DraftUnknown,
    /// The draft was changed concurrently. The caller should read it and try again.
    #[error("the draft is at revision {revision}")]
    DraftConflict { revision: u64 },
    #[error("a draft may have {} kB", super::DRAFT_BYTES_MAX >> 10)]
    DraftTooLarge,
    #[error("too many drafts; publish or delete some")]
    DraftsMax,
    /// The house was changed concurrently. The caller should read it and try again.
    #[error("the house is at revision {revision}")]
    HouseConflict { revision: u64 },
    #[error("all texts of a house may have {} kB together", super::HOUSE_BYTES_MAX >> 10)]
    HouseTooLarge,
    #[error("the cluster stores too many texts of houses")]
    HousesMax,
    /// The caller should read the closings and count again.
    #[error("this till was closed at the same time")]
    ClosingConflict,
    #[error("a house can have {} closings", super::CLOSINGS_PER_HOUSE_MAX)]
    ClosingsMax,
    #[error("a closing has too long a remark")]
    ClosingTooLarge,
    #[error("no such webhook")]
    SubscriptionUnknown,
    #[error("the webhook exceeds a limit, or its cursor does not fit the cluster")]
    SubscriptionInvalid,
    #[error("the webhook was changed at the same time; try again")]
    SubscriptionConflict,
    #[error("a house can have {SUBSCRIPTIONS_PER_HOUSE_MAX} webhooks, and fewer when the cluster has many; delete one")]
    SubscriptionsMax,
    #[error("too many messages of this webhook wait to be sent; try again later")]
    QueuedMessagesMax,
    #[error("the inbox of payment webhooks has no room for this one")]
    InboxMax,
    #[error("the settings list too many payment accounts and houses, or an unknown account")]
    SettingsInvalid,
    #[error("the state originates from another cluster")]
    OriginClusterIsFixed,
    #[error("a node needs an id above 0, an address host:port and a short zone")]
    NodeInvalid,
    #[error(
        "another node has this id; draw one that was never used, or run `usher cluster set-address` if that node has moved"
    )]
    NodeIdTaken,
    #[error("a node with this id was removed, and ids are never reused; draw a new one")]
    NodeWasRemoved,
    #[error("node {node} has this address; use another one, or take its place with `usher start --replace`")]
    AddressTaken { node: u64 },
    #[error("the node is registered with another role, which never changes; add a node with a new id")]
    RoleDiffers,
    #[error("shards are being added; wait until `usher cluster members` shows no remaining steps")]
    ShardsBeingAdded,
    #[error("too many nodes")]
    NodesMax,
    #[error("no such node")]
    NodeUnknown,
    /// The placement reconciler has not registered the members yet.
    #[error("the cluster has not placed its groups yet; try again in a moment")]
    NotPlaced,
    #[error("another repair of the shard has begun, or the repair exceeds a limit")]
    RepairInvalid,
    #[error(
        "each group has {replication} voters, and too few nodes would remain; \
         add a node first, or rebalance with fewer replicas. To replace a node on its own host, run `usher start --replace` there"
    )]
    TooFewNodes { replication: u64 },
    #[error("the node is being removed, which is final; add another one with a new id")]
    NodeIsLeaving,
    /// The placement still includes the node, or its removal was not requested.
    #[error("the node is still part of the placement; remove it and wait until it is drained")]
    NotDrained,
    /// The placement was changed concurrently. The caller should compute a new one.
    #[error("the placement is at version {version}")]
    PlacementConflict { version: u64 },
    #[error("a key needs a name of 1 to 64 bytes and an expiry in the future")]
    KeyInvalid,
    #[error("another key has this id; draw a new one")]
    KeyIdTaken,
    #[error("too many keys; revoke some that are not in use")]
    KeysMax,
    #[error("too many scanners; each counts until its event is over, also after a revocation")]
    ScannersMax,
    #[error("no such key; `usher key list` shows all keys")]
    KeyUnknown,
    #[error("the placement is incomplete, has the wrong number of voters, or names a node that may not vote")]
    PlacementInvalid,
    #[error(
        "this needs cluster version {required}: initialize a new cluster (usher init), or upgrade every node and then raise the \
         version (usher cluster upgrade --finish)"
    )]
    VersionTooLow { required: u16 },
    #[error("the cluster is at version {version}, which the node's release does not support; install a newer one")]
    NodeTooOld { version: u16 },
}

pub type CatalogueOutcome = Result<CatalogueAcceptance, CatalogueRejection>;
