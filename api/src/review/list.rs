//! `GET /api/v1/events/{id}/review`: orders that look like a reseller's, with the reasons.

use std::collections::BTreeMap;

use axum::extract::State;
use catalogue::backend::SYSTEM;
use catalogue::text;
use ledger::BuyerId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::addresses::{Pattern, patterns};
use super::paid_orders::PaidOrders;
use super::read::read;
use super::rules::present_rules;
use super::scores::scored;
use super::view::{ReviewedGroup, delivery, open_orders};
use crate::auth::{Caller, Task};
use crate::delivery::delivery_time;
use crate::events::event_in_path;
use crate::extract::{PathText, Query};
use crate::office::contact;
use crate::problem::Problem;
use crate::state::AppState;

const GROUPS_PER_PAGE: usize = 30;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReviewQuery {
    #[serde(default)]
    skip: u16,
}

#[derive(Serialize, ToSchema)]
pub struct OrderReviews {
    /// Groups with a lower score are not listed.
    #[schema(minimum = 1, maximum = 100)]
    threshold: u8,
    /// When tickets come that are delivered later. Null if the event has no date, or begins so soon that nothing can be held back.
    delivers_at: Option<String>,
    /// Those about which nobody has decided yet come first, with the highest scores at the top.
    groups: Vec<ReviewedGroup>,
    /// Whether there are more.
    more: bool,
}

/// Orders that look like a reseller's. Nothing happens to them until somebody decides.
#[utoipa::path(get, path = "/api/v1/events/{id}/review", tag = "review",
    params(("id" = String, Path),
        ("skip" = Option<u16>, Query, minimum = 0, maximum = 1000, description = "groups of earlier pages")),
    responses((status = 200, body = OrderReviews), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Query(query): Query<ReviewQuery>,
) -> Result<axum::Json<OrderReviews>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::People, &record)?;
    // Somebody may have decided through another node a moment ago.
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let (revision, rules) = present_rules(&state, &record);
    let (now, key) = (state.backend.now(), (record.plan.event, revision));
    let (owned, of_event, weights) = (state.clone(), record.clone(), rules.clone());
    let calculate = move || {
        let orders = read(&owned, &of_event)?;
        let patterns = patterns_of(&owned, &orders, 0);
        Ok(scored(&orders, &patterns, &weights))
    };
    let cached = &state.reviews;
    let scored = cached.get(key, now, (&state.calculations, None), calculate);
    let scored = scored.await?;
    let (mut open, mut decided) = (Vec::new(), Vec::new());
    for group in scored.iter() {
        let orders = open_orders(&state, group)?;
        match (orders.is_empty(), delivery(&orders)) {
            (true, _) => {}
            (false, None) => open.push((group, orders)),
            (false, Some(_)) => decided.push((group, orders)),
        }
    }
    open.extend(decided);
    let rest = open.iter().skip(query.skip.into());
    let more = rest.len() > GROUPS_PER_PAGE;
    let groups = rest.take(GROUPS_PER_PAGE).map(|(group, orders)| {
        ReviewedGroup::new(&state, &record, &rules, (group, orders.as_slice()))
    });
    Ok(axum::Json(OrderReviews {
        threshold: rules.threshold,
        delivers_at: delivery_time(&record)
            .filter(|at| *at > now)
            .map(text::time),
        groups: groups.collect(),
        more,
    }))
}

/// The patterns among the addresses of an event's buyers. They are decrypted for it, and forgotten at once.
pub(super) fn patterns_of(
    state: &AppState,
    orders: &PaidOrders,
    event: usize,
) -> BTreeMap<BuyerId, Pattern> {
    let buyers = orders.buyers_of(event).into_iter();
    let addresses = buyers.filter_map(|buyer| Some((buyer, contact(state, buyer)?.email)));
    patterns(&addresses.collect::<Vec<_>>())
}
