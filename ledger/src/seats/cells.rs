//! Map of the cells of a section's grid that have a seat.
//!
//! A seat takes four bytes, and in a section with curved rows a third of the cells can be without one. So such a
//! section stores its seats without gaps, and this index finds the seat of a cell. It takes a bit and a half for each
//! cell.

use crate::events::Grid;
use crate::ids::SeatNo;

#[derive(Clone, Debug)]
pub(super) struct Cells {
    /// A bitmap with one bit for each cell of the section's grid. A bit is set if its cell has a seat.
    words: Vec<u64>,
    /// For each 64-bit word of the bitmap `words`, the number of seats in all earlier words.
    before: Vec<u16>,
}

impl Cells {
    /// Builds the map of a grid's cells; `None` if every cell has a seat, so that no map is needed.
    pub(super) fn new(grid: &Grid) -> Option<Self> {
        if grid.absent.is_empty() {
            return None;
        }
        let cells = grid.cells() as usize;
        let mut words = vec![u64::MAX; cells.div_ceil(64)];
        if let Some(last) = words.last_mut().filter(|_| !cells.is_multiple_of(64)) {
            *last = (1 << (cells % 64)) - 1;
        }
        for cell in grid.absent.iter().map(|cell| usize::from(cell.0)) {
            words[cell / 64] &= !(1 << (cell % 64));
        }
        let mut seats = 0;
        let before = words.iter().map(|word| {
            let before = seats;
            seats += word.count_ones() as u16;
            before
        });
        let before = before.collect();
        Some(Self { words, before })
    }

    /// Converts a cell of a section's grid into an index in the section's list of seats. That list omits the cells
    /// without a seat, and for these the result is `None`.
    pub(super) fn seat(&self, cell: SeatNo) -> Option<usize> {
        let (word, bit) = (usize::from(cell.0) / 64, cell.0 % 64);
        let bits = *self.words.get(word)?;
        let smaller = bits & ((1 << bit) - 1);
        let exists = bits >> bit & 1 == 1;
        exists.then(|| usize::from(self.before[word]) + smaller.count_ones() as usize)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.words.capacity() * 8 + self.before.capacity() * 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks that a grid's seats get consecutive indexes, which skip the cells without a seat. For random grids, each
    /// seat's index must equal the number of seats before it.
    #[test]
    fn each_seat_has_the_place_that_counting_gives_it() {
        let mut random = 5u64;
        let mut next = move |below: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (random >> 33) % below
        };
        for _ in 0..200 {
            let (rows, seats_per_row) = (1 + next(9) as u16, 1 + next(70) as u16);
            let cells = rows * seats_per_row;
            let absent: Vec<SeatNo> = (0..cells).filter(|_| next(4) == 0).map(SeatNo).collect();
            let grid = Grid {
                rows,
                seats_per_row,
                absent,
                ..Grid::default()
            };
            let Some(index) = Cells::new(&grid) else {
                assert!(grid.absent.is_empty());
                continue;
            };
            let mut seats = 0;
            for cell in (0..cells).map(SeatNo) {
                let expected = grid.has_seat(cell).then_some(seats);
                assert_eq!(index.seat(cell), expected, "{cell:?} of {grid:?}");
                seats += usize::from(expected.is_some());
            }
            assert_eq!(index.seat(SeatNo(cells + 64)), None);
        }
    }
}
