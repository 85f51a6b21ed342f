//! Comparison of the replicas' states (P14, ADR 0118).
//!
//! ```text
//!   leader    appends a checkpoint: an entry without commands
//!   replica   copies its state there ─► hashes the copy ─► asks all members for their digests ─► verdict
//!   differs   quarantine: records it, hides the state, keeps evidence ─► takes a peer's state ─► goes on
//! ```
//!
//! Every replica judges itself, so the leader is checked like the others.
//!
//! | module | contents |
//! |---|---|
//! | `checkpoint` | when the leader appends one |
//! | `compare` | hashing, and waiting for a verdict |
//! | `verdict` | the rules, without I/O |
//! | `quarantine` | the way of a differing replica back into its group |
//! | `state_copy` | the transfer of a state to it |
//! | `protocol` | requests between members |
//! | `report` | a check and a decision of an operator |

mod checkpoint;
mod compare;
mod protocol;
mod quarantine;
mod report;
pub(crate) mod state_copy;
mod verdict;

use std::sync::Arc;

pub(crate) use self::protocol::serve;
pub use self::report::{CheckReport, Finding, ReplicaReport};
use crate::client::Client;
use crate::group::Group;

/// Takes part in the checks of a group until the task is dropped.
pub(crate) async fn run(client: Client, group: Arc<Group>) {
    futures::future::join4(
        checkpoint::schedule(&client, &group),
        compare::run(&client, &group),
        state_copy::send(&client, &group),
        quarantine::watch_evidence(&group),
    )
    .await;
}
