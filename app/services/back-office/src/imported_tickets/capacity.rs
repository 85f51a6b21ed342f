//! The cap on the memory of all imported tickets, and the share of a house in it.
//!
//! The tickets are in all shards and the houses in the catalogue, so the node that takes an import decides, before it
//! stores the first ticket. Imports at the same moment can exceed the cap by a list each.

use std::collections::BTreeMap;

use after_sale::gate::imported_details::{plain_details, ticket_id};
use api_types::gate::PreviewTicket;
use api_types::problem::{Code, Problem};
use base::Context;
use base::keys::code::ShortCode;
use catalogue::EventRecord;
use catalogue::backend::{Backend, NoReplica, read};
use ledger::ShardId;
use ledger::gate::ImportedTickets;
use ledger::limits::IMPORTS_PER_COMMAND_MAX;
use people::HouseId;
use people::caps::Cap;
use people::secrets::SEALED_EXTRA_BYTES;
use people::shares::Usage;

/// About three million tickets with a name and a seat.
const IMPORTED_BYTES_MAX: usize = 1 << 30;

/// The memory of imported tickets, by house.
#[derive(Default)]
pub struct ImportedBytes(BTreeMap<Option<HouseId>, usize>);

impl ImportedBytes {
    #[doc(hidden)]
    pub fn new(by_house: BTreeMap<Option<HouseId>, usize>) -> Self {
        Self(by_house)
    }

    /// # Errors
    /// This node lacks a shard.
    pub fn read(backend: &dyn Backend) -> Result<Self, NoReplica> {
        let mut by_house = BTreeMap::new();
        for shard in backend.router().into_iter().flat_map(|it| it.shards()) {
            let events = read(backend, shard, |it, _| Vec::from_iter(it.imported().bytes()))?;
            for (event, bytes) in events {
                let house = backend.event(event).map(|it| HouseId(it.organizer));
                *by_house.entry(house).or_default() += bytes;
            }
        }
        Ok(Self::new(by_house))
    }

    /// The total, and the share of the fullest house.
    pub fn caps(&self) -> [Cap; 2] {
        let total = self.0.values().sum();
        let own = self.0.values().copied().max().unwrap_or(0);
        [
            Cap::new("imported_ticket_bytes", total, IMPORTED_BYTES_MAX),
            Cap::share("house_imported_ticket_bytes", Usage { own, total }, IMPORTED_BYTES_MAX),
        ]
    }

    /// The bytes that a house can add.
    #[doc(hidden)]
    pub fn room(&self, house: HouseId, is_only_house: bool) -> usize {
        let own = self.0.get(&Some(house)).copied().unwrap_or(0);
        let others = self.0.values().sum::<usize>() - own;
        let max = if is_only_house {
            IMPORTED_BYTES_MAX.saturating_sub(others)
        } else {
            Usage::share(IMPORTED_BYTES_MAX, others)
        };
        max.saturating_sub(own)
    }
}

/// A list that needs no more memory than the tickets that it replaces always passes, so a house above its share can
/// still void them.
///
/// # Errors
/// `IMPORTED_TICKETS_MAX` if the house has no room for the list.
pub(super) async fn require_room(
    context: &Context,
    record: &EventRecord,
    shard: ShardId,
    tickets: &[PreviewTicket],
) -> Result<(), Problem> {
    let (event, house) = (record.plan.event, HouseId(record.organizer));
    let used = ImportedBytes::read(&*context.live().backend)?;
    let mut room = used.room(house, context.is_only_house(house));
    let mut needed = 0;
    for tickets in tickets.chunks(IMPORTS_PER_COMMAND_MAX) {
        let sealed = |it: &PreviewTicket| plain_details(&it.details).len() + SEALED_EXTRA_BYTES;
        let bytes = tickets.iter().map(sealed).map(ImportedTickets::bytes_of);
        needed += bytes.sum::<usize>();
        tokio::task::yield_now().await;
    }
    for tickets in tickets.chunks(IMPORTS_PER_COMMAND_MAX) {
        if needed <= room {
            break;
        }
        let id = |it: &PreviewTicket| ticket_id(event, shard, ShortCode::read(&it.details.code));
        let ids = Vec::from_iter(tickets.iter().map(id));
        room += context.read(shard, |ledger, _| {
            let replaced = ids.iter().filter_map(|it| ledger.imported().get(event, *it));
            let sealed = replaced.map(|known| known.ticket.details.len());
            sealed.map(ImportedTickets::bytes_of).sum::<usize>()
        })?;
        tokio::task::yield_now().await;
    }
    let detail = "the house has used its share of the memory for imported tickets; archive past events";
    if needed <= room {
        Ok(())
    } else {
        Err(Problem::new(Code::IMPORTED_TICKETS_MAX, detail))
    }
}
