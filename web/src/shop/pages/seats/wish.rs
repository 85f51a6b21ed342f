//! Criteria for the best available seats.

use api_types::halls::PlaceView;
use api_types::orders::OrderView;
use api_types::reserve::{BestAvailable, ReserveRequest};
use serde::{Deserialize, Serialize};

use crate::shop::Form;
use crate::shop::areas::admission_count;

/// No event allows more tickets in an order.
pub const COUNT_MAX: u16 = ledger::limits::SEATS_PER_ORDER_MAX;

/// The fields of `Find seats for me`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Wish {
    pub count: u16,
    /// 0 for any price.
    pub max_price: u64,
    pub accessible: bool,
}

impl Default for Wish {
    /// The most common request.
    fn default() -> Self {
        Self {
            count: 2,
            max_price: 0,
            accessible: false,
        }
    }
}

impl Wish {
    pub fn of(form: &Form) -> Self {
        Self {
            count: form.get("count").parse().unwrap_or(Self::default().count),
            max_price: form.get("max_price").parse().unwrap_or(0),
            accessible: form.get("accessible") == "1",
        }
    }

    /// Whether an order has what the visitor asks for.
    pub fn is_met_by(self, order: &OrderView) -> bool {
        let is_wheelchair = |place: &PlaceView| place.features.iter().any(|name| name == "wheelchair");
        let mut places = order.seats.iter().filter_map(|seat| seat.place());
        let mut prices = order.seats.iter().filter(|it| !it.is_extra()).map(|seat| seat.price());
        admission_count(order) == self.count
            && (!self.accessible || places.any(is_wheelchair))
            && prices.all(|price| self.max_price == 0 || price <= self.max_price)
    }

    /// A reservation of the best such seats except some. It does not name the event yet.
    pub fn reservation(self, except: &[String]) -> ReserveRequest {
        let best = BestAvailable {
            count: u8::try_from(self.count.min(COUNT_MAX)).expect("the limit fits"),
            sections: Vec::new(),
            max_price: Some(self.max_price).filter(|price| *price > 0),
            accessible: self.accessible,
            except: except.to_vec(),
        };
        ReserveRequest {
            best_available: Some(best),
            ..ReserveRequest::default()
        }
    }
}
