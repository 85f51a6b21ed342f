//! Handlers for messages that ask this shard to hold, pin or sell a leg. Each handler sends its answer to the order's
//! home shard.

use probes::planted;

use super::Message;
use crate::command::HoldLeg;
use crate::ids::{HoldGeneration, LegKey, Timestamp};
use crate::outcome::Acceptance;
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Message::Hold`]: tries to hold a leg's seats, and sends the result to the order's home shard.
    pub(crate) fn answer_hold(&mut self, hold: &HoldLeg, now: Timestamp) {
        let answer = match self.hold_leg(hold, now) {
            Ok(Acceptance::LegHeld(held)) => Message::LegHeld {
                order: hold.leg.order,
                held,
            },
            Ok(Acceptance::LegRefused(why)) | Err(why) => Message::LegRefused { leg: hold.leg, why },
            Ok(_) => return,
        };
        self.answer(hold.leg, answer);
    }

    /// Handles [`Message::Pin`]: tries to pin a leg for a payment, and sends the result to the order's home shard.
    pub(crate) fn answer_pin(&mut self, leg: LegKey, generation: HoldGeneration, now: Timestamp) {
        let answer = match self.seats.pin(leg, generation, now, &mut self.due) {
            Ok(()) => Message::LegPinned { leg },
            Err(_) if planted!(PinRefusalSwallowed) => Message::LegPinned { leg },
            Err(_) => Message::PinRefused { leg },
        };
        self.on_pin_requested(leg);
        self.answer(leg, answer);
    }

    /// Handles [`Message::Sell`]: marks a leg's seats as sold, and sends their tickets to the order's home shard. The
    /// leg is still pinned at this point, because only the home shard unpins legs, and it has already committed the
    /// order.
    pub(crate) fn sell_leg(&mut self, leg: LegKey, now: Timestamp) {
        if let Ok(tickets) = self.seats.sell(leg, now, &mut self.tickets, &mut self.due) {
            self.answer(leg, Message::LegSold { leg, tickets });
        }
    }

    fn answer(&mut self, leg: LegKey, answer: Message) {
        self.outboxes.send(leg.order.home(), answer);
    }
}
