//! The postings and documents of paid orders along the log, as input for the checkers of P13.
//!
//! The replay reads an order after each command that names or changes it. It reads all orders after a snapshot, when
//! the cluster version is raised, and at the end.

use std::collections::BTreeMap;

use ledger::invoices::Invoice;
use ledger::journal::Posting;
use ledger::orders::Order;
use ledger::{Command, Ledger, Money, OrderId};

use super::run_record::AppliedCommand;

/// The state of a paid order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Books {
    pub postings: Vec<Posting>,
    /// Empty without an invoice.
    pub invoice: Invoice,
    /// Amounts of its first invoice and of the further ones.
    pub invoiced: Vec<Money>,
    /// Amounts of their corrections.
    pub corrected: Vec<Money>,
    /// The money that its valid tickets have cost, according to the prices of their seats.
    pub price: u64,
    /// Credit that was spent on it; 0 after it was refunded as a whole.
    pub credit: u64,
    /// Whether it has an open suspension.
    pub is_suspended: bool,
}

/// A state that differs from the order's previous one.
#[derive(Clone, Debug)]
pub struct BooksVersion {
    /// Index of the log entry.
    pub index: u64,
    /// The command that has led to it, if that names the order.
    pub command: Option<Command>,
    pub books: Books,
}

/// The versions of each order, oldest first.
#[derive(Default)]
pub struct OrderBooks(pub BTreeMap<OrderId, Vec<BooksVersion>>);

impl OrderBooks {
    pub(super) fn read_after(&mut self, ledger: &Ledger, index: u64, applied: &AppliedCommand) {
        if let Command::SetVersion { .. } = applied.command {
            return self.read_all(ledger, index);
        }
        if let Some(order) = named_order(&applied.command).and_then(|id| ledger.order(id)) {
            let accepted = applied.outcome.is_ok().then_some(&applied.command);
            self.read(ledger, order, index, accepted);
        }
        let changed = applied.changes.iter().filter_map(|change| change.order());
        for order in changed.filter_map(|changed| ledger.order(changed.order)) {
            self.read(ledger, order, index, None);
        }
    }

    pub(super) fn read_all(&mut self, ledger: &Ledger, index: u64) {
        for order in ledger.orders() {
            self.read(ledger, order, index, None);
        }
    }

    fn read(&mut self, ledger: &Ledger, order: &Order, index: u64, command: Option<&Command>) {
        if !order.was_paid() {
            return;
        }
        let invoice = order.invoice();
        let invoiced = invoice.as_ref().map(|it| it.remainders(order, 0));
        let invoice = invoice.unwrap_or_default();
        let corrections = invoice.corrections.iter();
        let corrected = corrections.map(|it| invoice.corrected(order, it).amount);
        let corrected = corrected.collect();
        let (price, credit) = if order.is_paid() {
            (order.amount().0, order.credit().map_or(0, |it| it.spent.0))
        } else {
            (0, 0)
        };
        let books = Books {
            postings: ledger.postings(order).into_owned(),
            invoice,
            invoiced: invoiced.unwrap_or_default(),
            corrected,
            price,
            credit,
            is_suspended: ledger.is_suspended(order.id),
        };
        let versions = self.0.entry(order.id).or_default();
        if versions.last().is_none_or(|last| last.books != books) {
            versions.push(BooksVersion {
                index,
                command: command.cloned(),
                books,
            });
        }
    }
}

/// The order whose money or documents a command is about.
fn named_order(command: &Command) -> Option<OrderId> {
    Some(match command {
        Command::RecordPayment { order, .. }
        | Command::RecordLatePayment { order, .. }
        | Command::StartRefund { order }
        | Command::RefundTickets { order, .. }
        | Command::ReturnTickets { order, .. }
        | Command::RecordRefund { order, .. }
        | Command::AbandonRefund { order, .. }
        | Command::DecideRefund { order, .. }
        | Command::DecideDebt { order, .. }
        | Command::SettleRefunds { order }
        | Command::CancelPayout { order, .. }
        | Command::ClaimCredit { order, .. }
        | Command::RefundExchange { order, .. }
        | Command::ReissueInvoices { order, .. } => *order,
        Command::MoveTickets(moved) => moved.order,
        Command::OfficeRefund(refund) => refund.order,
        Command::PayOut(payout) => payout.order,
        Command::RecordRefunds(report) => report.order,
        Command::RecordDispute(report) => report.order,
        Command::RecordSuspension(report) => report.order,
        Command::CarryLoss(report) => report.order,
        _ => return None,
    })
}
