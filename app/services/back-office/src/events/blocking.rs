//! Blocking and unblocking of seats by the box office, with or without a name.
//!
//! The request names only the seats that change. So concurrent edits are safe, and seats that are blocked while they
//! are held or sold are not lost, as they would be in a list of all blocked seats that was read from the map.

use std::collections::BTreeSet;

use api_types::office::{BlockingAnswer, BlockingRequest, NamedBlockList, NamedBlockView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::text_fields::is_line;
use catalogue::backend::SYSTEM;
use catalogue::blocks::{BLOCK_NAME_CHARS_MAX, BLOCKS_PER_EVENT_MAX, EventSeat, NamedBlock, is_blocked};
use catalogue::{CatalogueCommand, CorrectEvent, EventDetails, EventRecord, seat_ids, text};
use ledger::events::{Grid, Layout, Sale};
use ledger::{SectionNo, Timestamp};
use sale::reserve::named_seat;

use super::change::{no_correction, save};

/// Seats that one request may name.
pub(crate) const SEATS_MAX: usize = 5_000;

pub const SEATS_BYTES_MAX: usize = 1 << 20;

/// The named block with the seats of imported tickets.
const IMPORTED_BLOCK: &str = "Imported tickets";

type Seats = BTreeSet<EventSeat>;

/// The named blocks of an event.
pub async fn list(context: &Context, caller: Caller, event_id: &str) -> Result<NamedBlockList, Problem> {
    let event = parse_event_id(event_id)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let record = context.event(event)?;
    context.require(&caller, Task::Counter, &record)?;
    let id = |(section, seat): EventSeat| {
        let width = grid_of(&record, (section, seat))?.seats_per_row;
        Some(seat_ids::seat_id(record.section_name(section), width, seat))
    };
    let blocks = record.details.blocks.iter().map(|block| NamedBlockView {
        name: block.name.clone(),
        seats: block.seats().filter_map(id).collect(),
        release_at: block.release_at.map(text::time),
    });
    let blocks = blocks.collect();
    Ok(NamedBlockList { blocks })
}

/// Takes seats out of the sale or puts them back, and changes a named block.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: BlockingRequest,
) -> Result<BlockingAnswer, Problem> {
    let event = parse_event_id(event_id)?;
    let (blocked, released) = (request.block.len(), request.release.len());
    let mut about = format!("{} {blocked} blocked {released} released", text::id(event.0));
    if request.release_all {
        about.push_str(", named block released");
    } else if request.release_at.is_some() {
        about.push_str(", release time changed");
    }
    let entry = audit.entry(context, "event.seats", about);
    // A request that seems to change nothing is not proposed, so it must not be compared with an outdated block.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let version = save(context, event, &entry, |record| {
        context.require(&caller, Task::Orders, record)?;
        block_command(&request, record, context.backend.now())
    });
    let version = version.await?;
    Ok(BlockingAnswer { version })
}

/// `None` if all seats and blocks are as wanted.
fn block_command(
    request: &BlockingRequest,
    record: &EventRecord,
    now: Timestamp,
) -> Result<Option<CatalogueCommand>, Problem> {
    let mut block = read_seats(record, "block", &request.block)?;
    // The seats of imported tickets stay as they are.
    block.retain(|seat| !record.details.is_imported_seat(*seat));
    let mut release = read_seats(record, "release", &request.release)?;
    let mut correction = no_correction(record);
    let details = &mut correction.change.details;
    match request.name.as_deref().map(str::trim) {
        Some(name) if request.release_all => {
            if !block.is_empty() || request.release_at.is_some() {
                let detail = "cannot be combined with `block` or `release_at`";
                return Err(Problem::field("release_all", detail));
            }
            let known = find_block(&record.details, name);
            release.extend(known.ok_or_else(unknown_block)?.seats());
        }
        Some(name) => store_block(details, changed_block(request, name, &block, record, now)?)?,
        None if request.release_all || request.include_unnamed || request.release_at.is_some() => {
            return Err(Problem::field("name", "the name of the block is needed"));
        }
        // The time of their earlier block must not release them.
        None => details.retain_named_seats(|seat| !block.contains(&seat)),
    }
    release.retain(|seat| !record.details.is_imported_seat(*seat));
    Ok(with_seats(record, correction, &block, &release))
}

/// The block `name` with the seats and the time of the request.
fn changed_block(
    request: &BlockingRequest,
    name: &str,
    seats: &Seats,
    record: &EventRecord,
    now: Timestamp,
) -> Result<NamedBlock, Problem> {
    if !is_line(name, BLOCK_NAME_CHARS_MAX) {
        let detail = format!("1 to {BLOCK_NAME_CHARS_MAX} printable characters");
        return Err(Problem::field("name", detail));
    }
    let mut block = match find_block(&record.details, name) {
        Some(known) => known.clone(),
        None if seats.is_empty() => return Err(unknown_block()),
        None => NamedBlock {
            name: name.to_owned(),
            ..NamedBlock::default()
        },
    };
    // A seat without a name can be unusable, so it does not get a release time by being in a selected row.
    let blocks = record.details.blocks.iter();
    let named: Seats = blocks.flat_map(NamedBlock::seats).collect();
    let mut added = seats.clone();
    added.retain(|seat| request.include_unnamed || named.contains(seat) || !is_blocked(&record.plan.sections, *seat));
    if added.is_empty() && !seats.is_empty() {
        let detail = "all these seats are blocked without a name; set this field to name them";
        return Err(Problem::field("include_unnamed", detail));
    }
    block.add_seats(&added);
    block.release_at = match request.release_at.as_deref() {
        None => block.release_at,
        Some("") => None,
        Some(_) if block.seats().any(|it| record.details.is_imported_seat(it)) => {
            let detail = "imported tickets have seats of this block";
            return Err(Problem::field("release_at", detail));
        }
        Some(time) => Some(read_time(time, record, now)?),
    };
    Ok(block)
}

/// The command that makes `correction`, and blocks the seats of imported tickets. They leave their other named blocks,
/// whose release would put them on sale.
pub(crate) fn with_imported_seats(
    record: &EventRecord,
    mut correction: CorrectEvent,
    seats: &Seats,
) -> Result<Option<CatalogueCommand>, Problem> {
    let blocks = record.details.blocks.iter();
    let named: Seats = blocks.flat_map(NamedBlock::seats).collect();
    let known = find_block(&record.details, IMPORTED_BLOCK);
    let mut block = known.cloned().unwrap_or_else(|| NamedBlock {
        name: IMPORTED_BLOCK.to_owned(),
        ..NamedBlock::default()
    });
    let mut added = seats.clone();
    added.retain(|seat| named.contains(seat) || !is_blocked(&record.plan.sections, *seat));
    if !added.is_empty() {
        block.add_seats(&added);
        block.release_at = None;
        store_block(&mut correction.change.details, block)?;
    }
    Ok(with_seats(record, correction, seats, &Seats::new()))
}

/// An event as the original of a copy, at which the seats of its imported tickets are on sale.
pub(crate) fn without_imported_seats(mut record: EventRecord) -> EventRecord {
    let block = find_block(&record.details, IMPORTED_BLOCK);
    let seats: Seats = block.into_iter().flat_map(NamedBlock::seats).collect();
    for (section, plan) in (0..).map(SectionNo).zip(&mut record.plan.sections) {
        if let Layout::Seated(grid) = &mut plan.layout {
            grid.blocked.retain(|it| !seats.contains(&(section, *it)));
            grid.imported.clear();
        }
    }
    let details = &mut record.details;
    details.retain_named_seats(|seat| !seats.contains(&seat));
    record
}

/// Adds or replaces a block, and takes its seats out of the others.
fn store_block(details: &mut EventDetails, block: NamedBlock) -> Result<(), Problem> {
    let seats: Seats = block.seats().collect();
    details.retain_named_seats(|seat| !seats.contains(&seat));
    if details.blocks.len() >= BLOCKS_PER_EVENT_MAX {
        let detail = format!("an event has at most {BLOCKS_PER_EVENT_MAX} named blocks");
        return Err(Problem::field("name", detail));
    }
    details.blocks.push(block);
    details.blocks.sort_by_key(|it| it.name.to_lowercase());
    Ok(())
}

/// The command that makes `correction`, and blocks and then releases these seats. `None` if the event would stay as it
/// is.
pub(super) fn with_seats(
    record: &EventRecord,
    mut correction: CorrectEvent,
    block: &Seats,
    release: &Seats,
) -> Option<CatalogueCommand> {
    for (seats, blocks) in [(block, true), (release, false)] {
        for (section, seat) in seats {
            let section = correction.sections.get_mut(usize::from(section.0));
            if let Some(Layout::Seated(grid)) = section.map(|section| &mut section.layout) {
                match (grid.blocked.binary_search(seat), blocks) {
                    (Err(at), true) => grid.blocked.insert(at, *seat),
                    (Ok(at), false) => _ = grid.blocked.remove(at),
                    _ => {}
                }
            }
        }
    }
    let details = &mut correction.change.details;
    details.retain_named_seats(|seat| !release.contains(&seat));
    let is_same = *details == record.details && correction.sections == record.plan.sections;
    (!is_same).then(|| CatalogueCommand::CorrectEvent(Box::new(correction)))
}

/// Whether a block whose time has come is released at `time`. The blocks of a cancelled or past event stay.
pub(super) fn releases_blocks(record: &EventRecord, time: Timestamp) -> bool {
    record.plan.rules.sale != Sale::Cancelled && record.details.is_changeable(time)
}

fn read_time(time: &str, record: &EventRecord, now: Timestamp) -> Result<Timestamp, Problem> {
    let detail = match text::parse_time(time) {
        None => "an RFC 3339 time, or an empty text for none",
        Some(at) if at <= now => "a time in the future",
        Some(at) if !releases_blocks(record, at) => "the event is cancelled, or over by then",
        Some(at) => return Ok(at),
    };
    Err(Problem::field("release_at", detail))
}

fn find_block<'a>(details: &'a EventDetails, name: &str) -> Option<&'a NamedBlock> {
    let (name, mut blocks) = (name.to_lowercase(), details.blocks.iter());
    blocks.find(|block| block.name.to_lowercase() == name)
}

fn unknown_block() -> Problem {
    Problem::field("name", "no block has this name; it may have been released")
}

fn read_seats(record: &EventRecord, field: &str, ids: &[String]) -> Result<Seats, Problem> {
    check_seats_count(field, ids)?;
    let seats = ids.iter().enumerate().map(|(number, id)| {
        let seat = named_seat(record, id).filter(|seat| grid_of(record, *seat).is_some());
        seat.ok_or_else(|| Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(format!("{field}[{number}]")))
    });
    seats.collect()
}

/// `None` if the event has no such seat.
fn grid_of(record: &EventRecord, (section, seat): EventSeat) -> Option<&Grid> {
    match &record.plan.section(section)?.layout {
        Layout::Seated(grid) if grid.has_seat(seat) => Some(grid),
        _ => None,
    }
}

pub(crate) fn check_seats_count(field: &str, ids: &[String]) -> Result<(), Problem> {
    if ids.len() > SEATS_MAX {
        Err(Problem::field(field, format!("at most {SEATS_MAX} seats")))
    } else {
        Ok(())
    }
}
