//! Storage of ticket holders' names and answers to the organizer's questions, encrypted and by order.
//!
//! They belong to the buyer, and are deleted with the buyer's other data, or some time after the event.

use bytes::Bytes;
use ledger::{BuyerId, OrderId, Timestamp};

use crate::limits::ANSWERS_BYTES_MAX;
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// The answers of one order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
    /// When they are deleted.
    pub until: Timestamp,
}

impl People {
    /// The answers that belong to an order of `person`.
    pub fn answers(&self, person: BuyerId, order: OrderId) -> Option<&Answers> {
        self.answers.get(&(person, order))
    }

    /// The answers of people from this id on, in the order of the people. Some belong to orders of nobody who has an
    /// account.
    pub fn answers_from(&self, from: BuyerId) -> impl Iterator<Item = (BuyerId, &Answers)> {
        let answers = self.answers.range((from, OrderId(0))..);
        answers.map(|((person, _), answers)| (*person, answers))
    }

    /// The answers of all orders of a person.
    pub fn answers_of(&self, person: BuyerId) -> impl Iterator<Item = (OrderId, &Answers)> {
        let of_person = (person, OrderId(0))..=(person, OrderId(u128::MAX));
        let answers = self.answers.range(of_person);
        answers.map(|((_, order), answers)| (*order, answers))
    }

    pub(crate) fn set_answers(
        &mut self,
        person: BuyerId,
        order: OrderId,
        content: &Bytes,
        until: Timestamp,
        expected: Option<&Bytes>,
    ) -> PeopleOutcome {
        if content.len() > ANSWERS_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let present = self.answers(person, order).map(|it| it.content.clone());
        let present = present.unwrap_or_default();
        // A repeated command finds its own answers.
        if expected.is_some_and(|it| *it != present) && *content != present {
            return Err(PeopleRejection::AnswersChanged);
        }
        let is_new = !self.answers.contains_key(&(person, order));
        if is_new && self.answers.len() >= self.limits.answered_orders {
            return Err(PeopleRejection::Full);
        }
        self.remove_answers(person, order);
        if !content.is_empty() && until > self.now {
            let content = content.clone();
            self.insert_answers(person, order, Answers { content, until });
        }
        Ok(PeopleAcceptance::AnswersSaved)
    }

    pub(crate) fn insert_answers(&mut self, person: BuyerId, order: OrderId, answers: Answers) {
        self.answers_by_end.insert((answers.until, person, order));
        self.answers.insert((person, order), answers);
    }

    pub(crate) fn remove_answers(&mut self, person: BuyerId, order: OrderId) {
        if let Some(answers) = self.answers.remove(&(person, order)) {
            self.answers_by_end.remove(&(answers.until, person, order));
            let record = Record::of_order(Store::Answers, (person, order));
            self.owners.note_removal(record);
        }
    }

    pub(crate) fn forget_answers_of(&mut self, person: BuyerId) {
        let orders: Vec<OrderId> = self.answers_of(person).map(|(order, _)| order).collect();
        for order in orders {
            self.remove_answers(person, order);
        }
    }
}
