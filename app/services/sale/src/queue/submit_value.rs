//! Manual submission of the random value that decides a waiting room's draw. The value comes from a public randomness
//! beacon.
//!
//! Nodes normally fetch the value themselves. If they cannot reach the beacon, or an operator blocks their access,
//! anyone can submit the value. This is safe because each round of the beacon has exactly one valid value.

use api_types::problem::{Code, Problem};
use api_types::queue::{BeaconValue, DrawView};
use base::clients::Client;
use base::{Context, rejections};
use catalogue::text;
use ledger::Command;
use ledger::queue::beacon::{SIGNATURE_BYTES, randomness};

/// Submits the random value that decides a waiting room's draw. The value comes from a public randomness beacon.
pub async fn submit(
    context: &Context,
    Client(client): Client,
    event_id: &str,
    value: BeaconValue,
) -> Result<DrawView, Problem> {
    let event = base::events::parse_event_id(event_id)?;
    let record = context.event_or_phase(event)?;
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
    if !context.calculations.run(client, check).await? {
        let why = ledger::Rejection::BeaconSignatureWrong;
        return Err(rejections::problem(why).at("signature"));
    }
    let (shard, deadline) = (rules.waiting_room_shard, context.config.limits.deadline);
    let now = context.backend.now();
    let is_due = context.read(shard, |ledger, _| {
        let room = ledger.waiting_room(event)?;
        Some(room.check_round(rules, round, now).map(drop))
    })?;
    is_due.unwrap_or(Ok(())).map_err(rejections::problem)?;
    let published = || {
        context.read(shard, |ledger, _| {
            DrawView::of(ledger.waiting_room(event)?.view(), rules)
        })
    };
    // A repetition costs no entry either: every node would check the signature again.
    if let Some(draw) = published()?
        && draw.signature.as_deref() == Some(&text::hex(&signature))
        && draw.round == value.round
    {
        return Ok(draw);
    }
    // Anyone may send this request, so it does not restore the event.
    if context.is_archive() {
        return Err(Problem::new(Code::EVENT_ARCHIVED, "the sale has ended"));
    }
    let command = Command::DrawQueue {
        event,
        round: value.round,
        signature,
    };
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    published()?.ok_or_else(|| Problem::new(Code::NOT_READY, "this node has not applied the draw yet"))
}
