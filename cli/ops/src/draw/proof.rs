//! Verifies one person's position from their proof alone.

use api_types::queue::ProofAnswer;
use catalogue::text;
use ledger::EventId;
use ledger::queue::merkle::{Hash, leaf, verify};

use super::file::parse;
use super::{Entrant, Flaw, Published};

/// A person's position that follows from a proof. It says nothing about the others: only [`super::DrawFile`] shows that nobody
/// is in the roster twice.
#[derive(Debug)]
pub struct Proven {
    pub event: EventId,
    pub draw: Published,
    pub entrant: Entrant,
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
    if !verify(leaf(pseudonym), proof.index, draw.people, &path, &draw.root) {
        return Err(Flaw::NotInRoster);
    }
    let position = draw.permutation().position(proof.index);
    let expected = position.ok_or(Flaw::NotInRoster)?;
    if proof.position != expected {
        return Err(Flaw::Position {
            expected,
            found: proof.position,
        });
    }
    let (index, position) = (proof.index, expected);
    Ok(Proven {
        event,
        draw,
        entrant: Entrant { index, position },
    })
}
