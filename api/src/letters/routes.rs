//! `/api/v1/organizer/letters`: writing to the people who have tickets, and how far a letter is.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use http::StatusCode;
use ledger::{BuyerId, EventId};
use people::limits::PERSONS_PER_COMMAND_MAX;
use people::{LetterId, LetterPart, PeopleCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::content::Content;
use super::recipients::recipients;
use super::view::{Known, LetterView};
use crate::auth::{AuditContext, Caller};
use crate::extract::{IdempotencyKey, Json, Query, id_of_key};
use crate::lists::access::{events_to_read, note};
use crate::lists::query::parse_events;
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// A text of 10,000 letters, each of which takes up to 12 bytes.
const REQUEST_BYTES_MAX: usize = 160 << 10;
/// Letters about an event that the cluster keeps.
const PER_EVENT_MAX: usize = 100;
/// How long a letter is kept.
const KEPT_MS: u64 = 366 * 24 * 3_600_000;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewLetter {
    /// Ids of your events. Somebody who has tickets for several of them gets one mail.
    #[schema(min_items = 1, max_items = 60)]
    events: Vec<String>,
    /// Only people with tickets for this part of the hall.
    #[schema(max_length = 200)]
    block: Option<String>,
    /// Only people with tickets of this price category.
    #[schema(max_length = 200)]
    category: Option<String>,
    /// Only people with tickets of this type.
    #[schema(max_length = 200)]
    ticket_type: Option<String>,
    #[schema(min_length = 1, max_length = 200)]
    subject: String,
    /// Plain text. Empty lines begin paragraphs, and addresses of web pages become links.
    #[schema(min_length = 1, max_length = 10000)]
    text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewLetterQuery {
    #[serde(default)]
    check: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LettersQuery {
    event_id: String,
}

#[derive(Serialize, ToSchema)]
pub struct LetterList {
    /// The newest first.
    letters: Vec<LetterView>,
}

/// Writes to everybody who has a valid ticket. Each address gets one mail, in the order in which the mail server accepts them.
#[utoipa::path(post, path = "/api/v1/organizer/letters", tag = "lists", request_body = NewLetter,
    params(("check" = Option<bool>, Query, description = "sends nothing, and answers with the mail and the number of recipients")),
    responses((status = 200, description = "The letter was only checked", body = LetterView), (status = 202, body = LetterView),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Query(NewLetterQuery { check }): Query<NewLetterQuery>,
    Json(request): Json<NewLetter, REQUEST_BYTES_MAX>,
) -> Result<(StatusCode, axum::Json<LetterView>), Problem> {
    let (events, content) = request.read()?;
    let records = events_to_read(&state, &caller, &events).await?;
    state
        .backend
        .catch_up(SYSTEM, state.config.limits.deadline)
        .await?;
    let id = LetterId(match key {
        Some(key) if !check => id_of_key("usher letter 1", caller.person.0, &key),
        _ => state.random_id(),
    });
    if let Some(known) = state.letter(id).filter(|known| known.is_complete) {
        return known.repeated(&state, id, &events, &content);
    }
    let (reader, chosen, of) = (state.clone(), content.chosen(), records.clone());
    let find = move || recipients(&reader, &of, &chosen);
    let people = state.calculations.run(None, find).await??;
    if check {
        let view = LetterView::new(&state, &events, content, people.len() as u32);
        return Ok((StatusCode::OK, axum::Json(view)));
    }
    state.check_letter(&events, &people)?;
    let what = format!("to {} people:", people.len());
    note(&state, &audit, ("letter.send", &what), &records).await?;
    state.write_letter(id, &records, &content, &people).await?;
    let view = LetterView::new(&state, &events, content, people.len() as u32);
    let view = view.written(id, state.backend.now());
    Ok((StatusCode::ACCEPTED, axum::Json(view)))
}

/// The letters to people with tickets for an event, and how far they are.
#[utoipa::path(get, path = "/api/v1/organizer/letters", tag = "lists", params(("event_id" = String, Query)),
    responses((status = 200, body = LetterList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<LettersQuery>,
) -> Result<axum::Json<LetterList>, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
    let event = text::parse_event(&query.event_id).ok_or_else(unknown)?;
    events_to_read(&state, &caller, &[event]).await?;
    state
        .backend
        .catch_up(SYSTEM, state.config.limits.deadline)
        .await?;
    let mut known = read_people(&*state.backend, |people, _| {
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
        let content = Content::open(&state, &known.content).unwrap_or_default();
        known.view(&state, id, content)
    });
    Ok(axum::Json(LetterList {
        letters: letters.collect(),
    }))
}

impl NewLetter {
    fn read(self) -> Result<(Vec<EventId>, Content), Problem> {
        let events = parse_events(self.events.iter().map(String::as_str));
        let content = Content {
            subject: self.subject,
            text: self.text,
            block: self.block,
            category: self.category,
            ticket_type: self.ticket_type,
        };
        let events = events.map_err(|detail| Problem::field("events", detail))?;
        Ok((events, content.check()?))
    }
}

impl AppState {
    fn letter(&self, id: LetterId) -> Option<Known> {
        read_people(&*self.backend, |people, _| people.letter(id).map(Known::of))
    }

    /// # Errors
    /// Nobody would get the letter, or there are too many.
    fn check_letter(&self, events: &[EventId], people: &BTreeSet<BuyerId>) -> Result<(), Problem> {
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

    async fn write_letter(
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
