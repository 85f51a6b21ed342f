//! The job's state and steps for one event or sale phase.
//!
//! An email is recorded right after it has entered the outbox. Only the loss of the leader between these two entries
//! repeats it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use after_sale::admin_mail;
use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::read_catalogue;
use catalogue::{Catalogue, CatalogueCommand, EventRecord, ResaleWatch};
use ledger::{BuyerId, ShardId, Timestamp};
use locale::Language;
use people::HouseId;
use sale::email::Email;
use sale::events::areas::total;
use sale::events::browse::{counts_by_section, sale_state};

use super::schedule::Schedule;
use super::{alerts, emails};
use crate::queue_groups::domain_of;
use crate::review::undecided::Undecided;

const RETRY_MS: u64 = 10_000;

/// New orders can take others off the review's list, and those could then never be decided. So during an alert, a
/// review that is older than this is repeated if the orders have changed.
const REVIEW_AGE_MS_MAX: u64 = 300_000;

/// The positions of the replicas at the beginning of a pass.
pub(super) struct Progress {
    pub now: Timestamp,
    applied: BTreeMap<ShardId, u64>,
    /// Every decision in a review, and every change of its weights, adds a record to the audit log.
    audit_number: u64,
}

impl Progress {
    pub fn read(context: &Context) -> Result<Self, Problem> {
        let mut applied = BTreeMap::new();
        for shard in context.router()?.shards() {
            applied.insert(shard, context.read(shard, |_, it| it.index)?);
        }
        Ok(Self {
            now: context.backend.now(),
            applied,
            audit_number: read_catalogue(&*context.backend, |it| it.audit_log().next_number()),
        })
    }
}

/// Running totals of an event over its shards.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Totals {
    orders: u32,
    sold: u32,
    available: u32,
    /// Entries of the waiting room.
    joined: u64,
}

/// The review behind an alert.
struct Review {
    undecided: Undecided,
    at: Timestamp,
    orders: u32,
    is_outdated: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    Review,
    Group,
}

pub(super) struct WatchedEvent {
    record: Arc<EventRecord>,
    shards: Vec<ShardId>,
    /// The log positions of `shards`, added up, at which `totals` were read. `None` if they have to be read and checked
    /// again.
    applied: Option<u64>,
    totals: Totals,
    audit_number: u64,
    schedule: Schedule,
    review: Option<Review>,
    watch: ResaleWatch,
    /// The catalogue's copy of `watch`; `None` after a proposal with an unknown outcome.
    recorded: Option<ResaleWatch>,
    /// Admins whose email is in the outbox.
    queued: BTreeSet<(Topic, BuyerId)>,
    failed_at: Option<Timestamp>,
}

impl WatchedEvent {
    pub fn new(catalogue: &Catalogue, record: &Arc<EventRecord>) -> Self {
        let watch = catalogue.resale_watch(record.plan.event);
        let mut new = Self {
            record: record.clone(),
            shards: Vec::new(),
            applied: None,
            totals: Totals::default(),
            audit_number: 0,
            schedule: Schedule::after(&watch),
            review: None,
            watch,
            recorded: Some(watch),
            queued: BTreeSet::new(),
            failed_at: None,
        };
        new.set_record(catalogue, record);
        new
    }

    pub fn record(&self) -> &Arc<EventRecord> {
        &self.record
    }

    pub fn set_record(&mut self, catalogue: &Catalogue, record: &Arc<EventRecord>) {
        let shards = catalogue.shards_of(record.plan.event);
        self.shards = shards.into_iter().flatten().collect();
        (self.record, self.applied) = (record.clone(), None);
    }

    /// Whether the event is upcoming, and not waiting after a failure.
    pub fn is_active(&self, now: Timestamp) -> bool {
        let has_waited = |at: Timestamp| at.0.abs_diff(now.0) >= RETRY_MS;
        self.failed_at.is_none_or(has_waited) && alerts::is_upcoming(&self.record, now)
    }

    pub fn note(&mut self, result: Result<(), Problem>, now: Timestamp) {
        if let Err(problem) = result {
            let event = self.record.plan.event;
            tracing::warn!(?event, ?problem, "the check for resellers is repeated later");
            (self.failed_at, self.applied) = (Some(now), None);
        }
    }

    /// Follows the sale and the organizer's decisions, without reading the event's orders.
    pub async fn update(&mut self, context: &Context, progress: &Progress) -> Result<(), Problem> {
        let (now, before) = (progress.now, self.totals);
        let positions = self.shards.iter().filter_map(|it| progress.applied.get(it));
        let applied = positions.fold(0, |sum: u64, it| sum.wrapping_add(*it));
        let known = self.applied.replace(applied);
        if known != Some(applied) {
            self.totals = self.read_totals(context)?;
        }
        let (totals, is_new) = (self.totals, known.is_none());
        if is_new || totals != before {
            let is_sold_out = totals.orders > 0 && is_sold_out(context, &self.record, now)?;
            self.schedule.observe(totals.orders, is_sold_out, now);
        }
        let is_audited = self.audit_number != progress.audit_number;
        self.audit_number = progress.audit_number;
        let may_be_decided = is_new || is_audited || totals.orders != before.orders || totals.sold != before.sold;
        if let Some(review) = self.review.as_mut().filter(|_| may_be_decided) {
            review.is_outdated = review.undecided.has_old_rules(context, &self.record);
            self.watch.suspicious_tickets = review.undecided.tickets(context)?;
        }
        if (is_new || totals.joined != before.joined) && !self.watch.is_group_mailed {
            Box::pin(self.mail_large_group(context, now)).await?;
        }
        self.publish(context).await
    }

    /// The time from which on a review is due. One that only renews an alert has the earliest.
    pub fn review_due(&self, now: Timestamp) -> Option<Timestamp> {
        let is_old = |it: &Review| {
            let is_aged = it.at.0.abs_diff(now.0) >= REVIEW_AGE_MS_MAX;
            it.is_outdated || (is_aged && it.orders != self.totals.orders)
        };
        let renews = self.watch.suspicious_tickets > 0 && self.review.as_ref().is_none_or(is_old);
        let due = self.schedule.due(now).or(renews.then_some(Timestamp(0)));
        due.filter(|_| self.is_active(now))
    }

    pub async fn review(&mut self, context: &Context, now: Timestamp) -> Result<(), Problem> {
        let undecided = Undecided::find(context, &self.record).await?;
        self.watch.suspicious_tickets = undecided.tickets(context)?;
        self.review = Some(Review {
            undecided,
            at: now,
            orders: self.totals.orders,
            is_outdated: false,
        });
        self.schedule.finish(now, &mut self.watch);
        self.publish(context).await
    }

    fn read_totals(&self, context: &Context) -> Result<Totals, Problem> {
        let (plan, mut totals) = (&self.record.plan, Totals::default());
        for shard in &self.shards {
            context.read(*shard, |ledger, _| {
                let (counts, room) = (ledger.counts(plan.event), ledger.waiting_room(plan.event));
                totals.orders += ledger.takings(plan.event).map_or(0, |it| it.orders());
                totals.sold += counts.sold;
                totals.available += counts.available;
                totals.joined += room.map_or(0, |it| it.status(&plan.rules).joined);
            })?;
        }
        Ok(totals)
    }

    /// Records the alert, and then sends its email, so that a full outbox does not hide it.
    async fn publish(&mut self, context: &Context) -> Result<(), Problem> {
        self.record_watch(context).await?;
        let tickets = self.watch.suspicious_tickets;
        if tickets == 0 {
            self.review = None;
        } else if !self.watch.is_review_mailed && self.review.is_some() {
            let record = self.record.clone();
            let write = |language| emails::review(context, &record, tickets, language);
            self.watch.is_review_mailed = self.mail(context, Topic::Review, write).await?;
            self.record_watch(context).await?;
        }
        Ok(())
    }

    async fn mail_large_group(&mut self, context: &Context, now: Timestamp) -> Result<(), Problem> {
        let record = self.record.clone();
        if let Some(group) = alerts::large_group(context, &record, now)? {
            let domain = domain_of(context, &record, group.tag)?;
            let domain = domain.as_deref();
            let write = |language| emails::group(context, &record, &group, domain, language);
            self.watch.is_group_mailed = self.mail(context, Topic::Group, write).await?;
        }
        Ok(())
    }

    /// Returns `false` if the house has no admin with an email address.
    async fn mail(
        &mut self,
        context: &Context,
        topic: Topic,
        write: impl Fn(Language) -> Email + Send + Sync,
    ) -> Result<bool, Problem> {
        let house = HouseId(self.record.organizer);
        let admins = admin_mail::reachable_admins(context, house);
        for &person in &admins {
            if !self.queued.contains(&(topic, person)) {
                Box::pin(admin_mail::send(context, house, person, &write)).await?;
                self.queued.insert((topic, person));
            }
        }
        Ok(!admins.is_empty())
    }

    async fn record_watch(&mut self, context: &Context) -> Result<(), Problem> {
        let (event, watch) = (self.record.plan.event, self.watch);
        if self.recorded != Some(watch) {
            self.recorded = None;
            let command = CatalogueCommand::RecordResaleWatch { event, watch };
            let deadline = context.config.limits.deadline;
            let committed = context.backend.propose_own_change(command, deadline);
            committed.await?.outcome.map_err(rejections::catalogue)?;
            self.recorded = Some(watch);
        }
        Ok(())
    }
}

fn is_sold_out(context: &Context, record: &EventRecord, now: Timestamp) -> Result<bool, Problem> {
    let sections = counts_by_section(context, record)?;
    Ok(sale_state(record, now, &total(record, &sections, now), &sections) == "sold_out")
}
