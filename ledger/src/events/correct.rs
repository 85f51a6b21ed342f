//! Corrections of a published event: its prices, blocked seats, standing capacities and areas.
//!
//! Existing orders keep their seats and the prices that their buyers were shown. If a correction blocks a seat that
//! belongs to an order, the block takes effect when the order releases the seat.

use super::EventPlan;
use super::validate::{may_follow, valid_rules, valid_sections};
use crate::ids::Timestamp;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::version;

impl EventPlan {
    /// Whether this plan is an allowed correction of the event's plan `before` at this cluster version, so that every
    /// shard accepts it.
    pub fn corrects(&self, before: &Self, version: u16) -> bool {
        let mut sections = self.sections.iter().zip(&before.sections);
        let mut added = self.sections.iter().skip(before.sections.len());
        self.sections.len() >= before.sections.len()
            && added.all(|it| it.is_added() && before.shards().contains(&it.shard))
            && sections.all(|(section, before)| {
                let adds_types = section.type_prices.len() > before.type_prices.len();
                section.corrects(before) && (!adds_types || version >= version::TICKET_TYPES_ADDED)
            })
            && valid_sections(self, version)
            && before.may_have_tour(&self.rules, false, version)
            && valid_rules(&self.rules)
            && may_follow(&before.rules, &self.rules)
    }
}

impl Ledger {
    /// Replaces an event's sections with those of a newer plan. This function also validates the plan's rules, but
    /// leaves it to the caller to install them. An invalid plan therefore changes neither the sections nor the rules.
    pub(super) fn correct_sections(&mut self, plan: &EventPlan, now: Timestamp) -> Result<(), Rejection> {
        let known = self.events.get(&plan.event);
        let known = &known.ok_or(Rejection::EventUnknown)?.plan;
        if self.version < version::SECTIONS_CORRECTED || plan.version == known.version {
            return Err(Rejection::EventExistsWithDifferentContent);
        }
        if plan.version < known.version {
            return Ok(());
        }
        if !plan.corrects(known, self.version) {
            return Err(Rejection::EventInvalid);
        }
        probes::reached(probes::Mark::EventCorrected);
        self.keep_shown_prices(plan.event);
        self.seats.correct(plan, now, &mut self.due);
        if let Some(state) = self.events.get_mut(&plan.event) {
            state.plan.sections.clone_from(&plan.sections);
        }
        Ok(())
    }
}
