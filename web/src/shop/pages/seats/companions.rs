//! Ticket types for companions of wheelchair users.

use api_types::events::TicketTypeView;
use api_types::orders::SeatView;
use charts::Feature;

fn has(seat: &SeatView, feature: Feature) -> bool {
    let place = seat.place();
    place.is_some_and(|place| place.features.iter().any(|known| known == feature.name()))
}

/// The name of each ticket's type: one companion for each wheelchair place, on the seats for companions first. `None`
/// if the event has no such type, or if there is no companion.
pub fn types<'a>(known: &'a [TicketTypeView], seats: &[SeatView]) -> Option<Vec<&'a str>> {
    let ordinary = known.first()?;
    let companion = known.iter().find(|known| known.companion && !known.retired)?;
    let tickets = seats
        .iter()
        .flat_map(|seat| std::iter::repeat_n(seat, usize::from(seat.ticket_count())));
    let tickets: Vec<&SeatView> = tickets.collect();
    let is_wheelchair = |seat: &&SeatView| has(seat, Feature::Wheelchair);
    let wheelchairs = tickets.iter().copied().filter(is_wheelchair).count();
    let mut others: Vec<usize> = (0..tickets.len())
        .filter(|at| !is_wheelchair(&tickets[*at]) && tickets[*at].area().is_none())
        .collect();
    others.sort_by_key(|at| !has(tickets[*at], Feature::Companion));
    others.truncate(wheelchairs);
    let name = |at: usize| {
        if others.contains(&at) {
            &*companion.name
        } else {
            &*ordinary.name
        }
    };
    (!others.is_empty()).then(|| (0..tickets.len()).map(name).collect())
}
