//! A compact form of [`LegSeats`] for long-lived records.
//!
//! [`LegSeats`] has room for the largest leg and is copied freely. The ledger keeps one for every leg of
//! every order, and most buyers take two to four seats, so this type stores up to six seats inline and more
//! on the heap.

use crate::ids::SeatNo;
use crate::outcome::LegSeats;
use crate::seat_list::SeatList;

const INLINE_SEATS: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct StoredSeats(Repr);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Repr {
    Inline { count: u8, seats: [SeatNo; INLINE_SEATS] },
    Heap(Box<SeatList>),
    Standing(u8),
}

const _: () = assert!(size_of::<StoredSeats>() <= 16);

impl From<&LegSeats> for StoredSeats {
    fn from(seats: &LegSeats) -> Self {
        Self(match seats {
            LegSeats::Standing(count) => Repr::Standing(*count),
            LegSeats::Numbered(list) => {
                let mut seats = [SeatNo::default(); INLINE_SEATS];
                let numbers = list.as_slice();
                match seats.get_mut(..numbers.len()) {
                    Some(inline) => {
                        inline.copy_from_slice(numbers);
                        let count = numbers.len() as u8;
                        Repr::Inline { count, seats }
                    }
                    None => Repr::Heap(Box::new(*list)),
                }
            }
        })
    }
}

impl StoredSeats {
    #[inline]
    pub(crate) fn get(&self) -> LegSeats {
        match &self.0 {
            Repr::Inline { count, seats } => LegSeats::Numbered(
                SeatList::new(&seats[..usize::from(*count)]).expect("a leg may have more than six seats"),
            ),
            Repr::Heap(list) => LegSeats::Numbered(**list),
            Repr::Standing(count) => LegSeats::Standing(*count),
        }
    }

    pub(crate) fn count(&self) -> u16 {
        match &self.0 {
            Repr::Inline { count, .. } | Repr::Standing(count) => u16::from(*count),
            Repr::Heap(list) => list.as_slice().len() as u16,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::SEATS_PER_LEG_MAX;

    #[test]
    fn stored_seats_keep_any_number_of_seats_in_order() {
        for count in 0..=SEATS_PER_LEG_MAX as u16 {
            let numbers: Vec<SeatNo> = (0..count).rev().map(|n| SeatNo(n * 3_700)).collect();
            let seats = LegSeats::Numbered(SeatList::new(&numbers).unwrap());
            let stored = StoredSeats::from(&seats);
            assert_eq!((stored.get(), stored.count()), (seats, count));
        }
        let stored = StoredSeats::from(&LegSeats::Standing(9));
        assert_eq!((stored.get(), stored.count()), (LegSeats::Standing(9), 9));
    }
}
