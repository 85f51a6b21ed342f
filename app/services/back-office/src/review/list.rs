//! The list of suspicious orders of an event, with their risk signals.

use api_types::problem::Problem;
use api_types::review::{OrderReviews, ReviewQuery};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::halls::Places;
use base::identity::Caller;
use catalogue::backend::SYSTEM;
use catalogue::text;
use people::HouseId;
use sale::orders::contact::contact;
use sale::tickets::delivery::delivery_time;

use super::read::{events, read};
use super::rules::present_rules;
use super::scores::{ReviewCache, scored};
use super::view::{delivery, open_orders, reviewed_group};

const GROUPS_PER_PAGE: usize = 30;

/// Orders that look like a reseller's.
pub async fn list(
    context: &Context,
    cache: &ReviewCache,
    caller: Caller,
    event_id: &str,
    query: ReviewQuery,
) -> Result<OrderReviews, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::People, &record)?;
    // A clerk may have decided through another node a moment ago.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let (revision, rules) = present_rules(context, &record);
    let (now, key) = (context.backend.now(), (record.plan.event, revision));
    let (owned, weights) = (context.clone(), rules.clone());
    let events = events(context, &record).await?;
    let calculate = move || {
        let orders = read(&events)?;
        let (domains, contact) = (&owned.config.mail_domains, |it| contact(&owned, it));
        Ok(scored(&orders, domains, contact, &weights))
    };
    let scored = cache.get(key, now, &context.calculations, None, calculate);
    let scored = scored.await?;
    let (mut open, mut decided) = (Vec::new(), Vec::new());
    for group in scored.iter() {
        let orders = open_orders(context, group)?;
        match (orders.is_empty(), delivery(&orders)) {
            (true, _) => {}
            (false, None) => open.push((group, orders)),
            (false, Some(_)) => decided.push((group, orders)),
        }
    }
    open.extend(decided);
    let rest = open.iter().skip(query.skip.into());
    let more = rest.len() > GROUPS_PER_PAGE;
    let places = Places::of(context, &record)?;
    let sees_all_events = context.rights(&caller).may_in(Task::People, HouseId(record.organizer));
    let groups = rest
        .take(GROUPS_PER_PAGE)
        .map(|(group, orders)| reviewed_group(context, &places, &rules, group, orders, sees_all_events));
    Ok(OrderReviews {
        threshold: rules.threshold,
        delivers_at: delivery_time(&record).filter(|at| *at > now).map(text::time),
        groups: groups.collect(),
        more,
    })
}
