//! An accounting journal in double entry: every booking's debits equal its credits.
//!
//! | movement | debit | credit |
//! |---|---|---|
//! | a buyer pays | `provider` (what it owes the promoter), `provider_fees` | `sales` (without tax), `tax` |
//! | money is returned | `sales`, `tax` | `provider`, or `paid_otherwise` if the organizer returned it in another way |
//!
//! Prices include the tax. Providers usually keep their fee when money is returned.
//!
//! The tax of a payment is rounded once, and its refunds share it: each one contains the tax on everything that was returned up
//! to it, without the tax of the refunds before. So nothing is left when all tickets were refunded one by one, and a booking does
//! not change when another refund follows.

use std::collections::BTreeMap;

use ledger::Timestamp;
use locale::format::decimals;
use server::admin::{AttemptId, AttemptView};
use spreadsheets::{Cell, Table};

use super::Books;

/// What to export.
#[derive(Clone, Debug)]
pub struct Selection {
    /// Only this event.
    pub event: Option<String>,
    pub from: Timestamp,
    /// Exclusive.
    pub to: Timestamp,
    /// The tax contained in every price, in hundredths of a per cent: 1900 for 19 %.
    pub tax_rate: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Timestamp,
    pub event: String,
    pub order: String,
    /// The provider's payment id.
    pub payment: String,
    pub account: &'static str,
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
            Cell::from(line.account),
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

/// The tax in a price that contains it, rounded to the nearest minor unit.
fn tax_in(gross: u64, rate: u64) -> u64 {
    (gross * rate + (10_000 + rate) / 2) / (10_000 + rate)
}

/// Whether the money of an attempt was returned, and the account that it came from.
fn source_of_refund(attempt: &AttemptView) -> Option<&'static str> {
    match attempt.state.as_str() {
        "refunded" => Some("provider"),
        "returnedotherwise" => Some("paid_otherwise"),
        _ => None,
    }
}

/// The returned parts of each payment with their tax, in the order in which they were returned.
fn refunds(books: &Books, rate: u64) -> Vec<(&AttemptView, u64)> {
    let returned = books.ledger.iter();
    let mut returned: Vec<&AttemptView> = returned
        .filter(|attempt| source_of_refund(attempt).is_some())
        .collect();
    returned.sort_by_key(|attempt| (payment_of(attempt), attempt.since_ms, attempt.id.number));
    let of_one_payment = returned.chunk_by(|a, b| payment_of(a) == payment_of(b));
    let with_tax = of_one_payment.flat_map(|refunds| {
        refunds.iter().scan(0, |returned, refund| {
            let before = tax_in(*returned, rate);
            *returned += refund.amount;
            Some((*refund, tax_in(*returned, rate) - before))
        })
    });
    with_tax.collect()
}

/// Order, and the provider's id of the payment.
fn payment_of(attempt: &AttemptView) -> (&str, &str) {
    (&attempt.id.order, &attempt.reference)
}

/// The journal, ordered by time.
pub fn journal(books: &Books, selection: &Selection) -> Vec<Line> {
    let paid: BTreeMap<&AttemptId, &AttemptView> = books
        .ledger
        .iter()
        .filter(|attempt| {
            matches!(
                attempt.state.as_str(),
                "captured"
                    | "refunding"
                    | "refundaccepted"
                    | "refundfailed"
                    | "returnedotherwise"
                    | "refunded"
            )
        })
        .map(|attempt| (&attempt.id, attempt))
        .collect();
    let mut lines = Vec::new();
    let selected = |at: Timestamp, attempt: &AttemptView| {
        let of_event = selection
            .event
            .as_ref()
            .is_none_or(|event| Some(event) == attempt.event.as_ref());
        of_event && selection.from <= at && at < selection.to
    };
    for payment in &books.provider {
        let Some(attempt) = payment.attempt.as_ref().and_then(|id| paid.get(id)) else {
            continue;
        };
        let (at, gross) = (
            Timestamp(payment.created_ms),
            payment.captured + payment.refunded,
        );
        if gross > 0 && selected(at, attempt) {
            let fee = payment.fee.unwrap_or_default();
            let tax = tax_in(gross, selection.tax_rate);
            book(
                &mut lines,
                at,
                attempt,
                &payment.reference,
                [
                    ("provider", gross.saturating_sub(fee), 0),
                    ("provider_fees", fee.min(gross), 0),
                    ("sales", 0, gross - tax),
                    ("tax", 0, tax),
                ],
            );
            if let Some(fee) = &payment.foreign_fee {
                // The provider takes it from the money that it pays out, in the currency of that.
                let paid_out = AttemptView {
                    currency: fee.currency.clone(),
                    ..(*attempt).clone()
                };
                let none = ("tax", 0, 0);
                let fees = ("provider_fees", fee.amount, 0);
                let entries = [fees, ("provider", 0, fee.amount), none, none];
                book(&mut lines, at, &paid_out, &payment.reference, entries);
            }
        }
    }
    for (attempt, tax) in refunds(books, selection.tax_rate) {
        let at = Timestamp(attempt.since_ms);
        if let Some(source) = source_of_refund(attempt)
            && selected(at, attempt)
        {
            book(
                &mut lines,
                at,
                attempt,
                &attempt.reference,
                [
                    ("sales", attempt.amount - tax, 0),
                    ("tax", tax, 0),
                    (source, 0, attempt.amount),
                    ("provider_fees", 0, 0),
                ],
            );
        }
    }
    lines.sort_by(|a, b| (a.at, &a.order).cmp(&(b.at, &b.order)));
    lines
}

/// Adds a booking: accounts with their debits and credits.
fn book(
    lines: &mut Vec<Line>,
    at: Timestamp,
    attempt: &AttemptView,
    payment: &str,
    entries: [(&'static str, u64, u64); 4],
) {
    let moved = entries
        .into_iter()
        .filter(|(_, debit, credit)| debit + credit > 0);
    lines.extend(moved.map(|(account, debit, credit)| Line {
        at,
        event: attempt.event.clone().unwrap_or_default(),
        order: attempt.id.order.clone(),
        payment: payment.to_owned(),
        account,
        debit,
        credit,
        currency: attempt.currency.clone(),
    }));
}

/// Debits and credits by currency and account.
pub fn totals(lines: &[Line]) -> BTreeMap<(String, &'static str), (u64, u64)> {
    let mut totals: BTreeMap<_, (u64, u64)> = BTreeMap::new();
    for line in lines {
        let total = totals
            .entry((line.currency.clone(), line.account))
            .or_default();
        total.0 += line.debit;
        total.1 += line.credit;
    }
    totals
}

#[cfg(test)]
mod tests {
    use server::admin::ProviderPaymentView;

    use super::*;

    /// A payment of these amounts, of which each was refunded at the time beside it.
    fn books(refunds: &[(u64, u64)]) -> Books {
        let id = |number| AttemptId {
            order: "o".to_owned(),
            number,
            opened_s: 7,
        };
        let attempt = |number, state: &str, amount, since_ms| AttemptView {
            id: id(number),
            event: None,
            amount,
            currency: "EUR".to_owned(),
            state: state.to_owned(),
            since_ms,
            reference: "pay".to_owned(),
        };
        let (last, parts) = refunds.split_last().expect("a refund");
        let parts = (64..).zip(parts);
        let mut ledger = vec![attempt(1, "refunded", last.0, last.1)];
        ledger.extend(parts.map(|(number, part)| attempt(number, "refunded", part.0, part.1)));
        let amount = refunds.iter().map(|(amount, _)| amount).sum();
        let provider = vec![ProviderPaymentView {
            reference: "pay".to_owned(),
            attempt: Some(id(1)),
            state: "refunded".to_owned(),
            amount,
            currency: "EUR".to_owned(),
            captured: 0,
            refunded: amount,
            fee: None,
            foreign_fee: None,
            created_ms: 1,
        }];
        Books {
            provider,
            ledger,
            ..Books::default()
        }
    }

    fn selection(tax_rate: u64) -> Selection {
        Selection {
            event: None,
            from: Timestamp(0),
            to: Timestamp(1_000),
            tax_rate,
        }
    }

    #[test]
    fn the_tax_of_single_refunds_adds_up_to_that_of_the_payment() {
        let prices: [&[u64]; 4] = [
            &[9_900; 5],
            &[1, 1, 1],
            &[3_333, 5_000, 0, 1_667],
            &[999; 64],
        ];
        for (prices, rate) in prices.iter().flat_map(|prices| {
            let rates = [0, 550, 700, 1_900, 2_200, 2_700];
            rates.map(|rate| (prices, rate))
        }) {
            for at in [|place: u64| 10 + place, |place| 900 - place, |_| 50] {
                let refunds = (0..).zip(prices.iter());
                let refunds: Vec<_> = refunds.map(|(place, price)| (*price, at(place))).collect();
                let lines = journal(&books(&refunds), &selection(rate));
                for ((_, account), (debit, credit)) in totals(&lines) {
                    assert_eq!(debit, credit, "{account}: {prices:?} at {rate}");
                }
            }
        }
    }

    /// The books of a month are closed, and the next refund comes later.
    #[test]
    fn a_later_refund_does_not_change_earlier_bookings() {
        let mut all = books(&[(99, 10), (99, 20), (99, 30)]);
        let with_all = journal(&all, &selection(2_200));
        // The rest of the payment is refunded last.
        all.ledger[0].state = "captured".to_owned();
        let before = journal(&all, &selection(2_200));
        assert!(before.len() < with_all.len());
        assert_eq!(before, with_all[..before.len()]);
    }

    #[test]
    fn money_that_was_returned_in_another_way_does_not_come_from_the_provider() {
        let mut all = books(&[(500, 10)]);
        all.ledger[0].state = "returnedotherwise".to_owned();
        let totals = totals(&journal(&all, &selection(1_900)));
        let total = |account| totals[&("EUR".to_owned(), account)];
        assert_eq!(total("paid_otherwise"), (0, 500));
        // The provider took the money, and has not returned it.
        assert_eq!(total("provider"), (500, 0));
        assert_eq!(total("tax"), (80, 80));
    }
}
