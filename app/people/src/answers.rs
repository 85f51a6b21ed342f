//! What holders of tickets have answered: names, and answers to the organizer's questions, encrypted and by order.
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

    /// The answers of people from this id on, in the order of the people. Some belong to orders of nobody who has an account.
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
    ) -> PeopleOutcome {
        if content.len() > ANSWERS_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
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

#[cfg(test)]
mod tests {
    use ledger::version::NEWEST;

    use super::*;
    use crate::PeopleCommand;
    use crate::codec::{restore, save};

    const ANN: BuyerId = BuyerId(1);
    const NOW: Timestamp = Timestamp(1_000);

    fn answer(person: BuyerId, order: u128, text: &'static str, until: u64) -> PeopleCommand {
        PeopleCommand::SetAnswers {
            person,
            order: OrderId(order),
            answers: Bytes::from_static(text.as_bytes()),
            until: Timestamp(until),
        }
    }

    fn orders(people: &People, person: BuyerId) -> Vec<u128> {
        people
            .answers_of(person)
            .map(|(order, _)| order.0)
            .collect()
    }

    #[test]
    fn answers_end_at_their_time_or_with_their_person() {
        let mut people = People::default();
        let all = [
            answer(ANN, 1, "Ann", 2_000),
            answer(ANN, 1, "Ann Ost", 5_000),
            answer(ANN, 2, "Ann", 2_000),
            answer(BuyerId(2), 3, "Ben", 9_000),
            answer(ANN, 4, "", 9_000),
        ];
        for command in &all {
            let saved = people.apply(NOW, NEWEST, command);
            assert_eq!(saved, Ok(PeopleAcceptance::AnswersSaved));
        }
        assert_eq!(orders(&people, ANN), [1, 2]);
        let kept = people.answers(ANN, OrderId(1)).expect("answers");
        assert_eq!(kept.content, "Ann Ost");
        assert!(people.answers(BuyerId(2), OrderId(1)).is_none());
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));

        let nothing = PeopleCommand::FinishMails {
            numbers: Vec::new(),
        };
        assert!(people.apply(Timestamp(2_000), NEWEST, &nothing).is_ok());
        assert_eq!(orders(&people, ANN), [1]);
        let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
        assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
        assert_eq!(orders(&people, ANN), [0; 0]);
        assert_eq!(orders(&people, BuyerId(2)), [3]);
        assert_eq!(people.answers_by_end.len(), 1);
    }

    #[test]
    fn answers_that_are_too_large_change_nothing() {
        let mut people = People::default();
        let large = PeopleCommand::SetAnswers {
            person: ANN,
            order: OrderId(1),
            answers: vec![0; ANSWERS_BYTES_MAX + 1].into(),
            until: Timestamp(9_000),
        };
        assert_eq!(
            people.apply(NOW, NEWEST, &large),
            Err(PeopleRejection::TooLarge)
        );
        assert_eq!(orders(&people, ANN), [0; 0]);
    }
}
