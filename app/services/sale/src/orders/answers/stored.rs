//! Answers as they are stored: encrypted, by order, in the people's store.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use base::Context;
use base::versions::retry_on_conflict;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::{EventRecord, Question, QuestionKind};
use ledger::{BuyerId, OrderId};
use people::PeopleCommand;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

use super::names::Seat;
use super::{catch_up_with_people, kept_until};
use crate::events::questions::id_text;

/// The key under which a name that the box office has entered is stored among a ticket's answers. All other keys are
/// question ids, which have eight digits and so cannot collide with this key.
pub const GIVEN_NAME: &str = "name";

/// The key in `StoredAnswers` for the answers that apply to the whole order. The other keys identify single seats:
/// `0.3` is the seat with index 3 in leg 0.
const ORDER_KEY: &str = "order";

/// The answers for one ticket or for the order, by the id of their question.
pub type Answered = BTreeMap<String, String>;

/// The answers of an order's ticket holders. The key `0.3` stands for the seat with index 3 in leg 0. The type lacks
/// `Debug` to keep personal data out of logs.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct StoredAnswers(BTreeMap<String, Answered>);

impl StoredAnswers {
    /// The answers for one seat. `leg` is the number of the leg in its order, and `ordinal` the seat's index in the
    /// leg.
    pub fn of_seat(&self, leg: usize, ordinal: u8) -> Option<&Answered> {
        self.0.get(&key(leg, ordinal))
    }

    pub fn set(&mut self, (leg, ordinal): Seat, answered: Answered) {
        self.replace(key(leg, ordinal), answered);
    }

    /// The answers to questions that are asked once for the order.
    pub fn of_order(&self) -> Answered {
        self.0.get(ORDER_KEY).cloned().unwrap_or_default()
    }

    pub fn set_of_order(&mut self, answered: Answered) {
        self.replace(ORDER_KEY.to_owned(), answered);
    }

    fn replace(&mut self, key: String, answered: Answered) {
        if answered.is_empty() {
            self.0.remove(&key);
        } else {
            self.0.insert(key, answered);
        };
    }

    /// Makes the changes that lead from `before` to `after`, and keeps all other answers.
    fn apply_changes(&mut self, [before, after]: [&Self; 2]) {
        for key in before.0.keys().chain(after.0.keys()) {
            let [old, new, mut present] = [before, after, &*self].map(|it| it.0.get(key).cloned().unwrap_or_default());
            present.retain(|id, _| new.contains_key(id) || !old.contains_key(id));
            present.extend(new.into_iter().filter(|(id, answer)| old.get(id) != Some(answer)));
            self.replace(key.clone(), present);
        }
    }

    /// The answers of all tickets that have any, without the answers for the whole order.
    pub fn tickets(mut self) -> Vec<Answered> {
        self.0.remove(ORDER_KEY);
        self.0.into_values().collect()
    }

    /// The number of single answers.
    pub fn count(&self) -> usize {
        self.0.values().map(BTreeMap::len).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The name of the person who will use the ticket.
    pub fn name(&self, event: &EventRecord, leg: usize, ordinal: u8) -> Option<String> {
        let answered = self.of_seat(leg, ordinal)?;
        let answer = name_question(event).and_then(|question| answered.get(&question));
        answer.or_else(|| answered.get(GIVEN_NAME)).cloned()
    }

    /// The name on any one ticket of the order; `None` if no ticket has a name.
    pub fn any_name(&self, event: &EventRecord) -> Option<String> {
        self.any_answer_to(event.name_questions().next())
    }

    /// Returns the attendee's name from any ticket of the order; `None` if no ticket has a name. `name_question` is the
    /// id of the event's question that asks for the name. [`Self::any_name`] does the same, but finds that id from the
    /// event.
    pub fn any_answer_to(&self, name_question: Option<u32>) -> Option<String> {
        let question = name_question.map(id_text).unwrap_or_default();
        let names = self.0.values();
        let mut names = names.filter_map(|answered| answered.get(&question).or(answered.get(GIVEN_NAME)));
        names.next().cloned()
    }

    /// Stores the holder's name for a ticket, even if the event asks for no names. An empty name deletes the stored
    /// one.
    pub fn set_name(&mut self, event: &EventRecord, seat: Seat, name: &str) {
        let mut answered = self.of_seat(seat.0, seat.1).cloned().unwrap_or_default();
        let key = name_question(event).unwrap_or_else(|| GIVEN_NAME.to_owned());
        answered.remove(GIVEN_NAME);
        match name {
            "" => answered.remove(&key),
            name => answered.insert(key, name.to_owned()),
        };
        self.set(seat, answered);
    }
}

/// The id of the event's question that asks for the ticket holder's name; `None` if the event has no such question.
fn name_question(event: &EventRecord) -> Option<String> {
    let mut questions = event.details.questions.iter();
    let question = questions.find(|question| question.kind == QuestionKind::Name)?;
    Some(id_text(question.id))
}

fn key(leg: usize, ordinal: u8) -> String {
    format!("{leg}.{ordinal}")
}

/// Whether `question` is required and has no answer in `answered`.
pub(crate) fn is_missing(question: &Question, answered: Option<&Answered>) -> bool {
    let answer = answered.and_then(|answered| answered.get(&id_text(question.id)));
    !question.is_optional && answer.is_none()
}

/// Stores the first answers of a new order. Later ones go through [`save_changes`].
pub async fn save_answers(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    order: OrderId,
    answers: &StoredAnswers,
) -> Result<(), Problem> {
    store(context, record, person, order, answers, None).await
}

/// Stores the difference between the answers that a request has read and those that it has made of them. What other
/// requests have saved meanwhile stays. The people's store has to have caught up.
pub async fn save_changes(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    order: OrderId,
    change: [&StoredAnswers; 2],
) -> Result<(), Problem> {
    let saved = retry_on_conflict(|| async {
        let sealed = sealed_answers(context, person, order);
        let present = sealed.as_ref().map(|it| open_answers(context, it));
        let mut answers = present.transpose()?.unwrap_or_default();
        answers.apply_changes(change);
        let can_compare = context.backend.version() >= people::ANSWERS_COMPARED_VERSION;
        let expected = can_compare.then(|| sealed.unwrap_or_default());
        let stored = store(context, record, person, order, &answers, expected).await;
        if stored.as_ref().is_err_and(|it| it.code() == Code::VERSION_CONFLICT) {
            catch_up_with_people(context).await?;
        }
        stored
    });
    Box::pin(saved).await
}

async fn store(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    order: OrderId,
    answers: &StoredAnswers,
    expected: Option<Bytes>,
) -> Result<(), Problem> {
    let command = PeopleCommand::SetAnswers {
        person,
        order,
        answers: seal_answers(context, answers),
        until: kept_until(record, context.backend.now()),
        expected,
    };
    context.store_for(record.plan.event, None, command).await.map(drop)
}

/// Encrypts answers for the people's store. The result is empty if there are no answers.
fn seal_answers(context: &Context, answers: &StoredAnswers) -> Bytes {
    if answers.is_empty() {
        return Bytes::new();
    }
    let plain = serde_json::to_vec(answers).expect("answers can be written as JSON");
    let secrets = &context.config.people;
    secrets.seal(Purpose::Answers, context.random_bytes(), &plain)
}

/// Decrypts the stored answers of an order.
///
/// # Errors
/// The answers were damaged, or encrypted with the secret of another cluster.
pub fn open_answers(context: &Context, sealed: &[u8]) -> Result<StoredAnswers, Problem> {
    let plain = context.config.people.open(Purpose::Answers, sealed);
    let answers = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
    answers.ok_or_else(|| {
        tracing::error!("answers cannot be decrypted; do all nodes have the same `secret`?");
        Problem::new(Code::INTERNAL, "the answers cannot be read")
    })
}

/// The answers that a person has given for an order, from the local replica; empty if there are none.
///
/// # Errors
/// The answers cannot be decrypted, see [`open_answers`].
pub fn answers_of(context: &Context, buyer: BuyerId, order: OrderId) -> Result<StoredAnswers, Problem> {
    let sealed = sealed_answers(context, buyer, order);
    sealed.map_or(Ok(StoredAnswers::default()), |sealed| open_answers(context, &sealed))
}

fn sealed_answers(context: &Context, buyer: BuyerId, order: OrderId) -> Option<Bytes> {
    read_people(&*context.backend, |people, _| {
        people.answers(buyer, order).map(|answers| answers.content.clone())
    })
}
