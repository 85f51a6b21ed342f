//! History entries for reservation, payments and refunds, from the ledger.

use api_types::orders::Price;
use api_types::problem::Problem;
use ledger::orders::Order;
use ledger::payments::{Attempt, AttemptState, PaymentKind};
use ledger::{BuyerId, Timestamp};
use payments::office_payment;

use super::changes::Changes;
use super::entry::Entries;
use super::staff::Log;
use crate::Context;
use crate::halls::Places;
use crate::office::Contact;
use crate::office::people_search::contact;
use crate::office::taken_at::taken_at;
use crate::receipts::{numbers, seconds};

/// Payment keys contain when the order was opened, to the second. An outage extends a hold, and with it the other time.
fn opened_at(order: &Order) -> Timestamp {
    match order.opened_s.seconds() {
        0 => order.opened_at(),
        at_s => seconds(at_s),
    }
}

pub fn opened(order: &Order, log: &Log, entries: &mut Entries) {
    entries.add(opened_at(order), "reserved", |entry| {
        let method = if order.is_by_office() {
            "office"
        } else {
            "online"
        };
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
    let attempts = attempts(context, order)?;
    let record = places.record();
    for attempt in &attempts {
        if attempt.kind().is_order_charge() && is_taken(attempt) {
            let parts = attempts.iter().filter(|part| {
                attempt.kind() == PaymentKind::Checkout && part.kind() == PaymentKind::Part
            });
            // The refund of a single ticket takes its part from the payment.
            let whole = attempt.amount + parts.map(|part| part.amount).sum::<u64>();
            let office = office_payment(&attempt.reference);
            entries.add(taken_at(order, attempt), "paid", |entry| {
                entry.method = Some(office.map_or("online".into(), |(way, _)| way.name().into()));
                let clerk = office.and_then(|(_, clerk)| contact(context, BuyerId(clerk)));
                entry.by = clerk.map(Contact::called);
                entry.price = Some(Price::of(record, whole));
            });
        }
        let kind = match attempt.state {
            AttemptState::Declined => "payment_declined",
            AttemptState::Cancelled | AttemptState::Settled => "payment_cancelled",
            AttemptState::Refunding | AttemptState::RefundAccepted => "refund_pending",
            AttemptState::RefundFailed => "refund_failed",
            AttemptState::Refunded | AttemptState::ReturnedOtherwise => "refunded",
            AttemptState::Authorizing
            | AttemptState::Cancelling
            | AttemptState::Capturing
            | AttemptState::Captured
            | AttemptState::AwaitingBuyer
            | AttemptState::Resuming
            | AttemptState::Kept => continue,
        };
        entries.add(attempt.since, kind, |entry| {
            entry.price = Some(Price::of(record, attempt.amount));
        });
    }
    if order.is_sold() && order.amount() == 0 && !attempts.iter().any(is_taken) {
        let given = log.given_away();
        let at = given.map(|given| given.at).or(changes.paid_at);
        let at = at.unwrap_or_else(|| opened_at(order));
        entries.add(at, "paid", |entry| {
            entry.method = Some("free".into());
            entry.by = given.and_then(|given| given.by.clone());
        });
    }
    for (number, at, is_correction) in numbers(order) {
        let kind = match is_correction {
            false => "receipt",
            true => "correction",
        };
        // Only the second is known, and the document follows the payment or the refund.
        entries.add(at.plus_ms(999), kind, |entry| entry.number = Some(number));
    }
    Ok(())
}

/// Whether the provider or the box office has ever had the money.
fn is_taken(attempt: &Attempt) -> bool {
    let is_returned = matches!(
        attempt.state,
        AttemptState::Refunded | AttemptState::ReturnedOtherwise
    );
    attempt.captured || is_returned
}

/// The payments of an order, also of those for better seats, and the refunds of parts of it.
fn attempts(context: &Context, order: &Order) -> Result<Vec<Attempt>, Problem> {
    context.read(order.id.home(), |ledger, _| {
        let attempt = |number| ledger.attempt(order.id, number);
        let payments = (1..=order.attempts).filter_map(attempt);
        let at_office = PaymentKind::Surcharge.numbers().map_while(attempt);
        let refunds = PaymentKind::Part.numbers().map_while(attempt);
        payments.chain(at_office).chain(refunds).cloned().collect()
    })
}
