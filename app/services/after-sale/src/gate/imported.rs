//! Lookup of tickets that another system has sold.

use api_types::problem::Problem;
use base::Context;
use base::auth::Task;
use base::identity::{Caller, Role};
use base::keys::code::ShortCode;
use catalogue::EventRecord;
use ledger::{ShardId, TicketId};

use super::imported_details::ticket_id;

/// Whether the event has a valid imported ticket.
pub(super) fn has_valid(context: &Context, record: &EventRecord) -> Result<bool, Problem> {
    context.read(shard(record), |ledger, _| {
        let mut imported = ledger.imported().of_event(record.plan.event);
        imported.any(|known| !known.ticket.is_void)
    })
}

/// Whether lists for the doors hide the ids and code ends of imported tickets from `caller`, because short codes can be
/// guessed from them. A caller with the right to import learns the codes anyway.
pub(super) fn hides_codes(context: &Context, caller: &Caller, record: &EventRecord) -> bool {
    caller.role == Role::ReadOnly || !context.rights(caller).may(Task::Sale, record)
}

/// The shard that keeps an event's imported tickets. Sections are only added behind the others.
pub fn shard(record: &EventRecord) -> ShardId {
    let first = record.plan.sections.first();
    first.map_or(ShardId(1), |section| section.shard)
}

/// The ticket that another system has sold with this code.
pub fn find(context: &Context, record: &EventRecord, code: ShortCode) -> Result<Option<TicketId>, Problem> {
    let (event, shard) = (record.plan.event, shard(record));
    let id = ticket_id(event, shard, code);
    let is_known = context.read(shard, |ledger, _| ledger.imported().get(event, id).is_some())?;
    Ok(is_known.then_some(id))
}
