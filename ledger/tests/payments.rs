//! Payments, exhaustively (P4). Goal: at most one charge per order, and no payment is kept without seats,
//! whatever the provider answers and in whatever order its answers arrive.
//!
//! Method: a provider that keeps accounts, and all histories of up to five events: calls that succeed, are declined,
//! are carried out without an answer, or never reach the provider; payments that the buyer has to confirm, or about
//! which the provider decides later; any earlier notification again; time; actions of the buyer and the organizer.
//! Afterwards the provider answers correctly until no call is pending, and the accounts are compared.

use ledger::command::*;
use ledger::events::Sale;
use ledger::outcome::OrderPhase;
use ledger::payments::{ActionUrl, PaymentDue, PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::*;
use test_ledger::World;
use test_ledger::names::{EVENT, buyer, order};
use test_ledger::plan;

/// The provider's account of one payment attempt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Account {
    /// The buyer has to confirm the payment, and has not.
    awaits_buyer: bool,
    /// Number of calls until the provider decides.
    undecided: u8,
    declined: bool,
    authorized: bool,
    cancelled: bool,
    captured: bool,
    refunded: bool,
}

#[derive(Clone, Default)]
struct Provider {
    /// By attempt; number 0 is unused.
    accounts: [Account; 8],
    captures: u32,
    refunds: u32,
    /// All notifications so far, to be repeated.
    notifications: Vec<(PaymentStep, u8, PaymentResult)>,
}

impl Provider {
    /// Carries out a call and returns its result. A repeated call has no further effect.
    fn call(&mut self, due: &PaymentDue, declines: bool) -> PaymentResult {
        let account = &mut self.accounts[usize::from(due.attempt)];
        let done = match due.step {
            PaymentStep::Authorize if account.awaits_buyer && !account.cancelled => {
                return must_act_result();
            }
            PaymentStep::Authorize if account.undecided > 0 && !account.cancelled => {
                account.undecided -= 1;
                return PaymentResult::Accepted {
                    reference: "pay-1".into(),
                };
            }
            PaymentStep::Authorize => {
                if !account.authorized && !account.cancelled {
                    account.declined |= declines;
                    account.authorized = !account.declined;
                }
                account.authorized && !account.cancelled
            }
            PaymentStep::Capture => {
                if account.authorized && !account.cancelled && !account.captured && !declines {
                    account.captured = true;
                    self.captures += 1;
                }
                account.captured
            }
            PaymentStep::Cancel => {
                if !account.captured {
                    account.cancelled = true;
                }
                account.cancelled
            }
            PaymentStep::Refund => {
                if account.captured && !account.refunded {
                    account.refunded = true;
                    self.refunds += 1;
                }
                account.refunded
            }
        };
        let result = if done {
            done_result()
        } else {
            PaymentResult::Refused { reason: "no".into() }
        };
        self.notifications.push((due.step, due.attempt, result.clone()));
        result
    }
}

fn done_result() -> PaymentResult {
    PaymentResult::Done {
        reference: "pay-1".into(),
    }
}

fn must_act_result() -> PaymentResult {
    PaymentResult::BuyerMustAct {
        reference: "pay-1".into(),
        action: ActionUrl("https://bank.example/".into()),
    }
}

#[derive(Clone)]
struct History {
    world: World,
    provider: Provider,
}

const EVENTS: usize = 16;

impl History {
    /// Plays one event. Returns whether it changed anything; a rejection does not, so nothing new follows
    /// from it.
    fn play(&mut self, event: usize) -> bool {
        let changed = match event {
            0 => self.call(false, true),
            1 => self.call(true, true),
            2 => self.call(false, false),
            3 => self.lose_call(),
            4..=6 => self.repeat_notification(event - 4),
            7 => {
                self.world.now.0 += 600_000;
                self.apply(Command::Tick)
            }
            8 => {
                let method = "card".into();
                self.apply(Command::StartPayment {
                    order: id(),
                    buyer: buyer("ann"),
                    method,
                    instrument: None,
                    price: None,
                })
            }
            9 => self.apply(Command::StartRefund { order: id() }),
            11 => self.call_undecided(|account| account.awaits_buyer = true),
            12 => self.call_undecided(|account| account.undecided = 2),
            13 => self.confirm_at_bank(),
            14 => {
                let (order, buyer, proof) = (id(), buyer("ann"), String::new());
                self.apply_if_new(Command::ResumePayment { order, buyer, proof })
            }
            15 => {
                let (order, buyer) = (id(), buyer("ann"));
                self.apply_if_new(Command::AbandonPayment { order, buyer })
            }
            _ => {
                let why = CloseReason::Cancelled;
                self.apply(Command::CloseOrder {
                    order: id(),
                    buyer: buyer("ann"),
                    why,
                })
            }
        };
        self.check_safety();
        changed
    }

    fn apply(&mut self, command: Command) -> bool {
        self.world.apply(ShardId(1), &command).is_ok()
    }

    /// Like [`Self::apply`], but `false` if the order's phase stays the same.
    fn apply_if_new(&mut self, command: Command) -> bool {
        let before = self.phase();
        self.apply(command) && self.phase() != before
    }

    /// A new payment is neither authorized nor declined.
    fn call_undecided(&mut self, change: fn(&mut Account)) -> bool {
        let Some(due) = self.pending() else {
            return false;
        };
        let account = &mut self.provider.accounts[usize::from(due.attempt)];
        if due.step != PaymentStep::Authorize || *account != Account::default() {
            return false;
        }
        change(account);
        self.call(false, true)
    }

    /// The buyer confirms the payment with their bank. The provider's notification may follow.
    fn confirm_at_bank(&mut self) -> bool {
        let mut accounts = (1..).zip(&mut self.provider.accounts[1..]);
        let waits = |account: &Account| account.awaits_buyer && !account.cancelled;
        let Some((attempt, account)) = accounts.find(|(_, account)| waits(account)) else {
            return false;
        };
        account.awaits_buyer = false;
        account.authorized = true;
        let notification = (PaymentStep::Authorize, attempt, done_result());
        self.provider.notifications.push(notification);
        true
    }

    fn pending(&self) -> Option<PaymentDue> {
        self.world.shard(ShardId(1)).payments_due(1).pop()
    }

    /// The provider carries out the pending call. Its answer arrives, or is lost.
    fn call(&mut self, declines: bool, answer_arrives: bool) -> bool {
        let Some(due) = self.pending() else {
            return false;
        };
        let mut result = self.provider.call(&due, declines);
        if !answer_arrives {
            result = PaymentResult::Unknown;
        }
        self.record(due.step, due.attempt, result)
    }

    /// The pending call never reaches the provider.
    fn lose_call(&mut self) -> bool {
        let Some(due) = self.pending() else {
            return false;
        };
        self.record(due.step, due.attempt, PaymentResult::Unknown)
    }

    /// Repeats the first, the last, or the last but one notification.
    fn repeat_notification(&mut self, which: usize) -> bool {
        let notifications = &self.provider.notifications;
        let at = match which {
            0 => Some(0),
            1 => notifications.len().checked_sub(1),
            _ => notifications.len().checked_sub(2),
        };
        match at.and_then(|at| notifications.get(at)).cloned() {
            Some((step, attempt, result)) => self.record(step, attempt, result),
            None => false,
        }
    }

    fn record(&mut self, step: PaymentStep, attempt: u8, result: PaymentResult) -> bool {
        let record = Command::RecordPayment {
            order: id(),
            step,
            attempt,
            opened_s: self.world.opened_s(id(), attempt),
            result,
        };
        match self.world.apply(ShardId(1), &record) {
            Ok(Acceptance::Payment { .. }) => true,
            Err(Rejection::PaymentStale | Rejection::OrderUnknown) => false,
            other => panic!("{other:?}"),
        }
    }

    fn phase(&self) -> Option<OrderPhase> {
        self.world.shard(ShardId(1)).order(id()).map(|order| order.phase())
    }

    fn check_safety(&self) {
        let kept = self.provider.captures - self.provider.refunds;
        assert!(kept <= 1, "charged twice");
        if self.phase() == Some(OrderPhase::Paid) {
            assert_eq!(kept, 1, "paid, but nothing was captured");
        }
        let counts = self.world.shard(ShardId(1)).counts(EVENT);
        assert!(
            [counts.held, counts.pinned, counts.sold]
                .iter()
                .all(|count| [0, 2].contains(count))
        );
    }

    /// From now on, the provider answers every call correctly.
    fn end_faults(&mut self) {
        for _ in 0..16 {
            self.call(false, true);
            self.world.now.0 += 601_000;
            self.world.apply(ShardId(1), &Command::Tick).unwrap();
        }
    }

    fn check_accounts(&self) {
        assert!(self.pending().is_none(), "pending: {:?}", self.pending());
        let paid = self.phase() == Some(OrderPhase::Paid);
        let ends = [None, Some(OrderPhase::Paid), Some(OrderPhase::Refunded)];
        assert!(ends.contains(&self.phase()), "not final: {:?}", self.phase());
        assert_eq!(
            self.provider.captures - self.provider.refunds,
            u32::from(paid),
            "captured money kept"
        );
        let outstanding = |account: &&Account| account.authorized && !account.cancelled && !account.captured;
        assert_eq!(
            self.provider.accounts.iter().filter(outstanding).count(),
            0,
            "authorizations left"
        );
        let counts = self.world.shard(ShardId(1)).counts(EVENT);
        assert_eq!(
            (counts.sold, counts.held, counts.pinned),
            (if paid { 2 } else { 0 }, 0, 0)
        );
    }
}

fn id() -> OrderId {
    order("o1")
}

fn beginning() -> History {
    let mut world = World::new(1);
    world.now = Timestamp(1_000);
    let event = plan::event(vec![plan::seated(1, 1, 2, 50)]);
    world
        .apply(ShardId(1), &Command::InstallEvent(Box::new(event)))
        .unwrap();
    let seats = SeatList::new(&[SeatNo(0), SeatNo(1)]).unwrap();
    let want = Want::Seats {
        section: SectionNo(0),
        seats,
    };
    let open = OpenOrder {
        order: id(),
        event: EVENT,
        buyer: buyer("ann"),
        pass: None,
        legs: vec![LegWant {
            shard: ShardId(1),
            want,
        }],
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    };
    world.apply(ShardId(1), &Command::OpenOrder(Box::new(open))).unwrap();
    let mut history = History {
        world,
        provider: Provider::default(),
    };
    history.play(8);
    history
}

/// Plays all histories that continue `history` with up to `depth` events.
fn play_all(history: &History, depth: usize, so_far: &mut Vec<usize>, played: &mut usize) {
    let mut end = history.clone();
    let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        end.end_faults();
        end.check_accounts();
    }));
    if let Err(panic) = result {
        eprintln!("after events {so_far:?}");
        std::panic::resume_unwind(panic);
    }
    *played += 1;
    if depth == 0 {
        return;
    }
    for event in 0..EVENTS {
        let mut next = history.clone();
        so_far.push(event);
        let changed = next.play(event);
        if changed {
            play_all(&next, depth - 1, so_far, played);
        }
        so_far.pop();
    }
}

/// API servers do not propose a webhook's result again if it is recorded.
#[test]
fn a_success_counts_as_recorded_once_it_is_and_no_other_answer_ever_does() {
    let mut history = beginning();
    let recorded = |history: &History, step, result: &PaymentResult| {
        let ledger = history.world.shard(ShardId(1));
        ledger.is_payment_recorded(id(), step, 1, history.world.opened_s(id(), 1), result)
    };
    let done = done_result();
    let other = PaymentResult::Done {
        reference: "pay-2".into(),
    };
    assert!(!recorded(&history, PaymentStep::Authorize, &done));
    history.call(false, true);
    assert!(recorded(&history, PaymentStep::Authorize, &done));
    assert!(!recorded(&history, PaymentStep::Authorize, &other));
    assert!(!recorded(&history, PaymentStep::Capture, &done));
    history.call(false, true);
    assert!(recorded(&history, PaymentStep::Authorize, &done));
    assert!(recorded(&history, PaymentStep::Capture, &done));
    assert!(!recorded(&history, PaymentStep::Capture, &PaymentResult::Unknown));

    let mut cancelled = beginning();
    cancelled.call(false, false);
    cancelled.world.now.0 += 600_000;
    cancelled.apply(Command::Tick);
    cancelled.call(false, true);
    let late = "a late authorization of an ended order must be recorded, because it has to be cancelled";
    assert!(!recorded(&cancelled, PaymentStep::Authorize, &done), "{late}");
}

#[test]
fn a_payment_is_captured_at_most_once_and_never_kept_without_seats_in_any_history_of_five_events() {
    let mut played = 0;
    play_all(&beginning(), 5, &mut Vec::new(), &mut played);
    assert!(played > 5_000, "{played} histories");
}

/// Repairs the shard, whose sale is in this state.
fn repair(history: &mut History, sale: Sale) {
    let ledger = &mut history.world.shards[0];
    ledger.begin_generation(1);
    let mut plan = ledger.event(EVENT).unwrap().plan.clone();
    (plan.version, plan.rules.sale) = (plan.version + 1, sale);
    assert!(history.apply(Command::InstallEvent(Box::new(plan))));
    let open = RepairStep::Open { generation: 1 };
    assert!(history.apply(Command::Repair(Box::new(open))));
}

#[test]
fn a_repaired_shard_asks_at_once_about_a_payment_that_its_buyer_had_to_confirm() {
    for sale in [Sale::Open, Sale::Paused] {
        let mut history = beginning();
        history.call_undecided(|account| account.awaits_buyer = true);
        assert_eq!(history.phase(), Some(OrderPhase::AwaitingBuyer));
        history.confirm_at_bank();
        repair(&mut history, sale);
        while history.call(false, true) {}
        assert_eq!(history.phase(), Some(OrderPhase::Paid));
    }
}

#[test]
fn a_repair_ends_the_holds_of_a_paused_sale_also_after_a_payment_that_fails_later() {
    for (sale, expected) in [(Sale::Open, Some(OrderPhase::Held)), (Sale::Paused, None)] {
        let (mut held, mut paying) = (beginning(), beginning());
        held.call(true, true);
        repair(&mut held, sale);
        repair(&mut paying, sale);
        paying.call(true, true);
        assert_eq!([held.phase(), paying.phase()], [expected; 2]);
    }
}
