//! Compares each order's balance of the account `provider` with the provider's books (P13), and finds money without an
//! order (P4).
//!
//! The provider's side is a raw sum: the totals that it states, or all lines of its settlement reports. What Usher has
//! understood of single disputes and failures can only explain a difference as waiting, and such an order is named too.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use ledger::journal::{Account, PostingKind};
use ledger::payments::PaymentRef;
use locale::Language;
use locale::format::signed_price;
use server::admin::{AttemptId, AttemptView, PostedOrderView, PostingView, ProviderPaymentView};

use super::Books;

/// What the two sides disagree about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Difference {
    pub order: String,
    /// The provider's payment id; empty if it has no such payment.
    pub reference: PaymentRef,
    pub what: String,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reference = match self.reference.as_str() {
            "" => "no payment",
            reference => reference,
        };
        write!(f, "order {}, {reference}: {}", self.order, self.what)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Payments of this cluster at the provider.
    pub own: usize,
    /// Payments of others at the provider's account.
    pub foreign: usize,
    /// Payments about which a call or the buyer's answer is awaited. They are not judged.
    pub in_progress: usize,
    /// Orders that differ, and whose money has moved after the end of their account's settlement reports.
    pub unreported: usize,
    pub differences: BTreeSet<Difference>,
    /// Orders with a movement of money whose outcome is open, by id.
    pub waiting: BTreeMap<String, Difference>,
    /// Accounts that have payments, and of which no settlement report was found.
    pub unread_accounts: BTreeSet<String>,
}

fn is_pending(attempt: &AttemptView) -> bool {
    matches!(
        attempt.state.as_str(),
        "authorizing" | "awaitingbuyer" | "resuming" | "cancelling" | "capturing" | "refunding" | "refundaccepted"
    )
}

/// What the provider has of a payment, in minor units of its currency.
fn kept(payment: &ProviderPaymentView) -> i128 {
    match &payment.settlement {
        Some(lines) => lines.balances.get(&payment.currency).map_or(0, |it| i128::from(*it)),
        None => i128::from(payment.captured) - i128::from(payment.disputed),
    }
}

fn money(amount: i128, currency: &str) -> String {
    signed_price(Language::EN, amount, currency)
}

/// A payment's balances in other currencies than its own, as ` and -$54`; empty without any.
fn other_currencies(payment: &ProviderPaymentView) -> String {
    let balances = payment.settlement.iter().flat_map(|it| &it.balances);
    let other = balances.filter(|(currency, sum)| **currency != payment.currency && **sum != 0);
    let words: Vec<String> = other
        .map(|(currency, sum)| format!(" and {}", money(i128::from(*sum), currency)))
        .collect();
    words.concat()
}

fn is_reserved(payment: &ProviderPaymentView) -> bool {
    matches!(payment.state.as_str(), "authorized" | "awaiting_buyer" | "processing")
}

/// Whether the list of a payment's account can lack money that has moved at this time.
fn is_unreported(books: &Books, reference: &PaymentRef, at_ms: u64) -> bool {
    let until = books.complete_until_ms.get(reference.account());
    !reference.is_empty() && until.is_some_and(|until| at_ms > *until)
}

pub fn compare(books: &Books) -> Comparison {
    let attempts = books.ledger.iter();
    let attempts: BTreeMap<&AttemptId, &AttemptView> = attempts.map(|it| (&it.id, it)).collect();
    let pending = books.ledger.iter().filter(|attempt| is_pending(attempt));
    let pending: BTreeSet<&str> = pending.map(|attempt| &*attempt.id.order).collect();
    let mut result = Comparison {
        in_progress: pending.len(),
        ..Comparison::default()
    };
    let mut listed: BTreeMap<&str, Vec<&ProviderPaymentView>> = BTreeMap::new();
    for payment in &books.provider {
        match &payment.attempt {
            Some(attempt) => {
                result.own += 1;
                listed.entry(&attempt.order).or_default().push(payment);
            }
            None => result.foreign += 1,
        }
    }
    for order in &books.orders {
        let payments = listed.remove(&*order.order).unwrap_or_default();
        // The payment of an older order can be before the start of the list.
        let is_listed = u64::from(order.opened_s) * 1_000 >= books.since_ms
            || payments.iter().any(|it| it.reference == order.reference);
        if let Some(why) = why_suspended(order) {
            let waiting = Difference {
                order: order.order.clone(),
                reference: order.reference.clone(),
                what: format!("waiting, because {why}"),
            };
            result.waiting.insert(order.order.clone(), waiting);
        }
        if !is_listed || books.removed_account(order).is_some() {
            continue;
        }
        let account = order.reference.account();
        if !order.reference.is_empty() && books.without_reports.contains(account) {
            result.unread_accounts.insert(account.to_owned());
        }
        if pending.contains(&*order.order) {
            continue;
        }
        let Some(mut difference) = judge_order(order, &payments) else {
            continue;
        };
        let times = order.postings.iter().map(|it| it.at_ms);
        let last_ms = times.chain(order.suspensions.iter().map(|it| it.at_ms)).max();
        let references = payments.iter().map(|it| &it.reference);
        let mut references = references.chain([&order.reference]);
        if let Some(why) = explain(order, &payments) {
            difference.what = format!("waiting, because {why}: {}", difference.what);
            result.waiting.insert(order.order.clone(), difference);
        } else if references.any(|it| is_unreported(books, it, last_ms.unwrap_or(0))) {
            result.unreported += 1;
        } else {
            result.differences.insert(difference);
        }
    }
    listed.retain(|order, _| !pending.contains(order));
    for (order, payments) in listed {
        for payment in payments {
            let attempt = payment.attempt.as_ref().and_then(|id| attempts.get(id));
            let what = judge_unposted(payment, attempt.copied());
            let last_ms = attempt.map_or(0, |it| it.since_ms).max(payment.created_ms);
            if is_unreported(books, &payment.reference, last_ms) {
                result.unreported += usize::from(what.is_some());
                continue;
            }
            result.differences.extend(what.map(|what| Difference {
                order: order.to_owned(),
                reference: payment.reference.clone(),
                what,
            }));
        }
    }
    result
}

/// The reason of an order's first open suspension.
fn why_suspended(order: &PostedOrderView) -> Option<&'static str> {
    let open = order.suspensions.iter().find(|it| it.is_open)?;
    Some(match &*open.cause {
        "capture_failed" => "the provider may repeat a failed capture",
        "refund_failed" => "the provider may repeat a failed refund",
        "bank_debit" => "a clerk has to decide about a debit in a bank statement",
        _ => "its payment is suspended",
    })
}

/// Why the provider's balance differs from the postings for the time being; `None` unless open movements account for
/// all of it.
fn explain(order: &PostedOrderView, payments: &[&ProviderPaymentView]) -> Option<&'static str> {
    if payments.iter().any(|it| is_odd(it, &order.currency)) {
        return None;
    }
    let provider = Account::Provider.name();
    let lines = || payments.iter().filter_map(|it| it.settlement.as_ref());
    let uncleared: i128 = lines().map(|it| i128::from(it.uncleared)).sum();
    let sum: i128 = payments.iter().map(|it| kept(it)).sum();
    let gap = sum - uncleared - order.balance(provider);
    let is_payment = |it: &&PostingView| it.kind == PostingKind::Payment.name() && it.debit == provider;
    let paid: i128 = order
        .postings
        .iter()
        .filter(is_payment)
        .map(|it| i128::from(it.amount))
        .sum();
    let settled: i128 = payments.iter().map(|it| i128::from(it.amount)).sum();
    let open = order
        .suspensions
        .iter()
        .filter(|it| it.is_open && it.cause != "bank_debit");
    let suspended: i128 = open.map(|it| i128::from(it.amount)).sum();
    if gap == 0 {
        Some("the provider's acquirer has not cleared a payment or a refund")
    } else if lines().any(|it| it.has_installments) && gap < 0 && gap == settled - paid {
        Some("installments are outstanding")
    } else {
        why_suspended(order).filter(|_| gap.abs() <= suspended)
    }
}

/// Whether a payment differs from every posting in this currency, whatever the amounts are.
fn is_odd(payment: &ProviderPaymentView, currency: &str) -> bool {
    is_reserved(payment)
        || !other_currencies(payment).is_empty()
        || kept(payment) != 0 && !payment.currency.eq_ignore_ascii_case(currency)
}

/// The difference between the postings of an order and all of its payments at the provider.
fn judge_order(order: &PostedOrderView, payments: &[&ProviderPaymentView]) -> Option<Difference> {
    let (due, currency) = (order.balance(Account::Provider.name()), &order.currency);
    let sum: i128 = payments.iter().map(|payment| kept(payment)).sum();
    let odd = payments.iter().find(|it| is_odd(it, currency));
    if odd.is_none() && sum == due {
        return None;
    }
    let other = payments
        .iter()
        .find(|it| kept(it) != 0 && it.reference != order.reference);
    let own = payments.iter().find(|it| it.reference == order.reference);
    let named = odd.or(other).or(own);
    let due = money(due, currency);
    let what = match named {
        Some(payment) => format!(
            "the provider has {} and keeps {}{}; the order's postings are worth {due}",
            payment.state,
            money(sum, &payment.currency),
            other_currencies(payment)
        ),
        None => {
            format!("paid {due}, and the provider's list does not contain the payment")
        }
    };
    Some(Difference {
        order: order.order.clone(),
        reference: named.map(|it| it.reference.clone()).unwrap_or_default(),
        what,
    })
}

/// What is wrong with a payment whose order has no postings; `None` if nothing is.
fn judge_unposted(payment: &ProviderPaymentView, attempt: Option<&AttemptView>) -> Option<String> {
    let (state, kept, currency) = (&payment.state, kept(payment), &payment.currency);
    // The sale is about to be posted, or the buyer has the money from the organizer.
    let stays = |attempt: &AttemptView| {
        matches!(attempt.state.as_str(), "captured" | "returnedotherwise") && kept == i128::from(attempt.amount)
    };
    let fits = !is_odd(payment, currency) && (kept == 0 || attempt.is_some_and(stays));
    let other = other_currencies(payment);
    (!fits).then(|| format!("{state}, {}{other} kept, for no order", money(kept, currency)))
}
