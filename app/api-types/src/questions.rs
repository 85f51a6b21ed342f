//! Questions for ticket holders.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// A question for each ticket, or for the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// Answers refer to it. Absent in a new question; it stays when the text is corrected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^[0-9a-f]{8}$")]
    pub id: Option<String>,
    /// `name` (of the attendee; at most one such question), `text`, `choice`, `consent` or `date` (answered as
    /// YYYY-MM-DD).
    #[schema(pattern = "^(name|text|choice|consent|date)$")]
    pub kind: String,
    /// May be empty for `name`.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub text: String,
    /// The answers of a `choice`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 50)]
    pub options: Vec<String>,
    /// Whether the order can be paid without an answer.
    #[serde(default)]
    pub optional: bool,
    /// Whether the buyer answers once for the order. Not for `name`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub per_order: bool,
    /// Names of the areas for which it is asked. By default it is asked for all admissions, and for no extra.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 200)]
    pub areas: Vec<String>,
    /// Names of the ticket types for which it is asked; by default all. Extras have no type, and depend on `areas`
    /// alone.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub ticket_types: Vec<String>,
}

impl Question {
    /// Whether it is asked for a place in this area, or outside of areas.
    pub fn concerns(&self, area: Option<&str>, is_extra: bool) -> bool {
        match &self.areas[..] {
            [] => !is_extra,
            areas => areas.iter().any(|it| area == Some(it)),
        }
    }

    /// Whether it is asked for a place of this ticket type, if it [concerns](Self::concerns) the place's area.
    pub fn concerns_type(&self, ticket_type: Option<&str>, is_extra: bool) -> bool {
        let types = &self.ticket_types;
        is_extra || types.is_empty() || types.iter().any(|it| ticket_type == Some(it))
    }
}
