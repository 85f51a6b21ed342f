//! The problem of money that does not move until a person acts.
//!
//! The box office's own debts are its daily work, and do not count. A closed shop and a repair are problems of another
//! kind.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use base::Context;
use base::alarms::AlarmKind;
use catalogue::backend::read_catalogue;
use catalogue::{Catalogue, text};
use ledger::payments::SuspensionCause;
use ledger::{Ledger, OrderId, Timestamp};
use tokio::time::{Instant, sleep};

const INTERVAL: Duration = Duration::from_secs(5);
/// As in the alert `UsherPaymentStuck`. This includes a refund that the check of outflows holds.
const CALL_MS_MAX: u64 = 15 * 60_000;
/// Time after a start in which the calls that have waited for the node are made.
const CATCH_UP: Duration = Duration::from_mins(1);
/// Age from which a suspension counts although it may end by itself.
const SUSPENSION_MS_MAX: u64 = 24 * 3_600_000;
/// Bounds the time for which a shard is locked.
const COUNTED_MAX: usize = 1_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Hold {
    RefundFailed,
    Owed,
    Suspended,
    Stuck,
}

impl Hold {
    const ALL: [Self; 4] = [Self::RefundFailed, Self::Owed, Self::Suspended, Self::Stuck];

    fn text(self) -> &'static str {
        match self {
            Self::RefundFailed => "orders with a refund that has failed repeatedly",
            Self::Owed => "orders with a refund that the provider cannot pay",
            Self::Suspended => "orders with a suspended payment",
            Self::Stuck => "orders whose payment or refund has waited for over 15 minutes",
        }
    }

    fn orders(self, ledger: &Ledger, now: Timestamp) -> Vec<OrderId> {
        match self {
            Self::RefundFailed => {
                let paused = ledger.all_paused_refunds();
                let failed = paused.filter(|(_, key, refund)| {
                    // The order's total lacks the failures of an unclaimed payment.
                    let is_repeated = refund.rare.refund().is_some_and(|it| it.failures > 1);
                    refund.has_refund_failed() && (is_repeated || ledger.refund_failures(key.order) > 1)
                });
                failed.map(|(_, key, _)| key.order).take(COUNTED_MAX).collect()
            }
            Self::Owed => {
                let events = ledger.events().map(|it| it.plan.event);
                let owed = events.flat_map(|it| ledger.orders_with_debts(it).take(COUNTED_MAX));
                let online = owed
                    .filter_map(|id| ledger.order(id))
                    .filter(|order| !order.is_by_office() && ledger.debts_of(order).iter().any(|it| it.way.is_none()));
                online.map(|order| order.id).take(COUNTED_MAX).collect()
            }
            Self::Suspended => {
                let waiting = ledger.open_suspensions().filter(|(_, it)| {
                    matches!(it.cause, SuspensionCause::BankDebit | SuspensionCause::Restore)
                        || now.since_ms(it.since) > SUSPENSION_MS_MAX
                });
                waiting.map(|(order, _)| order).take(COUNTED_MAX).collect()
            }
            Self::Stuck => {
                let before = Timestamp(now.0.saturating_sub(CALL_MS_MAX));
                let stuck = ledger.all_orders_stuck_in_payment(before);
                stuck.map(|(_, order)| order).take(COUNTED_MAX).collect()
            }
        }
    }
}

/// Runs until it is dropped.
pub(super) async fn watch(context: Context) {
    let started = Instant::now();
    loop {
        sleep(INTERVAL).await;
        // A node that is not ready may have outdated replicas, and lists that itself.
        if context.backend.ready().is_err() {
            continue;
        }
        let is_closed = read_catalogue(&*context.backend, Catalogue::is_closed);
        let makes_calls = !is_closed && started.elapsed() > CATCH_UP;
        match find(&context, makes_calls) {
            Ok(cause) => context.alarms.report(AlarmKind::MoneyHeld, "", cause),
            Err(problem) => {
                let why = problem.detail();
                context.alarms.report_unchecked(AlarmKind::MoneyHeld, "", why);
            }
        }
    }
}

fn find(context: &Context, makes_calls: bool) -> Result<Option<String>, api_types::problem::Problem> {
    let now = context.backend.now();
    let mut held = BTreeMap::<Hold, BTreeSet<OrderId>>::new();
    for shard in context.router()?.shards() {
        for hold in Hold::ALL {
            if makes_calls || hold != Hold::Stuck {
                let orders = context.read(shard, |ledger, _| hold.orders(ledger, now))?;
                held.entry(hold).or_default().extend(orders);
            }
        }
    }
    let parts = held.iter().filter_map(|(hold, orders)| {
        let (count, first) = (orders.len(), text::id(orders.first()?.0));
        let more = if count < COUNTED_MAX { "" } else { " or more" };
        Some(format!("{}: {count}{more} (such as {first})", hold.text()))
    });
    let parts: Vec<String> = parts.collect();
    Ok((!parts.is_empty()).then(|| parts.join("; ")))
}

#[cfg(test)]
mod tests {
    use ledger::command::{LegWant, OpenOrder, Want};
    use ledger::payments::{PaymentKind, PaymentResult, PaymentStep};
    use ledger::seat_list::SeatList;
    use ledger::{BuyerId, Command, EventId, Money, SeatNo, SectionNo, ShardId, SourceId, Stamp, examples, version};

    use super::{Hold, Ledger, OrderId, Timestamp};

    #[test]
    fn the_return_of_an_unclaimed_payment_counts_from_its_second_failure() {
        let (shard, event, version) = (ShardId(1), EventId(1), version::NEWEST);
        let (order, unclaimed) = (OrderId::new(shard, 5), PaymentKind::Unclaimed.first_number());
        let sections = vec![examples::section(shard, examples::seated(1, 2), Money(100))];
        let want = Want::Seats {
            section: SectionNo(0),
            seats: SeatList::new(&[SeatNo(0)]).expect("one seat"),
        };
        let open = OpenOrder {
            order,
            event,
            buyer: BuyerId(9),
            pass: None,
            legs: vec![LegWant { shard, want }],
            instead_of: None,
            voucher: None,
            office: None,
            source: SourceId::NONE,
        };
        let answer = |step, attempt, result| Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s: None,
            result,
        };
        let refusal = || PaymentResult::Refused { reason: "no".into() };
        let failure = |failures| Command::RecordRefund {
            order,
            attempt: unclaimed,
            opened_s: 0,
            failures,
            result: refusal(),
        };
        let reference = "pay_late".into();
        let first = vec![
            Command::SetVersion { version },
            Command::InstallEvent(Box::new(examples::event(event, sections))),
            Command::OpenOrder(Box::new(open)),
            answer(PaymentStep::Capture, 1, PaymentResult::Done { reference }),
            answer(PaymentStep::Cancel, unclaimed, refusal()),
            failure(0),
        ];
        let second = vec![Command::Tick, failure(1)];
        let mut ledger = Ledger::new(shard);
        for (ms, commands, expected) in [(1_000_000, first, vec![]), (1_061_000, second, vec![order])] {
            let (at, entropy) = (Timestamp(ms), [7; 32]);
            for command in commands {
                ledger.apply(Stamp { at, entropy }, &command).expect("a valid command");
            }
            assert_eq!(Hold::RefundFailed.orders(&ledger, at), expected);
        }
    }
}
