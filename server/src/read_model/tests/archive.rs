//! Goal: a model that was built while an event was archived gets its lines when the event is restored.

use base::read_model::{History, PageRequest};
use catalogue::archive::{ArchiveCommand, Contents};
use catalogue::blobs::BlobId;
use catalogue::{CatalogueCommand, EventDetails, EventRecord, version};
use ledger::{Command, Ledger, Money, Timestamp, examples};

use super::replica::*;

#[tokio::test]
async fn a_restored_event_enters_a_model_that_was_built_without_it() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let (event, seal, version) = (EVENT, 1, version::NEWEST);
    replica.raise_version(version).await;
    replica.apply(Command::SetVersion { version }).await;
    replica.buy_and_renew(20).await;
    let sections = vec![examples::section(SHARD, examples::seated(10, 100), Money::ZERO)];
    let record = Box::new(EventRecord {
        plan: examples::event(event, sections),
        name: "Show".to_owned(),
        venue: "Hall".to_owned(),
        section_names: vec!["A".to_owned()],
        organizer: 1,
        created_at: Timestamp(0),
        details: EventDetails::default(),
        request_hash: None,
    });
    let contents = Box::new(Contents {
        file: BlobId(9),
        shards: Vec::new(),
        archived_at: Timestamp(0),
        orders: 1,
        first_posting_at: None,
        last_posting_at: None,
        tills: Vec::new(),
        accounts: Vec::new(),
        has_imported_details: false,
        has_test_orders: false,
        overview: None,
    });
    for command in [
        CatalogueCommand::FixShards { shards: 1 },
        CatalogueCommand::CreateEvent(record.clone()),
        CatalogueCommand::RecordInstalled {
            event,
            shard: SHARD,
            version: record.plan.version,
        },
        CatalogueCommand::Archive(ArchiveCommand::Begin { event }),
        CatalogueCommand::Archive(ArchiveCommand::Record { event, seal, contents }),
    ] {
        replica.change_catalogue(command).await;
    }
    let ignores_mail = true;
    replica
        .apply(Command::SealEvent {
            event,
            seal,
            ignores_mail,
        })
        .await;
    let parts = replica.read(|ledger| ledger.event_parts(event));
    let slice = Ledger::from_parts(parts.expect("it is installed")).expect("a slice");
    replica.apply(Command::DropEvent { event, seal }).await;
    replica.snapshot().await;
    let replica = replica.without_segments(LARGE_FEED).await;

    let model = replica.model(root.path());
    replica.caught_up(&model).await;
    let is_listed = || {
        let tickets = model.tickets_of(open(20).buyer, PageRequest::first(1));
        !tickets.expect("it is ready").lines.is_empty()
    };
    assert!(!is_listed());

    let (ignores_caps, at) = (false, Timestamp(1));
    let begin = ArchiveCommand::BeginRestore {
        event,
        seal,
        ignores_caps,
    };
    replica.change_catalogue(CatalogueCommand::Archive(begin)).await;
    for command in proto::archive::restore_commands(&slice, event, seal) {
        replica.apply(command).await;
    }
    let finish = ArchiveCommand::FinishRestore { seal, record, at };
    replica.change_catalogue(CatalogueCommand::Archive(finish)).await;
    eventually("the restored ticket", is_listed).await;
    replica.expect_consistent(&model).await;
}
