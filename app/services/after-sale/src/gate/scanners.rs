//! Listing and revocation of an event's scanners (ADR 0013).

use api_types::gate::{ScannerList, ScannerView};
use api_types::problem::{Code, Problem};
use base::auth::rights::runs_doors;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{CatalogueCommand, EventRecord, KeyId, KeyRecord, text};
use futures::future::try_join_all;
use people::HouseId;
use sale::orders::contact::{Contact, contact};

/// Revocations that are proposed together.
const REVOCATIONS_BATCH_MAX: usize = 64;

/// The scanners of an event: phones, relays, and keys with the role `gate`.
pub async fn list(context: &Context, caller: Caller, event_id: &str) -> Result<ScannerList, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    let mut keys = scanners_of(context, &caller, &record).await?;
    let now = context.backend.now();
    keys.retain(|(_, key)| key.expires_at.is_none_or(|end| now < end));
    keys.sort_by_key(|(id, key)| (key.created_at, *id));
    let view = |(id, key): (KeyId, KeyRecord)| ScannerView {
        scanner_id: id.to_string(),
        status: if key.revoked_at.is_some() || has_lost_its_member(context, &key) || has_lost_its_key(context, &key) {
            "revoked".into()
        } else {
            "active".into()
        },
        set_up_by: key
            .set_up_by
            .and_then(|member| contact(context, member))
            .map(Contact::called),
        created_at: text::time(key.created_at),
        last_contact_at: key.last_contact_at.map(text::time),
        until: key.expires_at.map(text::time),
        door: key.name,
    };
    Ok(ScannerList {
        scanners: keys.into_iter().map(view).collect(),
    })
}

/// Revokes a scanner for ever.
pub async fn revoke(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event: &str,
    scanner: &str,
) -> Result<(), Problem> {
    let record = context.event_to_change(parse_event_id(event)?).await?;
    let keys = scanners_of(context, &caller, &record).await?;
    let wanted = KeyId::parse(scanner);
    let found = keys.into_iter().find(|(id, _)| Some(*id) == wanted);
    let unknown = || Problem::new(Code::SCANNER_UNKNOWN, "the event has no such scanner");
    let (id, key) = found.ok_or_else(unknown)?;
    if key.revoked_at.is_none() {
        revoke_scanner(context, &audit, id, &key).await?;
        context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    }
    Ok(())
}

/// Includes scanners that were set up through other nodes a moment ago.
async fn scanners_of(
    context: &Context,
    caller: &Caller,
    event: &EventRecord,
) -> Result<Vec<(KeyId, KeyRecord)>, Problem> {
    context.require(caller, Task::Doors, event)?;
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let mut keys = context.backend.gate_keys(HouseId(event.organizer));
    keys.retain(|(_, key)| key.event == Some(event.plan.event));
    Ok(keys)
}

async fn revoke_scanner(context: &Context, audit: &AuditContext, id: KeyId, key: &KeyRecord) -> Result<(), Problem> {
    let entry = audit.entry(context, "gate.revoke", format!("{id} {:?}", key.name));
    let (at, deadline) = (context.backend.now(), context.config.limits.deadline);
    let command = CatalogueCommand::RevokeKey { key: id, at };
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    Ok(())
}

/// Whether the API key that has set up a scanner was revoked or has expired.
pub fn has_lost_its_key(context: &Context, key: &KeyRecord) -> bool {
    key.set_up_by_key.is_some_and(|id| context.has_key_ended(id))
}

/// Whether the member who has set up a scanner was removed, was erased, or has lost the doors of its event.
pub fn has_lost_its_member(context: &Context, key: &KeyRecord) -> bool {
    let Some((member, event)) = key.set_up_by.zip(key.event) else {
        return false;
    };
    let live = context.backend.event(event).map(|record| record.organizer);
    let archived = || Some(context.backend.archived_event(event)?.organizer);
    live.or_else(archived)
        .map(HouseId)
        .is_some_and(|house| !read_people(&*context.backend, |people, _| runs_doors(people, house, event, member)))
}

/// Revokes the scanners that have lost their member. Call this before a member gets a role or an event: they would work
/// again with it.
pub async fn revoke_orphaned_scanners(context: &Context, audit: &AuditContext, house: HouseId) -> Result<(), Problem> {
    let (mut keys, now) = (context.backend.gate_keys(house), context.backend.now());
    keys.retain(|(_, key)| {
        let is_live = key.revoked_at.is_none() && key.expires_at.is_none_or(|end| now < end);
        is_live && has_lost_its_member(context, key)
    });
    for batch in keys.chunks(REVOCATIONS_BATCH_MAX) {
        let mut revocations = Vec::with_capacity(batch.len());
        for (id, key) in batch {
            revocations.push(revoke_scanner(context, audit, *id, key));
        }
        try_join_all(revocations).await?;
    }
    Ok(())
}
