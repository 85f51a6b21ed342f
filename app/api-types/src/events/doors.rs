//! Rules of an event's doors.

use catalogue::text;
use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DoorRules {
    /// For example `Door 2`.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// Names of sections, or of blocks of the hall plan. Empty: all.
    #[serde(default)]
    pub sections: Vec<String>,
    /// When this door opens, RFC 3339. By default at the event's `doors_at`, or else 24 hours before its start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub from: Option<String>,
    /// When this door closes, RFC 3339. By default never.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub until: Option<String>,
    /// Only in requests: whether the door also refuses the sections that no rule names. By default a new or changed
    /// rule does, and an unchanged one keeps its effect. Answers list these doors in `exclusive_doors`.
    // Released relays refuse unknown members of a rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exclusive: Option<bool>,
}

impl DoorRules {
    pub fn of(rules: &catalogue::DoorRules) -> Self {
        Self {
            name: rules.name.clone(),
            sections: rules.sections.clone(),
            from: rules.from.map(text::time),
            until: rules.until.map(text::time),
            exclusive: None,
        }
    }
}
