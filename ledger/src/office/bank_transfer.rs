//! Payment by bank transfer at the checkout: the buyer's short hold becomes a reservation that lasts until the money is
//! due (ADR 0139).
//!
//! The reservation expires, is renewed and is paid in the same way as a reservation made at the box office. The order
//! still counts towards its buyer's purchase limits. Its price can no longer change, because the buyer may already have
//! sent the money.

use probes::planted;

use crate::Money;
use crate::buyers::BuyerKey;
use crate::events::Sale;
use crate::ids::*;
use crate::limits::{OFFICE_HOLD_MS_MAX, PAYMENT_ATTEMPTS_MAX};
use crate::mail::MailReason;
use crate::orders::Order;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::quotas::Counter;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Handles [`Command::ChooseBankTransfer`](crate::Command::ChooseBankTransfer): turns a hold into a reservation
    /// that waits for a bank transfer.
    pub(crate) fn choose_bank_transfer(
        &mut self,
        id: OrderId,
        buyer: BuyerId,
        price: Money,
        until: Timestamp,
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::BANK_TRANSFERS {
            return Err(Rejection::VersionOld);
        }
        let order = self.own_held_order(id, buyer)?;
        if now >= order.until {
            return Err(Rejection::HoldExpired);
        }
        if order.amount() != price {
            let price = order.amount();
            return Err(Rejection::PriceChanged { price });
        }
        if order.is_by_bank_transfer() {
            return Ok(order.acceptance());
        }
        let (seats, max) = self.check_bank_transfer(order)?;
        if until < order.until || until > now.plus_ms(OFFICE_HOLD_MS_MAX) {
            return Err(Rejection::OrderInvalid);
        }
        if order.legs.iter().any(|it| self.outboxes.is_full(it.shard)) {
            return Err(Rejection::Overloaded);
        }
        let (event, opened_at, legs) = (order.event, order.opened_at(), order.held_legs());
        let left = if planted!(TransferLimitPerShard) {
            max.saturating_sub(self.own_count(event, Counter::BankTransfers))
        } else {
            self.quota(event, &[(Counter::BankTransfers, max)], seats.into())?
        };
        if left < u32::from(seats) {
            probes::reached(probes::Mark::BankTransferLimitReached);
            return Err(Rejection::BankTransferSeatsMax { left });
        }

        self.commit_steps();
        if let Some(order) = self.orders.get_mut(&id) {
            order.set_transfer_seats(Some(seats));
            self.vouchers.add_bank_transfer(order);
        }
        self.checkouts.at(event, now).paid += 1;
        self.postpone_deadline(id, opened_at..until);
        self.schedule_mail(id, MailReason::BankTransfer);
        probes::reached(probes::Mark::BankTransferChosen);
        Ok(Acceptance::OrderHeld { until, legs })
    }

    /// Checks that a held order can be paid by bank transfer. Returns the number of seats that the order would add to
    /// the event's unpaid bank transfers, and the event's limit for such seats.
    ///
    /// # Errors
    /// The event or the order does not allow a bank transfer, the buyer has had a cooldown, or the buyer has used up
    /// their budget for unpaid transfers (`transfer_budget.rs`).
    pub fn check_bank_transfer(&self, order: &Order) -> Result<(u16, u32), Rejection> {
        let (event, buyer) = (order.event, order.buyer);
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        let unpaid = self.unpaid_in_tour(BuyerKey { event, buyer });
        let is_allowed = matches!(plan.rules.sale, Sale::Scheduled | Sale::Open)
            && !order.is_reservation()
            && order.amount().is_positive()
            && order.attempts < PAYMENT_ATTEMPTS_MAX
            && unpaid.is_none_or(|it| it.pauses == 0)
            && self.transfer_use(event, buyer).allows(order, plan);
        let terms = plan.rules.bank_transfer.filter(|_| is_allowed);
        let terms = terms.ok_or(Rejection::BankTransferUnavailable)?;
        Ok((order.admission_count(plan).max(1), terms.unpaid_seats_max))
    }

    /// Marks the new order `id` as payable by bank transfer if the order `earlier`, which it replaces, was to be paid
    /// that way. This is used when the box office replaces an order. The new order's seats do not count towards the
    /// event's limit on seats that wait for a bank transfer.
    pub(crate) fn keep_bank_transfer(&mut self, id: OrderId, earlier: &Order) {
        if earlier.is_by_bank_transfer()
            && let Some(order) = self.orders.get_mut(&id)
        {
            order.set_transfer_seats(Some(0));
            self.vouchers.add_bank_transfer(order);
        }
    }
}
