//! One test case of the failure matrix. It follows a single order from the start of its payment to its final outcome.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use futures::FutureExt;
use futures::future::ready;
use ledger::command::{CloseReason, LegWant, OpenOrder, Want};
use ledger::events::{EventPlan, Sale};
use ledger::outcome::OrderPhase;
use ledger::payments::{AttemptState, PaymentKind, PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::{
    BuyerId, Command, EventId, Ledger, Money, OrderId, SeatNo, SectionNo, ShardId, Stamp, Timestamp, examples, version,
};

use test_stripe::{Answer, Call};

use super::adyen;
use super::backend::OneLedger;
use super::provider::{CLUSTER, Fault, Kind, Provider, State};
use super::rows::{Action, End};
use super::servers::gateway;
use crate::PaymentMetrics;
use crate::worker::Worker;

const SHARD: ShardId = ShardId(1);
const EVENT: EventId = EventId(7);
const BUYER: BuyerId = BuyerId(9);
/// The price of the test order, which has two seats at 50.00 each.
const PRICE: u64 = 10_000;
/// The simulated time between two rounds of a test case, in milliseconds. In each round, the payment worker makes the
/// calls to the provider that are due.
const ROUND_MS: u64 = 61_000;
const BEGINNING: Timestamp = Timestamp(1_000_000);
/// The number of times that a test case advances the simulated clock and runs the payment worker. It is high enough for
/// all deadlines of the test order to pass.
const ROUNDS: u64 = 80;
/// One day in milliseconds. The simulated payment providers forget an idempotency key after this time.
const DAY_MS: u64 = 86_400_000;

/// The point at which the payment worker crashes in a test case, if it crashes at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Crash {
    None,
    /// The payment worker crashes before one of its calls reaches the provider. The value is the sequence number of
    /// that call.
    Before(usize),
    After(usize),
    /// The worker crashes after the call's answer is recorded in the log, but before the worker learns that.
    Recorded(usize),
}

pub(super) struct Case {
    backend: Arc<OneLedger>,
    /// A copy of the ledger from just after the payment began. Scenarios that simulate a restore use it as the backup.
    backup: Ledger,
    is_restored: bool,
    has_replaced: bool,
    crash: Crash,
}

fn order() -> OrderId {
    OrderId::new(SHARD, 5)
}

fn plan() -> EventPlan {
    let section = examples::section(SHARD, examples::seated(1, 2), Money(PRICE / 2));
    examples::event(EVENT, vec![section])
}

/// Builds the initial ledger of a test case at the given cluster version. It contains one order, whose payment has just
/// begun.
fn beginning(version: u16, at: Timestamp) -> Ledger {
    let mut ledger = Ledger::new(SHARD);
    let seats = SeatList::new(&[SeatNo(0), SeatNo(1)]).expect("two seats");
    let want = Want::Seats {
        section: SectionNo(0),
        seats,
    };
    let open = OpenOrder {
        order: order(),
        event: EVENT,
        buyer: BUYER,
        pass: None,
        legs: vec![LegWant { shard: SHARD, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: ledger::SourceId::NONE,
    };
    let commands = [
        Command::SetVersion { version },
        Command::InstallEvent(Box::new(plan())),
        Command::OpenOrder(Box::new(open)),
        pay(),
    ];
    for command in commands {
        let stamp = Stamp { at, entropy: [7; 32] };
        ledger.apply(stamp, &command).expect("a good command");
    }
    ledger
}

fn pay() -> Command {
    Command::StartPayment {
        order: order(),
        buyer: BUYER,
        method: "card".to_owned(),
        instrument: None,
        price: None,
    }
}

impl Case {
    pub(super) fn new(faults: &[Fault], kind: Kind, crash: Crash, webhooks_first: bool) -> Self {
        let mut faults = VecDeque::from(faults.to_vec());
        let (at, fault) = match crash {
            Crash::Before(at) => (at, Some(Fault::CrashBefore)),
            Crash::After(at) => (at, Some(Fault::CrashAfter)),
            Crash::None | Crash::Recorded(_) => (0, None),
        };
        if let Some(fault) = fault {
            faults.resize(faults.len().max(at), Fault::None);
            faults.insert(at, fault);
        }
        let state = State {
            faults,
            ..State::default()
        };
        let ledger = beginning(version::NEWEST, BEGINNING);
        Self {
            backend: Arc::new(OneLedger {
                ledger: ledger.clone().into(),
                now_ms: AtomicU64::new(BEGINNING.0),
                lose_record: AtomicBool::new(false),
                webhooks_first,
                provider: Arc::new(Provider::new(kind, state)),
            }),
            backup: ledger,
            is_restored: false,
            has_replaced: false,
            crash,
        }
    }

    /// Creates a test case whose order was opened at the oldest cluster version, before the ledger was raised.
    pub(super) fn of_earlier_version(kind: Kind) -> Self {
        let mut case = Self::new(&[], kind, Crash::None, false);
        let at = Timestamp(1_700_000_000_000);
        case.backup = beginning(version::OLDEST, at);
        let (version, entropy) = (version::NEWEST, [7; 32]);
        let raise = Command::SetVersion { version };
        let raised = case.backup.apply(Stamp { at, entropy }, &raise);
        raised.expect("a newer version");
        *case.backend.ledger.lock().expect("no panic") = case.backup.clone();
        case.backend.now_ms.store(at.0, Ordering::Relaxed);
        case
    }

    /// Runs the payment worker to make the due provider calls. After a simulated crash, the next worker starts with no
    /// memory of the previous one.
    fn work(&self, workers: usize) {
        let (metrics, provider) = (PaymentMetrics::default(), &self.backend.provider);
        provider.lock().now_ms = self.backend.now_ms.load(Ordering::Relaxed);
        let gateway = gateway(provider);
        let backend = self.backend.clone();
        let may_refund = move |order| {
            backend.read_payment(order);
            ready(true).boxed()
        };
        let worker = Worker {
            backend: &*self.backend,
            gateway: &*gateway,
            shard: SHARD,
            cluster: CLUSTER,
            restored: self.is_restored,
            has_replaced: self.has_replaced,
            is_reconciled: &|_| true,
            find_payer: &|id, _| crate::Payer {
                id,
                email: Some("ann@example.org".to_owned()),
                language: Some("en"),
            },
            may_refund: &may_refund,
            metrics: &metrics,
        };
        let due = self.read(|ledger| ledger.payments_due(8));
        for due in due {
            for _ in 0..workers {
                if self.crash == Crash::Recorded(provider.lock().calls) {
                    self.backend.lose_record.store(true, Ordering::Relaxed);
                }
                // `None`: the worker has crashed.
                let _ = worker.carry_out(due.clone()).now_or_never();
            }
        }
    }

    fn read<T>(&self, look: impl FnOnce(&Ledger) -> T) -> T {
        look(&self.backend.ledger.lock().expect("no panic"))
    }

    /// Makes the provider lose webhooks: webhook number `n` never arrives if bit `n % 64` of `lost` is set.
    pub(super) fn lose_reports(&self, lost: u64) {
        self.backend.provider.lock().lost_reports = lost;
    }

    /// The number of calls that the simulated provider has received so far.
    pub(super) fn calls(&self) -> usize {
        self.backend.provider.lock().calls
    }

    /// Number of payments that the provider has made.
    pub(super) fn payments(&self) -> usize {
        self.backend.provider.lock().payments.len()
    }

    /// Number of webhooks so far.
    pub(super) fn reports(&self) -> usize {
        self.backend.provider.lock().all_reports.len()
    }

    fn act(&mut self, action: Action) {
        let (order, buyer) = (order(), BUYER);
        let command = match action {
            Action::Pay => pay(),
            Action::ComeBack => Command::ResumePayment {
                order,
                buyer,
                proof: String::new(),
            },
            Action::Abandon => Command::AbandonPayment { order, buyer },
            Action::Refund => Command::StartRefund { order },
            Action::RefundOneTicket => {
                let first = |ledger: &Ledger| ledger.order(order)?.leg_tickets(0).first().copied();
                let tickets = self.read(first).into_iter().collect();
                Command::RefundTickets { order, tickets }
            }
            Action::CancelEvent => {
                let mut rules = plan().rules;
                rules.sale = Sale::Cancelled;
                Command::SetRules {
                    event: EVENT,
                    version: 2,
                    rules: Box::new(rules),
                }
            }
            Action::ClockJumps => {
                self.backend.now_ms.fetch_add(3_600_000, Ordering::Relaxed);
                Command::Tick
            }
            Action::DayOff => return self.day_off(),
            Action::TwoWorkers => return self.work(2),
            Action::Restore => {
                *self.backend.ledger.lock().expect("no panic") = self.backup.clone();
                self.is_restored = true;
                Command::Tick
            }
        };
        // People may ask for what is not possible.
        let _ = self.backend.apply(&command);
    }

    fn day_off(&self) {
        self.backend.now_ms.fetch_add(DAY_MS, Ordering::Relaxed);
        self.backend.provider.forget_keys();
    }

    /// Plays one simulated minute: buyers and organizers act, the worker makes its calls, webhooks arrive, and the
    /// clock advances.
    fn round(&self) {
        self.work(1);
        let page = self.read(|ledger| Some(ledger.order(order())?.buyer_action()?.url.clone()));
        if let Some(page) = page {
            self.backend.provider.visit(&page.0);
        }
        self.backend.provider.decide();
        self.backend.deliver_webhooks();
        let ended = self.read(|ledger| ledger.orders_of_cancelled_events(8));
        for (order, buyer, phase) in ended {
            let _ = self.backend.apply(&match phase {
                OrderPhase::Paid => Command::StartRefund { order },
                _ => Command::CloseOrder {
                    order,
                    buyer,
                    why: CloseReason::Cancelled,
                },
            });
        }
        self.backend.now_ms.fetch_add(ROUND_MS, Ordering::Relaxed);
        let ticked = self.backend.apply(&Command::Tick);
        ticked.expect("a tick is never refused");
    }

    pub(super) fn play(&mut self, actions: &[(u64, Action)]) {
        for round in 0..ROUNDS {
            for (_, action) in actions.iter().filter(|(at, _)| *at == round) {
                self.act(*action);
            }
            self.round();
        }
        self.day_off();
        if self.is_restored {
            adyen::reconcile(&self.backend.provider);
        }
        // Longer than the first pause of a refund that the provider has accepted.
        for _ in 0..16 {
            self.round();
        }
    }

    /// Plays the scenario like [`Self::play`], and returns the gateway's requests to the Stripe stand-in together with
    /// their answers.
    pub(super) fn play_and_note(&mut self, actions: &[(u64, Action)]) -> Vec<(Call, Answer)> {
        self.note_calls(true);
        self.play(actions);
        self.note_calls(false)
    }

    fn note_calls(&self, keeps: bool) -> Vec<(Call, Answer)> {
        let mut state = self.backend.provider.lock();
        let account = state.stripe.as_mut().expect("it is Stripe");
        account.keeps_calls = keeps;
        std::mem::take(&mut account.calls)
    }

    /// Checks at the end of a test case that the simulated provider's payments agree with the ledger, and returns the
    /// order's final outcome.
    pub(super) fn end(&self) -> Result<End, String> {
        let due = self.read(|ledger| ledger.payments_due(1));
        if let Some(due) = due.first() {
            return Err(format!("still due: {due:?}"));
        }
        if self.read(Ledger::paused_refunds_count) > 0 {
            return Err("a refund pauses".to_owned());
        }
        let state = self.backend.provider.lock();
        let (mut kept, mut captured) = (0, 0);
        for payment in state.payments.values() {
            if payment.captured_amount > payment.amount {
                return Err(format!("captured twice: {payment:?}"));
            }
            if !payment.refund_refusals.is_empty() {
                return Err(format!("more was to be returned than was left: {payment:?}"));
            }
            if payment.status == crate::ProviderState::Authorized {
                return Err(format!("still reserved: {payment:?}"));
            }
            kept += payment.unrefunded();
            captured += u32::from(payment.unrefunded() > 0);
        }
        if captured > 1 {
            return Err("charged twice".to_owned());
        }
        let (phase, sold) = self
            .read(|ledger| {
                let phase = ledger.order(order()).map(|order| order.phase());
                let broken = ledger.check_invariants();
                broken
                    .map(|()| (phase, ledger.counts(EVENT)))
                    .map_err(|error| error.to_string())
            })
            .map(|(phase, counts)| (phase, (counts.sold, counts.held + counts.pinned)))?;
        match (phase, sold, kept) {
            (Some(OrderPhase::Paid), (2, 0), PRICE) => Ok(End::Paid),
            (Some(OrderPhase::Paid), (1, 0), kept) if kept == PRICE / 2 => Ok(End::PartlyRefunded),
            (Some(OrderPhase::Refunded), (0, 0), 0) => Ok(End::Refunded),
            (None, (0, 0), 0) => Ok(End::Over),
            found => Err(format!("phase, seats sold and held, money kept: {found:?}")),
        }
    }

    /// Redelivers the provider's webhooks to a copy of this test case, runs the worker, and returns the outcome.
    /// `order` lists the indexes of the webhooks in the sequence of their delivery.
    pub(super) fn repeat_webhooks(&self, order: &[usize]) -> Result<End, String> {
        let state = self.backend.provider.lock().clone();
        let again = Self {
            backend: Arc::new(OneLedger {
                ledger: self.read(Ledger::clone).into(),
                now_ms: AtomicU64::new(self.backend.now_ms.load(Ordering::Relaxed)),
                lose_record: AtomicBool::new(false),
                webhooks_first: false,
                provider: Arc::new(Provider::new(self.backend.provider.kind, state)),
            }),
            backup: self.backup.clone(),
            is_restored: self.is_restored,
            has_replaced: self.has_replaced,
            crash: Crash::None,
        };
        let reports = self.backend.provider.lock().all_reports.clone();
        for at in order {
            again.backend.follow(&reports[*at]);
        }
        for _ in 0..4 {
            again.work(1);
            again.backend.provider.decide();
            again.backend.deliver_webhooks();
        }
        // Adyen does not report the result of a call again when the call is repeated.
        if again.backend.provider.kind.is_adyen() && again.read(Ledger::payments_due_count) > 0 {
            again.day_off();
            (0..2).for_each(|_| again.round());
        }
        again.end()
    }
}

#[test]
fn an_absent_second_payment_counts_as_cancelled_unless_the_account_was_replaced() {
    for (has_replaced, expected) in [(false, AttemptState::Cancelled), (true, AttemptState::RefundFailed)] {
        let mut case = Case::new(&[], Kind::Stripe, Crash::None, false);
        case.play(&[]);
        case.has_replaced = has_replaced;
        let reference = "pi_former".into();
        let second = Command::RecordPayment {
            order: order(),
            step: PaymentStep::Capture,
            attempt: 1,
            opened_s: None,
            result: PaymentResult::Done { reference },
        };
        case.backend.apply(&second).expect("a second payment");
        // The cancellation, and then the refund.
        case.work(1);
        case.work(1);
        let number = PaymentKind::Unclaimed.first_number();
        let state = case.read(|ledger| ledger.attempt(order(), number).map(|it| it.state));
        assert_eq!(state, Some(expected));
    }
}
