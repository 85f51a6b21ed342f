//! The conditions of the alerts about resellers. Every node reads them from its replicas.

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use catalogue::backend::read_catalogue;
use ledger::Timestamp;
use ledger::events::Sale;
use ledger::queue::GroupStatus;

/// A group with more entries is reported.
const GROUP_ENTRIES_MAX: u64 = 16;

/// Whether a decision about an event or a sale phase can still change who gets in.
pub(super) fn is_upcoming(record: &EventRecord, now: Timestamp) -> bool {
    let rules = &record.plan.rules;
    let is_over = if record.plan.is_phase() {
        rules.has_phase_ended(now)
    } else {
        !record.details.is_changeable(now)
    };
    rules.sale != Sale::Cancelled && !is_over
}

/// The tickets of the undecided entries in an event's fraud review; `None` if there is no alert.
pub fn suspicious_tickets(context: &Context, record: &EventRecord, now: Timestamp) -> Option<u32> {
    let watch = read_catalogue(&*context.backend, |it| it.resale_watch(record.plan.event));
    Some(watch.suspicious_tickets).filter(|tickets| *tickets > 0 && is_upcoming(record, now))
}

/// The largest group that is not exempt in the waiting room of an event or a sale phase, if it is large and the roster
/// is open.
pub fn large_group(context: &Context, record: &EventRecord, now: Timestamp) -> Result<Option<GroupStatus>, Problem> {
    let rules = &record.plan.rules;
    if rules.queue.is_none() || rules.sale == Sale::Closed || !is_upcoming(record, now) {
        return Ok(None);
    }
    context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event);
        let room = room.filter(|it| it.people_in_draw().is_none())?;
        let mut groups = room.largest_groups(room.exemptions().len() + 1).into_iter();
        groups.find(|it| !it.is_exempt && it.entries > GROUP_ENTRIES_MAX)
    })
}
