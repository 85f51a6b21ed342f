//! The outcome of this node's scheduled backups, for metrics, warnings and the log. `usher start` takes them (ADR 0109).

use std::sync::{Mutex, MutexGuard, PoisonError};

use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;

#[derive(Default)]
pub struct BackupStatus(Mutex<Outcomes>);

#[derive(Default)]
struct Outcomes {
    newest_s: i64,
    failures: u64,
    /// The problem of the latest attempt.
    warning: Option<String>,
}

impl BackupStatus {
    fn outcomes(&self) -> MutexGuard<'_, Outcomes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Start of the newest verified backup, whichever node took it, in seconds since the Unix epoch; 0 if none is known.
    pub fn newest_s(&self) -> i64 {
        self.outcomes().newest_s
    }

    pub fn warning(&self) -> Option<String> {
        self.outcomes().warning.clone()
    }

    /// Records an attempt. A series of failures is logged when it begins and when it ends.
    pub fn record(&self, newest_s: Option<i64>, warning: Option<String>) {
        let had_failed = {
            let mut outcomes = self.outcomes();
            outcomes.newest_s = newest_s.unwrap_or(outcomes.newest_s);
            outcomes.failures += u64::from(warning.is_some());
            std::mem::replace(&mut outcomes.warning, warning.clone()).is_some()
        };
        match warning {
            Some(warning) if !had_failed => tracing::warn!("{warning}"),
            None if had_failed => tracing::info!("scheduled backups work again"),
            _ => {}
        }
    }

    pub fn register(&self, every_s: u32, registry: &mut Registry) {
        let outcomes = self.outcomes();
        registry.register(
            "usher_backup_interval_seconds",
            "The setting backup.every_s",
            ConstGauge::new(i64::from(every_s)),
        );
        registry.register(
            "usher_backup_last_success_timestamp_seconds",
            "Start of the newest verified backup that this node has taken or found; 0 if none",
            ConstGauge::new(outcomes.newest_s),
        );
        registry.register(
            "usher_backup_failures",
            "Failed attempts of this node to take or prune scheduled backups",
            ConstCounter::new(outcomes.failures),
        );
    }
}
