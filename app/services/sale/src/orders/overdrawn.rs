//! Purchases of which the buyer has got back more than was left of their payment.
//!
//! A *purchase* is an order together with all orders that exchanges have made of it. Orders whose common bank transfer was reversed
//! are one purchase too. The ledger sets a loss only against the payment that it concerns, so the buyer can still be owed other
//! money of the purchase. That money is paid out only after a clerk has confirmed it. Spent credit goes back without a clerk, so
//! the loss is set against it (`ledger::credit`).
//!
//! Example: a ticket of 50 is exchanged for one of 70, with a surcharge of 20 in cash. A second ticket of 50 is refunded, and the
//! bank then charges back all 100. The purchase lacks 50, so the 20 become a debt when the new ticket is refunded.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::journal::{Account, Posting, PostingKind, Totals, unsigned};
use ledger::orders::Order;
use ledger::{EventId, Ledger, OrderId};

use super::origin::read_order;

/// One order of a purchase.
struct Member {
    id: OrderId,
    /// What the organizer would have left of this order, in minor units, after refunding its valid tickets and returning all store credit
    /// spent on it. Normally that is the order's fees. If a ticket of €50 without fees is refunded and then also charged back, it is -5000.
    surplus: i128,
    /// Store credit, in minor units, that was spent on the order and has not been returned to the buyer: it pays for valid tickets, or is
    /// withheld because of a loss.
    unreturned: u64,
    /// The part of the order's unreturned store credit, in minor units, that is needed to cover the order's own disputes.
    needed: u64,
    /// The part of the order's unreturned store credit, in minor units, that is currently set against the remaining loss of the whole
    /// purchase.
    claimed: u64,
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
        let refundable = match order.is_paid() {
            true => order.amount() - ledger.refunded_in_advance(order),
            false => 0,
        };
        let (withheld, claimed) = order
            .credit()
            .map_or((0, 0), |it| (it.withheld, it.claimed));
        let unreturned = order.credit_of(order.valid_places(), 0) + withheld;
        let links = order.later_exchanges().copied();
        let links = links.chain(order.exchanged_from());
        let payment = ledger.attempt(order.id, order.attempts);
        let is_in_till = payment.is_some_and(|it| it.account().till().is_some());
        let disputes = ledger.disputes_of(order.id).iter();
        let reversals = disputes.filter(|it| is_in_till || it.transfer_clerk.is_some());
        Self {
            id: order.id,
            surplus: earned - i128::from(refundable) - i128::from(unreturned),
            unreturned,
            needed: ledger.disputes_beyond_fees(order, withheld).min(unreturned),
            claimed,
            links: links.map(|it| (it.event, it.order)).collect(),
            reversals: reversals.map(|it| it.id.as_str().to_owned()).collect(),
        }
    }
}

/// The orders of the purchase to which `own` belongs, sorted by id.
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

/// Searches all shards for the orders whose payment one of the bank debits `debits` has reversed. Only orders with a chargeback are read.
fn reversed_orders(live: &Context, debits: &[String]) -> Result<Vec<(EventId, OrderId)>, Problem> {
    let mut found = Vec::new();
    if debits.is_empty() {
        return Ok(found);
    }
    for shard in live.router()?.shards() {
        found.extend(live.read(shard, |ledger, _| {
            let of_event = |event| {
                ledger
                    .orders_with_chargebacks(event)
                    .map(move |it| (event, it))
            };
            let all = ledger.events().flat_map(|it| of_event(it.plan.event));
            let is_reversed = |order| debits.iter().any(|id| ledger.dispute(order, id).is_some());
            Vec::from_iter(all.filter(|(_, order)| is_reversed(*order)))
        })?);
    }
    Ok(found)
}

/// The amount by which a purchase is overdrawn, in minor units; 0 if it is not. If the organizer has €2 left of one order and has lost €50
/// on another, it is 4800.
fn shortfall(members: &[Member]) -> u64 {
    unsigned(-members.iter().map(|it| it.surplus).sum::<i128>())
}

/// The order with the greatest loss, if the purchase to which the order `id` belongs is overdrawn.
pub async fn overdrawn_order(context: &Context, id: OrderId) -> Result<Option<OrderId>, Problem> {
    let own = context.read(id.home(), |ledger, _| {
        Some(Member::of(ledger, ledger.order(id)?))
    })?;
    let members = members(context, own).await?;
    let worst = members.iter().min_by_key(|it| it.surplus);
    Ok(worst.filter(|_| shortfall(&members) > 0).map(|it| it.id))
}

/// Computes how much of the store credit spent on each order of an overdrawn purchase has to be withheld. If the purchase lacks €50, and
/// two undisputed orders have each spent €30 of credit, the claims are €30 and €20. Returns only the orders whose claim changes, each with
/// the new amount in minor units.
pub(crate) async fn changed_claims(
    context: &Context,
    event: EventId,
    id: OrderId,
) -> Result<Vec<(OrderId, u64)>, Problem> {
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

/// Refuses a change that would pay out money from a till at once, if the order's purchase is overdrawn.
pub async fn check_payout_at_once(context: &Context, id: OrderId) -> Result<(), Problem> {
    let is_all_online = context.read(id.home(), |ledger, _| {
        let postings = ledger.postings(ledger.order(id)?);
        let mut payments = postings.iter().filter(|it| it.kind == PostingKind::Payment);
        Some(payments.all(Posting::is_at_provider))
    })?;
    if is_all_online == Some(true) || overdrawn_order(context, id).await?.is_none() {
        return Ok(());
    }
    let detail = "the buyer has already got back more than was left of this purchase; send `pay_out: false` to record a debt";
    Err(Problem::new(Code::PAYMENT_DISPUTED, detail).at("pay_out"))
}
