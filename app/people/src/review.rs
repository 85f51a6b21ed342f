//! Organizers' decisions in the fraud review of orders.
//!
//! A decision is about an order and says nothing about its buyer. So it outlives the buyer's account: whoever deletes
//! it does not get the tickets earlier. It ends some time after the event.

use ledger::{BuyerId, OrderId, Timestamp};

use crate::owners::Record;
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection, Reminder};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderReview {
    /// The buyer gets the tickets then. `None`: as usual, and nobody has to look at the order again.
    pub delivery: Option<Timestamp>,
    /// When the decision is forgotten.
    pub until: Timestamp,
}

impl People {
    /// `None`: nobody has decided about the order.
    pub fn order_review(&self, order: OrderId) -> Option<OrderReview> {
        self.order_reviews.get(&order).copied()
    }

    pub(crate) fn review_order(
        &mut self,
        person: BuyerId,
        order: OrderId,
        delivery: Option<Timestamp>,
        until: Timestamp,
    ) -> PeopleOutcome {
        let is_known = self.order_reviews.contains_key(&order);
        if !is_known && self.order_reviews.len() >= self.limits.order_reviews {
            return Err(PeopleRejection::Full);
        }
        if let Some(at) = delivery {
            // The mail with the tickets. It is written only if the order then still has this decision.
            self.remind(Reminder { at, person, order })?;
        }
        self.remove_order_review(order);
        if until > self.now {
            self.insert_order_review(order, OrderReview { delivery, until });
        }
        Ok(PeopleAcceptance::OrderReviewed)
    }

    pub(crate) fn insert_order_review(&mut self, order: OrderId, review: OrderReview) {
        self.order_reviews_by_end.insert((review.until, order));
        self.order_reviews.insert(order, review);
    }

    pub(crate) fn remove_order_review(&mut self, order: OrderId) {
        if let Some(review) = self.order_reviews.remove(&order) {
            self.order_reviews_by_end.remove(&(review.until, order));
            self.owners.note_removal(Record::review(order));
        }
    }
}
