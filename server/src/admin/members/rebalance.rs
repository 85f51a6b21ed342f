//! `POST /admin/rebalance`: spreads voters and leaders evenly over the nodes. Only operators start it,
//! because it moves data and leaderships.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::Response;
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use cluster::members::REPLICATION_MAX;
use cluster::plan::{GroupObservations, balance};
use serde::{Deserialize, Serialize};

use super::change::{ChangeOptions, change_observed, observe};
use crate::admin::access::Identity;
use crate::admin::{Admin, problem};

/// Time between the two observations from which the load of each group is computed.
const MEASUREMENT_TIME: Duration = Duration::from_secs(1);

/// Body of `POST /admin/rebalance`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct RebalanceRequest {
    /// Voters per group; unchanged if absent. Must be odd: an even number tolerates no more failures than the
    /// odd one below.
    pub replicas: Option<u8>,
}

pub(in crate::admin) async fn rebalance(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ChangeOptions>,
    Json(request): Json<RebalanceRequest>,
) -> Response {
    let before = match observe(&admin).await {
        Ok(observed) => observed,
        Err(response) => return response,
    };
    if before.registry.placement().version == 0 {
        let detail = "the members are being registered; try again in a moment".to_owned();
        return problem(StatusCode::CONFLICT, "NOT_PLACED", detail);
    }
    if let Some(replicas) = request.replicas
        && (replicas % 2 == 0 || replicas > REPLICATION_MAX)
    {
        let detail = format!("replicas must be odd, from 1 to {REPLICATION_MAX}");
        return problem(StatusCode::BAD_REQUEST, "REPLICAS_INVALID", detail);
    }
    tokio::time::sleep(MEASUREMENT_TIME).await;
    let observed = match observe(&admin).await {
        Ok(observed) => observed,
        Err(response) => return response,
    };
    let placement = observed.registry.placement();
    let replication = request.replicas.unwrap_or(placement.replication);
    let mut base = placement.groups.clone();
    let load = loads(&before.groups, &observed.groups);
    for (group, seen) in &observed.groups {
        let Some(seen) = seen else { continue };
        // Among equal placements, the current leader stays.
        let desired = base.entry(*group).or_default();
        desired.leader = desired.leader.or(Some(seen.leader));
    }
    match balance(&observed.registry, replication, &base, &load) {
        Ok(groups) => {
            let command = CatalogueCommand::SetPlacement {
                expected: placement.version,
                replication,
                groups: groups.into_iter().collect(),
            };
            let about = format!("{replication} voters per group");
            let entry = identity.audit_entry("cluster.rebalance", about);
            change_observed(&admin, &observed, &entry, &command, options).await
        }
        Err(error) => problem(StatusCode::CONFLICT, "TOO_FEW_NODES", error.to_string()),
    }
}

/// Load of leading each group: the entries written between two observations. If no group wrote any, all
/// entries ever written. Groups without two observations are left out of the former.
fn loads(before: &GroupObservations, now: &GroupObservations) -> BTreeMap<u32, u64> {
    let mut total = BTreeMap::new();
    let mut recent = BTreeMap::new();
    for (group, seen) in now {
        let Some(seen) = seen else { continue };
        total.insert(*group, seen.entries());
        if let Some(Some(earlier)) = before.get(group) {
            recent.insert(*group, seen.entries().saturating_sub(earlier.entries()));
        }
    }
    if recent.values().any(|entries| *entries > 0) {
        recent
    } else {
        total
    }
}

#[cfg(test)]
mod tests {
    use cluster::plan::GroupObservation;

    use super::*;

    fn seen(last_logs: [Option<u64>; 3]) -> GroupObservations {
        let group = |last_log| GroupObservation {
            leader: 1,
            configs: Vec::new(),
            settled: true,
            last_log,
            replicas: BTreeMap::new(),
        };
        let groups = last_logs.into_iter().map(|last| last.map(group));
        (0..).zip(groups).collect()
    }

    #[test]
    fn load_is_the_current_growth_of_the_log_or_its_length_if_no_log_grows() {
        let before = seen([Some(5), Some(900_000), Some(70)]);
        let now = seen([Some(5), Some(900_001), Some(270)]);
        let sale = BTreeMap::from([(0, 0), (1, 1), (2, 200)]);
        assert_eq!(loads(&before, &now), sale);
        let ever = BTreeMap::from([(0, 5), (1, 900_000), (2, 70)]);
        assert_eq!(loads(&before, &before), ever);
        let repaired = seen([Some(5), Some(900_000), Some(raft_node::generation::base(1) + 70)]);
        assert_eq!(loads(&repaired, &repaired), ever);
    }

    #[test]
    fn groups_without_two_observations_are_left_out() {
        let before = seen([Some(1), None, Some(1)]);
        let now = seen([Some(3), Some(50), None]);
        assert_eq!(loads(&before, &now), BTreeMap::from([(0, 2)]));
    }
}
