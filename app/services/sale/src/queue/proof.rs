//! The proof of a buyer's position in the draw.

use api_types::problem::{Code, Problem};
use api_types::queue::{BeaconProof, DrawView, GroupProof, ProofAnswer, ProofDocument, SecretProof};
use base::Context;
use catalogue::text;
use ledger::queue::pseudonym;

use super::draw_file::hex;
use super::position::check_entry;

/// The proof with which the holder of a queue token can verify that the draw gave them their position.
///
/// # Errors
/// `NOT_DRAWN_YET` before the draw, and for a buyer who joined after the roster was closed. `QUEUE_TOKEN_INVALID` if a
/// restore or a repair has lost the token's entry.
pub fn proof(context: &Context, token: &str) -> Result<ProofDocument, Problem> {
    let ticket = context.queue_tokens.authenticate(token)?;
    let record = context.event_or_phase(ticket.event)?;
    let rules = &record.plan.rules;
    let (checked, _) = context.read_room(&record, |room| check_entry(room, &ticket))?;
    checked.transpose()?;
    let found = context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(ticket.event)?;
        let drawn = room.draw()?;
        let head = (drawn.people, drawn.root, drawn.seed);
        let index = ticket.entry.index;
        let groups = room.terms_hash().map(|terms| GroupProof {
            tag: hex(room.group_of(index).0),
            terms: text::hex(&terms),
        });
        let mailbox = room.roster().get(index as usize).copied();
        let proof = room.proof(index).zip(mailbox);
        Some((head, DrawView::of(room.view(), rules), proof, groups))
    })?;
    let ((people, root, seed), draw, proof, groups) = found.ok_or_else(|| {
        Problem::new(Code::NOT_DRAWN_YET, "the draw takes place when the sale opens").retry_after_s(5)
    })?;
    let (proof, mailbox) = proof.ok_or_else(|| {
        Problem::new(
            Code::NOT_DRAWN_YET,
            "this person joined after the roster was closed: the position is the index",
        )
    })?;
    let event_id = text::id(ticket.event.0);
    let path = proof.path.iter().map(|hash| text::hex(hash)).collect();
    let seed = text::hex(&seed);
    let (index, position) = (proof.index, proof.position);
    Ok(match (rules.public_draw(), draw) {
        (Some((_, key)), Some(draw)) => {
            let pseudonym = hex(pseudonym(key, mailbox));
            ProofDocument::Beacon(BeaconProof {
                buyer: pseudonym.clone(),
                seed,
                proof: ProofAnswer {
                    event_id,
                    draw,
                    pseudonym,
                    index,
                    path,
                    position,
                    groups,
                },
            })
        }
        _ => ProofDocument::Secret(SecretProof {
            event_id,
            buyer: hex(ticket.buyer.0),
            index,
            n: people,
            root: text::hex(&root),
            path,
            seed,
            position,
        }),
    })
}
