//! P1 and fencing: a second, simple record of who has which seat, change by change. A seat can be taken when it
//! is free. Afterwards only the leg that has it can change it, in the order held, pinned, sold. Every hold has
//! its own generation, a pin with another generation changes nothing, and a leg that was released by its home
//! shard is never held again.
//!
//! A blocked seat is never held.

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::{Change, SeatChange};
use ledger::events::Layout;
use ledger::messages::Message;
use ledger::outcome::LegSeats;
use ledger::seat_list::SeatList;
use ledger::seats::SeatStatus;
use ledger::step::Step;
use ledger::{Command, EventId, HoldGeneration, LegKey, OrderId, SeatNo, SectionKey, SectionNo, ShardId};

use super::RunRecord;
use super::run_record::{AppliedCommand, Entry};

/// The owner of each seat.
#[derive(Default)]
struct Account {
    seats: BTreeMap<(SectionKey, SeatNo), LegKey>,
    legs: BTreeMap<(ShardId, LegKey), (SeatStatus, LegSeats, HoldGeneration)>,
    newest: BTreeMap<ShardId, HoldGeneration>,
    generations: BTreeSet<(ShardId, HoldGeneration)>,
    blocked: BTreeSet<(SectionKey, SeatNo)>,
    /// The latest plan that each shard has installed.
    versions: BTreeMap<(ShardId, EventId), u64>,
    released: BTreeSet<(ShardId, LegKey)>,
    opened_again: BTreeSet<OrderId>,
    wrong: Vec<String>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut account = Account {
        opened_again: record.opened_again(),
        ..Account::default()
    };
    for entry in &record.entries {
        for applied in &entry.commands {
            account.plan(entry, applied);
            account.pins(entry, applied);
            applied
                .changes
                .iter()
                .for_each(|change| account.change(entry, applied, change));
            account.releases(entry, applied);
        }
    }
    account.wrong
}

impl Account {
    fn plan(&mut self, entry: &Entry, applied: &AppliedCommand) {
        let Command::InstallEvent(plan) = &applied.command else {
            return;
        };
        let known = self.versions.entry((entry.shard, plan.event)).or_default();
        if applied.outcome.is_err() || plan.version <= *known {
            return;
        }
        *known = plan.version;
        // Each shard learns of a correction by itself.
        let own = plan.sections.iter().enumerate();
        for (number, section) in own.filter(|(_, section)| section.shard == entry.shard) {
            let section_no = SectionNo(number as u16);
            let key = SectionKey {
                event: plan.event,
                section: section_no,
            };
            self.blocked.retain(|(section, _)| *section != key);
            if let Layout::Seated(grid) = &section.layout {
                self.blocked.extend(grid.blocked.iter().map(|seat| (key, *seat)));
            }
        }
    }

    fn pins(&mut self, entry: &Entry, applied: &AppliedCommand) {
        for (leg, named) in &applied.pins {
            let pinned = applied.changes.iter().any(|change| match change {
                Change::SeatsPinned(moved) => moved.leg == *leg,
                _ => false,
            });
            let held = self.legs.get(&(entry.shard, *leg)).map(|(.., held)| *held);
            if pinned && held != Some(*named) {
                self.note(entry, format!("a pin of {named:?} moved {leg:?}, which is {held:?}"));
            }
        }
    }

    fn releases(&mut self, entry: &Entry, applied: &AppliedCommand) {
        let Command::Deliver { messages, .. } = &applied.command else {
            return;
        };
        for message in messages.iter().filter(|_| applied.outcome.is_ok()) {
            if let Message::Release { leg } = message {
                self.released.insert((entry.shard, *leg));
            }
        }
    }

    fn change(&mut self, entry: &Entry, applied: &AppliedCommand, change: &Change) {
        use SeatStatus::{Held, Pinned, Sold};
        match change {
            Change::SeatsHeld(moved) => self.held(entry, applied, moved),
            Change::SeatsPinned(moved) => self.moved(entry, moved, &[Held], Some(Pinned)),
            Change::SeatsUnpinned(moved) => self.moved(entry, moved, &[Pinned], Some(Held)),
            Change::SeatsSold(moved) => self.moved(entry, moved, &[Pinned], Some(Sold)),
            Change::SeatsFreed(moved) if self.has_more(entry, moved) => self.part(entry, moved, Held),
            Change::SeatsFreed(moved) => self.moved(entry, moved, &[Held, Pinned], None),
            Change::SaleRevoked(moved) => self.moved(entry, moved, &[Sold], None),
            Change::SeatReturned { seat, .. } | Change::TicketOnSale { seat, .. } => self.part(entry, seat, Sold),
            Change::TicketOffSale { seat, .. } => self.back(entry, seat),
            _ => {}
        }
    }

    fn held(&mut self, entry: &Entry, applied: &AppliedCommand, moved: &SeatChange) {
        let generation = applied.holds.iter().find(|(leg, _)| *leg == moved.leg);
        let generation = generation.map_or(HoldGeneration(0), |(_, generation)| *generation);
        let message = match &applied.command {
            Command::Deliver { messages, .. } if messages.len() == 1 => messages.first(),
            _ => None,
        };
        // The generation was chosen, and the seats were checked, when the step was prepared.
        let is_promised = matches!(message, Some(Message::Finish { .. }));
        let is_unused = self.generations.insert((entry.shard, generation));
        let newest = self.newest.entry(entry.shard).or_default();
        // Undone within the same command: its generation was never reported.
        if generation.0 > 0 {
            if !is_unused || generation <= *newest && !is_promised {
                let found = format!("{:?} got {generation:?} after {newest:?}", moved.leg);
                self.note(entry, found);
            } else {
                *newest = generation.max(*newest);
            }
        }
        // The box office gives people seats that are held back.
        let is_moved = matches!(applied.command, Command::MoveTickets(_) | Command::ExchangeTickets(_))
            || is_promised
            || matches!(message, Some(Message::Prepare { step, .. }) if matches!(**step, Step::Sell { .. }));
        for seat in seats(moved) {
            if !is_moved && self.blocked.contains(&(moved.section, seat)) {
                self.note(entry, format!("{seat:?} is not for sale and is held"));
            }
            if let Some(owner) = self.seats.insert((moved.section, seat), moved.leg) {
                self.note(
                    entry,
                    format!("{seat:?} is held for {:?} and belonged to {owner:?}", moved.leg),
                );
            }
        }
        let key = (entry.shard, moved.leg);
        if self.released.contains(&key) && !self.opened_again.contains(&moved.leg.order) {
            self.note(entry, format!("{:?} is held, and was released", moved.leg));
        }
        let before = self.legs.insert(key, (SeatStatus::Held, moved.seats, generation));
        if let Some(before) = before {
            self.note(entry, format!("{:?} is held twice: {before:?}", moved.leg));
        }
    }

    fn moved(&mut self, entry: &Entry, moved: &SeatChange, from: &[SeatStatus], to: Option<SeatStatus>) {
        let key = (entry.shard, moved.leg);
        let known = self.legs.get(&key).copied();
        let fits =
            known.is_some_and(|(status, seats, _)| from.contains(&status) && sorted(&seats) == sorted(&moved.seats));
        if !fits {
            self.note(entry, format!("{moved:?} becomes {to:?} and was {known:?}"));
        }
        for seat in seats(moved) {
            let owner = self.seats.get(&(moved.section, seat)).copied();
            if owner != Some(moved.leg) {
                self.note(
                    entry,
                    format!("{seat:?} changes for {:?} and belongs to {owner:?}", moved.leg),
                );
            }
            if to.is_none() {
                self.seats.remove(&(moved.section, seat));
            }
        }
        match (to, self.legs.get_mut(&key)) {
            (Some(to), Some(leg)) => leg.0 = to,
            _ => drop(self.legs.remove(&key)),
        }
    }

    /// Whether the leg has other seats as well.
    fn has_more(&self, entry: &Entry, freed: &SeatChange) -> bool {
        let known = self.legs.get(&(entry.shard, freed.leg));
        known.is_some_and(|(_, seats, _)| seats.count() > freed.seats.count())
    }

    /// Some seats of a leg are free again: tickets that were returned, or seats of a hold that its buyer wants in
    /// another order. The leg keeps the others.
    fn part(&mut self, entry: &Entry, freed: &SeatChange, status: SeatStatus) {
        let key = (entry.shard, freed.leg);
        let known = self.legs.get(&key).copied();
        let Some((_, before, generation)) = known.filter(|known| known.0 == status) else {
            self.note(entry, format!("{freed:?} is freed and was not {status:?}"));
            return;
        };
        let left = match before {
            LegSeats::Standing(count) => LegSeats::Standing(count - freed.seats.count() as u8),
            LegSeats::Numbered(list) => {
                let freed = seats(freed);
                let left = list.as_slice().iter().copied();
                let left: Vec<SeatNo> = left.filter(|seat| !freed.contains(seat)).collect();
                LegSeats::Numbered(SeatList::new(&left).expect("fewer than before"))
            }
        };
        // `moved` removes the seats from their owner, and would remove the whole leg.
        self.legs.insert(key, (status, freed.seats, generation));
        self.moved(entry, freed, &[status], None);
        if left.count() > 0 {
            self.legs.insert(key, (status, left, generation));
        }
    }

    /// Nobody has bought the seat of a ticket that was on sale, so it belongs to its leg again.
    fn back(&mut self, entry: &Entry, back: &SeatChange) {
        for seat in seats(back) {
            if let Some(owner) = self.seats.insert((back.section, seat), back.leg) {
                self.note(
                    entry,
                    format!("{seat:?} is back with {:?}, and {owner:?} has it", back.leg),
                );
            }
        }
        let key = (entry.shard, back.leg);
        let known = self.legs.get(&key).copied();
        let (before, generation) = known.map_or((None, HoldGeneration(0)), |(_, seats, generation)| {
            (Some(seats), generation)
        });
        let all = match (before, back.seats) {
            (None, seats) => seats,
            (Some(LegSeats::Numbered(before)), LegSeats::Numbered(back)) => {
                let all = [before.as_slice(), back.as_slice()].concat();
                LegSeats::Numbered(SeatList::new(&all).expect("as many as the leg has bought"))
            }
            (Some(before), back) => LegSeats::Standing((before.count() + back.count()) as u8),
        };
        self.legs.insert(key, (SeatStatus::Sold, all, generation));
    }

    fn note(&mut self, entry: &Entry, found: String) {
        self.wrong
            .push(format!("shard {} entry {}: {found}", entry.shard, entry.index));
    }
}

/// The number of places, and the seats in a sequence of their own.
fn sorted(seats: &LegSeats) -> (u16, Vec<SeatNo>) {
    let mut list = match seats {
        LegSeats::Numbered(list) => list.as_slice().to_vec(),
        LegSeats::Standing(_) => Vec::new(),
    };
    list.sort_unstable();
    (seats.count(), list)
}

fn seats(moved: &SeatChange) -> Vec<SeatNo> {
    match &moved.seats {
        LegSeats::Numbered(list) => list.as_slice().to_vec(),
        LegSeats::Standing(_) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{entry, order, seat, with};

    fn holding(mut entry: Entry, leg: LegKey, generation: u64) -> Entry {
        entry.commands[0].holds.push((leg, HoldGeneration(generation)));
        entry
    }

    #[test]
    fn a_seat_changes_only_for_its_owner() {
        let (a, b) = (seat(order(1, 1), 7), seat(order(1, 2), 7));
        let held = |index, moved: SeatChange, generation| {
            let entry = entry(1, index, index * 10, vec![Change::SeatsHeld(moved)]);
            holding(entry, moved.leg, generation)
        };
        let then = |index, change| entry(1, index, index * 10, vec![change]);
        let good = vec![
            held(1, a, 1),
            then(2, Change::SeatsPinned(a)),
            then(3, Change::SeatsUnpinned(a)),
            then(4, Change::SeatsFreed(a)),
            held(5, b, 2),
            then(6, Change::SeatsPinned(b)),
            then(7, Change::SeatsSold(b)),
        ];
        assert_eq!(check(&with(good.clone())), Vec::<String>::new());

        let taken_twice = vec![held(1, a, 1), held(2, b, 2)];
        let sold_unpinned = vec![held(1, a, 1), then(2, Change::SeatsSold(a))];
        let freed_by_another = vec![held(1, a, 1), then(2, Change::SeatsFreed(b))];
        let same_number = vec![held(1, a, 1), then(2, Change::SeatsFreed(a)), held(3, b, 1)];
        let mut released = vec![held(1, a, 1), then(2, Change::SeatsFreed(a)), held(3, a, 2)];
        released[1].commands[0].command = Command::Deliver {
            from: ShardId(2),
            first: 1,
            messages: vec![Message::Release { leg: a.leg }],
        };
        let mut old_pin = vec![held(1, a, 2), then(2, Change::SeatsPinned(a))];
        old_pin[1].commands[0].pins.push((a.leg, HoldGeneration(1)));
        for bad in [
            taken_twice,
            sold_unpinned,
            freed_by_another,
            same_number,
            released,
            old_pin,
        ] {
            assert_ne!(check(&with(bad)), Vec::<String>::new());
        }
    }
}
