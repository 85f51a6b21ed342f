//! The keys that have changed after a cursor.

use after_sale::feed::{self, Cursor, ReadLimits};
use api_types::problem::Problem;
use base::Context;
use catalogue::backend::SYSTEM;

use super::keys::Keys;

const LIMITS: ReadLimits = ReadLimits {
    facts: 3_000,
    scanned: 30_000,
};

#[derive(Debug)]
pub struct Changes {
    pub keys: Keys,
    pub cursor: Cursor,
    /// Facts after `cursor`; 0 if it has reached those that this node had when the call began.
    pub behind: u64,
}

/// # Errors
/// As [`feed::read`].
pub async fn changes(context: &Context, from: &Cursor) -> Result<Changes, Problem> {
    let mut keys = Keys::default();
    let batch = feed::read(context, from, LIMITS, |_, line| keys.add(line)).await?;
    if !keys.is_empty() {
        // A shard can report the change of an event before this node's catalogue has it.
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
    }
    let behind = if batch.has_more {
        batch.cursor.behind(context)
    } else {
        0
    };
    Ok(Changes {
        keys,
        cursor: batch.cursor,
        behind,
    })
}
