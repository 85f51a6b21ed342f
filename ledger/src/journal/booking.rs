//! Bookings: the feed's reports about a paid order whenever its tickets, payments, postings or invoices change.

use super::booked::{BookedItem, BookedPayment, Booking};
use super::posting::{Account, Posting};
use crate::Money;
use crate::change::Change;
use crate::ids::*;
use crate::invoices::Issued;
use crate::orders::Order;
use crate::outcome::LegSeats;
use crate::payments::AttemptState;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Builds the change feed's record of a paid order, with all postings that the order has had.
    pub fn booking(&self, order: &Order) -> Booking {
        let invoice = order.save_invoice();
        let event = self.events.get(&order.event);
        Booking {
            order: order.reference(),
            currency: event.map_or([0; 3], |event| event.plan.rules.currency),
            items: booked_items(order),
            payments: self.booked_payments(order),
            invoices: by_number(invoice.invoice_numbers()),
            corrections: by_number(invoice.correction_numbers()),
            earlier_postings: 0,
            postings: self.postings(order).into_owned(),
        }
    }

    /// Writes a paid order to the change feed after a change that affects neither its payments nor its postings, such
    /// as a reissued invoice.
    pub(crate) fn report_documents(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id) {
            let (postings, payments) = (self.postings(order).len(), self.booked_payments(order));
            self.report_booking(id, postings, &payments);
        }
    }

    pub(super) fn booked_payments(&self, order: &Order) -> Vec<BookedPayment> {
        let attempts = self.payments.of_order(order);
        let payments = attempts.map(|(_, attempt)| BookedPayment {
            number: attempt.number,
            amount: attempt.amount,
            state: match attempt.state {
                AttemptState::Refunding | AttemptState::RefundAccepted | AttemptState::RefundSuspended => {
                    match attempt.refund_failures() {
                        0 => AttemptState::Refunding,
                        _ => AttemptState::RefundFailed,
                    }
                }
                state => state,
            },
            reference: attempt.reference.clone(),
        });
        payments.collect()
    }

    /// Writes a paid order to the change feed after a change. Before the change, the order had `earlier_postings`
    /// postings and the payments `before`.
    pub(super) fn report_booking(&mut self, id: OrderId, earlier_postings: usize, before: &[BookedPayment]) {
        let order = self.orders.get(&id);
        let Some(order) = order.filter(|_| self.version >= version::BOOKINGS) else {
            return;
        };
        let mut booking = self.booking(order);
        let earlier_postings = earlier_postings.min(booking.postings.len());
        booking.postings.drain(..earlier_postings);
        booking.earlier_postings = earlier_postings as u32;
        let order = booking.order;
        let credit: i128 = booking.postings.iter().map(credit_added).sum();
        let has_failed = |payment: &&BookedPayment| {
            let is_same = |known: &BookedPayment| (known.number, known.state) == (payment.number, payment.state);
            payment.state == AttemptState::RefundFailed && !before.iter().any(is_same)
        };
        let failed = booking.payments.iter().filter(has_failed);
        let failed: Vec<Money> = failed.map(|payment| payment.amount).collect();
        self.record_change(Change::OrderBooked(Box::new(booking)));
        if credit != 0 {
            let amount = credit.clamp(i64::MIN.into(), i64::MAX.into()) as i64;
            self.record_change(Change::CreditChanged { order, amount });
        }
        for amount in failed {
            self.record_change(Change::RefundFailed { order, amount });
        }
    }
}

fn booked_items(order: &Order) -> Vec<BookedItem> {
    let valid = order.valid_places();
    let mut items = Vec::new();
    for leg in order.held_legs() {
        let number = usize::from(leg.leg);
        for (ordinal, ticket) in (0..=u8::MAX).zip(order.leg_tickets(number)) {
            let place = order.place(number, ordinal);
            items.extend(order.price_at(place).map(|price| BookedItem {
                ticket,
                section: leg.section,
                seat: match &leg.seats {
                    LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
                    LegSeats::Standing(_) => None,
                },
                price,
                is_valid: valid.contains(place),
            }));
        }
    }
    items
}

fn by_number(documents: impl Iterator<Item = Issued>) -> Vec<Issued> {
    let mut documents: Vec<Issued> = documents.filter(|issued| issued.exists()).collect();
    documents.sort_unstable_by_key(|issued| issued.number);
    documents
}

fn credit_added(posting: &Posting) -> i128 {
    match (posting.debit, posting.credit) {
        (_, Account::Credit) => posting.amount.signed(),
        (Account::Credit, _) => -posting.amount.signed(),
        _ => 0,
    }
}
