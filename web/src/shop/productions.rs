//! Public lists of events grouped by production, for the shop's first page and the embedded list.

use std::collections::{BTreeMap, BTreeSet};

use api_types::client::calls;
use api_types::events::{EventList, EventSummary, ListQuery, SaleState};

use super::api_client::{Caller, Refusal};

const PAGE_DATES_MAX: usize = 300;

pub struct Production<T> {
    /// The next date that is available, or else the first one.
    pub shown: T,
    pub others: Vec<T>,
}

/// Whether tickets can be bought now or later.
pub fn is_available(event: &EventSummary) -> bool {
    matches!(
        event.sale(),
        SaleState::Open | SaleState::Paused | SaleState::Scheduled
    )
}

/// The dates of up to `limit` productions. Later dates of the same productions are on the next page.
pub async fn read_page(
    caller: &Caller,
    mut filter: ListQuery,
    limit: usize,
) -> Result<EventList, Refusal> {
    filter.limit = Some(limit + 1);
    loop {
        let call = calls::events_list().query(&filter);
        let mut list: EventList = caller.send(call).await?;
        let mut seen = BTreeSet::new();
        let excess = list.events.iter().position(|it| {
            seen.insert(it.production_id.clone());
            seen.len() > limit
        });
        if let Some(end) = excess {
            list.events.truncate(end);
            list.next = list.events.last().map(|it| it.event_id.clone());
        }
        if excess.is_some() || list.next.is_none() || filter.limit == Some(PAGE_DATES_MAX) {
            return Ok(list);
        }
        filter.limit = Some(PAGE_DATES_MAX);
    }
}

/// In the order of the shown dates.
pub fn by_production<T>(listed: Vec<T>, event: fn(&T) -> &EventSummary) -> Vec<Production<T>> {
    let mut groups: BTreeMap<String, Vec<(usize, T)>> = BTreeMap::new();
    for (position, date) in listed.into_iter().enumerate() {
        let id = event(&date).production_id.clone();
        groups.entry(id).or_default().push((position, date));
    }
    let production = |mut dates: Vec<(usize, T)>| {
        let next = dates.iter().position(|(_, it)| is_available(event(it)));
        let (position, shown) = dates.remove(next.unwrap_or(0));
        let others = dates.into_iter().map(|(_, date)| date).collect();
        (position, Production { shown, others })
    };
    let ordered: BTreeMap<usize, Production<T>> = groups.into_values().map(production).collect();
    ordered.into_values().collect()
}
