//! The settings of scheduled backups (ADR 0109).

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// The table `[backup]`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct BackupSettings {
    /// A directory or `s3://BUCKET/PREFIX`; `None`: the node takes no backups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    pub every_s: u32,
    pub full_every_s: u32,
    /// 0: backups are never deleted.
    pub keep_days: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key_file: Option<PathBuf>,
    /// `None`: the data directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub work_dir: Option<PathBuf>,
    pub timeout_s: u32,
}

impl Default for BackupSettings {
    fn default() -> Self {
        Self {
            to: None,
            every_s: 300,
            full_every_s: 21_600,
            keep_days: 7,
            key_file: None,
            work_dir: None,
            timeout_s: 3_600,
        }
    }
}
