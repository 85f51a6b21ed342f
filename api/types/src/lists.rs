//! Requests and responses for reports on attendees, orders and sales.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = ListColumn)]
pub struct Column {
    /// For programs. Those of questions are the ids of the questions.
    pub id: String,
    /// For people, in the language of the request.
    pub name: String,
    /// `text`, `number`, `amount` (as in `68.50`), `time` (as in `2027-03-05 19:30:00`, at the place of the event) or `day`.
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
#[into_params(parameter_in = Query)]
pub struct ListQuery {
    /// ids of 1 to 60 of your events, separated by commas
    #[param(
        pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(,[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}){0,59}$"
    )]
    pub events: String,
    /// first day of the orders, at the place of the event
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// last day of the orders
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// name of a category of the hall, or of a section of an event without a hall plan
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// name of a part of the hall
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub block: Option<String>,
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// of orders: paid and refunded ones unless given; `open` ones are reserved or being paid
    #[param(pattern = "^(paid|refunded|open)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    /// of attendees: whether their ticket was used
    #[param(pattern = "^(yes|no)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub checked_in: Option<String>,
    /// beginnings of words in names and e-mail addresses, or the number of an order
    #[param(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// of attendees: by seat, or by last name
    #[param(pattern = "^(seat|name)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
    /// leaves out the e-mail addresses
    #[serde(skip_serializing_if = "Option::is_none")]
    pub without_email: Option<bool>,
    /// json, or a spreadsheet: xlsx, or CSV for programs in English (en) or German (de)
    #[param(pattern = "^(json|xlsx|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// of the columns' names
    #[param(pattern = "^(en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// most lines in JSON, 50 unless given. Answers with more than 100 lines stand in the audit log, as all files do
    #[param(minimum = 0, maximum = 10000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ListView {
    pub columns: Vec<Column>,
    /// A cell for each column: a number for `number`, and a text otherwise. Cells without content are empty texts.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub lines: Vec<Vec<Value>>,
    /// The same for all lines, also for those that are not in the answer; one for each currency.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub sums: Vec<Vec<Value>>,
    /// Number of all lines.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub count: u64,
}
