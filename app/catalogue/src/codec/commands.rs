use bytes::Bytes;
use prost::Message;
use proto::error::required;
use proto::v1::catalogue_outcome;
use proto::wire::{Wire, cluster_version};
use proto::{DecodeError, numbered, oneof, v1};

use super::nodes::{decode_change, encode_change};
use crate::{AuditEntry, CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection};

oneof! { CatalogueCommand = catalogue_command::Kind {
    FixShards(shards),
    CreateEvent(0),
    ChangeRules { event, expected, rules },
    ChangeDetails(0),
    CorrectEvent(0),
    StorePiece(0),
    RegisterDocument { document, file, owner },
    MoveDocument { document, file },
    DeleteDocument(document),
    ReleaseDocument { document, house },
    BindIdempotencyKey(0),
    ReleaseIdempotencyKey(0),
    DeleteDraft { draft, revision },
    CloseTill { house, after, closing },
    CreateSubscription(0),
    ChangeSubscription { subscription, expected, settings },
    DeleteSubscription(subscription),
    RotateSecret { subscription, generation, at: at_ms },
    ReplayFeed { subscription, request, position },
    QueueMessage { subscription, message },
    RecordDeliveries { reports },
    RecordWebhookReported { subscription, revision },
    StoreInboxItem(0),
    RemoveInboxItem { account, id },
    ReportSettings { node, report },
    RecordAccountPayment(account),
    SaveExpectation { event, expectation },
    ReportAlarms { node, alarms, at: at_ms },
    RecordAlarmsMailed { kinds, at: at_ms },
    RecordResaleWatch { event, watch },
    SetSettlementRecipients { scope, replaces, recipients },
    RecordSettlementMailed { scope, person, morning: morning_ms, is_last },
    RecordInstalled { event, shard, version },
    DeleteEvent { event, expected },
    Archive(0),
    SetNodeAddress { node, peer },
    DrainNode(node),
    UndrainNode(node),
    RemoveNode(node),
    FinishNodeRemoval(node),
    FinishNewShards(shards),
    ReleaseReplica { expected: version, group, node },
    SetOriginCluster(origin_cluster_id),
    RecordRestore(0),
    EndReconciliation {},
    HoldReturns(are_held),
    BeginRepair { generation, restore, may_lack_tickets, at: at_ms },
    RecordFindings { findings },
    EndRepair {},
    RaiseVersion(to),
    RevokeKey { key, at: at_ms },
    RecordScannerContact { key, at: at_ms },
    AddAuditEntry {};
    // The messages of nodes, keys, drafts and houses contain their ids.
    encode {
        Self::SetPlacement { expected, replication, groups } => Kind::SetPlacement(encode_change(*expected, *replication, groups)),
        Self::AddShards { expected, replication, groups } => Kind::AddShards(encode_change(*expected, *replication, groups)),
        Self::AddNode { node, record, shards, supports } => Kind::AddNode(v1::AddNode {
            record: Some(v1::NodeRecord { node: *node, ..record.encode() }),
            shards: shards.encode(),
            supports: cluster_version::encode(supports),
            claim: None,
        }),
        Self::ClaimNode { node, record, shards, supports } => Kind::AddNode(v1::AddNode {
            record: Some(v1::NodeRecord { node: *node, ..record.encode() }),
            shards: 0,
            supports: cluster_version::encode(supports),
            claim: Some(shards.encode()),
        }),
        Self::SaveDraft { draft, content } => Kind::SaveDraft(v1::Draft {
            draft: draft.encode(),
            ..content.encode()
        }),
        Self::SaveHouse { house, content } => Kind::SaveHouse(v1::House {
            house: house.encode(),
            ..content.encode()
        }),
        Self::CreateKey { key, record } => Kind::CreateKey(v1::ApiKey {
            key: key.encode(),
            ..record.encode()
        }),
    }
    decode {
        Kind::SetPlacement(wire) => {
            let (expected, replication, groups) = decode_change(wire)?;
            Self::SetPlacement { expected, replication, groups }
        }
        Kind::AddShards(wire) => {
            let (expected, replication, groups) = decode_change(wire)?;
            Self::AddShards { expected, replication, groups }
        }
        Kind::AddNode(wire) => {
            let record = required(wire.record, "AddNode.record")?;
            let (node, record) = (record.node, Wire::decode(record, "AddNode.record")?);
            let shards = Wire::decode(wire.claim.unwrap_or(wire.shards), "AddNode.shards")?;
            let supports = cluster_version::decode(wire.supports, "AddNode.supports")?;
            match wire.claim {
                Some(_) => Self::ClaimNode { node, record, shards, supports },
                None => Self::AddNode { node, record, shards, supports },
            }
        }
        Kind::SaveDraft(wire) => Self::SaveDraft {
            draft: Wire::decode(wire.draft, "Draft.draft")?,
            content: Wire::decode(wire, "SaveDraft")?,
        },
        Kind::SaveHouse(wire) => Self::SaveHouse {
            house: Wire::decode(wire.house, "House.house")?,
            content: Wire::decode(wire, "SaveHouse")?,
        },
        Kind::CreateKey(wire) => Self::CreateKey {
            key: Wire::decode(wire.key, "ApiKey.key")?,
            record: Wire::decode(wire, "CreateKey")?,
        },
        // See `decode_system_command`.
        Kind::People(_) => return Err(DecodeError::Missing("command")),
    }
}}

oneof! { CatalogueAcceptance = catalogue_outcome::Kind {
    ShardsFixed(shards),
    EventSaved(version),
    InstallRecorded {},
    EventDeleted {},
    ArchiveUpdated(seal),
    PieceStored(through),
    DocumentDeleted {},
    IdempotencyKeyBound(is_new),
    IdempotencyKeyReleased {},
    DraftSaved(revision),
    DraftDeleted {},
    HouseSaved(revision),
    TillClosed(number),
    SubscriptionUpdated {},
    NodeUpdated(node),
    PlacementSet(version),
    OriginClusterSet {},
    VersionRaised(version),
    KeyUpdated(key),
    RepairRecorded {},
    InboxUpdated {},
    SettingsRecorded {},
    AuditEntryAdded {};
    decode { Kind::Rejection(_) => return Err(DecodeError::Missing("receipt")), }
}}

numbered! { CatalogueRejection = CatalogueRejection {
    Malformed = 1,
    ShardsAreFixed { shards: detail } = 2,
    NoShards = 3,
    EventExistsWithDifferentContent = 4,
    EventInvalid = 5,
    EventUnknown = 6,
    VersionConflict { version: detail } = 7,
    EventsMax = 8,
    NodeInvalid = 9,
    NodeIdTaken = 10,
    NodeWasRemoved = 11,
    AddressTaken { node: detail } = 12,
    NodesMax = 13,
    NodeUnknown = 14,
    NotPlaced = 15,
    RepairInvalid = 240,
    TooFewNodes { replication: detail } = 16,
    NodeIsLeaving = 17,
    NotDrained = 18,
    PlacementConflict { version: detail } = 19,
    PlacementInvalid = 20,
    OriginClusterIsFixed = 21,
    VersionTooLow { required: detail } = 22,
    NodeTooOld { version: detail } = 23,
    RoleDiffers = 230,
    ShardsBeingAdded = 231,
    KeyInvalid = 40,
    KeyIdTaken = 41,
    KeysMax = 42,
    KeyUnknown = 43,
    ScannersMax = 150,
    ClosingConflict = 44,
    ClosingsMax = 45,
    ClosingTooLarge = 46,
    DateExists = 247,
    TranslationsMax = 250,
    SlugTaken = 252,
    EventWasDeleted = 50,
    EventOnSale = 51,
    EventArchived = 220,
    EventInTransit = 221,
    EventNotInstalled = 222,
    SealStale = 223,
    EventSeatsMax { max: detail } = 52,
    OrganizerSeatsMax { max: detail } = 53,
    ClusterSeatsMax { max: detail } = 54,
    ClusterSectionsMax { max: detail } = 55,
    HouseShareMax = 160,
    IdempotencyKeyReused = 161,
    DocumentInvalid = 56,
    DocumentsMax = 57,
    DocumentInUse = 58,
    DocumentUnknown = 59,
    DraftUnknown = 60,
    DraftConflict { revision: detail } = 61,
    DraftTooLarge = 62,
    DraftsMax = 63,
    HouseConflict { revision: detail } = 80,
    HouseTooLarge = 81,
    HousesMax = 82,
    SubscriptionUnknown = 170,
    SubscriptionInvalid = 171,
    SubscriptionConflict = 172,
    SubscriptionsMax = 173,
    QueuedMessagesMax = 174,
    InboxMax = 260,
    SettingsInvalid = 270,
}}

/// Encodes a command without an audit entry.
pub fn encode_command(command: &CatalogueCommand) -> Bytes {
    encode_audited(None, command)
}

/// Encodes a command together with the audit entry that has to be recorded with it.
pub fn encode_audited(entry: Option<&AuditEntry>, command: &CatalogueCommand) -> Bytes {
    let command = v1::CatalogueCommand {
        kind: command.encode(),
        by: entry.map(AuditEntry::encode),
    };
    command.encode_to_vec().into()
}

pub fn decode_command(bytes: &[u8]) -> Result<CatalogueCommand, DecodeError> {
    decode_audited(bytes).map(|(_, command)| command)
}

/// Decodes a command and its audit entry, if it has one.
pub fn decode_audited(bytes: &[u8]) -> Result<(Option<AuditEntry>, CatalogueCommand), DecodeError> {
    let wire = v1::CatalogueCommand::decode(bytes)?;
    let entry = Wire::decode(wire.by, "by")?;
    Ok((entry, Wire::decode(wire.kind, "command")?))
}

pub fn encode_outcome(outcome: &CatalogueOutcome) -> Bytes {
    let kind = match outcome {
        Ok(acceptance) => acceptance.encode(),
        Err(rejection) => Some(catalogue_outcome::Kind::Rejection(rejection.encode())),
    };
    v1::CatalogueOutcome { kind }.encode_to_vec().into()
}

pub fn decode_outcome(bytes: &[u8]) -> Result<CatalogueOutcome, DecodeError> {
    match v1::CatalogueOutcome::decode(bytes)?.kind {
        Some(catalogue_outcome::Kind::Rejection(rejection)) => Wire::decode(rejection, "outcome").map(Err),
        acceptance => Wire::decode(acceptance, "outcome").map(Ok),
    }
}
