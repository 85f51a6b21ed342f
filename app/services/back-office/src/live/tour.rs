//! Figures of a tour, added up from the running totals of its nights.

use std::collections::BTreeMap;

use api_types::live::AttentionView;
use api_types::orders::currency;
use api_types::problem::Problem;
use api_types::tour_live::{LiveNight, LivePhase, LiveSource, LiveTour};
use api_types::tours::{PhaseState, PhaseView};
use base::Context;
use catalogue::{EventRecord, text};
use ledger::events::Phase;
use ledger::reports::OTHER_SOURCE;
use ledger::{Ledger, SourceId, Timestamp};
use sale::events::areas::total;
use sale::events::browse::counts_by_section;
use sale::events::tour::Members;

use super::attention::Attention;
use super::figures::{queue, span_view};
use super::listings::with_listings_sold;
use super::minutes::SoldMinutes;
use super::{forecast, health};
use crate::events::payment_rate;
use crate::lists::money::whole;

/// Valid tickets without extras, from the home shards of their orders.
#[derive(Default)]
struct Sales {
    /// By position of the night.
    income: BTreeMap<usize, i128>,
    /// By number of the phase and position of the night.
    by_phase: BTreeMap<(u8, usize), u64>,
    by_source: BTreeMap<SourceId, u64>,
    /// By number of the phase.
    minutes: BTreeMap<u8, SoldMinutes>,
}

impl Sales {
    fn read(&mut self, ledger: &Ledger, position: usize, night: &EventRecord) {
        let plan = &night.plan;
        if let Some(totals) = ledger.totals(plan.event) {
            *self.income.entry(position).or_default() += totals.income();
        }
        let Some(takings) = ledger.takings(plan.event) else {
            return;
        };
        for (origin, section, tickets) in takings.by_origin() {
            if !plan.is_extra(section) {
                *self.by_phase.entry((origin.phase, position)).or_default() += u64::from(tickets);
                *self.by_source.entry(origin.source).or_default() += u64::from(tickets);
            }
        }
        for (at, section, phase, sold) in takings.sold_in_phases_from(Timestamp(0)) {
            if phase > 0 && !plan.is_extra(section) {
                self.minutes.entry(phase).or_default().add(at, sold.tickets);
            }
        }
    }
}

/// `members` has only the nights that the caller may see. `named` is the event of the request.
///
/// # Errors
/// This node has no replica of a shard.
pub(super) fn read(
    context: &Context,
    named: &EventRecord,
    members: &Members,
    has_all_nights: bool,
    has_amounts: bool,
    tour_id: String,
) -> Result<LiveTour, Problem> {
    let (now, mut sales) = (context.backend.now(), Sales::default());
    for shard in context.router()?.shards() {
        // The shard can apply commands between two nights.
        for (position, night) in members.nights.iter().enumerate() {
            context.read(shard, |ledger, _| sales.read(ledger, position, night))?;
        }
    }
    let view = members.view(context, named)?;
    let mut nights = Vec::new();
    for (position, (record, night)) in members.nights.iter().zip(view.nights).enumerate() {
        let income = sales.income.get(&position).copied().unwrap_or(0);
        let by_section = with_listings_sold(context, record, counts_by_section(context, record)?)?;
        nights.push(LiveNight {
            night,
            currency: currency(record),
            income: has_amounts.then_some(whole(income)),
            counts: total(record, &by_section, now),
            queue: queue(context, record, now)?,
        });
    }
    let mut phases = Vec::new();
    for ((record, terms), view) in members.terms().zip(view.phases) {
        let mut phase = phase(context, record, terms, view, &sales, now)?;
        if has_all_nights && phase.phase.state == PhaseState::Open {
            let held = nights.iter().map(|it| it.counts.held).sum();
            estimate(&mut phase, terms, &sales, held, now);
        }
        phases.push(phase);
    }
    let without_source = sales.by_source.remove(&SourceId::NONE).unwrap_or(0);
    Ok(LiveTour {
        tour_id,
        at: text::time(now),
        has_all_nights,
        nights,
        phases,
        sources: sources(context, members, &sales.by_source)?,
        without_source,
        served_per_minute: payment_rate::served(context, named.organizer),
        health: health::of_tour(context, members, has_all_nights)?,
        attention: attention(context, members, now)?,
    })
}

/// The alerts of the phases' draws and of all nights, with one entry for each kind.
fn attention(context: &Context, members: &Members, now: Timestamp) -> Result<Vec<AttentionView>, Problem> {
    let rooms = members.phases.iter().chain(&members.nights);
    let rooms: Vec<_> = rooms.map(|it| it.plan.event).collect();
    let mut of_tour = Attention::new(now);
    let nights = members.nights.iter();
    let mut nights: Vec<_> = nights.map(|it| (it.plan.event, Attention::new(now))).collect();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            of_tour.read_draws(ledger, &rooms);
            let events = nights.iter_mut().map(|(event, own)| (*event, own));
            Attention::read_events(ledger, events.collect(), context.config.archive.delivers_mail);
        })?;
    }
    for room in members.phases.iter().chain(&members.nights) {
        of_tour.read_groups(context, room)?;
    }
    for ((_, own), night) in nights.iter_mut().zip(&members.nights) {
        own.read_review(context, night);
    }
    let mut alerts = of_tour.finish(context);
    for alert in nights.into_iter().flat_map(|(_, own)| own.of_event(context)) {
        match alerts.iter_mut().find(|it| it.kind == alert.kind) {
            Some(known) => known.count += alert.count,
            None => alerts.push(alert),
        }
    }
    alerts.sort_by_key(|it| it.kind);
    Ok(alerts)
}

fn phase(
    context: &Context,
    record: &EventRecord,
    terms: &Phase,
    view: PhaseView,
    sales: &Sales,
    now: Timestamp,
) -> Result<LivePhase, Problem> {
    let rules = &record.plan.rules;
    let registered = context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event);
        room.map_or(0, |room| room.status(rules).joined)
    })?;
    let has_ended = rules.has_phase_ended(now);
    let mut queue = queue(context, record, now)?;
    if let Some(queue) = queue.as_mut().filter(|_| has_ended) {
        (queue.waiting, queue.empty) = (0, None);
    }
    let sold_at = |position| sales.by_phase.get(&(terms.number, position));
    let nights = 0..view.available.len();
    let none = SoldMinutes::default();
    let minutes = sales.minutes.get(&terms.number).unwrap_or(&none);
    Ok(LivePhase {
        share_percent: terms.share_percent,
        registered,
        sold: nights.map(|it| sold_at(it).copied().unwrap_or(0)).collect(),
        over_time: minutes.in_steps(rules.opens_at, (!has_ended).then_some(now)),
        queue,
        likely_served: None,
        sold_out: None,
        phase: view,
    })
}

/// Adds the estimates of an open phase. `held` are the reserved seats of all nights.
fn estimate(phase: &mut LivePhase, terms: &Phase, sales: &Sales, held: u64, now: Timestamp) {
    let available: u64 = phase.phase.available.iter().map(|it| it.seats).sum();
    let queue = phase.queue.as_ref().filter(|_| terms.ballot.is_none());
    phase.likely_served = queue.map(|it| forecast::likely_served(it.waiting, available));
    let minutes = sales.minutes.get(&terms.number);
    let span = minutes.and_then(|it| forecast::sold_out(available + held, &it.last_hour(now), now));
    phase.sold_out = span.filter(|it| it.to <= terms.ends_at).map(span_view);
}

/// `tickets` has no entry for the orders without a source.
fn sources(
    context: &Context,
    members: &Members,
    tickets: &BTreeMap<SourceId, u64>,
) -> Result<Vec<LiveSource>, Problem> {
    // Visits and tickets by name.
    let mut sums = BTreeMap::<String, (u64, u64)>::new();
    let mut names = BTreeMap::new();
    for night in &members.nights {
        for source in context.sources(night)? {
            // A tracking link wins over another name with the same hash, as in `name_of`.
            let id = SourceId::of(&source.name);
            if source.is_link || !names.contains_key(&id) {
                names.insert(id, source.name.clone());
            }
            let (visits, _) = sums.entry(source.name).or_default();
            *visits = visits.saturating_add(source.visits);
        }
    }
    for (id, tickets) in tickets {
        let name = names.remove(id).unwrap_or_else(|| OTHER_SOURCE.to_owned());
        sums.entry(name).or_default().1 += tickets;
    }
    let counted = sums.into_iter().filter(|(_, sum)| *sum != (0, 0));
    let mut sources: Vec<_> = counted
        .map(|(name, (visits, tickets))| LiveSource { name, visits, tickets })
        .collect();
    sources.sort_by_key(|it| std::cmp::Reverse((it.tickets, it.visits)));
    Ok(sources)
}
