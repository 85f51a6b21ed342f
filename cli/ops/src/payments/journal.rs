//! The journal's postings as bookings for an accountant. Every booking's debits equal its credits.
//!
//! The export adds two accounts to those of the ledger:
//!
//! | account | source |
//! |---|---|
//! | `tax` | one booking against `sales` for each receipt, invoice and correction that states tax |
//! | `provider_fees` | the provider's list; split off `provider` in the payment. A refund usually leaves the fee |
//!
//! Each named payment account has its own `provider:NAME` and `provider_fees:NAME`.

use std::collections::BTreeMap;

use ledger::Timestamp;
use ledger::journal::{Account, PostingKind};
use ledger::payments::{PaymentRef, unless_default};
use locale::format::decimals;
use server::admin::{PostedOrderView, ProviderPaymentView};
use spreadsheets::{Cell, Table};

use super::Books;

const TAX: &str = "tax";
const PROVIDER_FEES: &str = "provider_fees";

/// What to export.
#[derive(Clone, Debug)]
pub struct Selection {
    /// Only this event.
    pub event: Option<String>,
    pub from: Timestamp,
    /// Exclusive.
    pub to: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Timestamp,
    pub event: String,
    pub order: String,
    /// The provider's payment id; empty if the order was not paid there.
    pub payment: String,
    pub account: String,
    /// Minor units.
    pub debit: u64,
    /// Minor units.
    pub credit: u64,
    /// ISO 4217.
    pub currency: String,
}

pub const HEADER: &str = "date,event,order,payment,account,debit,credit,currency";

impl Line {
    /// The line in CSV (RFC 4180). No field needs quotes.
    pub fn to_csv(&self) -> String {
        let Self {
            event,
            order,
            payment,
            account,
            debit,
            credit,
            currency,
            ..
        } = self;
        let at = catalogue::text::time(self.at);
        format!("{at},{event},{order},{payment},{account},{debit},{credit},{currency}")
    }
}

/// The journal for people: with names of events, and amounts with decimals.
pub fn table(books: &Books, lines: &[Line]) -> Table {
    let line = |line: &Line| {
        let amount = |amount: u64| {
            Cell::Amount(
                i64::try_from(amount).unwrap_or(i64::MAX),
                decimals(&line.currency) as u8,
            )
        };
        let event = books.events.get(&line.event).map_or("", |name| name);
        vec![
            Cell::Time(line.at.0),
            Cell::from(event),
            Cell::from(&*line.event),
            Cell::from(&*line.order),
            Cell::from(&*line.payment),
            Cell::from(&*line.account),
            amount(line.debit),
            amount(line.credit),
            Cell::from(&*line.currency),
        ]
    };
    Table {
        columns: vec![
            "date (UTC)",
            "event name",
            "event",
            "order",
            "payment",
            "account",
            "debit",
            "credit",
            "currency",
        ],
        lines: lines.iter().map(line).collect(),
    }
}

/// What the lines of one booking have in common.
struct Booking<'a> {
    at_ms: u64,
    event: &'a str,
    order: &'a str,
    reference: &'a PaymentRef,
}

impl Booking<'_> {
    /// `entries`: accounts with their debits and credits.
    fn write(&self, lines: &mut Vec<Line>, currency: &str, entries: &[(&str, u64, u64)]) {
        let moved = entries.iter().filter(|(_, debit, credit)| debit + credit > 0);
        lines.extend(moved.map(|&(account, debit, credit)| Line {
            at: Timestamp(self.at_ms),
            event: self.event.to_owned(),
            order: self.order.to_owned(),
            payment: self.reference.payment_id().unwrap_or_default().to_owned(),
            account: self.account(account),
            debit,
            credit,
            currency: currency.to_owned(),
        }));
    }

    /// The name of an account in the export.
    fn account(&self, account: &str) -> String {
        let is_at_provider = [Account::Provider.name(), PROVIDER_FEES].contains(&account);
        match unless_default(self.reference.account()) {
            Some(name) if is_at_provider => format!("{account}:{name}"),
            _ => account.to_owned(),
        }
    }

    /// Books a fee that the provider takes from the money that it pays out.
    fn write_fee(&self, lines: &mut Vec<Line>, currency: &str, fee: u64) {
        let entries = [(PROVIDER_FEES, fee, 0), (Account::Provider.name(), 0, fee)];
        self.write(lines, currency, &entries);
    }

    fn write_foreign_fee(&self, lines: &mut Vec<Line>, payment: &ProviderPaymentView) {
        let further = payment.settlement.iter().flat_map(|it| &it.further_fees);
        for fee in payment.foreign_fee.iter().chain(further) {
            self.write_fee(lines, &fee.currency, fee.amount);
        }
    }
}

/// The journal, ordered by time.
pub fn journal(books: &Books, selection: &Selection) -> Vec<Line> {
    let listed = books.provider.iter();
    let mut listed: BTreeMap<&str, &ProviderPaymentView> =
        listed.map(|payment| (&*payment.reference, payment)).collect();
    let mut lines = Vec::new();
    for order in &books.orders {
        let payment = listed.remove(&*order.reference);
        write_order(&mut lines, order, payment);
    }
    // A payment that has not led to a sale is refunded and has no postings, but it has a fee.
    let unsold = listed.into_values();
    for payment in unsold.filter(|payment| payment.captured == 0 && payment.refunded > 0) {
        let Some(attempt) = &payment.attempt else {
            continue;
        };
        let booking = Booking {
            at_ms: payment.created_ms,
            event: "",
            order: &attempt.order,
            reference: &payment.reference,
        };
        booking.write_fee(&mut lines, &payment.currency, payment.fee.unwrap_or(0));
        booking.write_foreign_fee(&mut lines, payment);
    }
    lines.retain(|line| {
        let is_of_event = selection.event.as_ref().is_none_or(|it| *it == line.event);
        is_of_event && (selection.from..selection.to).contains(&line.at)
    });
    lines.sort_by(|a, b| (a.at, &a.order).cmp(&(b.at, &b.order)));
    lines
}

/// `listed`: the order's payment in the provider's list.
fn write_order(lines: &mut Vec<Line>, order: &PostedOrderView, mut listed: Option<&ProviderPaymentView>) {
    let booking_at = |at_ms| Booking {
        at_ms,
        event: &order.event,
        order: &order.order,
        reference: &order.reference,
    };
    for posting in &order.postings {
        let booking = booking_at(posting.at_ms);
        let (debit, credit, amount) = (&*posting.debit, &*posting.credit, posting.amount);
        let is_online_payment = posting.kind == PostingKind::Payment.name() && debit == Account::Provider.name();
        let payment = listed.take_if(|_| is_online_payment);
        let fee = payment.and_then(|it| it.fee).unwrap_or(0).min(amount);
        let entries = [(debit, amount - fee, 0), (PROVIDER_FEES, fee, 0), (credit, 0, amount)];
        booking.write(lines, &order.currency, &entries);
        if let Some(payment) = payment {
            booking.write_foreign_fee(lines, payment);
        }
    }
    for stated in &order.tax {
        let (debit, credit) = if stated.amount > 0 {
            (Account::Sales.name(), TAX)
        } else {
            (TAX, Account::Sales.name())
        };
        let amount = stated.amount.unsigned_abs();
        let entries = [(debit, amount, 0), (credit, 0, amount)];
        booking_at(stated.at_ms).write(lines, &order.currency, &entries);
    }
}

/// Debits and credits by currency and account.
pub fn totals(lines: &[Line]) -> BTreeMap<(&str, &str), (u64, u64)> {
    let mut totals: BTreeMap<_, (u64, u64)> = BTreeMap::new();
    for line in lines {
        let total = totals.entry((&*line.currency, &*line.account)).or_default();
        total.0 += line.debit;
        total.1 += line.credit;
    }
    totals
}
