//! The sections `[archive]`, `[feed]`, `[scrub]` and `[retention]`: how long data is kept, and how often it is read
//! back.

use back_office::retention::RetentionPeriods;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ArchivePeriod {
    /// See [`services::config::ArchivePolicy::after_days`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_days: Option<u64>,
}

/// Limits of each group's feed on this node.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FeedRetention {
    pub keep_days: u64,
    pub max_mib: u64,
}

impl Default for FeedRetention {
    fn default() -> Self {
        Self {
            keep_days: 30,
            max_mib: 1_024,
        }
    }
}

/// Rate and intervals at which this node reads its files back.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ScrubSchedule {
    pub mib_per_s: u64,
    pub state_every_hours: u64,
    pub history_every_days: u64,
}

impl Default for ScrubSchedule {
    fn default() -> Self {
        Self {
            mib_per_s: 8,
            state_every_hours: 24,
            history_every_days: 14,
        }
    }
}

/// Retention periods of personal data.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Retention {
    pub inactive_account_days: u64,
    pub unclaimed_account_days: u64,
    pub imported_attendee_days: u64,
}

impl Retention {
    pub fn periods(&self) -> RetentionPeriods {
        RetentionPeriods {
            inactive_account_days: self.inactive_account_days,
            unclaimed_account_days: self.unclaimed_account_days,
            imported_attendee_days: self.imported_attendee_days,
        }
    }
}
