//! The handler of each [`Message`].

use crate::ids::{ShardId, Timestamp};
use crate::messages::Message;
use crate::seats::Stock;
use crate::state::Ledger;

impl Ledger {
    pub(crate) fn handle(&mut self, from: ShardId, message: &Message, now: Timestamp) {
        match message {
            // For the shard of a leg.
            Message::Hold(hold) => self.answer_hold(hold, now),
            Message::Pin { leg, generation } => self.answer_pin(*leg, *generation, now),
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
                self.seats.release(*leg, entropy, now, tickets, &mut self.due);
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
            Message::Finish { transaction, committed } => self.finish_steps(from, *transaction, committed),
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
            Message::ReportStock { event } => self.seats.report_stock_again(*event, now, &mut self.due),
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
}
