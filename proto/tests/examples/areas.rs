//! Examples of areas, with each kind and audience, and of scans on days.

use ledger::command::{RecordScans, Scan};
use ledger::events::{Area, AreaKind, Audience, CapacityPool, SectionPlan};
use ledger::scan::{Period, ScanAction, ScanId};
use ledger::snapshot::Part;
use ledger::*;

use super::commands::plan;

#[rustfmt::skip] // one value a line
pub fn commands() -> [(&'static str, Command); 2] {
    let mut plan = plan();
    let terms = [(AreaKind::Admission, Audience::Public), (AreaKind::Extra, Audience::Code), (AreaKind::Donation, Audience::Office), (AreaKind::Admission, Audience::Closed)];
    let standing = plan.sections[1].clone();
    plan.sections.extend(terms.map(|(kind, audience)| {
        let pools = vec![CapacityPool { number: 3, capacity: 4 }, CapacityPool { number: 5, capacity: 6 }];
        let area = Area { kind, audience, opens_at: Timestamp(1), ends_at: Timestamp(2), is_added: true, pools };
        SectionPlan { area: Some(Box::new(area)), ..standing.clone() }
    }));
    let period = Some(Period { from: Timestamp(7), until: Timestamp(8) });
    let scan = Scan { id: ScanId(9), ticket: TicketId(10), revision: 11, action: ScanAction::Entry, at: Timestamp(12), is_offline: false, period };
    let scans = RecordScans { event: plan.event, door: "A".into(), re_entry: false, scans: vec![scan] };
    [("install_areas", Command::InstallEvent(Box::new(plan))), ("record_scans_of_a_day", Command::RecordScans(Box::new(scans)))]
}

/// The doors have counted exits.
pub fn parts_with_exits() -> Vec<Part> {
    let mut parts = super::snapshots::parts_with_scans();
    for part in &mut parts {
        if let Part::Doors(events) = part {
            events.iter_mut().for_each(|(_, doors)| doors.exits = [(13, 1)].into());
        }
    }
    parts
}
