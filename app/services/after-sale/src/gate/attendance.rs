//! Attendance statistics of an event, by door and time.

use api_types::gate::{Arrivals, Attendance, Clash, Entry, Holder};
use api_types::problem::Problem;
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::halls::Places;
use base::identity::Caller;
use catalogue::text;
use ledger::Timestamp;
use ledger::scan::{Movement, RecordedScan};

use super::changes::counts;
use super::door::{DoorNames, Passed};
use super::known_tickets::{EventCopy, KnownTicket, Opener};

/// Clashes in one answer; the counts of the doors include all.
const CLASHES_MAX: usize = 1_000;

/// Attendance of an event, by door and time.
pub async fn show(
    context: &Context,
    caller: Caller,
    event_id: &str,
) -> Result<Attendance, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::Doors, &record)?;
    let passed = Passed::read(context, &record)?;
    let mut copy = EventCopy::read(context, &record)?;
    let list = move || (copy.tickets().collect::<Vec<_>>(), copy.doors);
    let (tickets, doors) = context.calculations.run(None, list).await?;
    let has_come = |known: &&KnownTicket| known.scans.iter().any(came_in);
    let valid = tickets.iter().filter(|known| !known.is_void);
    let missing = valid.clone().count() - valid.clone().filter(has_come).count();
    let places = Places::of(context, &record)?;
    let mut opener = Opener::new(context, &places);
    let clashed = tickets
        .iter()
        .filter(|known| known.scans.iter().any(is_clash));
    let mut clashes = Vec::new();
    for known in clashed.take(CLASHES_MAX) {
        let opened = opener.open(known)?;
        clashes.extend(opened.map(|opened| clash(known, opened.holder, &doors)));
    }
    let arrivals = passed.entries.iter().map(|(minute, people)| Arrivals {
        at: text::time(Timestamp(u64::from(*minute) * 60_000)),
        people: *people,
    });
    Ok(Attendance {
        people_in: passed.people_in,
        tickets: valid.count() as u64,
        missing: missing as u64,
        doors: counts(&passed),
        arrivals: arrivals.collect(),
        clashes,
    })
}

fn came_in(scan: &RecordedScan) -> bool {
    scan.movement != Movement::Exit && !scan.is_undone
}

fn is_clash(scan: &RecordedScan) -> bool {
    scan.movement == Movement::Clash && !scan.is_undone
}

fn clash(known: &KnownTicket, holder: Holder, doors: &DoorNames) -> Clash {
    let entries = known.scans.iter().filter(|scan| came_in(scan));
    let entry = |scan: &RecordedScan| Entry {
        at: text::time(scan.at()),
        door: doors
            .get(known.id.shard(), scan.door)
            .unwrap_or_default()
            .to_owned(),
        is_clash: is_clash(scan),
    };
    Clash {
        ticket_id: text::id(known.id.0),
        order_id: known.order().map(|order| text::id(order.0)),
        holder,
        entries: entries.map(entry).collect(),
    }
}
