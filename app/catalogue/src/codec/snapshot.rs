//! Snapshots of the catalogue. State that older releases did not have is left out while it is empty, so that
//! their replicas can restore the snapshot and write identical ones.

use std::sync::Arc;

use bytes::Bytes;
use cluster::members::Registry;
use prost::Message;
use proto::error::required;
use proto::v1::catalogue_part::Kind;
use proto::wire::Wire;
use proto::{DecodeError, v1};

use super::nodes::{decode_placement, encode_placement};
use crate::alarms::{AlarmRecords, Episode};
use crate::archive::ArchivedEvent;
use crate::payment_accounts::PaymentAccounts;
use crate::repairs::{Repairs, ShardGeneration};
use crate::subscriptions::Subscription;
use crate::{Catalogue, Closing, Documents, Draft, EventRecord, House, KeyBinding, Piece, SettingsReport, version};

/// The catalogue as a list of encoded snapshot parts.
pub fn save(catalogue: &Catalogue) -> Vec<Bytes> {
    parts(catalogue).collect()
}

/// The parts of [`save`], each encoded when it is requested.
pub fn parts(catalogue: &Catalogue) -> impl Iterator<Item = Bytes> + Send + '_ {
    // The digest is a hash of the snapshot. Without `..`, a new field cannot be left out of either by accident.
    let Catalogue {
        shards,
        origin_cluster_id,
        restores,
        is_unreconciled,
        holds_returns,
        repairs:
            Repairs {
                generations,
                is_running,
                findings,
                paused,
            },
        deleted,
        deleted_by_house,
        retired_slugs,
        archive,
        documents,
        drafts,
        houses,
        closings,
        subscriptions,
        inbox,
        node_settings,
        payment_accounts,
        alarms: AlarmRecords {
            reports: alarms,
            episodes,
        },
        expectations,
        resale_watches,
        settlement_mails,
        registry: Registry {
            nodes,
            removed,
            placement,
        },
        audit_log,
        owner,
        idempotency_keys,
        // Saved through their accessors.
        version: _,
        events: _,
        installed: _,
        keys: _,
        // Derived from the events.
        slugs: _,
        relations: _,
        // Configuration.
        capacity: _,
        revision: _,
    } = catalogue;
    let version = catalogue.version();
    let version = (version > version::OLDEST).then(|| Kind::Version(version.into()));
    let origin = origin_cluster_id.as_ref();
    let origin = origin.map(|cluster| Kind::OriginCluster(cluster.encode()));
    let installed = catalogue.installed().map(|(event, shard, version)| {
        Kind::Installed(v1::RecordInstalled {
            event: event.encode(),
            shard: shard.encode(),
            version,
        })
    });
    let placement = (placement.version > 0).then(|| Kind::Placement(encode_placement(placement)));
    let events = catalogue.events();
    let keys = catalogue.keys();
    let audit_log = audit_log.records();
    let deleted = deleted.iter();
    let drafts = drafts.iter().map(|(id, draft)| {
        Kind::Draft(v1::Draft {
            draft: id.encode(),
            ..draft.encode()
        })
    });
    let houses = houses.iter().map(|(id, house)| {
        Kind::House(v1::House {
            house: id.encode(),
            ..house.encode()
        })
    });
    let closings = closings.iter();
    let closings = closings.map(|((house, number), closing)| {
        Kind::Closing(v1::Closing {
            house: house.encode(),
            number: *number,
            ..closing.encode()
        })
    });
    let deletions = deleted_by_house.iter().map(|(house, count)| {
        Kind::Deletions(v1::Deletions {
            house: house.encode(),
            count: *count,
        })
    });
    let retired_slugs = retired_slugs.iter().map(|(slug, house)| {
        Kind::RetiredSlug(v1::RetiredSlug {
            slug: slug.clone(),
            house: house.encode(),
        })
    });
    let bindings = idempotency_keys.iter();
    let subscriptions = subscriptions.values();
    let files = documents.files().map(|(document, file)| {
        Kind::StoredDocument(v1::StoredDocument {
            document: document.encode(),
            file: file.encode(),
            owners: documents.owners(document).collect::<Vec<_>>().encode(),
        })
    });
    let reports = node_settings.iter().map(|(&node, report)| {
        let report = report.encode();
        Kind::NodeSettings(v1::NodeSettings { node, report })
    });
    let alarms = alarms.iter().map(|(&node, alarms)| {
        Kind::NodeAlarms(v1::NodeAlarms {
            node,
            alarms: alarms.encode(),
            at_ms: 0,
        })
    });
    let expectations = expectations.iter().map(|(event, expectation)| {
        Kind::Expectation(v1::ExpectedCrowd {
            event: event.encode(),
            expectation: expectation.encode(),
        })
    });
    let watches = resale_watches.iter().map(|(event, watch)| {
        Kind::ResaleWatch(v1::WatchedEvent {
            event: event.encode(),
            watch: watch.encode(),
        })
    });
    let settlement_mails = settlement_mails.iter().map(|(scope, recipients)| {
        Kind::SettlementRecipients(v1::SettlementRecipients {
            scope: scope.encode(),
            replaces: Vec::new(),
            recipients: recipients.encode(),
        })
    });
    let accounts = Some(payment_accounts).filter(|it| ***it != PaymentAccounts::default());
    // Before the events, live and archived, which refer to documents.
    let pieces = pieces(documents);
    std::iter::once(Kind::Shards((*shards).into()))
        .chain(version)
        .chain(origin)
        .chain(pieces.map(|piece| Kind::Piece(piece.encode())))
        .chain(files)
        .chain(events.map(|record| Kind::Event(record.encode())))
        .chain(installed)
        .chain(nodes.iter().map(|(&node, record)| {
            Kind::Node(v1::NodeRecord {
                node,
                ..record.encode()
            })
        }))
        .chain(removed.iter().copied().map(Kind::Gone))
        .chain(placement)
        .chain(keys.map(|(key, record)| {
            Kind::ApiKey(v1::ApiKey {
                key: key.encode(),
                ..record.encode()
            })
        }))
        .chain(deleted.map(|event| Kind::Deleted(event.encode())))
        .chain(audit_log.map(|record| Kind::AuditRecord(record.encode())))
        .chain(drafts)
        .chain(houses)
        .chain(closings)
        .chain(deletions)
        .chain(retired_slugs)
        .chain(restores.iter().map(|restore| Kind::Restore(restore.encode())))
        .chain(is_unreconciled.then_some(Kind::Unreconciled(v1::Empty {})))
        .chain(holds_returns.then_some(Kind::ReturnsHeld(v1::Empty {})))
        .chain(generations.values().map(|it| Kind::Generation(it.encode())))
        .chain(is_running.then_some(Kind::RepairRunning(v1::Empty {})))
        .chain(findings.iter().cloned().map(Kind::Finding))
        .chain(paused.iter().map(|it| Kind::PausedUnopened(it.encode())))
        .chain(bindings.map(|binding| Kind::KeyBinding(binding.encode())))
        .chain(super::archive::parts(archive))
        .chain(subscriptions.map(|one| Kind::Subscription(one.encode())))
        .chain(inbox.items().map(|item| Kind::InboxItem(item.encode())))
        .chain(reports)
        .chain(accounts.map(|it| Kind::PaymentAccounts(it.encode())))
        .chain(alarms)
        .chain(episodes.values().map(|it| Kind::AlarmEpisode(it.encode())))
        .chain(owner.iter().map(|house| Kind::Owner(house.encode())))
        .chain(expectations)
        .chain(watches)
        .chain(settlement_mails)
        .map(|kind| v1::CataloguePart { kind: Some(kind) }.encode_to_vec().into())
}

/// Each complete document with its first owner, then an empty piece for each further owner; unfinished uploads come
/// last.
fn pieces(documents: &Documents) -> impl Iterator<Item = Piece> + '_ {
    let complete = documents.iter().flat_map(move |(document, bytes)| {
        let mut pieces = Vec::new();
        let mut owners = documents.owners(document);
        pieces.extend(Piece::all(&Bytes::copy_from_slice(bytes), owners.next()));
        pieces.extend(owners.map(|owner| Piece {
            document,
            size: bytes.len() as u32,
            offset: 0,
            bytes: Bytes::new(),
            owner: Some(owner),
        }));
        pieces
    });
    complete.chain(documents.unfinished())
}

/// Restores a catalogue from the parts that [`save`] wrote.
///
/// # Errors
/// The index of the first part that cannot be decoded, and the reason.
pub fn restore(parts: &[Bytes]) -> Result<Catalogue, (usize, DecodeError)> {
    restore_from(parts.iter().cloned())
}

/// [`restore`] with only one part in memory at a time.
pub(super) fn restore_from(parts: impl Iterator<Item = Bytes>) -> Result<Catalogue, (usize, DecodeError)> {
    let mut catalogue = Catalogue::default();
    for (index, part) in parts.enumerate() {
        restore_part(&mut catalogue, &part).map_err(|error| (index, error))?;
    }
    catalogue.slugs = catalogue.slug_index();
    catalogue.relations = catalogue.relation_index();
    Ok(catalogue)
}

fn restore_part(catalogue: &mut Catalogue, part: &[u8]) -> Result<(), DecodeError> {
    let registry = &mut catalogue.registry;
    match required(v1::CataloguePart::decode(part)?.kind, "part")? {
        Kind::Shards(count) => catalogue.shards = Wire::decode(count, "shards")?,
        Kind::Version(version) => catalogue.version = Wire::decode(version, "version")?,
        Kind::OriginCluster(wire) => {
            catalogue.origin_cluster_id = Some(Wire::decode(wire, "origin_cluster")?);
        }
        Kind::Event(wire) => {
            let record = EventRecord::decode(wire, "event")?;
            catalogue.events.insert(record.plan.event, Arc::new(record));
        }
        Kind::Installed(wire) => {
            let event = Wire::decode(wire.event, "RecordInstalled.event")?;
            let shard = Wire::decode(wire.shard, "RecordInstalled.shard")?;
            catalogue.installed.insert((event, shard), wire.version);
        }
        Kind::Deleted(event) => {
            catalogue.deleted.insert(Wire::decode(event, "deleted")?);
        }
        Kind::Node(wire) => {
            registry.nodes.insert(wire.node, Wire::decode(wire, "node")?);
        }
        Kind::Gone(node) => {
            registry.removed.insert(node);
        }
        Kind::Placement(wire) => registry.placement = decode_placement(wire)?,
        Kind::Piece(wire) => {
            let added = catalogue.documents.restore(&Piece::decode(wire, "piece")?);
            added.map_err(|_| DecodeError::Missing("document"))?;
        }
        // See `restore_system`.
        Kind::People(_) => {}
        Kind::StoredDocument(wire) => catalogue.documents.add_file(
            Wire::decode(wire.document, "StoredDocument.document")?,
            Wire::decode(wire.file, "StoredDocument.file")?,
            Wire::decode(wire.owners, "StoredDocument.owners")?,
        ),
        Kind::ApiKey(wire) => {
            let key = Wire::decode(wire.key, "ApiKey.key")?;
            catalogue.keys.insert(key, Wire::decode(wire, "key")?);
        }
        Kind::Draft(wire) => {
            let id = Wire::decode(wire.draft, "Draft.draft")?;
            let draft = Draft::decode(wire, "draft")?;
            catalogue.drafts.insert(id, Arc::new(draft));
        }
        Kind::House(wire) => {
            let id = Wire::decode(wire.house, "House.house")?;
            let house = House::decode(wire, "house")?;
            catalogue.houses.insert(id, Arc::new(house));
        }
        Kind::Closing(wire) => {
            let house = Wire::decode(wire.house, "Closing.house")?;
            let number = wire.number;
            let closing = Closing::decode(wire, "closing")?;
            catalogue.closings.insert((house, number), Arc::new(closing));
        }
        Kind::Subscription(wire) => {
            let one = Subscription::decode(wire, "subscription")?;
            catalogue.subscriptions.insert(one.id, Arc::new(one));
        }
        Kind::InboxItem(wire) => catalogue.inbox.insert(Wire::decode(wire, "inbox_item")?),
        Kind::NodeSettings(wire) => {
            let report: SettingsReport = Wire::decode(wire.report, "NodeSettings.report")?;
            catalogue.node_settings.insert(wire.node, Arc::new(report));
        }
        Kind::PaymentAccounts(wire) => {
            let accounts = PaymentAccounts::decode(wire, "payment_accounts")?;
            catalogue.payment_accounts = Arc::new(accounts);
        }
        Kind::NodeAlarms(wire) => {
            let alarms = Wire::decode(wire.alarms, "NodeAlarms.alarms")?;
            catalogue.alarms.reports.insert(wire.node, alarms);
        }
        Kind::AlarmEpisode(wire) => {
            let episode = Episode::decode(wire, "alarm_episode")?;
            catalogue.alarms.episodes.insert(episode.kind, episode);
        }
        Kind::Owner(wire) => catalogue.owner = Some(Wire::decode(wire, "owner")?),
        Kind::Expectation(wire) => {
            let event = Wire::decode(wire.event, "ExpectedCrowd.event")?;
            let expectation = Wire::decode(wire.expectation, "ExpectedCrowd.expectation")?;
            catalogue.expectations.insert(event, expectation);
        }
        Kind::ResaleWatch(wire) => {
            let event = Wire::decode(wire.event, "WatchedEvent.event")?;
            let watch = Wire::decode(wire.watch, "WatchedEvent.watch")?;
            catalogue.resale_watches.insert(event, watch);
        }
        Kind::SettlementRecipients(wire) => {
            let scope = Wire::decode(wire.scope, "SettlementRecipients.scope")?;
            let recipients = Wire::decode(wire.recipients, "SettlementRecipients.recipients")?;
            catalogue.settlement_mails.insert(scope, recipients);
        }
        Kind::ArchiveState(wire) => super::archive::restore_state(&mut catalogue.archive, wire)?,
        Kind::ArchivedEvent(wire) => {
            let event: ArchivedEvent = Wire::decode(wire, "archived_event")?;
            let documents = event.documents.clone();
            catalogue.archive.insert(event);
            catalogue.recount_documents(documents);
        }
        Kind::Deletions(wire) => {
            let house = Wire::decode(wire.house, "Deletions.house")?;
            catalogue.deleted_by_house.insert(house, wire.count);
        }
        Kind::RetiredSlug(wire) => {
            let house = Wire::decode(wire.house, "RetiredSlug.house")?;
            catalogue.retired_slugs.insert(wire.slug, house);
        }
        Kind::Restore(wire) => catalogue.restores.push(Wire::decode(wire, "restore")?),
        Kind::Unreconciled(_) => catalogue.is_unreconciled = true,
        Kind::ReturnsHeld(_) => catalogue.holds_returns = true,
        Kind::Generation(wire) => {
            let generation = ShardGeneration::decode(wire, "generation")?;
            catalogue.repairs.generations.insert(generation.shard, generation);
        }
        Kind::RepairRunning(_) => catalogue.repairs.is_running = true,
        Kind::PausedUnopened(event) => {
            let event = Wire::decode(event, "paused_unopened")?;
            catalogue.repairs.paused.insert(event);
        }
        Kind::Finding(text) => catalogue.repairs.findings.push(text),
        Kind::KeyBinding(wire) => {
            let binding = KeyBinding::decode(wire, "key_binding")?;
            catalogue.idempotency_keys.insert(binding);
        }
        Kind::AuditRecord(wire) => {
            let record = Wire::decode(wire, "audit_record")?;
            catalogue.audit_log.records.push_back(record);
        }
    }
    Ok(())
}
