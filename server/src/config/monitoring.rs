//! The sections `[telemetry]` and `[health]`: the collector of traces, and the thresholds of health checks.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Telemetry {
    pub otlp: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HealthLimits {
    pub keep_free_mib: u64,
    pub clock_warn_ms: u64,
    pub clock_lead_max_ms: u64,
    pub stuck_after_s: u64,
}

impl Default for HealthLimits {
    fn default() -> Self {
        Self {
            keep_free_mib: 512,
            clock_warn_ms: 500,
            clock_lead_max_ms: 5_000,
            stuck_after_s: 30,
        }
    }
}
