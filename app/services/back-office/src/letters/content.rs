//! Subject, body and audience of an announcement, stored encrypted like all emails.

use api_types::problem::Problem;
use base::Context;
use base::text_fields::{is_line, lines};
use bytes::Bytes;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

use crate::lists::query::Chosen;

const SUBJECT_CHARS_MAX: usize = 200;

const TEXT_CHARS_MAX: usize = 10_000;

/// Without `Debug`, so that it does not get into logs.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Content {
    pub subject: String,
    /// Lines end with `\n`.
    pub text: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub block: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

impl Content {
    /// # Errors
    /// `FIELD_INVALID` for a subject or a text that cannot be sent.
    pub fn check(mut self) -> Result<Self, Problem> {
        self.subject = self.subject.trim().to_owned();
        if self.subject.is_empty() || !is_line(&self.subject, SUBJECT_CHARS_MAX) {
            let detail = format!("1 to {SUBJECT_CHARS_MAX} characters in one line");
            return Err(Problem::field("subject", detail));
        }
        let text = lines(&self.text, TEXT_CHARS_MAX).filter(|text| charts::is_visible(text));
        self.text = text.ok_or_else(|| {
            let detail = format!("1 to {TEXT_CHARS_MAX} characters");
            Problem::field("text", detail)
        })?;
        for part in [
            &mut self.block,
            &mut self.category,
            &mut self.ticket_type,
            &mut self.day,
        ] {
            *part = part.take().filter(|name| !name.is_empty());
        }
        Ok(self)
    }

    pub fn chosen(&self) -> Chosen {
        Chosen {
            category: self.category.clone(),
            block: self.block.clone(),
            ticket_type: self.ticket_type.clone(),
            day: self.day.clone(),
            has_come: None,
        }
    }

    pub fn seal(&self, context: &Context) -> Bytes {
        let plain = serde_json::to_vec(self).expect("texts can be written as JSON");
        let secrets = &context.config.people;
        secrets.seal(Purpose::Letter, context.random_bytes(), &plain)
    }

    /// `None` if the letter was damaged, or encrypted with the secret of another cluster.
    pub fn open(context: &Context, sealed: &[u8]) -> Option<Self> {
        let plain = context.config.people.open(Purpose::Letter, sealed)?;
        serde_json::from_slice(&plain).ok()
    }
}
