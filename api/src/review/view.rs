//! How the API shows orders to look at.

use std::collections::BTreeSet;
use std::sync::Arc;

use catalogue::backend::read_people;
use catalogue::text;
use catalogue::{EventRecord, ReviewRules};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, Timestamp};
use people::OrderReview;
use serde::Serialize;
use utoipa::ToSchema;

use super::paid_orders::PaidOrder;
use super::scores::{ORDERS_PER_GROUP_MAX, Scored};
use super::weights::{name, points};
use crate::halls::Places;
use crate::mails::order_name;
use crate::office::{contact, seat_names};
use crate::orders::Price;
use crate::problem::Problem;
use crate::state::AppState;

/// Orders of one person, or of several people who pay with one card.
#[derive(Serialize, ToSchema)]
pub struct ReviewedGroup {
    /// How much the orders look like a reseller's.
    #[schema(minimum = 0, maximum = 100)]
    score: u8,
    /// When the tickets come, if somebody has decided to deliver them later; null if nobody has decided yet.
    delivered_at: Option<String>,
    /// How many accounts the orders are of.
    #[schema(minimum = 1, maximum = 64)]
    people: usize,
    #[schema(minimum = 0, maximum = 1000000)]
    tickets: u32,
    price: Price,
    /// By time.
    orders: Vec<ReviewedOrder>,
    /// They add up to the score, unless the result would be below 0.
    reasons: Vec<ReviewReason>,
}

#[derive(Serialize, ToSchema)]
struct ReviewedOrder {
    order_id: String,
    /// The order's name for people, as in mails and on tickets.
    number: String,
    /// The buyer's name, if they have given one.
    name: Option<String>,
    /// Null if the buyer has no account, or has deleted it.
    email: Option<String>,
    /// As on the chairs, for example `F 12`, or `2 × Floor` in a standing section.
    seats: Vec<String>,
    price: Price,
}

/// `docs/review.md` describes the signs, and what the numbers count.
#[derive(Serialize, ToSchema)]
struct ReviewReason {
    /// For example `shared_card`. There can be others later.
    sign: &'static str,
    /// Negative if it speaks for the buyer.
    #[schema(minimum = -100, maximum = 100)]
    points: i32,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    count: u32,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    events: u32,
    names: Vec<String>,
}

/// An order with the decision about it, if there is one.
type Decided = (Order, Option<OrderReview>);

/// The orders of a group that are paid and were not released. Empty if nobody has to look at it any more.
pub fn open_orders(state: &AppState, group: &Scored) -> Result<Vec<Decided>, Problem> {
    let review =
        |order: &PaidOrder| read_people(&*state.backend, |people, _| people.order_review(order.id));
    let mut open = Vec::new();
    for known in &group.orders {
        let review = review(known);
        if review.is_some_and(|review| review.delivery.is_none()) {
            continue;
        }
        let order = state.read(known.id.home(), |ledger, _| ledger.order(known.id).cloned())?;
        let order = order.filter(|order| order.phase() == OrderPhase::Paid);
        open.extend(order.map(|order| (order, review)));
        if open.len() == ORDERS_PER_GROUP_MAX {
            break;
        }
    }
    Ok(open)
}

/// When the tickets of all these orders come. `None` if nobody has decided about one of them.
pub fn delivery(orders: &[Decided]) -> Option<Timestamp> {
    let times = orders.iter().map(|(_, review)| review.as_ref()?.delivery);
    times.collect::<Option<Vec<_>>>()?.into_iter().max()
}

impl ReviewedGroup {
    pub fn new(
        state: &AppState,
        record: &Arc<EventRecord>,
        rules: &ReviewRules,
        (group, orders): (&Scored, &[Decided]),
    ) -> Self {
        let places = Places::of(state, record);
        let seats = orders
            .iter()
            .map(|(order, _)| u32::from(order.seat_count()));
        let people: BTreeSet<BuyerId> = orders.iter().map(|(order, _)| order.buyer).collect();
        let price = orders.iter().map(|(order, _)| order.amount()).sum();
        let order = |(order, _): &Decided| {
            let contact = contact(state, order.buyer);
            let (name, email) =
                contact.map_or((None, None), |contact| (contact.name, Some(contact.email)));
            ReviewedOrder {
                order_id: text::id(order.id.0),
                number: order_name(order.id),
                name,
                email,
                seats: seat_names(&places, order),
                price: Price::of(record, order.amount()),
            }
        };
        let reasons = group.found.iter().map(|found| ReviewReason {
            sign: name(found.sign),
            points: points(rules, found.sign),
            count: found.count,
            events: found.events,
            names: found.names.clone(),
        });
        // What does not count for the house is no reason.
        let mut reasons: Vec<ReviewReason> = reasons.filter(|found| found.points != 0).collect();
        reasons.sort_by_key(|found| -found.points);
        Self {
            score: group.score,
            delivered_at: delivery(orders).map(text::time),
            people: people.len(),
            tickets: seats.sum(),
            price: Price::of(record, price),
            orders: orders.iter().map(order).collect(),
            reasons,
        }
    }
}
