//! Announcements in responses.

use api_types::letters::{LetterView, WrittenView};
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::text;
use ledger::{EventId, Timestamp};
use locale::Language;
use people::{Letter, LetterId};

use super::content::Content;
use super::written::Written;

/// A stored letter without its recipients.
pub struct StoredLetter {
    pub events: Vec<EventId>,
    pub content: bytes::Bytes,
    pub at: Timestamp,
    pub is_complete: bool,
    pub people: u32,
    pub missed: u32,
    pub due: u32,
}

impl StoredLetter {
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

    pub async fn view(&self, context: &Context, id: LetterId, content: Content) -> Result<LetterView, Problem> {
        let view = letter_view(context, &self.events, content, self.people).await?;
        Ok(LetterView {
            sent: self.people.saturating_sub(self.missed + self.due),
            missed: self.missed,
            ..view.written(id, self.at)
        })
    }

    /// The answer to a repeated request.
    pub async fn repeated(
        &self,
        context: &Context,
        id: LetterId,
        events: &[EventId],
        content: &Content,
    ) -> Result<LetterView, Problem> {
        let known = Content::open(context, &self.content);
        match known.filter(|known| known == content && self.events == events) {
            Some(known) => self.view(context, id, known).await,
            None => {
                let detail = "another letter was sent with this key";
                Err(Problem::new(Code::IDEMPOTENCY_KEY_REUSED, detail))
            }
        }
    }
}

pub async fn letter_view(
    context: &Context,
    events: &[EventId],
    content: Content,
    people: u32,
) -> Result<LetterView, Problem> {
    let record = match events.first() {
        Some(event) => context.any_record(*event).await?,
        None => None,
    };
    let mails = Language::COMPATIBLE.into_iter().map(|language| WrittenView {
        language,
        text: Written::new(context, record.as_deref(), content.clone(), language).plain(),
    });
    Ok(LetterView {
        letter_id: None,
        events: events.iter().map(|event| text::id(event.0)).collect(),
        mails: mails.collect(),
        block: content.block,
        category: content.category,
        ticket_type: content.ticket_type,
        day: content.day,
        subject: content.subject,
        text: content.text,
        at: None,
        people,
        sent: 0,
        missed: 0,
    })
}
