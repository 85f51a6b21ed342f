//! All keys, in parts of limited size: first the live events, then the orders and the imported tickets of each shard,
//! and last the events that were ever archived.
//!
//! The state changes during a copy. Its cursor is taken before it, so the facts after the cursor correct every row that
//! has changed. Archiving and restoring have no facts. An event that is not in the last group when it is reached was
//! live during all earlier parts.

use std::fmt;

use after_sale::feed::Cursor;
use api_types::problem::Problem;
use api_types::record::{CopyView, StartView};
use base::Context;
use base::archive::OpenEvent;
use catalogue::backend::{SYSTEM, read_catalogue};
use ledger::events::Layout;
use ledger::{EventId, OrderId, ShardId, TicketId};
use sale::orders::every::orders_of_event;

use super::keys::Keys;
use super::reader::Reader;

/// A part ends with the event in which it has reached this number of sections.
const PART_SECTIONS: usize = 1_000;
const PART_IMPORTED: usize = 5_000;
/// Orders and imported tickets of an event that is archived or was restored.
const PART_MOVED: usize = 2_000;
/// One part of [`ledger::Ledger::visit_orders`] is sent in so many slices.
const ORDER_SLICES: u128 = 4;

/// Where a part begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Position {
    Events(EventId),
    /// Orders are visited by their slots in memory, so `slice` only has a meaning in one `layout`.
    Orders {
        shard: ShardId,
        layout: u128,
        slice: u128,
    },
    Imported(ShardId, EventId, TicketId),
    /// An event that is archived or was restored, from this id of an order or an imported ticket on.
    Moved(EventId, u128),
}

/// # Errors
/// A replica is being rebuilt.
pub fn start(context: &Context) -> Result<StartView, Problem> {
    let cursor = Cursor::newest(context).to_string();
    let events = context.backend.events();
    let sections = events.iter().flat_map(|record| &record.plan.sections);
    let numbered = sections.filter(|section| matches!(section.layout, Layout::Seated(_)));
    let mut size: u64 = numbered.map(|it| u64::from(it.layout.capacity())).sum();
    for shard in context.router()?.shards() {
        size += context.read(shard, |ledger, _| ledger.sizes().orders)? as u64;
    }
    size += read_catalogue(&*context.backend, |catalogue| {
        let archived = catalogue.archive().events();
        archived.map(|it| it.seats + it.contents.orders).sum::<u64>()
    });
    Ok(StartView {
        cursor,
        position: Position::Events(EventId(0)).to_string(),
        size,
    })
}

/// The part at a position. `layout_of` identifies a shard's state in memory: it has to differ between processes, and to
/// change when the state is replaced. In another layout, the shard's orders are copied from the beginning.
///
/// # Errors
/// The position is malformed, or as [`Keys::page`].
pub async fn part(
    reader: &Reader,
    position: &str,
    layout_of: impl Fn(ShardId) -> u128 + Send + 'static,
) -> Result<CopyView, Problem> {
    let malformed = || Problem::field("position", "must be taken from the previous response");
    let (keys, next) = match Position::parse(position).ok_or_else(malformed)? {
        Position::Moved(event, from) => {
            let read = |open: OpenEvent| reader.run(move |_| moved_keys(&open, from));
            let found = Box::pin(reader.context.read_event(event, read)).await?;
            let (keys, next) = found.unwrap_or_default();
            let after = || first_moved(&reader.context, EventId(event.0.checked_add(1)?));
            (keys, next.map(|from| Position::Moved(event, from)).or_else(after))
        }
        position => {
            let find = move |reader: &Reader| live_keys(&reader.context, position, &layout_of);
            let (keys, next) = reader.run(find).await?;
            if next.is_some() {
                (keys, next)
            } else {
                // A shard can drop an event before this node's catalogue has archived it.
                let context = &reader.context;
                context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
                (keys, first_moved(context, EventId(0)))
            }
        }
    };
    Ok(CopyView {
        page: keys.page(reader).await?,
        position: next.map(|next| next.to_string()),
    })
}

/// The first event from this id on that is archived or was restored. It stays one of the two.
fn first_moved(context: &Context, from: EventId) -> Option<Position> {
    let event = read_catalogue(&*context.backend, |catalogue| {
        let archive = catalogue.archive();
        let archived = archive.events_from(from).next().map(|it| it.event);
        let restored = archive.restored().find(|event| *event >= from);
        archived.into_iter().chain(restored).min()
    });
    event.map(|event| Position::Moved(event, 0))
}

/// Also returns the first id of the event's next part. Ids keep their order wherever the event is.
fn moved_keys(open: &OpenEvent, from: u128) -> Result<(Keys, Option<u128>), Problem> {
    let (context, event) = (&open.context, open.record.plan.event);
    // With whether it is an order.
    let mut ids: Vec<(u128, bool)> = Vec::new();
    for shard in context.router()?.shards() {
        orders_of_event(context, shard, event, |order| ids.push((order.id.0, true)))?;
        context.read(shard, |ledger, _| {
            let imported = ledger.imported().of_event(event);
            ids.extend(imported.map(|it| (it.ticket.id.0, false)));
        })?;
    }
    ids.retain(|(id, _)| *id >= from);
    ids.sort_unstable();
    let mut keys = Keys::default();
    let of_event = keys.of(event);
    of_event.has_event = from == 0;
    for &(id, is_order) in ids.iter().take(PART_MOVED) {
        if is_order {
            of_event.orders.insert(OrderId(id));
        } else {
            of_event.tickets.insert(TicketId(id));
        };
    }
    Ok((keys, ids.get(PART_MOVED).map(|(id, _)| *id)))
}

/// Also returns the next position; `None` after the last shard.
fn live_keys(
    context: &Context,
    position: Position,
    layout_of: &dyn Fn(ShardId) -> u128,
) -> Result<(Keys, Option<Position>), Problem> {
    let first_orders = |shard| Position::Orders {
        shard,
        layout: layout_of(shard),
        slice: 0,
    };
    let mut keys = Keys::default();
    let next = match position {
        Position::Moved(..) => Some(position),
        Position::Events(from) => {
            let next = add_events(context, from, &mut keys);
            Some(next.map_or_else(|| first_orders(ShardId(1)), Position::Events))
        }
        Position::Orders { shard, layout, slice } => {
            let exists = add_orders(context, shard, slice, &mut keys)?;
            // Compared after reading, because the state can be replaced at any time.
            Some(match (layout_of(shard) == layout, exists) {
                (false, _) => first_orders(shard),
                (true, false) => Position::Imported(shard, EventId(0), TicketId(0)),
                (true, true) => Position::Orders {
                    shard,
                    layout,
                    slice: slice + 1,
                },
            })
        }
        Position::Imported(shard, event, ticket) => match add_imported(context, shard, (event, ticket), &mut keys)? {
            Some((event, ticket)) => Some(Position::Imported(shard, event, ticket)),
            None => {
                let is_last = shard.0 >= context.router()?.count();
                (!is_last).then(|| first_orders(ShardId(shard.0 + 1)))
            }
        },
    };
    Ok((keys, next))
}

/// Adds events and phases, and returns the first one of the next part.
fn add_events(context: &Context, from: EventId, keys: &mut Keys) -> Option<EventId> {
    read_catalogue(&*context.backend, |catalogue| {
        let mut sections = 0;
        for record in catalogue.events_from(from) {
            if sections >= PART_SECTIONS {
                return Some(record.plan.event);
            }
            sections += record.plan.sections.len();
            keys.of(record.plan.event).has_event = true;
        }
        None
    })
}

/// Returns `false` after the last slice.
fn add_orders(context: &Context, shard: ShardId, slice: u128, keys: &mut Keys) -> Result<bool, Problem> {
    let part = usize::try_from(slice / ORDER_SLICES).unwrap_or(usize::MAX);
    let mut found = Vec::new();
    let exists = context.read(shard, |ledger, _| {
        ledger.visit_orders(part, |order| {
            if order.id.0 % ORDER_SLICES == slice % ORDER_SLICES && order.was_paid() {
                found.push((order.event, order.id));
            }
        })
    })?;
    for (event, order) in found {
        keys.of(event).orders.insert(order);
    }
    Ok(exists)
}

/// Returns the first ticket of the next part.
fn add_imported(
    context: &Context,
    shard: ShardId,
    from: (EventId, TicketId),
    keys: &mut Keys,
) -> Result<Option<(EventId, TicketId)>, Problem> {
    let mut found: Vec<(EventId, TicketId)> = context.read(shard, |ledger, _| {
        let rest = ledger.imported().starting_at(from);
        let rest = rest.map(|imported| (imported.event, imported.ticket.id));
        rest.take(PART_IMPORTED + 1).collect()
    })?;
    let next = found.get(PART_IMPORTED).copied();
    found.truncate(PART_IMPORTED);
    for (event, ticket) in found {
        keys.of(event).tickets.insert(ticket);
    }
    Ok(next)
}

impl Position {
    fn parse(text: &str) -> Option<Self> {
        let (kind, numbers) = text.split_once('-')?;
        let number = |text| u128::from_str_radix(text, 16).ok();
        let numbers: Vec<u128> = numbers.split('-').map(number).collect::<Option<_>>()?;
        let shard_of = |number| u16::try_from(number).ok().map(ShardId);
        match (kind, numbers.as_slice()) {
            ("events", &[event]) => Some(Self::Events(EventId(event))),
            ("orders", &[shard, layout, slice]) => Some(Self::Orders {
                shard: shard_of(shard)?,
                layout,
                slice,
            }),
            ("imported", &[shard, event, ticket]) => {
                Some(Self::Imported(shard_of(shard)?, EventId(event), TicketId(ticket)))
            }
            ("moved", &[event, from]) => Some(Self::Moved(EventId(event), from)),
            _ => None,
        }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Events(event) => write!(f, "events-{:x}", event.0),
            Self::Orders { shard, layout, slice } => write!(f, "orders-{:x}-{layout:x}-{slice:x}", shard.0),
            Self::Moved(event, from) => write!(f, "moved-{:x}-{from:x}", event.0),
            Self::Imported(shard, event, ticket) => {
                write!(f, "imported-{:x}-{:x}-{:x}", shard.0, event.0, ticket.0)
            }
        }
    }
}
