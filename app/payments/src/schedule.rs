//! Scheduling of due provider calls: limits on concurrent calls, and backoff for retries.
//!
//! Refunds may use at most half of the concurrent calls, because buyers wait for authorizations and captures but not
//! for refunds. Retries are also limited to half, so that calls that keep failing cannot crowd out other buyers'
//! payments. Each payment account has its own limits, so that an unresponsive account cannot delay other accounts.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use ledger::payments::{Attempt, PaymentDue, PaymentStep};
use ledger::{Ledger, OrderId, version};
use tokio::time::Instant;

const RETRY_PAUSE_MIN: Duration = Duration::from_millis(200);
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(5);
const REFUND_RETRY_PAUSE_MAX: Duration = Duration::from_mins(1);
/// Pause before retrying a call whose result is expected by webhook.
const AWAITED_RETRY_PAUSE: Duration = Duration::from_mins(1);

/// Identifies a due provider call by its order, its step and the number of its payment attempt.
pub(crate) type Key = (OrderId, PaymentStep, u8);

/// The information about a finished provider call that is needed to schedule the next try.
pub(crate) struct Carried {
    pub(crate) key: Key,
    /// Index of the log entry that has recorded the provider call's result, or 0 if none has. The call is not repeated
    /// until this replica has applied that entry.
    pub(crate) recorded_index: u64,
    /// Whether the result is expected by webhook, so that an early retry would not help.
    pub(crate) is_awaited: bool,
}

impl Carried {
    pub(crate) fn unrecorded(due: &PaymentDue) -> Self {
        Self {
            key: key(due),
            recorded_index: 0,
            is_awaited: false,
        }
    }
}

/// The worker's retry state for one due provider call.
struct Progress {
    /// Whether a provider call is in progress.
    calling: bool,
    tries: u32,
    /// The earliest time of the next call.
    not_before: Instant,
    /// Log index of the last recorded result. The next call waits until the local replica has applied it.
    recorded_index: u64,
}

impl Progress {
    fn may_call(&self, now: Instant, applied_index: u64) -> bool {
        !self.calling && self.not_before <= now && self.recorded_index <= applied_index
    }
}

pub(crate) struct Schedule {
    /// The maximum number of concurrent calls to one payment account.
    calls_max: usize,
    /// Whether the node has payment accounts besides the default account.
    pub(crate) has_accounts: bool,
    /// Whether the shop is closed after a restore, so that no call is made.
    pub(crate) is_closed: bool,
    progress: HashMap<Key, Progress>,
}

impl Schedule {
    pub(crate) fn new(calls_max: usize) -> Self {
        Self {
            calls_max,
            has_accounts: false,
            is_closed: false,
            progress: HashMap::new(),
        }
    }

    /// Chooses the provider calls to start now, and marks them as running. `applied` is the last log index that the
    /// ledger has applied.
    pub(crate) fn begin(&mut self, ledger: &Ledger, applied: u64, now: Instant) -> Vec<PaymentDue> {
        self.progress.retain(|(order, step, attempt), known| {
            known.calling
                || known.recorded_index > applied
                || ledger.pending_payment_step(*order, *attempt) == Some(*step)
        });
        if self.is_closed {
            return Vec::new();
        }
        if !self.has_accounts {
            return self.begin_among(ledger, applied, now, &|_| true);
        }
        let account = |(order, _, attempt): &Key| {
            let attempt = ledger.attempt(*order, *attempt);
            attempt.map(|it| it.provider_account())
        };
        let mut accounts = BTreeSet::new();
        ledger.payments_due_of(1, |order, step, attempt| {
            accounts.insert(account(&(order, step, attempt)));
            false
        });
        let begin = |name| self.begin_among(ledger, applied, now, &|key| account(key) == name);
        accounts.into_iter().flat_map(begin).collect()
    }

    fn begin_among(
        &mut self,
        ledger: &Ledger,
        applied: u64,
        now: Instant,
        is_own: &dyn Fn(&Key) -> bool,
    ) -> Vec<PaymentDue> {
        let half = self.calls_max.div_ceil(2);
        let calling = || {
            let all = self.progress.iter();
            all.filter(|(key, known)| known.calling && is_own(key))
        };
        let repeated = calling().filter(|(_, known)| known.tries > 0).count();
        let refunds = calling().filter(|(key, _)| is_refund(key)).count();
        let mut free = self.calls_max.saturating_sub(calling().count());
        let mut refunds_free = half.saturating_sub(refunds);
        let mut chosen: Vec<PaymentDue> = Vec::new();
        let mut choose = |limit: usize, wanted: &dyn Fn(&Key) -> bool| {
            let limit = limit.min(free);
            let wanted = |order, step, attempt| {
                let key = (order, step, attempt);
                wanted(&key) && is_own(&key) && !awaits_version(ledger, &key)
            };
            let due = ledger.payments_due_of(limit, wanted);
            free -= due.len();
            let count = due.len();
            chosen.extend(due);
            count
        };
        let is_new = |key: &Key| !self.progress.contains_key(key);
        let may_repeat = |key: &Key| {
            let known = self.progress.get(key);
            known.is_some_and(|known| known.may_call(now, applied))
        };
        let mut repeats_free = half.saturating_sub(repeated);
        choose(usize::MAX, &|key| !is_refund(key) && is_new(key));
        refunds_free -= choose(refunds_free, &|key| is_refund(key) && is_new(key));
        let others = |key: &Key| !is_refund(key) && may_repeat(key);
        repeats_free -= choose(repeats_free, &others);
        choose(refunds_free.min(repeats_free), &|key| is_refund(key) && may_repeat(key));
        for due in &chosen {
            let known = self.progress.entry(key(due)).or_insert(Progress {
                calling: false,
                tries: 0,
                not_before: now,
                recorded_index: 0,
            });
            known.calling = true;
        }
        chosen
    }

    /// Records that a provider call has ended, and schedules its next try. Returns how often the call has been tried.
    pub(crate) fn end(&mut self, carried: &Carried) -> u32 {
        let Some(known) = self.progress.get_mut(&carried.key) else {
            return 0;
        };
        known.calling = false;
        known.recorded_index = carried.recorded_index;
        known.not_before = Instant::now() + retry_pause(carried, known.tries);
        known.tries += 1;
        known.tries
    }

    /// The time at which the worker should wake up for the next retry; at most five seconds after `now`.
    pub(crate) fn next_try(&self, now: Instant) -> Instant {
        let waiting = self.progress.values().filter(|known| !known.calling);
        let next = waiting.map(|known| known.not_before).filter(|at| *at > now);
        // The opening of the shop is no change of the shard, so it does not wake the worker.
        let latest = if self.is_closed {
            now + RETRY_PAUSE_MIN
        } else {
            now + RETRY_PAUSE_MAX
        };
        next.min().unwrap_or(latest).min(latest)
    }
}

pub(crate) fn key(due: &PaymentDue) -> Key {
    (due.order, due.step, due.attempt)
}

/// Whether this is a refund of a sold order during the upgrade to cluster version 8. Nodes of the earlier release still
/// send them.
fn awaits_version(ledger: &Ledger, key @ (order, _, attempt): &Key) -> bool {
    let is_sale = |it: &Attempt| it.is_online() && ledger.was_paid_with(*order, &it.reference);
    ledger.version() < version::REFUND_FACTS && is_refund(key) && ledger.attempt(*order, *attempt).is_some_and(is_sale)
}

fn is_refund((_, step, _): &Key) -> bool {
    *step == PaymentStep::Refund
}

fn retry_pause(carried: &Carried, tries: u32) -> Duration {
    if carried.is_awaited {
        return AWAITED_RETRY_PAUSE;
    }
    let longest = if is_refund(&carried.key) {
        REFUND_RETRY_PAUSE_MAX
    } else {
        RETRY_PAUSE_MAX
    };
    RETRY_PAUSE_MIN.saturating_mul(1 << tries.min(20)).min(longest)
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::command::{LegWant, OpenOrder, Want};
    use ledger::events::Layout;
    use ledger::payments::PaymentResult;
    use ledger::{BuyerId, Command, EventId, SectionNo, ShardId, Stamp, Timestamp, examples};

    use super::*;

    const SHARD: ShardId = ShardId(1);
    const EVENT: EventId = EventId(7);

    fn apply(ledger: &mut Ledger, command: &Command) {
        let stamp = Stamp {
            at: Timestamp(1_000_000),
            entropy: [7; 32],
        };
        ledger.apply(stamp, command).expect("a good command");
    }

    fn ledger() -> Ledger {
        ledger_at(version::NEWEST)
    }

    fn ledger_at(version: u16) -> Ledger {
        let mut ledger = Ledger::new(SHARD);
        apply(&mut ledger, &Command::SetVersion { version });
        let layout = Layout::Standing { capacity: 10_000 };
        let plan = examples::event(EVENT, vec![examples::section(SHARD, layout, Money(5_000))]);
        apply(&mut ledger, &Command::InstallEvent(Box::new(plan)));
        ledger
    }

    /// Test helper that opens a new order and starts paying for it by card. Returns the order's id.
    fn pay(ledger: &mut Ledger, number: u128) -> OrderId {
        pay_with(ledger, number, "card")
    }

    fn pay_with(ledger: &mut Ledger, number: u128, method: &str) -> OrderId {
        let (order, buyer) = (OrderId::new(SHARD, number), BuyerId(number));
        let want = Want::Standing {
            section: SectionNo(0),
            count: 1,
        };
        let open = OpenOrder {
            order,
            event: EVENT,
            buyer,
            pass: None,
            legs: vec![LegWant { shard: SHARD, want }],
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        };
        apply(ledger, &Command::OpenOrder(Box::new(open)));
        let pay = Command::StartPayment {
            order,
            buyer,
            method: method.to_owned(),
            instrument: None,
            price: None,
        };
        apply(ledger, &pay);
        order
    }

    fn answer(ledger: &mut Ledger, order: OrderId, step: PaymentStep) {
        let record = Command::RecordPayment {
            order,
            step,
            attempt: 1,
            opened_s: None,
            result: PaymentResult::Done {
                reference: "pay".into(),
            },
        };
        apply(ledger, &record);
    }

    #[test]
    fn a_closed_shop_makes_no_call_and_a_sale_is_refunded_only_from_version_8_on() {
        let mut ledger = ledger_at(version::REFUND_FACTS - 1);
        let order = pay(&mut ledger, 1);
        let begun = |ledger: &Ledger, is_closed| {
            let mut schedule = Schedule::new(8);
            schedule.is_closed = is_closed;
            let due = schedule.begin(ledger, 0, Instant::now());
            Vec::from_iter(due.iter().map(|it| it.step))
        };
        assert_eq!(begun(&ledger, true), []);
        assert_eq!(begun(&ledger, false), [PaymentStep::Authorize]);
        answer(&mut ledger, order, PaymentStep::Authorize);
        answer(&mut ledger, order, PaymentStep::Capture);
        apply(&mut ledger, &Command::StartRefund { order });
        assert_eq!(begun(&ledger, false), []);
        let version = version::REFUND_FACTS;
        apply(&mut ledger, &Command::SetVersion { version });
        assert_eq!(begun(&ledger, true), []);
        assert_eq!(begun(&ledger, false), [PaymentStep::Refund]);
    }

    #[test]
    fn an_account_that_does_not_answer_leaves_the_calls_of_others_alone() {
        let mut ledger = ledger();
        for number in 0..20 {
            pay(&mut ledger, number);
        }
        let (mut schedule, now) = (Schedule::new(8), Instant::now());
        schedule.has_accounts = true;
        assert_eq!(schedule.begin(&ledger, 1, now).len(), 8);
        for number in 20..40 {
            pay_with(&mut ledger, number, "account:b:card");
        }
        let begun = schedule.begin(&ledger, 2, now);
        let methods: Vec<&str> = begun.iter().map(|due| &*due.method).collect();
        assert_eq!(methods, ["account:b:card"; 8]);
        assert!(schedule.begin(&ledger, 2, now).is_empty());

        // A call whose result a webhook brings makes room, and is not repeated soon.
        schedule.end(&Carried {
            is_awaited: true,
            ..Carried::unrecorded(&begun[0])
        });
        let next = schedule.begin(&ledger, 2, now + RETRY_PAUSE_MAX);
        assert_eq!((next.len(), &*next[0].method), (1, "account:b:card"));
        assert!(!begun.contains(&next[0]));
    }

    /// The refunds of 100 orders may use at most half of the payment worker's concurrent calls to the provider. A new
    /// buyer's payment therefore still starts at once.
    #[test]
    fn refunds_leave_room_for_the_payments_of_other_buyers() {
        let mut ledger = ledger();
        for number in 0..100 {
            let order = pay(&mut ledger, number);
            answer(&mut ledger, order, PaymentStep::Authorize);
            answer(&mut ledger, order, PaymentStep::Capture);
            apply(&mut ledger, &Command::StartRefund { order });
        }
        let (mut schedule, now) = (Schedule::new(8), Instant::now());
        let begun = schedule.begin(&ledger, 1, now);
        assert_eq!(begun.len(), 4);
        assert!(begun.iter().all(|due| due.step == PaymentStep::Refund));
        let order = pay(&mut ledger, 1_000);
        let begun = schedule.begin(&ledger, 2, now);
        let begun: Vec<OrderId> = begun.iter().map(|due| due.order).collect();
        assert_eq!(begun, [order]);
    }

    #[test]
    fn retries_of_payments_and_refunds_together_take_half_of_the_calls() {
        let mut ledger = ledger();
        for number in 0..4 {
            let order = pay(&mut ledger, number);
            answer(&mut ledger, order, PaymentStep::Authorize);
            answer(&mut ledger, order, PaymentStep::Capture);
            apply(&mut ledger, &Command::StartRefund { order });
            pay(&mut ledger, 100 + number);
        }
        let (mut schedule, now) = (Schedule::new(8), Instant::now());
        let begun = schedule.begin(&ledger, 1, now);
        assert_eq!(begun.len(), 8);
        for due in &begun {
            schedule.end(&Carried::unrecorded(due));
        }
        let later = now + REFUND_RETRY_PAUSE_MAX;
        assert_eq!(schedule.begin(&ledger, 1, later).len(), 4);
    }

    /// Regression: when the account has no money after a payout, the provider accepts refunds but delays them. These
    /// refunds used to count as calls in progress. Once there were 128 of them, the shard started no further refunds.
    #[test]
    fn refunds_that_the_provider_has_accepted_or_refused_are_not_under_way() {
        let mut ledger = ledger();
        for number in 0..300 {
            let order = pay(&mut ledger, number);
            answer(&mut ledger, order, PaymentStep::Authorize);
            answer(&mut ledger, order, PaymentStep::Capture);
            apply(&mut ledger, &Command::StartRefund { order });
            let result = match number % 2 {
                0 => PaymentResult::Accepted {
                    reference: "pay".into(),
                },
                _ => PaymentResult::Refused {
                    reason: "insufficient_funds".to_owned(),
                },
            };
            let record = Command::RecordRefund {
                order,
                attempt: 1,
                opened_s: 1_000,
                failures: 0,
                result,
            };
            apply(&mut ledger, &record);
        }
        assert_eq!(ledger.payment_calls_under_way(ledger.now()), 0);
        assert_eq!(ledger.paused_refunds(EVENT).count(), 300);
    }
}
