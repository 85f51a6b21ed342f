//! Finds other seats for people whose seats are no longer used. It knows neither the ledger nor the hall plan.
//!
//! - A seat costs the same, or as little more as possible.
//! - People of one order sit side by side, and as near to their earlier seats as possible. If no row has room for all,
//!   they become as few groups as possible, near each other.
//! - Wheelchair places go to exactly those holders who had one.
//!
//! Orders that are hard to place come first: those with wheelchair places, then the largest. If a ticket gets no seat,
//! or none next to the rest of its party, the placement is repeated once without gaps between the orders.

use std::cmp::Reverse;

use charts::Point;
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::{Money, SeatNo, SectionNo};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chair {
    pub section: SectionNo,
    pub seat: SeatNo,
    pub row: u16,
    /// Chairs with successive numbers stand side by side.
    pub column: u16,
    pub at: Point,
    /// In minor units.
    pub price: Money,
    pub is_wheelchair_place: bool,
}

/// The new chairs of an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    /// In the sequence of the earlier ones.
    pub chairs: Vec<Chair>,
    pub is_together: bool,
}

/// Free chairs.
#[derive(Clone)]
pub struct Room {
    /// Each sorted by column.
    rows: Vec<Vec<Chair>>,
    /// Whether orders sit directly beside each other, also if that is further from their earlier seats.
    is_tight: bool,
}

/// Chairs side by side.
struct Found {
    row: usize,
    start: usize,
}

impl Room {
    pub fn new(mut free: Vec<Chair>) -> Self {
        free.sort_by_key(|chair| (chair.section, chair.row, chair.column));
        let rows = free.chunk_by(|one, next| (one.section, one.row) == (next.section, next.row));
        Self {
            rows: rows.map(<[Chair]>::to_vec).collect(),
            is_tight: false,
        }
    }

    /// New chairs for each order; `None` if there are not enough. `orders` are the chairs that they have.
    pub fn place(self, orders: &[Vec<Chair>]) -> Vec<Option<Placed>> {
        let tight = Self {
            is_tight: true,
            ..self.clone()
        };
        let near = self.place_all(orders);
        let faults = |placed: &[Option<Placed>]| {
            let without = placed.iter().filter(|placed| placed.is_none()).count();
            let apart = placed.iter().flatten().filter(|placed| !placed.is_together);
            (without, apart.count())
        };
        if faults(&near) == (0, 0) {
            return near;
        }
        let tight = tight.place_all(orders);
        if faults(&tight) < faults(&near) { tight } else { near }
    }

    fn place_all(mut self, orders: &[Vec<Chair>]) -> Vec<Option<Placed>> {
        let mut sequence: Vec<usize> = (0..orders.len()).collect();
        sequence.sort_by_key(|order| {
            let chairs = &orders[*order];
            (Reverse(wheelchairs(chairs)), Reverse(chairs.len()), *order)
        });
        let mut placed = vec![None; orders.len()];
        for order in sequence {
            placed[order] = self.place_order(&orders[order]);
        }
        placed
    }

    fn place_order(&mut self, earlier: &[Chair]) -> Option<Placed> {
        // Companions stay with wheelchair users, and all holders keep their neighbours.
        let mut left: Vec<usize> = (0..earlier.len()).collect();
        left.sort_by_key(|one| {
            let chair = &earlier[*one];
            let place = (chair.section, chair.row, chair.column);
            (!chair.is_wheelchair_place, place)
        });
        let mut chairs: Vec<Option<Chair>> = vec![None; earlier.len()];
        let mut near = middle(earlier);
        let mut groups = 0;
        while !left.is_empty() {
            let largest = left.len().min(SEATS_PER_LEG_MAX);
            let found = (1..=largest).rev().find_map(|count| {
                let group: Vec<Chair> = left[..count].iter().map(|one| earlier[*one]).collect();
                Some((count, self.find(&group, near)?))
            });
            let Some((count, found)) = found else {
                let taken = chairs.into_iter().flatten();
                taken.for_each(|chair| self.put_back(chair));
                return None;
            };
            let taken = self.rows[found.row].drain(found.start..found.start + count);
            let taken: Vec<Chair> = taken.collect();
            near = middle(&taken);
            let (wheelchair, other): (Vec<Chair>, Vec<Chair>) =
                taken.iter().partition(|chair| chair.is_wheelchair_place);
            // Wheelchair users are first in both.
            for (one, chair) in left.drain(..count).zip(wheelchair.into_iter().chain(other)) {
                chairs[one] = Some(chair);
            }
            groups += 1;
        }
        Some(Placed {
            chairs: chairs.into_iter().flatten().collect(),
            is_together: groups == 1,
        })
    }

    /// The best chairs for people who sit side by side.
    fn find(&self, group: &[Chair], near: Point) -> Option<Found> {
        let count = group.len();
        let least = group.iter().map(|chair| chair.price).max()?;
        let wanted = wheelchairs(group);
        let mut best = None;
        for (row, chairs) in self.rows.iter().enumerate() {
            if chairs.first().is_none_or(|first| first.price < least) {
                continue;
            }
            for (start, window) in chairs.windows(count).enumerate() {
                let end = start + count - 1;
                let is_run = usize::from(chairs[end].column - chairs[start].column) == count - 1;
                if !is_run || wheelchairs(window) != wanted {
                    continue;
                }
                let beside = free_beside(chairs, start, end);
                let alone = beside.iter().filter(|free| **free == 1).count();
                let has_gaps = beside.iter().all(|free| *free > 0);
                let rank = (
                    window[0].price,
                    alone,
                    self.is_tight && has_gaps,
                    distance(middle(window), near),
                );
                if best.as_ref().is_none_or(|(known, _)| rank < *known) {
                    best = Some((rank, Found { row, start }));
                }
            }
        }
        best.map(|(_, found)| found)
    }

    fn put_back(&mut self, chair: Chair) {
        let is_row = |row: &&mut Vec<Chair>| {
            let first = row.first();
            first.is_some_and(|first| (first.section, first.row) == (chair.section, chair.row))
        };
        match self.rows.iter_mut().find(is_row) {
            Some(row) => {
                let at = row.partition_point(|known| known.column < chair.column);
                row.insert(at, chair);
            }
            None => self.rows.push(vec![chair]),
        }
    }
}

fn wheelchairs(chairs: &[Chair]) -> usize {
    let places = chairs.iter().filter(|chair| chair.is_wheelchair_place);
    places.count()
}

/// Free chairs on both sides of those from `start` to `end`: 0, 1, or 2 for more.
fn free_beside(row: &[Chair], start: usize, end: usize) -> [u8; 2] {
    let [first, last] = [row[start].column, row[end].column];
    let before = |by: usize| {
        let chair = row.get(start.checked_sub(by)?)?;
        Some(usize::from(first - chair.column) == by)
    };
    let after = |by: usize| {
        let chair = row.get(end + by)?;
        Some(usize::from(chair.column - last) == by)
    };
    let count = |next: Option<bool>, second: Option<bool>| match (next, second) {
        (Some(true), Some(true)) => 2,
        (Some(true), _) => 1,
        _ => 0,
    };
    [count(before(1), before(2)), count(after(1), after(2))]
}

fn middle(chairs: &[Chair]) -> Point {
    let count = i64::try_from(chairs.len().max(1)).unwrap_or(i64::MAX);
    let mean = |of: fn(&Chair) -> i32| {
        let sum: i64 = chairs.iter().map(|chair| i64::from(of(chair))).sum();
        i32::try_from(sum / count).unwrap_or_default()
    };
    Point::new(mean(|chair| chair.at.x), mean(|chair| chair.at.y))
}

/// Squared.
fn distance(one: Point, other: Point) -> i64 {
    let along = |one: i32, other: i32| (i64::from(one) - i64::from(other)).pow(2);
    along(one.x, other.x) + along(one.y, other.y)
}
