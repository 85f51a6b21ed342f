//! Reviewed orders in responses.

use std::collections::BTreeSet;

use api_types::orders::Price;
use api_types::problem::Problem;
use api_types::review::{ReviewReason, ReviewedGroup, ReviewedOrder};
use base::Context;
use base::halls::Places;
use catalogue::backend::read_people;
use catalogue::{ReviewRules, ReviewSign, text};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, Money, Timestamp};
use people::OrderReview;
use sale::orders::contact::contact;
use sale::tickets::words::order_name;

use super::paid_orders::PaidOrder;
use super::scores::{ORDERS_PER_GROUP_MAX, Scored};
use super::weights::{name, points};
use crate::office::seat_names;

/// An order with the decision about it, if there is one.
type Decided = (Order, Option<OrderReview>);

/// The orders of a group that are paid and were not released. Empty if the group needs no further review.
pub fn open_orders(context: &Context, group: &Scored) -> Result<Vec<Decided>, Problem> {
    let review = |order: &PaidOrder| read_people(&*context.backend, |people, _| people.order_review(order.id));
    let mut reviewed: Vec<_> = group.orders.iter().map(|it| (it, review(it))).collect();
    reviewed.retain(|(_, review)| review.is_none_or(|review| review.delivery.is_some()));
    if reviewed.len() > ORDERS_PER_GROUP_MAX {
        // Delayed orders must not hide those of a large ring that still need a decision.
        reviewed.sort_by_key(|(_, review)| review.is_some());
    }
    let mut open = Vec::new();
    for (known, review) in reviewed {
        let order = context.read(known.id.home(), |ledger, _| ledger.order(known.id).cloned())?;
        let order = order.filter(|order| order.phase() == OrderPhase::Paid);
        open.extend(order.map(|order| (order, review)));
        if open.len() == ORDERS_PER_GROUP_MAX {
            break;
        }
    }
    open.sort_by_key(|(order, _)| (order.opened_at(), order.id));
    Ok(open)
}

/// The delivery time of the tickets of all these orders. `None` if one of them is undecided.
pub fn delivery(orders: &[Decided]) -> Option<Timestamp> {
    let times = orders.iter().map(|(_, review)| review.as_ref()?.delivery);
    times.collect::<Option<Vec<_>>>()?.into_iter().max()
}

/// Without `sees_all_events`, it does not name another event that the buyers have attended.
pub(crate) fn reviewed_group(
    context: &Context,
    places: &Places<'_>,
    rules: &ReviewRules,
    group: &Scored,
    orders: &[Decided],
    sees_all_events: bool,
) -> ReviewedGroup {
    let record = places.record();
    let seats = orders
        .iter()
        .map(|(order, _)| u32::from(order.admission_count(&record.plan)));
    let people: BTreeSet<BuyerId> = orders.iter().map(|(order, _)| order.buyer).collect();
    let price: Money = orders.iter().map(|(order, _)| order.amount()).sum();
    let order = |(order, _): &Decided| {
        let contact = contact(context, order.buyer);
        let (name, email) = contact.map_or((None, None), |contact| (contact.name, Some(contact.email)));
        ReviewedOrder {
            order_id: text::id(order.id.0),
            number: order_name(order.id),
            name,
            email,
            seats: seat_names(places, order),
            price: Price::of(record, order.amount().0),
        }
    };
    let reasons = group.found.iter().map(|found| ReviewReason {
        sign: name(found.sign).into(),
        variant: found.variant.map(Into::into),
        points: points(rules, found),
        accounts: found.accounts,
        count: found.count,
        events: found.events,
        names: if sees_all_events || found.sign != ReviewSign::CameBefore {
            found.names.clone()
        } else {
            Vec::new()
        },
    });
    // A signal that has no weight for the house is not listed as a reason.
    let mut reasons: Vec<ReviewReason> = reasons.filter(|found| found.points != 0).collect();
    reasons.sort_by_key(|found| -found.points);
    ReviewedGroup {
        score: group.score,
        delivered_at: delivery(orders).map(text::time),
        people: people.len(),
        tickets: seats.sum(),
        price: Price::of(record, price.0),
        orders: orders.iter().map(order).collect(),
        reasons,
    }
}
