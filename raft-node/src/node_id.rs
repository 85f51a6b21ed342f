//! Ids of nodes that replace a node on its own host (ADR 0108).
//!
//! A Raft id never returns with an empty log. So node 2 returns as node 1002, and later as 2002, with the settings and
//! the certificate of node 2.

const STEP: u64 = 1_000;

/// The only voter of a group that was restored without a majority. It has no address, and is no node's replacement.
pub const LOST: u64 = 999_999 * STEP;

/// The id with which the line of replacements that leads to `node` began.
#[must_use]
pub fn first(node: u64) -> u64 {
    match node % STEP {
        0 => node,
        first => first,
    }
}

/// The id of the node that replaces `node`.
#[must_use]
pub fn next(node: u64) -> Option<u64> {
    node.checked_add(STEP).filter(|next| first(*next) == first(node))
}
