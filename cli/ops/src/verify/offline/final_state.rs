//! Checks the state at the end of the logs, over all shards together: of each group, the state of the node
//! with the most advanced log. Archived events are read from the first directory that has an intact copy.

use std::collections::BTreeMap;

use cluster::SYSTEM_GROUP;
use ledger::events::DrawRules;
use ledger::outcome::OrderPhase;
use ledger::queue::draw::{secret_seed, seed};
use ledger::queue::groups::roster_root;
use ledger::queue::merkle::{self, Merkle};
use ledger::queue::pseudonym;
use ledger::{BuyerId, EventId, Ledger, ShardId};
use server::archive_view::ArchivedFileView;
use server::machines::Replicas;
use server::shared_state::SharedState;
use server::verification_view;

use super::comparison::{are_majority, most_advanced};
use super::phase_limits;
use super::stopped_node::StoppedNode;
use crate::backup::cut;
use crate::backup::files::{Files, archive_key};
use crate::verify::online::archive::Sales;
use crate::verify::online::provider::Payment;
use crate::verify::online::replica::Group;
use crate::verify::report::{Promise, VerificationReport};

/// Judges the promises, unless the logs contain no shard.
pub(super) fn check(nodes: &[StoppedNode], payments: Option<&[Payment]>) -> VerificationReport {
    let Some((system, _)) = most_advanced(nodes, SYSTEM_GROUP) else {
        return VerificationReport::default();
    };
    let shards = system.shards.keys().filter_map(|&shard| {
        let (node, log) = most_advanced(nodes, shard.0.into())?;
        Some((shard, node.ledger(shard)?, log.last.index))
    });
    let shards: Vec<(ShardId, &Ledger, u64)> = shards.collect();
    if shards.is_empty() {
        return VerificationReport::default();
    }
    let record = |event| {
        let catalogue = &system.catalogue;
        catalogue.read(|catalogue, _, _| catalogue.event(event).cloned())
    };
    let groups = shards
        .iter()
        .map(|(_, ledger, last)| Group::from_view(&verification_view::view(ledger, *last, &record)));
    let mut sales = Sales::new(groups.collect(), payments.map(<[Payment]>::to_vec));
    check_archive(nodes, system, &mut sales);
    let mut report = sales.check();
    for promise in [Promise::P5, Promise::P6, Promise::P7, Promise::P11, Promise::Invariants] {
        report.judged(promise);
    }
    let replicas = Replicas {
        catalogue: system.catalogue.clone(),
        people: system.people.clone(),
        ledgers: shards
            .iter()
            .map(|&(shard, ledger, _)| (shard, SharedState::new(ledger.clone())))
            .collect(),
    };
    check_missing_entries(&replicas, are_majority(nodes), &mut report);
    let ledgers: Vec<&Ledger> = shards.iter().map(|&(_, ledger, _)| ledger).collect();
    check_limits_and_draws(&ledgers, &mut report);
    report
}

/// Checks the events that `system`'s catalogue has archived, and takes them out of `sales`.
fn check_archive(nodes: &[StoppedNode], system: &StoppedNode, sales: &mut Sales) {
    let dirs: Vec<_> = nodes.iter().map(|node| node.dir.clone()).collect();
    let events: Vec<_> = system
        .catalogue
        .read(|catalogue, _, _| catalogue.archive().events().cloned().collect());
    for archived in events {
        let files = Files::in_data_dirs(&dirs, [archive_key(&archived)]);
        let (view, slices) = match files.and_then(|files| files.read_archive(&archived)) {
            Ok(file) => (ArchivedFileView::of(&archived, &file), file.slices),
            Err(error) => (ArchivedFileView::unreadable(error), Vec::new()),
        };
        let mut checked = sales.check_archived(&catalogue::text::id(archived.event.0), &view);
        check_limits_and_draws(&slices.iter().collect::<Vec<_>>(), &mut checked.report);
        sales.take_out(&checked);
    }
}

pub(super) fn check_limits_and_draws(ledgers: &[&Ledger], report: &mut VerificationReport) {
    check_purchase_limits(ledgers, report);
    phase_limits::check(ledgers, report);
    check_ballots(ledgers, report);
    for ledger in ledgers {
        for event in ledger.events() {
            check_draw(ledger, event.plan.event, report);
        }
    }
}

/// P2, P3: whether one group's state follows from an entry that no log of another group has. That entry was
/// committed, so a majority of the voters had it.
fn check_missing_entries(replicas: &Replicas, are_majority: bool, report: &mut VerificationReport) {
    let unmet = cut::unmet_dependencies(replicas);
    let Some(missing) = unmet.iter().find(|dependency| dependency.is_strict()) else {
        return;
    };
    let group = missing.required_group();
    let what = format!("entries of group {group} are missing: {missing}");
    if are_majority {
        report.add_violation(Promise::P3, what);
    } else {
        report.retract(Promise::P2, what);
    }
}

/// P7: no buyer has more seats than an event allows, or all nights of a tour together. The box office can exceed the
/// limit, and extras do not count.
fn check_purchase_limits(ledgers: &[&Ledger], report: &mut VerificationReport) {
    // The seats and their limit.
    let mut bought: BTreeMap<(Limited, BuyerId), (u32, u16)> = BTreeMap::new();
    for ledger in ledgers {
        for order in ledger.orders().into_iter().filter(|order| !order.is_by_office()) {
            if matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
                continue;
            }
            let plan = ledger.event(order.event).map(|event| &event.plan);
            // A night does not count while it is archived.
            let limited = match plan.filter(|_| ledger.archive_mark(order.event).is_none()) {
                Some(plan) => Limited::Tour(plan.tour_id()),
                None => Limited::Night(order.event),
            };
            let (seats, max) = bought.entry((limited, order.buyer)).or_default();
            *seats += u32::from(ledger.admission_count(order));
            *max = plan.map_or(0, |it| it.rules.buyer_seats_max).max(*max);
        }
    }
    for ((_, buyer), (seats, max)) in bought {
        if seats > max.into() {
            let found = format!("buyer {:032x} has {seats} seats, {max} allowed", buyer.0);
            report.add_violation(Promise::P7, found);
        }
    }
}

/// The scope of a purchase limit.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Limited {
    Tour(EventId),
    Night(EventId),
}

/// P7: a ballot has admitted only its winners, and only they have ordered with its passes.
fn check_ballots(ledgers: &[&Ledger], report: &mut VerificationReport) {
    let mut ballots = BTreeMap::new();
    for ledger in ledgers {
        for phase in ledger.all_phases() {
            let room = ledger.waiting_room(phase.event);
            let Some((room, ballot)) = room.zip(phase.rules.ballot()) else {
                continue;
            };
            let (admitted, winners) = (room.cursor(), u64::from(ballot.winners));
            if admitted > winners {
                let id = phase.event.0;
                let found = format!("ballot {id:032x} has admitted {admitted}, {winners} have won");
                report.add_violation(Promise::P7, found);
            }
            ballots.insert(phase.event, (room, winners));
        }
    }
    for ledger in ledgers {
        for order in ledger.orders() {
            if let Some((phase, index)) = cut::admitted_by(ledger, order)
                && let Some((room, winners)) = ballots.get(&phase.event)
                && room.position(index).is_some_and(|it| it >= *winners)
            {
                let found = format!("the buyer of order {} has not won the ballot", order.id);
                match room.lost_draw() {
                    // An order in another shard can stem from the draw that a repair has lost.
                    Some(ledger::queue::LostDraw::Redrawn | ledger::queue::LostDraw::Possible) => {
                        report.not_judged(Promise::P7, format!("{found}, whose first draw may be lost"));
                    }
                    _ => report.add_violation(Promise::P7, found),
                }
            }
        }
    }
}

/// P6: the draw follows from its published inputs.
fn check_draw(ledger: &Ledger, event: EventId, report: &mut VerificationReport) {
    let Some(state) = ledger.event(event) else {
        return;
    };
    let Some((room, rules)) = ledger.waiting_room(event).zip(state.plan.rules.queue.as_ref()) else {
        return;
    };
    let Some(drawn) = room.draw() else { return };
    let roster = &room.roster()[..drawn.people as usize];
    let mut tree = Merkle::default();
    let terms = room.terms_hash();
    for (index, buyer) in (0..).zip(roster) {
        let name = match &rules.draw {
            DrawRules::Public { pseudonym_key, .. } => pseudonym(pseudonym_key, *buyer),
            DrawRules::Secret { .. } => buyer.0,
        };
        tree.push(merkle::leaf(name, terms.map(|_| room.group_of(index))));
    }
    let root = terms.map_or(tree.root(), |terms| roster_root(&tree.root(), &terms));
    let value = &drawn.public_value;
    let (seed, is_published) = match (&rules.draw, room.closed_roster()) {
        (DrawRules::Secret { secret, .. }, _) => (secret_seed(secret, &root, drawn.people, value), true),
        (DrawRules::Public { beacon, .. }, Some(closed)) => {
            let is_closed_roster = closed.root == root && closed.people == drawn.people;
            let is_genuine = drawn.people < 2 || beacon.is_valid(closed.round, value);
            let is_later = closed.round == beacon.deciding_round(closed.at);
            let seed = seed(terms.is_some(), &root, drawn.people, value);
            (seed, is_closed_roster && is_genuine && is_later)
        }
        (DrawRules::Public { .. }, None) => (drawn.seed, false),
    };
    if seed != drawn.seed || root != drawn.root || !is_published {
        let event = format!("{:032x}", event.0);
        let found = format!("the draw of event {event} does not follow from its inputs");
        report.add_violation(Promise::P6, found);
    }
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::PlaceMask;
    use ledger::command::{LegWant, OfficeOrder, OpenOrder, QueuePass, Want};
    use ledger::events::{Ballot, EventPlan, Layout, NEVER, Phase, QueueRules, Tour};
    use ledger::messages::Message;
    use ledger::queue::beacon::{Beacon, test_value};
    use ledger::{Command, LegKey, OrderId, SectionNo, Stamp, Timestamp, examples};
    use server::machines::SystemMachine;

    use super::*;

    const SHARD: ShardId = ShardId(1);
    const NIGHTS: [EventId; 2] = [EventId(1), EventId(2)];
    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn apply(ledger: &mut Ledger, after_ms: u64, command: Command) {
        let (at, entropy) = (NOW.plus_ms(after_ms), [0; 32]);
        ledger.apply(Stamp { at, entropy }, &command).expect("it is accepted");
    }

    /// With a limit of 8 seats.
    fn night(event: EventId) -> EventPlan {
        let floor = examples::section(SHARD, Layout::Standing { capacity: 99 }, Money(1));
        let mut plan = examples::event(event, vec![floor]);
        let id = NIGHTS[0];
        plan.rules.tour = Some(Tour {
            id,
            ..Tour::beginning_with(&plan)
        });
        plan
    }

    fn tour() -> Ledger {
        let (mut ledger, version) = (Ledger::new(SHARD), ledger::version::NEWEST);
        apply(&mut ledger, 0, Command::SetVersion { version });
        for event in NIGHTS {
            apply(&mut ledger, 0, Command::InstallEvent(Box::new(night(event))));
        }
        ledger
    }

    fn order(event: EventId, count: u8) -> Box<OpenOrder> {
        let want = Want::Standing {
            section: SectionNo(0),
            count,
        };
        Box::new(OpenOrder {
            order: OrderId::new(SHARD, event.0),
            event,
            buyer: BuyerId(1),
            pass: None,
            legs: vec![LegWant { shard: SHARD, want }],
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        })
    }

    fn violations(ledgers: &[&Ledger]) -> usize {
        let mut report = VerificationReport::default();
        check_limits_and_draws(ledgers, &mut report);
        report.violations(Promise::P7).len()
    }

    /// Two ledgers stand for two homes of one buyer, each with an allowance.
    #[test]
    fn the_limit_counts_over_all_nights_without_the_orders_of_the_box_office() {
        let with = |order| {
            let mut ledger = tour();
            apply(&mut ledger, 0, Command::OpenOrder(order));
            ledger
        };
        let first = with(order(NIGHTS[0], 5));
        assert_eq!(violations(&[&first, &with(order(NIGHTS[1], 3))]), 0);
        assert_eq!(violations(&[&first, &with(order(NIGHTS[1], 4))]), 1);
        let mut by_clerk = order(NIGHTS[1], 4);
        by_clerk.office = Some(OfficeOrder {
            until: NOW.plus_ms(60_000),
            types: Vec::new(),
            complimentary: PlaceMask::NONE,
        });
        assert_eq!(violations(&[&first, &with(by_clerk)]), 0);
    }

    /// The ledger trusts the passes that the API server has verified, so it accepts that of a loser.
    #[test]
    fn an_order_with_the_pass_of_a_ballot_needs_a_winning_position() {
        let (mut ledger, event, beacon) = (tour(), EventId(3), Beacon::Test);
        let mut plan = EventPlan {
            sections: Vec::new(),
            ..night(event)
        };
        plan.rules.tour.as_mut().expect("a tour").phase = Some(Phase {
            number: 1,
            ends_at: NEVER,
            share_percent: None,
            ceiling_percent: 100,
            ballot: Some(Ballot {
                closes_at: NOW.plus_ms(1),
                winners: 1,
            }),
        });
        plan.rules.queue = Some(QueueRules {
            admit_per_minute: 600,
            verify_at_turn: false,
            draw: DrawRules::Public {
                beacon,
                pseudonym_key: [8; 32],
            },
        });
        apply(&mut ledger, 0, Command::InstallEvent(Box::new(plan)));
        let buyers = vec![BuyerId(1), BuyerId(2)];
        apply(
            &mut ledger,
            0,
            Command::JoinQueue {
                event,
                buyers,
                mailboxes: Vec::new(),
            },
        );
        apply(&mut ledger, 1, Command::Tick);
        let round = beacon.deciding_round(NOW.plus_ms(1));
        let signature = test_value(round).to_vec();
        apply(
            &mut ledger,
            60_000,
            Command::DrawQueue {
                event,
                round,
                signature,
            },
        );
        let drawn = ledger.waiting_room(event).and_then(|room| room.draw());
        let found = [0, 1].map(|position| {
            let index = drawn.and_then(|it| it.index(position)).expect("drawn");
            let (mut ledger, mut order) = (ledger.clone(), order(NIGHTS[1], 1));
            order.pass = Some(QueuePass {
                index: QueuePass::index_in(1, index),
                until: NOW.plus_ms(120_000),
                nobody_waits: false,
            });
            apply(&mut ledger, 60_000, Command::OpenOrder(order));
            violations(&[&ledger])
        });
        assert_eq!(found, [0, 1]);
    }

    /// The log of a node that was killed can lack the last entries of one group, while other
    /// groups already continue from them. Its orders then seem to be incomplete.
    #[test]
    fn orders_are_not_judged_by_logs_that_lack_entries_unless_a_majority_lacks_them() {
        let (home, leg_shard) = (ShardId(1), ShardId(2));
        let leg = LegKey {
            order: OrderId::new(home, 5),
            leg: 0,
        };
        let stamp = Stamp {
            at: Timestamp(1_000),
            entropy: [0; 32],
        };
        let mut receiver = Ledger::new(leg_shard);
        let deliver = Command::Deliver {
            from: home,
            first: 1,
            messages: vec![Message::Release { leg }],
        };
        receiver.apply(stamp, &deliver).expect("it is accepted");
        let ledgers = [(home, Ledger::new(home)), (leg_shard, receiver)];
        let replicas = Replicas {
            catalogue: SystemMachine::default().catalogue,
            people: SystemMachine::default().people,
            ledgers: ledgers
                .into_iter()
                .map(|(shard, ledger)| (shard, SharedState::new(ledger)))
                .collect(),
        };
        let verdicts = |are_majority| {
            let mut report = VerificationReport::default();
            report.judged(Promise::P2);
            report.add_violation(Promise::P2, "an order is incomplete".to_owned());
            check_missing_entries(&replicas, are_majority, &mut report);
            [Promise::P2, Promise::P3].map(|promise| report.violations(promise).len())
        };
        assert_eq!(verdicts(false), [0, 0]);
        assert_eq!(verdicts(true), [1, 1]);
    }
}
