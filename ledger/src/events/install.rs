//! Installing an event in a shard, and changing its rules.

use super::EventState;
use super::validate::{may_follow, valid_rules, valid_sections};
use super::{EventPlan, EventRules, Sale};
use crate::change::Change;
use crate::ids::*;
use crate::limits::EVENTS_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    pub(crate) fn install_event(&mut self, plan: &EventPlan, now: Timestamp) -> Outcome {
        if let Some(known) = self.events.get(&plan.event) {
            if known.plan.sections != plan.sections {
                self.correct_sections(plan, now)?;
            }
            return match self.set_rules(plan.event, plan.version, &plan.rules, now) {
                Err(Rejection::VersionOld) => Ok(Acceptance::EventInstalled),
                answer => answer,
            };
        }
        if self.removed_events.contains(&plan.event) || self.archive.is_dropped(plan.event) {
            return Err(Rejection::EventUnknown);
        }
        if self.events.len() >= probes::limit(EVENTS_MAX, 3)
            || !valid_sections(plan, self.version)
            || !plan.may_have_tour(&plan.rules, true, self.version)
            || !valid_rules(&plan.rules)
        {
            return Err(Rejection::EventInvalid);
        }
        self.seats.install(plan, self.shard);
        self.tours.add(plan);
        self.orders.index_buyers(plan.event, plan.has_areas());
        self.orders
            .set_cancelled(plan.event, plan.rules.sale == Sale::Cancelled);
        self.events.insert(
            plan.event,
            EventState {
                plan: plan.clone(),
                waiting_room_due: None,
            },
        );
        self.record_change(Change::EventInstalled {
            event: plan.event,
            version: plan.version,
        });
        self.open_waiting_room(plan.event, now);
        self.follow_pauses(plan.event, now);
        if plan.has_areas() {
            self.seats.report_stock_again(plan.event, now, &mut self.due);
        }
        self.request_stock(plan);
        self.schedule_phase_stock(plan.event, now);
        Ok(Acceptance::EventInstalled)
    }

    pub(crate) fn set_rules(&mut self, event: EventId, version: u64, rules: &EventRules, now: Timestamp) -> Outcome {
        let known = self.events.get_mut(&event).ok_or(Rejection::EventUnknown)?;
        let plan = &mut known.plan;
        if version < plan.version {
            return Err(Rejection::VersionOld);
        }
        if version == plan.version {
            return if plan.rules == *rules {
                Ok(Acceptance::EventInstalled)
            } else {
                Err(Rejection::EventExistsWithDifferentContent)
            };
        }
        if !valid_rules(rules) || !may_follow(&plan.rules, rules) || !plan.may_have_tour(rules, false, self.version) {
            return Err(Rejection::EventInvalid);
        }
        plan.version = version;
        let before = std::mem::replace(&mut plan.rules, rules.clone());
        self.on_rules_changed(event, &before, rules);
        self.seats.set_rules(event, rules);
        // An event that joins a tour begins to report when its areas open and end.
        if self.events.get(&event).is_some_and(|it| it.plan.has_areas()) {
            self.orders.index_buyers(event, true);
            self.seats.schedule_stock_report(event, now, &mut self.due);
        }
        self.orders.set_cancelled(event, rules.sale == Sale::Cancelled);
        self.record_change(Change::RulesChanged { event, version });
        self.follow_pauses(event, now);
        self.schedule_waiting_room(event, now);
        self.schedule_phase_stock(event, now);
        Ok(Acceptance::EventInstalled)
    }
}
