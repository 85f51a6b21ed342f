//! Blocking and unblocking of seats by the box office.
//!
//! The request names only the seats that change. So concurrent edits are safe, and seats that are blocked while they are held or
//! sold are not lost, as they would be in a list of all blocked seats that was read from the map.

use api_types::office::{BlockingAnswer, BlockingRequest};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::{CatalogueCommand, EventRecord, text};
use ledger::events::Layout;
use sale::reserve::named_seat;

use super::change::{no_correction, save};

/// Seats that one request may name.
pub(crate) const SEATS_MAX: usize = 5_000;

pub const SEATS_BYTES_MAX: usize = 1 << 20;

/// Takes seats out of the sale, or puts them back.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: BlockingRequest,
) -> Result<BlockingAnswer, Problem> {
    let event = parse_event_id(event_id)?;
    let (blocked, released) = (request.block.len(), request.release.len());
    let about = format!(
        "{} {blocked} blocked {released} released",
        text::id(event.0)
    );
    let entry = audit.entry(context, "event.seats", about);
    let version = save(context, event, &entry, |record| {
        context.require(&caller, Task::Orders, record)?;
        block_command(&request, record)
    });
    let version = version.await?;
    Ok(BlockingAnswer { version })
}

/// `None` if all seats are as wanted.
pub(crate) fn block_command(
    request: &BlockingRequest,
    record: &EventRecord,
) -> Result<Option<CatalogueCommand>, Problem> {
    let mut correction = no_correction(record);
    for (field, ids, is_blocked) in [
        ("block", &request.block, true),
        ("release", &request.release, false),
    ] {
        check_seats_count(field, ids)?;
        for (number, id) in ids.iter().enumerate() {
            let unknown = || {
                let problem = Problem::new(Code::SEAT_UNKNOWN, "no such seat");
                problem.at(format!("{field}[{number}]"))
            };
            let (section, seat) = named_seat(record, id).ok_or_else(unknown)?;
            let section = correction.sections.get_mut(usize::from(section.0));
            let Some(Layout::Seated(grid)) = section.map(|section| &mut section.layout) else {
                return Err(unknown());
            };
            if !grid.has_seat(seat) {
                return Err(unknown());
            }
            match (grid.blocked.binary_search(&seat), is_blocked) {
                (Err(at), true) => grid.blocked.insert(at, seat),
                (Ok(at), false) => drop(grid.blocked.remove(at)),
                _ => {}
            }
        }
    }
    let is_same = correction.sections == record.plan.sections;
    Ok((!is_same).then(|| CatalogueCommand::CorrectEvent(Box::new(correction))))
}

pub(crate) fn check_seats_count(field: &str, ids: &[String]) -> Result<(), Problem> {
    match ids.len() > SEATS_MAX {
        true => Err(Problem::field(field, format!("at most {SEATS_MAX} seats"))),
        false => Ok(()),
    }
}
