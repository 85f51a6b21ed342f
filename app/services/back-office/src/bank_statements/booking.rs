//! Payment of an order with an entry, in three steps that can be repeated after an interruption:
//!
//! 1. The entry and the order's claim are stored together, so an order has one entry, and an entry pays one order at a
//!    time.
//! 2. The payment is recorded like a clerk's. If it replaces one that the bank has taken back, that chargeback is
//!    undone instead.
//! 3. The entry is closed, or listed with the reason why the order cannot be paid.

use std::collections::BTreeMap;

use api_types::bank::{BankParty, BankReason};
use api_types::office::OfficePayRequest;
use api_types::orders::{ExpectedPrice, Price};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::AuditContext;
use catalogue::text;
use futures::future::join_all;
use ledger::office::{OfficeWay, Till};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::AttemptKey;
use ledger::{Money, OrderId};
use sale::bank_transfer::reference;

use super::records::{Books, Entry, OrderBankState, Record};
use super::{payments, posting};
use crate::office::pay;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Standing {
    Payable,
    InPayment,
    PaidByTransfer,
    PaidOtherwise,
    Over,
}

/// With the price that is due or was paid, unless the order is over.
pub(super) fn standing(context: &Context, id: OrderId) -> Result<(Standing, Option<Money>), Problem> {
    context.read(id.home(), |ledger, _| {
        let Some(order) = ledger.order(id) else {
            return (Standing::Over, None);
        };
        let attempt = ledger.attempt(id, order.attempts);
        let transfer =
            attempt.filter(|it| Till::parse(&it.reference).is_some_and(|till| till.way == OfficeWay::Transfer));
        let standing = match (order.phase(), transfer) {
            (OrderPhase::Opening | OrderPhase::Held, _) => Standing::Payable,
            (OrderPhase::Paying | OrderPhase::InDoubt | OrderPhase::AwaitingBuyer, _) => Standing::InPayment,
            (OrderPhase::Closed(_), _) => Standing::Over,
            (_, Some(_)) => {
                let attempt = order.attempts;
                let price = ledger.original_price(AttemptKey { order: id, attempt });
                return (Standing::PaidByTransfer, price.map(|(amount, _)| amount));
            }
            (_, None) => Standing::PaidOtherwise,
        };
        (standing, Some(order.amount()))
    })
}

/// Notes an order and its price in an entry.
pub(super) fn relate(context: &Context, entry: &mut Record<Entry>, order: &Order) -> Result<Standing, Problem> {
    let (standing, price) = standing(context, order.id)?;
    let event = context.event(order.event)?;
    entry.link(order);
    entry.content.reference = Some(reference(order).to_string());
    entry.content.price = Some(Price::of(&event, price.unwrap_or_else(|| order.amount()).0));
    Ok(standing)
}

/// Makes the price of a related entry that of a reversal which its order bears, and returns whether there is one.
pub(super) fn relate_to_reversal(
    context: &Context,
    entry: &mut Entry,
    claim: &OrderBankState,
    order: OrderId,
) -> Result<bool, Problem> {
    let mut all = context.read(order.home(), |ledger, _| posting::charged_back(ledger, order))?;
    // For an order that was recorded by hand, an earlier payment is the one that was taken back.
    let is_further = claim.is_taken || entry.day >= claim.reversed_on;
    all.retain(|(id, _)| is_further && !claim.restored.contains(id));
    entry.restores = all.first().map(|(id, _)| *id);
    if let Some(((_, amount), price)) = all.first().zip(entry.price.as_mut()) {
        price.amount = amount.0;
    }
    Ok(entry.restores.is_some())
}

/// `None` if the entry is exactly the price of its order.
pub(super) fn compare(entry: &Entry) -> Option<BankReason> {
    match &entry.price {
        None => Some(BankReason::Unknown),
        Some(price) if price.currency != entry.currency => Some(BankReason::Currency),
        Some(price) if entry.rest < price.amount => Some(BankReason::Short),
        Some(price) => (entry.rest > price.amount).then_some(BankReason::Excess),
    }
}

/// The reason why a payment cannot pay its related order now; `None` if it can.
pub(super) fn obstacle(entry: &Entry, claim: &OrderBankState, standing: Standing) -> Option<BankReason> {
    match standing {
        _ if claim.is_taken => Some(BankReason::Repeated),
        // An online payment in progress can still fail, so the booking stays unfinished until it is decided.
        Standing::Payable | Standing::InPayment => compare(entry),
        Standing::PaidOtherwise => Some(BankReason::Repeated),
        Standing::PaidByTransfer => Some(BankReason::Recorded),
        Standing::Over => Some(BankReason::Late),
    }
}

/// Prepares the first step, after [`relate`].
pub(super) fn begin(entry: &mut Record<Entry>, claim: &mut Record<OrderBankState>, order: &Order) {
    let (payment, known) = (&mut entry.content, &mut claim.content);
    let price = payment.price.as_ref().map_or(0, |it| it.amount);
    let missing = price.saturating_sub(payment.rest);
    match payment.restores {
        Some(reversal) => {
            known.restored.push(reversal);
            known.amount = known.amount.saturating_sub(missing);
            known.is_short |= missing > 0;
        }
        None => (known.amount, known.day, known.is_short) = (price - missing, payment.day, missing > 0),
    }
    (known.is_taken, known.has_debit, known.debits) = (true, false, None);
    if payment.restores.is_none() || known.price.is_none() {
        known.price.clone_from(&payment.price);
    }
    payment.amount = payment.stated().0;
    known.payment = (payment.amount, payment.subject);
    claim.party = BankParty {
        // Refunds quote it.
        text: reference(order).to_string(),
        ..entry.party.clone()
    };
    claim.link(order);
    entry.content.reason = BankReason::Unfinished;
}

/// Carries out the other two steps for stored entries. Returns for each why it has not paid its order.
pub(super) async fn finish(
    books: &Books,
    audit: &AuditContext,
    entries: &mut [&mut Record<Entry>],
) -> Result<Vec<Option<BankReason>>, Problem> {
    if entries.is_empty() {
        return Ok(Vec::new());
    }
    books.catch_up().await?;
    let paid = entries.iter_mut().map(|entry| Box::pin(pay_order(books, audit, entry)));
    let obstacles: Result<Vec<_>, Problem> = join_all(paid).await.into_iter().collect();
    let (obstacles, mut records, mut bookings) = (obstacles?, Vec::new(), BTreeMap::new());
    books.catch_up().await?;
    for (entry, obstacle) in entries.iter_mut().zip(&obstacles) {
        match (*obstacle, entry.order) {
            (Some(BankReason::Unfinished), _) | (_, None) => continue,
            (Some(reason), Some(order)) => {
                let mut claim = books.claim(order)?;
                (claim.content.is_taken, claim.party) = (false, BankParty::default());
                records.push(books.next(&mut claim));
                entry.content.reason = reason;
            }
            (None, Some(order)) => {
                payments::add(books, &mut bookings, entry, order)?;
                let content = &mut entry.content;
                let price = content.price.as_ref().map_or(0, |price| price.amount);
                (content.rest, content.reason) = (content.rest.saturating_sub(price), BankReason::Excess);
                if content.rest == 0 {
                    entry.close();
                }
            }
        }
        records.push(books.next(&mut **entry));
    }
    records.extend(bookings.values_mut().map(|it| books.next(it)));
    books.save(None, records).await.map(|()| obstacles)
}

async fn pay_order(
    books: &Books,
    audit: &AuditContext,
    entry: &mut Record<Entry>,
) -> Result<Option<BankReason>, Problem> {
    let (context, restores) = (&books.context, entry.content.restores);
    let (Some(order), Some(price)) = (entry.order, &mut entry.content.price) else {
        return Err(Problem::new(Code::INTERNAL, "a booking names no order"));
    };
    if let Some(reversal) = restores {
        return posting::undo_chargeback(context, order, reversal, audit.caller.person)
            .await
            .map(|()| None);
    }
    let request = OfficePayRequest {
        method: OfficeWay::Transfer.name().to_owned(),
        price: Some(ExpectedPrice {
            amount: price.amount,
            currency: Some(price.currency.clone()),
        }),
        received: None,
    };
    let mut refusal = None;
    if standing(context, order)?.0 == Standing::Payable {
        // A debit has been imported since the first step.
        if books.claim(order)?.content.has_debit {
            return Ok(Some(BankReason::Reversed));
        }
        let id = text::id(order.0);
        let paid = pay::record(context, audit.caller, audit.clone(), &id, request).await;
        refusal = paid.err().map(|problem| problem.code());
    }
    // The order decides, and not the answer: an earlier attempt may have paid it, or may still do so.
    Ok(match standing(context, order)? {
        (Standing::PaidByTransfer, _) => None,
        (Standing::PaidOtherwise, _) => Some(BankReason::Repeated),
        (Standing::Over, _) => Some(BankReason::Late),
        (Standing::Payable, _) if refusal == Some(Code::HOLD_EXPIRED) => Some(BankReason::Late),
        (Standing::Payable, Some(amount)) if refusal == Some(Code::PRICE_CHANGED) => {
            price.amount = amount.0;
            compare(&entry.content).or(Some(BankReason::Unfinished))
        }
        (Standing::Payable | Standing::InPayment, _) => {
            let error = refusal.map(|code| code.error);
            tracing::info!(error, "the booking of a bank entry is not finished");
            Some(BankReason::Unfinished)
        }
    })
}
