//! Spans that wait for their export. They arrive as log events, through a `tracing` layer.

use std::fmt::Debug;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use tracing::field::{Field, Visit};
use tracing::{Event, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;

/// Several seconds of spans, if few requests are traced.
const SPANS_MAX: usize = 8_192;

/// The buffer of this process.
pub static SPAN_BUFFER: SpanBuffer = SpanBuffer::new();

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExportedSpan {
    pub(super) trace_id: String,
    pub(super) span_id: String,
    pub(super) parent_id: String,
    pub(super) name: String,
    pub(super) begun_ms: u64,
    pub(super) took_us: u64,
    /// HTTP status; 0 for spans that are not requests.
    pub(super) status: u64,
    /// Raft group, for commits; `term` and `index` belong to it.
    pub(super) group: Option<u64>,
    pub(super) term: u64,
    pub(super) index: u64,
    pub(super) failed: bool,
}

/// Keeps spans only after [`SpanBuffer::enable`], and at most [`SPANS_MAX`].
pub struct SpanBuffer {
    enabled: AtomicBool,
    spans: Mutex<Spans>,
}

#[derive(Default)]
struct Spans {
    waiting: Vec<ExportedSpan>,
    /// Number of spans that did not fit.
    lost: u64,
}

impl SpanBuffer {
    const fn new() -> Self {
        Self {
            enabled: AtomicBool::new(false),
            spans: Mutex::new(Spans {
                waiting: Vec::new(),
                lost: 0,
            }),
        }
    }

    pub fn enable(&self) {
        self.enabled.store(true, Ordering::Relaxed);
    }

    /// Removes all spans; also returns how many were lost because the buffer was full.
    pub fn take(&self) -> (Vec<ExportedSpan>, u64) {
        let Spans { waiting, lost } = std::mem::take(&mut *self.lock());
        (waiting, lost)
    }

    fn push(&self, span: ExportedSpan) {
        let mut spans = self.lock();
        if spans.waiting.len() < SPANS_MAX {
            spans.waiting.push(span);
        } else {
            spans.lost += 1;
        }
    }

    fn lock(&self) -> MutexGuard<'_, Spans> {
        self.spans.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Copies spans from the log into a buffer.
pub struct SpanLayer(pub &'static SpanBuffer);

impl<S: Subscriber> Layer<S> for SpanLayer {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        if event.metadata().target() == trace::SPAN_TARGET && self.0.enabled.load(Ordering::Relaxed) {
            let mut span = ExportedSpan::default();
            event.record(&mut span);
            self.0.push(span);
        }
    }
}

impl Visit for ExportedSpan {
    fn record_debug(&mut self, _: &Field, _: &dyn Debug) {}

    fn record_str(&mut self, field: &Field, value: &str) {
        let text = match field.name() {
            "trace_id" => &mut self.trace_id,
            "span_id" => &mut self.span_id,
            "parent_id" => &mut self.parent_id,
            "name" => &mut self.name,
            _ => return,
        };
        value.clone_into(text);
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        match field.name() {
            "begun_ms" => self.begun_ms = value,
            "took_us" => self.took_us = value,
            "status" => self.status = value,
            "group" => self.group = Some(value),
            "term" => self.term = value,
            "index" => self.index = value,
            _ => {}
        }
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        if field.name() == "failed" {
            self.failed = value;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use trace::{Span, SpanOutcome, TraceContext};
    use tracing_subscriber::layer::SubscriberExt as _;

    use super::*;

    const CAUSE: &str = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    #[test]
    fn spans_are_kept_only_while_they_are_exported_and_lost_ones_are_counted() {
        static BUFFER: SpanBuffer = SpanBuffer::new();
        let subscriber = tracing_subscriber::registry().with(SpanLayer(&BUFFER));
        let end = |salt, index| {
            let cause = TraceContext::parse(CAUSE).expect("a trace");
            let done = SpanOutcome {
                group: Some(3),
                term: 4,
                index,
                ..SpanOutcome::default()
            };
            Span::begin(cause, "commit", salt, 1_700_000_000_000).end(Duration::from_micros(1_234), done);
        };
        tracing::subscriber::with_default(subscriber, || {
            end(0, 0);
            assert_eq!(BUFFER.take(), (Vec::new(), 0), "not enabled yet");
            BUFFER.enable();
            end(1, 5);
            tracing::info!(name = "something else", "not a span");
            let (spans, lost) = BUFFER.take();
            let [span] = &spans[..] else { panic!("{spans:?}") };
            assert_eq!(
                (&span.trace_id[..8], &span.parent_id[..]),
                ("4bf92f35", "00f067aa0ba902b7")
            );
            assert_eq!((span.group, span.term, span.index), (Some(3), 4, 5));
            assert_eq!((span.name.as_str(), span.took_us, lost), ("commit", 1_234, 0));
            (0..SPANS_MAX as u64 + 7).for_each(|salt| end(salt, salt));
            let (spans, lost) = BUFFER.take();
            assert_eq!((spans.len(), lost), (SPANS_MAX, 7));
        });
    }
}
