//! Verifies one person's entry from their proof alone.

use api_types::queue::ProofAnswer;
use catalogue::text;
use ledger::EventId;
use ledger::queue::GroupTag;
use ledger::queue::draw::Permutation;
use ledger::queue::groups::roster_root;
use ledger::queue::merkle::{Hash, leaf, root_of};

use super::file::parse;
use super::{Entrant, Flaw, Published};

/// A person's entry that follows from a proof. It says nothing about the others: only [`super::DrawFile`] shows that
/// nobody is in the roster twice.
#[derive(Debug)]
pub struct Proven {
    pub event: EventId,
    pub draw: Published,
    /// `None` in a draw with groups, where a position depends on the other entries.
    pub entrant: Option<Entrant>,
}

/// Verifies the answer of `GET /api/v1/queue/proof`.
///
/// # Errors
/// What shows that the proof is wrong or was changed.
pub fn verify_proof(proof: &ProofAnswer) -> Result<Proven, Flaw> {
    let event = text::parse_event(&proof.event_id).ok_or(Flaw::Field("event_id"))?;
    let draw = Published::check(&proof.draw)?;
    let pseudonym = parse(proof.pseudonym.as_bytes()).ok_or(Flaw::Field("pseudonym"))?;
    let hash = |text: &String| text::parse_hex(text)?.try_into().ok();
    let path: Option<Vec<Hash>> = proof.path.iter().map(hash).collect();
    let path = path.ok_or(Flaw::Field("path"))?;
    let index = proof.index;
    let root = match &proof.groups {
        None => root_of(leaf(pseudonym, None), index, draw.people, &path),
        Some(groups) => {
            let tag = parse(groups.tag.as_bytes()).ok_or(Flaw::Field("tag"))?;
            let terms = hash(&groups.terms).ok_or(Flaw::Field("terms"))?;
            let leaf = leaf(pseudonym, Some(GroupTag(tag)));
            root_of(leaf, index, draw.people, &path).map(|tree| roster_root(&tree, &terms))
        }
    };
    if root != Some(draw.root) {
        return Err(Flaw::NotInRoster);
    }
    let position = Permutation::new(&draw.seed(false), draw.people).position(index);
    let position = position.filter(|_| proof.groups.is_none());
    if let Some(expected) = position.filter(|it| *it != proof.position) {
        return Err(Flaw::Position {
            expected,
            found: proof.position,
        });
    }
    Ok(Proven {
        event,
        draw,
        entrant: position.map(|position| Entrant { index, position }),
    })
}
