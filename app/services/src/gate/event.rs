//! Event details and admission rules for scanners.

use api_types::events::DoorRules;
use api_types::gate::{DoorQuery, GateEvent};
use api_types::problem::Problem;
use catalogue::text;

use super::door::Door;
use crate::Context;
use crate::auth::Caller;
use crate::tickets::one_time::CodeKey;

/// The event of a door.
pub async fn show(
    context: &Context,
    caller: Caller,
    query: DoorQuery,
) -> Result<GateEvent, Problem> {
    let Door { event, name: door } = Door::of(context, &caller, &query)?;
    let details = &event.details;
    let sections = event.plan.sections.iter();
    Ok(GateEvent {
        event_id: text::id(event.plan.event.0),
        version: event.plan.version,
        name: event.name.clone(),
        starts_at: details.starts_at.map(text::time),
        doors_at: details.doors_at.map(text::time),
        ends_at: details.ends_at.map(text::time),
        time_zone: Some(details.time_zone.clone()).filter(|zone| !zone.is_empty()),
        now: text::time(context.backend.now()),
        until: text::time(caller.until),
        door,
        doors: details.doors.iter().map(DoorRules::of).collect(),
        re_entry: details.re_entry,
        sections: event.section_names.clone(),
        keys: context.ticket_keys.published().keys.clone(),
        code_key: context.code_key(&event).map(CodeKey::text),
        places: sections
            .map(|section| u64::from(section.layout.capacity()))
            .sum(),
        shop: context.config.shop.name.clone(),
    })
}
