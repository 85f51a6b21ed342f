//! Detection of overdrawn purchases, in which the buyer has got back too much money, for example through both a refund
//! and a chargeback.
//!
//! A *purchase* is an order together with all orders that were created by exchanging its tickets. Orders that were paid
//! by one bank transfer also count as one purchase if that transfer was reversed.
//!
//! The ledger offsets a chargeback or similar loss only against the payment that it concerns. The buyer can therefore
//! still be owed money from another payment of the purchase. That money is paid out only after a clerk has confirmed
//! it. Store credit is returned without a clerk, so the loss is deducted from the credit instead (`ledger::credit`).
//!
//! Example: a buyer pays €100 for two tickets of €50. One ticket is exchanged for a ticket of €70, with a surcharge of
//! €20 in cash. The other ticket is refunded, and the bank then charges back all €100. The buyer has got back €50 too
//! much. If the new ticket is now refunded, the €20 are not paid out at once, but become a debt that a clerk has to
//! confirm.

use api_types::problem::Problem;
use base::Context;
use ledger::journal::{Account, Totals, unsigned};
use ledger::orders::Order;
use ledger::{EventId, Ledger, Money, OrderId};

use super::origin::read_order;

/// One of the orders that form a purchase, with the amounts needed to check whether the buyer has got back too much
/// money. A purchase is an original order and all orders that ticket exchanges have made of it.
struct Member {
    id: OrderId,
    /// The money that the organizer would have left of this order after refunding its valid tickets and returning all
    /// store credit spent on it. Normally that is the order's fees. If a ticket of €50 without fees is refunded and
    /// then also charged back, it is -5000 cents.
    surplus: i128,
    /// Store credit that was spent on the order and has not been returned to the buyer: it pays for valid tickets, or
    /// is withheld because of a loss.
    unreturned: Money,
    /// The part of the store credit spent on the order that has to be withheld for the order's own disputes. If the
    /// buyer spent €30 of credit, and a chargeback leaves the order €20 short, it is €20.
    needed: Money,
    /// The part of the store credit spent on the order that the ledger currently withholds for losses in other orders
    /// of the purchase. If another order lacks €10 after a chargeback, it is at most €10.
    claimed: Money,
    /// The orders that are linked to this one by an exchange of tickets, in either direction, each with its event.
    links: Vec<(EventId, OrderId)>,
    /// The ids of the bank debits that have reversed a payment for this order, such as a recalled bank transfer.
    reversals: Vec<String>,
}

impl Member {
    fn of(ledger: &Ledger, order: &Order) -> Self {
        let totals = Totals::of(ledger.postings(order).iter());
        let results = [Account::Sales, Account::Fees, Account::Chargebacks];
        let earned: i128 = results.map(|it| -totals.balance(it)).iter().sum();
        let refundable = if order.is_paid() {
            order.amount() - ledger.refunded_in_advance(order)
        } else {
            Money::ZERO
        };
        let (withheld, claimed) = order
            .credit()
            .map_or((Money::ZERO, Money::ZERO), |it| (it.withheld, it.claimed));
        let unreturned = order.credit_of(order.valid_places(), 0) + withheld;
        let links = order.later_exchanges().copied();
        let links = links.chain(order.exchanged_from());
        let payment = ledger.attempt(order.id, order.attempts);
        let is_in_till = payment.is_some_and(|it| it.account().till().is_some());
        let disputes = ledger.disputes_of(order.id).iter();
        let reversals = disputes.filter(|it| is_in_till || it.transfer_clerk.is_some());
        Self {
            id: order.id,
            surplus: earned - refundable.signed() - unreturned.signed(),
            unreturned,
            needed: ledger.disputes_beyond_fees(order, withheld).min(unreturned),
            claimed,
            links: links.map(|it| (it.event, it.order)).collect(),
            reversals: reversals.map(|it| it.id.as_str().to_owned()).collect(),
        }
    }
}

/// Finds all orders that are related to the order `own`, directly or through other orders. Two orders are related if
/// one was exchanged for the other, or if one bank debit has reversed the payments of both. The result includes `own`,
/// and is sorted by id.
async fn members(context: &Context, own: Option<Member>) -> Result<Vec<Member>, Problem> {
    let mut members = Vec::from_iter(own);
    let mut visited = 0;
    while let Some(member) = members.get(visited) {
        let mut related = reversed_orders(&context.live(), &member.reversals)?;
        related.extend_from_slice(&member.links);
        for (event, order) in related {
            if members.iter().all(|it| it.id != order) {
                members.extend(read_order(context, event, order, Member::of).await?);
            }
        }
        visited += 1;
    }
    members.sort_unstable_by_key(|it| it.id);
    Ok(members)
}

/// Searches all shards for the orders whose payment one of the bank debits `debits` has reversed. Only orders with a
/// chargeback are read.
fn reversed_orders(live: &Context, debits: &[String]) -> Result<Vec<(EventId, OrderId)>, Problem> {
    let mut found = Vec::new();
    if debits.is_empty() {
        return Ok(found);
    }
    for shard in live.router()?.shards() {
        found.extend(live.read(shard, |ledger, _| {
            let of_event = |event| ledger.orders_with_chargebacks(event).map(move |it| (event, it));
            let all = ledger.events().flat_map(|it| of_event(it.plan.event));
            let is_reversed = |order| debits.iter().any(|id| ledger.dispute(order, id).is_some());
            Vec::from_iter(all.filter(|(_, order)| is_reversed(*order)))
        })?);
    }
    Ok(found)
}

/// The amount that the buyer has got back in excess, summed over all orders of a purchase; zero if the purchase is not
/// overdrawn. For example, if the organizer has a surplus of €2 on one order and has lost €50 on another, the result is
/// €48.
fn shortfall(members: &[Member]) -> Money {
    unsigned(-members.iter().map(|it| it.surplus).sum::<i128>())
}

/// Checks whether the buyer has got back too much of the purchase to which the order `id` belongs, as when €50 were
/// refunded and also charged back. If so, returns the order of that purchase with the greatest loss.
pub(crate) async fn overdrawn_order(context: &Context, id: OrderId) -> Result<Option<OrderId>, Problem> {
    let own = context.read(id.home(), |ledger, _| Some(Member::of(ledger, ledger.order(id)?)))?;
    let members = members(context, own).await?;
    let worst = members.iter().min_by_key(|it| it.surplus);
    Ok(worst.filter(|_| shortfall(&members).is_positive()).map(|it| it.id))
}

/// Computes how much store credit has to be withheld from the buyer in each order of an overdrawn purchase. For
/// example, the buyer has got back €50 too much, and has spent €30 of credit on each of two undisputed orders. Then €30
/// are withheld in one order and €20 in the other.
///
/// Returns only the orders whose withheld amount changes, each with its new amount.
pub(crate) async fn changed_claims(
    context: &Context,
    event: EventId,
    id: OrderId,
) -> Result<Vec<(OrderId, Money)>, Problem> {
    let own = read_order(context, event, id, Member::of).await?;
    let members = members(context, own).await?;
    let needed = members.iter().map(|it| it.needed).sum();
    let mut left = shortfall(&members).saturating_sub(needed);
    let claims = members.iter().filter_map(|it| {
        let claim = left.min(it.unreturned - it.needed);
        left -= claim;
        (claim != it.claimed).then_some((it.id, claim))
    });
    Ok(claims.collect())
}
