//! The organizer's decision about a ballot whose draw a restore or a repair may have lost (ADR 0030).

use api_types::phases::LostDrawDecision;
use api_types::problem::Problem;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::text;
use ledger::Command;
use ledger::queue::PublishedDraw;

use super::tour::Tour;

/// Repeats the published draw of a ballot that waits, or orders a new one.
///
/// # Errors
/// `DRAW_DIFFERS` if the published draw cannot be repeated, and `DRAW_NOT_LOST` if the ballot does not wait.
pub async fn decide(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    number: &str,
    request: LostDrawDecision,
) -> Result<(), Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let published = published_draw(&request)?;
    let phase = tour.phase(number)?;
    let (event, shard) = (phase.plan.event, phase.plan.rules.waiting_room_shard);
    let what = published.map_or("redraw".to_owned(), |it| {
        format!("repeat {} round {}", text::hex(&it.root), it.round)
    });
    let night = text::id(tour.night.plan.event.0);
    let about = format!("{night} {:?} {what}", phase.name);
    let entry = audit.entry(context, "phase.lost_draw", about);
    context.add_audit_entry(entry).await?;
    let command = Command::DecideLostDraw { event, published };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map(drop).map_err(rejections::problem)
}

/// The draw that the request repeats; `None` if it orders a new one.
fn published_draw(request: &LostDrawDecision) -> Result<Option<PublishedDraw>, Problem> {
    match request.decision.as_str() {
        "repeat" => {
            let root = request.root.as_deref().and_then(text::parse_hex);
            let root = root.and_then(|bytes| <[u8; 32]>::try_from(bytes).ok());
            let root = root.ok_or_else(|| Problem::field("root", "must have 64 hexadecimal digits"))?;
            let round = request
                .round
                .ok_or_else(|| Problem::field("round", "the published round is needed"))?;
            Ok(Some(PublishedDraw { root, round }))
        }
        "redraw" if request.root.is_none() && request.round.is_none() => Ok(None),
        "redraw" => Err(Problem::field("decision", "a new draw takes neither root nor round")),
        _ => Err(Problem::field("decision", "repeat or redraw")),
    }
}
