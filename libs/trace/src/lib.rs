//! Request tracing across nodes with W3C Trace Context (<https://www.w3.org/TR/trace-context/>), for requests
//! whose caller sent a sampled `traceparent` header.
//!
//! ```text
//!  caller ── traceparent ──► API server: span ──┬─ local:     proposer: span, from the queue to the outcome
//!                              (task-local)     └─ forwarded: Frame.trace ──► proposer of the leader: span
//! ```
//! A finished span is a log event with the target [`SPAN_TARGET`]. Subscribers write it to a log or export
//! it. An untraced request costs one access to a task-local variable.
//!
//! Spans of `tracing` would cost CPU time at each poll, and their context would still have to be carried over our
//! frames. Span ids are derived from their parents, so the simulator needs no further randomness. The caller or a proxy
//! samples; histograms cover all requests. A leader's background work, such as payments and the outbox relay, belongs
//! to no request and is not traced.

use std::time::Duration;

/// Target of the log events that represent spans.
pub const SPAN_TARGET: &str = "usher::span";
/// Length of an encoded [`TraceContext`].
pub const ENCODED_BYTES: usize = 24;

tokio::task_local! {
    static CURRENT: TraceContext;
}

/// A trace, and the span in it that is the parent of the next ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceContext {
    trace_id: u128,
    span_id: u64,
}

impl TraceContext {
    /// Parses a `traceparent` header. `None` if it is malformed, which must not fail the request (section
    /// 3.2.2), or if its caller does not want the trace to be recorded.
    pub fn parse(header: &str) -> Option<Self> {
        let mut parts = header.trim().split('-');
        let (version, trace_id, span_id, flags) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?);
        let is_hex = |text: &str, length| {
            let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
            text.len() == length && text.bytes().all(is_digit)
        };
        let well_formed = is_hex(version, 2) && is_hex(trace_id, 32) && is_hex(span_id, 16) && is_hex(flags, 2);
        // Later versions may append fields; version 00 must not.
        let supported = version != "ff" && (version != "00" || parts.next().is_none());
        if !well_formed || !supported {
            return None;
        }
        let sampled = u8::from_str_radix(flags, 16).ok()? & 1 == 1;
        let context = Self {
            trace_id: u128::from_str_radix(trace_id, 16).ok()?,
            span_id: u64::from_str_radix(span_id, 16).ok()?,
        };
        (sampled && context.trace_id != 0 && context.span_id != 0).then_some(context)
    }

    /// The trace id as 32 hex digits, for log messages.
    pub fn id(&self) -> String {
        format!("{:032x}", self.trace_id)
    }

    /// Encodes the context for a frame to another node.
    pub fn encode(self) -> [u8; ENCODED_BYTES] {
        let mut bytes = [0; ENCODED_BYTES];
        bytes[..16].copy_from_slice(&self.trace_id.to_be_bytes());
        bytes[16..].copy_from_slice(&self.span_id.to_be_bytes());
        bytes
    }

    /// Decodes the context of a frame; `None` if the frame has none or it is malformed.
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let (trace_id, span_id) = bytes.split_at_checked(16)?;
        Some(Self {
            trace_id: u128::from_be_bytes(trace_id.try_into().ok()?),
            span_id: u64::from_be_bytes(span_id.try_into().ok()?),
        })
    }
}

/// The trace context of the current task; `None` if its request is not traced.
pub fn current() -> Option<TraceContext> {
    CURRENT.try_with(|context| *context).ok()
}

/// Runs `work` with `context` as the current trace context.
pub async fn within<T>(context: Option<TraceContext>, work: impl Future<Output = T>) -> T {
    match context {
        Some(context) => CURRENT.scope(context, work).await,
        None => work.await,
    }
}

/// Work in progress.
pub struct Span {
    context: TraceContext,
    parent_id: u64,
    name: &'static str,
    begun_ms: u64,
}

/// The result of the work that a span covers.
#[derive(Clone, Copy, Debug, Default)]
pub struct SpanOutcome {
    /// HTTP status; 0 if the span is not an HTTP request.
    pub status: u16,
    /// The Raft group, if a command was committed to its log.
    pub group: Option<u32>,
    /// Term of the committed entry.
    pub term: u64,
    /// Index of the committed entry.
    pub index: u64,
    pub failed: bool,
}

impl Span {
    /// `salt` distinguishes spans with the same parent. `begun_ms` is wall-clock time.
    pub fn begin(parent: TraceContext, name: &'static str, salt: u64, begun_ms: u64) -> Self {
        let span_id = mix(parent.span_id ^ mix(salt)).max(1);
        Self {
            context: TraceContext { span_id, ..parent },
            parent_id: parent.span_id,
            name,
            begun_ms,
        }
    }

    /// The context for work that this span causes.
    pub fn context(&self) -> TraceContext {
        self.context
    }

    /// Publishes the span as a log event.
    pub fn end(self, took: Duration, outcome: SpanOutcome) {
        tracing::debug!(
            target: SPAN_TARGET,
            trace_id = self.context.id(),
            span_id = format!("{:016x}", self.context.span_id),
            parent_id = format!("{:016x}", self.parent_id),
            name = self.name,
            begun_ms = self.begun_ms,
            took_us = took.as_micros() as u64,
            status = outcome.status,
            group = outcome.group,
            term = outcome.term,
            index = outcome.index,
            failed = outcome.failed,
            "span"
        );
    }
}

/// The mixing function of SplitMix64 (Steele, Lea and Flood, "Fast Splittable Pseudorandom Number
/// Generators", 2014). Span ids are derived instead of drawn, so that tracing does not change the random
/// numbers of a simulator run.
fn mix(number: u64) -> u64 {
    let number = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    const VALID: &str = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    #[test]
    fn valid_headers_are_parsed_and_others_are_ignored() {
        let context = TraceContext::parse(VALID).expect("the example of the recommendation");
        assert_eq!(context.id(), "4bf92f3577b34da6a3ce929d0e0e4736");
        assert_eq!(context.span_id, 0x00f0_67aa_0ba9_02b7);
        let later = VALID.replacen("00-", "cc-", 1);
        assert_eq!(TraceContext::parse(&later), Some(context));
        let later = format!("{later}-more");
        assert_eq!(TraceContext::parse(&later), Some(context), "additional field");
        for invalid in [
            "",
            "00",
            &VALID[1..],
            &VALID.to_uppercase(),
            &VALID.replacen("00-", "ff-", 1),
            &format!("{VALID}-more"),
            &VALID.replace("-01", "-00"),
            &VALID.replace("4bf92f3577b34da6a3ce929d0e0e4736", &"0".repeat(32)),
            &VALID.replace("00f067aa0ba902b7", &"0".repeat(16)),
            &VALID.replace("4bf9", "+bf9"),
        ] {
            assert_eq!(TraceContext::parse(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn a_context_survives_encoding_and_other_lengths_are_refused() {
        let context = TraceContext::parse(VALID).expect("a valid header");
        let bytes = context.encode();
        assert_eq!(TraceContext::decode(&bytes), Some(context));
        for length in 0..ENCODED_BYTES {
            assert_eq!(TraceContext::decode(&bytes[..length]), None);
        }
        assert_eq!(TraceContext::decode(&[1; 25]), None);
    }

    #[test]
    fn spans_with_the_same_parent_have_different_ids_and_the_same_trace() {
        let parent = TraceContext::parse(VALID).expect("a valid header");
        let spans = (0..100).map(|salt| Span::begin(parent, "commit", salt, 0));
        let ids: std::collections::BTreeSet<u64> = spans.map(|span| span.context().span_id).collect();
        assert_eq!(ids.len(), 100);
        let child = Span::begin(parent, "request", 7, 0).context();
        assert_eq!(child.trace_id, parent.trace_id);
    }

    #[tokio::test]
    async fn a_task_has_a_trace_context_only_while_it_works_on_a_traced_request() {
        let context = TraceContext::parse(VALID);
        assert_eq!(within(context, async { current() }).await, context);
        assert_eq!(within(None, async { current() }).await, None);
        assert_eq!(current(), None);
    }
}
