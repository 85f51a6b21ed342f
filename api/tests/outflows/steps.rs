//! The steps of a sequence, and random sequences.
//!
//! Every step is possible in every state: it does nothing if its object is missing or Usher refuses it. Any part of a
//! sequence is therefore a sequence too.

use serde::{Deserialize, Serialize};
use test_ledger::Rng;

/// The payment method of the purchase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Method {
    Stripe,
    Adyen,
    Transfer,
}

/// Tickets count from 0. Refunds count from the newest live one, and webhooks as their step states.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Step {
    /// A clerk refunds a ticket. What the box office has to pay becomes a debt.
    Refund(usize),
    /// The same, but the clerk pays at once.
    RefundAndPay(usize),
    /// A clerk refunds a void ticket, which sends its failed refund again.
    RefundAgain(usize),
    /// A clerk refunds all tickets of the first order.
    RefundOrder,
    /// The buyer returns a ticket for credit.
    Return(usize),
    /// A clerk exchanges a ticket for a cheaper one of the second date, and pays the difference at once.
    ExchangeDown(usize),
    /// A clerk exchanges a ticket for a dearer one, and takes the difference in cash.
    ExchangeUp(usize),
    /// The organizer cancels the first or the second date.
    Cancel(usize),
    /// A clerk pays the oldest listed debt.
    PayOut,
    /// The organizer declares the first order's failed refunds and debts as paid otherwise, and pays them in cash.
    PayOtherwise,
    /// A clerk creates a payout file, and the bank pays it.
    PayoutFile,
    /// The buyer pays for another ticket with credit alone.
    SpendCredit,

    /// A refund of this amount in the provider's dashboard.
    Dashboard(u64),
    FailRefund(usize),
    /// The buyer's bank charges the whole payment back.
    Dispute,
    WinDispute,
    /// The provider carries out the next call that changes something, and its answer is lost.
    LoseAnswer,
    /// The provider refuses all calls with status 429, until time passes.
    Outage,
    /// The node stands still for so long that the provider forgets its idempotency keys.
    ExpireKeys,
    /// Delivers the webhooks of one change, counted from the oldest undelivered one.
    Webhook(usize),
    /// Delivers the webhooks of one change again and backwards, counted from the newest delivered one.
    RepeatWebhook(usize),
    /// Two minutes pass, which is enough for the first repetition of a failed refund.
    Wait,

    Crash,
    /// Replaces the backup. The first one is made right after the purchase.
    Backup,
    /// Restores the backup, and starts the node.
    Restore,
    /// The operator resumes the shop, and a clerk checks the bank account.
    Resume,
    /// The operator gives true answers to the questions of a restore.
    Decide,
}

use Step::*;

pub const PEOPLE: &[Step] = &[
    Refund(0),
    Refund(1),
    RefundAndPay(0),
    RefundAndPay(1),
    RefundOrder,
    Return(0),
    Return(1),
    ExchangeDown(0),
    ExchangeDown(1),
    ExchangeUp(0),
    ExchangeUp(1),
    RefundAgain(0),
    RefundAgain(1),
    Cancel(0),
    Cancel(1),
    PayOut,
    PayOtherwise,
    PayoutFile,
    SpendCredit,
];
/// Faults that move no money and lose no data.
pub const DELAYS: &[Step] = &[LoseAnswer, Outage, Wait, Crash];
pub const EXPIRY: &[Step] = &[ExpireKeys];
pub const WEBHOOKS: &[Step] = &[
    Webhook(0),
    Webhook(1),
    Webhook(2),
    RepeatWebhook(0),
    RepeatWebhook(1),
    RepeatWebhook(2),
];
pub const DASHBOARD: &[Step] = &[Dashboard(2_000), Dashboard(5_000), Dashboard(10_000)];
pub const FAILURES: &[Step] = &[FailRefund(0), FailRefund(1)];
pub const DISPUTES: &[Step] = &[Dispute, WinDispute];
pub const RESTORES: &[Step] = &[Backup, Restore, Resume, Decide];
pub const ALL: &[&[Step]] = &[
    PEOPLE, DELAYS, EXPIRY, WEBHOOKS, DASHBOARD, FAILURES, DISPUTES, RESTORES,
];
/// The steps of the enumeration besides webhooks: one variant of each kind, because each further one multiplies the
/// sequences.
pub const ENUMERATED: &[Step] = &[
    Refund(0),
    Refund(1),
    RefundAndPay(0),
    Return(0),
    Return(1),
    ExchangeDown(0),
    ExchangeDown(1),
    Cancel(0),
    PayOut,
    PayoutFile,
    SpendCredit,
    Dashboard(5_000),
    FailRefund(0),
    Dispute,
    WinDispute,
    LoseAnswer,
    ExpireKeys,
    Crash,
    Backup,
    Restore,
    Resume,
];

impl Step {
    /// Whether the step can have an effect on a purchase with this payment method.
    pub fn suits(self, method: Method) -> bool {
        match self {
            Dashboard(_) | FailRefund(_) | Dispute | WinDispute | LoseAnswer | Outage | ExpireKeys | Webhook(_)
            | RepeatWebhook(_) => method != Method::Transfer,
            PayoutFile => method == Method::Transfer,
            _ => true,
        }
    }

    pub fn ticket(self) -> Option<usize> {
        match self {
            Refund(it) | RefundAndPay(it) | Return(it) | ExchangeDown(it) | ExchangeUp(it) => Some(it),
            _ => None,
        }
    }
}

/// A purchase of two tickets, and what happens to it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sequence {
    pub method: Method,
    pub steps: Vec<Step>,
}

impl Sequence {
    const STEPS_MAX: usize = 40;

    /// Each seed leaves out half of the steps. Otherwise a cancellation or a chargeback would end nearly every purchase
    /// early.
    pub fn random(seed: u64, methods: &[Method], groups: &[&[Step]]) -> Self {
        let rng = Rng::new(seed);
        let method = rng.one_of(methods);
        let mut chosen = groups.concat();
        chosen.retain(|it| it.suits(method) && rng.one_in(2));
        chosen.push(Wait);
        let steps = (0..5 + rng.below(Self::STEPS_MAX - 4)).map(|_| rng.one_of(&chosen));
        let steps = steps.collect();
        Self { method, steps }
    }
}
