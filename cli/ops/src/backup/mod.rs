//! Backups of a whole cluster, taken while it sells tickets: creating, verifying and restoring them.
//!
//! ```text
//!   nodes' admin listeners ─► create ─► DIR/manifest.json, group-*.snapshot, group-*.log, archives-*, documents-*
//!                                │          │
//!                                │ cut      ▼
//!                                └─► ClusterState ─► restore ─► data directories of a new cluster
//! ```
//! A backup holds, for each Raft group, the newest snapshot file of one node and the log entries after it, up
//! to the group's *cut*. The cut is consistent: whatever the state of one group implies about another group's
//! past lies within that other group's cut ([`cut`]). A [`cluster_state::ClusterState`] is the state of all
//! groups, built outside any running cluster. Creating, verifying and restoring all go through it, so what is
//! restored is what was verified. The [`files`] to which the state refers are stored once in a chain of backups.
//!
//! [`transfer`] copies backups to and from a [`location`], with optional [`encryption`]. A [`repository`] holds many of
//! them, such as the [`scheduled`] ones.
//!
//! Protects P1 to P4 for everything acknowledged before the backup began. ADR 0010 says what is lost;
//! [`reconcile`] lists the money that moved after the cut.

#[cfg(not(madsim))]
mod access;
#[cfg(not(madsim))]
mod audit_log;
#[cfg(not(madsim))]
mod bucket;
#[cfg(not(madsim))]
mod bucket_versions;
#[cfg(not(madsim))]
pub mod chain;
pub mod cluster_state;
#[cfg(not(madsim))]
pub mod create;
pub mod cut;
#[cfg(not(madsim))]
pub mod data_dir;
#[cfg(not(madsim))]
mod digest;
#[cfg(not(madsim))]
mod download;
#[cfg(not(madsim))]
pub mod encryption;
#[cfg(not(madsim))]
mod erased;
#[cfg(not(madsim))]
mod error;
#[cfg(not(madsim))]
pub mod files;
#[cfg(not(madsim))]
mod grants;
#[cfg(not(madsim))]
mod kept_chain;
#[cfg(not(madsim))]
pub mod location;
#[cfg(not(madsim))]
mod log_file;
#[cfg(not(madsim))]
pub mod manifest;
#[cfg(not(madsim))]
pub mod place_test;
#[cfg(not(madsim))]
mod prune;
#[cfg(all(test, not(madsim)))]
mod prune_tests;
#[cfg(not(madsim))]
pub mod reconcile;
#[cfg(not(madsim))]
pub mod repository;
#[cfg(not(madsim))]
pub mod restore;
#[cfg(not(madsim))]
mod restore_point;
#[cfg(test)]
mod restore_tests;
#[cfg(not(madsim))]
mod s3_transport;
#[cfg(not(madsim))]
pub mod saved_settings;
#[cfg(not(madsim))]
pub mod scheduled;
#[cfg(not(madsim))]
mod scheduled_name;
#[cfg(not(madsim))]
pub mod sign_in_link;
#[cfg(not(madsim))]
mod sources;
#[cfg(not(madsim))]
pub mod space;
#[cfg(not(madsim))]
mod stored_chain;
#[cfg(not(madsim))]
pub mod transfer;
#[cfg(not(madsim))]
mod unstarted_node;
#[cfg(not(madsim))]
mod withdrawals;

#[cfg(not(madsim))]
pub use access::Access;
#[cfg(not(madsim))]
pub use erased::ErasedPeople;
#[cfg(not(madsim))]
pub use error::BackupError;
#[cfg(not(madsim))]
pub use grants::Grants;
#[cfg(not(madsim))]
pub use restore_point::RestorePoint;
#[cfg(not(madsim))]
pub use withdrawals::Withdrawals;
