//! Examples of the archive. All values differ, so that swapped fields are detected.

use bytes::Bytes;
use catalogue::archive::file::EventFile;
use catalogue::archive::{ArchiveCommand, ArchiveKey, Contents, TillSum};
use catalogue::blobs::BlobId;
use catalogue::codec::{restore, save};
use catalogue::{Catalogue, CatalogueCommand, EventDetails, EventRecord, version};
use ledger::office::OfficeWay;
use ledger::{BuyerId, Command, EventId, Ledger, Money, OrderId, ShardId, Stamp, TicketId, Timestamp, examples};

pub fn record(event: u128) -> EventRecord {
    let section = examples::section(ShardId(1), examples::seated(2, 3), Money(501));
    EventRecord {
        plan: examples::event(EventId(event), vec![section]),
        name: "Show".to_owned(),
        venue: "Hall".to_owned(),
        section_names: vec!["Stalls".to_owned()],
        organizer: 502,
        created_at: Timestamp(503),
        details: EventDetails {
            starts_at: Some(Timestamp(504)),
            ends_at: Some(Timestamp(505)),
            time_zone: "Europe/Berlin".to_owned(),
            ..EventDetails::default()
        },
        request_hash: Some(506),
    }
}

/// The way of an event into the archive and back.
pub fn steps(event: u128, seal: u64) -> [CatalogueCommand; 4] {
    let contents = Box::new(Contents {
        file: BlobId(507),
        archived_at: Timestamp(508),
        orders: 509,
        first_posting_at: Some(Timestamp(510)),
        last_posting_at: Some(Timestamp(511)),
        tills: vec![TillSum {
            clerk: BuyerId(512),
            way: OfficeWay::Card,
            taken: Money(513),
            returned: Money(514),
            payments: 515,
        }],
        accounts: vec![catalogue::archive::AccountSum {
            account: ledger::journal::Account::Sales,
            debit: Money(520),
            credit: Money(521),
        }],
        has_imported_details: true,
        has_test_orders: false,
        shards: Vec::new(),
        overview: None,
    });
    let (record, event, at) = (Box::new(record(event)), EventId(event), Timestamp(516));
    let ignores_caps = true;
    [
        ArchiveCommand::Begin { event },
        ArchiveCommand::Record { event, seal, contents },
        ArchiveCommand::BeginRestore {
            event,
            seal,
            ignores_caps,
        },
        ArchiveCommand::FinishRestore { seal, record, at },
    ]
    .map(CatalogueCommand::Archive)
}

pub fn commands() -> impl Iterator<Item = CatalogueCommand> {
    let (event, seal) = (EventId(517), 518);
    let cancel = CatalogueCommand::Archive(ArchiveCommand::Cancel { event, seal });
    steps(519, 520).into_iter().chain([cancel])
}

/// The parts of a catalogue with an event after each step.
pub fn parts() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(version::ARCHIVE);
    let mut commands = vec![CatalogueCommand::FixShards { shards: 1 }];
    for count in 1..=4 {
        let record = record(520 + u128::from(count));
        let (event, version) = (record.plan.event, record.plan.version);
        let shard = ShardId(1);
        commands.push(CatalogueCommand::CreateEvent(Box::new(record)));
        commands.push(CatalogueCommand::RecordInstalled { event, shard, version });
        commands.extend(steps(event.0, count).into_iter().take(count as usize));
    }
    for command in &commands {
        catalogue.apply(command).expect("a valid command");
    }
    let mut parts = save(&catalogue);
    assert!(restore(&parts) == Ok(catalogue));
    parts.split_off(2)
}

/// The file of an event without orders. The ledger's golden files have a slice with every kind of part.
pub fn file() -> Bytes {
    let (record, mut ledger) = (record(530), Ledger::new(ShardId(1)));
    let version = version::ARCHIVE;
    let install = Command::InstallEvent(Box::new(record.plan.clone()));
    for command in [Command::SetVersion { version }, install] {
        let (at, entropy) = (Timestamp(531), [0; 32]);
        let outcome = ledger.apply(Stamp { at, entropy }, &command);
        outcome.expect("a valid command");
    }
    let parts = ledger.event_parts(record.plan.event).expect("it is installed");
    let bytes = EventFile::encode(&record, 532, vec![parts]).expect("consistent parts");
    let file = EventFile::decode(bytes.clone()).expect("its own encoding");
    assert_eq!((file.record, file.seal, file.slices.len()), (record, 532, 1));
    bytes
}

/// Files contain keys, so their calculation is part of the format.
pub fn keys() -> Bytes {
    let id = 0x533 << 100 | 0x534;
    let keys = [
        ArchiveKey::order(OrderId(id)),
        ArchiveKey::ticket(TicketId(id)),
        ArchiveKey::person(BuyerId(id)),
        ArchiveKey::order_number(535),
    ];
    keys.iter().flat_map(|key| key.0.to_le_bytes()).collect()
}

#[test]
fn a_file_with_a_flipped_bit_or_a_missing_end_is_refused() {
    let file = file();
    for at in 0..file.len() {
        let mut changed = file.to_vec();
        changed[at] ^= 1 << (at % 8);
        assert!(EventFile::decode(changed.into()).is_err(), "byte {at}");
        assert!(EventFile::decode(file.slice(..at)).is_err(), "{at} bytes");
    }
}
