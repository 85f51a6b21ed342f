//! Legal limits on an event's resale rules, by jurisdiction. `docs/organizers/resale.md` names the sources.
//!
//! Under any rules, a seller gets at most the price that was paid, and transfers are free of charge.

use api_types::problem::Problem;
use catalogue::EventDetails;
use ledger::Timestamp;
use ledger::events::Law;

/// The day on which the checks below were compared with their sources.
pub const LAWS_CHECKED_ON: &str = "2026-12-25";

/// # Errors
/// The first field that the chosen law forbids.
pub(crate) fn check(details: &EventDetails) -> Result<(), Problem> {
    let rules = &details.after_sale;
    let has_fee = rules.resale.is_some_and(|terms| terms.kept_share > 0);
    let (field, detail) = match rules.law {
        Some(Law::Quebec) if has_fee => ("after_sale.resale.kept", "0: no fee is allowed"),
        Some(Law::UnitedStates) if rules.is_personal => ("after_sale.pass_on", "true: tickets have to be transferable"),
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
