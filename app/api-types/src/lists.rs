//! Requests and responses for reports on attendees, orders and sales.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = ListColumn)]
pub struct Column {
    /// Machine-readable id. The column of a question has the question's id.
    pub id: String,
    /// Display name, in the language of the request.
    pub name: String,
    /// `text`, `number`, `amount` (such as `68.50`), `time` (such as `2027-03-05 19:30:00`, in the venue's time zone)
    /// or `day`.
    pub kind: Cow<'static, str>,
    #[serde(skip)]
    pub letters: usize,
}

impl Column {
    pub fn new(id: &str, name: &str, kind: &'static str, letters: usize) -> Self {
        Self {
            id: id.to_owned(),
            name: name.to_owned(),
            kind: kind.into(),
            letters,
        }
    }

    pub fn text(id: &str, name: &str, letters: usize) -> Self {
        Self::new(id, name, "text", letters)
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    /// Ids of 1 to 60 of your events, separated by commas.
    #[param(pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(,[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}){0,59}$")]
    pub events: String,
    /// First order date, in the venue's time zone.
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Last order date.
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Name of a category of the hall, of an area, or of a section of an event without a hall plan. The attendee list
    /// has extras only if this or `block` names them.
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Name of a part of the hall.
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub block: Option<String>,
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// Name of a day of each event: only tickets that admit on it, including passes and tickets without days.
    /// `checked_in` and `came_at` of a pass then refer to that day. An extra counts if it names the day, or if it has
    /// no days and `category` names it.
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// For orders. The default is paid and refunded ones; `open` ones are reserved or being paid.
    #[param(pattern = "^(paid|refunded|open)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    /// For attendees: whether their ticket was used.
    #[param(pattern = "^(yes|no)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub checked_in: Option<String>,
    /// Parts of names and email addresses, or an order number. Accents are optional.
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Sort order of attendees: by seat, or by last name.
    #[param(pattern = "^(seat|name)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
    /// Omits the email addresses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub without_email: Option<bool>,
    /// `json`, `xlsx`, or CSV for spreadsheet programs in English (`en`) or German (`de`).
    #[param(pattern = "^(json|xlsx|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// Language of the column names.
    #[param(pattern = "^(en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Maximum number of lines in JSON; 50 by default. Answers with more than 100 lines are recorded in the audit log,
    /// as are all files.
    #[param(minimum = 0, maximum = 10000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ListView {
    pub columns: Vec<Column>,
    /// A cell for each column: a number for `number`, and a string otherwise. Empty cells are empty strings.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub lines: Vec<Vec<Value>>,
    /// Totals over all lines, including those that are not in the answer; one for each currency.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub sums: Vec<Vec<Value>>,
    /// Number of all lines.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub count: u64,
}
