//! The reverse of `cover.rs`: money that refunds have covered is given back, because a refund has failed, or is needed
//! for a claim.

use probes::planted;

use super::{Purpose, RefundStatus};
use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::OrderId;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::{Attempt, AttemptKey, AttemptState, PaymentKind, RefundDetails};
use crate::state::Ledger;

/// What a refund has covered, in the sequence in which it is given back. None of them makes a debt in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Covered {
    Retained,
    PaidOut,
    Tickets,
    Exchange(OrderId),
}

impl Attempt {
    /// Whether a clerk has granted this claim without a return of tickets.
    fn is_goodwill(&self) -> bool {
        let is_goodwill = |it: &RefundDetails| match it.claim.purpose {
            Purpose::Unstated => it.seats.is_empty() && it.request != 0 && !it.in_dashboard,
            purpose => purpose == Purpose::Goodwill,
        };
        self.kind() == PaymentKind::Part && self.rare.refund().is_some_and(is_goodwill)
    }
}

impl Ledger {
    /// Gives back `amount` after refunds have failed. What cannot return to where it came from becomes a debt.
    pub(super) fn release_failed(&mut self, id: OrderId, amount: Money) -> Result<(), Rejection> {
        if amount.is_zero() || planted!(FailedRefundCounts) {
            return Ok(());
        }
        let mut left = amount - self.release(id, |_, _| amount)?;
        let order = self.paid_order(id)?;
        let is_online = self.paid_online(id).is_some();
        let parts = self.parts_of_payment(order).filter(|(_, part)| {
            let is_covered = part.is_foreign_refund() || !is_online && !part.is_paid_by_hand();
            part.state == AttemptState::Refunded && is_covered && part.amount.is_positive()
        });
        let keys = Vec::from_iter(parts.map(|(key, _)| key));
        let unreleased = left;
        for key in keys.into_iter().rev() {
            let details = self.details_of(key);
            // An unanswered call may have paid the new debt, so its try lasts until the call is reported.
            let call = self.refund_of_claim(key);
            let is_new_try = call.is_none_or(|it| it.status != RefundStatus::Unknown);
            let request = match details.request {
                0 => self.refund_key_offset(id),
                own => own,
            };
            let owed = self.take_from_payment(key, left, AttemptState::Owed, |it| {
                *it = RefundDetails {
                    failures: details.failures.saturating_add(is_new_try.into()),
                    paid_by: None,
                    in_dashboard: false,
                    request,
                    ..details
                };
            })?;
            // Only the first debt sends the email. If none can be made, each repetition of the report would send
            // another.
            if left == unreleased && owed.is_positive() {
                self.on_refund_failed(id);
            }
            left -= owed;
        }
        Ok(())
    }

    /// Gives back as much as the open claims need, and returns that amount. Goodwill is due on top of the refunds that
    /// were known when it was granted, so it takes only later ones.
    pub(super) fn release_for_claims(&mut self, id: OrderId, carried: &[CarriedMoney]) -> Result<Money, Rejection> {
        let parts = self.parts_of_payment(self.paid_order(id)?);
        let open = parts.filter(|(_, it)| self.is_open_claim(id, it) && it.office_way().is_none());
        let open = Vec::from_iter(open.map(|(_, it)| (it.number, it.is_goodwill(), it.amount)));
        if open.is_empty() {
            return Ok(Money::ZERO);
        }
        self.release(id, |covered, number| match covered {
            Covered::Exchange(new) if !carried.iter().any(|it| it.order == new && it.has_advance) => Money::ZERO,
            _ => {
                let claims = open.iter();
                let due = claims.filter(|(claim, is_goodwill, _)| !is_goodwill || *claim < number);
                due.map(|(.., amount)| amount).sum()
            }
        })
    }

    /// Returns the amount that was given back. `wanted` limits that total, for each covered part with its number.
    fn release(&mut self, id: OrderId, wanted: impl Fn(Covered, u8) -> Money) -> Result<Money, Rejection> {
        let order = self.paid_order(id)?;
        let parts = self.parts_of_payment(order);
        let parts = parts.filter_map(|(key, part)| Some((self.covered_by(order, part)?, key)));
        let mut parts = Vec::from_iter(parts);
        parts.sort_unstable_by_key(|&(covered, key)| (covered, std::cmp::Reverse(key)));
        let mut released = Money::ZERO;
        for (covered, key) in parts {
            let amount = wanted(covered, key.attempt).saturating_sub(released);
            released += match covered {
                _ if amount.is_zero() => continue,
                Covered::Retained => self.retain_again(key, amount)?,
                Covered::PaidOut => {
                    let payer = self.details_of(key).paid_by;
                    self.take_from_payment(key, amount, AttemptState::ReturnedOtherwise, |it| {
                        (it.paid_by, it.in_dashboard) = (payer, false);
                    })?
                }
                Covered::Tickets => {
                    let order = self.paid_order(id)?;
                    let missing = self.advance_since(order, key.attempt);
                    let paid = order.payment_key();
                    self.payments.merge_back(key, paid, amount.min(missing))
                }
                Covered::Exchange(_) => self.uncarry_refund(key, amount)?,
            };
        }
        Ok(released)
    }

    fn covered_by(&self, order: &Order, part: &Attempt) -> Option<Covered> {
        let details = part.rare.refund().filter(|_| part.amount.is_positive())?;
        match (part.state, details.in_dashboard) {
            (AttemptState::Refunded, true) if details.claim.purpose == Purpose::Fee => Some(Covered::Retained),
            // Withdrawn credit does not come back, so its money becomes a debt.
            (AttemptState::Refunded, true) if details.claim.purpose == Purpose::Credit => None,
            (AttemptState::ReturnedOtherwise, true) => Some(Covered::PaidOut),
            (AttemptState::Refunded, true) => Some(Covered::Tickets),
            (AttemptState::Refunded, false) if details.paid_by == self.dashboard_payer(order) => {
                let link = order.later_exchanges().find(|it| it.places == details.seats);
                link.map(|it| Covered::Exchange(it.order))
            }
            _ => None,
        }
    }

    /// The money that valid tickets lack, apart from the goodwill that was granted after the part with this number.
    pub(crate) fn advance_since(&self, order: &Order, number: u8) -> Money {
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let later = parts.filter(|it| it.number > number && it.is_goodwill());
        let later: Money = later.map(|it| it.amount).sum();
        self.refunded_in_advance(order).saturating_sub(later)
    }

    /// Moves up to `amount` of a part to the money that the order retains, which is a single part.
    fn retain_again(&mut self, key: AttemptKey, amount: Money) -> Result<Money, Rejection> {
        let Some(retained) = self.payments.retained_part(key.order) else {
            return self.take_from_payment(key, amount, AttemptState::Kept, |it| {
                *it = RefundDetails {
                    seats: it.seats,
                    ..RefundDetails::default()
                };
            });
        };
        Ok(self.payments.move_amount(key, retained, amount))
    }
}
