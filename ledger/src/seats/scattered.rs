//! Fallback seat selection for a party if no block of its size is left in one row. It is deterministic, and finds seats
//! whenever enough are left:
//!
//! 1. two adjacent rows with overlapping columns (the larger half may be in either row), nearest to the
//!    middle of the best row;
//! 2. one row with a gap, if the seats span at most twice their number: the narrowest span;
//! 3. any seats close together: an anchor seat and its nearest neighbours, with the smallest sum of
//!    distances.
//!
//! Of equals, the one further to the front wins, then further left. Orphan seats are not avoided here. Step 3
//! tries at most [`ANCHORS_MAX`] anchors, spread evenly over the section, so that no search blocks a shard
//! for long.

use super::best_available::{SeatFilter, eligible, seat_list};
use super::rows::{Row, nearest_bit};
use super::section::Seated;
use crate::limits::SEATS_PER_LEG_MAX;
use crate::seat_list::SeatList;

/// Maximum number of seats that are tried as the centre of a scattered party.
const ANCHORS_MAX: usize = 512;
/// The distance between two adjacent rows, in seat widths.
const ROW_DISTANCE: usize = 2;

pub(super) fn choose(seated: &Seated, count: usize, filter: SeatFilter) -> Option<SeatList> {
    let party = Party { seated, count, filter };
    match filter {
        SeatFilter::Ordinary | SeatFilter::All => party
            .two_rows()
            .or_else(|| party.one_row_with_a_gap())
            .or_else(|| party.near_an_anchor()),
        // The accessible seat is the anchor; the companions sit as near to it as possible.
        SeatFilter::OneAccessible | SeatFilter::SomeAccessible => party.near_an_anchor(),
    }
}

struct Party<'a> {
    seated: &'a Seated,
    count: usize,
    filter: SeatFilter,
}
impl<'a> Party<'a> {
    fn accessible(&self, row: usize) -> Option<Row<'a>> {
        self.seated.accessible.as_ref().map(|marked| marked.row(row))
    }

    fn row(&self, row: usize) -> Row<'a> {
        eligible(&self.seated.free, self.accessible(row), row, self.filter)
    }

    fn number(&self, row: usize, column: usize) -> usize {
        row * self.seated.free.seats_per_row() + column
    }

    fn two_rows(&self) -> Option<SeatList> {
        let free = &self.seated.free;
        let (wide, narrow) = (self.count.div_ceil(2), self.count / 2);
        if narrow == 0 {
            return None;
        }
        let middle = free.seats_per_row().checked_sub(wide)?;
        // Distance, front row, first column, whether the front row has the wide half, offset of the narrow
        // half.
        let mut nearest: Option<(usize, usize, usize, bool, usize)> = None;
        let pairs = self.seated.rows_from_best();
        for (front, depth) in pairs.filter(|(front, _)| front + 1 < free.rows()) {
            let depth = depth.pow(2);
            if nearest.is_some_and(|(distance, ..)| depth >= distance) {
                break;
            }
            for front_is_wide in [true, false] {
                let (wider, other) = if front_is_wide {
                    (front, front + 1)
                } else {
                    (front + 1, front)
                };
                if free.count(wider) < wide || free.count(other) < narrow {
                    continue;
                }
                let (wider, other) = (self.row(wider), self.row(other));
                for offset in 0..=wide - narrow {
                    let fits = |i: usize| {
                        let runs = wider.starts(i, wide);
                        if runs == 0 {
                            0
                        } else {
                            runs & starts_at(other, i, narrow, offset)
                        }
                    };
                    let Some(start) = nearest_bit(wider.len(), middle, fits) else {
                        continue;
                    };
                    let distance = depth + (2 * start).abs_diff(middle).pow(2);
                    if nearest.is_none_or(|(best, ..)| distance < best) {
                        nearest = Some((distance, front, start, front_is_wide, offset));
                    }
                }
            }
        }
        let (_, front, start, front_is_wide, offset) = nearest?;
        let wide_seats = start..start + wide;
        let narrow_seats = start + offset..start + offset + narrow;
        let (ahead, behind) = if front_is_wide {
            (wide_seats, narrow_seats)
        } else {
            (narrow_seats, wide_seats)
        };
        let ahead = ahead.map(|column| self.number(front, column));
        seat_list(ahead.chain(behind.map(|column| self.number(front + 1, column))))
    }

    fn one_row_with_a_gap(&self) -> Option<SeatList> {
        let free = &self.seated.free;
        let mut narrowest: Option<(usize, usize, [usize; SEATS_PER_LEG_MAX])> = None;
        for row in (0..free.rows()).filter(|row| free.count(*row) >= self.count) {
            // The last `count` free columns, in a ring buffer.
            let mut ring = [0; SEATS_PER_LEG_MAX];
            for (seen, column) in self.row(row).columns().enumerate() {
                ring[seen % self.count] = column;
                if seen + 1 < self.count {
                    continue;
                }
                let span = column - ring[(seen + 1) % self.count] + 1;
                if span <= 2 * self.count && narrowest.is_none_or(|(best, ..)| span < best) {
                    narrowest = Some((span, row, ring));
                }
            }
        }
        let (_, row, mut columns) = narrowest?;
        columns[..self.count].sort_unstable();
        seat_list(columns[..self.count].iter().map(|column| self.number(row, *column)))
    }

    fn near_an_anchor(&self) -> Option<SeatList> {
        let companions = self.companions();
        let mut nearest: Option<(usize, NearestSeats)> = None;
        let rows = 0..self.seated.free.rows();
        let anchors = rows.flat_map(|row| self.anchors(row).map(move |column| (row, column)));
        let anchors: Vec<(usize, usize)> = anchors.collect();
        let step = anchors.len().div_ceil(ANCHORS_MAX).max(1);
        for anchor in anchors.into_iter().step_by(step) {
            let to_beat = nearest.as_ref().map_or(usize::MAX, |(sum, _)| *sum);
            let Some(near) = self.nearest_to(&companions, anchor, to_beat) else {
                continue;
            };
            let sum = near.sum();
            if sum < to_beat {
                nearest = Some((sum, near));
            }
        }
        let (_, mut near) = nearest?;
        let seats = &mut near.found[..near.count];
        seats.sort_unstable_by_key(|(_, seat)| *seat);
        seat_list(seats.iter().map(|(_, seat)| *seat))
    }

    /// The columns of a row's free seats that can be the anchor: the seat around which a party is placed if it cannot
    /// sit together.
    fn anchors(&self, row: usize) -> impl Iterator<Item = usize> + use<'a> {
        let accessible = self.accessible(row);
        let must_be_accessible = matches!(self.filter, SeatFilter::OneAccessible | SeatFilter::SomeAccessible);
        self.row(row)
            .columns()
            .filter(move |column| !must_be_accessible || accessible.is_some_and(|marked| marked.has(*column)))
    }

    /// Chooses seats for a party around one given seat (the anchor): the anchor itself and the `count - 1` available
    /// seats nearest to it. Returns `None` unless the sum of their distances from the anchor is below `to_beat`.
    fn nearest_to(
        &self,
        companions: &Companions,
        (row, column): (usize, usize),
        to_beat: usize,
    ) -> Option<NearestSeats> {
        let mut near = NearestSeats {
            wanted: self.count,
            count: 0,
            found: [(0, 0); SEATS_PER_LEG_MAX],
        };
        near.offer(0, self.number(row, column));
        let rows = self.seated.free.rows();
        for away in 0..rows {
            if near.is_complete_at(away * ROW_DISTANCE) || (away > row && row + away >= rows) {
                break;
            }
            if near.sum_at_least(away * ROW_DISTANCE) >= to_beat {
                return None;
            }
            let ahead = row.checked_sub(away);
            let behind = (away > 0 && row + away < rows).then_some(row + away);
            for other in ahead.into_iter().chain(behind) {
                let columns = companions.row(other);
                self.offer_row(&mut near, columns, other, column, away * ROW_DISTANCE);
            }
        }
        (near.count == self.count).then_some(near)
    }

    /// The free seats of all rows that the rest of a party can get, once its first seat (the anchor) is chosen.
    fn companions(&self) -> Companions {
        let rows = self.seated.free.rows();
        let mut companions = Companions {
            columns: Vec::new(),
            ends: Vec::with_capacity(rows),
        };
        for row in 0..rows {
            let bits = match (self.filter, self.accessible(row)) {
                (SeatFilter::OneAccessible, Some(accessible)) => self.row(row).without(accessible),
                _ => self.row(row),
            };
            companions.columns.extend(bits.columns());
            companions.ends.push(companions.columns.len());
        }
        companions
    }

    /// Adds a row's free seats to `near` as candidates, from `column` outwards, until they are too far away to be among
    /// the nearest.
    fn offer_row(&self, near: &mut NearestSeats, columns: &[usize], row: usize, column: usize, depth: usize) {
        let middle = columns.partition_point(|other| *other < column);
        let mut left = columns[..middle].iter().rev().peekable();
        let mut right = columns[middle..].iter().peekable();
        loop {
            let from_left = left.peek().map(|other| column - **other);
            let from_right = right.peek().map(|other| **other - column);
            let (side, distance): (&mut dyn Iterator<Item = &usize>, usize) = match (from_left, from_right) {
                (Some(l), r) if r.is_none_or(|r| l <= r) => (&mut left, l),
                (_, Some(r)) => (&mut right, r),
                (_, None) => return,
            };
            if near.is_complete_at(depth + distance) {
                return;
            }
            if let Some(other) = side.next() {
                near.offer(depth + distance, self.number(row, *other));
            }
        }
    }
}

/// The columns of the free seats that the rest of a party can get once its first seat (the anchor) is chosen, stored
/// row after row.
struct Companions {
    columns: Vec<usize>,
    /// For each row of seats, the index in `columns` at which the row's entries end.
    ends: Vec<usize>,
}

impl Companions {
    fn row(&self, row: usize) -> &[usize] {
        let from = row.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.columns[from..self.ends[row]]
    }
}

/// The 64-bit word `i` of a bitmap over a row's columns. The bit of column `c` is set if `count` adjacent available
/// seats start at column `c + offset`.
fn starts_at(row: Row<'_>, i: usize, count: usize, offset: usize) -> u64 {
    (0..count).fold(u64::MAX, |starts, by| starts & row.shifted(i, (by + offset) as i32))
}

/// The best candidates so far in a search for the seats nearest to a party's first seat (the anchor), nearest first.
struct NearestSeats {
    wanted: usize,
    count: usize,
    /// The candidate seats found so far, each as its distance from the party's first seat and its seat number.
    found: [(usize, usize); SEATS_PER_LEG_MAX],
}

impl NearestSeats {
    fn offer(&mut self, distance: usize, seat: usize) {
        let found = &self.found[..self.count];
        if found.iter().any(|(_, known)| *known == seat) {
            return;
        }
        let at = found.partition_point(|(known, _)| *known <= distance);
        if at == self.wanted {
            return;
        }
        self.count = (self.count + 1).min(self.wanted);
        self.found.copy_within(at..self.count - 1, at + 1);
        self.found[at] = (distance, seat);
    }

    /// Whether the search can stop at `distance`: enough seats have been found, and none of them is further away than
    /// `distance`.
    fn is_complete_at(&self, distance: usize) -> bool {
        self.count == self.wanted && self.found[self.count - 1].0 <= distance
    }

    /// A lower bound of the sum of the party's distances from its first seat, given that all seats not yet examined are
    /// at least `distance` away.
    fn sum_at_least(&self, distance: usize) -> usize {
        let seen = self.found[..self.count].iter().map(|(known, _)| (*known).min(distance));
        seen.sum::<usize>() + (self.wanted - self.count) * distance
    }

    fn sum(&self) -> usize {
        self.found[..self.count].iter().map(|(distance, _)| distance).sum()
    }
}
