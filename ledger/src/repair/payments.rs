//! Repair of payments that began in the log entries which a shard has lost. A payment continues if the surviving copy
//! of the shard has its order. Otherwise the money is returned to the buyer.

use probes::planted;

use super::finding::Finding;
use super::shards::{Round, Shards};
use crate::Money;
use crate::command::RepairStep;
use crate::events::Sale;
use crate::ids::{EventId, LegKey, OrderId};
use crate::limits::LEGS_PER_ORDER_MAX;
use crate::payments::{PaymentKind, PaymentRef};
use crate::seats::Leg;
use crate::state::Ledger;

/// A payment whose money the provider has reserved or taken, or may still reserve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProviderPayment {
    pub order: OrderId,
    pub attempt: u8,
    /// When the order was opened, in seconds since the Unix epoch, as the payment's idempotency key states it; see
    /// [`PaymentDue::opened_s`](crate::payments::PaymentDue::opened_s).
    pub opened_s: u32,
    pub reference: PaymentRef,
    /// The amount of the payment.
    pub amount: Money,
    /// Whether the provider has captured the payment. Only then can the buyer have received tickets.
    pub is_captured: bool,
}

pub(super) fn compare(shards: &Shards<'_>, payments: &[ProviderPayment], round: &mut Round) {
    for payment in payments.iter().filter(|_| !planted!(LostPaymentKept)) {
        let id = payment.order;
        let home = shards.get(id.home()).filter(|it| shards.is_closed(it.shard));
        let Some(home) = home.filter(|home| !knows(home, payment)) else {
            continue;
        };
        let reference = payment.reference.clone();
        let order = home.order(id);
        let order = order.filter(|it| it.opened_s.seconds() == payment.opened_s && !it.is_sold());
        if order.is_some_and(|it| it.may_resume(payment.attempt) && it.amount() == payment.amount) {
            let step = RepairStep::Resume {
                order: id,
                attempt: payment.attempt,
                reference,
            };
            round.steps.push((home.shard, step));
            continue;
        }
        if payment.is_captured {
            report_seats(shards, home, payment, round);
        }
        if let Some(order) = order {
            round.end_order(order);
        }
        round.findings.push(Finding::LostPayment {
            order: id,
            reference: reference.clone(),
        });
        let step = RepairStep::ReturnPayment {
            order: id,
            opened_s: payment.opened_s,
            reference,
        };
        round.steps.push((home.shard, step));
    }
}

/// Whether the order's home shard already has a record of `payment`, which the payment provider has listed. The record
/// can be a payment attempt of the order, or an entry for a payment that has matched no attempt (an unclaimed payment).
fn knows(home: &Ledger, payment: &ProviderPayment) -> bool {
    let attempt = |number| home.attempt(payment.order, number);
    let mut unclaimed = PaymentKind::Unclaimed.numbers().filter_map(attempt);
    attempt(payment.attempt).is_some_and(|it| it.opened_s.seconds() == payment.opened_s)
        || home.was_paid_with(payment.order, &payment.reference)
        || unclaimed.any(|it| it.reference == payment.reference)
}

/// Adds the repair's findings about the seats of a lost order: `LostSeats` for each leg that a shard still has. If
/// further legs may be missing, it also adds `UnknownSeats` for each event to which they could belong.
fn report_seats(shards: &Shards<'_>, home: &Ledger, payment: &ProviderPayment, round: &mut Round) {
    let order = payment.order;
    let keys = (0..LEGS_PER_ORDER_MAX as u8).map(|leg| LegKey { order, leg });
    let legs = keys.filter_map(|key| shards.all().find_map(|it| it.seats.leg(key)));
    let legs: Vec<Leg> = legs.collect();
    legs.iter().for_each(|leg| round.lose_seats(leg));

    let known = home.order(order);
    let price = |leg: &Leg| leg.price_each.saturating_times(leg.seats.count());
    let are_all = match known {
        Some(known) => known.legs.len() == legs.len(),
        // A promo code or credit hides a further leg only if it is worth exactly as much.
        None => legs.iter().map(price).sum::<Money>() == payment.amount,
    };
    let event = known.map(|it| it.event).or(legs.first().map(|it| it.event));
    let has_unsold_seats = |event: EventId| {
        let mut counts = shards.closed().map(|it| it.counts(event));
        counts.any(|it| it.available + it.held > 0)
    };
    for plan in home.events().map(|it| &it.plan).filter(|_| !are_all) {
        let was_on_sale = plan.rules.sale == Sale::Open
            || plan.rules.sale == Sale::Scheduled && plan.rules.opens_at <= home.now()
            || !plan.rules.sale.is_over() && home.phases(plan.event).any(|it| it.rules.opens_at <= home.now());
        if was_on_sale && event.is_none_or(|it| it == plan.event) && has_unsold_seats(plan.event) {
            let event = plan.event;
            round.findings.push(Finding::UnknownSeats { event });
        }
    }
}
