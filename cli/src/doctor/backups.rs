//! Check that scheduled backups are on, recent, intact, and away from the data. A running node reports its own failed
//! attempts.

use std::sync::Arc;
use std::time::Duration;

use ops::backup::{BackupError, repository, scheduled};
use server::backup_status::INTERVALS_MAX;
use server::config::Config;

use super::finding::{Finding, now_s, span};
use super::target::Target;
use crate::backup::history::Record;
use crate::backup::place_risk::risk;
use crate::serve::settings_copy;

/// Leaves the other checks of backups a part of the doctor's time limit.
const READ_TIME_MAX: Duration = Duration::from_secs(30);
const READ_FAILURES: &str = "see \"If backups fail\" in docs/operators/backups.md";

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    let Some(to) = target.config.backup.place() else {
        let remedy = "set backup.to (docs/operators/backups.md)";
        return vec![Finding::warning("backups", "are off", remedy)];
    };
    let mut findings = vec![age(&target, to).await];
    findings.extend(failed_stop(&target));
    findings.extend(integrity(&target.config).await);
    findings.extend(future_dates(&target.config).await);
    findings.extend(place(&target.config, to));
    findings.extend(saved_settings(&target, to).await);
    findings.extend(unsaved_key(&target));
    findings.extend(erasures(&target.config).await);
    findings
}

/// The finding that the newest backup lacks the last requests before a stop.
fn failed_stop(target: &Target) -> Option<Finding> {
    let why = match Record::read(&target.config.data_dir) {
        Ok(record) => record.failed_stop?.1,
        Err(error) => {
            return Some(Finding::not_checked("backups", error.to_string(), READ_FAILURES));
        }
    };
    let text = format!("the newest one may lack the last orders, because the one at the node's stop failed: {why}");
    Some(if target.is_running {
        Finding::warning("backups", text, "wait for the next backup")
    } else {
        Finding::failed(
            "backups",
            text,
            "remove the cause, and start and stop the node before you restore or move it",
        )
    })
}

/// The warning that `usher serve --restore` would need more than the backups and the secret.
fn unsaved_key(target: &Target) -> Option<Finding> {
    let text = settings_copy::unsaved_key(target.dir.as_ref()?, &target.config)?;
    let remedy = "move the file to secrets/, change the setting, and restart `usher serve`";
    Some(Finding::warning("backups", text, remedy))
}

/// The warning that a restore would stop at a list of erased people, such as a former cluster's under a removed key.
async fn erasures(config: &Config) -> Option<Finding> {
    // The check of the backups' age reports invalid settings.
    let (root, transfer) = scheduled::open(&config.backup).ok()?;
    let checked = repository::check_erasures(&root, config.origin_cluster_id(), &transfer).await;
    let text = format!("a restore needs the lists of erased people: {}", checked.err()?);
    let remedy = "see \"Encrypt backups\" in docs/operators/backups.md";
    Some(Finding::warning("backups", text, remedy))
}

async fn age(target: &Target, to: &str) -> Finding {
    let (config, now_s) = (&target.config, now_s());
    let newest = scheduled::newest_s(&config.backup, config.cluster_id, now_s.cast_signed()).await;
    let age_s = match newest {
        Ok(Some(at_s)) => now_s.saturating_sub(at_s.cast_unsigned()),
        Ok(None) => {
            let text = format!("{to} has none of this cluster");
            let remedy = format!("a ready node takes one at once. If it does not, {READ_FAILURES}");
            return Finding::warning("backups", text, remedy);
        }
        Err(error) => return Finding::failed("backups", error, READ_FAILURES),
    };
    let text = format!("the newest one in {to} is {} old", span(age_s));
    if age_s <= u64::from(INTERVALS_MAX) * u64::from(config.backup.every_s) {
        Finding::ok("backups", text)
    } else if target.is_running {
        Finding::failed("backups", text, READ_FAILURES)
    } else {
        Finding::warning("backups", text, "start the node, which takes the next one")
    }
}

/// Whether the newest backup can be restored. `None` if there is none, which the check of its age reports.
async fn integrity(config: &Config) -> Option<Finding> {
    let check = scheduled::check_newest(&config.backup, config.cluster_id, now_s().cast_signed());
    let unread = |why: String| {
        let text = format!("the files of the newest one: {why}");
        let remedy = "run `usher backup verify` (docs/operators/backups.md)";
        Finding::not_checked("backups", text, remedy)
    };
    Some(match tokio::time::timeout(READ_TIME_MAX, check).await {
        Ok(Ok(length)) => Finding::ok(
            "backups",
            format!("all files of the newest chain are intact ({} backups)", length?),
        ),
        Ok(Err(error)) if error.is_damage() || matches!(error, BackupError::Key { .. }) => {
            let text = format!("the newest one cannot be restored: {error}");
            let remedy =
                "take one with `usher backup create`, and check the store. A running node replaces a damaged chain";
            Finding::failed("backups", text, remedy)
        }
        Ok(Err(error)) => unread(error.to_string()),
        Err(_) => unread(format!("they cannot be read within {} s", READ_TIME_MAX.as_secs())),
    })
}

/// The warning that backups were taken with a clock that was ahead.
async fn future_dates(config: &Config) -> Option<Finding> {
    // The check of the backups' age reports invalid settings, and a store that cannot be read.
    let (root, _) = scheduled::open(&config.backup).ok()?;
    let first = scheduled::first_in_future(&root, config.cluster_id, now_s().cast_signed()).await;
    let text = format!("some are dated in the future, from {} on", first.ok()??);
    let remedy = "check this machine's clock, and then move them away (docs/operators/clocks.md)";
    Some(Finding::warning("backups", text, remedy))
}

/// The warning that backups would be lost together with the data, or at a restart.
fn place(config: &Config, to: &str) -> Option<Finding> {
    // The checks of the disk and of the backups' age report a directory that cannot be read.
    let text = risk(to, &config.data_dir).ok()??;
    let remedy = "set backup.to to another disk or an object store, or copy them to another machine regularly";
    Some(Finding::warning("backups", text, remedy))
}

/// The warning that `usher serve --restore` would not find the shop's settings, or only former ones.
async fn saved_settings(target: &Target, to: &str) -> Option<Finding> {
    let text = match settings_copy::is_current(target.dir.as_ref()?, &target.config).await {
        Ok(true) => return None,
        Ok(false) => format!("{to} has no current copy of the settings, which a restore needs"),
        Err(error) => format!("the copy of the settings cannot be checked: {error}"),
    };
    let remedy = "restart `usher serve`, which saves one, and read its log";
    Some(Finding::warning("backups", text, remedy))
}
