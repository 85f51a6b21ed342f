//! Tests of a waiting room in which a mailbox has one entry, and a group keeps only some of its entries.

use std::ops::Range;

use super::groups::kept_max;
use super::tests::{OPENS, digest, draw, people, plan};
use super::*;
use crate::events::EventPlan;
use crate::ids::*;
use crate::outcome::Rejection;
use crate::version::NEWEST;

const RING: GroupTag = GroupTag(1);
const FAMILY: GroupTag = GroupTag(2);
const SCHOOL: GroupTag = GroupTag(3);

struct Lobby {
    plan: EventPlan,
    room: WaitingRoom,
}

impl Lobby {
    fn new() -> Self {
        let mut plan = plan(50_000);
        plan.rules.counts_mailboxes = true;
        plan.rules.queue.as_mut().expect("a room").verify_at_turn = true;
        let room = WaitingRoom::new(&plan);
        Self { plan, room }
    }

    fn join(&mut self, numbers: Range<u128>, group: GroupTag) -> Vec<u64> {
        let buyers = people(numbers.start, numbers.end);
        let mailboxes = vec![Mailbox { id: None, group }; buyers.len()];
        let joined = self.room.join(&self.plan.rules, &buyers, &mailboxes, Timestamp(0));
        joined.expect("open")
    }

    fn join_unverified(&mut self, numbers: Range<u128>, group: GroupTag) -> Vec<u64> {
        let buyers = people(numbers.start, numbers.end).into_iter();
        let joins = Vec::from_iter(buyers.map(|buyer| (buyer, 1)));
        let mailboxes = vec![Mailbox { id: None, group }; joins.len()];
        let joined = self
            .room
            .join_unverified(&self.plan.rules, &joins, &mailboxes, Timestamp(0));
        joined.expect("open")
    }

    fn exempt(&mut self, group: GroupTag, is_exempt: bool) -> Result<(), Rejection> {
        let domain = "school.example".to_owned();
        let exemption = Exemption { group, domain };
        self.room.exempt(&self.plan.rules, &exemption, is_exempt, Timestamp(0))
    }

    /// Draws with the beacon's value of the round that `number` selects.
    fn draw(&mut self, number: u64) {
        draw(&mut self.room, &self.plan.rules, OPENS.plus_ms(number * 1_000));
    }

    fn position(&self, index: u64) -> u64 {
        self.room.position(index).expect("drawn")
    }

    fn kept(&self, indexes: &[u64]) -> usize {
        let kept = self.room.draw().expect("drawn").order.kept();
        indexes.iter().filter(|it| self.position(**it) < kept).count()
    }

    fn restored(&self) -> WaitingRoom {
        let mut room = WaitingRoom::restore(&self.plan, self.room.save());
        for part in self.room.roster_parts(64) {
            room.restore_people(&part);
        }
        assert_eq!(digest(&room), digest(&self.room));
        room
    }
}

#[test]
fn a_group_keeps_the_root_of_its_size_and_at_least_six() {
    let sizes = [1, 6, 7, 36, 37, 49, 50, 200, 10_000_000];
    assert_eq!(sizes.map(kept_max), [6, 6, 6, 6, 7, 7, 8, 15, 3_163]);
}

#[test]
fn surplus_entries_follow_all_others_in_the_ledger_its_snapshot_and_a_copy() {
    let mut lobby = Lobby::new();
    let fans = lobby.join(0..1_500, GroupTag::NONE);
    let ring = lobby.join(2_000..2_200, RING);
    let family = lobby.join(3_000..3_006, FAMILY);
    let school = lobby.join(4_000..4_400, SCHOOL);
    assert_eq!(lobby.exempt(SCHOOL, true), Ok(()));
    let largest = lobby.room.largest_groups(2).into_iter();
    let largest = Vec::from_iter(largest.map(|it| (it.tag, it.entries, it.kept)));
    assert_eq!(largest, [(SCHOOL, 400, 400), (RING, 200, 15)]);

    // Late arrivals change no group, and a snapshot between the closing and the draw gives the same order.
    lobby.room.step(&lobby.plan.rules, NEWEST, OPENS);
    let late = lobby.join(5_000..5_100, FAMILY);
    assert_eq!(lobby.exempt(SCHOOL, false), Err(Rejection::RosterClosed));
    assert_eq!(lobby.room.group(FAMILY).entries, 6);
    let mut before_draw = lobby.restored();
    draw(&mut before_draw, &lobby.plan.rules, OPENS);
    lobby.draw(0);

    let kept = [&fans, &ring, &family, &school].map(|it| lobby.kept(it));
    assert_eq!(kept, [1_500, 15, 6, 400]);
    assert!(late.iter().all(|index| lobby.position(*index) == *index));
    let image = |has_draw| lobby.room.view().image(0, has_draw);
    let first = RoomCopy::new(&lobby.plan, image(false), None);
    assert_eq!(image(true).moved, [], "the bitmap is sent once");
    let copy = RoomCopy::new(&lobby.plan, image(true), Some(first));
    let after_draw = lobby.restored();
    let drawn = lobby.room.draw().expect("drawn");
    for other in [before_draw.draw(), after_draw.draw(), copy.view().draw()] {
        for index in 0..drawn.people {
            let position = other.and_then(|it| it.position(index));
            assert_eq!(position, Some(lobby.position(index)));
            assert_eq!(position.and_then(|it| drawn.index(it)), Some(index));
        }
    }
    assert_eq!(drawn.index(drawn.people), None);
}

/// If a group kept its best positions, its 10 entries would nearly all be in the first half.
#[test]
fn kept_entries_have_ordinary_chances_and_every_entry_can_be_kept() {
    let mut open = Lobby::new();
    open.join(0..90, GroupTag::NONE);
    let ring = open.join(100..200, RING);
    let root = open.room.roster.tree_root();
    let (mut in_first_half, mut times_kept) = (0, [0; 100]);
    for number in 0..400u64 {
        let seed = draw::seed(true, &root, 190, &number.to_be_bytes());
        let order = open.room.order(&seed, 190);
        for (times, index) in times_kept.iter_mut().zip(&ring) {
            let position = order.position(*index).expect("drawn");
            *times += u32::from(position < 100);
            in_first_half += u32::from(position < 50);
        }
    }
    assert!((1_850..2_150).contains(&in_first_half), "{in_first_half}");
    assert!(times_kept.iter().all(|it| (15..70).contains(it)), "{times_kept:?}");
}

#[test]
fn invented_addresses_push_no_verified_person_back() {
    for number in 0..5 {
        let mut lobby = Lobby::new();
        let invented = lobby.join_unverified(0..8, FAMILY);
        assert_eq!(
            invented,
            [
                0,
                1,
                2,
                3,
                4,
                5,
                JoinRefusal::GroupFull.to_number(),
                JoinRefusal::GroupFull.to_number()
            ]
        );
        let mut family = lobby.join(100..104, FAMILY);
        family.extend(lobby.join(0..1, FAMILY));
        lobby
            .room
            .step(&lobby.plan.rules, NEWEST, OPENS.plus_ms(number * 1_000));
        // A verification after the closing changes neither the published roster nor the draw.
        lobby.join(1..6, FAMILY);
        lobby.room = lobby.restored();
        lobby.draw(number);
        assert_eq!((lobby.kept(&family), lobby.kept(&invented[1..6])), (5, 1));
        assert_eq!(lobby.join_unverified(8..9, FAMILY), [10]);
    }
}

#[test]
fn a_mailbox_has_one_entry_which_belongs_to_the_account_that_verifies_it() {
    let Lobby { plan, mut room } = Lobby::new();
    let [ann, tagged, other_tag] = [1, 2, 3].map(BuyerId);
    let of_ann = [Mailbox {
        id: Some(ann),
        group: GroupTag::NONE,
    }];
    let (rules, now) = (&plan.rules, Timestamp(0));
    // A stranger who joins with another spelling does not lock the owner out.
    let stranger = room.join_unverified(rules, &[(other_tag, 1)], &of_ann, now);
    assert_eq!(stranger, Ok(vec![0]));
    for _ in 0..2 {
        assert_eq!(room.join(rules, &[tagged], &of_ann, now), Ok(vec![0]));
        let second = room.join(rules, &[other_tag, ann], &of_ann, now);
        assert_eq!(second, Ok(vec![JoinRefusal::MailboxJoined.to_number(); 2]));
        let with_code = room.join_with_codes(rules, &[(ann, 7)], &[], now);
        assert_eq!(with_code, Ok(vec![JoinRefusal::MailboxJoined.to_number()]));
    }
    let room = Lobby { plan, room }.restored();
    let entries = [ann, tagged, other_tag].map(|it| room.entry_of(it).map(|it| it.index));
    assert_eq!(entries, [None, Some(0), None]);
    assert_eq!((room.joined(), room.account(0)), (1, Some(tagged)));
}

#[test]
fn an_earlier_event_keeps_its_rules() {
    let mut lobby = Lobby::new();
    lobby.plan.rules.counts_mailboxes = false;
    lobby.room = WaitingRoom::new(&lobby.plan);
    let ring = lobby.join(0..50, RING);
    assert_eq!(lobby.exempt(RING, true), Err(Rejection::QueueNone));
    lobby.draw(0);
    assert_eq!(lobby.kept(&ring), 50);
}

#[test]
fn a_reopened_roster_counts_the_late_entries_of_its_groups() {
    let mut lobby = Lobby::new();
    let mut ring = lobby.join(0..4, RING);
    lobby.room.step(&lobby.plan.rules, NEWEST, OPENS.plus_ms(9_000));
    ring.extend(lobby.join(4..20, RING));
    let (from, to) = (OPENS, Timestamp(0));
    lobby.room.rewind(crate::clock::Rewind { from, to });
    assert_eq!(lobby.restored().group(RING), lobby.room.group(RING));
    lobby.draw(0);
    assert_eq!(lobby.kept(&ring), 6);
}
