//! Requests and responses for announcements to ticket holders.

use catalogue::text;
use ledger::Timestamp;
use locale::Language;
use people::LetterId;
use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewLetter {
    /// Ids of your events. A holder of tickets for several of them gets one email.
    #[schema(min_items = 1, max_items = 60)]
    pub events: Vec<String>,
    /// Only holders of tickets for this part of the hall.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub block: Option<String>,
    /// Only holders of tickets of this price category.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Only holders of tickets of this type.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// Only holders of tickets that admit on the day with this name, which each event must have. Passes and tickets
    /// without days count.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    #[schema(min_length = 1, max_length = 200)]
    pub subject: String,
    /// Plain text. Empty lines separate paragraphs, and URLs become links.
    #[schema(min_length = 1, max_length = 10000)]
    pub text: String,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct NewLetterQuery {
    /// Dry run: sends nothing, and returns the email and the number of recipients.
    #[serde(default)]
    pub check: bool,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct LettersQuery {
    pub event_id: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LetterList {
    /// Newest first.
    pub letters: Vec<LetterView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LetterView {
    /// Null for a dry run.
    pub letter_id: Option<String>,
    /// Ids of the events.
    pub events: Vec<String>,
    pub block: Option<String>,
    pub category: Option<String>,
    pub ticket_type: Option<String>,
    /// Absent unless it is limited to a day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    pub subject: String,
    pub text: String,
    /// When it was created; null for a dry run.
    pub at: Option<String>,
    /// Recipients, each with one address.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people: u32,
    /// Recipients whose email the mail server has accepted.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub sent: u32,
    /// Recipients who cannot be reached.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub missed: u32,
    /// The complete email as plain text, in English and in German.
    pub mails: Vec<WrittenView>,
}

impl LetterView {
    /// The same after it was written.
    pub fn written(self, id: LetterId, at: Timestamp) -> Self {
        Self {
            letter_id: Some(text::id(id.0)),
            at: Some(text::time(at)),
            ..self
        }
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct WrittenView {
    pub language: Language,
    pub text: String,
}
