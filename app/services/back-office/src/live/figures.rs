//! Figures of a running sale. Only a few numbers are copied under the ledgers' locks.

use std::collections::BTreeMap;

use api_types::events::{CountsView, TourMembership};
use api_types::live::{CategoryView, DayView, LiveQueueView, LiveSale, PhaseQueueView, SpanView};
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::{EventRecord, text};
use ledger::events::{Layout, NEVER};
use ledger::queue::{WaitingRoom, WaitingRoomState};
use ledger::reports::Sold;
use ledger::{Ledger, Money, SectionNo, Timestamp};
use sale::accounts::code_queue::codes_per_second;
use sale::events::areas::total;
use sale::events::browse::{counts_by_section, sale_state};
use sale::events::tour::Members;
use sale::queue::state_name;

use super::areas::Areas;
use super::attention::Attention;
use super::days::SoldOverTime;
use super::forecast::{self, Span};
use super::listings::with_listings_sold;
use super::minutes::SoldMinutes;
use super::{festival, health};
use crate::events::payment_rate;
use crate::lists::money::whole;

/// Time over which the speed of the waiting room is measured.
const ADMISSION_MS: u64 = 300_000;

/// Figures of the event's orders, from their home shards.
#[derive(Default)]
struct Orders {
    age_ms: u64,
    paying: u64,
    income: i128,
    sold: Vec<(Timestamp, SectionNo, Sold)>,
    extras: Vec<(Timestamp, SectionNo, Sold)>,
}

impl Orders {
    fn read(&mut self, ledger: &Ledger, record: &EventRecord) {
        let event = record.plan.event;
        self.paying += u64::from(ledger.admission_counts(event).pinned);
        if let Some(totals) = ledger.totals(event) {
            self.income += totals.income();
        }
        if let Some(takings) = ledger.takings(event) {
            for sold @ (_, section, _) in takings.sold_from(Timestamp(0)) {
                if record.plan.is_extra(section) {
                    self.extras.push(sold);
                } else {
                    self.sold.push(sold);
                }
            }
        }
    }
}

/// # Errors
/// This node has no replica of a shard.
pub(super) fn read(
    context: &Context,
    record: &EventRecord,
    members: &Members,
    has_all_nights: bool,
    has_amounts: bool,
    tour_id: String,
) -> Result<LiveSale, Problem> {
    let now = context.backend.now();
    let (mut orders, mut attention) = (Orders::default(), Attention::new(now));
    let phases = members.phases.iter().map(|it| it.plan.event);
    let rooms: Vec<_> = phases.chain([record.plan.event]).collect();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, freshness| {
            orders.age_ms = orders.age_ms.max(freshness.age_ms);
            orders.read(ledger, record);
            attention.read_draws(ledger, &rooms);
            attention.read(ledger, record.plan.event);
        })?;
    }
    attention.read_review(context, record);
    for room in members.phases.iter().map(|it| &**it).chain([record]) {
        attention.read_groups(context, room)?;
    }
    let places = Places::of(context, record)?;
    let for_buyers = counts_by_section(context, record)?;
    // Also after the end of the online sale, because the box office waits until the event is resumed.
    let sale = if context.is_paused_by_repair(record) {
        "paused"
    } else {
        sale_state(record, now, &total(record, &for_buyers, now), &for_buyers)
    };
    let by_section = with_listings_sold(context, record, for_buyers)?;
    let (mut categories, mut positions) = categories(&places, &by_section);
    let areas = Areas {
        record,
        by_section: &by_section,
        now,
    };
    let (seated, mut extras) = (categories.len(), Vec::new());
    for area in &record.details.areas {
        let view = areas.view(&places, area);
        if area.is_extra() {
            extras.push(view);
        } else {
            positions.extend(area.sections().map(|it| (it, categories.len())));
            categories.push(view);
        }
    }
    let details = &record.details;
    let mut sold = SoldOverTime::new(&details.time_zone, now);
    let mut minutes = SoldMinutes::default();
    for (at, section, tickets) in &orders.sold {
        if let Some(category) = positions.get(section) {
            sold.add(*at, *category, *tickets);
            minutes.add(*at, tickets.tickets);
        }
    }
    for (position, category) in categories.iter_mut().enumerate() {
        let days = sold.by_day.values().filter_map(|day| day.get(&position));
        let revenue = days.fold(Money::ZERO, |sum, it| sum.saturating_add(it.price));
        category.revenue = has_amounts.then_some(revenue.0);
    }
    let counts = total(record, &by_section, now);
    let sold_out = if details.days.iter().any(|day| day.capacity.is_some()) {
        areas.sold_out(&orders.sold)
    } else {
        forecast::sold_out(counts.available + counts.held, &sold.by_minute, now)
    };
    let in_phases = now < record.plan.rules.phases_until();
    let health = if in_phases {
        health::of_tour(context, members, has_all_nights)?
    } else {
        health::read(context, &[record], &[])?
    };
    let queue = queue(context, record, now)?;
    let admitting = queue.as_ref().filter(|it| it.state == "open" && !in_phases);
    let is_selling = matches!(sale, "open" | "paused");
    // A sale can be open or paused before its planned opening.
    let opened_at = (record.plan.rules.opens_at).min(if is_selling { now } else { NEVER });
    Ok(LiveSale {
        event_id: text::id(record.plan.event.0),
        slug: details.slug().map(str::to_owned),
        unlisted: !details.is_listed(),
        name: record.name.clone(),
        at: text::time(now),
        age_ms: orders.age_ms,
        starts_at: details.starts_at.map(text::time),
        time_zone: Some(details.time_zone.clone()).filter(|zone| !zone.is_empty()),
        opens_at: text::time(record.plan.rules.opens_at),
        chart_id: details.chart.map(|chart| text::id(chart.0)),
        sale: sale.into(),
        tour: record.plan.rules.tour.as_ref().map(|tour| TourMembership {
            tour_id,
            sells_in_phases: now < tour.phases_until,
        }),
        currency: currency(record),
        income: has_amounts.then_some(whole(orders.income)),
        counts,
        paying: orders.paying,
        days: days(&sold, &categories, has_amounts),
        categories,
        extras,
        event_days: details.days.iter().map(|day| areas.day(day)).collect(),
        festival: (!details.days.is_empty())
            .then(|| festival::figures(&areas, &[&orders.sold, &orders.extras], &positions, seated, has_amounts)),
        sold_out: sold_out.filter(|_| sale == "open").map(span_view),
        by_minute: sold.by_minute,
        over_time: minutes.in_steps(opened_at, is_selling.then_some(now)),
        likely_served: admitting.map(|it| forecast::likely_served(it.waiting, counts.available)),
        served_per_minute: payment_rate::served(context, record.organizer),
        health,
        queue,
        phase_queues: phase_queues(context, members, now)?,
        attention: attention.finish(context),
    })
}

pub(crate) fn span_view(span: Span) -> SpanView {
    SpanView {
        from: text::time(span.from),
        to: text::time(span.to),
    }
}

/// The categories of the sections that are no tiers, by zone, and the position of each section's. A standing section is
/// a category of its own, because sections with the same price can be different days.
fn categories(places: &Places<'_>, by_section: &[CountsView]) -> (Vec<CategoryView>, BTreeMap<SectionNo, usize>) {
    let record = places.record();
    let mut members = BTreeMap::<_, Vec<SectionNo>>::new();
    let numbered = (0..).map(SectionNo).zip(&record.plan.sections);
    for (number, plan) in numbered.filter(|(_, plan)| plan.area.is_none()) {
        let standing = matches!(plan.layout, Layout::Standing { .. }).then_some(number);
        let key = (places.zone(number), standing);
        members.entry(key).or_default().push(number);
    }
    let (mut categories, mut positions) = (Vec::new(), BTreeMap::new());
    for (&(zone, standing), sections) in &members {
        let is_shared = standing.is_some() && members.keys().filter(|it| it.0 == zone).count() > 1;
        let in_hall = sections.first().and_then(|it| places.in_hall(*it));
        let (price_min, price_max) = prices(record, sections);
        let mut category = CategoryView {
            zone,
            price_min,
            price_max,
            revenue: None,
            name: in_hall.and_then(|it| it.category_name).filter(|_| !is_shared),
            sections: Vec::new(),
            counts: CountsView::default(),
            tiers: Vec::new(),
        };
        for &section in sections {
            positions.insert(section, categories.len());
            category.sections.push(record.section_name(section).to_owned());
            category.counts.add(by_section[usize::from(section.0)]);
        }
        categories.push(category);
    }
    (categories, positions)
}

/// The lowest and the highest regular price of some sections.
pub(super) fn prices(record: &EventRecord, sections: &[SectionNo]) -> (u64, u64) {
    let plans = sections.iter().map(|it| usize::from(it.0));
    let prices = plans.filter_map(|it| Some(record.plan.sections.get(it)?.price.0));
    (prices.clone().min().unwrap_or(0), prices.max().unwrap_or(0))
}

/// The latest day first.
fn days(sold: &SoldOverTime, categories: &[CategoryView], has_amounts: bool) -> Vec<DayView> {
    let days = sold.by_day.iter().rev();
    let day = |(date, by_category): (&jiff::civil::Date, &BTreeMap<usize, Sold>)| DayView {
        date: date.to_string(),
        sold: by_category.values().map(|sold| u64::from(sold.tickets)).sum(),
        price: has_amounts.then(|| {
            let prices = by_category.values().map(|sold| sold.price);
            prices.fold(Money::ZERO, Money::saturating_add).0
        }),
        by_category: (0..categories.len())
            .map(|category| by_category.get(&category).map_or(0, |sold| sold.tickets))
            .collect(),
    };
    days.map(day).collect()
}

fn phase_queues(context: &Context, members: &Members, now: Timestamp) -> Result<Vec<PhaseQueueView>, Problem> {
    let mut queues = Vec::new();
    for (record, phase) in members.terms() {
        if !record.plan.rules.has_phase_ended(now)
            && let Some(queue) = queue(context, record, now)?
        {
            queues.push(PhaseQueueView {
                phase_id: text::id(record.plan.event.0),
                number: phase.number,
                name: record.name.clone(),
                ends_at: (phase.ends_at != NEVER).then(|| text::time(phase.ends_at)),
                queue,
            });
        }
    }
    Ok(queues)
}

pub(super) fn queue(context: &Context, record: &EventRecord, now: Timestamp) -> Result<Option<LiveQueueView>, Problem> {
    let rules = &record.plan.rules;
    let Some(queue) = &rules.queue else {
        return Ok(None);
    };
    let codes_per_minute = (codes_per_second(context) * 60.0) as u64;
    context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event)?;
        let status = room.status(rules);
        let expected = (status.waiting * u64::from(status.verified_percent)).div_ceil(100);
        let speed = admitted_per_minute(room, now);
        let speed = speed.filter(|_| status.state == WaitingRoomState::Open);
        let empty = speed.and_then(|speed| {
            let most = f64::from(status.admit_per_minute);
            forecast::span(expected, [speed.min(most), speed.max(most)], now)
        });
        Some(LiveQueueView {
            state: state_name(status.state).into(),
            waiting: status.waiting,
            admitted: status.admitted,
            admit_per_minute: status.admit_per_minute,
            verify_at_turn: queue.verify_at_turn,
            codes_per_minute,
            empty: empty.map(span_view),
            message: record.details.room_message.as_ref().map(Into::into),
        })
    })
}

/// How fast people were admitted in the last minutes. Fewer are when few seats are left.
fn admitted_per_minute(room: &WaitingRoom, now: Timestamp) -> Option<f64> {
    let (began, admitted) = room.admitted_within(ADMISSION_MS, now)?;
    let minutes = (now.since_ms(began).max(1_000)) as f64 / 60_000.0;
    Some(admitted as f64 / minutes)
}
