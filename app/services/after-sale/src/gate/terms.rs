//! Days and areas at the doors of an event (ADR 0137).
//!
//! Nodes and relays decide with this module, and phones without a connection alike (`web/assets/gate/decision.js`).
//! `web/tests/gate/page/door-rules.json` has examples that both have to pass.

use api_types::events::AreaKind;
use api_types::gate::GateArea;
use api_types::tickets::Instead;
use catalogue::{Day, DoorPlan, DoorRules, EventRecord, text};
use ledger::Timestamp;
use ledger::events::NEVER;
use ledger::scan::{Period, RecordedScan};
use sale::events::areas::kind_view;
use sale::tickets::scans::{refusal_of, use_during};

/// The section number of a listed ticket that another system has sold.
pub const NO_SECTION: u16 = u16::MAX;

/// Empty for an event without areas.
#[derive(Clone, Debug, Default)]
pub struct Terms {
    /// Empty unless a ticket has days.
    pub days: Vec<Day>,
    pub areas: Vec<GateArea>,
}

impl Terms {
    pub fn of(record: &EventRecord) -> Self {
        let details = &record.details;
        let areas = details.areas.iter().map(|area| GateArea {
            name: area.name.clone(),
            kind: kind_view(area.kind),
            sections: area.sections().map(|it| record.section_name(it).to_owned()).collect(),
            days: area.days.clone(),
        });
        let has_days = details.areas.iter().any(|area| !area.days.is_empty());
        Self {
            days: if has_days { details.days.clone() } else { Vec::new() },
            areas: areas.collect(),
        }
    }

    /// The area of the event's section with this name.
    pub fn area(&self, section: Option<&str>) -> Option<&GateArea> {
        let section = section?;
        self.areas
            .iter()
            .find(|area| area.sections.iter().any(|it| it == section))
    }

    /// The days with the periods whose scans count for them. A time between two days belongs to the closer one, so that
    /// an early entry and a late exit count for the day that was meant.
    pub fn periods(&self) -> impl Iterator<Item = (&Day, Period)> {
        let middle = |before: &Day, after: &Day| Timestamp(before.ends_at.0.midpoint(after.starts_at.0));
        self.days.iter().enumerate().map(move |(at, day)| {
            let (before, after) = (self.days[..at].last(), self.days.get(at + 1));
            let period = Period {
                from: before.map_or(Timestamp(0), |before| middle(before, day)),
                until: after.map_or(NEVER, |after| middle(day, after)),
            };
            (day, period)
        })
    }

    /// `None` for an event without days.
    pub fn day_at(&self, at: Timestamp) -> Option<(&Day, Period)> {
        self.periods().find(|(_, period)| period.contains(at))
    }

    pub fn period_at(&self, at: Timestamp) -> Option<Period> {
        self.day_at(at).map(|(_, period)| period)
    }

    /// [`ledger::scan::Scan::period`] for a ticket of an area.
    pub fn period_for(&self, area: Option<&GateArea>, at: Timestamp) -> Option<Period> {
        area.filter(|area| !area.days.is_empty())
            .and_then(|_| self.period_at(at))
    }

    /// The time that is recorded for a scan. Clocks of scanners can be wrong, and an online scan counts for the current
    /// day.
    pub fn time_of_scan(&self, at: Timestamp, is_offline: bool, now: Timestamp) -> Timestamp {
        if is_offline || self.period_at(at) == self.period_at(now) {
            at.min(now)
        } else {
            now
        }
    }

    /// [`use_during`] for each day on which a ticket was used, or once at an event without days.
    pub fn uses<'a>(&self, scans: &'a [RecordedScan]) -> impl Iterator<Item = (&'static str, &'a RecordedScan)> {
        let days = self.periods().map(|(_, period)| Some(period));
        let periods = days.chain(self.days.is_empty().then_some(None));
        periods.filter_map(move |period| use_during(scans, period))
    }

    /// The result if `door` does not admit the holder of a valid ticket now. See [`DoorPlan::refusal`] for `parts`.
    pub fn refusal(
        &self,
        plan: DoorPlan<'_>,
        door: &str,
        mut parts: Vec<String>,
        area: Option<&GateArea>,
        now: Timestamp,
    ) -> Option<(&'static str, Instead)> {
        let Some(area) = area else {
            return plan.refusal(door, &parts, now).map(refusal_of);
        };
        parts.push(area.name.clone());
        let names_it = |rules: &&DoorRules| rules.sections.iter().any(|it| parts.contains(it));
        let doors = plan.doors.iter().filter(|it| !is_extra(area) || names_it(it));
        let doors: Vec<DoorRules> = doors.cloned().collect();
        if is_extra(area) && doors.iter().all(|rules| rules.name != door) {
            let instead = Instead {
                doors: doors.into_iter().map(|rules| rules.name).collect(),
                ..Instead::default()
            };
            return Some(("no_admission", instead));
        }
        let plan = DoorPlan { doors: &doors, ..plan };
        self.day_refusal(area, now)
            .or_else(|| plan.refusal(door, &parts, now).map(refusal_of))
    }

    fn day_refusal(&self, area: &GateArea, now: Timestamp) -> Option<(&'static str, Instead)> {
        let (day, _) = self.day_at(now).filter(|_| !area.days.is_empty())?;
        let (result, opens_at, closed_at) = if !area.days.contains(&day.name) {
            ("wrong_day", None, None)
        } else if now < day.starts_at {
            ("too_early", Some(day.starts_at), None)
        } else if now >= day.ends_at {
            ("too_late", None, Some(day.ends_at))
        } else {
            return None;
        };
        let instead = Instead {
            doors: Vec::new(),
            opens_at: opens_at.map(text::time),
            closed_at: closed_at.map(text::time),
            days: area.days.clone(),
        };
        Some((result, instead))
    }
}

/// Donations included.
pub fn is_extra(area: &GateArea) -> bool {
    area.kind != AreaKind::Ticket
}

pub(super) fn is_donation(area: &GateArea) -> bool {
    area.kind == AreaKind::Donation
}
