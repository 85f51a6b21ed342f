//! Conversion of a replica's surviving data to and from the messages of the peer protocol.

use bytes::Bytes;

use super::{LogEntry, LogPosition, SurvivingGroup};
use crate::transport::peer::replica_piece::Piece;
use crate::transport::peer::{self, ReplicaHeader};

pub(crate) fn entry_to_wire(LogEntry { at, payload }: LogEntry) -> Piece {
    let LogPosition { term, index } = at;
    Piece::Entry(peer::Entry { term, index, payload })
}

pub(crate) fn entry_from_wire(peer::Entry { term, index, payload }: peer::Entry) -> LogEntry {
    let at = LogPosition { term, index };
    LogEntry { at, payload }
}

pub(crate) fn header_of(data: &SurvivingGroup) -> ReplicaHeader {
    let configs = data.configs.iter().map(|voters| peer::VoterSet {
        nodes: voters.iter().copied().collect(),
        ..peer::VoterSet::default()
    });
    let members = data.members.iter().map(|(node, address)| peer::Member {
        node: *node,
        address: address.clone(),
        at_once: false,
    });
    ReplicaHeader {
        term: data.term,
        leader: data.leader.unwrap_or(0),
        committed: data.committed,
        snapshot: data.snapshot.map(position_to_wire),
        configs: configs.collect(),
        members: members.collect(),
        parts: data.parts.as_ref().map_or(0, Vec::len) as u64,
        entries: data.entries.len() as u64,
    }
}

pub(crate) fn from_wire(header: ReplicaHeader, parts: Vec<Bytes>, entries: Vec<LogEntry>) -> SurvivingGroup {
    let snapshot = header.snapshot.map(position_from_wire);
    let configs = header.configs.into_iter();
    let members = header.members.into_iter();
    SurvivingGroup {
        term: header.term,
        leader: (header.leader != 0).then_some(header.leader),
        last: entries.last().map(|entry| entry.at).or(snapshot),
        committed: header.committed,
        snapshot,
        configs: configs.map(|voters| voters.nodes.into_iter().collect()).collect(),
        members: members.map(|member| (member.node, member.address)).collect(),
        parts: snapshot.map(|_| parts),
        entries,
        is_outvoted: false,
    }
}

pub(crate) fn position_to_wire(LogPosition { term, index }: LogPosition) -> peer::LogId {
    peer::LogId { term, index }
}

pub(crate) fn position_from_wire(peer::LogId { term, index }: peer::LogId) -> LogPosition {
    LogPosition { term, index }
}
