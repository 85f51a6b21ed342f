//! Ticket type and price of one seat of an order.

use std::hash::{Hash, Hasher};

/// Type and price of one seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeatPrice {
    /// Number of the type in its event; 0 is the ordinary one.
    pub ticket_type: u8,
    /// The money that the buyer pays for the seat after discount and credit, in minor units. A seat of 50 with a discount of 10
    /// and a credit of 15 has the price 25.
    pub price: u64,
    /// What a voucher has taken off the ordinary price, in minor units.
    pub discount: u64,
    /// What the buyer's credit has paid beside `price`, in minor units.
    pub credit: u64,
    /// Whether the ticket was sold as free whatever its seat and type would cost: as a complimentary ticket, or with a promo code
    /// of 100 %. `None` if it was sold without any discount, or below cluster version 7.
    pub complimentary: Option<bool>,
}

impl SeatPrice {
    /// The ordinary ticket type at the price `price`.
    pub fn ordinary(price: u64) -> Self {
        Self {
            ticket_type: 0,
            price,
            discount: 0,
            credit: 0,
            complimentary: None,
        }
    }

    /// A copy of this price that records whether the ticket is complimentary. For a ticket that is neither complimentary nor
    /// discounted, the field `complimentary` is `None`.
    pub(crate) fn with_terms(self, is_complimentary: bool) -> Self {
        Self {
            complimentary: (is_complimentary || self.discount > 0).then_some(is_complimentary),
            ..self
        }
    }

    /// Whether the ticket costs nothing because it is complimentary. A discount of 15 on a ticket of 15 does not make it so,
    /// except in an order from below cluster version 7, which has only the amounts.
    pub fn is_complimentary(self) -> bool {
        self.price + self.credit == 0 && self.complimentary.unwrap_or(self.discount > 0)
    }
}

impl Hash for SeatPrice {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            ticket_type,
            price,
            discount,
            credit,
            complimentary,
        } = self;
        (ticket_type, price).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if *discount > 0 {
            discount.hash(state);
        }
        if *credit > 0 {
            credit.hash(state);
        }
        if let Some(complimentary) = complimentary {
            ("complimentary", complimentary).hash(state);
        }
    }
}
