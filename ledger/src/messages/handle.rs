//! Applies messages from other shards. Answers go to the outbox.

use probes::planted;

use crate::ids::*;
use crate::limits::MESSAGES_PER_DELIVERY_MAX;
use crate::message::Message;
use crate::outcome::{Outcome, Receipt, Rejection};
use crate::seats::Stock;
use crate::state::Ledger;

impl Ledger {
    pub(crate) fn deliver(
        &mut self,
        from: ShardId,
        first: u64,
        messages: &[Message],
        now: Timestamp,
    ) -> Outcome {
        if messages.len() > MESSAGES_PER_DELIVERY_MAX || first == 0 {
            return Err(Rejection::Malformed);
        }
        let repeats = self.inboxes.accept(from, first, messages.len())?;
        for message in &messages[repeats..] {
            self.break_seal(message);
            self.handle(from, message, now);
        }
        Ok(Receipt::Delivered {
            through: self.inboxes.last(from),
        })
    }

    pub(crate) fn handle(&mut self, from: ShardId, message: &Message, now: Timestamp) {
        match message {
            // For the shard of a leg. The answer goes to the home shard that the order id names.
            Message::Hold(hold) => {
                let answer = match self.hold_leg(hold, now) {
                    Ok(Receipt::LegHeld(held)) => Message::LegHeld {
                        order: hold.leg.order,
                        held,
                    },
                    Ok(Receipt::LegRefused(why)) | Err(why) => {
                        Message::LegRefused { leg: hold.leg, why }
                    }
                    Ok(_) => return,
                };
                self.answer(hold.leg, answer);
            }
            Message::Pin { leg, generation } => {
                let answer = match self.seats.pin(*leg, *generation, now, &mut self.due) {
                    Ok(()) => Message::LegPinned { leg: *leg },
                    Err(_) if planted!(PinRefusalSwallowed) => Message::LegPinned { leg: *leg },
                    Err(_) => Message::PinRefused { leg: *leg },
                };
                if self.may_buy_listed(*leg) {
                    self.answer(*leg, Message::LegListed { leg: *leg });
                }
                self.answer(*leg, answer);
            }
            Message::Unpin { leg, until } => {
                let until = self.leg_until(*leg, *until);
                self.seats.unpin(*leg, until, now, &mut self.due);
            }
            Message::Extend { leg, until } => {
                let until = self.leg_until(*leg, *until);
                self.seats.extend(*leg, until, &mut self.due);
            }
            Message::Sell { leg } => self.sell_leg(*leg, now),
            Message::Release { leg } => {
                let (entropy, tickets) = (&self.entropy, &mut self.tickets);
                self.seats
                    .release(*leg, entropy, now, tickets, &mut self.due);
            }
            Message::ReturnSeats { leg, seats } => {
                self.seats
                    .return_seats(*leg, *seats, now, &mut self.tickets, &mut self.due);
            }
            Message::EndListing { ticket } => self.end_resale(*ticket),

            // For transactions and limits.
            Message::Prepare {
                transaction,
                index,
                step,
            } => self.prepare_step(from, *transaction, *index, step),
            Message::Prepared {
                transaction,
                index,
                answer,
            } => self.step_prepared(*transaction, *index, answer),
            Message::Finish {
                transaction,
                committed,
            } => self.finish_steps(from, *transaction, committed),
            Message::Count {
                event,
                counter,
                tickets,
            } => self.record_count(from, *event, *counter, *tickets),

            // For the home shard of an order.
            Message::LegListed { leg } => self.leg_listed(*leg),
            Message::Credit { account, amount } => self.balances.add(*account, *amount),
            Message::LegHeld { order, held } => self.leg_held(*order, held, now),
            Message::LegRefused { leg, .. } => self.leg_refused(*leg, now),
            Message::LegPinned { leg } => self.leg_pinned(*leg, now),
            Message::PinRefused { leg } => self.pin_refused(*leg, now),
            Message::LegSold { leg, tickets } => self.leg_sold(*leg, tickets),
            // For the shard of a waiting room.
            Message::Stock {
                event,
                available,
                held,
                first_orders,
            } => {
                let stock = Stock {
                    available: *available,
                    held: *held,
                    first_orders: *first_orders,
                };
                self.update_stock(from, *event, stock, now);
            }
        }
    }

    fn answer(&mut self, leg: LegKey, answer: Message) {
        self.outboxes.send(leg.order.home(), answer);
    }

    /// Handles [`Message::Sell`]. It follows the commit point, so the leg is pinned: only the home shard
    /// unpins legs.
    fn sell_leg(&mut self, leg: LegKey, now: Timestamp) {
        if let Ok(tickets) = self.seats.sell(leg, now, &mut self.tickets, &mut self.due) {
            self.answer(leg, Message::LegSold { leg, tickets });
        }
    }
}
