//! Suggestion of alternatives when a requested seat is taken: the nearest available seats according to the local
//! replica. The suggested seats are not held, so another buyer may take them first.

use base::SaleContext;
use base::halls::seat_ids::seat_id;
use catalogue::{EventRecord, seat_ids};
use ledger::command::{LegWant, Want};
use ledger::seats::{SeatStatus, Section, Shape};
use ledger::{Rejection, SeatNo};

const OFFERED_MAX: usize = 8;

const ROWS_AWAY_MAX: u16 = 3;

const SEATS_AWAY_MAX: u16 = 24;

/// Ids of free seats near the wanted ones, nearest first.
pub(crate) fn free_seats_near(
    context: &SaleContext,
    record: &EventRecord,
    legs: &[LegWant],
    why: Rejection,
) -> Vec<String> {
    let refused = match why {
        Rejection::SeatNotAvailable { section, seat } => Some((section, seat)),
        _ => None,
    };
    let wanted = |leg: &LegWant| match &leg.want {
        Want::Seats { section, seats } => seats.as_slice().first().map(|seat| (*section, *seat)),
        _ => None,
    };
    let Some((section, seat)) = refused.or_else(|| legs.iter().find_map(wanted)) else {
        return Vec::new();
    };
    let Some(plan) = record.plan.section(section) else {
        return Vec::new();
    };
    let is_wanted = |other: SeatNo| {
        legs.iter().any(|leg| {
            matches!(&leg.want, Want::Seats { section: known, seats }
                if *known == section && seats.as_slice().contains(&other))
        })
    };
    let Ok(found) = context.read_seats(plan.shard, record.plan.event, |seats, _| {
        Some(search(seats.section(section)?, seat, &is_wanted))
    }) else {
        // The refusal is right without suggestions.
        return Vec::new();
    };
    let seats = found.unwrap_or_default();
    let ids = seats.iter().map(|seat| seat_id(record, section, *seat));
    ids.flatten().collect()
}

/// Finds available seats near `seat` to offer as alternatives, starting in the same row and moving outwards. Seats that
/// the buyer has already requested (`is_wanted`) are left out.
fn search(section: &Section, seat: SeatNo, is_wanted: &dyn Fn(SeatNo) -> bool) -> Vec<SeatNo> {
    let Shape::Seated { rows, seats_per_row } = section.shape() else {
        return Vec::new();
    };
    let (row, number) = seat_ids::row_and_number(seats_per_row, seat);
    let near_rows = (0..=ROWS_AWAY_MAX).flat_map(|away| both_sides(row, away));
    let mut found = Vec::with_capacity(OFFERED_MAX);
    for row in near_rows {
        let numbers = (0..=SEATS_AWAY_MAX).flat_map(|away| both_sides(number, away));
        let seats = numbers.filter_map(|it| seat_ids::seat_no(rows, seats_per_row, row, it));
        let available =
            seats.filter(|seat| section.state_of(*seat) == Some(SeatStatus::Available) && !is_wanted(*seat));
        found.extend(available.take(OFFERED_MAX - found.len()));
    }
    if found.is_empty() && section.counts().available > 0 {
        let free = section
            .states()
            .enumerate()
            .filter(|(_, state)| *state == Some(SeatStatus::Available));
        let seats = free
            .map(|(number, _)| SeatNo(number as u16))
            .filter(|seat| !is_wanted(*seat));
        found.extend(seats.take(OFFERED_MAX));
    }
    found
}

/// Yields the row or seat numbers at the distance `away` on both sides of `from`, or only `from` if `away` is 0. A
/// negative result becomes 0, which matches no row or seat.
fn both_sides(from: u16, away: u16) -> impl Iterator<Item = u16> {
    let before = from.saturating_sub(away);
    let after = (away > 0).then(|| from.saturating_add(away));
    std::iter::once(before).chain(after)
}
