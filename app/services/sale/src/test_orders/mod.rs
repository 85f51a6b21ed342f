//! Orders that were paid with test money, and their end when the shop goes live (ADR 0138).
//!
//! | module | contents |
//! |---|---|
//! | `find` | the orders, in the shards and in the archive |
//! | `list` | the list that an admin sees before going live |
//! | `void` | the job that voids them |

mod find;
pub mod list;
mod void;

pub use void::{run_voiding, void_after_going_live};
