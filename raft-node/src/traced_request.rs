//! The span of a traced command: from its arrival in the leader's queue to its outcome.

use std::sync::Arc;
use std::time::Duration;

use trace::{Span, SpanOutcome, TraceContext};

use crate::platform::Clock;

pub(crate) struct TracedRequest {
    span: Span,
    clock: Arc<dyn Clock>,
    since: Duration,
}

impl TracedRequest {
    /// Begins a span under `cause`; `None` when the command belongs to no trace. Boxed, because most commands
    /// are not traced and carry it through the queue.
    pub(crate) fn begin(cause: Option<TraceContext>, node: u64, clock: &Arc<dyn Clock>) -> Option<Box<Self>> {
        let span = Span::begin(cause?, "commit", node, clock.now_ms());
        let since = clock.monotonic();
        let clock = clock.clone();
        Some(Box::new(Self { span, clock, since }))
    }

    pub(crate) fn end(self, done: SpanOutcome) {
        let took = self.clock.monotonic().saturating_sub(self.since);
        self.span.end(took, done);
    }
}
