//! `usher verify-draw`: repeats the draw of a waiting room from published data, without a connection to the cluster
//! (docs/internals/draw-algorithm.md).
//!
//! It relies on nothing that the cluster says: the Merkle root, the round, the seed and all positions are computed
//! again, and the beacon's signature is checked with the key in this program.

mod file;
mod groups;
mod proof;
#[cfg(test)]
mod tests;

use api_types::queue::DrawView;
use catalogue::text;
use ledger::Timestamp;
use ledger::queue::beacon::{Beacon, SIGNATURE_BYTES};
use ledger::queue::draw::seed;
use ledger::queue::merkle::Hash;

pub use self::file::{DrawFile, Entrant};
pub use self::proof::{Proven, verify_proof};

/// Why published data do not show a correct draw.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Flaw {
    #[error("the file cannot be read: {0}")]
    Unreadable(String),
    #[error("the first line is not the head of a draw file: {0}")]
    Head(String),
    #[error("this release cannot read the format `{0}`")]
    Format(String),
    #[error("line {0} is not a pseudonym, or lacks the tag of its format (32 hexadecimal digits each)")]
    Line(usize),
    #[error("`{0}` has no valid value")]
    Field(&'static str),
    #[error("the roster has {found} people, and the draw {expected}")]
    People { expected: u64, found: u64 },
    #[error("line {line} repeats the pseudonym of line {first}")]
    Twice { first: usize, line: usize },
    #[error("the roster was changed: its fingerprint is {found}, and not the published {expected}")]
    Root { expected: String, found: String },
    #[error("a roster that was closed at {closed_at} is drawn with round {expected}, not {found}")]
    Round {
        closed_at: String,
        expected: u64,
        found: u64,
    },
    #[error("the draw has not taken place yet: its value is published at {0}")]
    NotDrawn(String),
    #[error("the signature of the value is forged, or that of another round")]
    Signature,
    #[error("this person is not in the roster with the published fingerprint")]
    NotInRoster,
    #[error("the draw gave this person position {expected}, not {found}")]
    Position { expected: u64, found: u64 },
}

/// What was published about a draw, with valid values.
#[derive(Clone, Debug)]
pub struct Published {
    pub beacon: Beacon,
    pub closed_at: Timestamp,
    /// When the random value was published.
    pub decided_at: Timestamp,
    pub round: u64,
    pub people: u64,
    pub root: Hash,
    signature: Vec<u8>,
}

impl Published {
    /// Checks everything that can be checked without the roster.
    fn check(draw: &DrawView) -> Result<Self, Flaw> {
        let beacon = Beacon::ALL
            .into_iter()
            .find(|beacon| beacon.name() == draw.beacon)
            .ok_or(Flaw::Field("beacon"))?;
        let closed_at = text::parse_time(&draw.closed_at).ok_or(Flaw::Field("closed_at"))?;
        let root = text::parse_hex(&draw.root).and_then(|root| root.try_into().ok());
        let root: Hash = root.ok_or(Flaw::Field("root"))?;
        let expected = beacon.deciding_round(closed_at);
        if draw.round != expected {
            return Err(Flaw::Round {
                closed_at: draw.closed_at.clone(),
                expected,
                found: draw.round,
            });
        }
        let decided_at = beacon.published_at(draw.round);
        let signature = draw.signature.as_ref();
        let signature = signature.ok_or_else(|| Flaw::NotDrawn(text::time(decided_at)))?;
        let signature = text::parse_hex(signature).ok_or(Flaw::Field("signature"))?;
        // Nothing is drawn among fewer than two people.
        let is_valid = match draw.n {
            0 | 1 => signature.is_empty(),
            _ => signature.len() == SIGNATURE_BYTES && beacon.is_valid(draw.round, &signature),
        };
        if !is_valid {
            return Err(Flaw::Signature);
        }
        Ok(Self {
            beacon,
            closed_at,
            decided_at,
            round: draw.round,
            people: draw.n,
            root,
            signature,
        })
    }

    fn seed(&self, has_groups: bool) -> Hash {
        seed(has_groups, &self.root, self.people, &self.signature)
    }
}
