//! `/api/v1/events/{id}/gate/scanners`: the list of an event's scanners, and their revocation (ADR 0079).

use axum::extract::State;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use catalogue::{CatalogueCommand, EventRecord, KeyId, KeyRecord};
use futures::future::try_join_all;
use http::StatusCode;
use people::HouseId;
use serde::Serialize;
use utoipa::ToSchema;

use super::door::shards;
use crate::auth::rights::runs_doors;
use crate::auth::{AuditContext, Caller, Task};
use crate::events::event_in_path;
use crate::extract::{PathText, PathTexts};
use crate::office::{Contact, contact};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// Revocations that are proposed together.
const REVOCATIONS_BATCH_MAX: usize = 64;

#[derive(Serialize, ToSchema)]
pub struct ScannerList {
    /// Oldest first. Expired ones are left out.
    scanners: Vec<ScannerView>,
    /// Whether typed codes that were issued below cluster version 5 can admit at this event: see
    /// `DELETE /api/v1/house/old-typed-codes`.
    accepts_old_typed_codes: bool,
}

#[derive(Serialize, ToSchema)]
pub struct ScannerView {
    /// The public part of the scanner's key.
    scanner_id: String,
    door: String,
    /// `active` or `revoked`.
    status: &'static str,
    /// Name or email address of the member who has set it up. Null if it is not known.
    set_up_by: Option<String>,
    created_at: String,
    /// Null for a key without an end.
    until: Option<String>,
}

/// The scanners of an event: phones, relays, and keys with the role `gate`.
#[utoipa::path(get, path = "/api/v1/events/{id}/gate/scanners", tag = "gate", params(("id" = String, Path)),
    responses((status = 200, body = ScannerList), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<ScannerList>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    let mut keys = state.scanners_of(&caller, &record).await?;
    let now = state.backend.now();
    keys.retain(|(_, key)| key.expires_at.is_none_or(|end| now < end));
    keys.sort_by_key(|(id, key)| (key.created_at, *id));
    let view = |(id, key): (KeyId, KeyRecord)| ScannerView {
        scanner_id: id.to_string(),
        status: match key.revoked_at.is_some() || state.has_lost_its_member(&key) {
            true => "revoked",
            false => "active",
        },
        set_up_by: key
            .set_up_by
            .and_then(|member| contact(&state, member))
            .map(Contact::called),
        created_at: text::time(key.created_at),
        until: key.expires_at.map(text::time),
        door: key.name,
    };
    let mut has_old_codes = false;
    for shard in shards(&record) {
        has_old_codes |= state.read(shard, |ledger, _| ledger.has_old_codes())?;
    }
    Ok(axum::Json(ScannerList {
        scanners: keys.into_iter().map(view).collect(),
        accepts_old_typed_codes: has_old_codes && !state.refuses_old_codes(&record),
    }))
}

/// Revokes a scanner for ever. Its setup code does not work again. Repeating this changes nothing.
#[utoipa::path(delete, path = "/api/v1/events/{id}/gate/scanners/{scanner}", tag = "gate",
    params(("id" = String, Path), ("scanner" = String, Path)),
    responses((status = 204, description = "The scanner is revoked"), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn revoke(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathTexts<2>,
) -> Result<StatusCode, Problem> {
    let PathTexts([event, scanner]) = path;
    let record = state
        .event_to_change(event_in_path(&PathText(event))?)
        .await?;
    let keys = state.scanners_of(&caller, &record).await?;
    let wanted = KeyId::parse(&scanner);
    let found = keys.into_iter().find(|(id, _)| Some(*id) == wanted);
    let unknown = || Problem::new(Code::SCANNER_UNKNOWN, "the event has no such scanner");
    let (id, key) = found.ok_or_else(unknown)?;
    if key.revoked_at.is_none() {
        state.revoke_scanner(&audit, id, &key).await?;
        state
            .backend
            .catch_up(SYSTEM, state.config.limits.deadline)
            .await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

impl AppState {
    /// Includes scanners that were set up through other nodes a moment ago.
    async fn scanners_of(
        &self,
        caller: &Caller,
        event: &EventRecord,
    ) -> Result<Vec<(KeyId, KeyRecord)>, Problem> {
        self.require(caller, Task::Doors, event)?;
        self.backend
            .catch_up(SYSTEM, self.config.limits.deadline)
            .await?;
        let mut keys = self.backend.gate_keys(HouseId(event.organizer));
        keys.retain(|(_, key)| key.event == Some(event.plan.event));
        Ok(keys)
    }

    async fn revoke_scanner(
        &self,
        audit: &AuditContext,
        id: KeyId,
        key: &KeyRecord,
    ) -> Result<(), Problem> {
        let entry = audit.entry(self, "gate.revoke", format!("{id} {:?}", key.name));
        let (at, deadline) = (self.backend.now(), self.config.limits.deadline);
        let command = CatalogueCommand::RevokeKey { key: id, at };
        let committed = self.backend.propose_catalogue(entry, command, deadline);
        committed.await?.outcome.map_err(rejections::catalogue)?;
        Ok(())
    }

    /// Whether the member who has set up a scanner was removed, was erased, or has got a role without the doors.
    pub(crate) fn has_lost_its_member(&self, key: &KeyRecord) -> bool {
        let Some((member, event)) = key.set_up_by.zip(key.event) else {
            return false;
        };
        self.backend.event(event).is_some_and(|event| {
            let house = HouseId(event.organizer);
            !read_people(&*self.backend, |people, _| {
                runs_doors(people, house, member)
            })
        })
    }

    /// Revokes the scanners that have lost their member. Call this before a member gets a role: they would work again with it.
    pub(crate) async fn revoke_orphaned_scanners(
        &self,
        audit: &AuditContext,
        house: HouseId,
    ) -> Result<(), Problem> {
        let (mut keys, now) = (self.backend.gate_keys(house), self.backend.now());
        keys.retain(|(_, key)| {
            let is_live = key.revoked_at.is_none() && key.expires_at.is_none_or(|end| now < end);
            is_live && self.has_lost_its_member(key)
        });
        for batch in keys.chunks(REVOCATIONS_BATCH_MAX) {
            let mut revocations = Vec::with_capacity(batch.len());
            for (id, key) in batch {
                revocations.push(self.revoke_scanner(audit, *id, key));
            }
            try_join_all(revocations).await?;
        }
        Ok(())
    }
}
