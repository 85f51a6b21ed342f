//! Interference with the old order of an exchange between its two phases. A commit that failed would stop the shard.

use ledger::command::*;
use ledger::events::Sale;
use ledger::payments::{DisputeStatus, RecordDispute};
use ledger::*;
use test_ledger::World;
use test_ledger::commands::set_rules;

const YEAR_MS: u64 = 365 * 86_400_000;

/// The coordinator's next message to the old order's home must be the commit.
pub fn disturb_and_commit(mut world: World, exchange: &ExchangeTickets) {
    let (home, event) = (exchange.from.home(), exchange.value.event);
    for command in changes_of_order(exchange) {
        assert_eq!(world.apply(home, &command), Err(Rejection::Busy), "{command:?}");
    }

    let mut plan = world.shard(home).event(event).expect("installed").plan.clone();
    (plan.version, plan.rules.sale) = (plan.version + 1, Sale::Cancelled);
    let now = world.now;
    for (at, command) in [
        (now, set_rules(plan)),
        (now.plus_ms(YEAR_MS), Command::Tick),
        (now, Command::ResetClock),
    ] {
        world.now = at;
        let (seal, ignores_mail) = (1, true);
        for removal in [
            Command::SealEvent {
                event,
                seal,
                ignores_mail,
            },
            Command::DropEvent { event, seal },
            Command::RemoveEvent { event },
        ] {
            assert!(world.apply(home, &removal).is_err(), "{removal:?}");
        }
        world.apply(home, &command).expect("no lock refuses it");
    }

    // A restart, a restore and `usher recover` all continue from a snapshot, which has to bring the lock back.
    world.through_a_snapshot();
    let order = exchange.from;
    assert_eq!(world.apply(home, &Command::StartRefund { order }), Err(Rejection::Busy));
    world.deliver_some(exchange.order.home(), home, 1);
    let links = world.shard(home).order(order).expect("it stays").exchanges();
    assert_eq!(links.last().map(|link| link.order), Some(exchange.order));
}

fn changes_of_order(exchange: &ExchangeTickets) -> [Command; 5] {
    let (order, tickets) = (exchange.from, exchange.tickets.clone());
    let refund = OfficeRefund {
        order,
        clerk: exchange.clerk,
        request: 1,
        scope: RefundScope::Amount { amount: Money(1) },
        pay_out: true,
        frozen: Money::ZERO,
    };
    let bounce = RecordDispute {
        order,
        attempt: 1,
        opened_s: None,
        id: "dp_1".to_owned(),
        status: DisputeStatus::Bounced,
        amount: exchange.value.money,
        reason: String::new(),
        earlier_reports: 0,
        carried: Vec::new(),
        transfer_clerk: None,
    };
    let again = ExchangeTickets {
        order: OrderId::new(order.home(), 1),
        ..exchange.clone()
    };
    [
        Command::StartRefund { order },
        Command::RefundTickets { order, tickets },
        Command::OfficeRefund(Box::new(refund)),
        Command::RecordDispute(Box::new(bounce)),
        Command::ExchangeTickets(Box::new(again)),
    ]
}
