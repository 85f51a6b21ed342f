//! The alerts of all of a caller's events, as far as their role can resolve them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use api_types::home::{AlertEvent, HomeAlert};
use api_types::live::{AttentionKind, AttentionView};
use api_types::problem::Problem;
use api_types::season::SeasonRevenue;
use base::Context;
use base::auth::{Rights, Task};
use catalogue::EventRecord;
use ledger::{EventId, Timestamp};
use sale::events::tour::Members;

use super::Entry;
use crate::live::attention::{Attention, PausedRefunds, is_unhealthy};

const ALERTS_MAX: usize = 100;

pub(super) fn read(
    context: &Context,
    rights: &Rights,
    entries: &[Entry],
    now: Timestamp,
) -> Result<Vec<HomeAlert>, Problem> {
    let live = || entries.iter().filter_map(|it| Some((it, it.event.live_record()?)));
    let mut found = BTreeMap::new();
    // The waiting rooms of events and phases. A phase is reported once, with the first night of its tour.
    let mut rooms = BTreeMap::<EventId, EventId>::new();
    let mut tours = BTreeMap::new();
    for (_, record) in live() {
        let event = record.plan.event;
        if rights.may(Task::Counter, record) {
            found.insert(event, Attention::new(now));
        }
        if rights.may(Task::People, record) {
            let own = found.entry(event).or_insert_with(|| Attention::new(now));
            own.read_review(context, record);
        }
        if rights.may(Task::Sale, record) {
            let own = found.entry(event).or_insert_with(|| Attention::new(now));
            own.read_groups(context, record)?;
            rooms.insert(event, event);
            if record.plan.rules.tour.is_some() {
                tours.entry(record.plan.tour_id()).or_insert(record);
            }
        }
    }
    for night in tours.into_values() {
        let phases = Members::of(context, night).phases;
        rooms.extend(phases.iter().map(|it| (it.plan.event, night.plan.event)));
        if let Some(own) = found.get_mut(&night.plan.event) {
            for phase in &phases {
                own.read_groups(context, phase)?;
            }
        }
    }
    let delivers_mail = context.config.archive.delivers_mail;
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            let events = found.iter_mut().map(|(event, own)| (*event, own));
            Attention::read_events(ledger, events.collect(), delivers_mail);
        })?;
    }
    for shard in context.router()?.shards() {
        for (room, kind) in context.read(shard, |ledger, _| Attention::waiting_draws(ledger, now))? {
            if let Some(event) = rooms.get(&room) {
                let attention = found.entry(*event);
                attention.or_insert_with(|| Attention::new(now)).note(kind);
            }
        }
    }
    let mut alerts = Vec::new();
    for (entry, record) in live() {
        if let Some(attention) = found.remove(&record.plan.event) {
            let refunds = attention.refunds;
            let views = attention.of_event(context).into_iter();
            alerts.extend(views.map(|view| alert(entry, record, view, refunds)));
        }
    }
    if is_unhealthy(context) {
        alerts.push(HomeAlert {
            kind: AttentionKind::NotReady,
            count: 1,
            order_id: None,
            phase_id: None,
            event: None,
            amount: None,
        });
    }
    alerts.sort_by_key(|it| (it.kind, Reverse(it.count)));
    alerts.truncate(ALERTS_MAX);
    Ok(alerts)
}

fn alert(entry: &Entry, record: &EventRecord, view: AttentionView, refunds: PausedRefunds) -> HomeAlert {
    let date = &entry.date.view;
    let sum = match view.kind {
        AttentionKind::RefundsFailed => Some(refunds.failed),
        AttentionKind::RefundsWait => Some(refunds.waiting),
        _ => None,
    };
    // The totals have no revenue if the caller may not see it.
    let amount = sum.zip(date.totals.revenue.first());
    HomeAlert {
        kind: view.kind,
        count: view.count,
        order_id: view.order_id,
        phase_id: view.phase_id,
        event: Some(AlertEvent {
            event_id: date.event_id.clone(),
            name: record.name.clone(),
            starts_at: date.starts_at.clone(),
            time_zone: date.time_zone.clone(),
        }),
        amount: amount.map(|(sum, revenue)| SeasonRevenue {
            currency: revenue.currency.clone(),
            amount: i64::try_from(sum.0).unwrap_or(i64::MAX),
        }),
    }
}
