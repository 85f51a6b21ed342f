//! `GET /api/v1/queue/proof`: proves to a person that they took part in the draw and which position it gave them.

use axum::extract::State;
use http::HeaderMap;
use ledger::queue::pseudonym;

use super::published::{BeaconProof, DrawView, ProofAnswer, ProofDocument, SecretProof};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

/// Proves the caller's position in the draw. The bearer token is the queue token. `usher verify-draw` checks the answer.
#[utoipa::path(get, path = "/api/v1/queue/proof", tag = "queue",
    responses((status = 200, body = ProofDocument), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn proof(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<axum::Json<ProofDocument>, Problem> {
    let ticket = state.queue_tokens.verify_bearer(&headers)?;
    let record = state.event(ticket.event)?;
    let rules = &record.plan.rules;
    let found = state.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(ticket.event)?;
        let drawn = room.draw()?;
        let head = (drawn.people, drawn.root, drawn.seed);
        Some((head, DrawView::of(room, rules), room.proof(ticket.index)))
    })?;
    let ((people, root, seed), draw, proof) = found.ok_or_else(|| {
        Problem::new(
            Code::NOT_DRAWN_YET,
            "the draw takes place when the sale opens",
        )
        .retry_after_s(5)
    })?;
    let proof = proof.ok_or_else(|| {
        Problem::new(
            Code::NOT_DRAWN_YET,
            "this person joined after the roster was closed: the position is the index",
        )
    })?;
    let event_id = text::id(ticket.event.0);
    let path = proof.path.iter().map(|hash| text::hex(hash)).collect();
    let seed = text::hex(&seed);
    let (index, position) = (proof.index, proof.position);
    Ok(axum::Json(match (rules.public_draw(), draw) {
        (Some((_, key)), Some(draw)) => {
            let pseudonym = text::hex(&pseudonym(key, ticket.buyer).to_be_bytes());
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
                },
            })
        }
        _ => ProofDocument::Secret(SecretProof {
            event_id,
            buyer: text::hex(&ticket.buyer.0.to_be_bytes()),
            index,
            n: people,
            root: text::hex(&root),
            path,
            seed,
            position,
        }),
    }))
}
