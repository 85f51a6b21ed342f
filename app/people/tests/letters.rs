//! Recipients, size limit and expiry of announcements.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, EventId, Timestamp};
use people::codec::{restore, save};
use people::limits::PERSONS_PER_COMMAND_MAX;
use people::{LetterId, LetterPart, LetterResult, People, PeopleCommand, PeopleRejection};

use crate::common::{NOW, indexed_records};

const LETTER: LetterId = LetterId(7);

fn part(persons: &[u128], is_last: bool) -> PeopleCommand {
    PeopleCommand::WriteLetter(LetterPart {
        letter: LETTER,
        events: vec![EventId(3)],
        content: Bytes::from_static(b"Bring a coat"),
        persons: persons.iter().copied().map(BuyerId).collect(),
        is_last,
        until: Timestamp(9_000),
    })
}

fn result(person: u128, is_sent: bool) -> PeopleCommand {
    let (letter, person) = (LETTER, BuyerId(person));
    let result = LetterResult {
        letter,
        person,
        is_sent,
    };
    PeopleCommand::FinishLetters { results: vec![result] }
}

fn due(people: &People) -> Vec<u128> {
    people.letters_due().map(|(_, person)| person.0).collect()
}

/// A click whose answer was lost is repeated, also after the first mails were sent.
#[test]
fn a_letter_goes_to_each_person_once_and_only_when_all_are_known() {
    let mut people = People::default();
    let apply = |people: &mut People, command: PeopleCommand| {
        assert!(people.apply(NOW, NEWEST, &command).is_ok(), "{command:?}");
    };
    apply(&mut people, part(&[1, 2], false));
    assert_eq!(due(&people), [0; 0]);
    apply(&mut people, part(&[1, 2], false));
    apply(&mut people, part(&[2, 3, 4], true));
    assert_eq!(due(&people), [1, 2, 3, 4]);
    assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));

    for _ in 0..2 {
        apply(&mut people, result(1, true));
        apply(&mut people, result(2, false));
    }
    apply(&mut people, part(&[1, 2, 5], true));
    apply(&mut people, PeopleCommand::Erase { person: BuyerId(3) });
    assert_eq!(due(&people), [4]);
    let letter = people.letter(LETTER).expect("it is kept");
    assert_eq!((letter.people, letter.missed), (4, 2));

    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    assert!(people.apply(Timestamp(9_000), NEWEST, &nothing).is_ok());
    assert!(people.letter(LETTER).is_none());
    assert_eq!(indexed_records(&people, "announcements"), 0);
}

#[test]
fn a_letter_that_is_too_large_changes_nothing() {
    let mut people = People::default();
    let persons: Vec<u128> = (0..=PERSONS_PER_COMMAND_MAX as u128).collect();
    let refused = people.apply(NOW, NEWEST, &part(&persons, true));
    assert_eq!(refused, Err(PeopleRejection::TooLarge));
    assert!(people.letters().next().is_none());
}
