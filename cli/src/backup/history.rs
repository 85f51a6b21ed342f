//! The history of this node's scheduled backups: losses that stay a problem although the next backup succeeds.
//!
//! It is kept in the data directory: a store cannot tell that it has lost everything, and a stopped node cannot be
//! asked.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base::alarms::{Alarm, AlarmKind};
use ops::backup::data_dir::HISTORY_FILE;
use ops::backup::scheduled::Report;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use server::durable_file;

/// How long a loss of backups is listed.
const LISTED_S: u64 = 86_400;

/// Persisted as JSON.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Record {
    /// The cluster and the store that the rest is about.
    pub(super) place: String,
    pub(super) used_since_s: Option<i64>,
    /// Start of the newest backup that was seen there.
    pub known_s: Option<i64>,
    is_short: bool,
    /// Each with its time, in seconds since the Unix epoch.
    damage: Option<(i64, String)>,
    given_up_s: Option<i64>,
    /// Why the last backup at a stop has failed, until a later one exists.
    pub failed_stop: Option<(i64, String)>,
}

impl Record {
    pub fn read(data_dir: &Path) -> io::Result<Self> {
        Ok(read_json(&data_dir.join(HISTORY_FILE))?.unwrap_or_default())
    }

    /// Forgets what it knows about another place.
    pub fn enter(&mut self, place: &str, now_s: i64) {
        if self.place != place {
            *self = Self {
                place: place.to_owned(),
                used_since_s: Some(now_s),
                failed_stop: self.failed_stop.take(),
                ..Self::default()
            };
        }
    }

    pub fn note(&mut self, report: &Report, now_s: i64) {
        self.is_short = report.is_short.unwrap_or(self.is_short);
        if report.given_up > 0 {
            self.given_up_s = Some(now_s);
        }
        // Until a backup is taken, damage is listed with the failure, and a store may come back.
        let is_taken = report.taken.is_some();
        if is_taken && report.has_vanished {
            let cause = "earlier backups have vanished from their place, and a new one was taken";
            self.damage = Some((now_s, cause.to_owned()));
        } else if is_taken && let Some(damage) = &report.damage {
            let cause = format!("a full backup has replaced a damaged chain: {damage}");
            self.damage = Some((now_s, cause));
        }
        if is_taken || !report.has_vanished {
            self.known_s = report.newest_s.or(self.known_s);
        }
        self.failed_stop
            .take_if(|(at_s, _)| is_taken || report.newest_s > Some(*at_s));
    }

    pub fn alarms(&self, now_s: i64) -> Vec<Alarm> {
        let is_recent = |at_s: i64| now_s.abs_diff(at_s) < LISTED_S;
        let mut alarms = Vec::new();
        if let Some((_, cause)) = self.damage.clone().filter(|(at_s, _)| is_recent(*at_s)) {
            alarms.push(Alarm::new(AlarmKind::BackupDamaged, cause));
        }
        let shortage = if self.given_up_s.is_some_and(is_recent) {
            Some("backups were deleted before backup.keep_days, because their disk is short")
        } else {
            self.is_short.then_some("the disk of the backups is almost full")
        };
        alarms.extend(shortage.map(|cause| Alarm::new(AlarmKind::DiskLow, cause)));
        alarms
    }
}

/// `None` if the file does not exist.
pub(super) fn read_json<T: DeserializeOwned>(file: &Path) -> io::Result<Option<T>> {
    let read = match std::fs::read(file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        read => read.and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)),
    };
    read.map_err(|error| io::Error::other(format!("{}: {error}", file.display())))
}

/// The record of a running node. Backups go on if its file fails.
pub struct History {
    file: PathBuf,
    record: Mutex<Record>,
    /// Held while the file is written.
    turn: Mutex<()>,
}

impl History {
    pub fn open(data_dir: &Path) -> Arc<Self> {
        let record = Record::read(data_dir).unwrap_or_else(|error| {
            tracing::warn!(%error, "the history of the backups begins anew");
            Record::default()
        });
        Arc::new(Self {
            file: data_dir.join(HISTORY_FILE),
            record: Mutex::new(record),
            turn: Mutex::default(),
        })
    }

    pub(super) fn record(&self) -> MutexGuard<'_, Record> {
        self.record.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the changed record.
    pub async fn change(self: &Arc<Self>, change: impl FnOnce(&mut Record)) -> Record {
        let (before, after) = {
            let mut record = self.record();
            let before = record.clone();
            change(&mut record);
            (before, record.clone())
        };
        if before != after {
            let history = self.clone();
            let saved = tokio::task::spawn_blocking(move || history.save()).await;
            if let Err(error) = saved.map_err(io::Error::other).flatten() {
                tracing::warn!(%error, "the history of the backups cannot be saved");
            }
        }
        after
    }

    fn save(&self) -> io::Result<()> {
        let _turn = self.turn.lock();
        let bytes = serde_json::to_vec(&*self.record())?;
        durable_file::replace(&self.file, &bytes)
    }
}
