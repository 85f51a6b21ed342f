//! Checkers. Each property is a file that states the promise and how it is checked.
//!
//! There are two kinds: properties of a cluster that has settled ([`Evidence`]), and properties of the whole
//! run ([`RunRecord`]: answers, and the committed log). Both inputs are plain data, and the tests of every checker
//! contain a hand-written example that holds and one that does not.
//!
//! Two properties have no file. `a_message_keeps_its_number` holds because outboxes are part of the state.
//! `ledger_invariants` runs the ledger's own invariants, which debug builds also check after every command.

mod abuse_is_refused;
pub mod acked_is_durable;
mod admissions_are_kept;
mod allowance_kept;
mod answers_follow_the_log;
pub mod archive_loses_nothing;
mod areas_are_kept;
mod at_most_one_capture;
mod books_never_change;
mod capacity_at_every_index;
mod capacity_is_conserved;
mod cards_are_limited;
mod clock_keeps_pace;
mod codes_are_limited;
mod credit_is_conserved;
mod draw_is_fair;
mod earlier_codes_are_void;
mod effects;
#[cfg(test)]
mod example;
mod exchanges_balance;
mod feeds_agree;
mod fencing;
mod freed_seats_in_line;
mod hold_respected;
mod invoice_numbers;
mod money_is_conserved;
mod no_false_alarm;
pub mod nothing_is_left_over;
mod operators_are_in_audit_log;
pub mod order_books;
mod order_is_whole;
mod order_transitions;
mod outcomes_match_replay;
mod pages_follow_the_log;
mod pass_spent_once;
mod pauses_last;
mod pauses_stop_turns;
mod payments_keep_their_account;
mod payouts_need_a_clerk;
mod phases_are_kept;
mod pins_last;
mod postings_balance;
mod provider_account_agrees;
mod queue_order;
pub mod raft_safety;
mod raise_comes_first;
mod reads_are_fresh;
mod refusals_are_true;
pub mod replay;
mod replicas_agree;
pub mod run_record;
mod same_request_same_answer;
mod seat_is_sold_once;
mod seats_linearize;
mod shards_agree;
mod snapshot_equals_replay;
mod stamps_follow_majority;
#[cfg(test)]
mod tests;
mod ticket_admits_once;
mod transfers_are_kept;
mod turns_end;
mod webhooks_arrive;
pub mod wgl;

use std::collections::{BTreeMap, BTreeSet};

pub use credit_is_conserved::Credits;
use ledger::events::Sale;
use ledger::exchanges::CarriedLoss;
use ledger::journal::{Account, PostingKind, Totals};
use ledger::payments::AttemptState;
use ledger::{EventId, Ledger, OrderId};
pub use operators_are_in_audit_log::Line;
pub use run_record::RunRecord;
use server::verification_view::{OrderView, SoldView, VerificationView};

use crate::final_state::FinalState;
use crate::gateway::Payment;
use crate::history::{Success, SuccessKind};

/// The state of a settled cluster.
#[derive(Default)]
pub struct Evidence {
    /// Every success that a client was told, in order.
    pub successes: Vec<Success>,
    /// (applied index, digest) of every replica, by shard.
    pub digests: BTreeMap<u16, Vec<(u64, [u8; 32])>>,
    /// One replica's state for every shard.
    pub shards: BTreeMap<u16, VerificationView>,
    /// Violated invariants inside replicas.
    pub broken: Vec<String>,
    /// The payment provider's records.
    pub payments: Vec<Payment>,
    /// Money that organizers keep for returned tickets, by order.
    pub fees: BTreeMap<OrderId, u64>,
    /// Money at the provider that organizers have returned in another way or still owe, by order.
    pub returned_otherwise: BTreeMap<OrderId, u64>,
    /// Orders that owe money of their payment at the provider.
    pub with_online_debts: BTreeSet<OrderId>,
    /// Money that the box office has taken or an exchange has carried over, and that was not returned, by order.
    pub taken_at_office: BTreeMap<OrderId, u64>,
    /// What banks have taken back of transfers that a till has booked, by order.
    pub reversed_transfers: BTreeMap<OrderId, u64>,
    /// What the new orders of exchanges have recorded of losses at the provider. `exchanges_balance` ties it to the old
    /// orders.
    pub carried_losses: BTreeMap<String, CarriedLoss>,
    pub credit: Credits,
    /// The sums of the postings of each order that was paid.
    pub journal: BTreeMap<OrderId, Totals>,
    /// Capacity of the event.
    pub capacity: u64,
    /// Orders that ended because their last permitted payment attempt was declined or not confirmed.
    pub declined: BTreeSet<String>,
    /// Orders whose buyer has sent a cancellation that was not refused.
    pub may_be_cancelled: BTreeSet<String>,
    /// Whether the organizer has cancelled the event, which refunds every order.
    pub cancelled: bool,
    /// The orders of cancelled events.
    pub of_cancelled_events: BTreeSet<String>,
    /// Final states of orders across shards.
    pub final_states: Vec<(OrderId, FinalState)>,
    /// Whether all orders have to be final.
    pub all_must_end: bool,
    /// Holds and pins without an order, some time after the last fault.
    pub left_over: Vec<String>,
    /// Messages between shards whose content changed between two deliveries.
    pub changed_messages: Vec<String>,
    /// Changes that operators were granted: request id and action.
    pub granted: Vec<(String, String)>,
    /// The audit log of each replica.
    pub audit_logs: Vec<Vec<Line>>,
}

impl Evidence {
    /// Adds the payments, credit and postings of a shard.
    pub fn add_money(&mut self, ledger: &Ledger) {
        self.credit.add(ledger);
        for (key, attempt) in ledger.attempts_after(None, usize::MAX) {
            let payer = attempt.rare.refund().and_then(|refund| refund.paid_by);
            let is_paid_by_bank = matches!(payer, Some(Account::Chargebacks | Account::Sales));
            if attempt.state == AttemptState::Owed && attempt.is_online() && attempt.amount.is_positive() {
                self.with_online_debts.insert(key.order);
            }
            let sums = match (attempt.state, attempt.is_online()) {
                (AttemptState::Captured, false) => &mut self.taken_at_office,
                (AttemptState::Kept, true) => &mut self.fees,
                (AttemptState::ReturnedOtherwise | AttemptState::Owed, true) if !is_paid_by_bank => {
                    &mut self.returned_otherwise
                }
                _ => continue,
            };
            *sums.entry(key.order).or_default() += attempt.amount.0;
        }
        for order in ledger.orders().into_iter().filter(|it| it.was_paid()) {
            let totals = Totals::of(ledger.postings(order).iter());
            let payment = ledger.attempt(order.id, order.attempts);
            if payment.is_some_and(|it| it.till().is_some()) {
                let reversed = ledger::journal::unsigned(totals.net(PostingKind::Chargeback));
                self.reversed_transfers.insert(order.id, reversed.0);
            }
            self.journal.insert(order.id, totals);
            let id = catalogue::text::id(order.id.0);
            self.carried_losses
                .extend(order.exchanged_from().map(|link| (id, link.loss)));
            // The bank has paid this part of the carried money.
            if let Some(sum) = self.returned_otherwise.get_mut(&order.id) {
                let losses = order
                    .later_exchanges()
                    .map(|link| link.loss.charged_back + link.loss.failed);
                *sum -= losses.sum::<ledger::Money>().0;
            }
        }
    }

    /// Adds the present places of a shard's areas to the capacity. They depend on each other, which `areas_are_kept`
    /// checks.
    pub fn add_areas(&mut self, ledger: &Ledger, is_counted: impl Fn(EventId) -> bool) {
        for plan in ledger.events().map(|it| &it.plan).filter(|it| is_counted(it.event)) {
            let sections = ledger.seats().sections(plan.event);
            let areas = sections.filter(|it| plan.area(it.key().section).is_some());
            self.capacity += areas.map(|it| u64::from(it.counts().capacity())).sum::<u64>();
        }
    }

    /// Adds the orders of the cancelled events of a shard.
    pub fn add_cancelled_events(&mut self, ledger: &Ledger) {
        let open = ledger.orders().into_iter().map(|it| (it.id, it.event));
        let closed = ledger.closed_orders().map(|it| (it.id, it.event));
        let cancelled = open.chain(closed).filter(|(_, event)| is_cancelled(ledger, *event));
        let cancelled = cancelled.map(|(order, _)| catalogue::text::id(order.0));
        self.of_cancelled_events.extend(cancelled);
    }

    /// The provider's payments for an order.
    fn payments_of(&self, order: OrderId) -> impl Iterator<Item = &Payment> {
        let payments = self.payments.iter();
        payments.filter(move |payment| catalogue::text::parse_order(&payment.order) == Some(order))
    }

    fn orders(&self) -> impl Iterator<Item = &OrderView> {
        self.shards.values().flat_map(|shard| &shard.orders)
    }

    /// The ledger's clock at an order's home shard.
    fn home_now_ms(&self, order: &str) -> u64 {
        let home = catalogue::text::parse_order(order).map(OrderId::home);
        home.and_then(|home| self.shards.get(&home.0))
            .map_or(0, |shard| shard.now_ms)
    }

    /// Orders for which a refund was requested here or made at the provider, whose debit has bounced, or whose event
    /// was cancelled.
    fn refunds(&self) -> impl Iterator<Item = &str> {
        let asked = |success: &&Success| {
            success.kind == SuccessKind::RefundRequested
                || self.cancelled
                || self.of_cancelled_events.contains(&success.order)
        };
        let asked = self.successes.iter().filter(asked);
        let undone = self.payments.iter().filter(|it| it.may_void_tickets());
        let carried = self.carried_losses.iter().filter(|(_, loss)| loss.voids_tickets);
        asked
            .map(|success| success.order.as_str())
            .chain(carried.map(|(order, _)| order.as_str()))
            .chain(undone.map(|payment| payment.order.as_str()))
    }

    /// Orders whose tickets may have got other seats.
    fn moved(&self) -> BTreeSet<&str> {
        let moved = self.successes.iter();
        let moved = moved.filter(|success| success.kind == SuccessKind::MoveRequested);
        moved.map(|success| success.order.as_str()).collect()
    }

    fn sold(&self) -> impl Iterator<Item = &SoldView> {
        self.shards
            .values()
            .flat_map(|shard| &shard.sections)
            .flat_map(|section| &section.sold_seats)
    }
}

fn is_cancelled(ledger: &Ledger, event: EventId) -> bool {
    let event = ledger.event(event);
    event.is_some_and(|event| event.plan.rules.sale == Sale::Cancelled)
}

/// A violated promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: &'static str,
    pub found: String,
}

type Check = fn(&Evidence) -> Vec<String>;
type RunCheck = fn(&RunRecord) -> Vec<String>;

/// Properties of a settled cluster.
const CHECKS: [(&str, Check); 15] = [
    ("seat_is_sold_once", seat_is_sold_once::check),
    ("order_is_whole", order_is_whole::check),
    ("acked_is_durable", acked_is_durable::check),
    ("at_most_one_capture", at_most_one_capture::check),
    ("money_is_conserved", money_is_conserved::check),
    ("credit_is_conserved", credit_is_conserved::check),
    ("exchanges_balance", exchanges_balance::check),
    ("provider_account_agrees", provider_account_agrees::check),
    ("capacity_is_conserved", capacity_is_conserved::check),
    ("invoice_numbers", invoice_numbers::check),
    ("replicas_agree", replicas_agree::check),
    ("nothing_is_left_over", nothing_is_left_over::check),
    ("a_message_keeps_its_number", |evidence| {
        evidence.changed_messages.clone()
    }),
    ("operators_are_in_audit_log", operators_are_in_audit_log::check),
    ("ledger_invariants", |evidence| evidence.broken.clone()),
];

/// Properties of the whole run.
const RUN_CHECKS: [(&str, RunCheck); 44] = [
    ("raft_safety", raft_safety::check),
    ("replicas_agree", |record| record.replica_differences.clone()),
    ("no_false_alarm", no_false_alarm::check),
    ("snapshot_equals_replay", snapshot_equals_replay::check),
    ("outcomes_match_replay", outcomes_match_replay::check),
    ("raise_comes_first", raise_comes_first::check),
    ("answers_follow_the_log", answers_follow_the_log::check),
    ("capacity_at_every_index", capacity_at_every_index::check),
    ("fencing", fencing::check),
    ("shards_agree", shards_agree::check),
    ("order_transitions", order_transitions::check),
    ("pins_last", pins_last::check),
    ("refusals_are_true", refusals_are_true::check),
    ("same_request_same_answer", same_request_same_answer::check),
    ("hold_respected", hold_respected::check),
    ("clock_keeps_pace", clock_keeps_pace::check),
    ("stamps_follow_majority", stamps_follow_majority::check),
    ("allowance_kept", allowance_kept::check),
    ("admissions_are_kept", admissions_are_kept::check),
    ("cards_are_limited", cards_are_limited::check),
    ("codes_are_limited", codes_are_limited::check),
    ("phases_are_kept", phases_are_kept::check),
    ("areas_are_kept", areas_are_kept::check),
    ("pass_spent_once", pass_spent_once::check),
    ("pauses_last", pauses_last::check),
    ("pauses_stop_turns", pauses_stop_turns::check),
    ("turns_end", turns_end::check),
    ("queue_order", queue_order::check),
    ("draw_is_fair", draw_is_fair::check),
    ("reads_are_fresh", reads_are_fresh::check),
    ("seats_linearize", seats_linearize::check),
    ("abuse_is_refused", abuse_is_refused::check),
    ("ticket_admits_once", ticket_admits_once::check),
    ("earlier_codes_are_void", earlier_codes_are_void::check),
    ("freed_seats_in_line", freed_seats_in_line::check),
    ("postings_balance", postings_balance::check),
    ("books_never_change", books_never_change::check),
    ("payouts_need_a_clerk", payouts_need_a_clerk::check),
    ("payments_keep_their_account", payments_keep_their_account::check),
    ("transfers_are_kept", transfers_are_kept::check),
    ("archive_loses_nothing", archive_loses_nothing::check),
    ("feeds_agree", feeds_agree::check),
    ("pages_follow_the_log", pages_follow_the_log::check),
    ("webhooks_arrive", webhooks_arrive::check),
];

/// The names of all properties, each once.
pub fn properties() -> impl Iterator<Item = &'static str> {
    let settled = CHECKS.iter().map(|(name, _)| *name);
    let run = RUN_CHECKS.iter().map(|(name, _)| *name);
    settled.chain(run.filter(|name| *name != "replicas_agree"))
}

/// Maximum number of reported violations per property.
const FOUND_MAX: usize = 5;

/// Violations during the run.
pub fn check_run(record: &RunRecord) -> Vec<Violation> {
    let run = |&(property, check): &(&'static str, fn(&RunRecord) -> Vec<String>)| {
        let found = check(record).into_iter().take(FOUND_MAX);
        found.map(move |found| Violation { property, found })
    };
    RUN_CHECKS.iter().flat_map(run).collect()
}

/// Violations in the settled state.
pub fn check(evidence: &Evidence) -> Vec<Violation> {
    let run = |&(property, check): &(&'static str, Check)| {
        check(evidence)
            .into_iter()
            .map(move |found| Violation { property, found })
    };
    CHECKS.iter().flat_map(run).collect()
}
