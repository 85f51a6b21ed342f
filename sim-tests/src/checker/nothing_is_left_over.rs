//! A crash at any time leads either to an order that is held, payable and known to its home shard, or to no held
//! seats within 15 s. In the end every order is paid or closed, and no seat is held without an order.
//!
//! The first half is checked on the leaders 15 s after the end of the faults; the second half in the settled
//! cluster, for runs in which every order has to end.

use ledger::orders::OrderState;
use ledger::seats::LegState;
use ledger::{Ledger, OrderId};

use super::Evidence;

/// Time for a tick and a message between shards.
const SWEPT_WITHIN_MS: u64 = 2_000;

/// A leg with seats, as its shard has it.
#[derive(Clone, Debug)]
pub struct Leftover {
    pub order: OrderId,
    pub state: LegState,
}

/// The legs of a shard with held or pinned seats.
pub fn unsold(ledger: &Ledger) -> impl Iterator<Item = Leftover> {
    ledger.seats().legs().into_iter().filter_map(|leg| {
        (leg.state != LegState::Sold).then_some(Leftover {
            order: leg.key.order,
            state: leg.state,
        })
    })
}

/// What is wrong with a leg according to its order's home shard; `None` if nothing is.
pub fn judge(leftover: &Leftover, home: &Ledger) -> Option<String> {
    let order = home.order(leftover.order);
    let live = order.is_some_and(|order| {
        let hold = matches!(order.state(), OrderState::Held | OrderState::Opening { .. });
        hold && home.now() < order.until.plus_ms(SWEPT_WITHIN_MS)
    });
    // These have a deadline of their own, which is later.
    let waits = order.is_some_and(|order| {
        matches!(
            order.state(),
            OrderState::AwaitingBuyer { .. } | OrderState::AuthAccepted { .. }
        )
    });
    let allowed = match leftover.state {
        LegState::Held => live,
        LegState::Pinned => waits,
        LegState::Sold => false,
        // Its shard frees it by itself, after a few seconds.
        LegState::Releasing => true,
    };
    (!allowed).then(|| {
        let state = order.map(|order| order.state());
        let Leftover { order, state: leg } = leftover;
        format!("{order}: a leg is {leg:?} 15 s after the last fault; at its home shard it is {state:?}")
    })
}

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut wrong = evidence.left_over.clone();
    if !evidence.all_must_end {
        return wrong;
    }
    let sections = evidence.shards.values().flat_map(|shard| &shard.sections);
    for section in sections.filter(|section| section.held + section.pinned > 0) {
        wrong.push(format!(
            "section {}: {} held and {} pinned when every order is over",
            section.section, section.held, section.pinned
        ));
    }
    let open = evidence.final_states.iter().filter(|(_, fate)| !fate.is_final());
    wrong.extend(open.map(|(order, fate)| format!("{order} is still {fate}")));
    wrong
}
