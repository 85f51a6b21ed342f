//! Sending, previewing and listing announcements.

use std::collections::BTreeSet;

use api_types::letters::{LetterList, LetterView, LettersQuery, NewLetter};
use api_types::problem::{Code, Problem};
use base::auth::AuditContext;
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::{BuyerId, EventId};
use people::limits::PERSONS_PER_COMMAND_MAX;
use people::{HouseId, LetterId, LetterPart, PeopleCommand};

use super::content::Content;
use super::recipients::recipients;
use super::view::{StoredLetter, letter_view};
use crate::lists::access::{events_to_read, record_access};
use crate::lists::query::parse_events;

/// A text of 10,000 characters, each of which takes up to 12 bytes.
pub const REQUEST_BYTES_MAX: usize = 160 << 10;

/// Announcements per event that the cluster keeps.
const PER_EVENT_MAX: usize = 100;

/// Retention of an announcement.
const KEPT_MS: u64 = 366 * 24 * 3_600_000;

/// The announcements of an event with their delivery progress, newest first.
pub async fn list(context: &Context, caller: Caller, query: LettersQuery) -> Result<LetterList, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
    let event = text::parse_event(&query.event_id).ok_or_else(unknown)?;
    events_to_read(context, &caller, &[event]).await?;
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let mut known = read_people(&*context.backend, |people, _| {
        let letters = people.letters().filter(|(_, letter)| letter.events.contains(&event));
        let letters = letters.filter(|(_, letter)| letter.is_complete);
        letters
            .map(|(id, letter)| (id, StoredLetter::of(letter)))
            .collect::<Vec<_>>()
    });
    known.sort_by_key(|(id, known)| (std::cmp::Reverse(known.at), *id));
    let mut letters = Vec::with_capacity(known.len());
    for (id, known) in known {
        let content = Content::open(context, &known.content).unwrap_or_default();
        letters.push(known.view(context, id, content).await?);
    }
    Ok(LetterList { letters })
}

/// Sends an announcement to the holders of valid tickets. A repeated `key` returns the stored announcement.
///
/// A preview returns the email and the number of recipients, and stores nothing.
pub async fn create(
    context: &Context,
    caller: &Caller,
    audit: &AuditContext,
    key: Option<String>,
    request: NewLetter,
    is_preview: bool,
) -> Result<LetterView, Problem> {
    let (events, content) = parse_request(request)?;
    let records = events_to_read(context, caller, &events).await?;
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let id = LetterId(match key {
        Some(key) if !is_preview => id_of_key("usher letter 1", caller.person.0, &key),
        _ => context.random_id(),
    });
    if let Some(known) = stored(context, id).filter(|known| known.is_complete) {
        return known.repeated(context, id, &events, &content).await;
    }
    let chosen = content.chosen();
    chosen.check_day(&records)?;
    let people = Box::pin(recipients(context, &events, &chosen)).await?;
    if is_preview {
        let view = letter_view(context, &events, content, people.len() as u32).await?;
        return Ok(view);
    }
    check_sendable(context, &events, &people)?;
    let what = format!("to {} people:", people.len());
    record_access(context, audit, "letter.send", &what, &records).await?;
    let letter = LetterPart {
        letter: id,
        events: records.iter().map(|record| record.plan.event).collect(),
        content: content.seal(context),
        persons: people.iter().copied().collect(),
        is_last: true,
        until: context.backend.now().plus_ms(KEPT_MS),
    };
    let house = records.first().map(|record| HouseId(record.organizer));
    store(context, house, letter).await?;
    let view = letter_view(context, &events, content, people.len() as u32).await?;
    Ok(view.written(id, context.backend.now()))
}

fn parse_request(new_letter: NewLetter) -> Result<(Vec<EventId>, Content), Problem> {
    let events = parse_events(new_letter.events.iter().map(String::as_str));
    let content = Content {
        subject: new_letter.subject,
        text: new_letter.text,
        block: new_letter.block,
        category: new_letter.category,
        ticket_type: new_letter.ticket_type,
        day: new_letter.day,
    };
    let events = events.map_err(|detail| Problem::field("events", detail))?;
    Ok((events, content.check()?))
}

fn stored(context: &Context, id: LetterId) -> Option<StoredLetter> {
    read_people(&*context.backend, |people, _| people.letter(id).map(StoredLetter::of))
}

/// # Errors
/// The cluster sends no emails, there are no recipients, or an event has reached its limit.
fn check_sendable(context: &Context, events: &[EventId], people: &BTreeSet<BuyerId>) -> Result<(), Problem> {
    if !context.config.shop.sends_mail {
        let detail = "this cluster sends no mails ([mail] in the settings of its nodes)";
        return Err(Problem::new(Code::MAIL_UNAVAILABLE, detail));
    }
    if people.is_empty() {
        return Err(Problem::new(Code::NO_RECIPIENTS, "nobody has such a ticket"));
    }
    check_limit(context, events, 0)
}

/// Checks that each of the events may have another announcement. `others` is the number of further emails that count as
/// announcements.
pub(crate) fn check_limit(context: &Context, events: &[EventId], others: usize) -> Result<(), Problem> {
    let most = read_people(&*context.backend, |people, _| {
        let count = |event: &EventId| {
            let letters = people.letters();
            letters.filter(|(_, letter)| letter.events.contains(event)).count()
        };
        events.iter().map(count).max()
    });
    if most.unwrap_or(0) + others < PER_EVENT_MAX {
        Ok(())
    } else {
        let detail = format!("at most {PER_EVENT_MAX} letters a year about an event");
        Err(Problem::new(Code::LETTERS_MAX, detail))
    }
}

/// Stores a letter with all its recipients, in as many commands as they need.
pub(super) async fn store(context: &Context, house: Option<HouseId>, mut letter: LetterPart) -> Result<(), Problem> {
    let mut rest = std::mem::take(&mut letter.persons);
    loop {
        let count = rest.len().min(PERSONS_PER_COMMAND_MAX);
        let part = LetterPart {
            persons: rest.drain(..count).collect(),
            is_last: rest.is_empty(),
            ..letter.clone()
        };
        let written = context.propose_for(house, None, PeopleCommand::WriteLetter(part));
        let refused = |why| rejections::people(why, context.backend.now());
        written.await?.map_err(refused)?;
        if rest.is_empty() {
            return Ok(());
        }
    }
}
