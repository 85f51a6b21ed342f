//! Renewal of the house's name in the events whose receipts state it as their seller.

use api_types::problem::Problem;
use base::Context;
use base::auth::AuditContext;
use catalogue::archive::ArchiveStatus;
use catalogue::backend::read_catalogue;
use catalogue::{CatalogueCommand, EventRecord, text};
use futures::future::try_join_all;
use ledger::EventId;
use people::HouseId;

use crate::events::announcement::announced_change;
use crate::events::change::save_known;

/// Each change waits for the shards, and a house can have hundreds of events.
const EVENTS_AT_ONCE: usize = 32;

/// Makes further receipts of the house's events state its present name. Issued ones keep theirs, as after any change
/// of an event. A repeated call continues with the events that are left.
pub(super) async fn renew_events(context: &Context, audit: &AuditContext, house: HouseId) -> Result<(), Problem> {
    let mut events = context.backend.events();
    events.retain(|it| it.organizer == house.0 && is_outdated(context, it));
    for chunk in events.chunks(EVENTS_AT_ONCE) {
        let mut changes = Vec::new();
        for record in chunk {
            changes.push(renew(context, audit, record.plan.event));
        }
        try_join_all(changes).await?;
    }
    Ok(())
}

/// Whether the event's receipts state another name of its house, and the event allows a change of them.
fn is_outdated(context: &Context, record: &EventRecord) -> bool {
    let details = &record.details;
    details.seller.is_empty()
        && details.tax.is_none()
        && details.shop_name != context.seller_of_house(record.organizer)
        && details.is_changeable(context.backend.now())
        && details.invoiced_before.len() < usize::from(u8::MAX)
        && read_catalogue(&*context.backend, |it| it.archive().status(record.plan.event)) == ArchiveStatus::Live
}

async fn renew(context: &Context, audit: &AuditContext, event: EventId) -> Result<u64, Problem> {
    let entry = audit.entry(context, "event.change", text::id(event.0));
    let saved = save_known(context, event, &entry, |record| {
        let mut details = record.details.clone();
        details.shop_name = context.seller_of_house(record.organizer);
        let change = announced_change(context, record, record.name.clone(), record.venue.clone(), details)?;
        Ok(change.map(|change| CatalogueCommand::ChangeDetails(Box::new(change))))
    });
    saved.await
}
