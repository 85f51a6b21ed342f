//! P6: one queue position per person, and a position never gets worse. Everyone is in the roster once. The reported
//! position is the drawn one (after the draw: the order of arrival) and does not change. No one is told to be admitted
//! before the admission cursor has passed them. The cursor never goes back and respects the rate. Only verified
//! positions count towards it. An address has one of those, which is late exactly if the cursor had passed it.
//!
//! Mechanism: the cursor is in the ledger.

use std::collections::{BTreeMap, BTreeSet};

use base::config::OWN_ISSUER;
use ledger::change::Change;
use ledger::queue::{Entry, JoinRefusal};
use ledger::{Acceptance, BuyerId, Command, EventId};

use super::RunRecord;
use super::run_record::RoomView;
use crate::client::Reply;

/// Credit needed to admit one person: rate per minute times milliseconds.
const PERSON: u64 = 60_000;
/// The token bucket holds the credit of one second and a fraction of a person.
const BURST_MS: u64 = 1_000;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = cursors(record);
    for room in &record.rooms {
        let once: BTreeSet<_> = room.roster.iter().collect();
        if once.len() != room.roster.len() {
            wrong.push(format!("{:032x}: a person is in the roster twice", room.event.0));
        }
    }
    // A queue token belongs to the buyer who received it first.
    let mut owners: BTreeMap<String, (BuyerId, EventId)> = BTreeMap::new();
    for op in &record.ops {
        let Reply::Answered(200, body) = &op.reply else {
            continue;
        };
        if let Some(query) = op.path.strip_prefix("/api/v1/queue/join?event_id=") {
            let event = query.split_once('&').map_or(query, |(event, _)| event);
            let Some(event) = event.parse::<uuid::Uuid>().ok() else {
                continue;
            };
            // The id of a person who signed in with a code is a keyed hash of the address.
            if op.who.starts_with("account") {
                continue;
            }
            let (who, event) = (base::identity::person_id(OWN_ISSUER, &op.who), EventId(event.as_u128()));
            let room = record.rooms.iter().find(|room| room.event == event);
            if room.is_some_and(|room| !room.roster.contains(&who)) {
                wrong.push(format!(
                    "{} was acknowledged as joined and is not in the roster",
                    op.who
                ));
            }
            if let Some(token) = body["queue_token"].as_str() {
                owners.insert(token.to_owned(), (who, event));
            }
        }
    }
    for op in record.ops.iter().filter(|op| op.path == "/api/v1/queue/status") {
        let Reply::Answered(200, body) = &op.reply else {
            continue;
        };
        let Some((room, index)) = owners.get(&op.token).and_then(|(who, event)| {
            let room = record.rooms.iter().find(|room| room.event == *event)?;
            let index = room.roster.iter().position(|known| known == who)?;
            Some((room, index as u64))
        }) else {
            continue;
        };
        let reported = body["queue_position"].as_u64();
        let position = room.position(index);
        if reported.is_some() && reported != position.map(|position| position + 1) {
            wrong.push(format!(
                "{} received position {reported:?} and has {position:?}",
                op.who
            ));
        }
        if body["status"] == "admitted" {
            let reached = record.changes().any(|(entry, change)| match change {
                Change::QueueAdmitted { event, cursor } => {
                    *event == room.event && Some(*cursor) > position && entry.applied_at <= op.returned
                }
                _ => false,
            });
            if !reached {
                wrong.push(format!(
                    "{} was reported as admitted before the cursor had passed them",
                    op.who
                ));
            }
        }
    }
    wrong
}

/// An independent account of the admission cursor.
#[derive(Default)]
struct Cursor {
    at: u64,
    joined: u64,
    credit: u64,
    stepped_at: Option<u64>,
    rate: u64,
    verified: BTreeMap<BuyerId, Entry>,
    /// Positions.
    unverified: BTreeSet<u64>,
}

fn cursors(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut cursors: BTreeMap<EventId, Cursor> = BTreeMap::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            // The event may have been removed since, with its waiting room.
            if let Some((event, shard, rate)) = applied.admission_rate()
                && shard == entry.shard
            {
                let cursor = cursors.entry(event).or_default();
                // The rate has changed. Credit up to now may have been earned at the higher one.
                cursor.rate = cursor.rate.max(rate);
            }
            if let Ok(Acceptance::QueueJoined { indexes }) = &applied.outcome
                && let Command::JoinQueue { event, .. }
                | Command::JoinWithCodes { event, .. }
                | Command::JoinUnverified { event, .. } = &applied.command
                && let Some(room) = record.rooms.iter().find(|room| room.event == *event)
            {
                let cursor = cursors.entry(*event).or_default();
                wrong.extend(cursor.join(room, &applied.command, indexes));
            }
            for change in &applied.changes {
                match change {
                    Change::QueueJoined { event, joined } => {
                        cursors.entry(*event).or_default().joined = *joined;
                    }
                    Change::QueueDrawn { event, .. } => {
                        cursors.entry(*event).or_default().stepped_at = Some(entry.at.0);
                    }
                    Change::QueueAdmitted { event, cursor } => {
                        let known = cursors.entry(*event).or_default();
                        if let Some(why) = known.step(*cursor, entry.at.0) {
                            wrong.push(format!("shard {} entry {}: {why}", entry.shard, entry.index));
                        }
                    }
                    _ => {}
                }
            }
        }
    }
    for room in &record.rooms {
        let joined = cursors.get(&room.event).map(|it| it.verified.values());
        let joined: BTreeSet<_> = joined.into_iter().flatten().map(|it| it.index).collect();
        let others = room.verified.iter().filter(|index| !joined.contains(index));
        wrong.extend(others.map(|index| format!("entry {index} is a second position of an address")));
    }
    wrong
}

impl Cursor {
    fn join(&mut self, room: &RoomView, command: &Command, numbers: &[u64]) -> Option<String> {
        let buyers = match command {
            Command::JoinQueue { buyers, .. } => Some(buyers.clone()),
            Command::JoinWithCodes { joins, .. } => Some(joins.iter().map(|(buyer, _)| *buyer).collect()),
            _ => None,
        };
        let Some(buyers) = buyers else {
            let is_verified = |index: &&u64| self.verified.values().any(|it| it.index == **index);
            let new = numbers.iter().filter(|index| !is_verified(index));
            self.unverified.extend(new.filter_map(|index| room.position(*index)));
            return None;
        };
        for (buyer, number) in buyers
            .iter()
            .zip(numbers)
            .filter(|(_, it)| JoinRefusal::from_number(**it).is_none())
        {
            let entry = Entry::from_number(*number);
            let position = room.position(entry.index);
            let is_right = match self.verified.insert(*buyer, entry) {
                Some(before) => before == entry,
                None => entry.late.is_some() == position.is_some_and(|it| it < self.at),
            };
            if !is_right {
                return Some(format!("{:032x} got {entry:?} at the cursor {}", buyer.0, self.at));
            }
            if let Some(position) = position {
                self.unverified.remove(&position);
            }
        }
        None
    }

    fn step(&mut self, to: u64, now: u64) -> Option<String> {
        let Some(stepped_at) = self.stepped_at else {
            return Some("a person was admitted before the draw".to_owned());
        };
        let (from, joined) = (self.at, self.joined);
        if to <= from || to > joined {
            return Some(format!("the cursor went from {from} to {to}, of {joined} people"));
        }
        let full = PERSON.max(self.rate * BURST_MS) + PERSON;
        let earned = now.saturating_sub(stepped_at).saturating_mul(self.rate);
        self.credit = (self.credit + earned).min(full);
        self.stepped_at = Some(now.max(stepped_at));
        self.at = to;
        let cost = (to - from - self.unverified.range(from..to).count() as u64) * PERSON;
        let fits = cost <= self.credit;
        self.credit = self.credit.saturating_sub(cost);
        (!fits).then(|| format!("{} people were admitted at once at {} a minute", to - from, self.rate))
    }
}

#[cfg(test)]
mod tests {
    use ledger::queue::ClosedRoster;
    use ledger::{Command, Timestamp};
    use serde_json::json;

    use super::*;
    use crate::checker::example::{entry, op, swapped, with};

    const EVENT: EventId = EventId(1);

    #[test]
    fn a_cursor_keeps_its_rate_and_its_direction() {
        let mut cursor = Cursor {
            joined: 100,
            rate: 60,
            stepped_at: Some(0),
            ..Cursor::default()
        };
        assert_eq!(cursor.step(1, 1_000), None);
        assert_eq!(cursor.step(2, 2_000), None);
        assert!(cursor.step(2, 3_000).is_some(), "it stood still");
        assert!(cursor.step(1, 4_000).is_some(), "it went back");
        assert!(cursor.step(9, 4_000).is_some(), "a rush");
        assert!(cursor.step(101, 400_000).is_some(), "more than joined");
    }

    #[test]
    fn reported_positions_are_those_of_the_draw() {
        let who = |name| base::identity::person_id(OWN_ISSUER, name);
        let admitted = Change::QueueAdmitted {
            event: EVENT,
            cursor: 1,
        };
        let drawn = Change::QueueDrawn {
            event: EVENT,
            people: 2,
        };
        let joined = Change::QueueJoined {
            event: EVENT,
            joined: 2,
        };
        let run = |name: &str, position: u64, status: &str, at: u64| {
            let mut record = with(vec![
                entry(1, 1, 1_000, vec![joined.clone(), drawn.clone()]),
                entry(1, 2, 5_000, vec![admitted.clone()]),
            ]);
            record.entries[0].commands[0].command = Command::Tick;
            record.rooms.push(swapped(1, [who("ann"), who("bob")]));
            let path = format!("/api/v1/queue/join?event_id={}", uuid::Uuid::from_u128(1));
            record.ops.push(op(
                name,
                0,
                500,
                "POST",
                &path,
                Some((200, json!({"queue_token": "t"}))),
            ));
            let reported = json!({"queue_position": position, "status": status});
            let mut asked = op(name, at, at + 10, "GET", "/api/v1/queue/status", Some((200, reported)));
            asked.token = "t".to_owned();
            record.ops.push(asked);
            // This test ignores violations of the rate.
            check(&record)
                .into_iter()
                .filter(|found| !found.contains("a minute"))
                .count()
        };
        assert_eq!(run("bob", 1, "admitted", 5_000), 0);
        assert_eq!(run("ann", 2, "waiting", 9_000), 0);
        assert_eq!(run("bob", 2, "waiting", 2_000), 1, "a worse place");
        assert_eq!(run("bob", 1, "admitted", 2_000), 1, "too early");
        assert_eq!(run("ann", 2, "admitted", 9_000), 1, "never up");
        assert!(run("eve", 1, "waiting", 9_000) > 0, "not in the roster");
    }

    #[test]
    fn who_comes_after_the_roster_was_closed_knows_the_place_before_the_draw() {
        let mut room = swapped(1, [BuyerId(1), BuyerId(2)]);
        room.drawn = None;
        room.closed = Some(ClosedRoster {
            at: Timestamp(0),
            people: 1,
            root: [0; 32],
            round: 1,
        });
        assert_eq!([room.position(0), room.position(1)], [None, Some(1)]);
    }
}
