//! A house's switch that turns off predictable typed codes (ADR 0078).

use api_types::problem::Problem;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{CatalogueCommand, House, text};

/// Makes the doors of all events of the house refuse typed codes that were issued below cluster version 5.
pub async fn refuse(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
) -> Result<(), Problem> {
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let known = context.backend.house(house);
    let known = known.map_or(House::default(), |known| (*known).clone());
    if known.refuses_old_codes {
        return Ok(());
    }
    let content = Box::new(House {
        revision: known.revision.saturating_add(1),
        refuses_old_codes: true,
        ..known
    });
    let entry = audit.entry(context, "house.old_typed_codes", text::id(house.0));
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(())
}
