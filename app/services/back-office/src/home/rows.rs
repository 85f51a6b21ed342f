//! The list of events: a row for each production, tour or festival.

use std::collections::{BTreeMap, BTreeSet};

use api_types::gauge::Gauge;
use api_types::home::{DAYS, HomeRow, HomeRowKind, ROWS_PER_PAGE, RunningSale, VenueTime};
use api_types::problem::Problem;
use api_types::season::SeasonTotals;
use base::Context;
use catalogue::{EventRecord, text};
use ledger::Timestamp;
use ledger::events::{Audience, Sale};
use locale::format::known;
use sale::events::areas::tier_for;
use sale::events::browse::counts_by_section;
use sale::events::tour::{Members, time_unless_never};

use super::{Entry, Filter};
use crate::live::areas::Areas;
use crate::season::add;
use crate::season::filter::is_over;

/// The states of a sale, the most active first.
const STATES: [&str; 6] = ["open", "paused", "scheduled", "sold_out", "closed", "cancelled"];

pub(super) struct List {
    pub upcoming: u64,
    pub past: u64,
    pub rows: Vec<HomeRow>,
    pub totals: SeasonTotals,
    pub next: Option<String>,
}

/// The matching events of a row by their start; at least one.
struct Group<'a> {
    dates: Vec<&'a Entry>,
    state: State,
}

/// The sale of a row.
#[derive(Default)]
struct State {
    sale: String,
    opens_at: Option<Timestamp>,
    sells_in_phases: bool,
    running: Option<RunningSale>,
}

impl List {
    /// `entries` are sorted by their start.
    pub fn read(context: &Context, entries: &[Entry], filter: &Filter, now: Timestamp) -> Result<Self, Problem> {
        let season = &filter.season;
        let row_of = |entry: &Entry| filter.group.map_or(entry.group, |_| entry.date.event.0);
        let matching = entries.iter().filter(|it| {
            filter
                .group
                .is_none_or(|group| [it.group, it.date.production.0].contains(&group))
                && season.has_words_and_day(&it.event)
        });
        let (mut upcoming, mut past) = (BTreeSet::new(), BTreeSet::new());
        let (mut totals, mut by_row) = (SeasonTotals::default(), BTreeMap::<_, Vec<_>>::new());
        for entry in matching {
            let date = &entry.date.view;
            // A night that sells in phases has the state of its phase.
            let sale = if date.live.as_ref().is_some_and(|it| it.sells_in_phases) {
                State::read(context, &[entry], now)?.sale
            } else {
                date.sale.clone()
            };
            if !season.has_state(date, &sale) {
                continue;
            }
            if is_over(&entry.event, now) {
                past.insert(row_of(entry));
            } else {
                upcoming.insert(row_of(entry));
            };
            if season.is_in_period(&entry.event, now) {
                add(&mut totals, date);
                by_row.entry(row_of(entry)).or_default().push(entry);
            }
        }
        let mut groups = Vec::with_capacity(by_row.len());
        for dates in by_row.into_values() {
            let state = State::read(context, &dates, now)?;
            groups.push(Group { dates, state });
        }
        let position = |entry: &Entry| (entry.date.at, entry.date.event);
        if season.is_latest_first() {
            groups.sort_by_key(|it| std::cmp::Reverse(position(it.last())));
        } else {
            groups.sort_by_key(|it| (it.state.running.is_none(), position(it.dates[0])));
        }
        // After a row that no longer matches, the list begins anew.
        let is_cursor = |it: &Group<'_>| it.dates.iter().any(|it| Some(it.date.event) == season.after());
        let skipped = groups.iter().position(is_cursor).map_or(0, |last| last + 1);
        let end = skipped + ROWS_PER_PAGE;
        let next = (end < groups.len()).then(|| text::id(groups[end - 1].last().date.event.0));
        let page = groups.into_iter().take(end).skip(skipped);
        Ok(Self {
            upcoming: upcoming.len() as u64,
            past: past.len() as u64,
            rows: page.map(|it| it.row(context, now)).collect::<Result<_, _>>()?,
            totals,
            next,
        })
    }
}

impl State {
    fn read(context: &Context, dates: &[&Entry], now: Timestamp) -> Result<Self, Problem> {
        let mut states = Vec::with_capacity(dates.len());
        // The phases of a tour are the same for all its nights.
        let mut tours = BTreeSet::new();
        for entry in dates {
            let mut state = Self {
                sale: entry.date.view.sale.clone(),
                ..Self::default()
            };
            if let Some(record) = entry.event.live_record() {
                let rules = &record.plan.rules;
                state.opens_at = Some(rules.opens_at.max(rules.phases_until()));
                let can_sell = matches!(&*state.sale, "open" | "scheduled");
                if can_sell && now < rules.phases_until() {
                    if !tours.insert(record.plan.tour_id()) {
                        continue;
                    }
                    state.read_phases(context, record, now)?;
                } else if state.sale == "open" {
                    let waiting = waiting(context, record)?;
                    let phase = None;
                    state.running = (waiting > 0).then_some(RunningSale { phase, waiting });
                }
            }
            states.push(state);
        }
        let activity = |it: &Self| {
            let rank = STATES.iter().position(|state| *state == it.sale);
            (it.running.is_none(), rank, it.opens_at.is_none(), it.opens_at)
        };
        Ok(states.into_iter().min_by_key(activity).unwrap_or_default())
    }

    /// Takes the state of the phase that is open, or else of the next one.
    fn read_phases(&mut self, context: &Context, night: &EventRecord, now: Timestamp) -> Result<(), Problem> {
        let phases = Members::of(context, night).phases;
        let Some(phase) = phases.iter().find(|it| !it.plan.rules.has_phase_ended(now)) else {
            return Ok(());
        };
        let rules = &phase.plan.rules;
        (self.opens_at, self.sells_in_phases) = (Some(rules.opens_at), true);
        let sale = match rules.sale {
            Sale::Paused => "paused",
            _ if now < rules.opens_at => "scheduled",
            _ => "open",
        };
        if sale == "open" {
            self.running = Some(RunningSale {
                phase: Some(phase.name.clone()),
                waiting: waiting(context, phase)?,
            });
        }
        self.sale = sale.to_owned();
        Ok(())
    }
}

/// The number of people in the waiting room of an event or a phase.
fn waiting(context: &Context, record: &EventRecord) -> Result<u64, Problem> {
    let rules = &record.plan.rules;
    if rules.queue.is_none() {
        return Ok(0);
    }
    context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event);
        room.map_or(0, |room| room.status(rules).waiting)
    })
}

impl Group<'_> {
    fn last(&self) -> &Entry {
        self.dates[self.dates.len() - 1]
    }

    fn kind(&self) -> HomeRowKind {
        let tour = |it: &Entry| it.event.live_record().map(|it| it.plan.tour_id());
        let first = self.dates[0];
        let is_tour = tour(first).is_some() && self.dates.iter().all(|it| tour(it) == tour(first));
        let has_days = (first.event.live_record()).is_some_and(|it| !it.details.days.is_empty());
        match self.dates.len() {
            1 if has_days => HomeRowKind::Festival,
            1 => HomeRowKind::Date,
            _ if is_tour => HomeRowKind::Tour,
            _ => HomeRowKind::Dates,
        }
    }

    fn row(self, context: &Context, now: Timestamp) -> Result<HomeRow, Problem> {
        let (first, last, kind) = (self.dates[0], self.last(), self.kind());
        let dates = || self.dates.iter().map(|it| &it.date.view);
        let time = |entry: &Entry, at: Option<Timestamp>| {
            Some(VenueTime {
                at: text::time(at?),
                time_zone: known(entry.event.time_zone()),
            })
        };
        let days = last.event.live_record().map(|it| &it.details.days);
        let last_day = days.and_then(|days| days.last()).map(|day| day.starts_at);
        let mut records = self.dates.iter().filter_map(|it| it.event.live_record());
        let mut totals = SeasonTotals::default();
        dates().for_each(|date| add(&mut totals, date));
        let tickets_on = |day| self.dates.iter().map(|it| it.sales.tickets_on(day)).sum::<u32>();
        let venue = &first.date.view.venue;
        let mut row = HomeRow {
            kind,
            production_id: text::id(first.group),
            event_id: first.date.view.event_id.clone(),
            name: first.date.view.name.clone(),
            venue: dates().all(|it| it.venue == *venue).then(|| venue.clone()),
            picture: records.find_map(|it| it.details.picture).map(|it| text::id(it.0)),
            first: time(first, first.event.starts_at()),
            last: time(last, last_day.or(last.event.starts_at())),
            sale: self.state.sale.clone(),
            opens_at: self.state.opens_at.and_then(time_unless_never),
            unlisted: dates().all(|it| it.live.as_ref().is_some_and(|it| it.unlisted)),
            sells_in_phases: self.state.sells_in_phases,
            live: self.state.running.clone(),
            dates_sold_out: dates().filter(|it| it.sale == "sold_out").count() as u64,
            dates_paused: dates().filter(|it| it.sale == "paused").count() as u64,
            tier_sold_out: None,
            gauges: self
                .dates
                .iter()
                .filter(|it| it.date.view.sale != "cancelled")
                .map(|it| gauge(it))
                .collect::<Option<_>>()
                .unwrap_or_default(),
            tickets_by_day: (0..DAYS).map(tickets_on).collect(),
            totals,
        };
        let only = first.event.live_record().filter(|_| self.dates.len() == 1);
        if let Some(record) = only.filter(|it| !it.details.areas.is_empty()) {
            let by_section = &counts_by_section(context, record)?;
            let areas = Areas {
                record,
                by_section,
                now,
            };
            row.tier_sold_out = tier_sold_out(&areas);
            if kind == HomeRowKind::Festival {
                row.gauges = record.details.days.iter().map(|day| areas.gauge(day)).collect();
            }
        }
        Ok(row)
    }
}

/// `None` for an archived event.
fn gauge(entry: &Entry) -> Option<Gauge> {
    let counts = entry.date.view.live.as_ref()?.counts;
    // The places of an area count as blocked before and after its sale.
    let has_areas = !entry.event.live_record()?.details.areas.is_empty();
    Some(Gauge {
        day: None,
        sold: entry.date.view.totals.tickets,
        held: counts.held,
        available: counts.available,
        capacity: counts
            .capacity
            .saturating_sub(if has_areas { 0 } else { counts.blocked }),
    })
}

/// The name of the first sold-out tier of a public ticket that its current tier follows.
fn tier_sold_out(areas: &Areas<'_>) -> Option<String> {
    let all = areas.record.details.areas.iter();
    let mut tickets = all.filter(|it| !it.is_extra() && it.audience == Audience::Public);
    tickets.find_map(|area| {
        let current = tier_for(area, areas.by_section, 1, &[], areas.now)?;
        let before = area.tiers.iter().take_while(|it| it.section != current).last()?;
        areas.is_taken(before).then(|| before.name.clone())
    })
}
