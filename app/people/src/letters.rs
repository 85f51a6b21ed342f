//! Letters: one text of an organizer for many people, sent to each of them once.
//!
//! A letter comes with its recipients, who can be too many for one command. It is sent when the last part of them is
//! there, and a repeated command adds nobody to it then.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};

use crate::command::MISSED_COUNTED_VERSION;
use crate::limits::{EVENTS_PER_LETTER_MAX, LETTER_BYTES_MAX, PERSONS_PER_COMMAND_MAX};
use crate::owners::Record;
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LetterId(pub u128);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Letter {
    /// To whose ticket holders an announcement goes. Empty for the reminder of an event, whose content names it.
    pub events: Vec<EventId>,
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
    pub at: Timestamp,
    /// When the store forgets the letter, with the mails that were not sent by then.
    pub until: Timestamp,
    /// Whether all recipients are known. Nothing is sent before.
    pub is_complete: bool,
    pub people: u32,
    /// People who could not be reached, or have deleted their account before it was their turn.
    pub missed: u32,
    /// Recipients whose mail was not sent yet.
    pub due: BTreeSet<BuyerId>,
}

impl Letter {
    pub fn is_reminder(&self) -> bool {
        self.events.is_empty()
    }
}

/// A part of a letter's recipients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LetterPart {
    pub letter: LetterId,
    pub events: Vec<EventId>,
    /// That of the first part stays.
    pub content: Bytes,
    pub persons: Vec<BuyerId>,
    pub is_last: bool,
    /// See [`Letter::until`].
    pub until: Timestamp,
}

/// What became of the mail to one recipient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LetterResult {
    pub letter: LetterId,
    pub person: BuyerId,
    /// `false`: it can never be delivered.
    pub is_sent: bool,
}

impl People {
    pub fn letter(&self, letter: LetterId) -> Option<&Letter> {
        self.letters.get(&letter)
    }

    pub fn letters(&self) -> impl Iterator<Item = (LetterId, &Letter)> {
        self.letters.iter().map(|(id, letter)| (*id, letter))
    }

    pub(crate) fn unsent_letters(&self) -> impl Iterator<Item = (LetterId, &Letter)> {
        let unsent = self.letters_unsent.iter();
        unsent.filter_map(|id| Some((*id, self.letters.get(id)?)))
    }

    /// Recipients of all letters whose mail was not sent yet.
    pub(crate) fn letter_mails_waiting(&self) -> usize {
        let unsent = self.unsent_letters();
        unsent.map(|(_, letter)| letter.due.len()).sum()
    }

    /// Letters and recipients whose mail is to be sent.
    pub fn letters_due(&self) -> impl Iterator<Item = (LetterId, BuyerId)> {
        self.letter_queues(|_| true).flatten()
    }

    /// The same of some letters, for each house and for the letters without one.
    pub fn letter_queues(
        &self,
        is_wanted: fn(&Letter) -> bool,
    ) -> impl Iterator<Item = impl Iterator<Item = (LetterId, BuyerId)>> {
        let mut by_house: BTreeMap<_, Vec<_>> = BTreeMap::new();
        let unsent = self.unsent_letters();
        for (id, letter) in unsent.filter(|(_, it)| it.is_complete && is_wanted(it)) {
            let house = self.owners.house(Record::letter(id));
            let due = letter.due.iter().map(move |person| (id, *person));
            by_house.entry(house).or_default().push(due);
        }
        by_house.into_values().map(|due| due.into_iter().flatten())
    }

    pub(crate) fn write_letter(&mut self, version: u16, part: &LetterPart) -> PeopleOutcome {
        let known = self.letters.get(&part.letter);
        if known.is_some_and(|letter| letter.is_complete) || part.until <= self.now {
            return Ok(PeopleAcceptance::LetterWritten);
        }
        if part.content.len() > LETTER_BYTES_MAX
            || part.persons.len() > PERSONS_PER_COMMAND_MAX
            || part.events.len() > EVENTS_PER_LETTER_MAX
        {
            return Err(PeopleRejection::TooLarge);
        }
        let waiting = self.letter_mails_waiting();
        let is_over = known.is_none() && self.letters.len() >= self.limits.letters;
        if is_over || waiting + part.persons.len() > self.limits.letters_waiting {
            return Err(PeopleRejection::Full);
        }
        let mut letter = self.remove_letter(part.letter).unwrap_or_else(|| Letter {
            events: part.events.clone(),
            content: part.content.clone(),
            at: self.now,
            until: part.until,
            is_complete: false,
            people: 0,
            missed: 0,
            due: BTreeSet::new(),
        });
        letter.due.extend(&part.persons);
        letter.people = u32::try_from(letter.due.len()).unwrap_or(u32::MAX);
        if version >= MISSED_COUNTED_VERSION {
            letter.people = letter.people.saturating_add(letter.missed);
        }
        letter.is_complete = part.is_last;
        self.insert_letter(part.letter, letter);
        Ok(PeopleAcceptance::LetterWritten)
    }

    pub(crate) fn finish_letters(&mut self, results: &[LetterResult]) -> PeopleOutcome {
        for result in results {
            self.finish_letter(*result);
        }
        Ok(PeopleAcceptance::LettersFinished)
    }

    fn finish_letter(&mut self, result: LetterResult) {
        let Some(letter) = self.letters.get_mut(&result.letter) else {
            return;
        };
        if letter.due.remove(&result.person) && !result.is_sent {
            letter.missed = letter.missed.saturating_add(1);
        }
        if letter.due.is_empty() {
            self.letters_unsent.remove(&result.letter);
        }
    }

    pub(crate) fn insert_letter(&mut self, id: LetterId, letter: Letter) {
        if !letter.due.is_empty() {
            self.letters_unsent.insert(id);
        }
        self.letters_by_end.insert((letter.until, id));
        self.letters.insert(id, letter);
    }

    pub(crate) fn remove_letter(&mut self, id: LetterId) -> Option<Letter> {
        let letter = self.letters.remove(&id)?;
        self.letters_by_end.remove(&(letter.until, id));
        self.letters_unsent.remove(&id);
        self.owners.note_removal(Record::letter(id));
        self.owners.note_removal(Record::letter_mails(id));
        Some(letter)
    }

    /// Writes no more to a person.
    pub(crate) fn forget_letters_to(&mut self, person: BuyerId) {
        for letter in self.letters_unsent.clone() {
            self.finish_letter(LetterResult {
                letter,
                person,
                is_sent: false,
            });
        }
    }
}
