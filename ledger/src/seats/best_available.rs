//! Best-available search: the best `count` adjacent seats are chosen while the log entry is applied, so that a race
//! between buyers cannot refuse one of them while suitable seats exist.
//!
//! The candidate sections are searched in the given order for:
//!
//! 1. a block in one row that leaves no orphan (a single free seat) beside it;
//! 2. any block in one row;
//! 3. the fallbacks of `scattered.rs`: adjacent rows, one row with a gap, any seats close together.
//!
//! Within a section, the block nearest to the middle of the best row wins, which is the front row unless the plan says
//! otherwise ([`Grid::best_row`](crate::events::Grid::best_row)). Of two equally near ones, the one in the row nearer
//! to the best one wins, then further to the front, then further left. Distances are measured in half seats, and a row
//! is as deep as two seats are wide.
//!
//! Candidates with the same price and tier are compared, so that nobody gets a back corner while the next section's
//! front is free. Below cluster version [`SECTIONS_COMPARED`](crate::version::SECTIONS_COMPARED), the first section
//! with a block wins.
//!
//! Accessible seats are kept for those who need them: a search without `accessible` takes them only if it
//! would find nothing otherwise. A search with `accessible` takes one of them and ordinary seats beside it
//! for companions, and more than one only if there is no other way.
//!
//! The search never refuses while one candidate section has `count` available seats (with `accessible`: and
//! one of them is accessible). For speed, rows are skipped by their number of free seats and, once a block is
//! found, by their depth and their block that is nearest to the middle; 64 seats of a row are examined
//! at a time.

use super::rows::{FreeRows, Row, nearest_bit};
use super::scattered;
use super::section::{Seated, Section};
use crate::Money;
use crate::ids::SeatNo;
use crate::limits::SEATS_PER_LEG_MAX;
use crate::outcome::{LegSeats, Rejection};
use crate::seat_list::SeatList;

/// The seats that a search may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SeatFilter {
    /// The search takes only seats that are not accessible seats for wheelchair users.
    Ordinary,
    All,
    /// The search takes any seats, of which exactly one must be accessible.
    OneAccessible,
    /// The search takes any seats, of which at least one must be accessible.
    SomeAccessible,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Found {
    /// Index in `SeatTable::sections` of the section in which the seats were found.
    pub(super) at: u32,
    pub(super) seats: LegSeats,
    /// Squared distance of the found seats from the best seats of the hall, measured in half seat widths; `usize::MAX`
    /// for seats that are not side by side.
    pub(super) distance: usize,
}

/// Finds the best `count` seats in the candidate sections. If `are_compared` is set, the best seats among all sections
/// of the same price and tier are chosen. Otherwise the first section that has enough adjacent seats is chosen.
pub(super) fn best<'a>(
    candidates: impl Iterator<Item = (u32, &'a Section)> + Clone,
    count: u8,
    accessible: bool,
    are_compared: bool,
) -> Result<Found, Rejection> {
    let count = usize::from(count);
    debug_assert!((1..=SEATS_PER_LEG_MAX).contains(&count));
    let filters: &[SeatFilter] = if accessible {
        &[SeatFilter::OneAccessible, SeatFilter::SomeAccessible]
    } else {
        &[SeatFilter::Ordinary, SeatFilter::All]
    };
    let fitting = candidates
        .clone()
        .filter(|(_, section)| left(section, accessible) >= count);
    for filter in filters {
        for allow_orphans in [false, true] {
            let search = BlockSearch {
                count,
                filter: *filter,
                allow_orphans,
            };
            if let Some(found) = search.best_section(fitting.clone(), are_compared) {
                return Ok(found);
            }
        }
        for (at, section) in fitting.clone() {
            if let Some(seats) = section
                .seated()
                .and_then(|seated| scattered::choose(seated, count, *filter))
            {
                return Ok(Found {
                    at,
                    seats: LegSeats::Numbered(seats),
                    distance: usize::MAX,
                });
            }
        }
    }
    let left = candidates
        .map(|(_, section)| left(section, accessible))
        .max()
        .unwrap_or(0);
    Err(Rejection::NotEnoughSeats { left: left as u32 })
}

/// Number of available seats in a section. If `accessible` is set and the section has no available
/// wheelchair-accessible seat, the result is 0.
fn left(section: &Section, accessible: bool) -> usize {
    let available = section.counts().available as usize;
    if !accessible {
        return available;
    }
    let any = section.seated().and_then(|seated| {
        let marked = seated.accessible.as_ref()?;
        (0..marked.rows()).find(|row| seated.free.row(*row).intersects(marked.row(*row)))
    });
    if any.is_some() { available } else { 0 }
}

/// The search for a block of adjacent seats.
#[derive(Clone, Copy)]
struct BlockSearch {
    count: usize,
    filter: SeatFilter,
    allow_orphans: bool,
}

impl BlockSearch {
    /// Finds adjacent seats in the first candidate section that has enough of them. If `are_compared` is set, the
    /// following sections of the same tier and price are searched too, and the seats nearest to the hall's best seats
    /// are chosen. `candidates` must be sorted with the best section first.
    fn best_section<'a>(
        self,
        candidates: impl Iterator<Item = (u32, &'a Section)>,
        are_compared: bool,
    ) -> Option<Found> {
        let mut best: Option<((u16, Money), Found)> = None;
        for (at, section) in candidates {
            let rank = (section.tier(), section.price());
            let to_beat = match &best {
                Some((best_rank, _)) if !are_compared || *best_rank != rank => break,
                Some((_, found)) => found.distance,
                None => usize::MAX,
            };
            if let Some((distance, seats)) = self.in_section(section, to_beat) {
                let found = Found { at, seats, distance };
                best = Some((rank, found));
            }
        }
        best.map(|(_, found)| found)
    }

    /// Finds the adjacent available seats that are nearest to the best position in one section. Returns their distance
    /// from that position, and the seats. Returns `None` if there are no such seats at a distance below `to_beat`.
    fn in_section(self, section: &Section, to_beat: usize) -> Option<(usize, LegSeats)> {
        let Some(seated) = section.seated() else {
            // Standing places are all alike, and none of them is accessible.
            let serves = matches!(self.filter, SeatFilter::Ordinary | SeatFilter::All);
            return (serves && to_beat > 0).then_some((0, LegSeats::Standing(self.count as u8)));
        };
        if self.filter == SeatFilter::All && seated.accessible.is_none() {
            return None; // Equal to the search with `Ordinary`, which came first.
        }
        let (distance, row, start) = self.in_rows(seated, to_beat)?;
        let first = row * seated.free.seats_per_row() + start;
        let seats = seat_list(first..first + self.count)?;
        Some((distance, LegSeats::Numbered(seats)))
    }

    /// Finds the block of adjacent available seats that is nearest to the middle of the section's best row. Returns the
    /// block's distance from that point, its row and its first column. Returns `None` if no block has a distance below
    /// `to_beat`.
    fn in_rows(self, seated: &Seated, mut to_beat: usize) -> Option<(usize, usize, usize)> {
        let free = &seated.free;
        // Twice the column at which a block of `count` is exactly in the middle.
        let middle = free.seats_per_row().checked_sub(self.count)?;
        let mut nearest = None;
        let is_usual = self.filter == SeatFilter::Ordinary && !self.allow_orphans;
        for (row, depth) in seated.rows_from_best() {
            let depth = depth.pow(2);
            if depth >= to_beat {
                break;
            }
            // Seats that are hidden from the search change what leaves an orphan.
            let marked = seated.accessible.as_ref();
            let is_too_far = is_usual
                && marked.is_none_or(|marked| marked.count(row) == 0)
                && depth + free.least_aside(row, self.count).pow(2) >= to_beat;
            if is_too_far || free.count(row) < self.count {
                continue;
            }
            let search = RowSearch::new(seated, row, self.filter);
            let word = |i: usize| search.starts(i, self.count, self.allow_orphans);
            if let Some(start) = nearest_bit(free.row(row).len(), middle, word) {
                let distance = depth + (2 * start).abs_diff(middle).pow(2);
                if distance < to_beat {
                    to_beat = distance;
                    nearest = Some((distance, row, start));
                }
            }
        }
        nearest
    }
}

/// The inputs of the search for a block of adjacent available seats within one row.
#[derive(Clone, Copy)]
struct RowSearch<'a> {
    eligible: Row<'a>,
    accessible: Option<Row<'a>>,
    filter: SeatFilter,
}

impl<'a> RowSearch<'a> {
    fn new(seated: &'a Seated, row: usize, filter: SeatFilter) -> Self {
        let accessible = seated.accessible.as_ref().map(|marked| marked.row(row));
        Self {
            eligible: eligible(&seated.free, accessible, row, filter),
            accessible,
            filter,
        }
    }

    /// The 64-bit word `i` of a bitmap of the columns at which a suitable block of `count` adjacent seats starts. A
    /// block is suitable if its seats are available and satisfy the search's filter for accessible seats.
    #[inline]
    fn starts(&self, i: usize, count: usize, allow_orphans: bool) -> u64 {
        let starts = self.eligible.blocks(i, count, allow_orphans);
        if starts == 0 || matches!(self.filter, SeatFilter::Ordinary | SeatFilter::All) {
            return starts;
        }
        let Some(accessible) = self.accessible else {
            return 0;
        };
        let (mut some, mut several) = (0, 0);
        for by in 0..count as i32 {
            let here = accessible.shifted(i, by);
            several |= some & here;
            some |= here;
        }
        match self.filter {
            SeatFilter::OneAccessible => starts & some & !several,
            _ => starts & some,
        }
    }
}

/// The free seats of a row that a search may take.
pub(super) fn eligible<'a>(free: &'a FreeRows, accessible: Option<Row<'a>>, row: usize, filter: SeatFilter) -> Row<'a> {
    match (filter, accessible) {
        (SeatFilter::Ordinary, Some(accessible)) => free.row(row).without(accessible),
        _ => free.row(row),
    }
}

/// Collects seat numbers into a `SeatList`. Returns `None` if there are more seats than one leg can hold.
pub(super) fn seat_list(seats: impl IntoIterator<Item = usize>) -> Option<SeatList> {
    let mut list = SeatList::default();
    seats
        .into_iter()
        .all(|seat| list.push(SeatNo(seat as u16)))
        .then_some(list)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::events::{Grid, Layout};
    use crate::examples;
    use crate::ids::*;

    /// A section from a picture, one word per row from the front: `.` free, `x` taken, `a` accessible and
    /// free, `A` accessible and taken.
    fn section(picture: &str) -> Section {
        section_with(picture, 0, 0, 1)
    }

    /// Builds a test section from `picture`, which has one word per row and one character per seat, as for the helper
    /// `section`. The other arguments set the section's best row, its distance behind the frontmost section, and its
    /// price.
    fn section_with(picture: &str, best_row: u16, behind: u16, price: u64) -> Section {
        let rows: Vec<&str> = picture.split_whitespace().collect();
        let marks: Vec<char> = rows.concat().chars().collect();
        let all = |wanted: &str| -> Vec<SeatNo> {
            let at = |at: &usize| wanted.contains(marks[*at]);
            (0..marks.len()).filter(at).map(|at| SeatNo(at as u16)).collect()
        };
        let layout = Layout::Seated(Grid {
            rows: rows.len() as u16,
            seats_per_row: rows[0].len() as u16,
            blocked: all("xA"),
            accessible: all("aA"),
            best_row,
            behind,
            ..Grid::default()
        });
        let key = SectionKey {
            event: EventId(1),
            section: SectionNo(0),
        };
        Section::new(key, 0, &examples::section(ShardId(1), layout, Money(price)))
    }

    fn seats(section: &Section, count: u8, accessible: bool) -> Vec<u16> {
        let candidates = std::iter::once((0, section));
        match best(candidates, count, accessible, true) {
            Ok(Found {
                seats: LegSeats::Numbered(seats),
                ..
            }) => seats.as_slice().iter().map(|seat| seat.0).collect(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_block_nearest_to_the_middle_of_the_front_row_wins() {
        assert_eq!(seats(&section(".......... .........."), 4, false), [3, 4, 5, 6]);
        // The corner of the front row is further away than the middle of the second row.
        assert_eq!(seats(&section("..xxxxxxxxxxxx .............."), 2, false), [20, 21]);
        // Two seats in a row of seven: of two equally near blocks, the left one.
        assert_eq!(seats(&section("......."), 2, false), [2, 3]);
    }

    #[test]
    fn the_middle_of_the_best_row_wins_then_the_rows_around_it() {
        let from_row = |row, picture| seats(&section_with(picture, row, 0, 1), 2, false);
        assert_eq!(from_row(2, "...... ...... ...... ......"), [14, 15]);
        assert_eq!(from_row(2, "...... ...... xxxxxx ......"), [8, 9]);
        assert_eq!(from_row(2, "...... xxxxxx xxxxxx ......"), [20, 21]);
        assert_eq!(from_row(2, "...... xxxxxx xxxxxx xxxxxx"), [2, 3]);
    }

    #[test]
    fn sections_with_the_same_price_are_compared_and_cheaper_ones_wait() {
        let chosen = |sections: &[&Section], are_compared| {
            let candidates = sections.iter().map(|section| (section.price().0 as u32, *section));
            let numbered = candidates.enumerate().map(|(at, (_, section))| (at as u32, section));
            best(numbered, 2, false, are_compared).expect("there are seats").at
        };
        let corner = section("xxxxxx xxxx..");
        let front = section("......");
        let cheaper = section_with("......", 0, 0, 2);
        assert_eq!(chosen(&[&corner, &front], true), 1);
        assert_eq!(chosen(&[&corner, &front], false), 0);
        assert_eq!(chosen(&[&corner, &cheaper], true), 0);
        // The front of a section far from the stage is no better than the third row of the nearest one.
        let third_row = section("...... ......");
        let far = section_with("......", 0, 12, 1);
        assert_eq!(chosen(&[&far, &third_row], true), 1);
        assert_eq!(chosen(&[&far, &corner], true), 1);
    }

    #[test]
    fn an_orphan_seat_is_left_only_if_there_is_no_other_way() {
        // Three seats in the middle of `.....` would leave an orphan on each side.
        assert_eq!(seats(&section("....."), 3, false), [0, 1, 2]);
        assert_eq!(seats(&section("x.....x x.....x"), 3, false), [1, 2, 3]);
        // The only block of the front row leaves an orphan, a block of the back row does not.
        assert_eq!(seats(&section("xx...xx xx..xxx"), 2, false), [9, 10]);
        assert_eq!(seats(&section("xx...xx"), 2, false), [2, 3]);
        // A single buyer takes the existing orphan instead of creating another.
        assert_eq!(seats(&section("..x."), 1, false), [3]);
        // Orphans are avoided across sections as well, because both sections were requested.
        let (first, second) = (section("..."), section("...."));
        let both = [(0, &first), (1, &second)];
        assert_eq!(best(both.into_iter(), 2, false, true).expect("there are seats").at, 1);
    }

    #[test]
    fn candidate_sections_are_searched_in_the_given_order_and_a_block_beats_scattered_seats() {
        let (full, split, whole) = (section("xxxx"), section(".x.x"), section("...."));
        let candidates = [(7, &full), (8, &split), (9, &whole)];
        assert_eq!(
            best(candidates.into_iter(), 2, false, true)
                .expect("there are seats")
                .at,
            9
        );
        let reversed = [(9, &whole), (8, &split), (7, &full)];
        assert_eq!(
            best(reversed.into_iter(), 1, false, false).expect("there are seats").at,
            9
        );
    }

    #[test]
    fn accessible_seats_are_kept_for_those_who_need_them() {
        assert_eq!(seats(&section("...aa... ........"), 2, false), [11, 12]);
        // Unless no other seats are left.
        assert_eq!(seats(&section("xxaaxx xxxxxx"), 2, false), [2, 3]);
        // One accessible seat and an ordinary one beside it, although `aa` is nearer to the middle.
        assert_eq!(seats(&section("..aa..xx"), 2, true), [3, 4]);
        assert_eq!(seats(&section("aax"), 2, true), [0, 1]);
        // There is no ordinary seat beside the accessible one, so the nearest ones are taken.
        assert_eq!(seats(&section("xax. x..."), 3, true), [1, 3, 5]);
        let none = section("....A");
        let refused = best(std::iter::once((0, &none)), 1, true, true);
        assert_eq!(refused, Err(Rejection::NotEnoughSeats { left: 0 }));
    }

    #[test]
    fn without_a_block_adjacent_rows_come_first_then_a_row_with_a_gap_then_any_near_seats() {
        assert_eq!(seats(&section("xx..x xx..x x.x.x"), 4, false), [2, 3, 7, 8]);
        assert_eq!(seats(&section("xx..x x...x"), 5, false), [2, 3, 6, 7, 8]);
        assert_eq!(seats(&section("..x..xxxx xxxxxxxxx"), 4, false), [0, 1, 3, 4]);
        assert_eq!(seats(&section(".xxxxxxx. xxxxxxxx. x.xxxxxxx"), 3, false), [0, 8, 17]);
        assert_eq!(
            seats(&section(".xxxxxx.xxxx. xxxxxxxxxxxxx xxxxxxxxxxxx."), 2, false),
            [12, 38]
        );
    }

    #[test]
    fn a_refusal_contains_the_largest_number_of_seats_left_in_one_candidate() {
        let (few, more) = (section("..x"), section("...x"));
        let candidates = [(0, &few), (1, &more)];
        let refused = best(candidates.into_iter(), 4, false, true);
        assert_eq!(refused, Err(Rejection::NotEnoughSeats { left: 3 }));
    }

    /// Goal: the bit operations choose what the rules in the module's header say, and never refuse while
    /// enough seats are left. Method: random sections, compared with a search that tries every block.
    #[test]
    fn it_agrees_with_trying_every_block_and_never_refuses_while_seats_are_left() {
        let mut random = 11u64;
        let mut next = move |below: usize| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (random >> 33) as usize % below
        };
        for _ in 0..3_000 {
            let widest = if next(4) == 0 { 150 } else { 14 };
            let (rows, width) = (1 + next(6), 1 + next(widest));
            let (fill, marked) = (1 + next(5), next(3));
            let mut mark = |_| match (next(5) < fill, marked > 0 && next(8) == 0) {
                (false, false) => '.',
                (false, true) => 'a',
                (true, false) => 'x',
                (true, true) => 'A',
            };
            let lines: Vec<String> = (0..rows).map(|_| (0..width).map(&mut mark).collect()).collect();
            let section = section(&lines.join(" "));
            let searches = [(false, 2), (false, SEATS_PER_LEG_MAX), (true, SEATS_PER_LEG_MAX)];
            for (accessible, most) in searches {
                let count = 1 + next(most);
                let answer = best(std::iter::once((0, &section)), count as u8, accessible, true);
                let free: usize = lines.concat().matches(['.', 'a']).count();
                let serves = free >= count && (!accessible || lines.concat().contains('a'));
                let Ok(Found {
                    seats: LegSeats::Numbered(chosen),
                    ..
                }) = answer
                else {
                    assert!(!serves, "{lines:?} {count} {accessible} {answer:?}");
                    continue;
                };
                assert!(serves);
                assert_eq!(section.check_seats(&chosen), Ok(()));
                let chosen: Vec<usize> = chosen.as_slice().iter().map(|s| usize::from(s.0)).collect();
                assert_eq!(chosen.len(), count);
                let marks: Vec<char> = lines.concat().chars().collect();
                assert!(!accessible || chosen.iter().any(|seat| marks[*seat] == 'a'));
                if let Some(expected) = first_seat_by_rules(&lines, count, accessible) {
                    assert_eq!(chosen[0], expected, "{lines:?} {count} {accessible}");
                    assert_eq!(chosen[count - 1], expected + count - 1);
                }
            }
        }
    }

    /// Reference implementation of the seat search, which tries every block of `count` adjacent seats. Returns the
    /// first seat of the best block, or `None` if there is no block. With `accessible`, a block must have exactly one
    /// accessible seat; otherwise it must have none.
    fn first_seat_by_rules(lines: &[String], count: usize, accessible: bool) -> Option<usize> {
        let width = lines[0].len();
        let mut all = Vec::new();
        for (row, line) in lines.iter().enumerate() {
            let marks: Vec<char> = line.chars().collect();
            let may = |c: Option<&char>| match c {
                Some('.') => true,
                Some('a') => accessible,
                _ => false,
            };
            let at = |c: isize| may(usize::try_from(c).ok().and_then(|c| marks.get(c)));
            for start in 0..(width + 1).saturating_sub(count) {
                let block = &marks[start..start + count];
                let ones = block.iter().filter(|c| **c == 'a').count();
                if !block.iter().all(|c| may(Some(c))) || accessible && ones != 1 {
                    continue;
                }
                let (s, e) = (start as isize, (start + count) as isize);
                let orphan = at(s - 1) && !at(s - 2) || at(e) && !at(e + 1);
                let across = (2 * start + count).abs_diff(width);
                all.push((orphan, (row * 4).pow(2) + across.pow(2), row, start));
            }
        }
        all.into_iter().min().map(|(_, _, row, start)| row * width + start)
    }
}
