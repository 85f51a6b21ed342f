//! `/api/v1/events/{id}/review/rules`: how much each sign counts for the house that runs the event.

use axum::extract::State;
use catalogue::backend::SYSTEM;
use catalogue::text;
use catalogue::{CatalogueCommand, EventRecord, House, ReviewRules, ReviewSign, ReviewWeight};
use people::HouseId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::weights::{SCORE_MAX, defaults, name};
use crate::auth::{AuditContext, Caller, Task};
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::problem::Problem;
use crate::rejections;
use crate::state::AppState;

#[derive(Serialize, ToSchema)]
pub struct ReviewRulesView {
    /// Every change of the house adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    revision: u64,
    /// Orders with this score are listed.
    #[schema(minimum = 1, maximum = 100)]
    threshold: u8,
    signs: Vec<ReviewSignView>,
}

#[derive(Serialize, ToSchema)]
struct ReviewSignView {
    sign: &'static str,
    #[schema(minimum = 0, maximum = 100)]
    points: u8,
    /// Whether the points are subtracted.
    speaks_for_buyer: bool,
}

/// Absent members stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReviewRulesChange {
    /// The revision that was read and is replaced.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    revision: u64,
    #[schema(minimum = 1, maximum = 100)]
    threshold: Option<u8>,
    #[serde(default)]
    #[schema(max_items = 10)]
    signs: Vec<ReviewSignPoints>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReviewSignPoints {
    /// As in the answer, for example `shared_card`.
    sign: String,
    /// 0: the sign does not count. Those that speak for a reseller have 100 together at most.
    #[schema(minimum = 0, maximum = 100)]
    points: u8,
}

/// The revision of the house that runs an event, and its rules.
pub(super) fn present_rules(state: &AppState, record: &EventRecord) -> (u64, ReviewRules) {
    let house = state.backend.house(HouseId(record.organizer));
    let revision = house.as_ref().map_or(0, |house| house.revision);
    let own = house.and_then(|house| house.review.clone());
    (revision, own.unwrap_or_else(defaults))
}

/// The rules with a change of some of them.
pub(super) fn changed(
    known: &ReviewRules,
    threshold: Option<u8>,
    signs: &[ReviewSignPoints],
) -> Result<ReviewRules, Problem> {
    let threshold = threshold.unwrap_or(known.threshold);
    if !(1..=SCORE_MAX).contains(&threshold) {
        return Err(Problem::field("threshold", "1 to 100"));
    }
    let mut weights: Vec<ReviewWeight> = known.weights.clone();
    for (number, change) in signs.iter().enumerate() {
        let field = |name: &str| format!("signs[{number}].{name}");
        let mut all = ReviewSign::ALL.into_iter();
        let sign = all.find(|sign| name(*sign) == change.sign);
        let sign = sign.ok_or_else(|| Problem::field(field("sign"), "there is no such sign"))?;
        if change.points > SCORE_MAX {
            return Err(Problem::field(field("points"), "0 to 100"));
        }
        weights.retain(|weight| weight.sign != sign);
        weights.push(ReviewWeight {
            sign,
            points: change.points,
        });
    }
    weights.sort_by_key(|weight| weight.sign);
    let against = weights.iter();
    let against = against.filter(|weight| !weight.sign.speaks_for_buyer());
    let sum: u32 = against.map(|weight| u32::from(weight.points)).sum();
    if sum > u32::from(SCORE_MAX) {
        let detail = format!("signs of a reseller have 100 points together at most, not {sum}");
        return Err(Problem::field("signs", detail));
    }
    Ok(ReviewRules { threshold, weights })
}

/// How much each sign counts.
#[utoipa::path(get, path = "/api/v1/events/{id}/review/rules", tag = "review", params(("id" = String, Path)),
    responses((status = 200, body = ReviewRulesView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<ReviewRulesView>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::People, &record)?;
    Ok(axum::Json(ReviewRulesView::of(&state, &record)))
}

/// Changes how much each sign counts, for all events of the house. Needs the role for everything.
#[utoipa::path(patch, path = "/api/v1/events/{id}/review/rules", tag = "review", params(("id" = String, Path)),
    request_body = ReviewRulesChange,
    responses((status = 200, body = ReviewRulesView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Json(request): Json<ReviewRulesChange>,
) -> Result<axum::Json<ReviewRulesView>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::House, &record)?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let house = HouseId(record.organizer);
    let (revision, known) = present_rules(&state, &record);
    let rules = changed(&known, request.threshold, &request.signs)?;
    if rules == known && request.revision == revision {
        return Ok(axum::Json(ReviewRulesView::of(&state, &record)));
    }
    let content = state.backend.house(house);
    let content = content.map_or(House::default(), |content| (*content).clone());
    let content = Box::new(House {
        revision: request.revision.saturating_add(1),
        review: Some(rules).filter(|rules| *rules != defaults()),
        ..content
    });
    let entry = audit.entry(&state, "house.review_rules", text::id(house.0));
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = state.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    state.backend.catch_up(SYSTEM, deadline).await?;
    Ok(axum::Json(ReviewRulesView::of(&state, &record)))
}

impl ReviewRulesView {
    fn of(state: &AppState, record: &EventRecord) -> Self {
        let (revision, rules) = present_rules(state, record);
        let points = |sign| {
            let mut weights = rules.weights.iter();
            let weight = weights.find(|weight| weight.sign == sign);
            weight.map_or(0, |weight| weight.points)
        };
        let view = |sign: ReviewSign| ReviewSignView {
            sign: name(sign),
            points: points(sign),
            speaks_for_buyer: sign.speaks_for_buyer(),
        };
        Self {
            revision,
            threshold: rules.threshold,
            signs: ReviewSign::ALL.map(view).into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_signs_of_a_reseller_never_exceed_the_highest_score() {
        let points = |sign: &str, points| ReviewSignPoints {
            sign: sign.to_owned(),
            points,
        };
        let known = defaults();
        let same = changed(&known, None, &[]).expect("valid rules");
        assert_eq!(same, known);
        let refused = |signs: &[ReviewSignPoints]| changed(&known, None, signs).is_err();
        assert!(refused(&[points("fast", 9)]));
        assert!(refused(&[points("slow", 1)]));
        assert!(!refused(&[points("fast", 9), points("at_once", 9)]));
        assert!(!refused(&[points("regular", 100)]));
        assert!(changed(&known, Some(0), &[]).is_err());
        assert!(changed(&known, Some(101), &[]).is_err());
    }
}
