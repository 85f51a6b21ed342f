//! The standing places that further imported tickets can get.

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::SectionNo;
use ledger::events::{EventPlan, Layout};
use sale::events::browse::shards;

use super::occupied::Occupied;

/// The places left in each capacity, with the sections that share it.
pub(super) struct Room(Vec<(u32, Vec<SectionNo>)>);

impl Room {
    /// What the event's orders and the imported tickets in `occupied` leave. The quantity of a price tier is no limit.
    pub fn beside(context: &Context, record: &EventRecord, occupied: &Occupied) -> Result<Self, Problem> {
        let plan = EventPlan {
            sections: occupied.correction(record)?.sections,
            ..record.plan.clone()
        };
        let pools = plan.pools().into_iter();
        let mut left = Vec::from_iter(pools.map(|(pool, members)| (pool.capacity, members)));
        for (number, section) in (0..).map(SectionNo).zip(&plan.sections) {
            if let Layout::Standing { capacity } = section.layout
                && section.area.as_ref().is_none_or(|it| it.pools.is_empty())
            {
                left.push((capacity, vec![number]));
            }
        }
        let mut room = Self(left);
        for shard in shards(record) {
            context.read_seats(shard, plan.event, |seats, _| {
                for section in seats.sections() {
                    room.reduce(section.key().section, seats.places_in_use(section));
                }
            })?;
        }
        Ok(room)
    }

    /// Takes one place of a section. `false` if it has none.
    pub fn take(&mut self, section: SectionNo) -> bool {
        let mut limits = self.0.iter();
        let is_free = limits.all(|(left, members)| *left > 0 || !members.contains(&section));
        self.reduce(section, is_free.into());
        is_free
    }

    fn reduce(&mut self, section: SectionNo, places: u32) {
        for (left, _) in self.0.iter_mut().filter(|it| it.1.contains(&section)) {
            *left = left.saturating_sub(places);
        }
    }
}
