//! Repairs of shards that have lost their voters (ADR 0117): the generation of each, and what the latest repair has
//! found.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cluster::SYSTEM_GROUP;
use ledger::events::Sale;
use ledger::outcome::LegSeats;
use ledger::repair::Measure;
use ledger::{EventId, ShardId, Timestamp, shard_generation};

use crate::version::REPAIR_PAUSES;
use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection, EventRecord, Restore, text};

/// Further findings take effect and are logged, but are not listed.
pub const FINDINGS_MAX: usize = 10_000;
pub const FINDING_BYTES_MAX: usize = 1_024;
/// Of an event's name in a finding.
const NAME_CHARS_MAX: usize = 100;

/// The present generation of a repaired shard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardGeneration {
    pub shard: ShardId,
    /// From 1.
    pub number: u8,
    /// The node whose copy is its first state.
    pub founder: u64,
    /// Its first voters, with their addresses. The founder is one of them.
    pub voters: Vec<(u64, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// For operators. A finding with the same text as an earlier one of this repair has no effect.
    pub text: String,
    pub measure: Option<Measure>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repairs {
    pub generations: BTreeMap<ShardId, ShardGeneration>,
    /// Shards that are lost before a repair ends become part of it.
    pub is_running: bool,
    /// Of the latest repair, oldest first.
    pub findings: Vec<String>,
    /// Events that a repair has paused, until they are resumed. Their box office sells nothing, and resuming does not
    /// open their sale early. A closed sale stays closed. Below [`REPAIR_PAUSES`], only scheduled sales are added.
    pub paused: BTreeSet<EventId>,
}

impl Catalogue {
    pub fn repairs(&self) -> &Repairs {
        &self.repairs
    }

    /// `pause_at`: the present time, if the copy can lack tickets.
    pub(crate) fn begin_repair(
        &mut self,
        new: &ShardGeneration,
        restore: &Restore,
        pause_at: Option<Timestamp>,
    ) -> CatalogueOutcome {
        let known = self.repairs.generations.get(&new.shard);
        if known == Some(new) {
            return Ok(CatalogueAcceptance::RepairRecorded);
        }
        let first = known.map_or(1, |known| known.number + 1);
        if !(1..=self.shards).contains(&new.shard.0)
            || !(first..=shard_generation::MAX).contains(&new.number)
            || !new.voters.iter().any(|(node, _)| *node == new.founder)
        {
            return Err(CatalogueRejection::RepairInvalid);
        }
        // The lost voters must not get their votes back.
        let placement = &self.registry.placement;
        let (replication, mut groups) = (placement.replication, placement.groups.clone());
        if let Some(mut desired) = groups.get(&SYSTEM_GROUP).cloned() {
            desired.leader = None;
            groups.insert(new.shard.0.into(), desired);
            self.registry.replace_placement(replication, groups);
            // The founder keeps its replica open until it has left the group.
            let group = new.shard.0.into();
            if !self.registry.belongs_to(new.founder, group) {
                self.registry.placement.retiring.insert((group, new.founder));
            }
        }
        if !std::mem::replace(&mut self.repairs.is_running, true) {
            self.repairs.findings.clear();
        }
        self.repairs.generations.insert(new.shard, new.clone());
        self.restores.push(restore.clone());
        let Some(now) = pause_at else {
            return Ok(CatalogueAcceptance::RepairRecorded);
        };
        let (events, pauses_ended) = (self.events(), self.version() >= REPAIR_PAUSES);
        let findings: Vec<_> = events
            .filter_map(|it| unknown_tickets(it, new.shard, now, pauses_ended))
            .collect();
        self.record_findings(&findings)
    }

    /// The provider may have returned money that the repaired shard does not know, so refunds wait as after a restore.
    pub(crate) fn record_findings(&mut self, findings: &[Finding]) -> CatalogueOutcome {
        if findings.iter().any(|it| it.text.len() > FINDING_BYTES_MAX) {
            return Err(CatalogueRejection::RepairInvalid);
        }
        self.is_unreconciled = true;
        let records_all = self.version() >= REPAIR_PAUSES;
        // Findings have no time. The cut of a repair is the last second before it began.
        let cut_s = self.restores.last().and_then(|it| it.cuts_s.last());
        let began_at = cut_s.map(|it| Timestamp(u64::from(*it) * 1_000));
        for Finding { text, measure } in findings {
            if self.repairs.findings.contains(text) {
                continue;
            }
            if self.repairs.findings.len() < FINDINGS_MAX {
                self.repairs.findings.push(text.clone());
            }
            let measure = measure.filter(|it| self.archive.is_live(it.event()));
            if let Some(measure) = measure
                && let Some(record) = self.events.get_mut(&measure.event())
                && let Some(version) = record.plan.version.checked_add(1)
            {
                let EventRecord { plan, details, .. } = Arc::make_mut(record);
                if let Measure::Block { section, seats, .. } = measure {
                    details.lower_capacities(section, seats.count().into());
                    // A lost order can have them, so the time of their block must not release them.
                    if let LegSeats::Numbered(lost) = seats {
                        details.retain_named_seats(|(of, seat)| of != section || !lost.as_slice().contains(&seat));
                    }
                }
                let sale = plan.rules.sale;
                let is_recorded = sale == Sale::Scheduled || (records_all && sale != Sale::Cancelled);
                if matches!(measure, Measure::Pause { .. }) && is_recorded {
                    self.repairs.paused.insert(plan.event);
                    // Release 0.6.0 has left the opening time of a sale that it opened early in the future.
                    if let (Sale::Open, Some(at)) = (sale, began_at) {
                        plan.rules.set_sale(Sale::Paused, at);
                    }
                }
                measure.apply(plan);
                plan.version = version;
            }
        }
        Ok(CatalogueAcceptance::RepairRecorded)
    }
}

/// The finding for an event that can have tickets in `shard` which no copy knows.
fn unknown_tickets(record: &EventRecord, shard: ShardId, now: Timestamp, pauses_ended: bool) -> Option<Finding> {
    let (plan, details) = (&record.plan, &record.details);
    let has_passed = |time: Option<Timestamp>| time.is_some_and(|it| it <= now);
    let has_seats = plan.sections.iter().any(|it| it.shard == shard);
    if !has_seats || plan.rules.sale == Sale::Cancelled || has_passed(details.over_at()) {
        return None;
    }
    let has_ended = plan.rules.sale.is_over() || has_passed(details.sale_end(plan.rules.opens_at));
    let pauses = pauses_ended || !has_ended;
    let (action, event) = (if pauses { "paused" } else { "check" }, plan.event);
    let name = record.name.chars().filter(|it| !it.is_control());
    let name: String = name.take(NAME_CHARS_MAX).collect();
    Some(Finding {
        text: format!(
            "{action}: event {} ({name}) can lack its newest tickets, because a core node was down or has restarted",
            text::id(event.0)
        ),
        measure: pauses.then_some(Measure::Pause { event }),
    })
}
