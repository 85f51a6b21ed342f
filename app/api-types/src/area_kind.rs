//! The kinds of areas, which events, orders and tickets name.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// Extras and donations count neither as admissions nor towards purchase limits. A donation has no ticket code, and its
/// price is one step. The kind of an area never changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AreaKind {
    #[default]
    Ticket,
    Extra,
    Donation,
}
