//! Requests and answers: events filter.

use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListQuery {
    /// `next` of the page before
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// 100 unless given, if there are other parameters
    #[param(minimum = 1, maximum = 500, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
    /// words in the name, the venue, the town or the seller
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub town: Option<String>,
    /// events of one organizer, as `organizer` of an event names them
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organizer: Option<String>,
    /// events that begin then or later
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// events that begin before
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// by id, or the next event first
    #[param(pattern = "^(id|start)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
}
