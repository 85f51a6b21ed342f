//! An admission or a share with too many tickets is reported. Cluster version 6 sells them, and the newest version does
//! not.

use ledger::after_sale::ReturnTerms;
use ledger::command::{ChangeBuyer, LegWant, OpenOrder, QueuePass, Want};
use ledger::events::{EventPlan, Layout, NEVER, Phase, QueueRules, Sale, Tour};
use ledger::queue::beacon::Beacon;
use ledger::seats::Resale;
use ledger::{
    BuyerId, Command, EventId, Ledger, Money, OrderId, Outcome, SectionNo, ShardId, Stamp, Timestamp, examples, version,
};

use super::phase_limits;
use crate::verify::report::{Promise, VerificationReport};

const SHARD: ShardId = ShardId(1);
const NIGHT: EventId = EventId(1);
const NOW: Timestamp = Timestamp(1_800_000_000_000);
const VERSIONS: [u16; 2] = [6, version::NEWEST];

fn apply(ledger: &mut Ledger, command: Command) -> Outcome {
    let (at, entropy) = (NOW, [0; 32]);
    ledger.apply(Stamp { at, entropy }, &command)
}

/// A night with 20 free places and a limit of 8, in a phase with this ceiling.
fn presale(version: u16, ceiling_percent: u8) -> Ledger {
    let floor = examples::section(SHARD, Layout::Standing { capacity: 20 }, Money::ZERO);
    let mut night = examples::event(NIGHT, vec![floor]);
    let tour = Tour::beginning_with(&night);
    let mut phase: EventPlan = examples::event(EventId(2), Vec::new());
    phase.rules.tour = Some(Tour {
        phase: Some(Phase {
            number: 1,
            ends_at: NEVER,
            share_percent: None,
            ceiling_percent,
            ballot: None,
        }),
        ..tour.clone()
    });
    phase.rules.queue = Some(QueueRules {
        admit_per_minute: 600,
        verify_at_turn: false,
        draw: ledger::events::DrawRules::Public {
            beacon: Beacon::Test,
            pseudonym_key: [8; 32],
        },
    });
    night.rules.tour = Some(tour);
    (night.rules.sale, night.rules.opens_at) = (Sale::Scheduled, NOW.plus_ms(86_400_000));
    night.rules.after_sale.resale = Some(ReturnTerms {
        kept_share: 0,
        as_credit: false,
    });
    let mut ledger = Ledger::new(SHARD);
    let installs = [night, phase].map(|plan| Command::InstallEvent(Box::new(plan)));
    for command in [Command::SetVersion { version }].into_iter().chain(installs) {
        apply(&mut ledger, command).expect("it is accepted");
    }
    ledger
}

/// Holds `count` places with the buyer's own pass.
fn hold(ledger: &mut Ledger, order: OrderId, buyer: u8, count: u8) -> Outcome {
    let section = SectionNo(0);
    let want = Want::Standing { section, count };
    let open = OpenOrder {
        order,
        event: NIGHT,
        buyer: BuyerId(buyer.into()),
        pass: Some(QueuePass {
            index: QueuePass::index_in(1, buyer.into()),
            until: NOW.plus_ms(60_000),
            nobody_waits: true,
        }),
        legs: vec![LegWant { shard: SHARD, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: ledger::SourceId::NONE,
    };
    apply(ledger, Command::OpenOrder(Box::new(open)))
}

fn violations(ledger: &Ledger) -> usize {
    let mut report = VerificationReport::default();
    phase_limits::check(&[ledger], &mut report);
    report.violations(Promise::P7).len()
}

#[test]
fn one_admission_for_several_accounts_is_a_violation() {
    let found = VERSIONS.map(|version| {
        let mut ledger = presale(version, 100);
        let [order, new_order, second] = [1, 2, 3].map(|it| OrderId::new(SHARD, it));
        hold(&mut ledger, order, 1, 8).expect("it is held");
        let change = ChangeBuyer {
            order,
            from: BuyerId(1),
            new_order,
            to: BuyerId(2),
        };
        apply(&mut ledger, Command::ChangeBuyer(change)).expect("it is changed");
        (hold(&mut ledger, second, 1, 1).is_ok(), violations(&ledger))
    });
    assert_eq!(found, [(true, 1), (false, 0)]);
}

#[test]
fn listed_tickets_count_towards_a_share() {
    let found = VERSIONS.map(|version| {
        let mut ledger = presale(version, 20);
        for number in [1, 2] {
            let (order, buyer) = (OrderId::new(SHARD, number.into()), BuyerId(number.into()));
            hold(&mut ledger, order, number, 4).expect("it is held");
            let pay = Command::StartPayment {
                order,
                buyer,
                method: "card".to_owned(),
                instrument: None,
                price: None,
            };
            apply(&mut ledger, pay).expect("it is paid");
            let tickets = Vec::from_iter(ledger.order(order).expect("it is sold").tickets());
            for ticket in tickets {
                let (until, kept_share) = (NOW.plus_ms(60_000), 0);
                let list = Command::ResellTicket {
                    ticket,
                    holder: buyer,
                    resale: Some(Resale { until, kept_share }),
                };
                apply(&mut ledger, list).expect("it is listed");
            }
        }
        violations(&ledger)
    });
    assert_eq!(found, [1, 0]);
}
