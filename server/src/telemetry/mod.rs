//! Exports the spans of traced requests to an OpenTelemetry collector, if the setting `telemetry.otlp` names
//! one.
//!
//! ```text
//!  log event with target trace::SPAN_TARGET ──► bounded span buffer ──► exporter task ── OTLP/HTTP, JSON ──► collector
//! ```
//! Requests never wait for it. Spans that do not fit into the buffer, or that the collector does not accept,
//! are lost.
//!
//! A collector that requires TLS or gRPC needs an agent beside the node.

mod otlp;
mod span_buffer;

use std::time::Duration;

use service_client::{Client, Limits, Request};

pub use self::otlp::Origin;
pub use self::span_buffer::{SPAN_BUFFER, SpanBuffer, SpanLayer};

const EXPORT_INTERVAL: Duration = Duration::from_secs(1);
const LIMITS: Limits = Limits {
    answer_bytes_max: 64 * 1024,
    ..Limits::with_deadline(Duration::from_secs(5))
};
/// OTLP/HTTP, section "OTLP/HTTP Request".
const PATH: &str = "/v1/traces";

/// Exports spans to the collector at `address` (`host:port`) until it is dropped.
pub async fn export(address: String, origin: Origin, buffer: &SpanBuffer) {
    buffer.enable();
    let mut available = true;
    loop {
        tokio::time::sleep(EXPORT_INTERVAL).await;
        let (spans, lost) = buffer.take();
        if lost > 0 {
            tracing::warn!(lost, "more spans than can be exported");
        }
        if spans.is_empty() {
            continue;
        }
        let exported = post(&address, &otlp::encode(&origin, &spans)).await;
        // Logged only when the collector becomes unavailable or available again.
        match (&exported, available) {
            (Err(reason), true) => tracing::warn!(address, reason, "spans cannot be exported"),
            (Ok(()), false) => tracing::info!(address, "spans are exported again"),
            _ => {}
        }
        available = exported.is_ok();
    }
}

async fn post(address: &str, body: &str) -> Result<(), String> {
    let found = tokio::net::lookup_host(address).await;
    let found = found.map_err(|error| error.to_string())?.next();
    let collector = found.ok_or("no such host")?;
    let client = Client::without_tls(&format!("http://{collector}"), LIMITS)?;
    let request = Request::post(PATH, body.as_bytes());
    let reply = client.call(&request).await;
    match reply.map_err(|error| error.to_string())?.status {
        200..300 => Ok(()),
        status => Err(format!("HTTP status {status}")),
    }
}
