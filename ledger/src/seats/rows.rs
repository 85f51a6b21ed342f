//! A bitmap of a section's free seats, row by row, with a count for each row.
//!
//! The search for the best available seats needs runs of free seats. With a bitmap, that takes a few shifts
//! for 64 seats, and a row is skipped if its free seats are too few or too far to the side. The bitmap is derived
//! from the seats and can be rebuilt from them.

use crate::ids::SeatNo;

/// The largest party size for which each row caches the position of its best adjacent seats. Most people buy one or two
/// seats.
const KNOWN_BLOCKS: usize = 2;
/// The maximum length of a row's seat bitmap, in 64-bit words, up to which the row caches the position of its best
/// adjacent seats. In a longer row, updating that cache after each change of a seat would be too slow.
const KNOWN_WORDS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FreeRows {
    seats_per_row: usize,
    words_per_row: usize,
    words: Vec<u64>,
    counts: Vec<u16>,
    /// A cache for the search for the best seats. For each row, it has two distances from the row's center: to the
    /// nearest available seat, and to the nearest pair of available seats. Only seats that can be taken without leaving
    /// a single seat empty count. See [`Self::least_aside`].
    asides: Vec<[u16; KNOWN_BLOCKS]>,
}

impl FreeRows {
    /// The bitmap of a section in which no seat is free yet.
    pub(super) fn new(rows: u16, seats_per_row: u16) -> Self {
        let words_per_row = usize::from(seats_per_row).div_ceil(64);
        Self {
            seats_per_row: usize::from(seats_per_row),
            words_per_row,
            words: vec![0; usize::from(rows) * words_per_row],
            counts: vec![0; usize::from(rows)],
            asides: if words_per_row <= KNOWN_WORDS_MAX {
                vec![[u16::MAX; KNOWN_BLOCKS]; usize::from(rows)]
            } else {
                Vec::new()
            },
        }
    }

    pub(super) fn rows(&self) -> usize {
        self.counts.len()
    }

    pub(super) fn seats_per_row(&self) -> usize {
        self.seats_per_row
    }

    /// Number of free seats in a row.
    #[inline]
    pub(super) fn count(&self, row: usize) -> usize {
        usize::from(self.counts[row])
    }

    /// The cached distance from the center of `row` to the nearest block of `count` adjacent available seats, in half
    /// seat widths. Blocks that would leave a single empty seat beside them are ignored. Returns 0 if no distance is
    /// cached for this row and count.
    #[inline]
    pub(super) fn least_aside(&self, row: usize, count: usize) -> usize {
        let known = self.asides.get(row).and_then(|row| row.get(count - 1));
        known.map_or(0, |aside| usize::from(*aside))
    }

    /// Computes the distance, in half seat widths, from a row's center to the nearest `COUNT` adjacent available seats
    /// that leave no single seat empty. `u16::MAX` if the row has no such seats.
    fn find_aside<const COUNT: usize>(&self, row: usize) -> u16 {
        let (row, middle) = (self.row(row), self.seats_per_row.saturating_sub(COUNT));
        let nearest = nearest_bit(row.len(), middle, |i| row.blocks(i, COUNT, false));
        nearest.map_or(u16::MAX, |start| (2 * start).abs_diff(middle) as u16)
    }

    /// Marks seats as free or as taken. Pass the seats grouped by row, so that each row's cached distances are
    /// recomputed only once.
    pub(super) fn set(&mut self, seats: impl IntoIterator<Item = SeatNo>, free: bool) {
        let width = self.seats_per_row as u16;
        let mut places = seats.into_iter().map(|seat| (seat.0 / width, seat.0 % width));
        let mut next = places.next();
        while let Some((row, column)) = next {
            next = places.next();
            let is_last_of_row = next.is_none_or(|(next_row, _)| next_row != row);
            let (row, column) = (usize::from(row), usize::from(column));
            let word = &mut self.words[row * self.words_per_row + column / 64];
            let bit = 1 << (column % 64);
            if (*word & bit != 0) != free {
                *word ^= bit;
                if free {
                    self.counts[row] += 1;
                } else {
                    self.counts[row] -= 1;
                }
            }
            if is_last_of_row && row < self.asides.len() {
                self.asides[row] = [self.find_aside::<1>(row), self.find_aside::<2>(row)];
            }
        }
    }

    #[inline]
    pub(super) fn row(&self, row: usize) -> Row<'_> {
        let from = row * self.words_per_row;
        Row {
            words: &self.words[from..from + self.words_per_row],
            hidden: &[],
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.words.capacity() * 8 + (self.counts.capacity() + self.asides.capacity() * KNOWN_BLOCKS) * 2
    }
}

/// One row of a seat bitmap, with one bit for each seat. Seats whose bit is set in `hidden` are treated as unset, so
/// that the seat search skips them.
#[derive(Clone, Copy)]
pub(super) struct Row<'a> {
    words: &'a [u64],
    hidden: &'a [u64],
}

impl<'a> Row<'a> {
    /// Returns this row of the seat bitmap with the seats that are set in `other` hidden from the seat search.
    #[inline]
    pub(super) fn without(self, other: Row<'a>) -> Self {
        Self {
            words: self.words,
            hidden: other.words,
        }
    }

    /// The length of this row's seat bitmap, in 64-bit words.
    #[inline]
    pub(super) fn len(self) -> usize {
        self.words.len()
    }

    /// The 64-bit word `i` of the row's bitmap. Seats outside the row count as taken.
    #[inline]
    pub(super) fn word(self, i: isize) -> u64 {
        let Ok(i) = usize::try_from(i) else { return 0 };
        self.words
            .get(i)
            .map_or(0, |word| word & !self.hidden.get(i).copied().unwrap_or(0))
    }

    /// Returns the 64-bit word `i` of the row's bitmap after shifting the bitmap by `by` seats. In the shifted bitmap,
    /// bit `c` stands for seat `c + by`. `by` must be between -63 and 63.
    pub(super) fn shifted(self, i: usize, by: i32) -> u64 {
        let i = i as isize;
        match by {
            0 => self.word(i),
            1.. => (self.word(i) >> by) | (self.word(i + 1) << (64 - by)),
            _ => (self.word(i) << -by) | (self.word(i - 1) >> (64 + by)),
        }
    }

    pub(super) fn has(self, column: usize) -> bool {
        self.word((column / 64) as isize) >> (column % 64) & 1 == 1
    }

    /// Whether the two rows have a seat in common.
    pub(super) fn intersects(self, other: Row<'_>) -> bool {
        (0..self.len() as isize).any(|i| self.word(i) & other.word(i) != 0)
    }

    /// The 64-bit word `i` of a bitmap of the columns at which `count` adjacent free seats start. Unless
    /// `allow_orphans` is set, blocks that would leave a single free seat beside them are excluded.
    #[inline(always)]
    pub(super) fn blocks(self, i: usize, count: usize, allow_orphans: bool) -> u64 {
        let starts = self.starts(i, count);
        if starts == 0 || allow_orphans {
            starts
        } else {
            starts & !self.orphaning(i, count)
        }
    }

    /// Finds the columns of a row at which `count` adjacent free seats start. The result is a bitmap of 64 columns, in
    /// which bit 0 stands for column `64 * i`.
    #[inline]
    pub(super) fn starts(self, i: usize, count: usize) -> u64 {
        // Two runs that overlap or touch make a longer one.
        let (mut runs, mut length) = (self.around(i) >> 2, 1);
        while length < count && runs != 0 {
            let more = length.min(count - length);
            runs &= runs >> more;
            length += more;
        }
        runs as u64
    }

    /// Finds where a party of `count` adjacent seats would leave an orphan seat, which is a single available seat
    /// directly to its left or right. The result has one bit for each of the 64 columns from column `64 * i` on. A bit
    /// is set if a party that starts at that column would leave an orphan seat.
    #[inline]
    fn orphaning(self, i: usize, count: usize) -> u64 {
        let around = self.around(i);
        let after = around >> (2 + count);
        ((around >> 1) & !around | after & !(after >> 1)) as u64
    }

    /// A 128-bit window of the row's bitmap: the 64 seats of word `i`, the 2 seats before them and the 62 after them.
    /// Bit `c + 2` stands for seat `c` of that word.
    #[inline]
    fn around(self, i: usize) -> u128 {
        let word = |by: isize| u128::from(self.word(i as isize + by));
        word(-1) >> 62 | word(0) << 2 | word(1) << 66
    }

    /// Columns of the free seats, from the left.
    pub(super) fn columns(self) -> impl Iterator<Item = usize> + 'a {
        (0..self.len()).flat_map(move |i| {
            let mut word = self.word(i as isize);
            std::iter::from_fn(move || {
                let bit = word.trailing_zeros() as usize;
                (word != 0).then(|| {
                    word &= word - 1;
                    i * 64 + bit
                })
            })
        })
    }
}

/// Finds the set bit that is nearest to the position `twice / 2` in a bitmap of 64-bit words. If two bits are equally
/// near, the lower bit is chosen. The position is passed doubled, because the middle of a row may lie between two
/// seats.
#[inline]
pub(super) fn nearest_bit(words: usize, twice: usize, word: impl Fn(usize) -> u64) -> Option<usize> {
    let below_from = twice / 2;
    // Both searches begin with this word, and most rows have no other.
    let (middle, in_middle) = (below_from / 64, word(below_from / 64));
    let word = |i: usize| if i == middle { in_middle } else { word(i) };
    let below = find_down(words, below_from, &word);
    let above = find_up(words, below_from + 1, &word);
    match (below, above) {
        (Some(low), Some(high)) => Some(if twice - 2 * low <= 2 * high - twice { low } else { high }),
        (low, high) => low.or(high),
    }
}

#[inline]
fn find_down(words: usize, from: usize, word: &impl Fn(usize) -> u64) -> Option<usize> {
    let first = (from / 64).min(words.checked_sub(1)?);
    (0..=first).rev().find_map(|i| {
        let mask = if i == from / 64 {
            u64::MAX >> (63 - from % 64)
        } else {
            u64::MAX
        };
        let bits = word(i) & mask;
        (bits != 0).then(|| i * 64 + 63 - bits.leading_zeros() as usize)
    })
}

#[inline]
fn find_up(words: usize, from: usize, word: &impl Fn(usize) -> u64) -> Option<usize> {
    (from / 64..words).find_map(|i| {
        let mask = if i == from / 64 {
            u64::MAX << (from % 64)
        } else {
            u64::MAX
        };
        let bits = word(i) & mask;
        (bits != 0).then(|| i * 64 + bits.trailing_zeros() as usize)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Goal: shifts across words are right. Method: random rows of 1 to 200 seats, compared with a plain
    /// list.
    #[test]
    fn the_bitmap_agrees_with_a_plain_list_of_seats() {
        let mut random = 3u64;
        let mut next = move || {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (random >> 33) as usize
        };
        for _ in 0..400 {
            let width = 1 + next() % 200;
            let mut rows = FreeRows::new(1, width as u16);
            let free: Vec<bool> = (0..width).map(|_| next() % 4 > 0).collect();
            let seats = (0..width as u16).map(SeatNo);
            rows.set(seats.clone(), true);
            for seat in seats.clone() {
                rows.set([seat], free[usize::from(seat.0)]);
            }
            let at = |c: isize| usize::try_from(c).is_ok_and(|c| free.get(c) == Some(&true));
            let row = rows.row(0);
            assert_eq!(rows.count(0), free.iter().filter(|f| **f).count());
            assert!(row.columns().eq((0..width).filter(|c| free[*c])));
            let count = 1 + next() % 16;
            for c in 0..width {
                let bit = |word: u64| word >> (c % 64) & 1 == 1;
                let s = c as isize;
                let run = (0..count as isize).all(|j| at(s + j));
                assert_eq!(bit(row.starts(c / 64, count)), run);
                let end = s + count as isize;
                let orphan = at(s - 1) && !at(s - 2) || at(end) && !at(end + 1);
                assert_eq!(bit(row.orphaning(c / 64, count)), orphan);
            }
            for size in 1..=KNOWN_BLOCKS as isize {
                let is_block = |s: &isize| (0..size).all(|j| at(s + j));
                let orphans = |s: isize| at(s - 1) && !at(s - 2) || at(s + size) && !at(s + size + 1);
                let blocks = (0..width as isize).filter(|s| is_block(s) && !orphans(*s));
                let nearest = blocks.map(|s| (2 * s + size).abs_diff(width as isize)).min();
                let expected = nearest.unwrap_or(u16::MAX.into());
                assert_eq!(rows.least_aside(0, size as usize), expected);
            }
            let mut rebuilt = FreeRows::new(1, width as u16);
            rebuilt.set(seats.filter(|seat| free[usize::from(seat.0)]), true);
            assert_eq!(rebuilt, rows);
            let twice = next() % (2 * width + 3);
            let nearest = nearest_bit(row.len(), twice, |i| row.word(i as isize));
            let expected = (0..width).filter(|c| free[*c]).min_by_key(|c| (2 * c).abs_diff(twice));
            assert_eq!(nearest, expected);
        }
    }

    #[test]
    fn seats_of_several_rows_change_together_as_they_do_one_by_one() {
        let mut together = FreeRows::new(3, 10);
        together.set((0..30).map(SeatNo), true);
        let mut one_by_one = together.clone();
        let taken = [4, 5, 24, 3, 15, 15].map(SeatNo);
        together.set(taken, false);
        for seat in taken {
            one_by_one.set([seat], false);
        }
        assert_eq!(together, one_by_one);
        assert_eq!([0, 1, 2].map(|row| together.count(row)), [7, 9, 9]);
    }
}
