//! P7: a turn that has ended begins again only when nobody waits. The API server reads the waiting room once for a
//! pass, so there must have been such a moment between the buyer's admission and the order.
//!
//! Mechanism: the home shard records the end of a turn.

use std::collections::BTreeMap;
use std::time::Duration;

use ledger::change::Change;
use ledger::command::QueuePass;
use ledger::{Command, EventId};

use super::RunRecord;

/// A waiting room after a change.
#[derive(Clone, Copy, Debug, Default)]
struct Moment {
    applied_at: Duration,
    joined: u64,
    cursor: u64,
}

#[derive(Default)]
struct Room {
    moments: Vec<Moment>,
    /// The highest rate of the run, in people per minute.
    rate_max: u64,
    /// Of a ballot, only winners wait.
    first_winners: Option<u64>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let rooms = rooms(record);
    let mut wrong = Vec::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            let Command::OpenOrder(open) = &applied.command else {
                continue;
            };
            let Some(pass) = open.pass.filter(|pass| pass.nobody_waits) else {
                continue;
            };
            let view = record.room_of(open);
            let position = view.and_then(|room| room.position(QueuePass::phase_and_index(pass.index).1));
            let nobody_waited = view
                .and_then(|room| rooms.get(&room.event))
                .zip(position)
                .is_some_and(|(room, at)| {
                    let until_now = |moment: &&Moment| moment.applied_at <= entry.applied_at;
                    let mut moments = room.moments.iter().filter(until_now);
                    // Those who are admitted within a second do not count as waiting.
                    moments.any(|moment| {
                        let admissible = moment.joined.min(room.first_winners.unwrap_or(u64::MAX));
                        moment.cursor > at && admissible.saturating_sub(moment.cursor) <= room.rate_max / 60
                    })
                });
            if !nobody_waited {
                wrong.push(format!("{}: its pass said that nobody waits", open.order));
            }
        }
    }
    wrong
}

fn rooms(record: &RunRecord) -> BTreeMap<EventId, Room> {
    let mut rooms = BTreeMap::<EventId, Room>::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            if let Some((event, _, rate)) = applied.admission_rate() {
                let room = rooms.entry(event).or_default();
                room.rate_max = room.rate_max.max(rate);
                let ballot = applied.rules().and_then(|(_, rules)| rules.ballot());
                room.first_winners = room.first_winners.or(ballot.map(|it| it.winners.into()));
            }
            for change in &applied.changes {
                let (event, joined, cursor) = match change {
                    Change::QueueJoined { event, joined } => (event, Some(*joined), None),
                    Change::QueueAdmitted { event, cursor } => (event, None, Some(*cursor)),
                    _ => continue,
                };
                let room = rooms.entry(*event).or_default();
                let before = room.moments.last().copied().unwrap_or_default();
                room.moments.push(Moment {
                    applied_at: entry.applied_at,
                    joined: joined.unwrap_or(before.joined),
                    cursor: cursor.unwrap_or(before.cursor),
                });
            }
        }
    }
    rooms
}

#[cfg(test)]
mod tests {
    use ledger::command::OpenOrder;
    use ledger::{BuyerId, Timestamp};

    use super::*;
    use crate::checker::example::{entry, order, swapped, with};

    const EVENT: EventId = EventId(1);

    /// Two people have joined, and the second one of the draw is admitted at 5 s. The first one opens an order with a
    /// pass that says that nobody waits.
    fn opened_at(ms: u64) -> usize {
        let of = order(1, 1);
        let joined = Change::QueueJoined {
            event: EVENT,
            joined: 2,
        };
        let admitted = |cursor| Change::QueueAdmitted { event: EVENT, cursor };
        let mut opened = entry(1, 9, ms, vec![Change::OrderOpened { order: of }]);
        opened.commands[0].command = Command::OpenOrder(Box::new(OpenOrder {
            order: of.order,
            event: EVENT,
            buyer: of.buyer,
            pass: Some(QueuePass {
                index: 1,
                until: Timestamp(1_000_000),
                nobody_waits: true,
            }),
            legs: Vec::new(),
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        }));
        let mut record = with(vec![
            entry(2, 1, 1_000, vec![joined, admitted(1)]),
            entry(2, 2, 5_000, vec![admitted(2)]),
            opened,
        ]);
        record.rooms.push(swapped(2, [BuyerId(6), BuyerId(7)]));
        check(&record).len()
    }

    #[test]
    fn a_turn_begins_again_only_when_nobody_waits() {
        assert_eq!(opened_at(4_999), 1);
        assert_eq!(opened_at(5_000), 0);
    }
}
