//! Goal: one house cannot use up a store of the catalogue that all houses share, and cannot reach the documents of
//! another one.

use bytes::Bytes;
use catalogue::archive::{ArchiveCommand, Contents};
use catalogue::blobs::{BlobId, BlobKey};
use catalogue::version::{HOUSE_SHARES, NEWEST};
use catalogue::{
    Capacity, Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, DocumentFile, DocumentFormat,
    DocumentId, Draft, DraftId, EventDetails, EventRecord, KEY_BOUND_MS, KeyBinding, Piece,
};
use ledger::events::Sale;
use ledger::{EventId, Money, ShardId, Timestamp, examples};
use people::HouseId;

fn catalogue(version: u16, capacity: Capacity) -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version);
    let shards = CatalogueCommand::FixShards { shards: 1 };
    catalogue.apply(&shards).expect("a new cluster");
    catalogue.with_capacity(capacity)
}

fn event(number: u128, organizer: u128, chart: Option<DocumentId>) -> CatalogueCommand {
    let section = examples::section(ShardId(1), examples::seated(1, 1), Money(100));
    let mut plan = examples::event(EventId(number), vec![section; 2]);
    plan.rules.sale = Sale::Closed;
    CatalogueCommand::CreateEvent(Box::new(EventRecord {
        plan,
        name: "Show".to_owned(),
        venue: "Hall".to_owned(),
        section_names: vec!["A".to_owned(), "B".to_owned()],
        organizer,
        created_at: Timestamp(0),
        details: EventDetails {
            chart,
            ..EventDetails::default()
        },
        request_hash: None,
    }))
}

fn delete(number: u128) -> CatalogueCommand {
    let event = EventId(number);
    CatalogueCommand::DeleteEvent { event, expected: 1 }
}

fn draft(number: u128, organizer: u128, revision: u64, bytes: usize) -> CatalogueCommand {
    CatalogueCommand::SaveDraft {
        draft: DraftId(number),
        content: Box::new(Draft {
            organizer,
            revision,
            changed_at: Timestamp(0),
            body: vec![b' '; bytes].into(),
        }),
    }
}

fn upload(number: u128, house: u128) -> Vec<CatalogueCommand> {
    let document = Bytes::copy_from_slice(&number.to_be_bytes());
    let pieces = Piece::all(&document, Some(house));
    pieces.map(CatalogueCommand::StorePiece).collect()
}

/// Each store has room for 80 items.
#[test]
fn a_house_gets_seven_eighths_of_what_the_others_have_left() {
    type Add = fn(u128, u128) -> Vec<CatalogueCommand>;
    let with = |change: fn(&mut Capacity)| {
        let mut capacity = Capacity::default();
        change(&mut capacity);
        capacity
    };
    let create: Add = |number, house| vec![event(number, house, None)];
    let stores: [(Capacity, Add); 5] = [
        (with(|size| size.events = 80), create),
        (with(|size| size.sections = 160), create),
        (with(|size| size.deleted_events = 80), |number, house| {
            vec![event(number, house, None), delete(number)]
        }),
        (with(|size| size.draft_bytes = 800), |number, house| {
            vec![draft(number, house, 1, 10)]
        }),
        (with(|size| size.documents = 80), upload),
    ];
    for (capacity, add) in stores {
        for (version, expected) in [(HOUSE_SHARES - 1, [80, 0, 0]), (HOUSE_SHARES, [70, 8, 1])] {
            let mut catalogue = catalogue(version, capacity);
            let added = [1, 2, 3].map(|house| {
                let fits = |number: &u128| {
                    let commands = add(1_000 * house + number, house);
                    commands.iter().all(|command| catalogue.apply(command).is_ok())
                };
                (0..100).take_while(fits).count()
            });
            assert_eq!(added, expected, "version {version}, {capacity:?}");
        }
    }
}

#[test]
fn the_translations_of_all_events_share_one_store() {
    let capacity = Capacity {
        translation_bytes: 8_000,
        ..Capacity::default()
    };
    let mut catalogue = catalogue(NEWEST, capacity);
    let mut translate = |number: u128, expected: u64, bytes: usize| {
        catalogue.apply(&event(number, number, None)).expect("it exists");
        let mut details = EventDetails::default();
        details.translations.push(catalogue::TranslatedText {
            original: " ".repeat(bytes - catalogue::TranslatedText::default().bytes()),
            translations: Vec::new(),
        });
        let change = catalogue::ChangeDetails {
            event: EventId(number),
            expected,
            name: "Show".to_owned(),
            venue: "Hall".to_owned(),
            details,
            is_announced: false,
        };
        let command = CatalogueCommand::ChangeDetails(Box::new(change));
        catalogue.apply(&command).err()
    };
    let full = Some(CatalogueRejection::TranslationsMax);
    assert_eq!(translate(1, 1, 7_001), full);
    assert_eq!(translate(1, 1, 7_000), None);
    assert_eq!(translate(2, 1, 876), full);
    assert_eq!(translate(2, 1, 875), None);
    assert_eq!(translate(1, 2, 6_999), None, "it is shorter");
}

#[test]
fn drafts_above_the_share_stay_and_can_be_made_shorter() {
    let capacity = Capacity {
        draft_bytes: 800,
        ..Capacity::default()
    };
    let mut catalogue = catalogue(HOUSE_SHARES - 1, capacity);
    catalogue.apply(&draft(1, 1, 1, 790)).expect("no shares yet");
    let mut catalogue = catalogue.at_version(HOUSE_SHARES);
    let longer = catalogue.apply(&draft(1, 1, 2, 791));
    assert_eq!(longer, Err(CatalogueRejection::DraftsMax));
    catalogue.apply(&draft(1, 1, 2, 789)).expect("it is shorter");
}

#[test]
fn a_document_stays_until_its_last_owner_releases_it() {
    let mut catalogue = catalogue(NEWEST, Capacity::default());
    let document = DocumentId::of(&7u128.to_be_bytes());
    let release = |house| CatalogueCommand::ReleaseDocument {
        document,
        house: HouseId(house),
    };
    let mut owners_after = |command: &CatalogueCommand| {
        let owners = |catalogue: &Catalogue| catalogue.documents().owners(document).collect();
        catalogue.apply(command).map(|_| owners(&catalogue))
    };
    assert_eq!(owners_after(&upload(7, 1)[0]), Ok(vec![1]));
    assert_eq!(owners_after(&upload(7, 2)[0]), Ok(vec![1, 2]));
    assert_eq!(owners_after(&release(9)), Ok(vec![1, 2]));
    assert_eq!(owners_after(&event(1, 3, Some(document))), Ok(vec![1, 2]));
    assert_eq!(owners_after(&release(1)), Ok(vec![2, 3]));
    assert_eq!(owners_after(&release(2)), Ok(vec![3]));
    let in_use = Err(CatalogueRejection::DocumentInUse);
    assert_eq!(owners_after(&release(3)), in_use);
    assert_eq!(owners_after(&delete(1)), Ok(vec![3]));
    assert_eq!(owners_after(&release(3)), Ok(vec![]));
    assert!(!catalogue.documents().contains(document));
}

fn register(number: u128, format: DocumentFormat, size: u32, owner: u128) -> CatalogueCommand {
    let (document, name) = (DocumentId(number), String::new());
    let file = DocumentFile {
        size,
        format,
        name,
        width: 0,
        height: 0,
    };
    CatalogueCommand::RegisterDocument { document, file, owner }
}

#[test]
fn pictures_do_not_count_towards_the_memory_for_hall_plans() {
    let mut catalogue = catalogue(NEWEST, Capacity::default());
    let mut fill = |format, house: u128, first: u128| {
        let fits = |number: &u128| catalogue.apply(&register(*number, format, 4 << 20, house)).is_ok();
        (first..first + 5_000).take_while(fits).count()
    };
    assert_eq!(fill(DocumentFormat::HallPlan, 1, 0), 48);
    assert_eq!(fill(DocumentFormat::Jpeg, 1, 10_000), 1_536 - 48);
    assert_eq!(fill(DocumentFormat::HallPlan, 2, 20_000), 16);
    let bytes = catalogue.document_usage().bytes;
    assert_eq!((bytes.used, bytes.max), ((6 << 30) + (64 << 20), 8 << 30));
    assert_eq!((bytes.house_used, bytes.house_max), (6 << 30, (6 << 30) - (64 << 20)));
    assert_eq!(catalogue.resident_documents().len(), 64);
}

#[test]
fn a_document_of_archived_events_counts_towards_no_cap_and_cannot_be_deleted() {
    let capacity = Capacity {
        document_bytes: 40,
        ..Capacity::default()
    };
    let mut catalogue = catalogue(NEWEST, capacity);
    let plan = |number| register(number, DocumentFormat::HallPlan, 20, 1);
    let (document, event_id, shard) = (DocumentId(7), EventId(1), ShardId(1));
    let installed = CatalogueCommand::RecordInstalled {
        event: event_id,
        shard,
        version: 1,
    };
    let begin = CatalogueCommand::Archive(ArchiveCommand::Begin { event: event_id });
    for command in [plan(7), event(1, 1, Some(document)), installed, begin] {
        catalogue.apply(&command).expect("a valid command");
    }
    assert_eq!(catalogue.apply(&plan(8)), Err(CatalogueRejection::DocumentsMax));

    let contents = Box::new(Contents {
        file: BlobId(9),
        shards: Vec::new(),
        archived_at: Timestamp(0),
        orders: 0,
        first_posting_at: None,
        last_posting_at: None,
        tills: Vec::new(),
        accounts: Vec::new(),
        has_imported_details: false,
        has_test_orders: false,
        overview: None,
    });
    let record = ArchiveCommand::Record {
        event: event_id,
        seal: 1,
        contents,
    };
    catalogue
        .apply(&CatalogueCommand::Archive(record))
        .expect("it is sealed");
    assert_eq!(catalogue.document_usage().count.used, 0);
    assert!(catalogue.resident_documents().is_empty());
    assert!(
        catalogue
            .blobs()
            .eq([BlobKey::document(document), BlobKey::archive(BlobId(9))])
    );
    let house = HouseId(1);
    for command in [
        CatalogueCommand::DeleteDocument { document },
        CatalogueCommand::ReleaseDocument { document, house },
    ] {
        assert_eq!(catalogue.apply(&command), Err(CatalogueRejection::DocumentInUse));
    }
    catalogue.apply(&plan(8)).expect("there is room again");

    // It counts again as soon as a live event uses it.
    catalogue.apply(&event(2, 1, Some(document))).expect("it exists");
    assert_eq!(catalogue.document_usage().memory_bytes.used, 40);
    assert!(catalogue.resident_documents().contains(&document));
    assert_eq!(catalogue.violated_invariants(), [""; 0]);
}

#[test]
fn an_idempotency_key_is_bound_until_it_expires_or_its_caller_has_many_newer_ones() {
    let capacity = Capacity {
        idempotency_keys: 4,
        idempotency_keys_per_caller: 2,
        ..Capacity::default()
    };
    let mut catalogue = Catalogue::default().at_version(NEWEST).with_capacity(capacity);
    let mut bind = |caller, key, request, at| {
        catalogue.apply(&CatalogueCommand::BindIdempotencyKey(KeyBinding {
            caller,
            key,
            request,
            at: Timestamp(at),
        }))
    };
    let bound = |is_new| Ok(CatalogueAcceptance::IdempotencyKeyBound { is_new });
    assert_eq!(bind(1, 7, 100, 0), bound(true));
    assert_eq!(bind(1, 7, 100, 1), bound(false));
    for key in 0..10 {
        assert_eq!(bind(2, key, 200, 2), bound(true));
    }
    // Of equally old keys the lowest is dropped first, and an older key before a lower one.
    assert_eq!(bind(2, 0, 200, 3), bound(true));
    assert_eq!(bind(2, 9, 200, 3), bound(false));
    assert_eq!(bind(2, 8, 200, 4), bound(true));
    assert_eq!(bind(2, 0, 200, 4), bound(false));
    let reused = Err(CatalogueRejection::IdempotencyKeyReused);
    assert_eq!(bind(1, 7, 101, KEY_BOUND_MS - 1), reused);
    assert_eq!(bind(1, 7, 101, KEY_BOUND_MS), bound(true));
}
