//! The outcome of this node's scheduled backups, for metrics, the list of problems and the log. `usher start` takes
//! them (ADR 0109).

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use base::alarms::{Alarm, AlarmKind};
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;
use tokio::time::Instant;

use crate::config::{BackupSettings, Config};

/// A backup is overdue after so many intervals, as in the alert `UsherBackupOld`: another node steps in after two.
pub const INTERVALS_MAX: u32 = 3;
/// With a short interval, a slow backup is not overdue yet.
const OVERDUE_MIN: Duration = Duration::from_mins(15);

/// The result of one run of the schedule.
pub struct Attempt {
    /// See [`BackupStatus::newest_s`]; `None` if the store was not read.
    pub newest_s: Option<i64>,
    pub warning: Option<String>,
    /// What is wrong with the newest chain, if the run has not replaced it.
    pub damage: Option<String>,
}

#[derive(Default)]
pub struct BackupStatus(Mutex<Outcomes>);

#[derive(Default)]
struct Outcomes {
    newest_s: i64,
    failures: u64,
    /// The settings since the backups were last moved to another place.
    moved_to: Option<BackupSettings>,
    moves: u64,
    /// The problem of the latest attempt.
    warning: Option<String>,
    /// Whether the attempt before it had one too. A single failure may be a passing fault.
    is_repeated: bool,
    /// What is wrong with the newest chain.
    damage: Option<String>,
    /// Since when this node has been waiting for a new backup; `None` while none is expected.
    waiting_since: Option<Instant>,
}

impl BackupStatus {
    fn outcomes(&self) -> MutexGuard<'_, Outcomes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Start of the newest verified backup, whichever node took it, in seconds since the Unix epoch; 0 if none is
    /// known.
    pub fn newest_s(&self) -> i64 {
        self.outcomes().newest_s
    }

    /// The settings of the next backup.
    pub fn settings(&self, at_start: &Config) -> BackupSettings {
        let moved_to = self.outcomes().moved_to.clone();
        moved_to.unwrap_or_else(|| at_start.backup.clone())
    }

    /// Changes the place while the node runs. No backup is known there, so one is due.
    pub fn move_to(&self, settings: BackupSettings) {
        let mut outcomes = self.outcomes();
        outcomes.moved_to = Some(settings);
        outcomes.moves += 1;
        outcomes.newest_s = 0;
        (outcomes.warning, outcomes.is_repeated, outcomes.damage) = (None, false, None);
    }

    /// How often the place has changed since the start.
    pub fn moves(&self) -> u64 {
        self.outcomes().moves
    }

    /// Starts or ends the wait for backups. A closed shop takes none.
    pub fn expect_backups(&self, are_expected: bool, now: Instant) {
        let mut outcomes = self.outcomes();
        let since = outcomes.waiting_since.unwrap_or(now);
        outcomes.waiting_since = are_expected.then_some(since);
    }

    /// The problems of backups that are due every `every_s` seconds.
    pub fn alarms(&self, every_s: u32, now: Instant) -> Vec<Alarm> {
        let outcomes = self.outcomes();
        let limit = OVERDUE_MIN.max(Duration::from_secs(every_s.into()) * INTERVALS_MAX);
        let is_overdue = outcomes
            .waiting_since
            .is_some_and(|it| now.saturating_duration_since(it) > limit);
        let overdue = || format!("no backup was taken for more than {} minutes", limit.as_secs() / 60);
        let failing = outcomes.warning.clone().filter(|_| outcomes.is_repeated);
        let failing = failing.or_else(|| is_overdue.then(overdue));
        let failing = failing.map(|cause| Alarm::new(AlarmKind::BackupFailing, cause));
        let damaged = outcomes.damage.as_ref().map(|damage| {
            let cause = format!("the newest backup cannot be restored: {damage}");
            Alarm::new(AlarmKind::BackupDamaged, cause)
        });
        failing.into_iter().chain(damaged).collect()
    }

    /// A series of failures is logged when it begins and when it ends.
    pub fn record(&self, attempt: Attempt, now: Instant) {
        let Attempt {
            newest_s,
            warning,
            damage,
        } = attempt;
        let had_failed = {
            let mut outcomes = self.outcomes();
            if let Some(newest_s) = newest_s.filter(|it| *it != outcomes.newest_s) {
                (outcomes.newest_s, outcomes.damage) = (newest_s, None);
                outcomes.waiting_since = outcomes.waiting_since.map(|_| now);
            }
            outcomes.damage = damage.or(outcomes.damage.take());
            outcomes.failures += u64::from(warning.is_some());
            let had_failed = std::mem::replace(&mut outcomes.warning, warning.clone()).is_some();
            outcomes.is_repeated = had_failed;
            had_failed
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

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn repeated_failures_damage_and_a_long_wait_are_problems_until_the_next_backup() {
        use AlarmKind::{BackupDamaged, BackupFailing};
        let (status, start) = (BackupStatus::default(), Instant::now());
        let at = |minute| start + Duration::from_mins(minute);
        let kinds = |minute| Vec::from_iter(status.alarms(300, at(minute)).iter().map(|it| it.kind));
        let record = |minute, newest_s, warning: Option<&str>, damage: Option<&str>| {
            let attempt = Attempt {
                newest_s: Some(newest_s),
                warning: warning.map(str::to_owned),
                damage: damage.map(str::to_owned),
            };
            status.record(attempt, at(minute));
        };
        status.expect_backups(true, at(0));
        record(0, 10, Some("no space"), None);
        assert!(kinds(0).is_empty(), "a single failure");
        record(1, 10, Some("no space"), Some("a file is missing"));
        record(2, 10, Some("no space"), None);
        assert_eq!(kinds(2), [BackupFailing, BackupDamaged]);
        record(10, 20, None, None);
        assert!(kinds(25).is_empty());
        assert_eq!(kinds(26), [BackupFailing], "a backup hangs");
        status.expect_backups(false, at(26));
        assert!(kinds(26).is_empty());
    }
}
