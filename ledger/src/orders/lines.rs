//! The lines of an order: product, ticket type and agreed price of each place.
//!
//! Lines are not stored, but computed from the order. The product comes from the place's leg. The price also comes from
//! the leg, unless the order stores a price for each place.
//!
//! A stored list would add an allocation to each of millions of orders. A line with a discount records whether it is
//! complimentary, because a waived price is not a free ticket. For lines from below cluster version 7, a discount of
//! the whole price still means complimentary. Changes edit lines, because rebuilding an order from a count would turn
//! parking into a ticket, and the right to issue complimentary tickets is checked on the result.

use super::{Order, SeatPrice};
use crate::PlaceMask;
use crate::ids::{SeatNo, SectionNo};
use crate::vouchers::VoucherCode;

/// One ticket or one unit of an extra.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    /// The product: a section of the hall, or one price tier of an area.
    pub section: SectionNo,
    /// The numbered seat; `None` in a standing section.
    pub seat: Option<SeatNo>,
    pub price: SeatPrice,
    /// Whether the box office has waived the price of this ticket. A ticket that is free because of a promo code is not
    /// complimentary.
    pub is_complimentary: bool,
}

impl Order {
    /// One line for each place, returned ones included. Empty until all legs are held.
    pub fn lines(&self) -> Vec<Line> {
        if !self.all_held() {
            return Vec::new();
        }
        let places = self.held_seats().into_iter().zip(self.prices_of(PlaceMask::ALL));
        let lines = places.enumerate().map(|(place, ((section, seat), price))| Line {
            section,
            seat,
            price,
            is_complimentary: match self.voucher() {
                Some(used) => used.code == VoucherCode::COMPLIMENTARY && used.covers(place),
                None => price.is_complimentary(),
            },
        });
        lines.collect()
    }
}
