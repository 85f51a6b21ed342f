//! New times for the phases of a postponed event.

use std::sync::Arc;

use api_types::phases::PhaseChange;
use api_types::problem::Problem;
use base::Context;
use base::auth::AuditContext;
use catalogue::{EventRecord, text};
use sale::events::tour::Members;

use super::manage::save_phase;
use super::settings::changed;

/// Changes the phases, unless one of the changes is invalid. `members` has the postponed night with its new times.
pub(crate) async fn move_phases(
    context: &Context,
    audit: &AuditContext,
    members: &Members,
    changes: &[(Arc<EventRecord>, PhaseChange)],
) -> Result<(), Problem> {
    for (phase, change) in changes {
        changed(context, members, phase, change).map_err(|problem| problem.at("moves"))?;
    }
    for (phase, change) in changes {
        let about = format!("{} {:?} postponed", text::id(members.tour.0), phase.name);
        let entry = audit.entry(context, "phase.change", about);
        let change = |before: &EventRecord| changed(context, members, before, change);
        save_phase(context, phase.plan.event, &entry, change).await?;
    }
    Ok(())
}
