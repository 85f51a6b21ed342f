//! Metrics of calls to the payment provider.

use std::time::Duration;

use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::{Family, MetricConstructor};
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::{Registry, Unit};

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct CallLabels {
    /// The kind of call: `authorize`, `capture`, `cancel`, `refund` or `look_up`.
    step: &'static str,
    /// The call's result: `done`, `refused`, `buyer_must_act`, `accepted` or `unknown`.
    outcome: &'static str,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct StepLabel {
    /// The kind of call, with the same values as in [`CallLabels`].
    step: &'static str,
}

/// Creates histograms with buckets from 50 ms to 30 s.
#[derive(Clone)]
struct DurationHistogram;

impl MetricConstructor<Histogram> for DurationHistogram {
    fn new_metric(&self) -> Histogram {
        Histogram::new([0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0])
    }
}

/// Counts calls by step and outcome. Clones share their counters.
#[derive(Clone)]
pub struct PaymentMetrics {
    calls: Family<CallLabels, Counter>,
    durations: Family<StepLabel, Histogram, DurationHistogram>,
    alarms: Counter,
    refused_webhooks: Counter,
    unknown_calls: Counter,
    pub progress: crate::CallProgress,
    pub signatures: crate::SignatureWatch,
}

impl Default for PaymentMetrics {
    fn default() -> Self {
        Self {
            calls: Family::default(),
            durations: Family::new_with_constructor(DurationHistogram),
            alarms: Counter::default(),
            refused_webhooks: Counter::default(),
            unknown_calls: Counter::default(),
            progress: crate::CallProgress::default(),
            signatures: crate::SignatureWatch::default(),
        }
    }
}

impl PaymentMetrics {
    pub fn observe_duration(&self, step: &'static str, duration: Duration) {
        self.durations
            .get_or_create(&StepLabel { step })
            .observe(duration.as_secs_f64());
    }

    /// Counts a provider's notice that needs an operator's attention: a dispute, a failed refund, a refund made outside
    /// Usher, or an amount that differs from the order's price.
    pub fn count_alarm(&self) {
        self.alarms.inc();
    }

    pub fn count_refused_webhook(&self) {
        self.refused_webhooks.inc();
    }

    /// The number of calls with an unknown outcome, which include those with a refused key.
    pub fn unknown_calls(&self) -> u64 {
        self.unknown_calls.get()
    }

    /// Increments the metric of calls to the payment provider. `step` labels the kind of call, such as a capture or a
    /// look-up, and `outcome` labels its result.
    pub fn count_call(&self, step: &'static str, outcome: &'static str) {
        self.unknown_calls.inc_by(u64::from(outcome == "unknown"));
        self.calls.get_or_create(&CallLabels { step, outcome }).inc();
    }

    /// Registers `payment_calls`, `payment_call_duration_seconds`, `payment_webhooks_refused` and `payment_alarms`.
    pub fn register(&self, registry: &mut Registry) {
        registry.register(
            "payment_calls",
            "Calls to the payment provider by step and outcome",
            self.calls.clone(),
        );
        registry.register_with_unit(
            "payment_call_duration",
            "Duration of calls to the payment provider by step",
            Unit::Seconds,
            self.durations.clone(),
        );
        registry.register(
            "payment_webhooks_refused",
            "Webhooks of payment providers that were refused for their signature, including those of strangers",
            self.refused_webhooks.clone(),
        );
        registry.register(
            "payment_alarms",
            "Disputes, foreign and failed refunds and wrong prices that the payment provider has reported",
            self.alarms.clone(),
        );
    }
}
