//! The steps of a waiting list offer.

use after_sale::parts::{OfferOrder, Step, next_step};
use ledger::command::CloseReason;
use ledger::outcome::OrderPhase;
use ledger::{OrderId, Timestamp};
use people::{StandbyOffer, StandbyResult};

#[test]
fn each_state_in_which_a_leader_can_stop_has_a_next_step() {
    let step = |found, is_announced| {
        let offer = StandbyOffer {
            order: OrderId(1),
            until: Timestamp(1),
            is_announced,
        };
        next_step(found, offer, false)
    };
    let order = |phase| {
        let is_fitting = true;
        OfferOrder::Order { phase, is_fitting }
    };
    let expired = order(OrderPhase::Closed(CloseReason::Expired));
    let declined = order(OrderPhase::Closed(CloseReason::Cancelled));
    let held = order(OrderPhase::Held);
    assert_eq!(step(OfferOrder::Nothing, false), Step::Open);
    assert_eq!(step(held, false), Step::Record(StandbyResult::Held));
    assert_eq!(step(held, true), Step::Wait);
    // A person who was not notified keeps their position.
    assert_eq!(step(expired, false), Step::Record(StandbyResult::Refused));
    assert_eq!(step(expired, true), Step::Record(StandbyResult::Over));
    assert_eq!(step(declined, false), Step::Record(StandbyResult::Over));
    assert_eq!(step(order(OrderPhase::Paying), true), Step::Wait);
    let paid = order(OrderPhase::Paid);
    assert_eq!(step(paid, true), Step::Record(StandbyResult::Bought));
}
