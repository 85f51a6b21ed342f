//! Box office orders that begin with sold seats, without a hold or a call to the payment provider.

use std::convert::Infallible;

use super::{LegList, Order, OrderLeg, OrderRef, OrderState};
use crate::command::{LegWant, OpenOrder};
use crate::ids::Timestamp;
use crate::outcome::HeldLeg;

impl Order {
    /// Creates a paid box office order. `held` has the seats for each request in `wants`. The caller records the
    /// payments.
    pub(crate) fn sold(reference: OrderRef, wants: &[LegWant], held: &[HeldLeg], now: Timestamp, version: u16) -> Self {
        let open = OpenOrder {
            order: reference.order,
            event: reference.event,
            buyer: reference.buyer,
            pass: None,
            legs: wants.to_vec(),
            instead_of: None,
            voucher: None,
            office: None,
            source: crate::SourceId::NONE,
        };
        let leg = |at: usize| Ok::<_, Infallible>(OrderLeg::held_at_once(&wants[at], &held[at]));
        let Ok(legs) = LegList::make(wants.len(), leg);
        let mut order = Self::new(&open, legs, OrderState::Paid, now, now, version);
        (0..wants.len()).for_each(|leg| order.set_sold(leg));
        order.set_by_office(true);
        order
    }
}
