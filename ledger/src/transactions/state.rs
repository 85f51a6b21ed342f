//! The transactions in which a shard takes part, and their locks.

use std::collections::{BTreeMap, BTreeSet};

use crate::clock::Rewind;
use crate::command::Command;
use crate::ids::{BuyerId, LegKey, OrderId, ShardId, TicketId, Timestamp};
use crate::limits::{TRANSACTION_RETENTION_MS, TRANSACTION_TIMEOUT_MS};
use crate::step::Step;
use crate::transaction_records::{AskedStep, Decided, Pending, Prepared};

/// An object, such as an order or a ticket, that only one transaction can use at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lock {
    Order(OrderId),
    Leg(LegKey),
    Ticket(TicketId),
    Recipient(BuyerId),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Transactions {
    /// Number of the last transaction that this shard has begun.
    pub(crate) last: u64,
    /// The transactions that this shard coordinates and that still wait for answers from other shards, by transaction
    /// number. Sorting them by number also sorts them by deadline.
    pub(crate) pending: BTreeMap<u64, Pending>,
    pub(crate) prepared: BTreeMap<(ShardId, u64, u32), Prepared>,
    pub(crate) decided: BTreeMap<u64, Decided>,
    /// An index into `pending`: maps an order, a ticket or a transfer's recipient to the number of the pending
    /// transaction that concerns it.
    pub(crate) subjects: BTreeMap<Lock, u64>,
    /// The locks that the steps in `prepared` hold.
    pub(crate) locks: BTreeSet<Lock>,
    /// The steps that the command which is now being applied has requested from other shards. Empty between commands.
    pub(crate) run: Run,
}

/// The steps that a command requests from other shards during one attempt to decide it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Run {
    /// Number and deadline of the command's transaction; `None` when the command is applied for the first time, before
    /// it has one.
    pub(super) transaction: Option<(u64, Timestamp)>,
    pub(super) steps: Vec<AskedStep>,
    /// The indexes of the steps that a cross-shard command has requested from other shards during its current
    /// execution. The command is executed again when those shards have answered.
    pub(super) used: BTreeSet<u32>,
}

impl Transactions {
    pub(crate) fn is_locked(&self, lock: Lock) -> bool {
        self.locks.contains(&lock)
    }

    /// Whether a command about this order waits for other shards.
    pub(crate) fn is_pending(&self, order: OrderId) -> bool {
        self.subjects.contains_key(&Lock::Order(order))
    }

    pub(crate) fn next_deadline(&self) -> Option<Timestamp> {
        self.pending.values().next().map(|first| first.deadline)
    }

    pub(crate) fn add_pending(&mut self, pending: Pending) {
        let subject = subject(&pending.command);
        self.subjects.extend(subject.map(|it| (it, pending.number)));
        self.pending.insert(pending.number, pending);
    }

    pub(super) fn take_pending(&mut self, number: u64) -> Option<Pending> {
        let pending = self.pending.remove(&number)?;
        if let Some(subject) = subject(&pending.command) {
            self.subjects.remove(&subject);
        }
        Some(pending)
    }

    pub(crate) fn add_prepared(&mut self, prepared: Prepared) {
        self.locks.extend(locks(&prepared));
        let key = (prepared.coordinator, prepared.transaction, prepared.index);
        self.prepared.insert(key, prepared);
    }

    /// Removes the prepared steps of a transaction, and returns them in order.
    pub(super) fn take_prepared(&mut self, coordinator: ShardId, number: u64) -> Vec<Prepared> {
        let all = (coordinator, number, 0)..=(coordinator, number, u32::MAX);
        let steps = self.prepared.extract_if(all, |_, _| true);
        let steps: Vec<Prepared> = steps.map(|(_, step)| step).collect();
        for lock in steps.iter().flat_map(locks) {
            self.locks.remove(&lock);
        }
        steps
    }

    pub(crate) fn forget_old_outcomes(&mut self, now: Timestamp) {
        while let Some(first) = self.decided.first_entry()
            && first.get().at.plus_ms(TRANSACTION_RETENTION_MS) <= now
        {
            first.remove();
        }
    }

    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        for pending in self.pending.values_mut() {
            pending.deadline = rewind.limit(pending.deadline, TRANSACTION_TIMEOUT_MS);
        }
        for decided in self.decided.values_mut() {
            decided.at = decided.at.min(rewind.to);
        }
    }
}

/// The order, ticket or recipient that a command is about; `None` if the command cannot begin a transaction.
pub(super) fn subject(command: &Command) -> Option<Lock> {
    Some(match command {
        Command::OpenOrder(open) => Lock::Order(open.order),
        Command::SplitOrder(split) => Lock::Order(split.order),
        Command::ChangeBuyer(change) => Lock::Order(change.order),
        Command::MoveTickets(moved) => Lock::Order(moved.order),
        Command::ExchangeTickets(exchange) => Lock::Order(exchange.order),
        Command::UseVoucher { order, .. }
        | Command::ChooseBankTransfer { order, .. }
        | Command::StartPayment { order, .. }
        | Command::RecordPayment { order, .. }
        | Command::RecordLatePayment { order, .. }
        | Command::ReturnTickets { order, .. } => Lock::Order(*order),
        Command::ResellTicket { ticket, .. } => Lock::Ticket(*ticket),
        Command::AcceptTicket { buyer: to, .. }
        | Command::AcceptTickets { buyer: to, .. }
        | Command::GiveTickets { to, .. } => Lock::Recipient(*to),
        _ => return None,
    })
}

fn locks(Prepared { step, grant, .. }: &Prepared) -> Vec<Lock> {
    match step {
        Step::Hold { hold, .. } => vec![Lock::Leg(hold.leg)],
        Step::Tickets { .. } => grant.tickets.iter().map(|it| Lock::Ticket(it.id)).collect(),
        Step::Sell { .. } | Step::BuyListed { .. } => {
            let resold = grant.refunds.iter().flat_map(|it| &it.tickets);
            resold.copied().map(Lock::Ticket).collect()
        }
        Step::Refund { refunds } => refunds.iter().map(|it| Lock::Order(it.order)).collect(),
        Step::TradeIn(exchange) => vec![Lock::Order(exchange.from)],
        Step::Regroup { .. } | Step::List { .. } | Step::Quota { .. } => Vec::new(),
    }
}
