//! The settings of scheduled backups (ADR 0109).

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// The value of `to` with which an operator does without scheduled backups on purpose.
pub const NO_PLACE: &str = "none";

/// The table `[backup]`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct BackupSettings {
    /// A directory, `s3://BUCKET/PREFIX`, or [`NO_PLACE`]. Without it, the node takes no backups either.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// The access key and the secret key of the bucket, each on a line. `None`: the `AWS_` variables say how it is
    /// reached.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub s3_keys_file: Option<PathBuf>,
    /// `None`: Amazon S3. It needs `s3_keys_file`, and so does the region.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub s3_endpoint: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub s3_region: Option<String>,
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

impl BackupSettings {
    /// `None` if the node takes no backups.
    pub fn place(&self) -> Option<&str> {
        self.to.as_deref().filter(|to| *to != NO_PLACE)
    }
}

impl Default for BackupSettings {
    fn default() -> Self {
        Self {
            to: None,
            s3_keys_file: None,
            s3_endpoint: None,
            s3_region: None,
            every_s: 300,
            full_every_s: 21_600,
            keep_days: 7,
            key_file: None,
            work_dir: None,
            timeout_s: 3_600,
        }
    }
}
