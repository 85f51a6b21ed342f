//! A section: its seats, their number by status, and a revision that grows with each change, so that clients
//! can cache a seat map.
//!
//! Invariant: available + held + pinned + sold + blocked = capacity. [`Section::transition`] is the only place that
//! changes seats and counts on behalf of a leg, and [`Section::settle`] the only one that decides what is for sale.

use probes::planted;

use super::cells::Cells;
use super::rows::FreeRows;
use super::seat::{LegNo, Seat, SeatStatus};
use super::view::{ImageMismatch, SectionImage};
use crate::Money;
use crate::digest::Digest;
use crate::events::{Grid, Layout, SectionPlan, share_of};
use crate::ids::*;
use crate::outcome::{LegSeats, Rejection};
use crate::seat_list::SeatList;

/// Number of seats by status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub available: u32,
    pub held: u32,
    pub pinned: u32,
    pub sold: u32,
    pub blocked: u32,
}

impl Counts {
    pub fn capacity(&self) -> u32 {
        self.available + self.held + self.pinned + self.sold + self.blocked
    }

    /// Number of seats that orders have: held, pinned or sold.
    pub fn taken(&self) -> u32 {
        self.held + self.pinned + self.sold
    }

    /// Number of a section's seats that can still be held before `percent` of its seats for sale are taken. Example:
    /// with 100 seats for sale, 30 taken and a limit of 50 %, the result is 20.
    pub fn available_below(&self, percent: u8) -> u32 {
        share_of(self.available + self.taken(), percent).saturating_sub(self.taken())
    }

    pub fn of(&self, status: SeatStatus) -> u32 {
        match status {
            SeatStatus::Available => self.available,
            SeatStatus::Blocked => self.blocked,
            SeatStatus::Held => self.held,
            SeatStatus::Pinned => self.pinned,
            SeatStatus::Sold => self.sold,
        }
    }

    pub(super) fn transition(&mut self, seats: u32, from: SeatStatus, to: SeatStatus) {
        *self.of_mut(from) -= seats;
        *self.of_mut(to) += seats;
        if to == SeatStatus::Available {
            planted!(FreedSeatCountsTwice => self.available += 1);
        }
    }

    pub(crate) fn add(&mut self, other: &Self) {
        self.available += other.available;
        self.held += other.held;
        self.pinned += other.pinned;
        self.sold += other.sold;
        self.blocked += other.blocked;
    }

    /// Updates these seat counts, which are the totals of several sections, after the counts of one section have
    /// changed from `before` to `after`.
    pub(super) fn replace(&mut self, before: &Self, after: &Self) {
        use SeatStatus::*;
        for status in [Available, Held, Pinned, Sold, Blocked] {
            let sum = self.of_mut(status);
            *sum = *sum - before.of(status) + after.of(status);
        }
    }

    fn of_mut(&mut self, status: SeatStatus) -> &mut u32 {
        match status {
            SeatStatus::Available => &mut self.available,
            SeatStatus::Blocked => &mut self.blocked,
            SeatStatus::Held => &mut self.held,
            SeatStatus::Pinned => &mut self.pinned,
            SeatStatus::Sold => &mut self.sold,
        }
    }
}

/// The distance between two adjacent rows, in half seat widths.
const ROW_DEPTH: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Numbered seats, row by row from the front.
    Seated {
        rows: u16,
        seats_per_row: u16,
    },
    Standing,
}

/// A section in the shard that owns it.
#[derive(Clone, Debug)]
pub struct Section {
    key: SectionKey,
    /// Index of the section's event in `SeatTable::events`.
    event_at: u32,
    price: Money,
    tier: u16,
    /// The numbered seats; `None` in a standing section.
    seated: Option<Seated>,
    /// The capacity of a standing section according to the event's plan. The number of taken places can exceed it if
    /// the organizer has lowered the capacity after those places were taken.
    places: u32,
    /// Number of the section's free places that cannot be sold, because a capacity pool that the section shares with
    /// other sections has too little room. These places are not included in `counts`.
    withheld: u32,
    counts: Counts,
    revision: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Seated {
    /// The section's seats, in the order of their cells in the grid. Cells without a seat have no entry.
    seats: Vec<Seat>,
    /// Maps a cell of the section's grid to the index of its seat in `seats`. It is `None` if every cell has a seat, so
    /// that no mapping is needed.
    cells: Option<Cells>,
    /// A bitmap of the section's grid that marks the available seats.
    pub(super) free: FreeRows,
    /// The seats that the event's plan excludes from the sale, sorted. If an order has one of these seats, the seat
    /// gets the status blocked only when the order frees it.
    blocked: Vec<SeatNo>,
    /// See [`Grid::imported`].
    imported: Vec<SeatNo>,
    /// A bitmap of the section's accessible seats, whether they are available or taken. `None` if the section has no
    /// accessible seats.
    pub(super) accessible: Option<FreeRows>,
    /// The row whose middle has the best seats; see [`Grid::best_row`].
    best_row: u16,
    /// The distance from this section's best seats to the best seats of the frontmost section with the same price, in
    /// half seat widths. It is used to rank seats of different sections against each other; see [`Grid::behind`].
    behind: u16,
}

impl Seated {
    fn new(grid: &Grid) -> Self {
        let cells = Cells::new(grid);
        let empty = FreeRows::new(grid.rows, grid.seats_per_row);
        let mut seated = Self {
            seats: vec![Seat::AVAILABLE; grid.cells() as usize - grid.absent.len()],
            cells,
            free: empty.clone(),
            blocked: grid.blocked.clone(),
            imported: grid.imported.clone(),
            accessible: None,
            best_row: grid.best_row,
            behind: grid.behind,
        };
        for seat in &grid.blocked {
            if let Some(slot) = seated.seat_mut(*seat) {
                *slot = Seat::BLOCKED;
            }
        }
        let mut free = empty.clone();
        let cells = (0..grid.cells() as u16).map(SeatNo);
        let is_free = |cell: &SeatNo| seated.seat(*cell) == Some(Seat::AVAILABLE);
        free.set(cells.filter(is_free), true);
        seated.free = free;
        if !grid.accessible.is_empty() {
            let mut marked = empty;
            let known = grid.accessible.iter().filter(|seat| grid.has_seat(**seat));
            marked.set(known.copied(), true);
            seated.accessible = Some(marked);
        }
        seated
    }

    /// Each row's index with its distance from the best seats, in half seat widths, nearest row first. Of two rows at
    /// the same distance, the one nearer to the stage comes first.
    #[inline]
    pub(super) fn rows_from_best(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let (best, rows) = (usize::from(self.best_row), self.free.rows());
        let behind = usize::from(self.behind);
        // So many rows on each side take turns; the others are all on one side.
        let paired = best.min(rows.saturating_sub(best + 1));
        (0..rows).map(move |turn| {
            let (away, is_before) = if turn <= 2 * paired {
                (turn.div_ceil(2), turn % 2 == 1)
            } else {
                (turn - paired, best > paired)
            };
            let row = if is_before { best - away } else { best + away };
            (row, away * ROW_DEPTH + behind)
        })
    }

    /// Converts a cell of the section's grid into the index of its seat in `seats`; `None` if the cell has no seat. The
    /// cell is not checked against the size of the grid, so the index can be out of bounds.
    #[inline]
    fn place(&self, cell: SeatNo) -> Option<usize> {
        match &self.cells {
            None => Some(cell.0.into()),
            Some(cells) => cells.seat(cell),
        }
    }

    #[inline]
    fn seat(&self, cell: SeatNo) -> Option<Seat> {
        self.seats.get(self.place(cell)?).copied()
    }

    #[inline]
    fn seat_mut(&mut self, cell: SeatNo) -> Option<&mut Seat> {
        let place = self.place(cell)?;
        self.seats.get_mut(place)
    }
}

impl Section {
    /// Frees the memory of the seats of a removed event's section.
    pub(super) fn clear(&mut self) {
        self.seated = None;
        self.places = 0;
        self.counts = Counts::default();
    }

    pub(super) fn new(key: SectionKey, event_at: u32, plan: &SectionPlan) -> Self {
        let seated = match &plan.layout {
            Layout::Seated(grid) => Some(Seated::new(grid)),
            Layout::Standing { .. } => None,
        };
        let available = seated.as_ref().map_or(plan.layout.capacity(), |seated| {
            seated.seats.iter().filter(|seat| **seat == Seat::AVAILABLE).count() as u32
        });
        let counts = Counts {
            available,
            blocked: plan.layout.capacity() - available,
            ..Counts::default()
        };
        Self {
            key,
            event_at,
            price: plan.price,
            tier: plan.tier,
            places: match &plan.layout {
                Layout::Standing { capacity } => *capacity,
                Layout::Seated(_) => 0,
            },
            withheld: 0,
            seated,
            counts,
            revision: 0,
        }
    }

    pub fn key(&self) -> SectionKey {
        self.key
    }

    /// Price per seat.
    pub fn price(&self) -> Money {
        self.price
    }

    /// Price zone, for filters; smaller is better.
    pub fn tier(&self) -> u16 {
        self.tier
    }

    pub fn shape(&self) -> Shape {
        self.seated.as_ref().map_or(Shape::Standing, |seated| Shape::Seated {
            rows: seated.free.rows() as u16,
            seats_per_row: seated.free.seats_per_row() as u16,
        })
    }

    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// The section's revision, which grows with each change of any seat.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        let Self {
            key,
            counts,
            revision,
            // These follow from the event's plan and its legs.
            event_at: _,
            price: _,
            tier: _,
            seated: _,
            places: _,
            withheld: _,
        } = self;
        digest.put_section(*key);
        digest.put_u64(*revision);
        digest.put_u32(counts.blocked);
    }

    /// Status of a numbered seat; `None` if there is no such seat.
    pub fn state_of(&self, seat: SeatNo) -> Option<SeatStatus> {
        self.seat(seat).map(Seat::status)
    }

    /// Status of the seat in each cell, in order, and `None` for cells without one; empty for a standing section.
    pub fn states(&self) -> impl Iterator<Item = Option<SeatStatus>> + '_ {
        self.seated.iter().flat_map(|seated| {
            let cells = (seated.free.rows() * seated.free.seats_per_row()) as u16;
            (0..cells).map(|cell| seated.seat(SeatNo(cell)).map(Seat::status))
        })
    }

    /// Checks that exactly these seats can be held.
    pub(super) fn check_seats(&self, wanted: &SeatList) -> Result<(), Rejection> {
        let section = self.key.section;
        let wanted = wanted.as_slice();
        if wanted.is_empty() || (1..wanted.len()).any(|i| wanted[..i].contains(&wanted[i])) {
            return Err(Rejection::OrderInvalid);
        }
        if let Some(seat) = wanted.iter().find(|seat| self.seat(**seat).is_none()) {
            return Err(Rejection::SeatUnknown { section, seat: *seat });
        }
        match wanted
            .iter()
            .find(|seat| self.seat(**seat) != Some(Seat::AVAILABLE))
            .filter(|_| !planted!(HoldTakesHeldSeat))
        {
            Some(seat) => Err(Rejection::SeatNotAvailable { section, seat: *seat }),
            None => Ok(()),
        }
    }

    /// Moves seats from one status to another on behalf of `leg`.
    pub(super) fn transition(&mut self, seats: &LegSeats, leg: LegNo, from: SeatStatus, to: SeatStatus) {
        let to = match (from, to) {
            // The sale made them available already.
            (SeatStatus::Sold, _) if planted!(SoldSeatOnSale) => return,
            (_, SeatStatus::Sold) if planted!(SoldSeatOnSale) => SeatStatus::Available,
            _ => to,
        };
        match (seats, &mut self.seated) {
            (LegSeats::Numbered(seats), Some(seated)) => {
                for seat in seats.as_slice() {
                    let slot = seated.seat_mut(*seat);
                    slot.expect("a leg has only seats that exist").transition(from, to, leg);
                }
                if from == SeatStatus::Available || to == SeatStatus::Available {
                    let seats = seats.as_slice().iter().copied();
                    seated.free.set(seats, to == SeatStatus::Available);
                }
            }
            (LegSeats::Standing(_), None) => assert!(from.may_become(to), "{from:?} to {to:?}"),
            _ => panic!("a section has either numbered seats or standing places"),
        }
        self.counts.transition(u32::from(seats.count()), from, to);
        self.revision += 1;
    }

    /// Whether the plan has taken a seat out of the sale.
    pub(super) fn is_blocked(&self, seat: SeatNo) -> bool {
        let seated = self.seated.as_ref();
        seated.is_some_and(|seated| seated.blocked.binary_search(&seat).is_ok())
    }

    pub(super) fn is_imported(&self, seat: SeatNo) -> bool {
        let seated = self.seated.as_ref();
        seated.is_some_and(|seated| seated.imported.binary_search(&seat).is_ok())
    }

    /// Whether seats that are freed in this section may have to be withdrawn from the sale. In a seated section, this
    /// is the case if the plan blocks any seat. In a standing section, it is the case if the section counts more places
    /// than its planned capacity.
    pub(super) fn keeps_back(&self) -> bool {
        match &self.seated {
            Some(seated) => !seated.blocked.is_empty(),
            None => self.counts.capacity() > self.places,
        }
    }

    /// Updates the section from a corrected plan: its price, and its blocked seats or its standing capacity.
    pub(super) fn correct(&mut self, plan: &SectionPlan) {
        self.price = plan.price;
        match (&plan.layout, &mut self.seated) {
            (Layout::Seated(grid), Some(seated)) => {
                let mut changed = std::mem::replace(&mut seated.blocked, grid.blocked.clone());
                changed.extend(&grid.blocked);
                seated.imported.clone_from(&grid.imported);
                self.settle_seats(&changed);
            }
            (Layout::Standing { capacity }, None) => {
                self.places = *capacity;
                self.settle_places();
            }
            _ => {}
        }
        self.revision += 1;
    }

    /// Makes each of the given seats available or blocked, depending on whether the event's plan offers it for sale.
    /// Seats that belong to an order are not changed.
    pub(super) fn settle(&mut self, seats: &LegSeats) {
        match seats {
            LegSeats::Numbered(seats) => self.settle_seats(seats.as_slice()),
            LegSeats::Standing(_) => self.settle_places(),
        }
    }

    fn settle_seats(&mut self, seats: &[SeatNo]) {
        let Some(seated) = &self.seated else { return };
        let blocked = |seat: &SeatNo| (*seat, seated.blocked.binary_search(seat).is_ok());
        let planned: Vec<(SeatNo, bool)> = seats.iter().map(blocked).collect();
        for (seat, is_blocked) in planned {
            self.offer(seat, !is_blocked);
        }
    }

    /// Makes a free seat available if `is_for_sale`, and otherwise blocks it. A seat that an order has is not changed.
    pub(super) fn offer(&mut self, seat: SeatNo, is_for_sale: bool) {
        let (from, to, free) = if is_for_sale {
            (Seat::BLOCKED, Seat::AVAILABLE, SeatStatus::Available)
        } else {
            (Seat::AVAILABLE, Seat::BLOCKED, SeatStatus::Blocked)
        };
        if let Some(seated) = &mut self.seated
            && let Some(slot) = seated.seat_mut(seat).filter(|slot| **slot == from)
        {
            *slot = to;
            seated.free.set([seat], is_for_sale);
            self.counts.transition(1, from.status(), free);
        }
    }

    /// Makes `seats` available, so that a leg can take them although they are not for sale. Numbered seats are
    /// unblocked. In a standing section, the number of available places is raised to the requested number.
    pub(super) fn make_room(&mut self, seats: &LegSeats) {
        match (seats, &self.seated) {
            (LegSeats::Numbered(seats), Some(seated)) if !seated.blocked.is_empty() => {
                for seat in seats.as_slice() {
                    self.offer(*seat, true);
                }
            }
            (LegSeats::Standing(count), None) => {
                let lacking = u32::from(*count).saturating_sub(self.counts.available);
                self.counts.available += lacking;
                self.withheld = self.withheld.saturating_sub(lacking);
            }
            _ => {}
        }
    }

    /// Recalculates a standing section's available places as its capacity minus its taken places. If more places are
    /// taken than the capacity allows, the orders keep them, and no places are available.
    fn settle_places(&mut self) {
        self.counts.available = self.places.saturating_sub(self.counts.taken());
        self.withheld = 0;
    }

    /// Number of the section's places that no order holds or has bought. It includes places that cannot be sold now
    /// because a capacity pool, which the section shares with other sections, has too little room.
    pub(crate) fn own_places_left(&self) -> u32 {
        self.counts.available + self.withheld
    }

    /// Caps the section's available places at `left`, the number of places that its capacity pools still allow.
    ///
    /// The caller sets `is_settled` at the end of a command. In that case, the available places are recalculated before
    /// the cap is applied, as the section's capacity minus its taken places.
    pub(super) fn limit(&mut self, left: u32, is_settled: bool) {
        let before = self.counts.available;
        if is_settled {
            self.settle_places();
        }
        let own = self.own_places_left();
        self.counts.available = own.min(left);
        self.withheld = own - self.counts.available;
        self.revision += u64::from(self.counts.available != before);
    }

    pub(super) fn event_at(&self) -> usize {
        self.event_at as usize
    }

    pub(super) fn seated(&self) -> Option<&Seated> {
        self.seated.as_ref()
    }

    #[inline]
    pub(super) fn seat(&self, seat: SeatNo) -> Option<Seat> {
        self.seated.as_ref()?.seat(seat)
    }

    /// Copies the seat statuses from `image`, which must describe a section with the same plan. The copied statuses do
    /// not record which leg has a seat.
    pub(super) fn copy_from(&mut self, image: &SectionImage) -> Result<(), ImageMismatch> {
        let has_seat = self.states().map(|state| state.is_some());
        if !has_seat.eq(image.states.iter().map(Option::is_some)) {
            return Err(ImageMismatch);
        }
        if let Some(seated) = &mut self.seated {
            for (cell, status) in image.states.iter().enumerate() {
                let cell = SeatNo(cell as u16);
                if let Some((slot, status)) = seated.seat_mut(cell).zip(*status)
                    && slot.status() != status
                {
                    *slot = Seat::of(status, LegNo(0));
                    seated.free.set([cell], status == SeatStatus::Available);
                }
            }
        }
        (self.counts, self.revision) = (image.counts, image.revision);
        Ok(())
    }

    pub(super) fn restore_revision(&mut self, revision: u64) {
        self.revision = revision;
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.seated.as_ref().map_or(0, |seated| {
            seated.seats.capacity() * size_of::<Seat>()
                + seated.cells.as_ref().map_or(0, Cells::heap_bytes)
                + seated.free.heap_bytes()
                + (seated.blocked.capacity() + seated.imported.capacity()) * size_of::<SeatNo>()
                + seated.accessible.as_ref().map_or(0, FreeRows::heap_bytes)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_follow_by_their_distance_from_the_best_one_and_the_front_one_first() {
        for (rows, best_row) in (1..9).flat_map(|rows| (0..rows).map(move |best| (rows, best))) {
            let seated = Seated::new(&Grid {
                rows,
                seats_per_row: 1,
                best_row,
                behind: 3,
                ..Grid::default()
            });
            let distance = |row: usize| row.abs_diff(best_row.into()) * ROW_DEPTH + 3;
            let mut expected: Vec<_> = (0..rows.into()).map(|row| (row, distance(row))).collect();
            expected.sort_by_key(|(_, distance)| *distance);
            assert_eq!(seated.rows_from_best().collect::<Vec<_>>(), expected);
        }
    }
}
