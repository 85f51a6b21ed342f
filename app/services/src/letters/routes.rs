//! `/api/v1/organizer/letters`: writing to the people who have tickets, and how far a letter is.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::letters::{LetterList, LettersQuery, NewLetter};
use api_types::problem::{Code, Problem};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::{BuyerId, EventId};
use people::limits::PERSONS_PER_COMMAND_MAX;
use people::{LetterId, LetterPart, PeopleCommand};

use super::content::Content;
use super::view::Known;
use crate::Context;
use crate::auth::Caller;
use crate::lists::access::events_to_read;
use crate::lists::query::parse_events;

/// A text of 10,000 letters, each of which takes up to 12 bytes.
pub const REQUEST_BYTES_MAX: usize = 160 << 10;

/// Letters about an event that the cluster keeps.
const PER_EVENT_MAX: usize = 100;

/// How long a letter is kept.
const KEPT_MS: u64 = 366 * 24 * 3_600_000;

/// The letters to people with tickets for an event, and how far they are.
pub async fn list(
    context: &Context,
    caller: Caller,
    query: LettersQuery,
) -> Result<LetterList, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
    let event = text::parse_event(&query.event_id).ok_or_else(unknown)?;
    events_to_read(context, &caller, &[event]).await?;
    context
        .backend
        .catch_up(SYSTEM, context.config.limits.deadline)
        .await?;
    let mut known = read_people(&*context.backend, |people, _| {
        let letters = people
            .letters()
            .filter(|(_, letter)| letter.events.contains(&event));
        let letters = letters.filter(|(_, letter)| letter.is_complete);
        letters
            .map(|(id, letter)| (id, Known::of(letter)))
            .collect::<Vec<_>>()
    });
    known.sort_by_key(|(id, known)| (std::cmp::Reverse(known.at), *id));
    let letters = known.into_iter().map(|(id, known)| {
        let content = Content::open(context, &known.content).unwrap_or_default();
        known.view(context, id, content)
    });
    Ok(LetterList {
        letters: letters.collect(),
    })
}

pub fn read_new_letter(new_letter: NewLetter) -> Result<(Vec<EventId>, Content), Problem> {
    let events = parse_events(new_letter.events.iter().map(String::as_str));
    let content = Content {
        subject: new_letter.subject,
        text: new_letter.text,
        block: new_letter.block,
        category: new_letter.category,
        ticket_type: new_letter.ticket_type,
    };
    let events = events.map_err(|detail| Problem::field("events", detail))?;
    Ok((events, content.check()?))
}

impl Context {
    pub fn letter(&self, id: LetterId) -> Option<Known> {
        read_people(&*self.backend, |people, _| people.letter(id).map(Known::of))
    }

    /// # Errors
    /// Nobody would get the letter, or there are too many.
    pub fn check_letter(
        &self,
        events: &[EventId],
        people: &BTreeSet<BuyerId>,
    ) -> Result<(), Problem> {
        if !self.config.shop.sends_mail {
            let detail = "this cluster sends no mails ([mail] in the settings of its nodes)";
            return Err(Problem::new(Code::MAIL_UNAVAILABLE, detail));
        }
        if people.is_empty() {
            return Err(Problem::new(
                Code::NO_RECIPIENTS,
                "nobody has such a ticket",
            ));
        }
        let most = read_people(&*self.backend, |people, _| {
            let count = |event: &EventId| {
                let letters = people.letters();
                letters
                    .filter(|(_, letter)| letter.events.contains(event))
                    .count()
            };
            events.iter().map(count).max()
        });
        match most.unwrap_or(0) < PER_EVENT_MAX {
            true => Ok(()),
            false => {
                let detail = format!("at most {PER_EVENT_MAX} letters a year about an event");
                Err(Problem::new(Code::LETTERS_MAX, detail))
            }
        }
    }

    pub async fn write_letter(
        &self,
        letter: LetterId,
        records: &[Arc<EventRecord>],
        content: &Content,
        people: &BTreeSet<BuyerId>,
    ) -> Result<(), Problem> {
        let people: Vec<BuyerId> = people.iter().copied().collect();
        let content = content.seal(self);
        let until = self.backend.now().plus_ms(KEPT_MS);
        let mut parts = people.chunks(PERSONS_PER_COMMAND_MAX).peekable();
        while let Some(persons) = parts.next() {
            let part = LetterPart {
                letter,
                events: records.iter().map(|record| record.plan.event).collect(),
                content: content.clone(),
                persons: persons.to_vec(),
                is_last: parts.peek().is_none(),
                until,
            };
            self.propose_people(PeopleCommand::WriteLetter(part))
                .await?;
        }
        Ok(())
    }
}
