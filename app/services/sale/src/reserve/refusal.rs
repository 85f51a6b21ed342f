//! The answer to a refused hold: which seat is taken, and which seats near it are free.

use api_types::problem::{Code, Problem};
use base::halls::seat_ids::seat_id;
use base::{SaleContext, rejections};
use catalogue::EventRecord;
use ledger::Rejection;
use ledger::command::{CloseReason, LegWant};

use super::alternatives;
use super::open_order::NewOrder;

pub(crate) fn refusal(context: &SaleContext, record: &EventRecord, order: &NewOrder<'_>, why: Rejection) -> Problem {
    let taken = match why {
        // The catalogue has the event, and its shard has not installed it yet.
        Rejection::EventUnknown => {
            return Problem::new(Code::NOT_READY, "the event is being installed");
        }
        Rejection::SeatNotAvailable { .. } => problem_of(why, record),
        // The request repeats one that was refused, or a leg ended before the order was complete.
        Rejection::OrderClosed {
            why: CloseReason::Refused,
        }
        | Rejection::LegEnded => {
            let detail = "the seats were taken when this was first requested";
            Problem::new(Code::SEAT_TAKEN, detail)
        }
        _ => return problem_of(why, record),
    };
    with_alternatives(taken, context, record, order.legs, why)
}

/// Converts the error `NOT_ENOUGH_SEATS` into `PHASE_SHARE_SOLD`, and leaves other errors unchanged. It is used in a
/// sale phase that may sell only a percentage of the seats.
pub(crate) fn within_share(problem: Problem) -> Problem {
    if problem.code() == Code::NOT_ENOUGH_SEATS {
        problem.restated(Code::PHASE_SHARE_SOLD, "the share of this phase has no such seats left")
    } else {
        problem
    }
}

/// The refusal of a seat that is already taken.
pub(crate) fn taken(context: &SaleContext, record: &EventRecord, legs: &[LegWant], why: Rejection) -> Problem {
    with_alternatives(problem_of(why, record), context, record, legs, why)
}

fn with_alternatives(
    taken: Problem,
    context: &SaleContext,
    record: &EventRecord,
    legs: &[LegWant],
    why: Rejection,
) -> Problem {
    let alternatives = alternatives::free_seats_near(context, record, legs, why);
    taken.with("available_alternatives", alternatives)
}

/// Converts a ledger's rejection into an API error that names the seat or section as the organizer does.
pub fn problem_of(rejection: Rejection, event: &EventRecord) -> Problem {
    let problem = rejections::problem(rejection);
    let (section, seat) = match rejection {
        Rejection::SeatNotAvailable { section, seat } | Rejection::SeatUnknown { section, seat } => {
            (section, Some(seat))
        }
        Rejection::SectionUnknown { section } | Rejection::AreaNotOnSale { section } => (section, None),
        _ => return problem,
    };
    match seat.and_then(|seat| seat_id(event, section, seat)) {
        Some(seat_id) => problem.with("seat_id", seat_id),
        None => problem.with("section", event.section_name(section)),
    }
}
