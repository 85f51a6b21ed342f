//! A shard's part in archiving finished events (ADR 0094).
//!
//! ```text
//!          SealEvent             DropEvent
//!   Open ────────────► Sealed ────────────► Dropped
//!    ▲ ▲                 │                     │
//!    │ └─ UnsealEvent, ──┘                     │
//!    │    or a message about the event         │
//!    └──────────── last piece of RestoreEvent ─┘
//! ```
//!
//! An event is first sealed, which freezes its data. A snapshot of that data (the event's *slice*) is then written to
//! an archive file, and `DropEvent` removes the data from the shard. Credit balances, closed and refused orders, ended
//! legs, unclaimed payments and messages are not archived, and stay in the shard.
//!
//! Each attempt to archive an event has a higher *seal* number, so that delayed commands of earlier attempts can be
//! refused. The archiving commands write nothing to the change feed, and do not check the event's date.

mod check;
mod drop;
mod guard;
mod mark;
mod obstacle;
mod rehearse;
mod restore;
mod seal;
mod state;
mod subject;

pub use check::CHECK_STEPS;
pub use mark::{ArchiveMark, MarkState};
pub use obstacle::Obstacle;
pub(crate) use state::Archive;

pub use crate::part::RestoreEvent;
pub(crate) use subject::Subject;
