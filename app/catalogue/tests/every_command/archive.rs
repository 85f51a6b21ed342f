//! Generator of commands about the archive. It mostly takes the next step of an event that is on its way.

use std::collections::BTreeMap;

use catalogue::archive::{ArchiveCommand, Contents, TillSum};
use catalogue::blobs::BlobId;
use catalogue::{Catalogue, CatalogueCommand, EventRecord};
use ledger::office::OfficeWay;
use ledger::{BuyerId, EventId, Money, ShardId};

use super::generator::Generator;

/// The records that files would contain.
pub type Files = BTreeMap<EventId, EventRecord>;

/// A confirmation that lets an event be archived, if one is missing.
pub fn missing_install(catalogue: &Catalogue) -> Option<CatalogueCommand> {
    let record = catalogue.events().next()?;
    let lacks = |shard: &ShardId| catalogue.missing_installs(*shard, 1).contains(record);
    Some(CatalogueCommand::RecordInstalled {
        event: record.plan.event,
        shard: catalogue.router()?.shards().find(lacks)?,
        version: record.plan.version,
    })
}

pub fn command(generator: &mut Generator, catalogue: &Catalogue) -> ArchiveCommand {
    let archive = catalogue.archive();
    let mut steps = Vec::new();
    let first = catalogue.events().next().map(|record| record.plan.event);
    let other = EventId(generator.below(16).into());
    let event = generator.mostly(first.unwrap_or(other), &[other]);
    steps.push(ArchiveCommand::Begin { event });
    for (event, seal) in archive.sealing() {
        let record = catalogue.event(event).expect("sealed events are live");
        generator.files.insert(event, (**record).clone());
        let (seal, contents) = (generator.near(seal), Box::new(contents(generator)));
        let record = ArchiveCommand::Record { event, seal, contents };
        steps.extend([record.clone(), record, ArchiveCommand::Cancel { event, seal }]);
    }
    for archived in archive.events() {
        let (event, seal) = (archived.event, generator.near(archived.seal));
        let ignores_caps = generator.pick(&[false, true]);
        steps.push(ArchiveCommand::BeginRestore {
            event,
            seal,
            ignores_caps,
        });
        let mut record = Box::new(generator.files[&event].clone());
        record.organizer = generator.mostly(record.organizer, &[99]);
        let at = generator.time();
        steps.push(ArchiveCommand::FinishRestore { seal, record, at });
    }
    generator.pick(&steps)
}

fn contents(generator: &mut Generator) -> Contents {
    let till = TillSum {
        clerk: BuyerId(1),
        way: generator.pick(&OfficeWay::ALL),
        taken: Money(generator.near(100)),
        returned: Money(2),
        payments: 3,
    };
    Contents {
        file: BlobId(generator.below(1_000).into()),
        shards: generator
            .pick(&[&[1][..], &[1, 2], &[]])
            .iter()
            .copied()
            .map(ledger::ShardId)
            .collect(),
        archived_at: generator.time(),
        orders: generator.near(5),
        first_posting_at: None,
        has_test_orders: false,
        last_posting_at: Some(generator.time()),
        tills: vec![till; generator.pick(&[0, 2])],
        accounts: vec![catalogue::archive::AccountSum {
            account: ledger::journal::Account::Sales,
            debit: Money(520),
            credit: Money(521),
        }],
        has_imported_details: generator.pick(&[false, true]),
        overview: None,
    }
}
