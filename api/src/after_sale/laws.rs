//! What the laws of some places ask of an event's rules. `docs/after-sale.md` names the sources.
//!
//! Whatever the rules are, nobody gets more for a ticket than was paid, and passing it on costs nothing.

use catalogue::EventDetails;
use ledger::Timestamp;
use ledger::event::Law;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::problem::Problem;

/// The day on which the checks below were compared with their sources.
pub const LAWS_CHECKED_ON: &str = "2026-12-25";

/// A place with laws about passing tickets on and reselling them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum Jurisdiction {
    /// United Kingdom: no resale above the price that was paid.
    #[serde(rename = "GB")]
    UnitedKingdom,
    /// Quebec: the same, and no fee for it.
    #[serde(rename = "CA-QC")]
    Quebec,
    /// Colorado, Connecticut, Illinois, New York, Utah and Virginia: tickets can be passed on at any time, also without the shop.
    #[serde(rename = "US")]
    UnitedStates,
}

impl Jurisdiction {
    pub(super) fn of(law: Law) -> Self {
        match law {
            Law::UnitedKingdom => Self::UnitedKingdom,
            Law::Quebec => Self::Quebec,
            Law::UnitedStates => Self::UnitedStates,
        }
    }

    pub(super) fn law(self) -> Law {
        match self {
            Self::UnitedKingdom => Law::UnitedKingdom,
            Self::Quebec => Law::Quebec,
            Self::UnitedStates => Law::UnitedStates,
        }
    }
}

/// # Errors
/// The first field that the chosen law forbids.
pub(super) fn check(details: &EventDetails) -> Result<(), Problem> {
    let rules = &details.after_sale;
    let has_fee = rules.resale.is_some_and(|terms| terms.kept_share > 0);
    let (field, detail) = match rules.law {
        Some(Law::Quebec) if has_fee => ("after_sale.resale.kept", "0: no fee is allowed"),
        Some(Law::UnitedStates) if rules.is_personal => (
            "after_sale.pass_on",
            "true: tickets have to be transferable",
        ),
        Some(Law::UnitedStates) if rules.ends_at > Timestamp(0) => (
            "after_sale.ends_at",
            "null: tickets have to be transferable at any time",
        ),
        Some(Law::UnitedStates) if details.changing_codes => (
            "changing_codes",
            "false: tickets have to be transferable without the shop",
        ),
        _ => return Ok(()),
    };
    let detail = format!("{detail} by the chosen `law`");
    Err(Problem::field(format!("about.{field}"), detail))
}
