//! A house's signal weights and threshold: reading and changing them.

use api_types::problem::Problem;
use api_types::review::{ReviewRulesChange, ReviewRulesView, ReviewSignPoints, ReviewSignView};
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{CatalogueCommand, EventRecord, House, ReviewRules, ReviewSign, ReviewWeight, text};
use people::HouseId;

use super::weights::{SCORE_MAX, defaults, name};

/// The revision of the house that runs an event, and its rules.
pub(super) fn present_rules(context: &Context, record: &EventRecord) -> (u64, ReviewRules) {
    let house = context.backend.house(HouseId(record.organizer));
    let revision = house.as_ref().map_or(0, |house| house.revision);
    let own = house.and_then(|house| house.review.clone());
    (revision, own.unwrap_or_else(defaults))
}

/// The rules with a change of some of them.
#[doc(hidden)]
pub fn changed(known: &ReviewRules, threshold: Option<u8>, signs: &[ReviewSignPoints]) -> Result<ReviewRules, Problem> {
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

/// How much each signal counts.
pub async fn show(context: &Context, caller: Caller, event_id: &str) -> Result<ReviewRulesView, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::People, &record)?;
    Ok(review_rules_view(context, &record))
}

/// Changes how much each signal counts, for all events of the house.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: ReviewRulesChange,
) -> Result<ReviewRulesView, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::House, &record)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let house = HouseId(record.organizer);
    let (revision, known) = present_rules(context, &record);
    let rules = changed(&known, request.threshold, &request.signs)?;
    if rules == known && request.revision == revision {
        return Ok(review_rules_view(context, &record));
    }
    let content = context.backend.house(house);
    let content = content.map_or(House::default(), |content| (*content).clone());
    let content = Box::new(House {
        revision: request.revision.saturating_add(1),
        review: Some(rules).filter(|rules| *rules != defaults()),
        ..content
    });
    let entry = audit.entry(context, "house.review_rules", text::id(house.0));
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(review_rules_view(context, &record))
}

pub(crate) fn review_rules_view(context: &Context, record: &EventRecord) -> ReviewRulesView {
    let (revision, rules) = present_rules(context, record);
    let points = |sign| {
        let mut weights = rules.weights.iter();
        let weight = weights.find(|weight| weight.sign == sign);
        weight.map_or(0, |weight| weight.points)
    };
    let view = |sign: ReviewSign| ReviewSignView {
        sign: name(sign).into(),
        points: points(sign),
        speaks_for_buyer: sign.speaks_for_buyer(),
    };
    ReviewRulesView {
        revision,
        threshold: rules.threshold,
        signs: ReviewSign::ALL.map(view).into(),
    }
}
