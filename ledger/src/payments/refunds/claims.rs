//! Claims that a restore or a repair has lost, or has left in doubt.

use super::{Claim, Purpose, Refund, RefundStatus, ReportedRefund};
use crate::events::Sale;
use crate::ids::{OrderId, TicketId, Timestamp};
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::{Attempt, AttemptState, Fee, RefundDetails};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    /// The claim for the tickets at `places`. Below cluster version 8, a claim states nothing.
    pub(crate) fn claim_for(&self, order: &Order, places: PlaceMask, fee: Money) -> Claim {
        let sale = self.events.get(&order.event).map(|it| it.plan.rules.sale);
        let purpose = match sale {
            Some(Sale::Cancelled) => Purpose::Cancellation,
            _ => Purpose::Tickets,
        };
        self.stated(Claim { purpose, places, fee })
    }

    pub(crate) fn stated(&self, claim: Claim) -> Claim {
        if self.version >= version::REFUND_FACTS {
            claim
        } else {
            Claim::default()
        }
    }

    /// Makes the claim of a refund again if the ledger lacks it. It becomes a debt, so nothing is sent for it: a live
    /// refund covers it, and after a failed one, staff may have paid it in another way.
    pub(super) fn recover_claim(&mut self, id: OrderId, refund: &ReportedRefund) -> Result<(), Rejection> {
        let (Some(claim), Some(request)) = (refund.claim, refund.request) else {
            return Ok(());
        };
        let order = self.paid_order(id)?;
        let has_request = |it: &Attempt| it.rare.refund().is_some_and(|it| it.request == request);
        if self.parts_of_payment(order).any(|(_, it)| has_request(it)) {
            return Ok(());
        }
        let failures = refund.call.filter(|_| refund.status == RefundStatus::Failed);
        let failures = failures.map_or(0, |it| it.failures.saturating_add(1));
        self.make_debt(id, claim, refund.amount, |it| {
            (it.request, it.failures) = (request, failures);
        })
    }

    /// Makes a claim that is not sent to the provider.
    pub(super) fn make_debt(
        &mut self,
        id: OrderId,
        claim: Claim,
        amount: Money,
        describe: impl Fn(&mut RefundDetails),
    ) -> Result<(), Rejection> {
        let parts = self.parts_of_payment(self.paid_order(id)?);
        let earlier = parts.filter(|(_, it)| it.is_returned());
        let earlier = Vec::from_iter(earlier.map(|(key, _)| key));
        let made = self.make_claim(id, claim, amount);
        let (order, now) = (self.paid_order(id)?, self.clock.now);
        let parts = self.parts_of_payment(order);
        let new = parts.filter(|(key, it)| !earlier.contains(key) && self.is_open_claim(id, it));
        for key in Vec::from_iter(new.map(|(key, _)| key)) {
            self.payments.change(key, |part| {
                part.enter(AttemptState::Owed, now);
                part.rare.change_refund(|it| {
                    // The restored event is not cancelled, so the new claim would lose that purpose.
                    it.claim.purpose = claim.purpose;
                    describe(it);
                });
            });
        }
        made
    }

    fn make_claim(&mut self, id: OrderId, claim: Claim, amount: Money) -> Result<(), Rejection> {
        let order = self.paid_order(id)?;
        match claim.purpose {
            Purpose::Tickets | Purpose::Cancellation => {
                let places = order.valid_places().among(claim.places);
                let is_named = |ticket: &TicketId| {
                    let seat = order.place_of(*ticket);
                    seat.is_some_and(|(leg, ordinal)| places.contains(order.place(leg, ordinal)))
                };
                let tickets = Vec::from_iter(order.tickets().filter(is_named));
                let fee = Fee {
                    share: 0,
                    amount: claim.fee.min(self.fee_max(order, places)),
                };
                if !tickets.is_empty() {
                    self.refund_tickets_less_fee(id, &tickets, fee, self.clock.now)?;
                }
                Ok(())
            }
            Purpose::Goodwill | Purpose::Credit => self.on_clerks_refund_lost(id, claim.purpose, amount),
            Purpose::Unstated | Purpose::Fee => Ok(()),
        }
    }

    /// Turns the claims that are being sent into debts after a restore or a repair. In the lost entries, the provider
    /// may have refused them, and staff may have paid them in another way. The reconciliation finds those that were
    /// made.
    pub(crate) fn abandon_unanswered_claims(&mut self, now: Timestamp) {
        for key in Vec::from_iter(self.payments.unfinished()) {
            let is_claim = |order: &Order| {
                let mut parts = self.parts_of_payment(order);
                parts.any(|(own, it)| own == key && self.is_open_claim(key.order, it))
            };
            if self.paid_online(key.order).is_some_and(is_claim) {
                self.begin_posting(key.order);
                self.payments.change(key, |it| it.enter(AttemptState::Owed, now));
                let mut refunds = self.refunds_of(key.order).into_owned();
                let is_own = |it: &Refund| it.claim.is_some_and(|it| it.attempt == key.attempt);
                refunds.retain(|it| it.status != RefundStatus::Unknown || !is_own(it));
                self.store_refunds(key.order, refunds);
            }
        }
    }
}
