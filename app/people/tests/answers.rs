//! Storage and expiry of buyers' answers to an event's questions.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, OrderId, Timestamp};
use people::codec::{restore, save};
use people::limits::ANSWERS_BYTES_MAX;
use people::{People, PeopleAcceptance, PeopleCommand, PeopleRejection};

use crate::common::{ANN, NOW, indexed_records};

fn answer(person: BuyerId, order: u128, text: &'static str, until: u64) -> PeopleCommand {
    PeopleCommand::SetAnswers {
        person,
        order: OrderId(order),
        answers: Bytes::from_static(text.as_bytes()),
        until: Timestamp(until),
        expected: None,
    }
}

fn orders(people: &People, person: BuyerId) -> Vec<u128> {
    people.answers_of(person).map(|(order, _)| order.0).collect()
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

    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    assert!(people.apply(Timestamp(2_000), NEWEST, &nothing).is_ok());
    assert_eq!(orders(&people, ANN), [1]);
    let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
    assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
    assert_eq!(orders(&people, ANN), [0; 0]);
    assert_eq!(orders(&people, BuyerId(2)), [3]);
    assert_eq!(indexed_records(&people, "answers"), 1);
}

#[test]
fn answers_outlast_a_clock_that_is_corrected_during_a_pause_of_the_expiry() {
    const DAY_MS: u64 = 86_400_000;
    let mut people = People::default();
    let (until, wrong) = (NOW.plus_ms(30 * DAY_MS), NOW.plus_ms(700 * DAY_MS));
    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    for (at, command, kept) in [
        (NOW, &answer(ANN, 1, "Ann", until.0), 1),
        (wrong, &PeopleCommand::PauseExpiry, 1),
        (wrong.plus_ms(DAY_MS - 1), &nothing, 1),
        (NOW, &PeopleCommand::ResetClock, 1),
        (until, &nothing, 0),
    ] {
        assert!(people.apply(at, NEWEST, command).is_ok());
        assert_eq!(orders(&people, ANN).len(), kept, "{command:?}");
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
    }
}

#[test]
fn answers_that_are_too_large_change_nothing() {
    let mut people = People::default();
    let large = PeopleCommand::SetAnswers {
        person: ANN,
        order: OrderId(1),
        answers: vec![0; ANSWERS_BYTES_MAX + 1].into(),
        until: Timestamp(9_000),
        expected: None,
    };
    assert_eq!(people.apply(NOW, NEWEST, &large), Err(PeopleRejection::TooLarge));
    assert_eq!(orders(&people, ANN), [0; 0]);
}

#[test]
fn answers_replace_only_the_expected_ones() {
    let replace = |expected: &'static str, text: &'static str| PeopleCommand::SetAnswers {
        person: ANN,
        order: OrderId(1),
        answers: Bytes::from_static(text.as_bytes()),
        until: Timestamp(9_000),
        expected: Some(Bytes::from_static(expected.as_bytes())),
    };
    let mut people = People::default();
    for (command, expected) in [
        (replace("", "Ann"), Ok(PeopleAcceptance::AnswersSaved)),
        (replace("", "Ann"), Ok(PeopleAcceptance::AnswersSaved)),
        (replace("", "Ben"), Err(PeopleRejection::AnswersChanged)),
        (replace("Ann", "Ben"), Ok(PeopleAcceptance::AnswersSaved)),
    ] {
        assert_eq!(people.apply(NOW, NEWEST, &command), expected);
    }
}
