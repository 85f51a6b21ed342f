//! Division of chargebacks, failed debits and dashboard refunds between an order and the orders of its exchanges (ADR 0121).
//!
//! An exchange *carries* money from the order that the provider has charged to a new order, but the provider reports losses only
//! for the charged order. That order divides a loss as if it still had all tickets, and stores each exchange's part in its link.
//! The new order then records its part like a report of the provider, against the account `Exchanges`, and divides it among its
//! own exchanges.
//!
//! Example: order A has paid 100 for two tickets of 50. One ticket is exchanged, which carries 50 to order B. The bank then
//! charges back 80. A bears 50, all the money of its remaining ticket, and stores 30 in its link to B. The command `CarryLoss`
//! records a chargeback of 30 in B, so a later refund of B's ticket returns only 20. The buyer has then received 80 + 20, exactly
//! what they paid.

use super::{Attempt, AttemptKey, AttemptState, DisputeStatus, RefundDetails, Share};
use crate::exchanges::{CarriedLoss, CarriedMoney, CarryLoss, ExchangeLink};
use crate::ids::*;
use crate::journal::Account;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

/// Id of the dispute with which the new order of an exchange records its part of the old order's chargebacks.
const CHARGEBACK_ID: &str = "exchange:chargeback";
const BOUNCE_ID: &str = "exchange:bounce";

impl Ledger {
    /// Divides the money that an exchange has carried to this order by its present use: owed to the buyer, paying for tickets, or
    /// turned into credit. `further` has the same figures for the orders of this order's own exchanges, which are included.
    pub fn carried_money(&self, order: &Order, further: &[CarriedMoney]) -> CarriedMoney {
        let shares = self.shares(order, further, false);
        let sum = |of: fn(&Share) -> u64| shares.iter().map(of).sum::<u64>();
        let (owed, held) = self.undisputed_money(order);
        CarriedMoney {
            order: order.id,
            owed: owed + sum(|it| it.owed),
            held: held + sum(|it| it.held),
            credited: self.credited_money(order) + sum(|it| it.credited),
            has_advance: self.has_advance(order, further),
        }
    }

    /// Whether the order `new`, which an exchange has paid with money of `order`, may be missing a loss of that money: a dispute, or a
    /// refund in the provider's dashboard. `known` is the loss that `new` has recorded.
    pub fn may_lack_carried_money(&self, order: &Order, new: OrderId, known: CarriedLoss) -> bool {
        let Some(link) = order.later_exchanges().find(|link| link.order == new) else {
            return false;
        };
        if self.version < version::LOSSES_CARRIED {
            return self.is_disputed(order.id) || self.has_dashboard_refund_since(order, link.at);
        }
        // Losses that were reported below that version are in no link, so they are searched here.
        let is_left = self.carried_by(order, link) > link.loss.disputed();
        known.followed_by(link.loss) != known
            || is_left && self.uncovered_disputes(order) > 0
            || self.has_refunded_exchange(order)
    }

    /// Whether the payment of `order` has had a dispute or a dashboard refund, while the order `new` still has money of that payment.
    pub fn has_loss_beside(&self, order: &Order, new: OrderId) -> bool {
        let has_loss = self.is_disputed(order.id)
            || order.later_exchanges().any(|link| link.loss.returned() > 0);
        order.later_exchanges().any(|link| {
            link.order == new
                && self.carried_by(order, link) > link.loss.disputed()
                && (has_loss || self.has_dashboard_refund_since(order, link.at))
        })
    }

    /// The money that each exchange has moved from `order` to a new order, oldest exchange first. `carried` states how each new order
    /// uses that money now; without an entry, all of it counts as paying for tickets. With `less_disputes`, the part of the disputes
    /// that is already assigned to an exchange is subtracted.
    pub(crate) fn shares(
        &self,
        order: &Order,
        carried: &[CarriedMoney],
        less_disputes: bool,
    ) -> Vec<Share> {
        let share = |link: &ExchangeLink| {
            let disputed = if less_disputes {
                link.loss.disputed()
            } else {
                0
            };
            let mut left = self.carried_by(order, link).saturating_sub(disputed);
            let known = carried.iter().find(|it| it.order == link.order);
            let wanted = known.map_or([0, left, 0], |it| [it.owed, it.held, it.credited]);
            let [owed, held, credited] = wanted.map(|wanted| {
                let taken = wanted.min(left);
                left -= taken;
                taken
            });
            Share {
                owed,
                held,
                credited,
                rest: left,
            }
        };
        let links = order.later_exchanges();
        let links = links.filter(|_| self.version >= version::LOSSES_CARRIED);
        links.map(share).collect()
    }

    /// The parts of an order's own payment that one exchange has carried away and that were not refunded since, with their amounts.
    fn carried_parts(&self, order: &Order, link: &ExchangeLink) -> Vec<(AttemptKey, u64)> {
        let is_carried = |part: &Attempt| {
            part.rare.refund().is_some_and(|it| {
                (it.paid_by, it.seats, it.in_dashboard)
                    == (Some(Account::Exchanges), link.places, false)
            })
        };
        let parts = self.parts_of_payment(order);
        let parts = parts.filter_map(|(key, part)| is_carried(part).then_some((key, part.amount)));
        parts.collect()
    }

    fn carried_by(&self, order: &Order, link: &ExchangeLink) -> u64 {
        let parts = self.carried_parts(order, link);
        parts.iter().map(|(_, amount)| amount).sum()
    }

    /// Divides the disputed amount between an order and its exchanges, in the sequence of [`Self::cover_disputes`]. An amount
    /// that is already set against money stays there, and only the rest is distributed. Returns the loss of each exchange, oldest
    /// first.
    fn divide_disputes(&self, order: &Order, carried: &[CarriedMoney]) -> Vec<CarriedLoss> {
        use AttemptState::{Captured, Kept, RefundAccepted, Refunding};
        let shares = self.shares(order, carried, false).into_iter();
        let shares = shares.zip(order.later_exchanges());
        let shares = shares.map(|(share, link)| share.split(link.loss.disputed()));
        let (covering, left): (Vec<_>, Vec<_>) = shares.unzip();
        let bounces = self.disputes_of(order.id).iter();
        let bounces = bounces.filter(|it| it.status == DisputeStatus::Bounced);
        let mut failed: u64 = bounces.map(|it| it.amount).sum();
        let sum = |states| self.sum_of_parts(order, states);
        let own_left = [
            sum(&AttemptState::UNPAID),
            sum(&[Captured]),
            // A dispute is set against a refund in progress only if that refund fails.
            sum(&[Refunding, RefundAccepted]) + if failed > 0 { sum(&[Kept]) } else { 0 },
        ];
        let (owed, held) = self.undisputed_money(order);
        let own_covering = [owed - own_left[0], held - own_left[1], 0];
        let disputed = self.disputed_amount(order.id);
        let (own_kept, kept) = Share::divide(disputed, own_covering, &covering);
        let uncovered = disputed - own_kept.iter().chain(&kept).sum::<u64>();
        let (_, added) = Share::divide(uncovered, own_left, &left);
        let amounts = kept
            .into_iter()
            .zip(added)
            .map(|(kept, added)| kept + added);
        let loss = |(amount, link): (u64, &ExchangeLink)| {
            let mut loss = link.loss;
            loss.failed = amount.min(failed);
            loss.charged_back = amount - loss.failed;
            failed -= loss.failed;
            loss
        };
        amounts.zip(order.later_exchanges()).map(loss).collect()
    }

    pub(crate) fn carry_disputes(&mut self, id: OrderId, carried: &[CarriedMoney]) {
        let order = self.orders.get(&id);
        let losses = order.map(|order| self.divide_disputes(order, carried));
        let mut losses = losses.into_iter().flatten();
        self.change_carried_losses(id, |loss| *loss = losses.next().unwrap_or(*loss));
    }

    /// Whether dividing an order's disputes again would change the loss that is recorded for one of its exchanges.
    ///
    /// Example: a chargeback of 50 was assigned to an exchange whose money had been paid out already. A refund of 50 in the first
    /// order then fails, and the chargeback has to replace that debt instead.
    pub fn has_misplaced_dispute(&self, order: &Order, carried: &[CarriedMoney]) -> bool {
        let losses = self.divide_disputes(order, carried).into_iter();
        let mut links = losses.zip(order.later_exchanges());
        links.any(|(loss, link)| loss != link.loss)
    }

    /// Takes a dashboard refund from the money that an order's exchanges have carried away. `amounts` has each exchange's part in
    /// minor units, oldest exchange first.
    pub(crate) fn carry_refund(&mut self, id: OrderId, amounts: &[u64]) -> Result<(), Rejection> {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let payer = self.dashboard_payer(order);
        let links = order.later_exchanges().zip(amounts);
        let links =
            links.map(|(link, amount)| (self.carried_parts(order, link), link.places, *amount));
        for (parts, places, mut amount) in links.collect::<Vec<_>>() {
            for (part, _) in parts {
                amount -= self.take_from_payment(part, amount, AttemptState::Refunded, |it| {
                    (it.paid_by, it.seats) = (payer, places);
                })?;
            }
        }
        let mut amounts = amounts.iter();
        self.change_carried_losses(id, |loss| loss.refunded += amounts.next().unwrap_or(&0));
        Ok(())
    }

    /// Undoes [`Self::carry_refund`] after a dashboard refund has failed: up to `amount` of the payment part `key` counts as money of
    /// the exchange again. Returns the amount that the exchange has got back, in minor units.
    pub(crate) fn uncarry_refund(
        &mut self,
        key: AttemptKey,
        amount: u64,
    ) -> Result<u64, Rejection> {
        let find = || {
            let (order, part) = (self.orders.get(&key.order)?, self.payments.get(key)?);
            let refund = part.rare.refund().filter(|it| {
                (part.state, it.paid_by, it.in_dashboard)
                    == (AttemptState::Refunded, self.dashboard_payer(order), false)
            })?;
            let link = order.later_exchanges().find(|it| it.places == refund.seats);
            link.map(|link| (link.places, amount.min(link.loss.returned())))
        };
        let Some((places, amount)) = find().filter(|(_, amount)| *amount > 0) else {
            return Ok(0);
        };
        self.begin_posting(key.order);
        let taken = self.take_from_payment(key, amount, AttemptState::ReturnedOtherwise, |it| {
            (it.paid_by, it.seats) = (Some(Account::Exchanges), places);
            it.failures = it.failures.saturating_add(1);
        })?;
        if let Some(order) = self.orders.get_mut(&key.order) {
            order.change_losses(|link| link.places == places, |loss| loss.cancelled += taken);
        }
        Ok(taken)
    }

    /// Undoes `amount` of the dashboard refunds that the new order of an exchange has recorded, because they have failed. Refunds of
    /// money that a clerk had already paid out are undone first, then refunds that this order passed on to its own exchanges. The rest
    /// becomes a debt to the buyer: if 50 have failed and a clerk had paid out 20 of them, 30 are owed.
    fn cancel_carried_refund(&mut self, id: OrderId, mut amount: u64) -> Result<(), Rejection> {
        let parts = |ledger: &Self, is_wanted: fn(&Attempt) -> bool| {
            let parts = ledger.orders.get(&id).map(|it| ledger.parts_of_payment(it));
            let parts = parts.into_iter().flatten().filter(|(_, it)| is_wanted(it));
            let parts = parts.map(|(key, part)| (key, part.rare.refund().cloned()));
            parts.collect::<Vec<_>>().into_iter().rev()
        };
        let is_refunded = |it: &Attempt| {
            it.state == AttemptState::Refunded
                && it.rare.refund().is_none_or(|it| it.paid_by.is_none())
        };
        let undo =
            |ledger: &mut Self, (key, details): (_, Option<RefundDetails>), amount, state| {
                ledger.take_from_payment(key, amount, state, |it| {
                    *it = details.unwrap_or_default();
                    it.in_dashboard = false;
                })
            };
        for part in parts(self, Attempt::is_refunded_twice) {
            amount -= undo(self, part, amount, AttemptState::ReturnedOtherwise)?;
        }
        for (key, _) in parts(self, is_refunded) {
            amount -= self.uncarry_refund(key, amount)?;
        }
        if amount > 0 {
            self.on_refund_failed(id);
        }
        for part in parts(self, is_refunded) {
            amount -= undo(self, part, amount, AttemptState::Owed)?;
        }
        Ok(())
    }

    /// Applies `change` to the loss in the link of each exchange of an order's own tickets, oldest first.
    pub(crate) fn change_carried_losses(
        &mut self,
        id: OrderId,
        change: impl FnMut(&mut CarriedLoss),
    ) {
        let order = self.orders.get_mut(&id);
        if let Some(order) = order.filter(|_| self.version >= version::LOSSES_CARRIED) {
            order.change_losses(|link| link.places != 0, change);
        }
    }

    /// Handles [`Command::CarryLoss`](crate::Command::CarryLoss): records in an exchange's new order its part of the old order's
    /// losses, or divides an order's disputes again.
    pub(crate) fn carry_loss(&mut self, report: &CarryLoss) -> Outcome {
        if self.version < version::LOSSES_CARRIED {
            return Err(Rejection::VersionOld);
        }
        let order = self.paid_order(report.order)?;
        let loss = report.earlier.followed_by(report.loss);
        if loss == report.earlier && self.has_misplaced_dispute(order, &report.carried) {
            self.begin_posting(report.order);
            self.settle_disputes(report.order, &report.carried);
            return self.payment_acceptance(report.order);
        }
        let known = order.exchanged_from().map(|link| link.loss);
        if known != Some(report.earlier) || known == Some(loss) {
            return Err(Rejection::PaymentStale);
        }
        let own = self.payments.get(order.payment_key());
        let price = self.original_price(order.payment_key());
        let price = price.filter(|_| own.is_some_and(|it| it.account() == Account::Exchanges));
        if loss.disputed().saturating_add(loss.returned()) > price.unwrap_or_default().0
            || loss.cancelled > loss.refunded
        {
            return Err(Rejection::OrderInvalid);
        }
        self.dry_run_copy([report.order]).book_loss(report, loss)?;
        probes::reached(probes::Mark::LossCarried);
        self.book_loss(report, loss)
    }

    fn book_loss(&mut self, report: &CarryLoss, loss: CarriedLoss) -> Outcome {
        let (id, known, now) = (report.order, report.earlier, self.clock.now);
        self.begin_posting(id);
        let cancelled = known.returned().saturating_sub(loss.returned());
        self.cancel_carried_refund(id, cancelled)?;
        let mut begun = Vec::new();
        for (name, status, before, amount) in [
            (
                CHARGEBACK_ID,
                DisputeStatus::ChargedBack,
                known.charged_back,
                loss.charged_back,
            ),
            (BOUNCE_ID, DisputeStatus::Bounced, known.failed, loss.failed),
        ] {
            match (before, amount) {
                (0, 0) => continue,
                (_, 0) => self.set_dispute(id, name, (DisputeStatus::Won, before), &report.reason),
                _ => self.set_dispute(id, name, (status, amount), &report.reason),
            }
            begun.extend((before == 0).then_some(status));
        }
        if cancelled > 0 || (known.charged_back, known.failed) != (loss.charged_back, loss.failed) {
            self.settle_disputes(id, &report.carried);
        }
        for status in begun {
            self.restrict_disputed_order(id, status, now)?;
        }
        let amount = loss.returned().saturating_sub(known.returned());
        if amount > 0 || known.voids_tickets != loss.voids_tickets {
            let own = self.paid_order(id)?.payment_key();
            self.post_foreign_refund(own, amount, loss.voids_tickets, &report.carried)?;
            self.on_dashboard_refund(id);
        }
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.change_losses(|link| link.places == 0, |recorded| *recorded = loss);
        self.payment_acceptance(id)
    }
}
