//! Scheduling of emails about orders, and recording of their delivery.
//!
//! A due email is part of its order's state, so a change of the leader cannot lose it. A worker on the leader sends it
//! and records the result. If the leader changes in between, the email is sent again, with the same `Message-ID`.

use probes::planted;

use super::state::{MailNumber, MailReason, MailResult, OrderMail};
use crate::ids::*;
use crate::journal::of_event;
use crate::orders::{Order, OrderState};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Schedules an email about an order. The new email replaces any email about this order that has not been sent yet.
    /// If the order is paid, the new email covers the reasons of both.
    pub(crate) fn schedule_mail(&mut self, id: OrderId, reason: MailReason) {
        if self.version < version::ORDERS_MAILED {
            return;
        }
        if let Some(slot) = self.orders.find(&id) {
            let order = self.orders.at_mut(slot);
            let mut reason = reason;
            if self.version >= version::MAILS_NUMBERED {
                // The number never gets back to 0, which results of earlier releases have.
                let MailNumber(number) = order.mail_number;
                order.mail_number = MailNumber(number.checked_add(1).unwrap_or(1));

                if let OrderMail::Due(waiting) = order.mail
                    && order.is_paid()
                {
                    reason = waiting.with(reason);
                }
            }
            order.mail = OrderMail::Due(reason);
            self.mail_index.refused.remove(&(order.event, id));
            self.mail_index.due.insert(order.event, slot);
        }
    }

    /// Schedules an email about a change of an event for each of the event's paid orders and reservations.
    pub(crate) fn schedule_change_mails(&mut self, event: EventId) {
        let with_reservations = self.version >= version::RESERVATIONS;
        let notified = self
            .orders_of(event)
            .filter(|order| order.is_paid() || (with_reservations && order.is_reservation() && !order.is_sold()));
        for order in notified.map(|order| order.id).collect::<Vec<_>>() {
            self.schedule_mail(order, MailReason::Change);
        }
    }

    /// Adds a restored order to the indexes of emails.
    pub(crate) fn index_mail(&mut self, id: OrderId) {
        if let Some(slot) = self.orders.find(&id) {
            let order = self.orders.at(slot);
            match order.mail {
                OrderMail::Due(_) => self.mail_index.due.insert(order.event, slot),
                OrderMail::Undeliverable => {
                    self.mail_index.refused.insert((order.event, id));
                }
                OrderMail::None | OrderMail::Sent => {}
            }
        }
    }

    /// Removes an order that is about to be deleted from the indexes of emails.
    pub(crate) fn forget_mail(&mut self, id: OrderId) {
        if let Some(slot) = self.orders.find(&id) {
            let event = self.orders.at(slot).event;
            self.mail_index.due.remove(event, slot);
            self.mail_index.refused.remove(&(event, id));
        }
    }

    /// Handles [`Command::SendTickets`](crate::Command::SendTickets): schedules another email with the tickets of a
    /// paid order.
    pub(crate) fn send_tickets(&mut self, id: OrderId) -> Outcome {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        if order.state() != OrderState::Paid {
            return Err(Rejection::RefundImpossible);
        }
        self.schedule_mail(id, MailReason::Again);
        self.payment_acceptance(id)
    }

    /// Handles [`Command::RecordMails`](crate::Command::RecordMails): marks due emails as sent or undeliverable, and
    /// ignores outdated results.
    pub(crate) fn record_mails(&mut self, results: &[MailResult]) -> Outcome {
        for result in results {
            let Some(slot) = self.orders.find(&result.order) else {
                continue;
            };
            let order = self.orders.at_mut(slot);
            if order.mail == OrderMail::Due(result.reason)
                && !self.archive.is_sealed(order.event)
                && (order.mail_number == result.number || planted!(EarlierMailCounts))
            {
                order.mail = if result.is_sent {
                    OrderMail::Sent
                } else {
                    OrderMail::Undeliverable
                };
                if !result.is_sent {
                    self.mail_index.refused.insert((order.event, order.id));
                }
                self.mail_index.due.remove(order.event, slot);
            }
        }
        Ok(Acceptance::Acknowledged)
    }

    /// The orders about which an email is due, except orders of events that are being archived. Their sequence is
    /// unspecified, so the ledger's replicated decisions must not depend on it.
    pub fn mails_due(&self) -> impl Iterator<Item = (&Order, MailReason)> {
        let events = self.events_with_mails_due();
        events.flat_map(|event| self.mails_due_of(event))
    }

    /// The events for which [`Self::mails_due_of`] can have orders.
    pub fn events_with_mails_due(&self) -> impl Iterator<Item = EventId> {
        self.mail_index.due.events()
    }

    /// The orders of one event about which an email is due; see [`Self::mails_due`]. Empty while the event is being
    /// archived or the shard is being repaired.
    pub fn mails_due_of(&self, event: EventId) -> impl Iterator<Item = (&Order, MailReason)> {
        let is_withheld = self.closed_since.is_some() || self.archive.is_sealed(event);
        let slots = (!is_withheld).then(|| self.mail_index.due.of_event(event));
        let slots = slots.into_iter().flatten();
        let orders = slots.filter_map(|slot| self.orders.try_at(slot));
        orders.filter_map(|order| match order.mail {
            // The email says how the money comes back, which is not known before that refund has begun.
            OrderMail::Due(reason) if !self.awaits_exchange_refund(order.id) => Some((order, reason)),
            _ => None,
        })
    }

    /// Orders of an event whose latest mail could not be delivered, by id.
    pub fn mails_refused(&self, event: EventId) -> impl Iterator<Item = OrderId> + '_ {
        of_event(&self.mail_index.refused, event)
    }

    pub fn mails_due_count(&self) -> usize {
        self.mail_index.due.count()
    }
}
