//! The seats of an order in JSON.

use catalogue::EventRecord;
use catalogue::seat_ids;
use ledger::event::Layout;
use ledger::orders::{Order, SeatPrice};
use ledger::outcome::{HeldLeg, LegSeats};
use ledger::{SeatNo, SectionNo};
use serde::Serialize;
use utoipa::ToSchema;

use crate::halls::{PlaceView, Places};

/// `<section>-<row>-<number>`; `None` in a standing section.
pub fn seat_id(record: &EventRecord, section: SectionNo, seat: SeatNo) -> Option<String> {
    let seats_per_row = seats_per_row(record, section)?;
    let name = record.section_name(section);
    Some(seat_ids::seat_id(name, seats_per_row, seat))
}

/// `None` in a standing section.
fn seats_per_row(record: &EventRecord, section: SectionNo) -> Option<u16> {
    match &record.plan.section(section)?.layout {
        Layout::Seated(grid) => Some(grid.seats_per_row),
        Layout::Standing { .. } => None,
    }
}

/// Name of a ticket type; `None` if all tickets of the event are alike.
pub fn type_name(record: &EventRecord, ticket_type: u8) -> Option<String> {
    let known = record.details.ticket_types.get(usize::from(ticket_type));
    known.map(|known| known.name.clone())
}

/// A reserved seat, or places in a standing section.
#[derive(Clone, Serialize, ToSchema)]
#[serde(untagged)]
pub enum SeatView {
    Numbered(NumberedSeat),
    Standing(StandingPlaces),
}

// Types of their own, because generators of clients do not understand their members inside `oneOf`.
#[derive(Clone, Serialize, ToSchema)]
pub struct NumberedSeat {
    /// `<section>-<row>-<number>`.
    pub seat_id: String,
    pub section: String,
    /// Counts from 1 at the front.
    #[schema(minimum = 1, maximum = 65535)]
    pub row: u16,
    /// Counts from 1.
    #[schema(minimum = 1, maximum = 65535)]
    pub number: u16,
    #[serde(flatten)]
    pub place: PlaceView,
    /// Null if all tickets of the event are alike.
    pub ticket_type: Option<String>,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// What a voucher has taken off the ordinary price, in minor units. Absent if it is 0.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub discount: u64,
    /// What the buyer's credit pays beside `price`, in minor units. Absent if it is 0.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub credit: u64,
}

#[derive(Clone, Serialize, ToSchema)]
pub struct StandingPlaces {
    pub section: String,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    /// The door through which people reach the section; null if it is not known.
    pub entrance: Option<String>,
    /// Null if all tickets of the event are alike.
    pub ticket_type: Option<String>,
    /// Price of one place, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// What a voucher has taken off the ordinary price of one place, in minor units. Absent if it is 0.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub discount: u64,
    /// What the buyer's credit pays beside `price`, in minor units. Absent if it is 0.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub credit: u64,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes references")]
fn is_zero(amount: &u64) -> bool {
    *amount == 0
}

impl SeatView {
    /// The seats that an order still has.
    pub fn of_order(places: &Places<'_>, order: &Order) -> Vec<Self> {
        let legs = order.held_legs();
        let seats = legs.iter().flat_map(|leg| {
            let number = usize::from(leg.leg);
            let returned = order.returned_seats(number);
            let left = (0..leg.seats.count() as u8).filter(move |seat| !returned.contains(*seat));
            let priced = left.filter_map(move |seat| Some((seat, order.seat_price(number, seat)?)));
            Self::of_leg(places, leg, priced)
        });
        seats.collect()
    }

    /// The seats of legs that were just held, all with the ordinary ticket type.
    pub fn of_held(places: &Places<'_>, legs: &[HeldLeg]) -> Vec<Self> {
        let seats = legs.iter().flat_map(|leg| {
            let price = SeatPrice {
                ticket_type: 0,
                price: leg.price_each,
                discount: 0,
                credit: 0,
            };
            Self::of_leg(
                places,
                leg,
                (0..leg.seats.count() as u8).map(move |seat| (seat, price)),
            )
        });
        seats.collect()
    }

    /// `seats`: places in the leg, with their prices.
    fn of_leg(
        places: &Places<'_>,
        leg: &HeldLeg,
        seats: impl Iterator<Item = (u8, SeatPrice)>,
    ) -> Vec<Self> {
        let record = places.record();
        let section = record.section_name(leg.section);
        match &leg.seats {
            LegSeats::Numbered(list) => {
                let seats_per_row = seats_per_row(record, leg.section).unwrap_or(1);
                let view = |(at, price): (u8, SeatPrice)| {
                    let seat = list.as_slice()[usize::from(at)];
                    let (row, number) = seat_ids::row_and_number(seats_per_row, seat);
                    Self::Numbered(NumberedSeat {
                        seat_id: seat_ids::seat_id(section, seats_per_row, seat),
                        section: section.to_owned(),
                        row,
                        number,
                        place: places.seat(leg.section, seat),
                        ticket_type: type_name(record, price.ticket_type),
                        price: price.price,
                        discount: price.discount,
                        credit: price.credit,
                    })
                };
                seats.map(view).collect()
            }
            LegSeats::Standing(_) => {
                // Places with the same ticket type are counted together.
                let mut groups: Vec<(SeatPrice, u8)> = Vec::new();
                for (_, price) in seats {
                    match groups.iter_mut().find(|(known, _)| *known == price) {
                        Some((_, count)) => *count += 1,
                        None => groups.push((price, 1)),
                    }
                }
                let view = |(price, count): (SeatPrice, u8)| {
                    Self::Standing(StandingPlaces {
                        section: section.to_owned(),
                        count,
                        entrance: places.entrance(leg.section),
                        ticket_type: type_name(record, price.ticket_type),
                        price: price.price,
                        discount: price.discount,
                        credit: price.credit,
                    })
                };
                groups.into_iter().map(view).collect()
            }
        }
    }
}
