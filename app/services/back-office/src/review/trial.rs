//! Backtest of review rules on past events.
//!
//! A buyer who attended the event was not a reseller. So a rule that would have flagged many of them produces false
//! positives.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::review::{ReviewHits, ReviewSignHits, ReviewTrial, ReviewTrialRequest};
use base::Context;
use base::archive::OpenEvent;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::{ReviewRules, ReviewSign};
use sale::orders::contact::contact;

use super::paid_orders::{PaidOrder, PaidOrders};
use super::read::{events, read};
use super::rules::{changed, present_rules};
use super::scores::assessed;
use super::weights::{name, score};

/// The latest ones, so that the answer takes a moment and not minutes.
const EVENTS_MAX: usize = 10;

fn add_hits(hits: &mut ReviewHits, orders: &[&PaidOrder]) {
    let came = orders.iter().filter(|order| order.has_come()).count();
    let count = |orders: usize| u32::try_from(orders).unwrap_or(u32::MAX);
    hits.orders = hits.orders.saturating_add(count(orders.len()));
    hits.came = hits.came.saturating_add(count(came));
}

/// For each signal, how many orders of past events show it, and how many of these people came to the event.
pub async fn run(
    context: &Context,
    caller: Caller,
    event_id: &str,
    request: ReviewTrialRequest,
) -> Result<ReviewTrial, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::People, &record)?;
    let (_, known) = present_rules(context, &record);
    let rules = changed(&known, request.threshold, &request.signs)?;
    let owned = context.clone();
    let mut events = events(context, &record).await?;
    let rights = context.rights(&caller);
    events.retain(|event| rights.may(Task::People, &event.record));
    let run = move || result(&owned, &events, &rules);
    let result = context.calculations.run(None, run).await??;
    Ok(result)
}

fn result(context: &Context, events: &[OpenEvent], rules: &ReviewRules) -> Result<ReviewTrial, Problem> {
    let orders = read(events)?;
    let past = past_events(&orders, context);
    let (mut all, mut listed) = (ReviewHits::default(), ReviewHits::default());
    let mut by_sign: BTreeMap<ReviewSign, ReviewHits> = BTreeMap::new();
    let (domains, contact) = (&context.config.mail_domains, |it| contact(context, it));
    for event in &past {
        for (group, found) in assessed(&orders, *event, domains, contact) {
            add_hits(&mut all, &group);
            if score(rules, &found) >= rules.threshold {
                add_hits(&mut listed, &group);
            }
            for found in found {
                add_hits(by_sign.entry(found.sign).or_default(), &group);
            }
        }
    }
    let hits = |sign| ReviewSignHits {
        sign: name(sign).into(),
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

/// Past events with at least one check-in, the newest first. Attendance at other events is unknown.
fn past_events(orders: &PaidOrders, context: &Context) -> Vec<usize> {
    let now = context.backend.now();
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
