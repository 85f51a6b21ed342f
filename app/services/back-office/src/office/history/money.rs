//! History entries for the hold or reservation, payments and refunds, from the ledger.

use api_types::office::HistoryEntry;
use api_types::orders::Price;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::EventRecord;
use ledger::Timestamp;
use ledger::journal::{Account, Posting, PostingKind, Totals};
use ledger::orders::Order;
use ledger::payments::{Attempt, AttemptState, PaymentKind, unless_default};
use sale::orders::contact::{Contact, contact};
use sale::receipts::numbers;

use super::changes::Changes;
use super::entry::Entries;
use super::staff::Log;

/// Payment keys contain when the order was opened, to the second. An outage extends a hold, and with it the other time.
fn opened_at(order: &Order) -> Timestamp {
    match order.opened_s.seconds() {
        0 => order.opened_at(),
        at_s => Timestamp(u64::from(at_s) * 1_000),
    }
}

pub fn opened(order: &Order, log: &Log, entries: &mut Entries) {
    let at = log.first_reserved_at().unwrap_or_else(|| opened_at(order));
    entries.add(at, "reserved", |entry| {
        let method = if order.is_by_office() { "office" } else { "online" };
        entry.method = Some(method.into());
        entry.by = log.reserved_by();
    });
}

/// Payments with their receipts and refunds.
pub fn paid(
    context: &Context,
    places: &Places<'_>,
    order: &Order,
    log: &Log,
    changes: &Changes,
    entries: &mut Entries,
) -> Result<(), Problem> {
    let record = places.record();
    let (postings, attempts) = context.read(order.id.home(), |ledger, _| {
        let order = ledger.order(order.id).unwrap_or(order);
        let attempt = |number| ledger.attempt(order.id, number);
        let payments = (1..=order.attempts).filter_map(attempt);
        let surcharges = PaymentKind::Surcharge.numbers().map_while(attempt);
        let parts = PaymentKind::Part.numbers().map_while(attempt);
        let attempts: Vec<Attempt> = payments.chain(surcharges).chain(parts).cloned().collect();
        (ledger.postings(order).into_owned(), attempts)
    })?;
    let own = attempts.iter().find(|it| it.number == order.attempts);
    posted(context, record, &postings, own, entries);
    for attempt in &attempts {
        if let Some(kind) = attempt_kind(order, attempt) {
            entries.add(attempt.since, kind, |entry| {
                entry.price = Some(Price::of(record, attempt.amount.0));
                entry.payment_account = unless_default(attempt.provider_account());
            });
        }
    }
    let is_purchase = |it: &Posting| it.kind.is_purchase();
    if order.is_sold() && order.amount().is_zero() && !postings.iter().any(is_purchase) {
        let given = log.given_away();
        let at = given.map(|given| given.at).or(changes.paid_at);
        let at = at.unwrap_or_else(|| opened_at(order));
        entries.add(at, "paid", |entry| {
            entry.method = Some("free".into());
            entry.by = given.and_then(|given| given.by.clone());
        });
    }
    for (number, at, is_correction) in numbers(places, order) {
        let kind = if !is_correction { "receipt" } else { "correction" };
        // Only the second is known, and the document follows the payment or the refund.
        entries.add(at.plus_ms(999), kind, |entry| entry.number = Some(number));
    }
    Ok(())
}

fn posted(
    context: &Context,
    record: &EventRecord,
    postings: &[Posting],
    payment: Option<&Attempt>,
    entries: &mut Entries,
) {
    let account = payment.and_then(|payment| unless_default(payment.provider_account()));
    for command in postings.chunk_by(|one, next| (one.at, one.request) == (next.at, next.request)) {
        for posting in command {
            if let Some(kind) = posting_kind(posting) {
                entries.add(posting.at, kind, |entry| {
                    describe(context, record, posting, entry);
                    entry.payment_account = account.clone().filter(|_| posting.is_at_provider());
                });
            }
        }
        // A refund that is paid out at once was never owed.
        let owed = Totals::of(command).money().owed;
        if let Some(first) = command.first().filter(|_| owed.is_positive()) {
            entries.add(first.at, "refund_owed", |entry| {
                entry.price = Some(Price::of(record, owed.0));
            });
        }
    }
}

fn posting_kind(posting: &Posting) -> Option<&'static str> {
    use PostingKind as Kind;
    Some(match (posting.kind, posting.is_reversal) {
        (Kind::Payment | Kind::CreditSpent, false) => "paid",
        (Kind::Payout | Kind::ProviderRefund, false) => "refunded",
        (Kind::Payout | Kind::ProviderRefund, true) => "refund_reversed",
        (Kind::Fee, false) => "fee_kept",
        (Kind::CreditGranted, false) => "credited",
        (Kind::CreditGranted, true) => "credit_withdrawn",
        (Kind::Chargeback, false) => "charged_back",
        (Kind::Chargeback, true) => "dispute_won",
        (Kind::FailedPayment, false) => "payment_failed",
        // Steps between accounts of the organizer.
        (Kind::Refund | Kind::Debt | Kind::Offset, _)
        | (Kind::Payment | Kind::CreditSpent | Kind::Fee | Kind::FailedPayment, true) => {
            return None;
        }
    })
}

fn describe(context: &Context, record: &EventRecord, posting: &Posting, entry: &mut HistoryEntry) {
    entry.price = Some(Price::of(record, posting.amount.0));
    let method = match (posting.till(), posting.kind) {
        (Some(till), _) => Some(till.way.name()),
        _ if posting.debit == Account::Exchanges => Some("exchange"),
        (None, PostingKind::CreditSpent) => Some("credit"),
        _ => posting.is_at_provider().then_some("online"),
    };
    entry.method = method.map(Into::into);
    // Only the requests of clerks have ids. Other postings can name a customer.
    let is_by_clerk = posting.till().is_some() || posting.request != 0;
    let clerk = posting.by.filter(|_| is_by_clerk);
    entry.by = clerk.and_then(|clerk| contact(context, clerk)).map(Contact::called);
}

/// Payments that have moved no money, and refunds that are not complete.
fn attempt_kind(order: &Order, attempt: &Attempt) -> Option<&'static str> {
    match attempt.state {
        AttemptState::Declined => Some("payment_declined"),
        AttemptState::Cancelled | AttemptState::Settled => Some("payment_cancelled"),
        AttemptState::Refunding | AttemptState::RefundAccepted | AttemptState::RefundSuspended => {
            Some("refund_pending")
        }
        AttemptState::RefundFailed => Some("refund_failed"),
        // The journal has only the captured payments of paid orders.
        AttemptState::Refunded | AttemptState::ReturnedOtherwise => {
            (!attempt.captured || !order.was_paid()).then_some("refunded")
        }
        AttemptState::Authorizing
        | AttemptState::Cancelling
        | AttemptState::Capturing
        | AttemptState::Captured
        | AttemptState::AwaitingBuyer
        | AttemptState::Resuming
        | AttemptState::Kept
        | AttemptState::Owed
        | AttemptState::ChargedBack => None,
    }
}
