//! The rules by which the digests of a group's members are judged.
//!
//! Only voters decide, because two members that hear different learners must not find different majorities. Only
//! digests of the same release are compared.

use std::collections::{BTreeMap, BTreeSet};

use probes::planted;

use crate::storage::QuarantineRecord;
use crate::transport::peer::{CheckReply, StateDigest};

/// The result of asking all members of a group, including this node.
pub(super) struct Answers {
    pub(super) voters: BTreeSet<u64>,
    /// `None` for a member that did not answer.
    pub(super) members: BTreeMap<u64, Option<CheckReply>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// A majority of the voters has the same digest.
    Equal,
    /// A majority of the voters has another one.
    Differs,
    /// A voter has another digest, and none has a majority.
    NoMajority,
    /// Too few digests can be compared, and none of them differs.
    NotCompared,
}

/// How a quarantine ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Remedy {
    /// The replica's own state was right.
    Resume,
    /// Its state is replaced by that of one of these members. Empty while none of them is available.
    Copy(Vec<u64>),
    /// No state is known to be right.
    Wait,
}

impl Answers {
    pub(super) fn replies(&self) -> impl Iterator<Item = (u64, &CheckReply)> {
        let members = self.members.iter();
        members.filter_map(|(node, reply)| Some((*node, reply.as_ref()?)))
    }

    /// The members that apply entries and serve their state.
    pub(super) fn serving(&self) -> impl Iterator<Item = (u64, &CheckReply)> {
        self.replies().filter(|(_, reply)| reply.is_serving)
    }

    pub(super) fn serving_voters(&self) -> Vec<u64> {
        let serving = self.serving().map(|(node, _)| node);
        serving.filter(|node| self.voters.contains(node)).collect()
    }

    pub(super) fn is_majority(&self, voters: usize) -> bool {
        2 * voters > self.voters.len()
    }

    /// The digests of the voters that count.
    fn votes(&self) -> impl Iterator<Item = &StateDigest> {
        let voters = self.replies().filter(|(node, _)| self.voters.contains(node));
        let digests = voters.flat_map(|(_, reply)| &reply.digests);
        digests.filter(|digest| !digest.is_void)
    }

    /// The digests that a majority of the voters has, at any checkpoint.
    fn agreed(&self) -> impl Iterator<Item = &StateDigest> {
        let count = |digest| self.votes().filter(|other| *other == digest).count();
        self.votes().filter(move |digest| self.is_majority(count(*digest)))
    }

    /// Whether an operator has chosen a member's state since this checkpoint.
    pub(super) fn is_overruled(&self, index: u64) -> bool {
        self.serving().any(|(_, it)| it.trusted_through >= index)
    }

    pub(super) fn verdict(&self, own: &StateDigest) -> Verdict {
        let is_comparable = |other: &&StateDigest| {
            other.format == own.format && (other.index == own.index || planted!(DigestsOfAnyIndex))
        };
        let mut votes = self.votes().filter(is_comparable);
        match self.agreed().find(is_comparable) {
            Some(agreed) if agreed.hash == own.hash => Verdict::Equal,
            Some(_) => Verdict::Differs,
            None if votes.any(|other| other.hash != own.hash) => Verdict::NoMajority,
            None => Verdict::NotCompared,
        }
    }

    /// Whether a member's digest of a checkpoint may still come.
    pub(super) fn expects(&self, node: u64, index: u64) -> bool {
        let Some(Some(reply)) = self.members.get(&node) else {
            return true;
        };
        let is_hashing = reply.compared_at < index && index <= reply.copied_at;
        let has_it = reply.digests.iter().any(|digest| digest.index == index);
        reply.is_serving && !has_it && (reply.applied < index || is_hashing)
    }

    pub(super) fn expects_voter(&self, index: u64) -> bool {
        self.voters.iter().any(|node| self.expects(*node, index))
    }

    pub(super) fn remedy(&self, record: &QuarantineRecord) -> Remedy {
        let index = record.checkpoint;
        let agreed: Vec<_> = self.agreed().filter(|it| it.index >= index).collect();
        let is_overruled = self.is_overruled(index);
        if !is_overruled && agreed.contains(&&record.digest()) {
            return Remedy::Resume;
        }
        let is_right = |reply: &CheckReply| {
            if is_overruled {
                reply.trusted_through >= index
            } else {
                reply.digests.iter().any(|it| agreed.contains(&it))
            }
        };
        if is_overruled || !agreed.is_empty() {
            let sources = self.serving().filter(|(_, reply)| is_right(reply));
            return Remedy::Copy(sources.map(|(node, _)| node).collect());
        }
        if record.is_outvoted {
            // The majority's digests ended with their processes. Any state is better than one that is known to be
            // wrong.
            Remedy::Copy(self.serving_voters())
        } else {
            Remedy::Wait
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(hash: char) -> QuarantineRecord {
        QuarantineRecord {
            checkpoint: 9,
            format: "new".to_owned(),
            hash: hash.to_ascii_lowercase().to_string().into(),
            ..QuarantineRecord::default()
        }
    }

    /// Nodes 1 to 3 vote. A letter is a digest, and a capital one that of a quarantined member. `-` does not answer,
    /// `.` has no digest, `0` runs another release, and `!` is outvoted.
    fn answers(members: &str) -> Answers {
        let reply = |member: char| {
            let mut digest = record(member).digest();
            digest.is_void = member == '!';
            if member == '0' {
                digest.format = "old".to_owned();
            }
            (member != '-').then(|| CheckReply {
                digests: Vec::from_iter((member != '.').then_some(digest)),
                is_serving: !member.is_ascii_uppercase() && member != '!',
                applied: 9,
                ..CheckReply::default()
            })
        };
        Answers {
            voters: [1, 2, 3].into(),
            members: (1..).zip(members.chars().map(reply)).collect(),
        }
    }

    #[test]
    fn only_a_majority_of_the_voters_in_one_release_decides() {
        for (members, verdict) in [
            ("aab", Verdict::Equal),
            ("aa-bbb", Verdict::Equal),
            ("abb", Verdict::Differs),
            ("bb-a", Verdict::Differs),
            ("abc", Verdict::NoMajority),
            ("ab-aaa", Verdict::NoMajority),
            ("a--b", Verdict::NotCompared),
            ("a00", Verdict::NotCompared),
            ("a!.", Verdict::NotCompared),
        ] {
            let found = answers(members).verdict(&record('a').digest());
            assert_eq!(found, verdict, "{members}");
        }
        assert!(answers("ab-").expects_voter(9) && answers("ab.").expects_voter(10));
        assert!(!answers("ab.-").expects_voter(9));
    }

    #[test]
    fn a_quarantine_ends_by_a_majority_or_by_an_operator() {
        assert_eq!(answers("AB-").remedy(&record('a')), Remedy::Wait);
        assert_eq!(answers("ABa").remedy(&record('a')), Remedy::Resume);
        assert_eq!(answers("ABa").remedy(&record('b')), Remedy::Copy(vec![3]));
        let outvoted = QuarantineRecord {
            is_outvoted: true,
            ..record('b')
        };
        assert_eq!(answers(".!-.").remedy(&outvoted), Remedy::Copy(vec![1]));
        let mut chosen = answers("ABc");
        if let Some(Some(third)) = chosen.members.get_mut(&3) {
            third.trusted_through = 9;
        }
        assert_eq!(chosen.remedy(&record('a')), Remedy::Copy(vec![3]));
    }
}
