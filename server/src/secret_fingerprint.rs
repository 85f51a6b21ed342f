//! Refusal of a `secret` that is not the one of the data. With another one, sold tickets and accounts would be unknown.
//!
//! The data directory has a fingerprint of the secret in [`FILE`]. Without that file, as after an upgrade or on a
//! joining node, the replicated state decides: the fingerprints that the members have reported (ADR 0138), or else
//! whether the secret decrypts a profile. Backups contain that state. An operator replaces the secret by rewriting the
//! file.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use base::config::ApiConfig;
use catalogue::backend::{SYSTEM, SaleBackend};
use catalogue::text;
use people::secrets::Purpose;
use sha2::{Digest, Sha256};
use tokio::time::sleep;

use crate::config::{Config, ConfigError, Role};
use crate::machines::Replicas;
use crate::shared_settings::secret_digest;
use crate::start_checks::StartChecks;
use crate::{durable_file, origin_cluster};

/// Persisted in the data directory: the cluster's id, its origin cluster's id and the fingerprint, in one line.
pub const FILE: &str = "secret-fingerprint";

const LOOK_PAUSE: Duration = Duration::from_millis(20);
const WATCH_PAUSE: Duration = Duration::from_millis(500);
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(2);

/// The error for a secret that is not the one of the data.
pub fn refusal() -> ConfigError {
    let reason = "the shop's data belongs to another one, and its tickets and accounts would be unknown with this one. Set the secret \
                  with which the shop has run. If that is lost or has leaked, see `usher secret replace`";
    ConfigError::Field {
        field: "secret",
        reason: reason.to_owned(),
    }
}

fn ids(config: &Config) -> String {
    format!("{} {} ", config.cluster_id, config.origin_cluster_id())
}

fn fingerprint(config: &Config) -> Result<String, ConfigError> {
    let hash = Sha256::new_with_prefix("usher secret fingerprint");
    Ok(text::hex(&hash.chain_update(config.root_secret()?).finalize()[..16]))
}

/// Whether [`FILE`] has the fingerprint of this secret. `None` if it is missing, or names other ids, which other checks
/// report.
///
/// # Errors
/// The secret is malformed, or the file cannot be read.
pub fn matches_file(config: &Config) -> Result<Option<bool>, ConfigError> {
    use ErrorKind::{NotADirectory, NotFound, PermissionDenied};
    let path = config.data_dir.join(FILE);
    let line = match std::fs::read(&path) {
        Ok(line) => line,
        // Users without access can still check the settings.
        Err(error) if matches!(error.kind(), NotFound | NotADirectory | PermissionDenied) => {
            return Ok(None);
        }
        Err(source) => return Err(ConfigError::Read { path, source }),
    };
    let own = fingerprint(config)?;
    let stored = line.strip_prefix(ids(config).as_bytes());
    Ok(stored.map(|stored| stored.trim_ascii() == own.as_bytes()))
}

/// Returns whether [`FILE`] confirms the secret.
///
/// # Errors
/// [`refusal`] if it has the fingerprint of another one.
pub(crate) fn check_file(config: &Config) -> Result<bool, ConfigError> {
    if config.role == Role::Front {
        return Ok(false);
    }
    match matches_file(config)? {
        Some(false) => Err(refusal()),
        matches => Ok(matches.is_some()),
    }
}

/// Makes the secret of `config` the one of the data in `dir`, durably.
///
/// # Errors
/// The secret is malformed, or the file cannot be written.
pub fn write(config: &Config, dir: &Path) -> io::Result<()> {
    let line = ids(config) + &fingerprint(config).map_err(io::Error::other)? + "\n";
    durable_file::replace(&dir.join(FILE), line.as_bytes())
}

/// Whether the state can belong to this secret and lineage. Where members differ, those of the larger group fit.
///
/// # Errors
/// The secret is malformed.
pub fn fits_state(config: &Config, replicas: &Replicas) -> Result<bool, ConfigError> {
    let own = secret_digest(config)?;
    let mut counts = BTreeMap::<u64, usize>::new();
    replicas.catalogue.read(|catalogue, _, _| {
        let reports = catalogue.reported_settings().filter_map(|(_, it)| it);
        for reported in reports.flat_map(|report| &report.digests) {
            if reported.name == own.name {
                *counts.entry(reported.digest).or_default() += 1;
            }
        }
    });
    if !counts.is_empty() {
        return Ok(counts.get(&own.digest) == counts.values().max());
    }
    let origin = config.origin_cluster_id().to_string();
    let keys = ApiConfig::from_secret(&origin, &config.root_secret()?, config.dev).people;
    Ok(replicas.people.read(|people, _, _| {
        let mut profiles = people.persons().map(|(_, it)| &it.profile).peekable();
        profiles.peek().is_none() || profiles.any(|it| keys.open(Purpose::Profile, it).is_some())
    }))
}

/// The check of a node without [`FILE`].
pub(crate) async fn compare_with_state(
    config: Config,
    backend: Arc<dyn SaleBackend>,
    replicas: Arc<Replicas>,
    checks: Arc<StartChecks>,
) {
    let catalogue = &replicas.catalogue;
    let origin = || catalogue.read(|it, _, _| origin_cluster::check(it, &config));
    // An earlier part of the log can be from before a replacement of the secret. A wrong lineage stops the node with
    // its own message.
    while origin() != Some(Ok(())) || backend.catch_up(SYSTEM, CATCH_UP_TIMEOUT).await.is_err() {
        sleep(LOOK_PAUSE).await;
    }
    // Founders with different secrets can all pass before the first report, so the check goes on until all have
    // reported.
    loop {
        let have_all_reported = catalogue
            .read(|it, _, _| it.registry().placement().version > 0 && it.reported_settings().all(|it| it.1.is_some()));
        let fits = fits_state(&config, &replicas).is_ok_and(|fits| fits);
        let is_first = checks.awaits_secret.load(Ordering::Relaxed);
        // The file is written if the secret fits at first, and deleted if it no longer does.
        if fits == is_first {
            let config = config.clone();
            let stored = base::blocking::run(move || {
                if fits {
                    write(&config, &config.data_dir)
                } else {
                    std::fs::remove_file(config.data_dir.join(FILE))
                }
            });
            if let Some(Err(error)) = stored.await {
                tracing::error!(%error, "the fingerprint of the secret cannot be updated");
            }
        }
        checks.awaits_secret.store(!fits, Ordering::Relaxed);
        if !fits {
            return checks.secret_refused.notify_one();
        }
        if have_all_reported {
            return;
        }
        sleep(WATCH_PAUSE).await;
    }
}
