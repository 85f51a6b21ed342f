//! The list of the shop's problems, for its own admins.

use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ShopProblemsQuery {
    /// The language of titles, effects and remedies: one of the shop's, as a BCP 47 tag. The default is English.
    #[param(max_length = 35)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ShopProblemList {
    /// One for each kind, the most urgent first.
    pub problems: Vec<ShopProblem>,
    /// That of most events. Null for UTC.
    pub time_zone: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ShopProblem {
    /// A stable name, such as `backup_failing`. `unchecked` means that a check could not run. Later releases may add
    /// kinds.
    pub kind: String,
    pub severity: ProblemSeverity,
    pub title: String,
    /// What follows for buyers or for the data.
    pub effect: String,
    /// At least one.
    pub causes: Vec<ProblemCause>,
    /// When it began. An interruption of less than an hour does not count as its end.
    pub since: String,
    pub remedy: String,
}

/// `critical`: buyers are affected, or data is at stake. `warning`: harm follows unless an admin acts. `risk`: nothing
/// is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProblemSeverity {
    Critical,
    Warning,
    Risk,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProblemCause {
    /// The id of the node that reports it; null in a shop with one node.
    pub node: Option<String>,
    /// Always in English.
    pub text: String,
}
