//! P6: the draw follows from its published inputs, which nobody could choose. This file computes the roster's Merkle
//! root, the seed and the permutation independently of `ledger/src/queue/draw.rs`, from their description. The roster
//! that was published when the sale opened is the one that was drawn, the value is that of a later round, and every
//! position is assigned once.
//!
//! A large group keeps only its drawn share in the ordinary order (`docs/internals/draw-algorithm.md`).

use std::collections::{BTreeMap, BTreeSet};

use catalogue::text::{hex, parse_event};
use ledger::queue::beacon::test_value;
use ledger::{BuyerId, EventId};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::RunRecord;
use super::run_record::{DrawnView, GroupsView, RoomView};
use crate::client::Reply;

type Hash = [u8; 32];

/// Times of the test beacon: a value each second, the first one at the Unix epoch, and a second between the closing of
/// a roster and its value.
const TEST_PERIOD_MS: u64 = 1_000;
const TEST_DELAY_MS: u64 = 1_000;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for room in &record.rooms {
        published(record, room, &mut wrong);
        if let Some(drawn) = &room.drawn {
            recompute(room, drawn, &mut wrong);
        }
    }
    wrong
}

fn recompute(room: &RoomView, drawn: &DrawnView, wrong: &mut Vec<String>) {
    let mut note = |what: &str| wrong.push(format!("the draw of {:032x}: {what}", room.event.0));
    let Some(closed) = &room.closed else {
        return note("it took place before the roster was closed");
    };
    let Some(roster) = room.roster.get(..drawn.people as usize) else {
        return note("more people than the roster has");
    };
    let leaf = |(index, account): (usize, &BuyerId)| match &room.groups {
        None => pseudonym(&room.pseudonym_key, *account).to_vec(),
        Some(groups) => {
            let (mailbox, tag) = groups.entries[index];
            [pseudonym(&room.pseudonym_key, mailbox), tag.to_be_bytes()].concat()
        }
    };
    let roster: Vec<_> = roster.iter().enumerate().map(leaf).collect();
    let root = match &room.groups {
        None => root(&roster),
        Some(groups) => root_with_groups(&roster, groups),
    };
    if root != drawn.root {
        note("its root is not the roster's");
    }
    if (closed.people, closed.root) != (drawn.people, drawn.root) {
        note("the roster was changed after it was closed");
    }
    let published_ms = (closed.round - 1) * TEST_PERIOD_MS;
    if published_ms < closed.at.0 + TEST_DELAY_MS {
        note("its value may have been known when the roster was closed");
    }
    if drawn.people > 1 {
        if drawn.at.0 < published_ms {
            note("it took place before its value was published");
        }
        if drawn.public_value != test_value(closed.round) {
            note("its value is not the beacon's");
        }
    }
    let format = if room.groups.is_some() { 3 } else { 2 };
    let seed = seed(format, &root, drawn.people, &drawn.public_value);
    if seed != drawn.seed {
        note("its seed does not follow");
    }
    let moved = room.groups.as_ref().map(|it| moved(&seed, &roster, it));
    let moved = moved.unwrap_or_default();
    let rank = |index| (moved.contains(&index), position(&seed, drawn.people, index));
    let ranks: Vec<_> = (0..drawn.people).map(rank).collect();
    let ahead = |own| ranks.iter().filter(|other| *other < own).count() as u64;
    let expected: Vec<u64> = ranks.iter().map(ahead).collect();
    if expected != drawn.positions {
        note("its positions do not follow");
    }
    let once: BTreeSet<_> = drawn.positions.iter().filter(|at| **at < drawn.people).collect();
    if once.len() as u64 != drawn.people {
        note("a position was given twice, or never");
    }
}

/// Checks everything that clients were told about the draw, from the closing of the roster on.
fn published(record: &RunRecord, room: &RoomView, wrong: &mut Vec<String>) {
    for op in &record.ops {
        let Reply::Answered(200, body) = &op.reply else {
            continue;
        };
        let draw = &body["draw"];
        let of_room = op.path.ends_with("/queue") && event(body) == Some(room.event);
        if !of_room || draw.is_null() {
            continue;
        }
        let is_same = room.closed.is_some_and(|closed| {
            draw["root"] == hex(&closed.root).as_str() && draw["n"] == closed.people && draw["round"] == closed.round
        });
        if !is_same {
            wrong.push(format!("{} received another draw: {draw}", op.who));
        }
    }
}

fn event(body: &Value) -> Option<EventId> {
    parse_event(body["event_id"].as_str()?)
}

fn pseudonym(key: &Hash, buyer: BuyerId) -> [u8; 16] {
    let mut bytes = b"usher pseudonym 1".to_vec();
    bytes.extend(key);
    bytes.extend(buyer.0.to_be_bytes());
    let hash: Hash = Sha256::digest(bytes).into();
    hash[..16].try_into().expect("16 of 32 bytes")
}

/// The indexes of the entries that their groups do not keep. A leaf is a pseudonym and a tag.
fn moved(seed: &Hash, leaves: &[Vec<u8>], groups: &GroupsView) -> BTreeSet<u64> {
    let mut members = BTreeMap::<_, Vec<_>>::new();
    for ((index, leaf), (_, tag)) in (0..).zip(leaves).zip(&groups.entries) {
        if *tag != 0 && !groups.exempt.contains(tag) {
            let hash: Hash = Sha256::digest([seed, &leaf[..16]].concat()).into();
            let rank = (groups.unverified.contains(&index), hash, index);
            members.entry(tag).or_default().push(rank);
        }
    }
    let surplus = members.into_values().flat_map(|mut group| {
        group.sort_unstable();
        let kept = (6..).find(|kept| kept * kept >= group.len());
        group.into_iter().skip(kept.expect("a number"))
    });
    surplus.map(|(.., index)| index).collect()
}

fn root_with_groups(leaves: &[Vec<u8>], groups: &GroupsView) -> Hash {
    let mut terms = (groups.exempt.len() as u64).to_be_bytes().to_vec();
    terms.extend(groups.exempt.iter().flat_map(|tag| tag.to_be_bytes()));
    terms.extend(groups.unverified.iter().flat_map(|it| it.to_be_bytes()));
    Sha256::digest([&b"usher roster 3"[..], &root(leaves), &Sha256::digest(terms)].concat()).into()
}

/// RFC 6962 §2.1, written down literally.
fn root(roster: &[Vec<u8>]) -> Hash {
    let mut hasher = Sha256::new();
    match roster {
        [] => {}
        [one] => {
            hasher.update([0]);
            hasher.update(one);
        }
        many => {
            let (left, right) = many.split_at(many.len().next_power_of_two() / 2);
            hasher.update([1]);
            hasher.update(root(left));
            hasher.update(root(right));
        }
    }
    hasher.finalize().into()
}

fn seed(format: u8, root: &Hash, people: u64, value: &[u8]) -> Hash {
    let mut bytes = format!("usher draw {format}").into_bytes();
    bytes.extend(root);
    bytes.extend(people.to_be_bytes());
    bytes.extend(Sha256::digest(value));
    Sha256::digest(bytes).into()
}

/// The key of one half of a round.
fn key(seed: &Hash, number: usize) -> u64 {
    let mut bytes = b"usher round keys 1".to_vec();
    bytes.extend(seed);
    bytes.push((number / 4) as u8);
    let block: Hash = Sha256::digest(bytes).into();
    let at = number % 4 * 8;
    u64::from_be_bytes(block[at..at + 8].try_into().expect("8 of 32 bytes"))
}

fn position(seed: &Hash, people: u64, index: u64) -> u64 {
    const M1: u64 = 0x9e37_79b9_7f4a_7c15;
    const M2: u64 = 0xbf58_476d_1ce4_e5b9;
    let mut bits = 2;
    while bits < 64 && (people - 1) >> bits > 0 {
        bits += 1;
    }
    let low_bits = bits / 2;
    let f = |round: usize, x: u64| {
        let mut z = (x ^ key(seed, 2 * round)).wrapping_mul(M1);
        z ^= z >> 32;
        z = (z ^ key(seed, 2 * round + 1)).wrapping_mul(M2);
        z ^= z >> 29;
        z = z.wrapping_mul(M1);
        z ^ (z >> 32)
    };
    let mut x = index;
    loop {
        let (mut low, mut high) = (x % (1 << low_bits), x >> low_bits);
        for round in 0..12 {
            if round % 2 == 0 {
                high ^= f(round, low) % (1 << (bits - low_bits));
            } else {
                low ^= f(round, high) % (1 << low_bits);
            }
        }
        x = (high << low_bits) + low;
        if x < people {
            return x;
        }
    }
}

#[cfg(test)]
mod tests {
    use ledger::queue::ClosedRoster;
    use ledger::queue::draw::Permutation;
    use ledger::{ShardId, Timestamp};

    use super::*;
    use crate::checker::example::with;

    /// The roster is closed at 4.5 s and decided by round 7, at 6 s.
    fn room(people: u64) -> RoomView {
        let roster: Vec<_> = (0..u128::from(people)).map(BuyerId).collect();
        let pseudonym_key = [3; 32];
        let pseudonyms: Vec<_> = roster
            .iter()
            .map(|buyer| pseudonym(&pseudonym_key, *buyer).to_vec())
            .collect();
        let (root, round) = (root(&pseudonyms), 7);
        let public_value = test_value(round).to_vec();
        let seed = seed(2, &root, people, &public_value);
        let permutation = Permutation::new(&seed, people);
        let positions = (0..people).filter_map(|index| permutation.position(index)).collect();
        RoomView {
            groups: None,
            verified: Vec::new(),
            moved: Default::default(),
            event: EventId(1),
            phase: 0,
            nights: vec![EventId(1)],
            shard: ShardId(1),
            roster,
            pseudonym_key,
            closed: Some(ClosedRoster {
                at: Timestamp(4_500),
                people,
                root,
                round,
            }),
            drawn: Some(DrawnView {
                at: Timestamp(6_100),
                people,
                root,
                public_value,
                seed,
                positions,
            }),
        }
    }

    fn run(room: RoomView) -> usize {
        let mut record = with(Vec::new());
        record.rooms.push(room);
        check(&record).len()
    }

    #[test]
    fn the_ledgers_draw_is_the_described_one() {
        for people in [1, 2, 3, 7, 40, 65] {
            assert_eq!(run(room(people)), 0, "{people}");
        }
    }

    #[test]
    fn a_manipulated_draw_is_found() {
        let change = |change: fn(&mut RoomView, &mut DrawnView)| {
            let mut room = room(9);
            let mut drawn = room.drawn.take().expect("drawn");
            change(&mut room, &mut drawn);
            room.drawn = Some(drawn);
            run(room)
        };
        assert!(change(|_, drawn| drawn.positions.swap(0, 1)) > 0);
        assert!(change(|_, drawn| drawn.positions[0] = drawn.positions[1]) > 0);
        assert!(change(|room, _| room.roster.swap(0, 1)) > 0);
        assert!(change(|room, _| room.pseudonym_key = [4; 32]) > 0);
        assert!(change(|_, drawn| drawn.public_value.clear()) > 0);
        assert!(change(|_, drawn| drawn.at = Timestamp(5_999)) > 0);
        let closed = |change: fn(&mut ClosedRoster)| {
            let mut room = room(9);
            room.closed.iter_mut().for_each(change);
            run(room)
        };
        assert!(closed(|closed| closed.people = 8) > 0);
        assert!(closed(|closed| closed.at = Timestamp(5_001)) > 0);
        assert!(closed(|closed| closed.round = 8) > 0);
    }
}
