//! P7: while a sale is paused, or every night of a phase, its waiting room neither admits nor skips anyone (ADR 0157).

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::Change;
use ledger::events::{EventRules, Sale};
use ledger::{Command, EventId, ShardId, Timestamp, version};

use super::RunRecord;

/// The rules and the running pauses in one shard.
#[derive(Default)]
struct Shard<'a> {
    version: u16,
    rules: BTreeMap<EventId, &'a EventRules>,
    /// The waiting rooms that the rules pause, whatever the stock is.
    paused: BTreeSet<EventId>,
    paused_since: BTreeMap<EventId, Timestamp>,
}

impl Shard<'_> {
    /// Without stock, one paused night is enough. The log does not show the stock; `ledger/tests/tours.rs` checks it.
    fn is_paused(&self, room: &EventRules, lacks_stock: bool) -> bool {
        let tour = |rules: &EventRules| rules.tour.as_ref().map(|it| it.id);
        let is_night = |it: &&&EventRules| tour(it) == tour(room) && it.phase().is_none();
        let has = |sale| self.rules.values().filter(is_night).any(|it| it.sale == sale);
        let has_paused_nights = has(Sale::Paused) && (lacks_stock || !has(Sale::Open) && !has(Sale::Scheduled));
        self.version >= version::PAUSES_STOP_TURNS
            && (room.sale == Sale::Paused || room.phase().is_some() && has_paused_nights)
    }
}

#[derive(Default)]
pub(super) struct Pauses {
    /// The total length of each waiting room's pauses that have ended, in the shard that keeps it.
    pub(super) length_ms: BTreeMap<EventId, u64>,
    wrong: Vec<String>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    pauses(record).wrong
}

pub(super) fn pauses(record: &RunRecord) -> Pauses {
    let (mut shards, mut found) = (BTreeMap::<ShardId, Shard>::new(), Pauses::default());
    for entry in &record.entries {
        let shard = shards.entry(entry.shard).or_default();
        for applied in &entry.commands {
            let mut has_changed = false;
            if let Command::SetVersion { version } = applied.command {
                (shard.version, has_changed) = (shard.version.max(version), true);
            }
            for change in &applied.changes {
                match change {
                    Change::EventInstalled { .. } | Change::RulesChanged { .. } => {
                        shard.rules.extend(applied.rules());
                        has_changed = true;
                    }
                    Change::QueueAdmitted { event, .. } if shard.paused.contains(event) => {
                        found.wrong.push(format!("{event:?} has admitted during a pause"));
                    }
                    _ => {}
                }
            }
            for (event, rules) in shard.rules.iter().filter(|_| has_changed) {
                if shard.is_paused(rules, false) && rules.waiting_room_shard == entry.shard {
                    shard.paused.insert(*event);
                } else {
                    shard.paused.remove(event);
                }
            }
        }
        for (event, rules) in &shard.rules {
            let lacks_stock = entry.paused_phases.contains(event) && shard.is_paused(rules, true);
            if shard.paused.contains(event) || lacks_stock && rules.waiting_room_shard == entry.shard {
                shard.paused_since.entry(*event).or_insert(entry.clock);
            } else if let Some(since) = shard.paused_since.remove(event) {
                *found.length_ms.entry(*event).or_default() += entry.clock.since_ms(since);
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{PHASE, caused, tour_with};

    #[test]
    fn a_phase_admits_nobody_while_its_only_night_is_paused() {
        let wrong = |sale| {
            let installed = tour_with(0, Vec::new());
            let (event, night) = installed.entries[0].commands[0].rules().expect("the night");
            let (version, rules) = (2, Box::new(EventRules { sale, ..night.clone() }));
            let admitted = Change::QueueAdmitted {
                event: PHASE,
                cursor: 1,
            };
            let commands = vec![
                caused(
                    Command::SetVersion {
                        version: version::NEWEST,
                    },
                    Vec::new(),
                ),
                caused(
                    Command::SetRules { event, version, rules },
                    vec![Change::RulesChanged { event, version }],
                ),
                caused(Command::Tick, vec![admitted]),
            ];
            check(&tour_with(2_500, commands)).len()
        };
        assert_eq!([Sale::Open, Sale::Paused].map(wrong), [0, 1]);
    }
}
