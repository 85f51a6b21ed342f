//! Ticket type and price of one seat of an order.

use crate::Money;
use std::hash::{Hash, Hasher};

/// Type and price of one seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeatPrice {
    /// Number of the type in its event; 0 is the ordinary one.
    pub ticket_type: u8,
    /// The money that the buyer pays for the seat after discount and credit. A seat of 50 with a discount of 10 and a
    /// credit of 15 has the price 25.
    pub price: Money,
    /// What a voucher has taken off the ordinary price.
    pub discount: Money,
    /// The part of the seat's price that the buyer has paid with store credit. It is not included in `price`.
    pub credit: Money,
    /// Whether the ticket is complimentary: the box office has waived its price, or a promo code has taken off 100 %.
    /// `Some(false)` marks a ticket with any other discount. `None` if the ticket has no discount, or was sold below
    /// cluster version 7.
    pub complimentary: Option<bool>,
}

impl SeatPrice {
    /// Builds the price entry of a seat that has the ordinary ticket type and costs `price`, with no discount or store
    /// credit.
    pub fn ordinary(price: Money) -> Self {
        Self {
            ticket_type: 0,
            price,
            discount: Money::ZERO,
            credit: Money::ZERO,
            complimentary: None,
        }
    }

    /// A copy of this price that records whether the ticket is complimentary. For a ticket that is neither
    /// complimentary nor discounted, the field `complimentary` is `None`.
    pub(crate) fn with_terms(self, is_complimentary: bool) -> Self {
        Self {
            complimentary: (is_complimentary || self.discount.is_positive()).then_some(is_complimentary),
            ..self
        }
    }

    /// Whether the organizer has given the ticket away as a complimentary ticket. A ticket that is free only because of
    /// a discount, such as €15 off a price of €15, is not complimentary.
    ///
    /// Orders made below cluster version 7 do not record this distinction. In those orders, every ticket with a full
    /// discount counts as complimentary.
    pub fn is_complimentary(self) -> bool {
        (self.price + self.credit).is_zero() && self.complimentary.unwrap_or(self.discount.is_positive())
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
        if discount.is_positive() {
            discount.hash(state);
        }
        if credit.is_positive() {
            credit.hash(state);
        }
        if let Some(complimentary) = complimentary {
            ("complimentary", complimentary).hash(state);
        }
    }
}
