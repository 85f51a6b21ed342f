//! Attendance statistics of an event, by day, door and time.

use api_types::gate::{Arrivals, Attendance, Clash, DayAttendance, Entry, GateArea, Holder};
use api_types::problem::Problem;
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::halls::Places;
use base::identity::Caller;
use catalogue::{Day, text};
use ledger::scan::{Movement, Period, RecordedScan};
use ledger::{TicketId, Timestamp};

use super::changes::counts;
use super::door::{DoorNames, Passed};
use super::imported::hides_codes;
use super::known_tickets::{EventCopy, KnownTicket, Opener};
use super::scan_order::in_time_order;
use super::terms::{Terms, is_extra};

/// Clashes in one answer; the counts of the doors include all.
const CLASHES_MAX: usize = 1_000;

/// Attendance of an event, by door and time.
pub async fn show(context: &Context, caller: Caller, event_id: &str) -> Result<Attendance, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::Doors, &record)?;
    let passed = Passed::read(context, &record)?;
    let mut copy = EventCopy::read(context, &record)?;
    let list = move || (copy.tickets().collect::<Vec<_>>(), copy.doors);
    let (tickets, doors) = context.calculations.run(None, list).await?;
    let terms = Terms::of(&record);
    let valid = tickets.iter().filter(|known| !known.is_void);
    let valid = valid.map(|known| (known, terms.area(known.section(&record))));
    let valid: Vec<_> = valid.filter(|(_, area)| !area.is_some_and(is_extra)).collect();
    let (mut days, mut today) = (Vec::new(), None);
    for (day, period) in terms.periods() {
        let (tickets, missing) = count(&valid, Some((day, period)));
        if period.contains(context.backend.now()) {
            today = Some((tickets, missing));
        }
        days.push(DayAttendance {
            name: day.name.clone(),
            starts_at: text::time(day.starts_at),
            ends_at: text::time(day.ends_at),
            tickets,
            missing,
            people_in: Passed::during(context, &record, Some(period))?.people_in,
        });
    }
    let (expected, missing) = today.unwrap_or_else(|| count(&valid, None));
    let places = Places::of(context, &record)?;
    let mut opener = Opener::new(context, &places);
    let clashed = tickets.iter().filter(|known| known.scans.iter().any(is_clash));
    let (mut clashes, hides) = (Vec::new(), hides_codes(context, &caller, &record));
    for known in clashed.take(CLASHES_MAX) {
        let opened = opener.open(known)?;
        let id = if hides && known.order().is_none() {
            context.config.people.imported_ticket_id(known.id)
        } else {
            known.id
        };
        clashes.extend(opened.map(|opened| clash(known, id, opened.holder, &doors, &terms)));
    }
    let arrivals = passed.entries.iter().map(|(minute, people)| Arrivals {
        at: text::time(Timestamp(u64::from(*minute) * 60_000)),
        people: *people,
    });
    Ok(Attendance {
        people_in: passed.people_in,
        tickets: expected,
        missing,
        doors: counts(&passed),
        arrivals: arrivals.collect(),
        clashes,
        days,
    })
}

/// The admissions of a day or of the whole event, and those of them that were not scanned.
fn count(valid: &[(&KnownTicket, Option<&GateArea>)], day: Option<(&Day, Period)>) -> (u64, u64) {
    let (mut tickets, mut missing) = (0, 0);
    for (known, area) in valid {
        let entries = || known.scans.iter().filter(|scan| came_in(scan));
        let has_come = entries().any(|scan| scan.is_within(day.map(|(_, period)| period)));
        let is_expected = match (area.filter(|it| !it.days.is_empty()), day) {
            (Some(area), Some((day, _))) => area.days.contains(&day.name),
            _ => entries().next().is_none(),
        };
        tickets += u64::from(has_come || is_expected);
        missing += u64::from(!has_come && is_expected);
    }
    (tickets, missing)
}

fn came_in(scan: &RecordedScan) -> bool {
    scan.movement != Movement::Exit && !scan.is_undone
}

fn is_clash(scan: &RecordedScan) -> bool {
    scan.movement == Movement::Clash && !scan.is_undone
}

fn clash(known: &KnownTicket, id: TicketId, holder: Holder, doors: &DoorNames, terms: &Terms) -> Clash {
    let scans = in_time_order(terms, &known.scans);
    let entries = scans.iter().filter(|scan| came_in(scan));
    let entry = |scan: &RecordedScan| Entry {
        at: text::time(scan.at()),
        door: doors.get(known.id.shard(), scan.door).unwrap_or_default().to_owned(),
        is_clash: is_clash(scan),
    };
    Clash {
        ticket_id: text::id(id.0),
        order_id: known.order().map(|order| text::id(order.0)),
        holder,
        entries: entries.map(entry).collect(),
    }
}
