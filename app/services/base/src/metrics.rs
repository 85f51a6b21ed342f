//! Metrics of the services and the HTTP API: names, units, help texts and labels.

use std::sync::atomic::AtomicI64;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use mail::MailMetrics;
use payments::PaymentMetrics;
use prometheus_client::encoding::{EncodeLabelSet, text};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::{Family, MetricConstructor};
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::{Registry, Unit};

/// Labels of [`Metrics::answers`].
#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
pub struct Answer {
    /// The route's name in the route table of the crate `api`.
    pub route: &'static str,
    pub status: u16,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
pub struct Kind {
    pub kind: &'static str,
}

/// Creates histograms with buckets from 1 ms to 10 s.
#[derive(Clone)]
struct DurationHistogram;

impl MetricConstructor<Histogram> for DurationHistogram {
    fn new_metric(&self) -> Histogram {
        Histogram::new([
            0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0,
        ])
    }
}

/// Clones share their counters. [`Self::register`] has the help texts.
#[derive(Clone)]
pub struct Metrics {
    pub answers: Family<Answer, Counter>,
    pub refusals: Family<Kind, Counter>,
    pub shed: Family<Kind, Counter>,
    durations: Family<Kind, Histogram, DurationHistogram>,
    pub joins: Counter,
    pub join_batches: Counter,
    pub maps_reused: Counter,
    pub streams: Gauge<i64, AtomicI64>,
    pub client_limit_exceeded: Family<Kind, Counter>,
    pub payments: PaymentMetrics,
    pub mails: MailMetrics,
    pub sign_ins: Family<Kind, Counter>,
    pub followups_lost: Counter,
    pub keys_refused: Family<Kind, Counter>,
    pub webhook_attempts: Family<Kind, Counter>,
    pub webhooks: Family<Kind, Gauge>,
    pub archive_jobs: Family<Kind, Counter>,
    pub retention_erased: Family<Kind, Counter>,
    pub retention_failures: Counter,
    pub panics: Counter,
    pool_used: Family<Kind, Gauge>,
    pool_max: Family<Kind, Gauge>,
    pool_waiting: Family<Kind, Gauge>,
    pool_refusals: Family<Kind, Counter>,
    /// Metrics of other parts of the process.
    others: Arc<Mutex<Vec<Register>>>,
}

/// The series of one route. Each is looked up once, when it gets its first value.
#[derive(Default)]
pub struct RouteSeries {
    duration: OnceLock<Histogram>,
    /// The counters of the first statuses with which the route has answered.
    answers: [OnceLock<(u16, Counter)>; 6],
}

/// The series of one [`ResourcePool`](crate::pools::Pool).
pub(crate) struct PoolSeries {
    pub used: Gauge,
    pub waiting: Gauge,
    pub refusals: Counter,
}

type Register = Box<dyn Fn(&mut Registry) + Send>;

impl Metrics {
    pub fn new() -> Self {
        Self {
            answers: Family::default(),
            refusals: Family::default(),
            shed: Family::default(),
            durations: Family::new_with_constructor(DurationHistogram),
            joins: Counter::default(),
            join_batches: Counter::default(),
            maps_reused: Counter::default(),
            streams: Gauge::default(),
            client_limit_exceeded: Family::default(),
            payments: PaymentMetrics::default(),
            mails: MailMetrics::default(),
            sign_ins: Family::default(),
            followups_lost: Counter::default(),
            keys_refused: Family::default(),
            webhook_attempts: Family::default(),
            webhooks: Family::default(),
            archive_jobs: Family::default(),
            retention_erased: Family::default(),
            retention_failures: Counter::default(),
            panics: Counter::default(),
            pool_used: Family::default(),
            pool_max: Family::default(),
            pool_waiting: Family::default(),
            pool_refusals: Family::default(),
            others: Arc::default(),
        }
    }

    /// Adds the series of a pool with `units` in all.
    pub(crate) fn pool(&self, kind: &'static str, units: usize) -> PoolSeries {
        let label = Kind { kind };
        self.pool_max.get_or_create(&label).set(units as i64);
        PoolSeries {
            used: self.pool_used.get_or_create(&label).clone(),
            waiting: self.pool_waiting.get_or_create(&label).clone(),
            refusals: self.pool_refusals.get_or_create(&label).clone(),
        }
    }

    /// Records an answer of the route to which `series` belongs.
    pub fn record_answer(&self, series: &RouteSeries, answer: Answer, took: Duration) {
        let Answer { route, status } = answer;
        let histogram = || self.durations.get_or_create(&Kind { kind: route }).clone();
        let histogram = series.duration.get_or_init(histogram);
        histogram.observe(took.as_secs_f64());
        let look_up = || (status, self.answers.get_or_create(&answer).clone());
        let mut known = series.answers.iter().map(|slot| slot.get_or_init(look_up));
        match known.find(|(known, _)| *known == status) {
            Some((_, counter)) => counter.inc(),
            None => look_up().1.inc(),
        };
    }

    /// Adds metrics of another part of the process to `/metrics`. `register` is called at every scrape.
    pub fn add(&self, register: impl Fn(&mut Registry) + Send + 'static) {
        self.others
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push(Box::new(register));
    }

    pub fn register(&self, registry: &mut Registry) {
        let api = registry.sub_registry_with_prefix("usher_api");
        api.register("requests", "Answers by route and HTTP status", self.answers.clone());
        api.register("refusals", "Refusals by stable error code", self.refusals.clone());
        api.register("shed", "Requests shed for overload, by class", self.shed.clone());
        api.register_with_unit(
            "request_duration",
            "Time from the head of a request to the head of its response, by route",
            Unit::Seconds,
            self.durations.clone(),
        );
        api.register("queue_joins", "People who joined waiting rooms", self.joins.clone());
        api.register(
            "queue_join_batches",
            "Commands that added them, each a batch",
            self.join_batches.clone(),
        );
        api.register(
            "seat_maps_reused",
            "Seat maps answered from the cache of rendered bodies",
            self.maps_reused.clone(),
        );
        api.register(
            "seat_streams",
            "Open streams of seat changes, and streams and long polls of the feed",
            self.streams.clone(),
        );
        api.register(
            "client_limit_exceeded",
            "Connections, requests and streams that were refused above the limit of a client address",
            self.client_limit_exceeded.clone(),
        );
        api.register(
            "pool_used",
            "Threads, bytes or places of a pool that are in use",
            self.pool_used.clone(),
        );
        api.register("pool_max", "Size of a pool", self.pool_max.clone());
        api.register(
            "pool_waiting",
            "Requests that wait for their turn in a pool",
            self.pool_waiting.clone(),
        );
        api.register(
            "pool_refusals",
            "Requests refused because their house or caller had used its share of a pool",
            self.pool_refusals.clone(),
        );
        self.payments.register(api);
        self.mails.register(api);
        api.register(
            "sign_ins",
            "Steps of signing in: code_requested, code_right, code_wrong, refused",
            self.sign_ins.clone(),
        );
        api.register(
            "followups_lost",
            "Commands after an answer that failed; the outbox relay makes up for them",
            self.followups_lost.clone(),
        );
        api.register(
            "keys_refused",
            "Refused API keys, by reason: malformed, unknown, revoked, expired",
            self.keys_refused.clone(),
        );
        api.register(
            "webhook_attempts",
            "Attempts to deliver outgoing webhooks: delivered, rejected, timeout, connection_failed, destination_refused",
            self.webhook_attempts.clone(),
        );
        api.register(
            "webhooks",
            "Outgoing webhooks of all houses, at the system group's leader: active, failing, disabled",
            self.webhooks.clone(),
        );
        api.register(
            "archive_jobs",
            "Events that the system group's leader has archived or restored, and its attempts that failed: archived, restored, failed",
            self.archive_jobs.clone(),
        );
        api.register(
            "retention_erased",
            "Personal data that the system group's leader has erased at the end of its period: inactive_account, unclaimed_account, imported_attendee",
            self.retention_erased.clone(),
        );
        api.register(
            "retention_failures",
            "Steps of the retention job that failed; the next pass repeats them",
            self.retention_failures.clone(),
        );
        api.register("panics", "Requests that ended in a panic", self.panics.clone());
    }

    /// All metrics in the OpenMetrics text format.
    pub fn render(&self) -> String {
        let mut registry = Registry::default();
        self.register(&mut registry);
        for register in self.others.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            register(&mut registry);
        }
        let mut text = String::new();
        text::encode(&mut text, &registry).expect("writing to a string does not fail");
        text
    }
}

impl Default for Metrics {
    fn default() -> Self {
        Self::new()
    }
}
