//! Memory of orders that were refused because their seats were taken.
//!
//! Seats become free again. Without this memory, a late repetition of the request would hold seats for a buyer who
//! was told that they are taken (P8). Refusals for other reasons are not remembered.

use probes::planted;

use super::closed::request_hash;
use super::refused::RefusedOrder;
use crate::command::OpenOrder;
use crate::ids::*;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Answers a request to open an order whose id was refused before. A repetition of the original request gets the
    /// same refusal, and a different request with that id is rejected. Returns `None` if no refusal of the id is
    /// recorded.
    pub(super) fn answer_refused(&self, open: &OpenOrder) -> Option<Outcome> {
        let refused = self.refused.get(open.order)?;
        planted!(RefusalOfOrderForgotten => return None);
        probes::reached(probes::Mark::RefusedOrderOpenedAgain);
        Some(if refused.content == request_hash(open) {
            Ok(Acceptance::OrderRefused(refused.why))
        } else {
            Err(Rejection::OrderExistsWithDifferentContent)
        })
    }

    /// Remembers that the request `open` was refused, if the reason `why` is that its seats are taken. A repetition of
    /// the request then gets the same answer.
    pub(super) fn remember_refusal(&mut self, open: &OpenOrder, why: Rejection, now: Timestamp) -> Outcome {
        let seats_taken = matches!(
            why,
            Rejection::SeatNotAvailable { .. } | Rejection::NotEnoughSeats { .. }
        );
        if !seats_taken || self.version < version::REFUSALS_REMEMBERED {
            return Err(why);
        }
        self.refused.remember(RefusedOrder {
            id: open.order,
            content: request_hash(open),
            why,
            refused_at: now,
        });
        Ok(Acceptance::OrderRefused(why))
    }
}
