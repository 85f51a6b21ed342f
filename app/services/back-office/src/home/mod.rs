//! The figures of the back office's home page.
//!
//! They come from the running totals of the ledgers, and from the summaries of archived events. The only orders that
//! are read are those that may have a problem. The alert of the fraud review is the stored result of its latest
//! automatic run.
//!
//! | module | contents |
//! |---|---|
//! | `alerts` | problems of all events |
//! | `daily` | sales by day |
//! | `rows` | the list of productions, tours and festivals |

mod alerts;
mod daily;
mod rows;

use std::collections::BTreeMap;

use api_types::home::{HomeQuery, HomeView};
use api_types::problem::{Code, Problem};
use api_types::season::SeasonQuery;
use base::Context;
use base::archive::{AnyEvent, MoveWatch};
use base::auth::{ChosenHouse, Rights, Task};
use base::clients::Client;
use base::identity::Caller;
use catalogue::backend::read_catalogue;
use catalogue::text;
use ledger::EventId;
use locale::format::known;

use self::daily::{Calendar, EventSales};
use crate::bank_statements;
use crate::season::dates::{self, Date};
use crate::season::filter::SeasonFilter;

/// One of the caller's events with its figures.
struct Entry {
    event: AnyEvent,
    date: Date,
    /// The id of its tour if that has several nights, and otherwise of its production. The events of a group share a
    /// row.
    group: u128,
    sales: EventSales,
}

/// A valid [`HomeQuery`].
#[derive(Clone)]
struct Filter {
    season: SeasonFilter,
    group: Option<u128>,
}

impl Filter {
    fn parse(query: HomeQuery) -> Result<Self, Problem> {
        let invalid = || Problem::new(Code::QUERY_INVALID, "an id").at("production");
        let group = query.production.as_deref();
        let group = group.map(|id| text::parse_id(id).ok_or_else(invalid));
        Ok(Self {
            group: group.transpose()?,
            season: SeasonFilter::parse(SeasonQuery {
                period: Some(query.period().to_owned()),
                after: query.after,
                limit: None,
                search: query.search,
                first_day: query.first_day,
                last_day: query.last_day,
                state: query.state,
            })?,
        })
    }
}

/// The home page's figures for the caller's events, which are chosen as in [`own::list`](crate::events::own::list).
pub async fn show(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    query: HomeQuery,
) -> Result<HomeView, Problem> {
    let filter = &Filter::parse(query)?;
    let attempt = move || async move {
        let (reader, filter) = (context.clone(), filter.clone());
        let read = move || read(&reader, &caller, chosen, &filter);
        context.calculations.run(client, read).await?
    };
    context.until_unmoved(attempt).await
}

/// `None` if an event has entered or left the archive meanwhile.
fn read(context: &Context, caller: &Caller, chosen: ChosenHouse, filter: &Filter) -> Result<Option<HomeView>, Problem> {
    let (rights, now) = (context.rights(caller), context.backend.now());
    let events = context.any_events(rights.event_filter(Task::Figures, chosen));
    let live = events.iter().filter(|event| event.live_record().is_some());
    let Some(watch) = MoveWatch::begin(context, live.map(|event| event.id()).collect())? else {
        return Ok(None);
    };
    let zone = most_common_zone(&events).to_owned();
    let calendar = Calendar::new(&zone, now);
    let mut entries = entries(context, &rights, events)?;
    daily::read(context, &calendar, &mut entries)?;
    let alerts = alerts::read(context, &rights, &entries, now)?;
    let list = rows::List::read(context, &entries, filter, now)?;
    if watch.has_moved(context)? {
        return Ok(None);
    }
    // A caller without this right has no alert about the account.
    let bank = match rights.house(chosen, Task::Orders) {
        Ok(house) => bank_statements::entries::alert(context, house)?,
        Err(_) => None,
    };
    Ok(Some(HomeView {
        at: text::time(now),
        time_zone: known(&zone),
        events: entries.len() as u64,
        alerts,
        bank,
        restore_decisions: restore_decisions(context, caller)?,
        shop_problems: if context.is_shop_admin(caller) {
            context.shop_alarms().len() as u64
        } else {
            0
        },
        tickets: daily::tickets(context, &calendar, &entries),
        revenue: daily::revenue(context, &calendar, &entries),
        archived_with_sales: daily::archived_with_sales(&calendar, &entries),
        upcoming: list.upcoming,
        past: list.past,
        rows: list.rows,
        totals: list.totals,
        next: list.next,
    }))
}

/// The number of open decisions after a restore that the caller may make.
fn restore_decisions(context: &Context, caller: &Caller) -> Result<u64, Problem> {
    let was_restored = read_catalogue(&*context.backend, |it| !it.restores().is_empty());
    if was_restored && context.is_shop_admin(caller) {
        Ok(after_sale::restore::open_decisions(context)?.len() as u64)
    } else {
        Ok(0)
    }
}

/// The events by their start.
fn entries(context: &Context, rights: &Rights, events: Vec<AnyEvent>) -> Result<Vec<Entry>, Problem> {
    let mut dates = dates::read(context, rights, &events)?;
    dates.sort_by_key(|date| (date.at, date.event));
    let mut nights = BTreeMap::<EventId, usize>::new();
    for record in events.iter().filter_map(AnyEvent::live_record) {
        *nights.entry(record.plan.tour_id()).or_default() += 1;
    }
    let mut events: BTreeMap<_, _> = events.into_iter().map(|it| (it.id(), it)).collect();
    let entry = |date: Date| {
        let event = events.remove(&date.event)?;
        let tour = event.live_record().map(|record| record.plan.tour_id());
        let tour = tour.filter(|tour| nights.get(tour).is_some_and(|count| *count > 1));
        Some(Entry {
            group: tour.map_or(date.production.0, |tour| tour.0),
            event,
            date,
            sales: EventSales::default(),
        })
    };
    Ok(dates.into_iter().filter_map(entry).collect())
}

/// Empty if no event has a time zone.
pub(crate) fn most_common_zone(events: &[AnyEvent]) -> &str {
    let mut counts = BTreeMap::<&str, usize>::new();
    for zone in events.iter().map(AnyEvent::time_zone) {
        *counts.entry(zone).or_default() += 1;
    }
    counts.remove("");
    let most = counts.into_iter().max_by_key(|(_, count)| *count);
    most.map_or("", |(zone, _)| zone)
}
