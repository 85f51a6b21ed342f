//! Check that a hold leaves no orphan seat (a single available seat between taken ones), at events that have this
//! option enabled. [`super::orphan_rule`] defines the rule.
//!
//! The check is best effort, because the API server uses its local replica. Two concurrent holds can still leave an
//! orphan seat, which does no other harm.

use std::collections::BTreeSet;

use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::halls::seat_ids::seat_id;
use catalogue::{EventRecord, seat_ids};
use ledger::command::{LegWant, Want};
use ledger::events::{Grid, Layout};
use ledger::orders::Order;
use ledger::seats::{SeatStatus, Section};
use ledger::{SeatNo, SectionNo};

use super::orphan_rule::{self, At, Cell};
use super::plan::Plan;
use super::replace;

/// Refuses the seats that a buyer has chosen if they would leave a single available seat beside them. The seats of
/// `earlier`, the order that the request replaces, count as available.
pub(crate) fn check(
    context: &SaleContext,
    record: &EventRecord,
    plan: &Plan,
    earlier: Option<&Order>,
) -> Result<(), Problem> {
    // A buyer who only changes extras keeps seats that were accepted before.
    let keeps_seats = |order: &Order| {
        let held = order
            .held_seats()
            .into_iter()
            .filter_map(|(section, seat)| Some((section, seat?)));
        let wanted = plan.first_legs().iter().flat_map(|leg| match &leg.want {
            Want::Seats { section, seats } => Vec::from_iter(seats.as_slice().iter().map(|it| (*section, *it))),
            _ => Vec::new(),
        });
        BTreeSet::from_iter(held) == BTreeSet::from_iter(wanted)
    };
    if plan.best_available || earlier.is_some_and(keeps_seats) {
        return Ok(());
    }
    let mut alone = None;
    let mut instead = Vec::new();
    let section_of = |leg: &LegWant| leg.want.named().map(|(section, _)| section);
    for legs in plan
        .first_legs()
        .chunk_by(|one, next| section_of(one) == section_of(next))
    {
        let leg = &legs[0];
        let Want::Seats { section, .. } = &leg.want else {
            continue;
        };
        let layout = record.plan.section(*section).map(|plan| &plan.layout);
        let Some(Layout::Seated(grid)) = layout else {
            continue;
        };
        let is_own = |seat| earlier.is_some_and(|order| replace::has_seat(order, *section, seat));
        let rows = context.read_seats(leg.shard, record.plan.event, |seats, _| {
            let known = seats.section(*section);
            known.map(|known| rows(grid, known, is_own))
        })?;
        let at = |seat: &SeatNo| {
            let (row, number) = seat_ids::row_and_number(grid.seats_per_row, *seat);
            (usize::from(row - 1), usize::from(number - 1))
        };
        let seats = legs.iter().flat_map(|leg| match &leg.want {
            Want::Seats { seats, .. } => seats.as_slice(),
            Want::Standing { .. } | Want::Best { .. } => &[],
        });
        let chosen: BTreeSet<At> = seats.map(at).collect();
        let is_free = |rows: &Vec<Vec<Cell>>| {
            let mut cells = chosen.iter().map(|(row, column)| rows[*row][*column]);
            cells.all(|cell| matches!(cell, Cell::Free | Cell::FreeWheelchair))
        };
        // Seats that are taken are refused by the ledger, which knows best.
        let refused = rows.filter(is_free).and_then(|rows| orphan_rule::check(&rows, &chosen));
        let id = |at: At| id_of(record, *section, grid, at);
        match refused {
            Some(refused) => {
                alone = alone.or(id(refused.chair));
                instead.extend(refused.instead.into_iter().filter_map(id));
            }
            None => instead.extend(chosen.into_iter().filter_map(id)),
        }
    }
    let Some(seat) = alone else {
        return Ok(());
    };
    let detail = format!("{seat} would stay free alone");
    let problem = Problem::new(Code::SINGLE_SEAT_LEFT, detail);
    Err(problem.with("seat_id", seat).with("available_alternatives", instead))
}

fn id_of(record: &EventRecord, section: SectionNo, grid: &Grid, (row, column): At) -> Option<String> {
    let cell = row * usize::from(grid.seats_per_row) + column;
    seat_id(record, section, SeatNo(u16::try_from(cell).ok()?))
}

fn rows(grid: &Grid, section: &Section, is_own: impl Fn(SeatNo) -> bool) -> Vec<Vec<Cell>> {
    let cell = |(seat, status): (SeatNo, Option<SeatStatus>)| match status {
        None => Cell::Absent,
        Some(status) if status != SeatStatus::Available && !is_own(seat) => Cell::Taken,
        Some(_) if grid.accessible.binary_search(&seat).is_ok() => Cell::FreeWheelchair,
        Some(_) => Cell::Free,
    };
    let cells: Vec<Cell> = (0..).map(SeatNo).zip(section.states()).map(cell).collect();
    let rows = cells.chunks(usize::from(grid.seats_per_row));
    rows.map(<[Cell]>::to_vec).collect()
}
