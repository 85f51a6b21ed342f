//! Search for the best available seats, excluding seats that the buyer has already been offered and declined.
//!
//! The ledger's search cannot exclude seats. So this module runs the same search on a local copy of the sections, in
//! which the declined seats are blocked. The seats found are then requested by their ids. Another buyer may take them
//! first, so the search returns several alternatives to try in turn.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::SaleContext;
use catalogue::EventRecord;
use ledger::command::{HoldLeg, LegWant, Want};
use ledger::due::DueIndex;
use ledger::events::{EventPlan, Grid, Layout, SectionPlan};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::outcome::LegSeats;
use ledger::seats::{SeatStatus, SeatTable};
use ledger::{BuyerId, EventId, LegKey, OrderId, SeatNo, SectionKey, SectionNo, ShardId, Timestamp, version};

pub(crate) const ATTEMPTS_MAX: usize = 4;

/// How many sections are copied and searched at once. The best sections come first, so most searches need only one such
/// group.
const SECTIONS_AT_ONCE: usize = 16;

/// The searches for `count` seats: one for each leg that they fill. Only the first is for a wheelchair space.
pub fn best_wants(sections: &[SectionNo], count: u8, accessible: bool) -> impl Iterator<Item = Want> {
    (0..count).step_by(SEATS_PER_LEG_MAX).map(move |found| Want::Best {
        sections: sections.to_vec(),
        count: (count - found).min(SEATS_PER_LEG_MAX as u8),
        accessible: accessible && found == 0,
    })
}

pub struct Search<'a> {
    /// The sections to search, each with its shard, the best first.
    pub sections: &'a [(ShardId, SectionNo)],
    pub count: u8,
    pub accessible: bool,
    pub except: &'a BTreeSet<(SectionNo, SeatNo)>,
}

impl Search<'_> {
    /// Finds up to [`ATTEMPTS_MAX`] alternative groups of seats, the best first. Empty if only excluded seats are
    /// available.
    pub fn attempts(&self, context: &SaleContext, record: &EventRecord) -> Result<Vec<Vec<LegWant>>, Problem> {
        let mut found = Vec::new();
        for part in self.sections.chunk_by(|(one, _), (next, _)| one == next) {
            for sections in part.chunks(SECTIONS_AT_ONCE) {
                let shard = sections[0].0;
                let copy = context.read(shard, |ledger, _| {
                    let copied = sections
                        .iter()
                        .map(|(_, section)| self.copy(ledger.seats(), record, *section));
                    copied.collect::<Vec<SectionPlan>>()
                })?;
                let leg = |(section, seats): (SectionNo, LegSeats)| {
                    let (_, section) = sections[usize::from(section.0)];
                    let want = match seats {
                        LegSeats::Numbered(seats) => Want::Seats { section, seats },
                        LegSeats::Standing(count) => Want::Standing { section, count },
                    };
                    LegWant { shard, want }
                };
                for group in self.search(record, copy, ATTEMPTS_MAX - found.len()) {
                    found.push(Vec::from_iter(group.into_iter().map(leg)));
                }
                if found.len() == ATTEMPTS_MAX {
                    return Ok(found);
                }
            }
        }
        Ok(found)
    }

    /// Copies a section's seat plan, and marks as blocked every seat that is not available or that the buyer has
    /// excluded.
    fn copy(&self, seats: &SeatTable, record: &EventRecord, section: SectionNo) -> SectionPlan {
        let plan = record.plan.section(section).expect("a section of the plan");
        let Layout::Seated(grid) = &plan.layout else {
            return plan.clone();
        };
        let key = SectionKey {
            event: record.plan.event,
            section,
        };
        let states = seats.section(key).into_iter().flat_map(|section| section.states());
        let is_wanted =
            |seat: SeatNo, status| status == Some(SeatStatus::Available) && !self.except.contains(&(section, seat));
        let cells = (0..).map(SeatNo).zip(states);
        let blocked = cells.filter(|(seat, status)| !is_wanted(*seat, *status));
        let layout = Layout::Seated(Grid {
            blocked: blocked.map(|(seat, _)| seat).collect(),
            ..grid.clone()
        });
        SectionPlan {
            shard: ShardId(1),
            layout,
            ..plan.clone()
        }
    }

    /// Finds up to `max` groups of the best available seats, with no seat in two groups. Each group is held in a
    /// temporary seat table, so that the next search skips it. The returned section numbers are indexes into
    /// `sections`.
    fn search(&self, record: &EventRecord, sections: Vec<SectionPlan>, max: usize) -> Vec<Vec<(SectionNo, LegSeats)>> {
        let event = EventId(1);
        let numbers = (0..sections.len()).map(|number| SectionNo(number as u16));
        let numbers: Vec<SectionNo> = numbers.collect();
        let mut seats = SeatTable::default();
        let plan = EventPlan {
            event,
            version: 1,
            rules: record.plan.rules.clone(),
            sections,
        };
        seats.install(&plan, ShardId(1));
        let hold = |number: usize, leg: u8, want: Want| HoldLeg {
            leg: LegKey {
                order: OrderId(number as u128),
                leg,
            },
            event,
            buyer: BuyerId(1),
            want,
            until: Timestamp(1),
            phase: 0,
        };
        let mut due = DueIndex::default();
        let found = (0..max).map_while(|number| {
            let wants = best_wants(&numbers, self.count, self.accessible);
            let legs = wants.zip(0..).map(|(want, leg)| {
                let hold = hold(number, leg, want);
                let held = seats.hold(&hold, Timestamp(0), &mut due, false, version::NEWEST);
                held.ok().map(|held| (held.section, held.seats))
            });
            legs.collect::<Option<Vec<_>>>()
        });
        found.collect()
    }
}
