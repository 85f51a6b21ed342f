//! All keys, in parts of limited size: first the events, then the orders and the imported tickets of each shard.
//!
//! The state changes during a copy. Its cursor is taken before it, so the facts after the cursor correct every row that has changed.

use std::fmt;

use api_types::problem::Problem;
use api_types::record::{CopyView, StartView};
use ledger::event::Layout;
use ledger::{EventId, ShardId, TicketId};

use super::keys::Keys;
use crate::Context;
use crate::feed::Cursor;

/// A part ends with the event in which it has reached this number of sections.
const PART_SECTIONS: usize = 1_000;
const PART_IMPORTED: usize = 5_000;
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
    Ok(StartView {
        cursor,
        position: Position::Events(EventId(0)).to_string(),
        size,
    })
}

/// The part at a position. `layout_of` identifies a shard's state in memory: it has to differ between processes, and to change when the
/// state is replaced. In another layout, the shard's orders are copied from the beginning.
///
/// # Errors
/// The position is malformed, or as [`Keys::page`].
pub fn part(
    context: &Context,
    position: &str,
    layout_of: &dyn Fn(ShardId) -> u128,
) -> Result<CopyView, Problem> {
    let malformed = || Problem::field("position", "must be taken from the previous response");
    let first_orders = |shard| Position::Orders {
        shard,
        layout: layout_of(shard),
        slice: 0,
    };
    let mut keys = Keys::default();
    let next = match Position::parse(position).ok_or_else(malformed)? {
        Position::Events(from) => {
            let next = add_events(context, from, &mut keys);
            Some(next.map_or_else(|| first_orders(ShardId(1)), Position::Events))
        }
        Position::Orders {
            shard,
            layout,
            slice,
        } => {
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
        Position::Imported(shard, event, ticket) => {
            match add_imported(context, shard, (event, ticket), &mut keys)? {
                Some((event, ticket)) => Some(Position::Imported(shard, event, ticket)),
                None => {
                    let is_last = shard.0 >= context.router()?.count();
                    (!is_last).then(|| first_orders(ShardId(shard.0 + 1)))
                }
            }
        }
    };
    Ok(CopyView {
        page: keys.page(context)?,
        position: next.map(|next| next.to_string()),
    })
}

/// Returns the first event of the next part.
fn add_events(context: &Context, from: EventId, keys: &mut Keys) -> Option<EventId> {
    let mut events = context.backend.events();
    events.retain(|record| record.plan.event >= from);
    events.sort_unstable_by_key(|record| record.plan.event);
    let mut sections = 0;
    for record in events {
        if sections >= PART_SECTIONS {
            return Some(record.plan.event);
        }
        sections += record.plan.sections.len();
        keys.of(record.plan.event).has_event = true;
    }
    None
}

/// Returns `false` after the last slice.
fn add_orders(
    context: &Context,
    shard: ShardId,
    slice: u128,
    keys: &mut Keys,
) -> Result<bool, Problem> {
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
            ("imported", &[shard, event, ticket]) => Some(Self::Imported(
                shard_of(shard)?,
                EventId(event),
                TicketId(ticket),
            )),
            _ => None,
        }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Events(event) => write!(f, "events-{:x}", event.0),
            Self::Orders {
                shard,
                layout,
                slice,
            } => write!(f, "orders-{:x}-{layout:x}-{slice:x}", shard.0),
            Self::Imported(shard, event, ticket) => {
                write!(f, "imported-{:x}-{:x}-{:x}", shard.0, event.0, ticket.0)
            }
        }
    }
}
