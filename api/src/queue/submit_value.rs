//! `POST /api/v1/events/{id}/queue/draw`: submits the beacon's value for a draw.
//!
//! Nodes fetch the value themselves. If they cannot reach the beacon, or an operator keeps them from it, anyone can submit
//! it: a round has exactly one valid value.

use axum::extract::State;
use ledger::Command;
use ledger::queue::beacon::{SIGNATURE_BYTES, randomness};
use serde::Deserialize;
use utoipa::ToSchema;

use super::published::DrawView;
use crate::clients::Client;
use crate::extract::{Json, PathText};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

/// As drand publishes it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BeaconValue {
    /// The round that the closed roster names.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    round: u64,
    /// 96 hexadecimal digits.
    #[schema(pattern = "^[0-9a-f]{96}$")]
    signature: String,
    /// 64 hexadecimal digits: the signature's hash, which most servers add. It is not needed.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    randomness: Option<String>,
}

/// Submits the beacon's value that decides the draw. Repeating it has no effect.
#[utoipa::path(post, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    request_body = BeaconValue,
    responses((status = 200, body = DrawView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn submit(
    State(state): State<AppState>,
    Client(client): Client,
    path: PathText,
    Json(value): Json<BeaconValue>,
) -> Result<axum::Json<DrawView>, Problem> {
    let event = crate::events::event_in_path(&path)?;
    let record = state.event(event)?;
    let rules = &record.plan.rules;
    let (beacon, _) = rules
        .public_draw()
        .ok_or_else(|| Problem::new(Code::QUEUE_NONE, "this event has no draw by a beacon"))?;
    let signature = text::parse_hex(&value.signature)
        .filter(|signature| signature.len() == SIGNATURE_BYTES)
        .ok_or_else(|| Problem::field("signature", "must have 96 hexadecimal digits"))?;
    let randomness = text::hex(&randomness(&signature));
    if value.randomness.is_some_and(|stated| stated != randomness) {
        return Err(Problem::field("randomness", "must be the signature's hash"));
    }
    // Checked before the log as well: a value that decides nothing must not cost every node an entry.
    let (round, checked) = (value.round, signature.clone());
    let check = move || beacon.is_valid(round, &checked);
    if !state.calculations.run(client, check).await? {
        let why = ledger::Rejection::BeaconSignatureWrong;
        return Err(rejections::problem(why).at("signature"));
    }
    let (shard, deadline) = (rules.waiting_room_shard, state.config.limits.deadline);
    let now = state.backend.now();
    let is_due = state.read(shard, |ledger, _| {
        let room = ledger.waiting_room(event)?;
        Some(room.check_round(rules, round, now).map(drop))
    })?;
    is_due.unwrap_or(Ok(())).map_err(rejections::problem)?;
    let published = || {
        state.read(shard, |ledger, _| {
            DrawView::of(ledger.waiting_room(event)?, rules)
        })
    };
    // A repetition costs no entry either: every node would check the signature again.
    if let Some(draw) = published()?
        && draw.signature.as_deref() == Some(&text::hex(&signature))
        && draw.round == value.round
    {
        return Ok(axum::Json(draw));
    }
    let command = Command::DrawQueue {
        event,
        round: value.round,
        signature,
    };
    let committed = state.backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    published()?
        .map(axum::Json)
        .ok_or_else(|| Problem::new(Code::NOT_READY, "this node has not applied the draw yet"))
}
