//! Letters in answers.

use axum::Json;
use catalogue::text;
use http::StatusCode;
use ledger::{EventId, Timestamp};
use people::{Letter, LetterId};
use serde::Serialize;
use utoipa::ToSchema;

use super::content::Content;
use super::written::Written;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::Language;

#[derive(Serialize, ToSchema)]
pub struct LetterView {
    /// Null if the letter was only checked.
    letter_id: Option<String>,
    /// Ids of the events.
    events: Vec<String>,
    block: Option<String>,
    category: Option<String>,
    ticket_type: Option<String>,
    subject: String,
    text: String,
    /// When it was written; null if it was only checked.
    at: Option<String>,
    /// Recipients, each with one address.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    people: u32,
    /// Recipients whose mail the mail server has accepted.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    sent: u32,
    /// Recipients who cannot be reached.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    missed: u32,
    /// The complete mail as plain text, for recipients of each language.
    mails: Vec<WrittenView>,
}

#[derive(Serialize, ToSchema)]
pub struct WrittenView {
    language: Language,
    text: String,
}

/// A stored letter without its recipients.
pub struct Known {
    pub events: Vec<EventId>,
    pub content: bytes::Bytes,
    pub at: Timestamp,
    pub is_complete: bool,
    pub people: u32,
    pub missed: u32,
    pub due: u32,
}

impl Known {
    pub fn of(letter: &Letter) -> Self {
        Self {
            events: letter.events.clone(),
            content: letter.content.clone(),
            at: letter.at,
            is_complete: letter.is_complete,
            people: letter.people,
            missed: letter.missed,
            due: letter.due.len() as u32,
        }
    }

    pub fn view(&self, state: &AppState, id: LetterId, content: Content) -> LetterView {
        LetterView {
            sent: self.people.saturating_sub(self.missed + self.due),
            missed: self.missed,
            ..LetterView::new(state, &self.events, content, self.people).written(id, self.at)
        }
    }

    /// The answer to a repeated request.
    pub fn repeated(
        &self,
        state: &AppState,
        id: LetterId,
        events: &[EventId],
        content: &Content,
    ) -> Result<(StatusCode, Json<LetterView>), Problem> {
        let known = Content::open(state, &self.content);
        match known.filter(|known| known == content && self.events == events) {
            Some(known) => Ok((StatusCode::ACCEPTED, Json(self.view(state, id, known)))),
            None => {
                let detail = "another letter was sent with this key";
                Err(Problem::new(Code::IDEMPOTENCY_KEY_REUSED, detail))
            }
        }
    }
}

impl LetterView {
    pub fn new(state: &AppState, events: &[EventId], content: Content, people: u32) -> Self {
        let record = events.first().and_then(|event| state.backend.event(*event));
        let mails = Language::ALL.into_iter().map(|language| WrittenView {
            language,
            text: Written::new(state, record.as_deref(), content.clone(), language).plain(),
        });
        Self {
            letter_id: None,
            events: events.iter().map(|event| text::id(event.0)).collect(),
            mails: mails.collect(),
            block: content.block,
            category: content.category,
            ticket_type: content.ticket_type,
            subject: content.subject,
            text: content.text,
            at: None,
            people,
            sent: 0,
            missed: 0,
        }
    }

    /// The same after it was written.
    pub fn written(self, id: LetterId, at: Timestamp) -> Self {
        Self {
            letter_id: Some(text::id(id.0)),
            at: Some(text::time(at)),
            ..self
        }
    }
}
