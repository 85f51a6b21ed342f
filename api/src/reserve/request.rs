//! Request and answer of a reservation.

use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{SeatNo, SectionNo};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::plan::named_seat;
use crate::orders::{Price, SeatView};

/// A reservation: either `best_available`, or `seat_ids` and/or `general_admission`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReserveRequest {
    #[schema(format = "uuid")]
    pub event_id: String,
    /// Numbered seats, `<section>-<row>-<number>`.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Places in standing sections.
    #[serde(default)]
    #[schema(max_items = 8)]
    pub general_admission: Vec<StandingWant>,
    pub best_available: Option<BestAvailable>,
    /// Needed when the event has a waiting room.
    pub queue_token: Option<String>,
    /// An unpaid order of the same person for the same event. It ends when the new one has its seats, and stays as it is if the
    /// reservation is refused.
    #[schema(format = "uuid")]
    pub replaces: Option<String>,
    /// A voucher's code. `best_available` takes seats that are kept for its holders, if there are any. The voucher of a replaced order
    /// stays.
    #[schema(max_length = 100)]
    pub voucher: Option<String>,
}

impl ReserveRequest {
    /// Whether the seats depend on which ones are free at the moment of the request.
    pub fn has_exceptions(&self) -> bool {
        let best = self.best_available.as_ref();
        best.is_some_and(|best| !best.except.is_empty())
    }

    /// Whether a held order can be the result of this request: it has as many seats, and all that are named.
    pub fn fits(&self, record: &EventRecord, order: &Order) -> bool {
        let best = self.best_available.iter().map(|best| best.count);
        let counts = best.chain(self.general_admission.iter().map(|want| want.count));
        let count = counts.map(usize::from).sum::<usize>() + self.seat_ids.len();
        let legs = order.held_legs();
        let is_held = |(section, seat): (SectionNo, SeatNo)| {
            legs.iter().any(|leg| {
                leg.section == section
                    && matches!(&leg.seats, LegSeats::Numbered(seats) if seats.as_slice().contains(&seat))
            })
        };
        let mut named = self.seat_ids.iter().map(|id| named_seat(record, id));
        count == usize::from(order.seat_count()) && named.all(|seat| seat.is_some_and(is_held))
    }
}

/// Places in one standing section.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandingWant {
    /// Name of the section.
    pub section: String,
    #[schema(minimum = 1, maximum = 16)]
    pub count: u8,
}

/// The best free seats next to each other in one section.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestAvailable {
    #[schema(minimum = 1, maximum = 16)]
    pub count: u8,
    /// Names of the sections to search; all when absent.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<String>,
    /// Highest price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub max_price: Option<u64>,
    /// One seat must be for a wheelchair user; the others are next to it.
    #[serde(default)]
    pub accessible: bool,
    /// Seats that the buyer has seen and does not want.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub except: Vec<String>,
}

#[derive(Serialize, ToSchema)]
pub struct ReserveAnswer {
    pub order_id: String,
    /// When the hold expires.
    pub held_until: String,
    pub seats: Vec<SeatView>,
    pub price: Price,
}
