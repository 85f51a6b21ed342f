//! What organizers have decided about orders that look like a reseller's (ADR 0062).
//!
//! A decision is about an order and says nothing about its buyer. So it outlives the buyer's account: whoever deletes it does not
//! get the tickets earlier. It ends some time after the event.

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

#[cfg(test)]
mod tests {
    use ledger::version::NEWEST;

    use super::*;
    use crate::PeopleCommand;
    use crate::codec::{restore, save};

    const ANN: BuyerId = BuyerId(1);
    const ORDER: OrderId = OrderId(11);

    fn decide(people: &mut People, at: u64, delivery: Option<u64>, until: u64) {
        let command = PeopleCommand::ReviewOrder {
            person: ANN,
            order: ORDER,
            delivery: delivery.map(Timestamp),
            until: Timestamp(until),
        };
        let saved = people.apply(Timestamp(at), NEWEST, &command);
        assert_eq!(saved, Ok(PeopleAcceptance::OrderReviewed));
    }

    #[test]
    fn the_latest_decision_counts_until_its_end_and_also_without_the_account() {
        let mut people = People::default();
        decide(&mut people, 1_000, Some(5_000), 9_000);
        let review = people.order_review(ORDER).expect("a decision");
        assert_eq!(review.delivery, Some(Timestamp(5_000)));
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
        let due = |people: &People| people.reminders_due(Timestamp(5_000)).count();
        assert_eq!(due(&people), 1, "the mail with the tickets");

        let erased = people.apply(
            Timestamp(1_100),
            NEWEST,
            &PeopleCommand::Erase { person: ANN },
        );
        assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
        assert!(people.order_review(ORDER).is_some());
        assert_eq!(due(&people), 0, "there is no address any more");

        decide(&mut people, 1_200, None, 8_000);
        let review = people.order_review(ORDER).expect("a decision");
        assert_eq!((review.delivery, review.until.0), (None, 8_000));
        let nothing = PeopleCommand::FinishMails {
            numbers: Vec::new(),
        };
        assert!(people.apply(Timestamp(8_000), NEWEST, &nothing).is_ok());
        assert!(people.order_review(ORDER).is_none() && people.order_reviews_by_end.is_empty());
    }
}
