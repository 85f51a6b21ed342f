//! The groups of a waiting room, as its organizer sees and exempts them.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// The largest groups and all exemptions of a waiting room. A group is the entries of one email domain that is no
/// listed provider or university.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct QueueGroups {
    /// Exemptions can be changed until the roster closes.
    pub is_roster_open: bool,
    /// A group of up to this many entries keeps all. It is listed only if it is exempt.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub kept_min: u64,
    /// All entries of the roster, with or without a group. People who have joined after it closed do not count.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub entries: u64,
    /// The largest one first.
    pub groups: Vec<QueueGroup>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct QueueGroup {
    /// An international domain has its own letters. Null if none of the group's accounts has a stored address at it.
    pub domain: Option<String>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub entries: u64,
    /// The entries that stay in the ordinary order of the draw. The others follow everybody else.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub kept: u64,
    /// An exempt group keeps all its entries.
    pub is_exempt: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QueueGroupChange {
    /// A domain, one of its subdomains, or an email address at either. Nobody has to have joined with it yet.
    #[schema(max_length = 1000)]
    pub domain: String,
    pub is_exempt: bool,
}
