//! The season at a glance: the caller's events by production, with tickets, revenue and totals.
//!
//! The ledgers count seats and money as they change, and an archived event has its sums in the catalogue. So no order
//! is scanned, and no file is loaded.

pub(crate) mod dates;
pub(crate) mod filter;

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::season::{SeasonDate, SeasonProduction, SeasonQuery, SeasonTotals, SeasonView};
use base::Context;
use base::archive::MoveWatch;
use base::auth::{ChosenHouse, Task};
use base::clients::Client;
use base::identity::Caller;
use catalogue::text;

use self::dates::Date;
use self::filter::SeasonFilter;

/// A page of the caller's events, chosen as in [`own::list`](crate::events::own::list).
pub async fn show(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    query: SeasonQuery,
) -> Result<SeasonView, Problem> {
    let filter = &SeasonFilter::parse(query)?;
    let attempt = move || async move {
        let (reader, filter) = (context.clone(), filter.clone());
        let read = move || read(&reader, &caller, chosen, &filter);
        context.calculations.run(client, read).await?
    };
    context.until_unmoved(attempt).await
}

/// `None` if an event has entered or left the archive meanwhile.
fn read(
    context: &Context,
    caller: &Caller,
    chosen: ChosenHouse,
    filter: &SeasonFilter,
) -> Result<Option<SeasonView>, Problem> {
    let (rights, now) = (context.rights(caller), context.backend.now());
    let mut events = context.any_events(rights.event_filter(Task::Figures, chosen));
    events.retain(|event| filter.contains(event, now));
    let live = events.iter().filter(|event| event.live_record().is_some());
    let Some(watch) = MoveWatch::begin(context, live.map(|event| event.id()).collect())? else {
        return Ok(None);
    };
    let mut dates = dates::read(context, &rights, &events)?;
    if watch.has_moved(context)? {
        return Ok(None);
    }
    dates.retain(|date| filter.has_state(&date.view, &date.view.sale));
    Ok(Some(page(dates, filter)))
}

fn page(mut dates: Vec<Date>, filter: &SeasonFilter) -> SeasonView {
    dates.sort_by_key(|date| (date.at, date.event));
    if filter.is_latest_first() {
        dates.reverse();
    }
    let (mut totals, mut productions) = (SeasonTotals::default(), Vec::new());
    let mut positions = BTreeMap::new();
    for date in &dates {
        let position = *positions.entry(date.production.0).or_insert_with(|| {
            productions.push(SeasonProduction {
                production_id: text::id(date.production.0),
                name: date.view.name.clone(),
                totals: SeasonTotals::default(),
                dates: Vec::new(),
            });
            productions.len() - 1
        });
        add(&mut productions[position].totals, &date.view);
        add(&mut totals, &date.view);
    }
    dates.sort_by_cached_key(|date| positions[&date.production.0]);
    // After an event that no longer matches, the list begins anew.
    let last = dates.iter().position(|it| Some(it.event) == filter.after());
    let skipped = last.map_or(0, |last| last + 1);
    let end = skipped + filter.limit();
    let next = (end < dates.len()).then(|| text::id(dates[end - 1].event.0));
    for date in dates.into_iter().take(end).skip(skipped) {
        let position = positions[&date.production.0];
        productions[position].dates.push(date.view);
    }
    productions.retain(|production| !production.dates.is_empty());
    SeasonView {
        productions,
        totals,
        next,
    }
}

pub(crate) fn add(totals: &mut SeasonTotals, date: &SeasonDate) {
    totals.events += date.totals.events;
    totals.tickets += date.totals.tickets;
    totals.events_not_counted += date.totals.events_not_counted;
    for revenue in &date.totals.revenue {
        let sums = &mut totals.revenue;
        match sums.binary_search_by(|sum| sum.currency.cmp(&revenue.currency)) {
            Ok(at) => sums[at].amount = sums[at].amount.saturating_add(revenue.amount),
            Err(at) => sums.insert(at, revenue.clone()),
        }
    }
}
