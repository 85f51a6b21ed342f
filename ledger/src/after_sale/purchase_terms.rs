//! Return terms of earlier purchases. An order keeps the terms under which it was bought, unless the present ones are better.
//!
//! The terms are recorded per event, so that an order needs no memory for them. Deadlines move with the event's date, which only the
//! catalogue has, so the catalogue keeps the earlier ones.

use super::rules::{EarlierTerms, ReturnTerms};
use crate::ids::*;
use crate::limits::EARLIER_TERMS_MAX;
use crate::orders::Order;
use crate::state::Ledger;
use crate::version;

impl ReturnTerms {
    /// Whether these terms are at least as good for the buyer as `other`: the fee is not higher, and money is not replaced by credit.
    fn is_as_good_as(self, other: Self) -> bool {
        self.kept_share <= other.kept_share && (!self.as_credit || other.as_credit)
    }
}

impl Ledger {
    /// Records the return terms that an event had until now, so that they still apply to orders that were placed under them.
    pub(crate) fn keep_return_terms(&mut self, event: EventId, returns: Option<ReturnTerms>) {
        if self.version < version::JOURNAL {
            return;
        }
        let earlier = self.earlier_terms.entry(event).or_default();
        if earlier.len() >= EARLIER_TERMS_MAX {
            earlier.remove(0);
        }
        let until = self.clock.now;
        earlier.push(EarlierTerms { until, returns });
    }

    /// The times at which an order was reserved and paid. The buyer may have read the event's return terms at either time.
    pub fn times_of_purchase(&self, order: &Order) -> impl Iterator<Item = Timestamp> + use<> {
        let paid = self.payments.get(order.payment_key());
        std::iter::once(order.ordered_at()).chain(paid.map(|paid| paid.since))
    }

    /// Whether an order was reserved under other terms than the present ones. Its deadline can then be later than the event's.
    pub(super) fn has_earlier_terms(&self, order: &Order) -> bool {
        let mut earlier = self.earlier_terms.get(&order.event).into_iter().flatten();
        earlier.any(|terms| terms.until > order.ordered_at())
    }

    /// The terms under which the tickets of a paid order can be returned, whatever the time. `None` if they cannot.
    pub fn terms_of_purchase(&self, order: &Order) -> Option<ReturnTerms> {
        let present = self.events.get(&order.event)?.plan.rules.after_sale.returns;
        let earlier = self.earlier_terms.get(&order.event);
        let at = |time: Timestamp| earlier?.iter().find(|it| it.until > time)?.returns;
        let offered = self.times_of_purchase(order).filter_map(at).chain(present);
        offered.reduce(|best, later| match later.is_as_good_as(best) {
            true => later,
            false => best,
        })
    }
}
