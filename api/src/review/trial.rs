//! `POST /api/v1/events/{id}/review/trial`: what the rules would have done at past events, before they count.
//!
//! Somebody who has come to the event was no reseller. So a rule that would have hit many of them is a bad one.

use std::collections::BTreeMap;

use axum::extract::State;
use catalogue::{EventRecord, ReviewRules, ReviewSign};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::groups::groups;
use super::list::patterns_of;
use super::paid_orders::{PaidOrder, PaidOrders};
use super::read::read;
use super::rules::{ReviewSignPoints, changed, present_rules};
use super::signs::signs;
use super::weights::{name, score};
use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::problem::Problem;
use crate::state::AppState;

/// The latest ones, so that the answer takes a moment and not minutes.
const EVENTS_MAX: usize = 10;

/// Rules to try. Absent members are as they count now.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReviewTrialRequest {
    #[schema(minimum = 1, maximum = 100)]
    threshold: Option<u8>,
    #[serde(default)]
    #[schema(max_items = 10)]
    signs: Vec<ReviewSignPoints>,
}

#[derive(Serialize, ToSchema)]
pub struct ReviewTrial {
    /// Names of the house's latest past events at which tickets were scanned, the newest first.
    events: Vec<String>,
    /// All orders that were paid online.
    all: ReviewHits,
    /// Those that the rules would have listed.
    listed: ReviewHits,
    signs: Vec<ReviewSignHits>,
}

#[derive(Clone, Copy, Default, Serialize, ToSchema)]
struct ReviewHits {
    #[schema(minimum = 0, maximum = 4294967295i64)]
    orders: u32,
    /// Those of people who have come to the event, which is the sign of an honest buyer.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    came: u32,
}

#[derive(Serialize, ToSchema)]
struct ReviewSignHits {
    sign: &'static str,
    hits: ReviewHits,
}

impl ReviewHits {
    fn add(&mut self, orders: &[&PaidOrder]) {
        let came = orders.iter().filter(|order| order.has_come()).count();
        let count = |orders: usize| u32::try_from(orders).unwrap_or(u32::MAX);
        self.orders = self.orders.saturating_add(count(orders.len()));
        self.came = self.came.saturating_add(count(came));
    }
}

/// For each sign, how many orders of past events show it, and how many of these people came to the event. Changes nothing.
#[utoipa::path(post, path = "/api/v1/events/{id}/review/trial", tag = "review", params(("id" = String, Path)),
    request_body = ReviewTrialRequest,
    responses((status = 200, body = ReviewTrial), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn run(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Json(request): Json<ReviewTrialRequest>,
) -> Result<axum::Json<ReviewTrial>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::People, &record)?;
    let (_, known) = present_rules(&state, &record);
    let rules = changed(&known, request.threshold, &request.signs)?;
    let owned = state.clone();
    let run = move || result(&owned, &record, &rules);
    let result = state.calculations.run(None, run).await??;
    Ok(axum::Json(result))
}

fn result(
    state: &AppState,
    record: &EventRecord,
    rules: &ReviewRules,
) -> Result<ReviewTrial, Problem> {
    let orders = read(state, record)?;
    let past = past_events(&orders, state);
    let (mut all, mut listed) = (ReviewHits::default(), ReviewHits::default());
    let mut by_sign: BTreeMap<ReviewSign, ReviewHits> = BTreeMap::new();
    for event in &past {
        let patterns = patterns_of(state, &orders, *event);
        for group in groups(orders.of_event(*event)) {
            let found = signs(&orders, &group, &patterns);
            all.add(&group);
            if score(rules, &found) >= rules.threshold {
                listed.add(&group);
            }
            for found in found {
                by_sign.entry(found.sign).or_default().add(&group);
            }
        }
    }
    let hits = |sign| ReviewSignHits {
        sign: name(sign),
        hits: by_sign.get(&sign).copied().unwrap_or_default(),
    };
    let names = past.iter().map(|event| orders.events[*event].name.clone());
    Ok(ReviewTrial {
        events: names.collect(),
        all,
        listed,
        signs: ReviewSign::ALL.map(hits).into(),
    })
}

/// Past events at which somebody has come in, the newest first. At others, nobody knows who came.
fn past_events(orders: &PaidOrders, state: &AppState) -> Vec<usize> {
    let now = state.backend.now();
    let numbers = 0..orders.events.len();
    let mut past: Vec<usize> = numbers
        .filter(|event| {
            let starts_at = orders.events[*event].starts_at;
            let has_begun = starts_at.is_some_and(|starts_at| starts_at < now);
            has_begun && orders.of_event(*event).any(|order| order.used > 0)
        })
        .collect();
    past.sort_by_key(|event| std::cmp::Reverse(orders.events[*event].starts_at));
    past.truncate(EVENTS_MAX);
    past
}
