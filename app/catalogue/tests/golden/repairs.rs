//! Examples of the repair of a shard.

use bytes::Bytes;
use catalogue::repairs::{Finding, ShardGeneration};
use catalogue::{Catalogue, CatalogueCommand, Restore, codec};
use ledger::outcome::LegSeats;
use ledger::repair::Measure;
use ledger::seat_list::SeatList;
use ledger::{EventId, SeatNo, SectionNo, ShardId, Timestamp};

#[rustfmt::skip] // one value a line
pub fn commands() -> impl Iterator<Item = CatalogueCommand> {
    let generation = ShardGeneration { shard: ShardId(2), number: 3, founder: 4, voters: vec![(4, "d:1".to_owned())] };
    let restore = Restore { mark: 5, cuts_s: vec![u32::MAX, 6], code_series: Vec::new() };
    let (event, section) = (EventId(7), SectionNo(8));
    let measures = [
        None,
        Some(Measure::Block { event, section, seats: LegSeats::Numbered(SeatList::new(&[SeatNo(9)]).expect("one seat")) }),
        Some(Measure::Block { event, section, seats: LegSeats::Standing(10) }),
        Some(Measure::Pause { event }),
    ];
    let findings = measures.map(|measure| Finding { text: "lost".to_owned(), measure }).into();
    [CatalogueCommand::BeginRepair { generation, restore, may_lack_tickets: true, at: Timestamp(11) }, CatalogueCommand::RecordFindings { findings }, CatalogueCommand::EndRepair].into_iter()
}

/// Of a running repair.
pub fn parts() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(6);
    let shards = CatalogueCommand::FixShards { shards: 2 };
    for command in std::iter::once(shards).chain(commands().take(2)) {
        catalogue.apply(&command).expect("a valid command");
    }
    codec::save(&catalogue).split_off(2)
}
