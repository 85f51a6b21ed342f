//! `POST /admin/shards`: adds shards to a running cluster. No data moves; new events use them.

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use cluster::SYSTEM_GROUP;
use cluster::plan::{dry_run, with_shards};
use cluster::route::SHARDS_MAX;
use serde::{Deserialize, Serialize};

use super::change::{ChangeOptions, change_observed, observe};
use super::views::ChangeView;
use crate::admin::access::Identity;
use crate::admin::{Admin, problem};
use crate::membership::READINESS_LIMITS;

/// Shards that one request adds. They cannot be removed, so a mistyped number must not start thousands of groups.
const ADDED_MAX: u32 = 64;

/// Body of `POST /admin/shards`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddShardsRequest {
    /// The number of shards afterwards, so that the request can be repeated.
    pub to: u16,
}

pub(in crate::admin) async fn add_shards(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ChangeOptions>,
    Json(AddShardsRequest { to }): Json<AddShardsRequest>,
) -> Response {
    let observed = match observe(&admin).await {
        Ok(observed) => observed,
        Err(response) => return response,
    };
    let (registry, placement) = (&observed.registry, observed.registry.placement());
    let system = observed.groups.get(&SYSTEM_GROUP).and_then(Option::as_ref);
    let founders = placement.groups.get(&SYSTEM_GROUP).map(|it| &it.voters);
    if founders.is_none() || system.map(|seen| seen.voters()).as_ref() != founders {
        let detail = "the system group has no leader, or its voters are changing; try again when `usher cluster members` shows no remaining steps";
        return problem(StatusCode::CONFLICT, "NOT_PLACED", detail.to_owned());
    }
    let present = placement.last_group();
    let max = (present + ADDED_MAX).min(SHARDS_MAX.into());
    if !(present..=max).contains(&to.into()) {
        let detail = format!(
            "to: must be from {present} to {max}. Shards cannot be removed, and one request adds at most {ADDED_MAX}"
        );
        return problem(StatusCode::BAD_REQUEST, "SHARDS_INVALID", detail);
    }
    if u32::from(to) == present {
        let remaining = dry_run(registry.clone(), observed.groups.clone(), READINESS_LIMITS);
        return Json(ChangeView::of(&remaining, !options.dry_run)).into_response();
    }
    match with_shards(registry, to) {
        Ok(groups) => {
            let command = CatalogueCommand::AddShards {
                expected: placement.version,
                replication: placement.replication,
                groups: groups.into_iter().collect(),
            };
            let entry = identity.audit_entry("cluster.add_shards", format!("{to} shards"));
            change_observed(&admin, &observed, &entry, &command, options).await
        }
        Err(error) => problem(StatusCode::CONFLICT, "TOO_FEW_NODES", error.to_string()),
    }
}
