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
}

impl Hash for SeatPrice {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            ticket_type,
            price,
            discount,
            credit,
        } = self;
        (ticket_type, price).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if *discount > 0 {
            discount.hash(state);
        }
        if *credit > 0 {
            credit.hash(state);
        }
    }
}
