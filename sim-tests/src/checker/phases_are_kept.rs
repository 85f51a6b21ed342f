//! The rules of sale phases hold at every log index, as the shard knows them by then (ADR 0136).
//!
//! - The pass of a phase opens an order only while that phase runs.
//! - While a night sells in phases, only the box office and holders of promo codes order without such a pass.
//! - No hold or sale of a phase takes a section above the ceiling. A ticket that is listed for resale counts, and can
//!   be bought.
//! - A ballot takes no joins after its closing, and admits only its winners, from its opening on.
//! - A single code admits one person.
//!
//! Mechanism: the ledger checks each order, hold and join.

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::{Change, SeatChange};
use ledger::command::{OpenOrder, QueuePass};
use ledger::events::{ALL_PERCENT, EventRules, Phase, Sale};
use ledger::outcome::LegSeats;
use ledger::queue::JoinRefusal;
use ledger::{Acceptance, BuyerId, Command, EventId, OrderId, SeatNo, SectionKey, SectionNo, ShardId, Timestamp};

use super::RunRecord;
use super::run_record::AppliedCommand;

/// An independent account of one shard.
#[derive(Default)]
struct Shard<'a> {
    rules: BTreeMap<EventId, &'a EventRules>,
    capacities: BTreeMap<SectionKey, u32>,
    /// The opening and the ceiling of each phase of a tour, also those that were changed since.
    ceilings: BTreeMap<EventId, BTreeSet<(Timestamp, u8)>>,
    places: BTreeMap<SectionKey, Places>,
    /// The valid tickets of phases, less the resold tickets of other sales.
    tickets: BTreeMap<SectionKey, i64>,
    /// The seats that each order has been given.
    held: BTreeMap<(OrderId, SectionKey), i64>,
    joined: BTreeSet<(EventId, BuyerId)>,
    codes: BTreeSet<(EventId, u64)>,
}

/// The holds and valid tickets of a section.
#[derive(Default)]
struct Places {
    /// The numbered seats that an order holds or has bought, and those with a listed ticket.
    taken_seats: BTreeSet<SeatNo>,
    listed_seats: BTreeSet<SeatNo>,
    /// Numbers of standing places.
    held: i64,
    sold: i64,
    listed: i64,
}

impl Places {
    fn apply(&mut self, change: &Change, moved: &SeatChange) {
        let (held, sold, listed): (i64, i64, i64) = match change {
            Change::SeatsHeld(_) => (1, 0, 0),
            Change::SeatsFreed(_) => (-1, 0, 0),
            Change::SeatsSold(_) => (-1, 1, 0),
            Change::SaleRevoked(_) | Change::SeatReturned { .. } => (0, -1, 0),
            Change::TicketOnSale { .. } => (0, -1, 1),
            Change::TicketOffSale { .. } => (0, 1, -1),
            Change::TicketResold { .. } => (0, 0, -1),
            _ => return,
        };
        let LegSeats::Numbered(seats) = &moved.seats else {
            let count = i64::from(moved.seats.count());
            self.held += held * count;
            self.sold += sold * count;
            self.listed += listed * count;
            return;
        };
        let sets = [(&mut self.taken_seats, held + sold), (&mut self.listed_seats, listed)];
        for (set, added) in sets {
            match added {
                1 => set.extend(seats.as_slice()),
                -1 => set.retain(|seat| !seats.as_slice().contains(seat)),
                _ => {}
            }
        }
    }

    /// The places with a hold or a valid ticket. A listed standing place that a hold is buying counts twice.
    fn in_use(&self) -> i64 {
        let seats = self.taken_seats.union(&self.listed_seats).count() as i64;
        seats + self.sold + self.held + self.listed
    }
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let commands = record.entries.iter().flat_map(|entry| &entry.commands);
    let orders = commands.filter_map(|applied| match &applied.command {
        Command::OpenOrder(open) => Some((open.order, &**open)),
        _ => None,
    });
    let orders: BTreeMap<OrderId, &OpenOrder> = orders.collect();
    let mut shards: BTreeMap<ShardId, Shard<'_>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in &record.entries {
        let shard = shards.entry(entry.shard).or_default();
        for applied in &entry.commands {
            shard.install(applied);
            let changes = applied.changes.iter();
            let mut found: Vec<_> = changes
                .filter_map(|it| shard.judge(&applied.command, it, entry.clock))
                .collect();
            found.extend(shard.count_seats(applied, &orders));
            found.extend(shard.count_tickets(applied, &orders, entry.clock));
            found.extend(shard.bind_codes(applied));
            let at = |why| format!("shard {} entry {}: {why}", entry.shard, entry.index);
            wrong.extend(found.into_iter().map(at));
        }
    }
    wrong
}

impl<'a> Shard<'a> {
    fn install(&mut self, applied: &'a AppliedCommand) {
        let is_news = |it: &Change| matches!(it, Change::EventInstalled { .. } | Change::RulesChanged { .. });
        if !applied.changes.iter().any(is_news) {
            return;
        }
        self.rules.extend(applied.rules());
        if let Some((_, rules)) = applied.rules()
            && let Some((tour, phase)) = rules.tour.as_ref().zip(rules.phase())
        {
            let ceilings = self.ceilings.entry(tour.id).or_default();
            ceilings.insert((rules.opens_at, phase.ceiling_percent));
        }
        if let Command::InstallEvent(plan) = &applied.command {
            for (number, it) in (0..).zip(&plan.sections) {
                let (event, section) = (plan.event, SectionNo(number));
                self.capacities
                    .insert(SectionKey { event, section }, it.layout.capacity());
            }
        }
    }

    /// A deleted phase is closed, and leaves its number to a later one.
    fn phase(&self, night: EventId, number: u8) -> Option<(&EventRules, &Phase)> {
        let tour = self.rules.get(&night)?.tour.as_ref()?.id;
        let members = self
            .rules
            .values()
            .filter(|it| it.tour.as_ref().is_some_and(|it| it.id == tour));
        let phases = members.filter_map(|it| Some((*it, it.phase()?)));
        phases
            .filter(|(_, it)| it.number == number)
            .min_by_key(|(it, _)| it.sale == Sale::Closed)
    }

    fn judge(&self, command: &Command, change: &Change, now: Timestamp) -> Option<String> {
        match (command, change) {
            (Command::OpenOrder(open), Change::OrderOpened { .. }) => self.judge_order(open, now),
            (_, Change::QueueJoined { event, .. }) => {
                let is_late = now >= self.rules.get(event)?.ballot()?.closes_at;
                is_late.then(|| "a person joined a ballot that was closed".to_owned())
            }
            (_, Change::QueueAdmitted { event, cursor }) => {
                let rules = self.rules.get(event)?;
                let winners = rules.ballot()?.winners;
                let is_wrong = *cursor > winners.into() || now < rules.opens_at;
                is_wrong.then(|| format!("a ballot with {winners} winners admitted {cursor} at {now:?}"))
            }
            _ => None,
        }
    }

    fn judge_order(&self, open: &OpenOrder, now: Timestamp) -> Option<String> {
        let (order, number) = (open.order, QueuePass::phase_of(open.pass));
        if number == 0 {
            let is_exempt = open.office.is_some() || open.voucher.is_some();
            let is_wrong = !is_exempt && now < self.rules.get(&open.event)?.phases_until();
            return is_wrong.then(|| format!("{order} was opened without the pass of a phase"));
        }
        let runs = self.phase(open.event, number).is_some_and(|(rules, phase)| {
            rules.sale == Sale::Scheduled && (rules.opens_at..phase.ends_at).contains(&now)
        });
        (!runs).then(|| format!("{order} was opened while its phase {number} did not run"))
    }

    /// The places of a section that a ceiling allows; `None` if it allows all.
    fn share(&self, key: SectionKey, percent: u8) -> Option<i64> {
        let capacity = self.capacities.get(&key).filter(|_| percent < ALL_PERCENT)?;
        Some(i64::from(capacity * u32::from(percent) / 100))
    }

    /// A buyer may replace their seats in a section that is above the ceiling, and may hold listed tickets, so only an
    /// increase of the places in use counts.
    fn count_seats(&mut self, applied: &AppliedCommand, orders: &BTreeMap<OrderId, &OpenOrder>) -> Vec<String> {
        // The places in use before the command, and the highest ceiling among the new holds.
        let mut sections: BTreeMap<SectionKey, (i64, Option<u8>)> = BTreeMap::new();
        for change in &applied.changes {
            let Some(moved) = change.seat_change() else {
                continue;
            };
            let (order, key) = (moved.leg.order, moved.section);
            let places = self.places.entry(key).or_default();
            let (_, ceiling) = sections.entry(key).or_insert((places.in_use(), None));
            places.apply(change, moved);
            if matches!(change, Change::SeatsHeld(_)) {
                let held = self.held.entry((order, key)).or_default();
                *held += i64::from(moved.seats.count());
                let (held, open) = (*held, orders.get(&order));
                let replaced = open.and_then(|it| self.held.get(&(it.instead_of?, key)));
                let open = open.filter(|_| replaced < Some(&held));
                let phase = open.and_then(|it| self.phase(key.event, QueuePass::phase_of(it.pass)));
                *ceiling = Some(phase.map_or(ALL_PERCENT, |(_, it)| it.ceiling_percent)).max(*ceiling);
            }
        }
        let exceeded = sections.into_iter().filter_map(|(key, (before, ceiling))| {
            let (share, places) = (self.share(key, ceiling?)?, &self.places[&key]);
            let in_use = places.in_use();
            (in_use > before.max(share) + places.listed)
                .then(|| format!("{in_use} places of {key:?} are in use in a share of {share}"))
        });
        exceeded.collect()
    }

    /// Counts the valid tickets that were sold with the pass of a phase. They stay within the highest ceiling that has
    /// opened, apart from resale tickets of other sales.
    fn count_tickets(
        &mut self,
        applied: &AppliedCommand,
        orders: &BTreeMap<OrderId, &OpenOrder>,
        now: Timestamp,
    ) -> Vec<String> {
        let mut raised = BTreeSet::new();
        for change in &applied.changes {
            let Some(moved) = change.seat_change() else {
                continue;
            };
            // Further legs come from moves, which clerks make regardless of shares.
            let is_of_phase = orders
                .get(&moved.leg.order)
                .is_some_and(|open| QueuePass::phase_of(open.pass) > 0 && usize::from(moved.leg.leg) < open.legs.len());
            let count = i64::from(moved.seats.count());
            *self.tickets.entry(moved.section).or_default() += match (change, is_of_phase) {
                (Change::SeatsSold(_), true) => {
                    raised.insert(moved.section);
                    count
                }
                (Change::SaleRevoked(_) | Change::SeatReturned { .. }, true) | (Change::TicketResold { .. }, _) => {
                    -count
                }
                _ => 0,
            };
        }
        let exceeded = raised.into_iter().filter_map(|key| {
            let night = self.rules.get(&key.event)?;
            let has_own_sale = night.sale == Sale::Open || now >= night.opens_at;
            if has_own_sale && now >= night.phases_until() {
                return None;
            }
            let tour = night.tour.as_ref()?.id;
            let ceilings = self.ceilings.get(&tour)?.iter();
            let opened = ceilings.filter(|(opens_at, _)| now >= *opens_at);
            let share = self.share(key, opened.map(|(_, percent)| *percent).max()?)?;
            let tickets = self.tickets[&key];
            (tickets > share).then(|| format!("{tickets} tickets of {key:?} are valid in a share of {share}"))
        });
        exceeded.collect()
    }

    fn bind_codes(&mut self, applied: &AppliedCommand) -> Vec<String> {
        let (Command::JoinWithCodes { event, joins, .. }, Ok(Acceptance::QueueJoined { indexes })) =
            (&applied.command, &applied.outcome)
        else {
            return Vec::new();
        };
        let granted = joins
            .iter()
            .zip(indexes)
            .filter(|(_, number)| **number != JoinRefusal::CodeUsed.to_number());
        let twice = granted
            .filter(|((buyer, code), _)| self.joined.insert((*event, *buyer)) && !self.codes.insert((*event, *code)));
        twice
            .map(|((_, code), _)| format!("the code {code} admitted a second person"))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{PHASE, caused, opening, order, seat, tour_with};

    fn violations(ms: u64, commands: Vec<AppliedCommand>) -> usize {
        check(&tour_with(ms, commands)).len()
    }

    #[test]
    fn a_night_sells_with_the_pass_of_a_running_phase_until_the_phases_are_over() {
        let opened = |ms, phase| violations(ms, vec![opening(order(1, 1), phase, 1)]);
        assert_eq!([1_999, 2_000, 2_999, 3_000].map(|ms| opened(ms, 1)), [1, 0, 0, 1]);
        assert_eq!([2_999, 3_000].map(|ms| opened(ms, 0)), [1, 0]);
    }

    #[test]
    fn a_phase_holds_seats_up_to_its_ceiling() {
        let held = |count| {
            let mut applied = opening(order(1, 1), 1, count);
            applied
                .changes
                .extend((0..count).map(|it| Change::SeatsHeld(seat(order(1, 1), it))));
            violations(2_000, vec![applied])
        };
        assert_eq!([2, 3].map(held), [0, 1]);
    }

    /// The share is two seats. The first buyer has bought both, and has listed the seat 0.
    #[test]
    fn a_listed_ticket_counts_towards_the_share_and_can_be_bought() {
        let (ann, bob) = (order(1, 1), order(1, 2));
        let sale = |order, seats: &[u16]| {
            let mut applied = opening(order, 1, seats.len() as u16);
            for change in [Change::SeatsHeld, Change::SeatsSold] {
                let changes = seats.iter().map(|it| change(seat(order, *it)));
                applied.changes.extend(changes);
            }
            applied
        };
        let bought = |number: u16| {
            let (seat, ordinal) = (seat(ann, 0), 0);
            let mut second = sale(bob, &[number]);
            let resold = Change::TicketResold { seat, ordinal };
            second.changes.extend((number == 0).then_some(resold));
            let commands = vec![
                sale(ann, &[0, 1]),
                caused(Command::Tick, vec![Change::TicketOnSale { seat, ordinal }]),
                second,
            ];
            violations(2_000, commands)
        };
        // The other seat is too much as a hold, and as a ticket.
        assert_eq!([0, 5].map(bought), [0, 2]);
    }

    #[test]
    fn a_ballot_closes_and_admits_only_its_winners() {
        let changed = |ms, change| violations(ms, vec![caused(Command::Tick, vec![change])]);
        let joined = |ms| {
            changed(
                ms,
                Change::QueueJoined {
                    event: PHASE,
                    joined: 1,
                },
            )
        };
        let admitted = |(ms, cursor)| changed(ms, Change::QueueAdmitted { event: PHASE, cursor });
        assert_eq!([999, 1_000].map(joined), [0, 1]);
        assert_eq!([(2_000, 1), (2_000, 2), (1_999, 1)].map(admitted), [0, 1, 1]);
    }

    #[test]
    fn a_single_code_admits_one_person() {
        let joined = |(second, number)| {
            let joins = vec![(BuyerId(1), 7), (BuyerId(second), 7)];
            let mut applied = caused(
                Command::JoinWithCodes {
                    event: PHASE,
                    joins,
                    mailboxes: Vec::new(),
                },
                Vec::new(),
            );
            applied.outcome = Ok(Acceptance::QueueJoined {
                indexes: vec![0, number],
            });
            violations(0, vec![applied])
        };
        assert_eq!(
            [(1, 0), (2, JoinRefusal::CodeUsed.to_number()), (2, 1)].map(joined),
            [0, 0, 1]
        );
    }
}
