//! Refunds to the sellers of resale tickets. A seller is refunded in the same transaction that sells the seat to a new
//! order.
//!
//! A sale cannot be undone half way, so the refunds are planned and checked in a dry run first. The new order, the seat
//! and the seller's order can be in three different shards.
//!
//! Each refund and kept fee takes one of the earlier order's limited payment numbers. The dry run tries a refund for
//! each ticket, then one for each order and fee. If neither fits, the payment is cancelled or the move is refused. This
//! needs no cluster version, because earlier releases stop where the first attempt fails. Counting the numbers instead
//! would be a second implementation, and undoing failed commands would copy records on the hot path.

use probes::planted;

use crate::ids::{EventId, LegKey, OrderId, SectionKey, SectionNo, Timestamp};
use crate::mail::MailReason;
use crate::orders::{Order, OrderState};
use crate::outcome::{LegSeats, Rejection};
use crate::payments::Fee;
use crate::seats::{Pins, SeatMask, Ticket};
use crate::state::Ledger;
use crate::step::{Answer, Grant, ResaleRefund, Step, by_shard};
use crate::transactions::Lock;

/// The refunds that the sellers of resale tickets get when their seats are sold.
#[derive(Debug, Default)]
pub(crate) struct PlannedRefunds {
    /// The refunds to those sellers of resale tickets whose orders are stored in this shard.
    pub(super) own: Vec<ResaleRefund>,
    /// Refunds of sellers' orders in other shards, which those shards prepare.
    others: Vec<ResaleRefund>,
}

/// Refunds to the sellers of resale tickets that have succeeded in a dry run on a copy of the ledger.
#[derive(Debug, Default)]
pub(crate) struct CheckedRefunds(PlannedRefunds);

impl PlannedRefunds {
    /// Checks in a dry run that the sellers of resale tickets can be refunded. An order can have only a limited number
    /// of payments and refunds. If one refund per ticket would exceed that limit, refunds with the same order and fee
    /// are combined.
    ///
    /// # Errors
    /// `RefundsMax` if even the combined refunds exceed the limit.
    pub(crate) fn dry_run(mut self, ledger: &Ledger, now: Timestamp) -> Result<CheckedRefunds, Rejection> {
        let dry_run = |refunds: &[ResaleRefund]| {
            let mut copy = ledger.dry_run_copy(refunds.iter().map(|refund| refund.order));
            refunds.iter().try_for_each(|refund| copy.refund_resold(refund, now))
        };
        if !self.own.is_empty() && dry_run(&self.own).is_err() {
            self.own = combined(self.own);
            dry_run(&self.own)?;
        }
        Ok(CheckedRefunds(self))
    }
}

impl Ledger {
    /// Whether the seats of `leg`, which is in this shard, may include seats that are listed for resale. Selling the
    /// leg would then void the tickets of the people who listed them.
    pub(crate) fn may_buy_listed(&self, leg: LegKey) -> bool {
        let leg = self
            .seats
            .leg(leg)
            .filter(|it| (it.claimed > 0 || !self.seats.has_none_on_sale()) && self.is_spread(it.event));
        leg.is_some_and(|leg| {
            let key = SectionKey {
                event: leg.event,
                section: leg.section,
            };
            match leg.seats {
                LegSeats::Numbered(_) => {
                    let resold = self.seats.resold_by(key, &leg.seats, Pins::Sold, None);
                    resold.is_some()
                }
                LegSeats::Standing(_) => leg.claimed > 0 || self.seats.seats_on_sale(key).next().is_some(),
            }
        })
    }

    /// Handles [`Message::LegListed`](crate::messages::Message::LegListed): notes that an order may contain seats that
    /// are listed for resale. When the order is paid, its home shard then asks the shards of those seats which sellers
    /// have to be refunded.
    pub(crate) fn leg_listed(&mut self, leg: LegKey) {
        if let Some(order) = self.orders.get_mut(&leg.order) {
            order.set_listed_seats(!planted!(ResoldInBothShards));
        }
    }

    /// The refunds that sellers of resale tickets get if this order, which is being paid, buys their seats.
    pub(crate) fn resold_to(&mut self, id: OrderId) -> Result<Vec<ResaleRefund>, Rejection> {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let legs = (0..).zip(order.legs.iter());
        if order.is_local() {
            let held = legs.filter_map(|(number, leg)| leg.held(number));
            return self.plan_refunds_for(
                Some(id),
                order.event,
                held.map(|leg| (leg.section, leg.seats)),
                Pins::SoldExceptOwn,
                &[],
            );
        }
        let steps = legs.filter(|_| order.has_listed_seats()).map(|(leg, part)| {
            let leg = LegKey { order: id, leg };
            (part.shard, Step::BuyListed { leg })
        });
        let steps: Vec<_> = steps.collect();
        Ok(self.ask(steps)?.into_iter().flat_map(|grant| grant.refunds).collect())
    }

    /// Prepares [`Step::BuyListed`] for an order that is being paid. Finds the seats in the order's `leg` that are
    /// listed for resale, and returns the refunds that their sellers will get.
    pub(crate) fn prepare_listed_purchase(&self, leg: LegKey) -> Answer {
        let leg = self.seats.leg(leg).ok_or(Rejection::LegUnknown)?;
        let refunds = self.plan_refunds_for(
            Some(leg.key.order),
            leg.event,
            [(leg.section, leg.seats)],
            Pins::SoldExceptOwn,
            &[],
        )?;
        Ok(Grant {
            refunds,
            ..Grant::default()
        })
    }

    /// Carries out [`Step::BuyListed`], in which an order buys seats that are listed for resale. Voids the sellers'
    /// tickets, and removes the claim that the order's `leg` had on their listings. A later message marks the leg's
    /// seats as sold.
    pub(crate) fn complete_listed_purchase(&mut self, leg: LegKey, grant: &Grant, now: Timestamp) {
        self.seats.take_claims([leg]);
        self.void_resold(&grant.refunds, now);
    }

    /// Plans the refunds that are due if `seats` are sold. Each of this shard's tickets that is listed for resale on
    /// one of these seats would become void, and its seller gets one refund.
    ///
    /// Tickets on the seats in `given_back` get no resale refund, because the same command voids them anyway. `pins`
    /// determines whether general admission places whose payment is in progress count as sold. `pins` is ignored unless
    /// the event is spread over several shards.
    ///
    /// # Errors
    /// A listed seat cannot be sold, because its ticket has been used in the meantime.
    pub(crate) fn plan_resale_refunds(
        &self,
        event: EventId,
        seats: impl IntoIterator<Item = (SectionNo, LegSeats)>,
        pins: Pins,
        given_back: &[(LegKey, SeatMask)],
    ) -> Result<Vec<ResaleRefund>, Rejection> {
        self.plan_refunds_for(None, event, seats, pins, given_back)
    }

    /// Plans the refunds to resellers that selling `seats` would cause, like [`Self::plan_resale_refunds`]. It also
    /// covers the general admission listings that are reserved for the buying order `holder`.
    fn plan_refunds_for(
        &self,
        holder: Option<OrderId>,
        event: EventId,
        seats: impl IntoIterator<Item = (SectionNo, LegSeats)>,
        pins: Pins,
        given_back: &[(LegKey, SeatMask)],
    ) -> Result<Vec<ResaleRefund>, Rejection> {
        let mut all = Vec::new();
        if self.seats.has_none_on_sale() {
            return Ok(all);
        }
        let pins = if self.is_spread(event) { pins } else { Pins::Unsold };
        let is_given_back = |ticket: &mut Ticket| {
            given_back
                .iter()
                .any(|(leg, seats)| *leg == ticket.leg_key() && seats.contains(ticket.ordinal))
        };
        for (section, seats) in seats {
            let Some(mut resold) = self
                .seats
                .resold_by(SectionKey { event, section }, &seats, pins, holder)
            else {
                continue;
            };
            let own = resold.tickets.extract_if(.., is_given_back).count();
            let (before, count) = (all.len(), resold.count.saturating_sub(own));
            let fit = resold.tickets.iter().filter(|ticket| self.can_void(ticket));
            all.extend(fit.take(count).map(|ticket| self.refund_of(ticket)));
            if all.len() - before < count {
                self.check_unlocked(resold.tickets.iter().map(|it| Lock::Ticket(it.id)))?;
                let seat = resold.tickets.iter().find_map(|ticket| ticket.seat);
                return Err(match seat {
                    Some(seat) => Rejection::SeatNotAvailable { section, seat },
                    None => Rejection::NotEnoughSeats { left: 0 },
                });
            }
        }
        Ok(all)
    }

    fn can_void(&self, ticket: &Ticket) -> bool {
        let is_refundable =
            |order: &Order| order.state() == OrderState::Paid && self.check_payment_numbers(order).is_ok();
        // Another home shard checks its order when it prepares the refund.
        let is_refundable = ticket.order.home() != self.shard || self.order(ticket.order).is_some_and(is_refundable);
        is_refundable && !self.is_used(ticket.id) && !self.transactions.is_locked(Lock::Ticket(ticket.id))
    }

    fn refund_of(&self, ticket: &Ticket) -> ResaleRefund {
        let resale = self.tickets().ownership(ticket.id).resale;
        ResaleRefund {
            order: ticket.order,
            tickets: vec![ticket.id],
            kept_share: resale.map_or(0, |resale| resale.kept_share),
        }
    }

    /// Prepares the refunds to the sellers of resale tickets. If a seller's order is in another shard, that shard is
    /// asked to prepare the refund. Returns all refunds, divided into those of this shard and those of other shards.
    pub(crate) fn ask_sellers(&mut self, refunds: Vec<ResaleRefund>) -> Result<PlannedRefunds, Rejection> {
        let planned = self.sort_refunds(refunds)?;
        let others = planned.others.iter().map(|it| (it.order.home(), it.clone()));
        let groups = by_shard(others, self.shard).into_iter();
        self.ask(groups.map(|(shard, refunds)| (shard, Step::Refund { refunds })))?;
        Ok(planned)
    }

    pub(super) fn sort_refunds(&self, refunds: Vec<ResaleRefund>) -> Result<PlannedRefunds, Rejection> {
        let (mut own, others): (Vec<_>, _) = refunds.into_iter().partition(|it| it.order.home() == self.shard);
        self.check_unlocked(own.iter().map(|it| Lock::Order(it.order)))?;
        // The shard of a ticket may not know yet that it was refunded or moved.
        own.retain(|refund| {
            let order = self.order(refund.order).filter(|order| order.is_paid());
            order.is_some_and(|order| order.tickets().any(|it| refund.tickets.contains(&it)))
        });
        Ok(PlannedRefunds { own, others })
    }

    /// Prepares [`Step::Refund`]: checks in a dry run that the sellers of resale tickets can be refunded. Their orders
    /// stay locked until the transaction is decided, so the real refunds cannot fail.
    pub(crate) fn prepare_refunds(&self, refunds: &[ResaleRefund], now: Timestamp) -> Answer {
        let CheckedRefunds(checked) = self.sort_refunds(refunds.to_vec())?.dry_run(self, now)?;
        Ok(Grant {
            refunds: checked.own,
            ..Grant::default()
        })
    }

    /// Voids tickets whose seats were just sold to another order, and begins their refunds.
    pub(crate) fn apply_resale_refunds(&mut self, CheckedRefunds(refunds): CheckedRefunds, now: Timestamp) {
        self.void_resold(&refunds.others, now);
        self.refund_sellers(&refunds.own, now);
    }

    /// Voids the resold tickets that are in this shard.
    pub(crate) fn void_resold(&mut self, refunds: &[ResaleRefund], now: Timestamp) {
        planted!(ResoldTicketAdmits => return);
        for ticket in refunds.iter().flat_map(|refund| &refund.tickets) {
            self.void_ticket(*ticket, now);
        }
    }

    pub(crate) fn refund_sellers(&mut self, refunds: &[ResaleRefund], now: Timestamp) {
        for refund in refunds {
            planted!(ResoldTicketAdmits => continue);
            // Going on without the refund would leave two valid tickets for one seat.
            self.refund_resold(refund, now)
                .expect("the same steps have succeeded in the dry run");
            self.schedule_mail(refund.order, MailReason::Resold);
            probes::reached(probes::Mark::TicketResold);
        }
    }

    fn refund_resold(&mut self, refund: &ResaleRefund, now: Timestamp) -> Result<(), Rejection> {
        self.refund_tickets_less_fee(refund.order, &refund.tickets, Fee::share(refund.kept_share), now)
            .map(drop)
    }
}

/// Merges refunds to sellers of resale tickets into one refund if they belong to the same order and have the same
/// resale fee.
fn combined(refunds: Vec<ResaleRefund>) -> Vec<ResaleRefund> {
    let mut all: Vec<ResaleRefund> = Vec::new();
    for refund in refunds {
        let key = |of: &ResaleRefund| (of.order, of.kept_share);
        match all.iter_mut().find(|known| key(known) == key(&refund)) {
            Some(known) => known.tickets.extend(refund.tickets),
            None => all.push(refund),
        }
    }
    all
}
