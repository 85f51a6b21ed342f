//! The state of one shard, and [`Ledger::apply`], which dispatches each command to its handler.
//!
//! Handlers are `impl Ledger` blocks in the folders of this crate. This file uses only the plain state types of
//! those folders.

use std::collections::{BTreeMap, BTreeSet};

use crate::after_sale::EarlierTerms;
use crate::archive::Archive;
use crate::buyers::{Buyer, BuyerKey, Buyers, UnpaidOrders};
use crate::change::Change;
use crate::clock::Clock;
use crate::command::{Command, Stamp};
use crate::credit::Balances;
use crate::due::{Due, DueIndex};
use crate::events::EventState;
use crate::feed::Feed;
use crate::gate::{DoorTable, ImportedTickets};
use crate::ids::*;
use crate::invoices::InvoiceCounts;
use crate::journal::{Cause, Journal};
use crate::limits::CLOCK_INTERVAL_MS_MAX;
use crate::messages::{Inboxes, Outbox, Outboxes};
use crate::office::ExpiredReservations;
use crate::orders::{ClosedOrder, ClosedOrders, Order, OrderTable, RefusedOrder, Remembered};
use crate::outcome::{Outcome, Receipt, Rejection};
use crate::payments::{Attempt, AttemptKey, Dispute, Instruments, Payments};
use crate::queue::WaitingRoom;
use crate::quotas::Quotas;
use crate::reports::Takings;
use crate::seats::{Counts, SeatTable, TicketTable, Tickets};
use crate::transactions::Transactions;
use crate::version;
use crate::vouchers::VoucherUses;

#[derive(Clone, Debug)]
pub struct Ledger {
    pub(crate) shard: ShardId,
    /// The cluster version by which this shard decides.
    pub(crate) version: u16,
    pub(crate) clock: Clock,
    /// Random bytes of the entry that is being applied. Not part of the state.
    pub(crate) entropy: [u8; 32],
    pub(crate) events: BTreeMap<EventId, EventState>,
    /// Events that were removed. A late `InstallEvent` must not install them again.
    pub(crate) removed_events: BTreeSet<EventId>,
    /// The waiting rooms that this shard keeps.
    pub(crate) waiting_rooms: BTreeMap<EventId, WaitingRoom>,
    pub(crate) seats: SeatTable,
    pub(crate) tickets: TicketTable,
    pub(crate) doors: DoorTable,
    pub(crate) imported: ImportedTickets,
    /// Orders of this home shard that are not closed, paid and refunded ones included.
    pub(crate) orders: OrderTable,
    /// Those of `orders` about which a mail is due.
    pub(crate) mails_due: crate::mail::DueIndex,
    /// Those of `orders` whose latest mail could not be delivered.
    pub(crate) mails_refused: BTreeSet<(EventId, OrderId)>,
    /// The valid tickets of `orders`, by time and section.
    pub(crate) takings: BTreeMap<EventId, Takings>,
    /// The last numbers of invoices. They follow from `orders`.
    pub(crate) invoices: InvoiceCounts,
    pub(crate) closed: ClosedOrders,
    pub(crate) expired: ExpiredReservations,
    pub(crate) refused: Remembered<RefusedOrder>,
    pub(crate) buyers: Buyers,
    pub(crate) unpaid: UnpaidOrders,
    pub(crate) instruments: Instruments,
    pub(crate) vouchers: VoucherUses,
    pub(crate) balances: Balances,
    pub(crate) payments: Payments,
    pub(crate) outboxes: Outboxes,
    pub(crate) inboxes: Inboxes,
    pub(crate) due: DueIndex,
    pub(crate) feed: Feed,
    pub(crate) journal: Journal,
    pub(crate) disputes: BTreeMap<OrderId, Vec<Dispute>>,
    /// Oldest first.
    pub(crate) earlier_terms: BTreeMap<EventId, Vec<EarlierTerms>>,
    pub(crate) archive: Archive,
    pub(crate) quotas: Quotas,
    pub(crate) transactions: Transactions,
    /// See [`Ledger::closed_since`].
    pub(crate) closed_since: Option<Timestamp>,
    pub(crate) applied: u64,
}

/// Number of entries in each table of a shard, for metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sizes {
    pub events: usize,
    /// Legs that hold, pin or have bought seats.
    pub legs: usize,
    /// Void tickets included.
    pub tickets: usize,
    /// Orders that are not closed.
    pub orders: usize,
    /// Closed orders that are still remembered.
    pub orders_closed: usize,
    /// Refused orders that are still remembered.
    pub orders_refused: usize,
    pub buyers: usize,
    /// Payment attempts.
    pub payments: usize,
    /// Unacknowledged messages.
    pub messages: usize,
    pub deadlines: usize,
}

impl Ledger {
    pub fn new(shard: ShardId) -> Self {
        Self {
            shard,
            version: version::OLDEST,
            clock: Clock::default(),
            entropy: [0; 32],
            events: BTreeMap::new(),
            removed_events: BTreeSet::new(),
            waiting_rooms: BTreeMap::new(),
            seats: SeatTable::default(),
            tickets: TicketTable::default(),
            doors: DoorTable::default(),
            imported: ImportedTickets::default(),
            orders: OrderTable::default(),
            mails_due: crate::mail::DueIndex::default(),
            mails_refused: BTreeSet::new(),
            takings: BTreeMap::new(),
            invoices: InvoiceCounts::new(),
            closed: ClosedOrders::default(),
            expired: ExpiredReservations::default(),
            refused: Remembered::default(),
            buyers: Buyers::default(),
            unpaid: UnpaidOrders::default(),
            instruments: Instruments::default(),
            vouchers: VoucherUses::default(),
            balances: Balances::default(),
            payments: Payments::default(),
            outboxes: Outboxes::default(),
            inboxes: Inboxes::default(),
            due: DueIndex::default(),
            feed: Feed::default(),
            journal: Journal::default(),
            disputes: BTreeMap::new(),
            earlier_terms: BTreeMap::new(),
            archive: Archive::default(),
            quotas: Quotas::default(),
            transactions: Transactions::default(),
            closed_since: None,
            applied: 0,
        }
    }

    /// Applies one command. The same commands with the same stamps always give the same outcomes and state.
    ///
    /// # Errors
    ///
    /// A [`Rejection`] means that the command changed nothing but the clock.
    pub fn apply(&mut self, stamp: Stamp, command: &Command) -> Outcome {
        let before = self.clock.now;
        let now = self.clock.advance(stamp.at);
        self.entropy = stamp.entropy;
        if self.closed_since.is_none() {
            self.forget_ended_orders(now);
        }
        self.transactions.forget_old_outcomes(now);
        let outcome = self.run(command, stamp.at, before);
        self.applied += 1;
        if cfg!(debug_assertions) {
            self.check_invariants_sampled();
        }
        outcome
    }

    /// Decides a command, and completes or drops what follows from its changes.
    pub(crate) fn run(
        &mut self,
        command: &Command,
        stamped: Timestamp,
        before: Timestamp,
    ) -> Outcome {
        let checkpoint = self.feed.checkpoint();
        let outcome = self.decide(command, stamped, before, self.clock.now);
        if outcome.is_err() {
            self.forget_changed_counters();
        }
        self.complete_changes(Cause::of(command));
        if outcome.is_err() {
            self.feed.roll_back(checkpoint, &mut self.seats.changes);
        }
        self.end_run(command, outcome)
    }

    /// Blocks freed seats again, and records the postings, facts and counts of the changes so far.
    pub(crate) fn complete_changes(&mut self, cause: Cause) {
        self.seats.settle();
        if !self.journal.open.is_empty() {
            self.finish_postings(cause);
        }
        self.feed.record_all(&mut self.seats.changes);
        self.report_counts();
    }

    /// `stamped` is the time of the entry, `before` that of the last command.
    #[rustfmt::skip] // one command a line
    pub(crate) fn decide(&mut self, command: &Command, stamped: Timestamp, before: Timestamp, now: Timestamp) -> Outcome {
        let key = |order: &OrderId, attempt: &u8| AttemptKey { order: *order, attempt: *attempt };
        self.check_open(command)?;
        self.check_seals(command)?;
        self.check_locks(command)?;
        match command {
            Command::InstallEvent(plan) => self.install_event(plan, now),
            Command::SetRules { event, version, rules } => self.set_rules(*event, *version, rules, now),
            Command::RemoveEvent { event } => self.remove_event(*event),
            Command::SealEvent { event, seal, ignores_mail } => self.seal_event(*event, *seal, *ignores_mail),
            Command::UnsealEvent { event, seal } => self.unseal_event(*event, *seal),
            Command::DropEvent { event, seal } => self.drop_event(*event, *seal),
            Command::RestoreEvent(piece) => self.restore_piece(piece),

            Command::JoinQueue { event, buyers } => self.join_queue(*event, buyers, now),
            Command::DrawQueue { event, round, signature } => self.draw_queue(*event, *round, signature, now),

            Command::ClaimHomes { event, claims } => self.claim_homes(*event, claims),
            Command::OpenOrder(open) => self.open_order(open, now),
            Command::HoldLeg(hold) => self.hold_leg(hold, now),
            Command::RecordHeld { order, legs } => self.record_held(*order, legs, now),
            Command::CloseOrder { order, buyer, why } => self.close_order(*order, *buyer, *why, now),
            Command::SetTicketTypes { order, buyer, types } => self.set_ticket_types(*order, *buyer, types),
            Command::UseVoucher { order, buyer, code } => self.use_voucher(*order, *buyer, *code, now),
            Command::UseCredit { order, buyer, issuer } => self.use_credit(*order, *buyer, *issuer),
            Command::SendCredit { account, to } => self.send_credit(*account, *to),
            Command::SplitOrder(split) => self.split_order(split, now),
            Command::ChangeBuyer(change) => self.change_buyer(change, now),
            Command::ExtendOrder { order, until } => self.extend_reservation(*order, *until, now),
            Command::ShortenOrder { order, until } => self.shorten_reservation(*order, *until, now),
            Command::HandOverOrder { order, successor } => self.hand_over_reservation(*order, *successor, now),
            Command::ReportCorrection { order } => self.report_correction(*order),
            Command::SendTickets { order } => self.send_tickets(*order),
            Command::RecordMails { results } => self.record_mails(results),

            Command::StartPayment { order, buyer, method, instrument, price } => self.start_payment(*order, *buyer, method, *instrument, *price, now),
            Command::ResumePayment { order, buyer, proof } => self.resume_payment(*order, *buyer, proof, now),
            Command::AbandonPayment { order, buyer } => self.abandon_payment(*order, *buyer, now),
            Command::RecordPayment { order, step, attempt, opened_s, result } => self.record_payment(key(order, attempt), *opened_s, *step, result, 0, now),
            Command::RecordLatePayment { .. } if self.version < version::ARCHIVE => Err(Rejection::VersionOld),
            Command::RecordLatePayment { order, step, attempt, opened_s, result, drops } => self.record_payment(key(order, attempt), *opened_s, *step, result, *drops, now),

            Command::StartRefund { order } => self.start_refund(*order, now),
            Command::RefundTickets { order, tickets } => self.refund_tickets(*order, tickets, now),
            Command::RecordReturned { order, attempt, opened_s, total, failures, carried } => self.record_returned(key(order, attempt), *opened_s, *total, *failures, carried, now),
            Command::RecordRefund { order, attempt, opened_s, failures, result } => self.record_refund(key(order, attempt), *opened_s, *failures, result, now),
            Command::SettleRefunds { order } => self.settle_refunds(*order, now),
            Command::AbandonRefund { order, attempt, opened_s, failures, reason } => self.abandon_refund(key(order, attempt), *opened_s, *failures, reason, now),
            Command::OfficeRefund(refund) => self.office_refund(refund),
            Command::PayOut(payout) => self.pay_out(payout, now),
            Command::RecordDispute(report) => self.record_dispute(report, now),
            Command::CarryLoss(report) => self.carry_loss(report),
            Command::ReissueInvoices { order, recipient } => self.reissue_invoices(*order, *recipient),

            Command::RecordScans(scans) => self.record_scans(scans),
            Command::RenewTicket { ticket, from } => self.renew_ticket(*ticket, *from),
            Command::ImportTickets { event, tickets } => self.import_tickets(*event, tickets),
            Command::OfferTicket { ticket, holder, offer } => self.offer_ticket(*ticket, *holder, *offer, now),
            Command::AcceptTicket { ticket, buyer } => self.accept_ticket(*ticket, *buyer),
            Command::AcceptTickets { tickets, buyer } => self.accept_tickets(tickets, *buyer),
            Command::GiveTickets { tickets, from, to } => self.give_tickets(tickets, *from, *to),
            Command::ResellTicket { ticket, holder, resale } => self.resell_ticket(*ticket, *holder, *resale, now),
            Command::MoveTickets(moved) => self.move_tickets(moved, now),
            Command::ExchangeTickets(exchange) => self.exchange_tickets(exchange, now),
            Command::ReturnTickets { order, tickets, refund, credit, holder } => self.return_tickets(*order, tickets, (*refund, *credit), *holder, now),

            Command::Deliver { from, first, messages } => self.deliver(*from, *first, messages, now),
            Command::Acknowledge { to, through } => self.outboxes.acknowledge(*to, *through),
            Command::Tick => self.tick(now),
            Command::ExtendHolds => self.extend_holds(before, now),
            Command::ResetClock => self.reset_clock(stamped),
            Command::SetVersion { version } => Ok(self.set_version(*version)),
            Command::Repair(step) => self.repair(step, now),
        }
    }

    pub(crate) fn set_version(&mut self, version: u16) -> Receipt {
        self.record_old_codes(version);
        self.store_unfinished_postings(version);
        self.version = self.version.max(version);
        Receipt::VersionSet {
            version: self.version,
        }
    }

    fn forget_ended_orders(&mut self, now: Timestamp) {
        self.refused.prune(now, |_| {});
        let payments = &mut self.payments;
        self.closed.prune(now, |closed| {
            for attempt in 1..=closed.attempts {
                payments.remove_settled(AttemptKey {
                    order: closed.id,
                    attempt,
                });
            }
        });
    }

    /// When the leader should next propose a `Tick`; `None` while there is no deadline.
    ///
    /// While holds exist, this is at most [`CLOCK_INTERVAL_MS_MAX`] ahead, so that a larger gap in the clock
    /// indicates an outage.
    pub fn next_due(&self) -> Option<Timestamp> {
        let all = [
            self.due.next(),
            self.refund_due(),
            self.transactions.next_deadline(),
        ];
        let due = all.into_iter().flatten().min();
        let due = due.filter(|_| self.closed_since.is_none())?;
        let holds_exist = self
            .due
            .iter()
            .any(|(_, due)| matches!(due, Due::Order(_) | Due::Leg(_)));
        Some(if holds_exist {
            due.min(self.clock.now.plus_ms(CLOCK_INTERVAL_MS_MAX))
        } else {
            due
        })
    }

    pub fn shard(&self) -> ShardId {
        self.shard
    }

    /// The cluster version by which this shard decides.
    pub fn version(&self) -> u16 {
        self.version
    }

    /// The ledger's clock: the latest stamp applied.
    pub fn now(&self) -> Timestamp {
        self.clock.now
    }

    pub fn event(&self, event: EventId) -> Option<&EventState> {
        self.events.get(&event)
    }

    /// Whether the event's seats are in several shards, and commands can reach them.
    pub(crate) fn is_spread(&self, event: EventId) -> bool {
        self.has_transactions() && self.event(event).is_some_and(|it| it.plan.is_spread())
    }

    /// All installed events, by id.
    pub fn events(&self) -> impl Iterator<Item = &EventState> + '_ {
        self.events.values()
    }

    /// An order that is not closed.
    pub fn order(&self, order: OrderId) -> Option<&Order> {
        self.orders.get(&order)
    }

    /// A closed order, while it is remembered.
    pub fn closed_order(&self, order: OrderId) -> Option<&ClosedOrder> {
        self.closed.get(order)
    }

    /// The remembered closed orders, oldest first.
    pub fn closed_orders(&self) -> impl Iterator<Item = &ClosedOrder> + '_ {
        self.closed.iter()
    }

    /// Orders that are not closed, sorted by id on each call.
    pub fn orders(&self) -> Vec<&Order> {
        self.orders.sorted()
    }

    /// A buyer's used allowance and session at an event. Only the buyer's home shard knows them.
    pub fn buyer(&self, event: EventId, buyer: BuyerId) -> Buyer {
        self.buyers.get(BuyerKey { event, buyer })
    }

    /// Until when a buyer cannot open orders for an event because of unpaid ones. Only the buyer's home shard knows it.
    pub fn paused_until(&self, event: EventId, buyer: BuyerId) -> Option<Timestamp> {
        let key = BuyerKey { event, buyer };
        self.unpaid.paused_until(key, self.clock.now)
    }

    /// A payment attempt of an order, by its number from 1.
    pub fn attempt(&self, order: OrderId, attempt: u8) -> Option<&Attempt> {
        self.payments.get(AttemptKey { order, attempt })
    }

    pub fn seats(&self) -> &SeatTable {
        &self.seats
    }

    /// The tickets of this shard's seats.
    pub fn tickets(&self) -> Tickets<'_> {
        Tickets {
            table: &self.tickets,
            seats: &self.seats,
        }
    }

    /// An event's waiting room; `None` if another shard keeps it.
    pub fn waiting_room(&self, event: EventId) -> Option<&WaitingRoom> {
        self.waiting_rooms.get(&event)
    }

    /// Unacknowledged messages to one shard.
    pub fn outbox(&self, to: ShardId) -> Option<&Outbox> {
        self.outboxes.get(to)
    }

    /// All outboxes by receiver, including empty ones and the one to this shard itself.
    pub fn outboxes(&self) -> impl Iterator<Item = (ShardId, &Outbox)> + '_ {
        self.outboxes.iter()
    }

    /// Number of the last message applied from a shard; 0 before the first.
    pub fn received_through(&self, from: ShardId) -> u64 {
        self.inboxes.last(from)
    }

    /// Seats of an event in this shard, by status.
    pub fn counts(&self, event: EventId) -> Counts {
        self.seats.counts(event)
    }

    pub fn sizes(&self) -> Sizes {
        Sizes {
            events: self.events.len(),
            legs: self.seats.legs_count(),
            tickets: self.tickets().len(),
            orders: self.orders.len(),
            orders_closed: self.closed.len(),
            orders_refused: self.refused.len(),
            buyers: self.buyers.len(),
            payments: self.payments.len(),
            messages: self.outboxes.iter().map(|(_, outbox)| outbox.len()).sum(),
            deadlines: self.due.len(),
        }
    }

    /// Number of commands ever applied; snapshots keep it.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// Sets whether changes are buffered until [`Ledger::take_changes`]. Off by default and after a restore.
    pub fn keep_changes(&mut self, keep: bool) {
        self.feed.set_buffering(keep);
    }

    /// Removes and returns the buffered changes, oldest first. The last one has the number
    /// [`Ledger::feed_sequence`].
    pub fn take_changes(&mut self) -> std::vec::Drain<'_, Change> {
        self.feed.drain()
    }

    /// Number of the last change ever recorded; 0 before the first.
    pub fn feed_sequence(&self) -> u64 {
        self.feed.recorded()
    }

    pub(crate) fn record_change(&mut self, change: Change) {
        self.feed.record(&mut self.seats.changes, change);
    }
}
