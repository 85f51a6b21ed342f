//! Converts the messages of the peer protocol to and from openraft's types. A message may come from another
//! release or be malformed, so conversions from the wire return errors and never panic.

use bytes::Bytes;
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use prost::Message;

use super::peer;
use crate::storage::codec;
use crate::types::{Entry, LogId, TypeConfig, Vote};

/// The kind of a request. Sent as a number: never reuse one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub(crate) enum Kind {
    Append = 1,
    Vote = 2,
    PreVote = 3,
    TransferLeader = 4,
    Propose = 5,
    ReadIndex = 6,
    Admin = 7,
    Freshness = 8,
    /// Requests a [`peer::HealthReport`], or announces that the sender stops.
    Health = 9,
    /// Admits the receiver as a first member of the cluster.
    Admit = 10,
    /// Requests the facts of the feed before a number.
    Feed = 11,
    /// A request about blobs: see `crate::blobs`.
    Blob = 12,
    /// A front or another node asks the application: see `crate::front`.
    Query = 13,
}

/// Text of the refusal of a request that the release does not know. Other releases compare it.
pub(crate) const UNKNOWN_KIND: &str = "unknown kind";
/// Text of the refusal of a request from another cluster. Other releases compare it.
pub(crate) const ANOTHER_CLUSTER: &str = "another cluster";

pub(crate) fn unknown_group() -> Refused {
    Refused::new(Reason::Foreign).with_text("unknown group")
}

/// Set in the kind of an answer.
pub(crate) const ANSWER: u32 = 1 << 31;
/// Set in the kind of an answer that is a refusal.
pub(crate) const REFUSED: u32 = 1 << 30;

impl Kind {
    pub(crate) fn is_consensus(self) -> bool {
        matches!(self, Self::Append | Self::Vote | Self::PreVote | Self::TransferLeader)
    }

    pub(crate) fn from_number(number: u32) -> Option<Self> {
        Some(match number {
            1 => Self::Append,
            2 => Self::Vote,
            3 => Self::PreVote,
            4 => Self::TransferLeader,
            5 => Self::Propose,
            6 => Self::ReadIndex,
            7 => Self::Admin,
            8 => Self::Freshness,
            9 => Self::Health,
            10 => Self::Admit,
            11 => Self::Feed,
            12 => Self::Blob,
            13 => Self::Query,
            _ => return None,
        })
    }
}

/// The role of a node in the view of another node. Sent as a number: never reuse one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub(crate) enum KnownRole {
    Unknown = 0,
    NotVoter = 1,
    Voter = 2,
    /// A first member that was unreachable when the cluster was initialized.
    ExpectedVoter = 3,
}

impl KnownRole {
    pub(crate) fn from_number(number: u32) -> Self {
        match number {
            1 => Self::NotVoter,
            2 => Self::Voter,
            3 => Self::ExpectedVoter,
            _ => Self::Unknown,
        }
    }
}

/// Why a peer did not serve a request. Sent as a number: never reuse one. All reasons but
/// [`Reason::OutcomeUnknown`] mean that a command was not proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub(crate) enum Reason {
    /// Another cluster, an unknown group or kind, or a payload that cannot be read.
    Foreign = 1,
    /// The receiver does not lead the group.
    NotLeader = 2,
    /// The leader's queue is full.
    Overloaded = 3,
    /// The deadline passed while the command was queued.
    Expired = 4,
    /// The command may have been committed.
    OutcomeUnknown = 5,
    TooLarge = 6,
    /// The replica has stopped, or the node does not take part in the group yet.
    Stopped = 7,
    /// The leader refuses the change; the text tells why.
    Rejected = 8,
    /// The leader's disk is almost full.
    DiskFull = 9,
}

/// A decoded refusal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refused {
    pub(crate) reason: Reason,
    /// The leader of the group, if it is known.
    pub(crate) leader: Option<u64>,
    pub(crate) text: String,
}

impl Refused {
    pub(crate) fn new(reason: Reason) -> Self {
        Self {
            reason,
            leader: None,
            text: String::new(),
        }
    }

    pub(crate) fn with_leader(mut self, leader: Option<u64>) -> Self {
        self.leader = leader;
        self
    }

    pub(crate) fn with_text(mut self, text: impl ToString) -> Self {
        self.text = text.to_string();
        self
    }

    pub(crate) fn encode(&self) -> Bytes {
        encode(&peer::Refusal {
            reason: self.reason as u32,
            leader: self.leader.unwrap_or(0),
            text: self.text.clone(),
        })
    }

    pub(crate) fn decode(bytes: Bytes) -> Result<Self, DecodeError> {
        let message = peer::Refusal::decode(bytes)?;
        let reason = match message.reason {
            1 => Reason::Foreign,
            2 => Reason::NotLeader,
            3 => Reason::Overloaded,
            4 => Reason::Expired,
            6 => Reason::TooLarge,
            7 => Reason::Stopped,
            8 => Reason::Rejected,
            9 => Reason::DiskFull,
            // 5, or a reason of a newer release, which could mean anything.
            _ => Reason::OutcomeUnknown,
        };
        Ok(Self {
            reason,
            leader: (message.leader != 0).then_some(message.leader),
            text: message.text,
        })
    }
}

/// Why a payload could not be decoded.
#[derive(Debug, thiserror::Error)]
pub(crate) enum DecodeError {
    #[error("malformed message: {0}")]
    Message(#[from] prost::DecodeError),
    #[error("{0} is missing")]
    Missing(&'static str),
    #[error(transparent)]
    Payload(#[from] codec::CodecError),
}

/// Joins the halves of a cluster id, which frames carry as two numbers.
pub(crate) fn cluster_id(high: u64, low: u64) -> u128 {
    u128::from(high) << 64 | u128::from(low)
}

impl From<DecodeError> for Refused {
    fn from(error: DecodeError) -> Self {
        Self::new(Reason::Foreign).with_text(error)
    }
}

pub(crate) fn encode(message: &impl Message) -> Bytes {
    Bytes::from(message.encode_to_vec())
}

pub(crate) fn vote_to_wire(vote: &Vote) -> peer::Vote {
    peer::Vote {
        term: vote.leader_id.term,
        node: vote.leader_id.voted_for,
        committed: vote.committed,
    }
}

pub(crate) fn vote_from_wire(vote: Option<peer::Vote>) -> Result<Vote, DecodeError> {
    let vote = vote.ok_or(DecodeError::Missing("vote"))?;
    Ok(if vote.committed {
        Vote::new_committed(vote.term, vote.node)
    } else {
        Vote::new(vote.term, vote.node)
    })
}

pub(crate) fn log_id_to_wire(id: &LogId) -> peer::LogId {
    peer::LogId {
        term: id.committed_leader_id().term,
        index: id.index(),
    }
}

pub(crate) fn log_id_from_wire(id: peer::LogId) -> LogId {
    LogId::new_term_index(id.term, id.index)
}

fn option_to_wire(id: &Option<LogId>) -> Option<peer::LogId> {
    id.as_ref().map(log_id_to_wire)
}

/// Encodes an append of encoded entries: the caller splits them by size.
pub(crate) fn append_to_wire(
    vote: &Vote,
    previous: &Option<LogId>,
    committed: &Option<LogId>,
    entries: Vec<peer::Entry>,
) -> Bytes {
    encode(&peer::AppendRequest {
        vote: Some(vote_to_wire(vote)),
        previous: option_to_wire(previous),
        committed: option_to_wire(committed),
        entries,
    })
}

pub(crate) fn append_from_wire(bytes: Bytes) -> Result<AppendEntriesRequest<TypeConfig>, DecodeError> {
    let message = peer::AppendRequest::decode(bytes)?;
    let entries = message
        .entries
        .into_iter()
        .map(entry_from_wire)
        .collect::<Result<Vec<_>, _>>()?;
    Ok(AppendEntriesRequest {
        vote: vote_from_wire(message.vote)?,
        prev_log_id: message.previous.map(log_id_from_wire),
        entries,
        leader_commit: message.committed.map(log_id_from_wire),
    })
}

pub(crate) fn entry_to_wire(entry: &Entry) -> peer::Entry {
    peer::Entry {
        term: entry.log_id.committed_leader_id().term,
        index: entry.log_id.index(),
        payload: codec::encode_payload(&entry.payload),
    }
}

fn entry_from_wire(entry: peer::Entry) -> Result<Entry, DecodeError> {
    Ok(Entry {
        log_id: LogId::new_term_index(entry.term, entry.index),
        // The log keeps these bytes, and a slice would keep the link's whole buffer.
        payload: codec::decode_payload(Bytes::copy_from_slice(&entry.payload))?,
    })
}

pub(crate) fn append_reply_to_wire(reply: &AppendResult<TypeConfig>) -> Bytes {
    use peer::append_reply::Result as Wire;
    let result = match reply {
        Ok(_) => Wire::Success(true),
        Err(AppendError::Conflict { .. }) => Wire::Conflict(true),
        Err(AppendError::HigherVote(vote)) => Wire::Higher(vote_to_wire(vote)),
    };
    encode(&peer::AppendReply { result: Some(result) })
}

/// The log ids of a request that its reply refers to, and does not repeat.
#[derive(Clone, Copy)]
pub(crate) struct AppendRange {
    pub(crate) previous: Option<LogId>,
    /// Equal to `previous` in a request without entries.
    pub(crate) last: Option<LogId>,
}

pub(crate) fn append_reply_from_wire(
    bytes: Bytes,
    range: AppendRange,
) -> Result<AppendResult<TypeConfig>, DecodeError> {
    use peer::append_reply::Result as Wire;
    let result = peer::AppendReply::decode(bytes)?.result;
    Ok(match result.ok_or(DecodeError::Missing("result"))? {
        Wire::Success(_) => Ok(range.last),
        Wire::Partial(partial) => Ok(partial.matching.map(log_id_from_wire)),
        Wire::Conflict(_) => Err(AppendError::Conflict {
            log_id: range.previous.ok_or(DecodeError::Missing("the conflicting entry"))?,
            hint: None,
        }),
        Wire::Higher(vote) => Err(AppendError::HigherVote(vote_from_wire(Some(vote))?)),
    })
}

pub(crate) fn vote_request_to_wire(request: &VoteRequest<TypeConfig>) -> Bytes {
    encode(&peer::VoteRequest {
        vote: Some(vote_to_wire(&request.vote)),
        last: option_to_wire(&request.last_log_id),
        leadership_transfer: request.leadership_transfer_from.is_some(),
    })
}

/// `own` is the receiver's vote. The frame does not name the leader that has authorized a transfer: it is the only
/// leader of the term before the candidate's.
pub(crate) fn vote_request_from_wire(bytes: Bytes, own: Vote) -> Result<VoteRequest<TypeConfig>, DecodeError> {
    let message = peer::VoteRequest::decode(bytes)?;
    let last = message.last.map(log_id_from_wire);
    let mut request = VoteRequest::<TypeConfig>::new(vote_from_wire(message.vote)?, last);
    let term_before = request.vote.leader_id.term.checked_sub(1);
    let follows_it = own.committed && Some(own.leader_id.term) == term_before;
    request.leadership_transfer_from = (message.leadership_transfer && follows_it).then_some(own);
    Ok(request)
}

pub(crate) fn vote_reply_to_wire(reply: &VoteResponse<TypeConfig>) -> Bytes {
    encode(&peer::VoteReply {
        vote: Some(vote_to_wire(&reply.vote)),
        granted: reply.vote_granted,
        last: option_to_wire(&reply.last_log_id),
    })
}

pub(crate) fn vote_reply_from_wire(bytes: Bytes) -> Result<VoteResponse<TypeConfig>, DecodeError> {
    let message = peer::VoteReply::decode(bytes)?;
    Ok(VoteResponse::new(
        vote_from_wire(message.vote)?,
        message.last.map(log_id_from_wire),
        message.granted,
    ))
}

pub(crate) fn transfer_to_wire(request: &TransferLeaderRequest<TypeConfig>) -> Bytes {
    encode(&peer::TransferRequest {
        from: Some(vote_to_wire(request.from_leader())),
        to: *request.to_node_id(),
        last: request.last_log_id().map(log_id_to_wire),
    })
}

pub(crate) fn transfer_from_wire(bytes: Bytes) -> Result<TransferLeaderRequest<TypeConfig>, DecodeError> {
    let message = peer::TransferRequest::decode(bytes)?;
    Ok(TransferLeaderRequest::new(
        vote_from_wire(message.from)?,
        message.to,
        message.last.map(log_id_from_wire),
    ))
}

pub(crate) fn transfer_reply_to_wire(reply: &TransferLeaderResponse<TypeConfig>) -> Bytes {
    use peer::transfer_reply::Result as Wire;
    let result = match reply {
        Ok(()) => Wire::Accepted(true),
        Err(TransferLeaderError::VoteChanged { expected, actual }) => Wire::VoteChanged(peer::VoteChanged {
            expected: Some(vote_to_wire(expected)),
            actual: Some(vote_to_wire(actual)),
        }),
        Err(TransferLeaderError::LogNotFlushed { expected, actual }) => Wire::LogNotFlushed(peer::LogNotFlushed {
            expected: option_to_wire(expected),
            actual: option_to_wire(actual),
        }),
    };
    encode(&peer::TransferReply { result: Some(result) })
}

pub(crate) fn transfer_reply_from_wire(bytes: Bytes) -> Result<TransferLeaderResponse<TypeConfig>, DecodeError> {
    use peer::transfer_reply::Result as Wire;
    let result = peer::TransferReply::decode(bytes)?.result;
    Ok(match result.ok_or(DecodeError::Missing("result"))? {
        Wire::Accepted(_) => Ok(()),
        Wire::VoteChanged(changed) => Err(TransferLeaderError::VoteChanged {
            expected: vote_from_wire(changed.expected)?,
            actual: vote_from_wire(changed.actual)?,
        }),
        Wire::LogNotFlushed(log) => Err(TransferLeaderError::LogNotFlushed {
            expected: log.expected.map(log_id_from_wire),
            actual: log.actual.map(log_id_from_wire),
        }),
    })
}

#[cfg(test)]
mod tests {
    use test_changes::try_changed;

    use super::*;

    #[test]
    fn a_transfer_ends_only_the_lease_of_the_leader_of_the_term_before() {
        let authorized_by = |leadership_transfer, own| {
            let frame = encode(&peer::VoteRequest {
                vote: Some(vote_to_wire(&Vote::new(5, 2))),
                last: None,
                leadership_transfer,
            });
            let request = vote_request_from_wire(frame, own).unwrap();
            request.leadership_transfer_from
        };
        let leader = Vote::new_committed(4, 1);
        assert_eq!(authorized_by(true, leader), Some(leader));
        assert_eq!(authorized_by(false, leader), None);
        assert_eq!(authorized_by(true, Vote::new_committed(3, 1)), None);
        assert_eq!(authorized_by(true, Vote::new_committed(5, 3)), None);
    }

    /// A frame may come from a node whose memory or network card is broken.
    #[test]
    fn changed_frames_are_refused_or_understood() {
        let id = Some(peer::LogId { term: 3, index: 40 });
        let vote = Some(peer::Vote {
            term: 3,
            ..peer::Vote::default()
        });
        let entry = peer::Entry {
            term: 3,
            index: 41,
            payload: codec::encode_payload(&crate::types::Payload::Blank),
        };
        let append = encode(&peer::AppendRequest {
            vote,
            previous: id,
            committed: id,
            entries: vec![entry],
        });
        let asked = encode(&peer::VoteRequest {
            vote,
            last: id,
            leadership_transfer: false,
        });
        assert!(append_from_wire(append.clone()).is_ok());
        let (own, last) = (Vote::new_committed(2, 1), id.map(log_id_from_wire));
        let previous = last;
        assert!(vote_request_from_wire(asked.clone(), own).is_ok());
        let valid = [append, asked].map(|bytes| bytes.to_vec());
        try_changed("frames", &valid, |bytes| {
            let bytes = Bytes::from(bytes);
            let _ = append_from_wire(bytes.clone());
            let _ = append_reply_from_wire(bytes.clone(), AppendRange { previous, last });
            let _ = vote_request_from_wire(bytes.clone(), own);
            let _ = vote_reply_from_wire(bytes.clone());
            let _ = transfer_from_wire(bytes.clone());
            let _ = transfer_reply_from_wire(bytes.clone());
            let _ = codec::decode_payload(bytes);
        });
    }
}
