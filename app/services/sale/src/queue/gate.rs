//! The check that a buyer may hold seats: the queue token must be theirs and verified, and its position admitted according to
//! the local replica.

use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::keys::queue_token::QueueTicket;
use catalogue::{EventRecord, text};
use ledger::BuyerId;
use ledger::command::Pass;
use ledger::limits::PASS_DURATION_MS;
use ledger::queue::RoomView;
use probes::planted;

use super::position::{Position, Turn};

/// The pass that the hold will spend; `None` when the event has no waiting room.
pub(crate) fn check_pass(
    context: &SaleContext,
    record: &EventRecord,
    buyer: BuyerId,
    token: Option<&str>,
) -> Result<Option<Pass>, Problem> {
    if record.plan.rules.queue.is_none() {
        return Ok(None);
    }
    let token = token.ok_or_else(|| {
        Problem::new(Code::PASS_REQUIRED, "this event has a waiting room").at("queue_token")
    })?;
    let invalid =
        |why: &'static str| Problem::new(Code::QUEUE_TOKEN_INVALID, why).at("queue_token");
    let ticket = context
        .queue_tokens
        .verify(token)
        .ok_or_else(|| invalid("this is not a valid queue token"))?;
    if ticket.event != record.plan.event {
        return Err(invalid("this token is for another event"));
    }
    if ticket.buyer != buyer {
        return Err(invalid("this token belongs to another buyer"));
    }
    let ticket = match ticket.is_verified || planted!(UnverifiedTokenAdmits) {
        true => QueueTicket {
            is_verified: true,
            ..ticket
        },
        false => return Err(invalid("this token is of an unverified join; join again")),
    };
    let position = |room: RoomView<'_>| Position::of(room, &record.plan.rules, &ticket);
    let (position, _) = context.read_room(record, position)?;
    let now = context.backend.now();
    let until = match position.map_or(Turn::Ahead, |position| position.turn(now)) {
        Turn::Until(until) => until,
        Turn::Again => now.plus_ms(PASS_DURATION_MS),
        Turn::Ahead => {
            let detail = "your position has not been admitted yet";
            return Err(Problem::new(Code::NOT_ADMITTED_YET, detail).retry_after_s(2));
        }
        Turn::Ended(until) => {
            let detail = "your turn has ended; you can choose again when nobody waits";
            return Err(
                Problem::new(Code::PASS_EXPIRED, detail).with("ended_at", text::time(until))
            );
        }
    };
    Ok(Some(Pass {
        index: ticket.entry.index,
        until,
        nobody_waits: position.is_some_and(|position| position.nobody_waits)
            || planted!(TurnsNeverEnd),
    }))
}
