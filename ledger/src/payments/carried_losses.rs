//! Division of losses between an order and the new orders that its exchanges have opened (ADR 0111). A loss is a
//! chargeback, a failed direct debit or a refund in the provider's dashboard.
//!
//! An exchange *carries* money from the original order to a new order, but the payment provider reports losses only for
//! the original order. The original order therefore divides each loss as if it still had all its tickets. It stores
//! each new order's part of the loss in its link to that order. The new order records that part against the account
//! `Exchanges`, and divides it in the same way if its own tickets were exchanged again.
//!
//! Example: order A has paid 100 for two tickets of 50. One ticket is exchanged, which carries 50 to order B. The bank
//! then charges back
//! 80. A bears 50, all the money of its remaining ticket, and stores 30 in its link to B. The command `CarryLoss`
//!     records a chargeback of
//! 30 in B, so a later refund of B's ticket returns only 20. The buyer has then received 80 + 20, exactly what they
//! paid.

use super::refunds::Voiding;
use super::{Attempt, AttemptKey, AttemptState, DisputeStatus, OwnMoney, RefundDetails, Share};
use crate::Money;
use crate::exchanges::{CarriedLoss, CarriedMoney, CarryLoss, ExchangeLink};
use crate::ids::*;
use crate::journal::Account;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

/// The dispute id under which the new order of a ticket exchange records its share of the old order's chargebacks. The
/// new order bears such a share because it was paid with the old order's money.
const CHARGEBACK_ID: &str = "exchange:chargeback";
const BOUNCE_ID: &str = "exchange:bounce";

impl Ledger {
    /// Splits the money that a ticket exchange has moved from an old order to the new order `order` into three amounts:
    /// money that is owed to the buyer (`owed`), money that pays for valid tickets (`held`), and money that has become
    /// store credit (`credited`). Example: the new order got 100 for two tickets of 50, and one ticket was returned for
    /// credit. So 50 are `held` and 50 are `credited`.
    ///
    /// If tickets of `order` were exchanged again, `further` has the same amounts for those later orders, and they are
    /// included in the result.
    pub fn carried_money(&self, order: &Order, further: &[CarriedMoney]) -> CarriedMoney {
        let shares = self.shares(order, further, false);
        let sum = |of: fn(&Share) -> Money| shares.iter().map(of).sum::<Money>();
        let own = self.undisputed_money(order);
        CarriedMoney {
            order: order.id,
            owed: own.owed + sum(|it| it.owed),
            held: own.held + sum(|it| it.held),
            credited: self.credited_money(order) + sum(|it| it.credited),
            withdrawn: self.credit_withdrawn_for_reversals(order) + sum(|it| it.withdrawn),
            has_advance: self.has_advance(order, further),
        }
    }

    /// Whether the order `new` may still have to record a loss. `new` was opened by an exchange and paid with money
    /// from `order`. It therefore bears a part of any dispute of `order`, and of any refund of `order` in the
    /// provider's dashboard. `known` is the loss that `new` has recorded so far.
    ///
    /// Example: the result is `true` if `order` has assigned 30 of a chargeback to `new`, and `known` is still 0.
    pub fn may_have_unrecorded_loss(&self, order: &Order, new: OrderId, known: CarriedLoss) -> bool {
        let Some(link) = order.later_exchanges().find(|link| link.order == new) else {
            return false;
        };
        if self.version < version::LOSSES_CARRIED {
            return self.is_disputed(order.id) || self.has_dashboard_refund_since(order, link.at);
        }
        // Losses that were reported below that version are in no link, so they are searched here.
        let is_left = self.carried_by(order, link) > link.loss.disputed();
        known.followed_by(link.loss) != known
            || is_left && self.disputes_to_deduct(order).is_positive()
            || self.has_refunded_exchange(order)
    }

    /// Whether a loss on the payment of `order` may also affect the order `new`, for which tickets of `order` were
    /// exchanged. That is the case if the payment has had a dispute or a refund in the provider's dashboard, and `new`
    /// still has money from that payment.
    ///
    /// Example: of a payment of 100, an exchange has moved 50 to `new`. After a chargeback of 20, the result is `true`.
    pub fn has_loss_beside(&self, order: &Order, new: OrderId) -> bool {
        let has_loss =
            self.is_disputed(order.id) || order.later_exchanges().any(|link| link.loss.returned().is_positive());
        order.later_exchanges().any(|link| {
            link.order == new
                && self.carried_by(order, link) > link.loss.disputed()
                && (has_loss || self.has_dashboard_refund_since(order, link.at))
        })
    }

    /// Lists how much money each ticket exchange has moved from `order` to a new order, oldest exchange first.
    ///
    /// Each amount is divided into money that is owed to the buyer, money that pays for valid tickets, and money that
    /// has become store credit. `carried` supplies this division. If a new order is missing in `carried`, all of its
    /// money counts as paying for tickets.
    ///
    /// If `less_disputes` is set, money that disputes have taken is subtracted. Example: an exchange has moved 50, and
    /// a chargeback has taken 30 of them. The result is 20 with `less_disputes`, and 50 without.
    pub(crate) fn shares(&self, order: &Order, carried: &[CarriedMoney], less_disputes: bool) -> Vec<Share> {
        let share = |link: &ExchangeLink| {
            let disputed = if less_disputes {
                link.loss.disputed()
            } else {
                Money::ZERO
            };
            let mut left = self.carried_by(order, link).saturating_sub(disputed);
            let known = carried.iter().find(|it| it.order == link.order);
            let Some(known) = known else {
                return Share {
                    held: left,
                    ..Share::default()
                };
            };
            let mut take = |wanted: Money| {
                let taken = wanted.min(left);
                left -= taken;
                taken
            };
            // Withdrawn credit matters only to disputes. Replicas of earlier releases do not read the amount.
            let counts = !less_disputes && self.version >= version::PAYOUTS_CANCELLED;
            Share {
                owed: take(known.owed),
                held: take(known.held),
                withdrawn: take(if counts { known.withdrawn } else { Money::ZERO }),
                credited: take(known.credited),
                rest: left,
            }
        };
        let links = order.later_exchanges();
        let links = links.filter(|_| self.version >= version::LOSSES_CARRIED);
        links.map(share).collect()
    }

    /// The parts of an order's payment that the exchange `link` has moved to its new order, with their amounts. Parts
    /// that were refunded afterwards are left out.
    pub(crate) fn carried_parts(&self, order: &Order, link: &ExchangeLink) -> Vec<(AttemptKey, Money)> {
        let is_carried = |part: &Attempt| {
            part.rare.refund().is_some_and(|it| {
                (it.paid_by, it.seats, it.in_dashboard) == (Some(Account::Exchanges), link.places, false)
            })
        };
        let parts = self.parts_of_payment(order);
        let parts = parts.filter_map(|(key, part)| is_carried(part).then_some((key, part.amount)));
        parts.collect()
    }

    fn carried_by(&self, order: &Order, link: &ExchangeLink) -> Money {
        let parts = self.carried_parts(order, link);
        parts.iter().map(|(_, amount)| amount).sum()
    }

    /// Divides an order's disputed amount between that order and the new orders for which its tickets were exchanged.
    /// Returns the loss of each new order, oldest first.
    ///
    /// An amount that is already deducted from an order, or for which its credit was withdrawn, stays with that order.
    /// The rest is taken in the sequence of [`Self::cover_disputes`]. Example: of a payment of 100, an exchange has
    /// moved 50 to a new order. Of a chargeback of 80, the old order bears 50 and the new order 30.
    fn divide_disputes(&self, order: &Order, carried: &[CarriedMoney]) -> Vec<CarriedLoss> {
        use AttemptState::{Captured, Kept, RefundAccepted, Refunding};
        let shares = self.shares(order, carried, false).into_iter();
        let shares = shares.zip(order.later_exchanges());
        let shares = shares.map(|(share, link)| share.split(link.loss.disputed()));
        let (covering, left): (Vec<_>, Vec<_>) = shares.unzip();
        let bounces = self.disputes_of(order.id).iter();
        let bounces = bounces.filter(|it| it.status == DisputeStatus::Bounced);
        let mut failed: Money = bounces.map(|it| it.amount).sum();
        let sum = |states| self.sum_of_parts(order, states);
        let withdrawn = self.credit_withdrawn_for_reversals(order);
        // A dispute is set against a refund in progress only if that refund fails.
        let refunding = sum(&[Refunding, RefundAccepted]) + sum(&AttemptState::UNPAID) - self.open_claims(order);
        // Only an order that bears the loss freezes its credit, so all credit precedes such a refund.
        let (other, refunding) = if self.version >= version::REFUND_FACTS {
            (sum(&[Kept]).saturating_sub(withdrawn), refunding)
        } else if failed.is_positive() {
            (refunding + sum(&[Kept]), Money::ZERO)
        } else {
            (refunding, Money::ZERO)
        };
        let own_left = OwnMoney {
            owed: self.open_claims(order),
            held: sum(&[Captured]),
            other,
        };
        let undisputed = self.undisputed_money(order);
        let own_covering = OwnMoney {
            owed: undisputed.owed - own_left.owed,
            held: undisputed.held - own_left.held,
            other: Money::ZERO,
        };
        let disputed = self.disputed_amount(order.id).saturating_sub(withdrawn);
        let (own_kept, kept) = Share::divide(disputed, own_covering, Money::ZERO, &covering);
        let uncovered = disputed - own_kept.total() - kept.iter().sum::<Money>();
        let (_, added) = Share::divide(uncovered, own_left, refunding, &left);
        let amounts = kept.into_iter().zip(added).map(|(kept, added)| kept + added);
        let loss = |(amount, link): (Money, &ExchangeLink)| {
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

    /// Whether an order's disputes have to be divided anew between that order and the new orders for which its tickets
    /// were exchanged.
    ///
    /// Example: a chargeback of 50 was assigned to a new order that had no money left. Later a refund of 50 fails in
    /// the old order, which then owes the buyer 50. The chargeback should be set against that owed money instead, so
    /// the result is `true`.
    pub fn has_misplaced_dispute(&self, order: &Order, carried: &[CarriedMoney]) -> bool {
        let losses = self.divide_disputes(order, carried).into_iter();
        let mut links = losses.zip(order.later_exchanges());
        links.any(|(loss, link)| loss != link.loss)
    }

    /// Records that a refund in the payment provider's dashboard has returned money which exchanges had already moved
    /// from this order to new orders. `amounts` has the refunded amount for each exchange, oldest first. Example: with
    /// `[20]`, the new order of the first exchange loses 20.
    pub(crate) fn carry_refund(&mut self, id: OrderId, amounts: &[Money]) -> Result<(), Rejection> {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let payer = self.dashboard_payer(order);
        let links = order.later_exchanges().zip(amounts);
        let links = links.map(|(link, amount)| (self.carried_parts(order, link), link.places, *amount));
        for (parts, places, mut amount) in links.collect::<Vec<_>>() {
            for (part, _) in parts {
                amount -= self.take_from_payment(part, amount, AttemptState::Refunded, |it| {
                    (it.paid_by, it.seats) = (payer, places);
                })?;
            }
        }
        let mut amounts = amounts.iter();
        self.change_carried_losses(id, |loss| loss.refunded += amounts.next().copied().unwrap_or_default());
        Ok(())
    }

    /// Gives money back to the new order of a ticket exchange, after a refund that had taken this money has failed. The
    /// refund was made in the payment provider's dashboard, and recorded by [`Self::carry_refund`].
    ///
    /// At most `amount` is moved, from the refunded payment part `key`. The result is the amount moved. Example: a
    /// refund of 50 had taken 20 from the new order and then fails, so the result is 20.
    pub(crate) fn uncarry_refund(&mut self, key: AttemptKey, amount: Money) -> Result<Money, Rejection> {
        let find = || {
            let (order, part) = (self.orders.get(&key.order)?, self.payments.get(key)?);
            let refund = part.rare.refund().filter(|it| {
                (part.state, it.paid_by, it.in_dashboard)
                    == (AttemptState::Refunded, self.dashboard_payer(order), false)
            })?;
            let link = order.later_exchanges().find(|it| it.places == refund.seats);
            link.map(|link| (link.places, amount.min(link.loss.returned())))
        };
        let Some((places, amount)) = find().filter(|(_, amount)| amount.is_positive()) else {
            return Ok(Money::ZERO);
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

    /// Records that a refund made in the payment provider's dashboard has failed, in an order that a ticket exchange
    /// has created. The refund had been deducted from this order's money. `amount` is the part of the refund that has
    /// failed.
    ///
    /// The failed amount is divided in this sequence:
    ///
    /// 1. Money that a clerk has also paid out to the buyer is not owed again.
    /// 2. Money that was deducted from the orders of later exchanges goes back to those orders.
    /// 3. The rest becomes a debt to the buyer.
    ///
    /// Example: a refund of €50 fails, and a clerk had already paid out €20 of it, so €30 are owed.
    fn cancel_carried_refund(&mut self, id: OrderId, mut amount: Money) -> Result<(), Rejection> {
        let parts = |ledger: &Self, is_wanted: fn(&Attempt) -> bool| {
            let parts = ledger.orders.get(&id).map(|it| ledger.parts_of_payment(it));
            let parts = parts.into_iter().flatten().filter(|(_, it)| is_wanted(it));
            let parts = parts.map(|(key, part)| (key, part.rare.refund().cloned()));
            parts.collect::<Vec<_>>().into_iter().rev()
        };
        let is_refunded =
            |it: &Attempt| it.state == AttemptState::Refunded && it.rare.refund().is_none_or(|it| it.paid_by.is_none());
        let undo = |ledger: &mut Self, (key, details): (_, Option<RefundDetails>), amount, state| {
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
        if amount.is_positive() {
            self.on_refund_failed(id);
        }
        for part in parts(self, is_refunded) {
            amount -= undo(self, part, amount, AttemptState::Owed)?;
        }
        Ok(())
    }

    /// Calls `change` once for each exchange of an order's tickets, oldest exchange first. `change` can edit the record
    /// of how much of the exchanged money was later lost to disputes and refunds.
    pub(crate) fn change_carried_losses(&mut self, id: OrderId, change: impl FnMut(&mut CarriedLoss)) {
        let order = self.orders.get_mut(&id);
        if let Some(order) = order.filter(|_| self.version >= version::LOSSES_CARRIED) {
            order.change_losses(|link| !link.places.is_empty(), change);
        }
    }

    /// Handles [`Command::CarryLoss`](crate::Command::CarryLoss). After an exchange, a dispute or refund of the old
    /// order's payment can take money that now pays for the new order. This function records that loss in the new
    /// order. If the loss is unchanged, it only corrects how the order's disputes are divided among its own exchanges.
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
        let price = self.original_price(order.payment_key()).map(|(price, _)| price);
        let price = price.filter(|_| own.is_some_and(|it| it.account() == Account::Exchanges));
        if loss.disputed().saturating_add(loss.returned()) > price.unwrap_or_default() || loss.cancelled > loss.refunded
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
        let has_facts = self.version >= version::REFUND_FACTS;
        if !has_facts {
            self.cancel_carried_refund(id, cancelled)?;
        } else if cancelled.is_positive() {
            self.store_loss(id, loss)?;
            self.balance_refunds(id, &report.carried, Voiding::Never);
        }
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
                (Money::ZERO, Money::ZERO) => continue,
                (_, Money::ZERO) => self.set_dispute(id, name, DisputeStatus::Won, before, &report.reason),
                _ => self.set_dispute(id, name, status, amount, &report.reason),
            }
            begun.extend((before.is_zero()).then_some(status));
        }
        if cancelled.is_positive() || (known.charged_back, known.failed) != (loss.charged_back, loss.failed) {
            self.settle_disputes(id, &report.carried);
        }
        for status in begun {
            self.restrict_disputed_order(id, status, now)?;
        }
        let amount = loss.returned().saturating_sub(known.returned());
        if has_facts {
            let voiding = if loss.voids_tickets {
                Voiding::Always
            } else {
                Voiding::Never
            };
            self.store_loss(id, loss)?;
            self.balance_refunds(id, &report.carried, voiding);
        } else if amount.is_positive() || known.voids_tickets != loss.voids_tickets {
            let own = self.paid_order(id)?.payment_key();
            self.post_foreign_refund(own, amount, loss.voids_tickets, &report.carried)?;
            self.on_dashboard_refund(id);
        }
        self.store_loss(id, loss)?;
        self.payment_acceptance(id)
    }

    fn store_loss(&mut self, id: OrderId, loss: CarriedLoss) -> Result<(), Rejection> {
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.change_losses(|link| link.places.is_empty(), |recorded| *recorded = loss);
        Ok(())
    }
}
