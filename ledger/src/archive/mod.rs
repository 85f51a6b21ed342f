//! The archive of finished events, as far as a shard takes part in it (ADR 0094).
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
//! The *slice* of an event is all that a shard has of it, as a snapshot of its own. It does not change while the event is sealed, so
//! a file that was written meanwhile has all that `DropEvent` removes. Credit balances, closed and refused orders, ended legs,
//! unclaimed payments and messages belong to the shard and stay.
//!
//! Each attempt to archive an event has a higher *seal* number, which fences late commands of earlier attempts. No step records a
//! change in the feed, and none looks at the event's date.

mod drop;
mod guard;
mod mark;
mod obstacle;
mod rehearse;
mod restore;
mod seal;
mod state;
mod subject;

pub use mark::{ArchiveMark, MarkState};
pub use obstacle::Obstacle;
pub(crate) use state::Archive;

pub use crate::part::RestoreEvent;
pub(crate) use subject::Subject;
