//! Health probes and metrics.

rows! { operations_rows:
    /// Answers as long as the process runs.
    livez(): GET "/livez" -> 200 Bytes {
        access: Public, load: Probe, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        node: handlers::probes::livez(),
        openapi: [text("text/plain")],
    }
    /// Whether this node can serve buyers now. If not, the field `missing` lists the reasons.
    readyz(): GET "/readyz" -> 200 Bytes {
        access: Public, load: Probe, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        node: handlers::probes::readyz(),
        openapi: [text("text/plain").refusal(503)],
    }
    /// Metrics in the OpenMetrics format. Served by the operators' listener, and by this one with the setting
    /// `public_metrics`.
    metrics(): GET "/metrics" -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        node: handlers::probes::metrics(),
        openapi: [text("application/openmetrics-text").text("text/plain")],
    }
}
