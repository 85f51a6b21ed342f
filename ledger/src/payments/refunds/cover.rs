//! Division of the refunds that pay no claim of their own, such as those in the provider's dashboard.
//!
//! They cover an order's money in this sequence, and in each step the order's own money before that of its exchanges:
//!
//! 1. open claims;
//! 2. store credit that the buyer still has and that no other purchase has frozen, which is withdrawn;
//! 3. valid tickets, whose next refund is that much lower;
//! 4. credit that the buyer has spent, and claims that were paid out or otherwise, which are losses;
//! 5. fees.
//!
//! Losses come after the tickets, so that the buyer gets nothing more for them. The tickets become void only after
//! step 4.

use probes::planted;

use super::{Claim, Purpose};
use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::OrderId;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::{AttemptKey, AttemptState, RefundDetails, Share};
use crate::state::Ledger;

/// Whether refunds may void an order's tickets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Voiding {
    Never,
    /// If nothing but fees is left of the payment.
    IfEmpty,
    /// The old order of an exchange has decided it.
    Always,
}

/// An order's own money in each step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Steps {
    claims: Money,
    credit: Money,
    tickets: Money,
    spent_credit: Money,
    paid_out: Money,
    fees: Money,
}

struct Division {
    own: Steps,
    of_exchanges: Vec<Money>,
    /// Whether the refunds have taken the last money of valid tickets.
    leaves_nothing: bool,
}

fn divide(amount: Money, own: Steps, shares: &[Share]) -> Division {
    let (mut left, mut of_exchanges) = (amount, vec![Money::ZERO; shares.len()]);
    let mut step = |own: Money, of_share: fn(&Share) -> Money| {
        let taken = own.min(left);
        left -= taken;
        for (share, sum) in shares.iter().zip(&mut of_exchanges) {
            let taken = of_share(share).min(left);
            (left, *sum) = (left - taken, *sum + taken);
        }
        taken
    };
    let taken = Steps {
        claims: step(own.claims, |it| it.owed),
        credit: step(own.credit, |it| it.credited),
        tickets: step(own.tickets, |it| it.held),
        spent_credit: step(own.spent_credit, |_| Money::ZERO),
        paid_out: step(own.paid_out, |it| it.rest),
        fees: step(own.fees, |_| Money::ZERO),
    };
    let sum = |of: fn(&Share) -> Money| shares.iter().map(of).sum::<Money>();
    let tickets = own.tickets + sum(|it| it.held);
    let others = own.credit + own.spent_credit + own.paid_out + sum(|it| it.credited + it.rest);
    // Without money for the tickets, a clerk has left them valid on purpose, and only the end of the whole payment
    // voids them.
    let needed = match tickets {
        Money::ZERO => others + own.fees,
        _ if planted!(PartialRefundVoids) => tickets,
        _ => others + tickets,
    };
    let beyond_claims = amount.saturating_sub(own.claims + sum(|it| it.owed));
    Division {
        own: taken,
        of_exchanges,
        leaves_nothing: needed.is_positive() && beyond_claims >= needed,
    }
}

impl Ledger {
    /// The open claims on an order's online money, oldest first.
    fn coverable_claims(&self, order: &Order) -> Vec<(AttemptKey, Money)> {
        let open = self.parts_of_payment(order).filter(|(_, part)| {
            self.is_open_claim(order.id, part)
                && part.office_way().is_none()
                && !(planted!(UnsentClaimNotCovered) && part.is_being_refunded())
        });
        open.map(|(key, part)| (key, part.amount)).collect()
    }

    fn steps_of(&self, order: &Order, carried: &[CarriedMoney]) -> Steps {
        let retained = self.sum_of_parts(order, &[AttemptState::Kept]);
        let credited = retained.saturating_sub(self.retained_fees(order));
        let credit = if planted!(CreditOutlivesRefund) {
            Money::ZERO
        } else {
            let stated = carried.iter().find(|it| it.order == order.id);
            let unspent = stated.map_or(credited, |it| it.credited.min(credited));
            unspent.min(self.withdrawable_credit(order))
        };
        let paid_out = self.spent_parts(order, false).into_iter();
        Steps {
            claims: self.coverable_claims(order).iter().map(|it| it.1).sum(),
            credit,
            tickets: self.payments.kept(order.payment_key()),
            spent_credit: credited - credit,
            paid_out: paid_out.map(|(_, part)| part.amount).sum(),
            fees: retained - credited,
        }
    }

    /// Lets an order's money account for refunds of `amount`.
    ///
    /// # Errors
    /// `RefundsMax` if the order has no number for a further part. The steps before are done.
    pub(super) fn cover(
        &mut self,
        id: OrderId,
        amount: Money,
        carried: &[CarriedMoney],
        voiding: Voiding,
    ) -> Result<(), Rejection> {
        if amount.is_zero() && voiding != Voiding::Always {
            return Ok(());
        }
        let order = self.paid_order(id)?;
        let shares = self.shares(order, carried, true);
        let division = divide(amount, self.steps_of(order, carried), &shares);
        let (own, paid, is_paid) = (division.own, order.payment_key(), order.is_paid());
        let has_tickets = own.tickets.is_positive()
            || shares.iter().any(|it| it.held.is_positive())
            || self.has_advance(order, carried);
        let voids = match voiding {
            Voiding::Never => false,
            Voiding::IfEmpty => division.leaves_nothing && has_tickets,
            Voiding::Always => true,
        };
        self.cover_claims(id, own.claims)?;
        self.take_retained(id, own.credit, Purpose::Credit)?;
        self.on_credit_refunded(id, own.credit);
        // Voiding needs no number, so it comes before the steps that can fail for lack of one.
        if voids && is_paid && own.tickets == self.payments.kept(paid) {
            self.void_refunded_order(paid, self.clock.now)?;
        } else {
            let describe = |it: &mut RefundDetails| it.in_dashboard = true;
            if self.take_from_payment(paid, own.tickets, AttemptState::Refunded, describe)? > Money::ZERO {
                probes::reached(probes::Mark::PartReturnedByPeople);
            }
            if voids && is_paid {
                // An exchange has also brought money of a till, which is owed now.
                self.start_refund(id, self.clock.now)?;
            }
        }
        self.carry_refund(id, &division.of_exchanges)?;
        self.change_carried_losses(id, |loss| loss.voids_tickets |= voids);
        self.take_retained(id, own.spent_credit + own.fees, Purpose::Fee)?;
        let mut left = own.paid_out;
        for (key, part) in self.spent_parts(self.paid_order(id)?, false) {
            let payer = part.rare.refund().and_then(|it| it.paid_by);
            left -= self.take_from_payment(key, left, part.state, |it| {
                (it.paid_by, it.in_dashboard) = (payer, true);
            })?;
        }
        Ok(())
    }

    fn cover_claims(&mut self, id: OrderId, mut amount: Money) -> Result<(), Rejection> {
        let order = self.paid_order(id)?;
        let payer = self.dashboard_payer(order);
        for (key, owed) in self.coverable_claims(order) {
            let details = self.details_of(key);
            let covered = self.take_from_payment(key, amount, AttemptState::Refunded, |it| {
                *it = details;
                it.paid_by = payer;
            })?;
            amount -= covered;
            if covered == owed && owed.is_positive() {
                self.refund_ended(key);
            }
        }
        Ok(())
    }

    fn take_retained(&mut self, id: OrderId, amount: Money, purpose: Purpose) -> Result<(), Rejection> {
        if let Some(retained) = self.payments.retained_part(id) {
            self.take_from_payment(retained, amount, AttemptState::Refunded, |it| {
                (it.in_dashboard, it.claim) = (true, Claim::without_tickets(purpose));
            })?;
        }
        Ok(())
    }

    pub(super) fn details_of(&self, key: AttemptKey) -> RefundDetails {
        let details = self.payments.get(key).and_then(|it| it.rare.refund());
        details.cloned().unwrap_or_default()
    }
}
