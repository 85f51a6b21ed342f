//! The daily emails with settlements, from the side of their recipient.

use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::CatalogueCommand;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::settlement_mails::{SettlementScope, UNSUBSCRIBED};
use ledger::BuyerId;
use people::HouseId;

/// The lists that name a person, of one house or of all.
pub async fn lists_of(
    context: &Context,
    house: Option<HouseId>,
    person: BuyerId,
) -> Result<Vec<SettlementScope>, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(read_catalogue(&*context.backend, |catalogue| {
        catalogue
            .settlement_mails()
            .filter(|(_, list)| list.iter().any(|it| it.person == person))
            .map(|(scope, _)| scope)
            .filter(|scope| house.is_none_or(|it| catalogue.settlement_house(*scope) == Some(it.0)))
            .collect()
    }))
}

/// Removes a person from the lists of a house, which cannot add them again. Without a house it is for an erasure, and
/// removes them from all lists without a trace.
pub async fn stop(context: &Context, house: Option<HouseId>, person: BuyerId) -> Result<(), Problem> {
    let morning = house.map_or(context.backend.now(), |_| UNSUBSCRIBED);
    for scope in lists_of(context, house, person).await? {
        let command = CatalogueCommand::RecordSettlementMailed {
            scope,
            person,
            morning,
            is_last: true,
        };
        let deadline = context.config.limits.deadline;
        let committed = context.backend.propose_own_change(command, deadline);
        committed.await?.outcome.map_err(rejections::catalogue)?;
    }
    Ok(())
}
