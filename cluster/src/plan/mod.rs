//! Plans safe membership changes, from the actual state of the Raft groups to the desired placement.
//!
//! ```text
//! registry ── repair, balance ──► placement (set by a log command) ─┐
//! observed groups ──────────────────────────────────────────────────┴─ next_steps ──► steps, blocked
//! ```
//!
//! The placement reconciler observes the groups, carries out the first step, and observes them again. A step
//! is planned only if it is safe whatever happens afterwards:
//! - A majority of every configuration that it involves responds and has caught up.
//! - No node gets a vote before it has the log.
//! - A group takes one step at a time.
//!
//! What cannot be done is reported with its reason and a remedy.

mod dry_run;
mod group;
mod leaders;
mod next_steps;
mod observation;
mod step;
mod target;
mod voters;

pub use dry_run::{DryRun, apply_step, dry_run};
pub use next_steps::next_steps;
pub use observation::{GroupObservation, GroupObservations, ReadinessLimits, ReplicaObservation};
pub use step::{Blocked, Plan, Reason, Step};
pub use target::{balance, current_placement, repair, with_shards};
pub use voters::Unplaceable;
