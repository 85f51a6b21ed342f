//! Metrics of the shards' ledgers.

use std::collections::BTreeMap;

use ledger::seats::Counts;
use ledger::{Ledger, ShardId, Timestamp};
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

use super::{GaugeOf, gauge};

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct ShardLabel {
    shard: u16,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct SeatStateLabel {
    shard: u16,
    state: &'static str,
}

const LEDGER_GAUGES: [GaugeOf<LedgerStatus>; 6] = [
    (
        "messages_owed",
        "Messages to other shards that have not been acknowledged",
        |ledger| gauge(ledger.messages),
    ),
    (
        "payments_owed",
        "Payments with a pending request to the provider",
        |ledger| gauge(ledger.payments),
    ),
    (
        "payment_age_seconds",
        "Time for which the oldest request to the payment provider has been pending",
        |ledger| gauge(ledger.payment_age_s),
    ),
    (
        "people_waiting",
        "Buyers in waiting rooms who have not been admitted",
        |ledger| gauge(ledger.waiting),
    ),
    (
        "draw_overdue_seconds",
        "Time since the public value of a draw was published, while the draw waits for it",
        |ledger| gauge(ledger.draw_overdue_s),
    ),
    (
        "ballots_undecided",
        "Ballots that wait for their organizers after a restore or a repair",
        |ledger| gauge(ledger.ballots_undecided),
    ),
];

#[derive(Default)]
pub(super) struct LedgerStatus {
    /// Seats of all events.
    counts: Counts,
    messages: u64,
    payments: u64,
    /// For how long the oldest call to the payment provider has been pending.
    payment_age_s: u64,
    waiting: u64,
    /// For how long a draw has waited for its public value.
    draw_overdue_s: u64,
    ballots_undecided: u64,
    applied: u64,
}

impl LedgerStatus {
    /// `now` is the wall clock: the ledger's own one stands still while nothing is proposed, for example at night while
    /// a refund fails again and again.
    pub(super) fn of(ledger: &Ledger, now: Timestamp) -> Self {
        let payments = ledger.payments_due_count() as u64;
        let payment_age_ms = match payments {
            0 => 0,
            _ => ledger.oldest_payment_due_ms() + now.since_ms(ledger.now()),
        };
        let draws = ledger.pending_draws().into_iter();
        let overdue_ms = draws.map(|(_, beacon, round)| now.since_ms(beacon.published_at(round)));
        let messages = ledger.outboxes().map(|(_, outbox)| outbox.len() as u64);
        let mut status = Self {
            messages: messages.sum(),
            payments,
            payment_age_s: payment_age_ms / 1_000,
            draw_overdue_s: overdue_ms.max().unwrap_or(0) / 1_000,
            ballots_undecided: ledger.undecided_ballots(now).count() as u64,
            applied: ledger.applied(),
            ..Self::default()
        };
        for event in ledger.events() {
            let (event, rules) = (event.plan.event, &event.plan.rules);
            let counts = ledger.admission_counts(event);
            status.counts.available += counts.available;
            status.counts.held += counts.held;
            status.counts.pinned += counts.pinned;
            status.counts.sold += counts.sold;
            status.counts.blocked += counts.blocked;
            if let Some(room) = ledger.waiting_room(event) {
                status.waiting += room.status(rules).waiting;
            }
        }
        status
    }
}

pub(super) fn ledger_metrics(ledgers: &BTreeMap<ShardId, LedgerStatus>, registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher_ledger");
    let seats = Family::<SeatStateLabel, Gauge>::default();
    let commands = Family::<ShardLabel, Counter>::default();
    for (&ShardId(shard), status) in ledgers {
        let Counts {
            available,
            held,
            pinned,
            sold,
            blocked,
        } = status.counts;
        for (state, count) in [
            ("available", available),
            ("held", held),
            ("pinned", pinned),
            ("sold", sold),
            ("blocked", blocked),
        ] {
            let label = SeatStateLabel { shard, state };
            seats.get_or_create(&label).set(count.into());
        }
        let label = ShardLabel { shard };
        commands.get_or_create(&label).inc_by(status.applied);
    }
    registry.register(
        "places",
        "Seats of all events without extras, by shard and state",
        seats,
    );
    registry.register("commands", "Commands applied", commands);
    for (name, help, value) in LEDGER_GAUGES {
        let family = Family::<ShardLabel, Gauge>::default();
        for (&ShardId(shard), status) in ledgers {
            family.get_or_create(&ShardLabel { shard }).set(value(status));
        }
        registry.register(name, help, family);
    }
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::events::{DrawRules, QueueRules, Sale};
    use ledger::queue::beacon::Beacon;
    use ledger::{BuyerId, Command, EventId, Stamp, examples};

    use super::*;

    const SHARD: ShardId = ShardId(1);
    const OPENS_MS: u64 = 1_000_000;

    /// The ledger's clock stands still here, as it does when nobody can join or buy.
    #[test]
    fn a_draw_without_its_public_value_is_overdue_by_the_wall_clock() {
        let queue = QueueRules {
            admit_per_minute: 600,
            verify_at_turn: false,
            draw: DrawRules::Public {
                beacon: Beacon::Test,
                pseudonym_key: [7; 32],
            },
        };
        let sections = vec![examples::section(SHARD, examples::seated(2, 4), Money(100))];
        let mut plan = examples::event(EventId(1), sections);
        plan.rules.sale = Sale::Scheduled;
        plan.rules.opens_at = Timestamp(OPENS_MS);
        plan.rules.queue = Some(queue);
        let mut ledger = Ledger::new(SHARD);
        let mut apply = |at: u64, command: &Command| {
            let (at, entropy) = (Timestamp(at), [1; 32]);
            ledger.apply(Stamp { at, entropy }, command).expect("allowed");
        };
        apply(1, &Command::InstallEvent(Box::new(plan)));
        let (event, buyers) = (EventId(1), vec![BuyerId(1), BuyerId(2)]);
        apply(
            2,
            &Command::JoinQueue {
                event,
                buyers,
                mailboxes: Vec::new(),
            },
        );
        apply(OPENS_MS, &Command::Tick);
        let [(_, beacon, round)] = ledger.pending_draws()[..] else {
            panic!("the roster is closed");
        };
        let published = beacon.published_at(round);
        let overdue = |after_ms| LedgerStatus::of(&ledger, published.plus_ms(after_ms)).draw_overdue_s;
        assert_eq!(LedgerStatus::of(&ledger, Timestamp(OPENS_MS)).draw_overdue_s, 0);
        assert_eq!((overdue(0), overdue(45_000)), (0, 45));
    }
}
