//! The seats of an order in JSON.

use api_types::orders::{NumberedSeat, SeatView, StandingPlaces};
use base::halls::Places;
use base::halls::seat_ids::seats_per_row;
use catalogue::{EventRecord, seat_ids};
use ledger::orders::{Order, SeatPrice};
use ledger::outcome::{HeldLeg, LegSeats};
use locale::Language;

use crate::events::areas::kind_view;
use crate::texts::InvoiceTexts;

/// The name of the event's ticket type with the number `ticket_type`. `None` if the event defines no ticket types.
pub fn type_name(record: &EventRecord, ticket_type: u8) -> Option<String> {
    let known = record.details.ticket_types.get(usize::from(ticket_type));
    known.map(|known| known.name.clone())
}

/// Whether a seat has a price, but the buyer does not have to pay it because the ticket is complimentary. Returns
/// `false` for a seat whose regular price is 0.
pub(crate) fn is_waived(seat: SeatPrice) -> bool {
    seat.discount.is_positive() && seat.is_complimentary()
}

/// Whether a ticket is labelled "complimentary": its price is waived and it has the default type, whose name ("Full
/// price") would mislead. Other types keep their names, which door staff may have to check.
pub(crate) fn is_complimentary(record: &EventRecord, seat: SeatPrice) -> bool {
    is_waived(seat) && seat.ticket_type == 0 && !record.details.ticket_types.is_empty()
}

/// The ticket type as it is printed.
pub fn type_label(language: Language, name: Option<String>, is_complimentary: bool) -> Option<String> {
    if is_complimentary {
        Some(InvoiceTexts::of(language).complimentary.to_owned())
    } else {
        name
    }
}

/// The API views of an order's seats, without returned ones.
pub(crate) fn order_seat_views(places: &Places<'_>, order: &Order) -> Vec<SeatView> {
    let mut views = Vec::with_capacity(order.seat_count().into());
    for leg in &order.held_legs() {
        let number = usize::from(leg.leg);
        let returned = order.returned_seats(number);
        let left = (0..leg.seats.count() as u8).filter(|seat| !returned.contains(*seat));
        let priced = left.filter_map(|seat| Some((seat, order.seat_price(number, seat)?)));
        add_seat_views(&mut views, places, leg, priced);
    }
    views
}

/// The seats of legs that were just held, all with the ordinary ticket type.
pub(crate) fn held_seat_views(places: &Places<'_>, legs: &[HeldLeg]) -> Vec<SeatView> {
    let count = legs.iter().map(|leg| usize::from(leg.seats.count())).sum();
    let mut views = Vec::with_capacity(count);
    for leg in legs {
        let price = SeatPrice::ordinary(leg.price_each);
        let priced = (0..leg.seats.count() as u8).map(|seat| (seat, price));
        add_seat_views(&mut views, places, leg, priced);
    }
    views
}

/// Appends the API views of a leg's seats to `views`. For each seat to append, `seats` yields the seat's index within
/// the leg and its price.
fn add_seat_views(
    views: &mut Vec<SeatView>,
    places: &Places<'_>,
    leg: &HeldLeg,
    seats: impl Iterator<Item = (u8, SeatPrice)>,
) {
    let record = places.record();
    let section = record.section_name(leg.section);
    match &leg.seats {
        LegSeats::Numbered(list) => {
            let seats_per_row = seats_per_row(record, leg.section).unwrap_or(1);
            let view = |(at, price): (u8, SeatPrice)| {
                let seat = list.as_slice()[usize::from(at)];
                let (row, number) = seat_ids::row_and_number(seats_per_row, seat);
                SeatView::Numbered(NumberedSeat {
                    seat_id: seat_ids::seat_id(section, seats_per_row, seat),
                    section: section.to_owned(),
                    row,
                    number,
                    place: places.seat(leg.section, seat),
                    ticket_type: type_name(record, price.ticket_type),
                    complimentary: is_complimentary(record, price),
                    price: price.price.0,
                    discount: price.discount.0,
                    credit: price.credit.0,
                })
            };
            views.extend(seats.map(view));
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
            let area = record.details.area_of(leg.section);
            let view = |(price, count): (SeatPrice, u8)| {
                SeatView::Standing(StandingPlaces {
                    section: section.to_owned(),
                    area: area.map(|it| it.name.clone()),
                    kind: area.map(|it| kind_view(it.kind)),
                    count,
                    entrance: places.entrance(leg.section),
                    ticket_type: type_name(record, price.ticket_type),
                    complimentary: is_complimentary(record, price),
                    price: price.price.0,
                    discount: price.discount.0,
                    credit: price.credit.0,
                })
            };
            views.extend(groups.into_iter().map(view));
        }
    }
}
