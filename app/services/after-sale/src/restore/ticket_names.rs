//! The names by which staff know the tickets of an order.

use base::Context;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use ledger::orders::Order;
use ledger::outcome::LegSeats;

/// The section of each of the order's places, with the row and seat if it has one, such as `Circle F 12`.
pub(super) fn by_place(context: &Context, order: &Order) -> Vec<String> {
    let Some(record) = context.backend.event(order.event) else {
        return Vec::new();
    };
    // The seats' ids stand in for their labels until this node has loaded the hall plan.
    let places = Places::of(context, &record).ok();
    let mut names = Vec::new();
    for leg in order.held_legs() {
        let section = record.section_name(leg.section).to_string();
        match &leg.seats {
            LegSeats::Standing(count) => names.extend((0..*count).map(|_| section.clone())),
            LegSeats::Numbered(seats) => names.extend(seats.as_slice().iter().map(|seat| {
                match places.as_ref().map(|it| it.seat(leg.section, *seat)) {
                    Some(it) => format!("{section} {} {}", it.row_label, it.seat_label),
                    None => seat_id(&record, leg.section, *seat).unwrap_or_default(),
                }
            })),
        }
    }
    names
}
