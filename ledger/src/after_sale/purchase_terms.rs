//! History of an event's terms for returning tickets. An order keeps the terms under which it was bought, unless the
//! current terms are better for the buyer.
//!
//! The history is stored once per event instead of in each order. Earlier return deadlines are not stored here but in
//! the catalogue, because they depend on the event's date, which only the catalogue knows.

use super::rules::{EarlierTerms, ReturnTerms};
use crate::ids::*;
use crate::limits::EARLIER_TERMS_MAX;
use crate::orders::Order;
use crate::state::Ledger;
use crate::version;

impl ReturnTerms {
    /// Whether these terms are at least as good for the buyer as `other`: the fee is not higher, and money is not
    /// replaced by credit.
    fn is_as_good_as(self, other: Self) -> bool {
        self.kept_share <= other.kept_share && (!self.as_credit || other.as_credit)
    }
}

impl Ledger {
    /// Records the return terms that an event had until now, so that they still apply to orders that were placed under
    /// them.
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

    /// The times at which an order was reserved and paid. The buyer may have read the event's return terms at either
    /// time.
    pub fn times_of_purchase(&self, order: &Order) -> impl Iterator<Item = Timestamp> + use<> {
        let paid = self.payments.get(order.payment_key());
        std::iter::once(order.ordered_at()).chain(paid.map(|paid| paid.since))
    }

    /// Whether the event's terms for returning tickets have changed since this order was placed. If so, the order may
    /// have a later return deadline than the event's current deadline.
    pub(super) fn has_earlier_terms(&self, order: &Order) -> bool {
        let mut earlier = self.earlier_terms.get(&order.event).into_iter().flatten();
        earlier.any(|terms| terms.until > order.ordered_at())
    }

    /// The terms for returning the tickets of a paid order: the best for the buyer among the terms at purchase and the
    /// current terms. Deadlines are not checked. `None` if none of these terms allow returns.
    pub fn terms_of_purchase(&self, order: &Order) -> Option<ReturnTerms> {
        let present = self.events.get(&order.event)?.plan.rules.after_sale.returns;
        let earlier = self.earlier_terms.get(&order.event);
        let at = |time: Timestamp| earlier?.iter().find(|it| it.until > time)?.returns;
        let offered = self.times_of_purchase(order).filter_map(at).chain(present);
        offered.reduce(|best, later| if later.is_as_good_as(best) { later } else { best })
    }
}
