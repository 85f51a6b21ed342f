//! Generations of a group that has lost its voters (ADR 0117).
//!
//! Terms, log indexes and the numbers of facts of generation `g` begin at [`base`]`(g)`. To Raft, a new generation is
//! therefore a snapshot far ahead of every old log, in a term above every old vote, and it spreads like any other
//! snapshot.
//!
//! A replica is *superseded* while it has a term of the new generation and the log of an old one. It rejects the old
//! leader because of its term, and it must not be elected by the old voters.

use openraft::raft::VoteRequest;

use crate::machine::Facts;
use crate::types::{LogId, TypeConfig};

const SPAN_BITS: u32 = 46;
/// The leader in the vote that supersedes a replica. No node has this id.
pub(crate) const NO_LEADER: u64 = 0;

/// The first term and log index of a generation.
#[must_use]
pub const fn base(generation: u8) -> u64 {
    (generation as u64) << SPAN_BITS
}

/// The generation of a term or log index.
#[must_use]
pub const fn of(number: u64) -> u8 {
    (number >> SPAN_BITS) as u8
}

/// `entry`: any entry of the replica's log.
pub(crate) fn is_superseded(term: u64, entry: Option<&LogId>) -> bool {
    of(term) > of(entry.map_or(0, LogId::index))
}

pub(crate) fn is_of_superseded(request: &VoteRequest<TypeConfig>) -> bool {
    is_superseded(request.vote.leader_id.term, request.last_log_id.as_ref())
}

/// Whether this entry of a feed stands for numbers that a generation has left unused. The next one begins after its
/// `index`.
pub(crate) fn is_filler(facts: &Facts) -> bool {
    facts.bytes.is_empty() && of(facts.index) > of(facts.first - 1)
}
