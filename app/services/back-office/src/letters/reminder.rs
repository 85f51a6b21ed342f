//! Scheduling of the reminder on the day before an event.
//!
//! At 10:00 the leader stores a letter to the people whose first day is tomorrow. Its id follows from the event and
//! that time, so a new leader or a change of the hour adds no second one, and another date has its own. It goes to
//! those who hold tickets when it is stored, which is later if the event has moved or its reminder was turned on since.
//! Later buyers have only just been sent their tickets.
//!
//! An event that is protected against resale has such a letter at its time of delivery too ([`super::delivery`]).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use base::input::id_of_key;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::{EventDetails, EventRecord};
use futures::future::BoxFuture;
use ledger::events::Sale;
use ledger::orders::Order;
use ledger::{BuyerId, EventId, OrderId, SectionNo, Timestamp};
use mail::has_passed;
use people::secrets::Purpose;
use people::{HouseId, LetterId, LetterPart};
use sale::orders::reminder::on_day_before;
use sale::tickets::days::Schedule;
use sale::tickets::delivery::delivery_time;
use serde::{Deserialize, Serialize};

use super::manage::store;
use super::recipients::{has_address, held_places};
use crate::lists::source;

const PAUSE: Duration = Duration::from_secs(10);

/// Longer than from a reminder's time to the end of the next day. The letter is kept for this long, so that it is not
/// stored again.
const KEPT_MS: u64 = 2 * 24 * 3_600_000;

/// The orders in which each recipient has tickets.
pub(super) type Holders = BTreeMap<BuyerId, BTreeSet<OrderId>>;

/// The reminder of one date of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct EventReminder {
    pub event: EventId,
    /// 10:00 on the day before, or the time of delivery.
    at: Timestamp,
    /// Whether it delivers the withheld tickets.
    pub is_delivery: bool,
}

/// The stored form of an [`EventReminder`].
#[derive(Serialize, Deserialize)]
struct Content(u128, u64, #[serde(default)] bool);

impl EventReminder {
    /// The reminder of an event or a day that begins at `start`, if its time has come and is not over.
    fn of(record: &EventRecord, start: Timestamp, now: Timestamp) -> Option<Self> {
        let is_on = record.details.has_reminder && record.plan.rules.sale != Sale::Cancelled;
        if !is_on || start <= now || start > now.plus_ms(KEPT_MS) {
            return None;
        }
        let at = on_day_before(start, &record.details.time_zone)?;
        let event = record.plan.event;
        (at <= now).then_some(Self {
            event,
            at,
            is_delivery: false,
        })
    }

    pub fn delivery_at(event: EventId, at: Timestamp) -> Self {
        Self {
            event,
            at,
            is_delivery: true,
        }
    }

    /// The delivery of a protected event's tickets, if its time has come and is not over.
    pub fn delivery_of(record: &EventRecord, now: Timestamp) -> Option<Self> {
        let is_on = record.details.has_resale_protection && record.plan.rules.sale != Sale::Cancelled;
        let at = delivery_time(record).filter(|at| is_on && *at <= now && now < at.plus_ms(KEPT_MS))?;
        Some(Self::delivery_at(record.plan.event, at))
    }

    /// Whether it is a delivery that no change of the event's times has replaced.
    pub fn is_present_delivery(self, record: &EventRecord) -> bool {
        let is_moved = record.details.has_resale_protection && delivery_time(record) != Some(self.at);
        self.is_delivery && !is_moved
    }

    /// Whether it is the one for a person with tickets of these sections.
    pub fn is_for(self, record: &EventRecord, sections: &[SectionNo], now: Timestamp) -> bool {
        let start = first_start(&record.details, sections).filter(|_| !sections.is_empty());
        start.and_then(|start| Self::of(record, start, now)) == Some(self)
    }

    /// The recipients according to the local replicas. It reads all orders of the event.
    pub async fn holders(self, context: &Context) -> Result<Holders, Problem> {
        let record = context.event(self.event)?;
        context.catch_up_event(&record.plan).await?;
        let own = context.clone();
        let find = move || self.find_holders(&own, &record);
        context.calculations.run(None, find).await?
    }

    fn find_holders(self, context: &Context, record: &EventRecord) -> Result<Holders, Problem> {
        let (mut holders, mut sections) = (Holders::new(), BTreeMap::<BuyerId, Vec<_>>::new());
        for id in source::orders(context, record)? {
            let Some(order) = context.read(id.home(), |ledger, _| ledger.order(id).cloned())? else {
                continue;
            };
            // An order that a fraud review has delayed gets an email of its own.
            let review = read_people(&*context.backend, |people, _| people.order_review(id));
            if self.is_delivery && review.is_some_and(|it| it.delivery >= Some(self.at)) {
                continue;
            }
            for (holder, section) in reminded_tickets(context, record, &order)? {
                if has_address(context, holder, id) {
                    holders.entry(holder).or_default().insert(id);
                    sections.entry(holder).or_default().push(section);
                }
            }
        }
        let now = context.backend.now();
        holders.retain(|holder, _| self.is_delivery || self.is_for(record, &sections[holder], now));
        Ok(holders)
    }

    fn letter(self) -> LetterId {
        let at = self.at.0.to_string();
        let purpose = if self.is_delivery {
            "usher delivery 1"
        } else {
            "usher reminder 1"
        };
        LetterId(id_of_key(purpose, self.event.0, &at))
    }

    fn seal(self, context: &Context) -> Bytes {
        let plain = serde_json::to_vec(&Content(self.event.0, self.at.0, self.is_delivery));
        let plain = plain.expect("numbers can be written as JSON");
        let secrets = &context.config.people;
        secrets.seal(Purpose::Letter, context.random_bytes(), &plain)
    }

    /// `None` if the letter was damaged, or encrypted with the secret of another cluster.
    pub fn open(context: &Context, sealed: &[u8]) -> Option<Self> {
        let plain = context.config.people.open(Purpose::Letter, sealed)?;
        let Content(event, at, is_delivery) = serde_json::from_slice(&plain).ok()?;
        Some(Self {
            event: EventId(event),
            at: Timestamp(at),
            is_delivery,
        })
    }

    pub fn is_stored(self, context: &Context) -> bool {
        read_people(&*context.backend, |people, _| {
            let letter = people.letter(self.letter());
            letter.is_some_and(|letter| letter.is_complete)
        })
    }

    async fn queue(self, context: &Context, house: HouseId) -> Result<(), Problem> {
        // This node's clock can be ahead. If the log does not confirm the time, the next round asks again.
        if has_passed(&*context.backend, self.at).await != Ok(true) {
            return Ok(());
        }
        self.store(context, house).await
    }

    /// A repetition completes the letter.
    pub async fn store(self, context: &Context, house: HouseId) -> Result<(), Problem> {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
        let letter = LetterPart {
            letter: self.letter(),
            events: Vec::new(),
            content: self.seal(context),
            persons: self.holders(context).await?.into_keys().collect(),
            is_last: true,
            until: self.at.plus_ms(KEPT_MS),
        };
        store(context, Some(house), letter).await
    }
}

/// When tickets of these sections first admit.
fn first_start(details: &EventDetails, sections: &[SectionNo]) -> Option<Timestamp> {
    let span = Schedule::of(details, sections).span();
    span.map(|(start, _)| start).or(details.starts_at)
}

/// Holder and section of each valid ticket or extra.
pub(super) fn reminded_tickets(
    context: &Context,
    record: &EventRecord,
    order: &Order,
) -> Result<Vec<(BuyerId, SectionNo)>, Problem> {
    let held = held_places(context, order)?.into_iter();
    let held = held.filter(|it| !it.is_donation(record));
    Ok(held.map(|it| (it.holder, it.section)).collect())
}

/// Queues reminders when their time has come. Never returns.
pub fn run_reminders(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        loop {
            queue_reminders(&context).await;
            tokio::time::sleep(PAUSE).await;
        }
    })
}

/// Queues the reminders that are due. The next call repeats one that has failed.
pub fn queue_reminders(context: &Context) -> BoxFuture<'_, ()> {
    Box::pin(async move {
        let now = context.backend.now();
        let records: Vec<Arc<EventRecord>> = read_catalogue(&*context.backend, |catalogue| {
            let events = catalogue.events();
            let events = events.filter(|it| it.details.has_reminder || it.details.has_resale_protection);
            Vec::from_iter(events.cloned())
        });
        for record in records {
            for reminder in due_reminders(&record, now) {
                if !reminder.is_stored(context)
                    && let Err(problem) = reminder.queue(context, HouseId(record.organizer)).await
                {
                    let event = reminder.event;
                    tracing::warn!(?event, ?problem, "the reminder of an event is not queued yet");
                }
            }
        }
    })
}

fn due_reminders(record: &EventRecord, now: Timestamp) -> Vec<EventReminder> {
    let days = record.details.days.iter().map(|day| day.starts_at);
    let starts = record.details.starts_at.into_iter().chain(days);
    let due = starts.filter_map(|start| EventReminder::of(record, start, now));
    // An event that was published later has no order from before.
    let mut due: Vec<_> = due.filter(|it| record.created_at < it.at).collect();
    due.dedup();
    due.extend(EventReminder::delivery_of(record, now));
    due
}
