//! Comparison of store credit with the orders that have granted and spent it, at the end of a repair.
//!
//! A repair can lose one side of a balance's move between two shards, which doubles or destroys that credit. No shard
//! keeps a record of a move, so the difference is listed for the box office.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::Context;
use base::archive::calculate;
use catalogue::backend::read_catalogue;
use ledger::credit::Account;
use ledger::messages::Message;
use ledger::{Ledger, journal};

/// The minor units by which each account's credit exceeds what its orders explain; negative if credit is missing.
pub(super) type Surpluses = BTreeMap<Account, i128>;

/// The accounts whose credit differs from their live and archived orders. Credit or events that move while `ledgers`
/// are copied cause differences too, so only one that appears in two calls is real.
///
/// # Errors
/// The file of an archived event with credit cannot be read.
pub(super) async fn surpluses(context: &Context, ledgers: Vec<Ledger>) -> Result<Surpluses, Problem> {
    let ledgers = Arc::new(ledgers);
    let live = ledgers.clone();
    let mut sums = calculate(move || Ok(live_sums(&live))).await?;
    let archived: Vec<_> = read_catalogue(&*context.backend, |catalogue| {
        let events = catalogue.archive().events();
        let with_credit = events.filter(|event| {
            let mut accounts = event.contents.accounts.iter();
            accounts.any(|it| it.account == journal::Account::Credit)
        });
        with_credit.cloned().collect()
    });
    for event in archived {
        let open = context.open_archive(&event).await?;
        // A shard that has not dropped the event yet, or has it again, was counted already.
        let dropped = ledgers.iter().filter(|it| it.event(event.event).is_none());
        for slice in dropped.filter_map(|it| open.file.slice(it.shard())) {
            add_orders(&mut sums, slice);
        }
    }
    sums.retain(|_, surplus| *surplus != 0);
    Ok(sums)
}

/// Whether an error of [`surpluses`] ends by itself. A lost file must not keep a repair from ending.
pub(super) fn is_temporary(problem: &Problem) -> bool {
    problem.code() == Code::OVERLOADED
}

fn live_sums(ledgers: &[Ledger]) -> Surpluses {
    let mut sums = Surpluses::new();
    for ledger in ledgers {
        for (account, amount) in ledger.balances().iter() {
            *sums.entry(account).or_default() += amount.signed();
        }
        for receiver in ledgers {
            let Some(outbox) = ledger.outbox(receiver.shard()) else {
                continue;
            };
            let next = receiver.received_through(ledger.shard()) + 1;
            for message in outbox.from(next, usize::MAX).1 {
                if let Message::Credit { account, amount } = message {
                    *sums.entry(*account).or_default() += amount.signed();
                }
            }
        }
        add_orders(&mut sums, ledger);
    }
    sums
}

fn add_orders(sums: &mut Surpluses, ledger: &Ledger) {
    for order in ledger.orders() {
        if let Some(credit) = order.credit()
            && let Some(event) = ledger.event(order.event)
        {
            let account = Account {
                buyer: order.buyer,
                issuer: credit.issuer,
                currency: event.plan.rules.currency,
            };
            *sums.entry(account).or_default() += credit.spent.signed() - credit.granted.signed();
        }
    }
}
