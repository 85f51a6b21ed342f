//! Lending of held seats to an order that replaces the order which holds them. The seats are freed temporarily, so that
//! the new order can take them within the same command.

use super::SeatTable;
use super::holds::change_of;
use super::legs::LegRecord;
use super::seat::SeatStatus;
use crate::Money;
use crate::command::{LegWant, Want};
use crate::due::{Due, DueIndex};
use crate::ids::*;
use crate::outcome::LegSeats;
use crate::seat_list::SeatList;
use crate::stored_seats::StoredSeats;

/// The data that is needed to undo `lend`, which frees held seats so that a replacing order can take them. It consists
/// of the leg's earlier state and the seats that were taken out of the leg.
pub struct Lent {
    leg: LegRecord,
    seats: LegSeats,
    held_price: Option<Money>,
}

impl SeatTable {
    /// Frees held seats of `legs`, so that a replacing order can take them. `wants` is the request of the replacing
    /// order. Numbered seats are freed if `wants` names them. Standing places are freed up to the number that `wants`
    /// requests in the same section or capacity pool. Returns the data that `take_back` needs to undo the change.
    pub fn lend(&mut self, legs: &[LegKey], wants: &[LegWant], now: Timestamp, due: &mut DueIndex) -> Vec<Lent> {
        let mut all = Vec::new();
        for key in legs {
            let Some(no) = self.legs.find(*key) else {
                continue;
            };
            let leg = self.legs.get(no).clone();
            let section = self.sections[leg.section as usize].key().section;
            let is_served = |of: SectionNo| of == section || self.share_a_pool(leg.section, of);
            let Some((seats, left)) = parts(&leg.seats.get(), section, wants, is_served) else {
                continue;
            };
            let (from, to) = (SeatStatus::Held, SeatStatus::Available);
            let section = self.change_status(&leg, no, &seats, from, to, now, due);
            self.changes.push(change_of(&leg, seats, section, from, to));
            let held_price = self.held_prices.get(key).copied();
            match left {
                Some(left) => self.legs.get_mut(no).seats = StoredSeats::from(&left),
                None => {
                    self.legs.remove(no, &self.sections);
                    due.clear(leg.until, Due::Leg(*key));
                    self.held_prices.remove(key);
                }
            }
            all.push(Lent { leg, seats, held_price });
        }
        all
    }

    /// Undoes `lend`: the original legs hold their seats again. The caller must also drop the feed's changes that were
    /// recorded since `lend`.
    pub fn take_back(&mut self, lent: Vec<Lent>, now: Timestamp, due: &mut DueIndex) {
        for Lent { leg, seats, held_price } in lent {
            let key = LegKey {
                order: leg.order,
                leg: leg.leg,
            };
            let no = match self.legs.find(key) {
                Some(no) => {
                    *self.legs.get_mut(no) = leg.clone();
                    no
                }
                None => self.legs.insert(leg.clone(), &self.sections),
            };
            self.held_prices.extend(held_price.map(|price| (key, price)));
            let (from, to) = (SeatStatus::Available, SeatStatus::Held);
            self.change_status(&leg, no, &seats, from, to, now, due);
        }
    }
}

/// Splits a leg's held seats into two groups: the seats that the new request `wants` asks for again, and the remaining
/// seats, if any. Returns `None` if `wants` asks for none of the held seats.
fn parts(
    held: &LegSeats,
    section: SectionNo,
    wants: &[LegWant],
    is_served: impl Fn(SectionNo) -> bool,
) -> Option<(LegSeats, Option<LegSeats>)> {
    // The seats of a group are in several legs.
    let is_wanted = |seat: &SeatNo| {
        wants.iter().any(|leg| match &leg.want {
            Want::Seats { section: of, seats } => *of == section && seats.as_slice().contains(seat),
            Want::Standing { .. } | Want::Best { .. } => false,
        })
    };
    wants.iter().find_map(|want| match (held, &want.want) {
        (LegSeats::Numbered(held), Want::Seats { section: of, .. }) if *of == section => {
            let held = held.as_slice().iter().copied();
            let (wanted, left): (Vec<SeatNo>, Vec<SeatNo>) = held.partition(is_wanted);
            let list = |seats: &[SeatNo]| {
                let list = SeatList::new(seats).expect("no more than before");
                (!seats.is_empty()).then_some(LegSeats::Numbered(list))
            };
            Some((list(&wanted)?, list(&left)))
        }
        (LegSeats::Standing(held), Want::Standing { section: of, .. }) if is_served(*of) => {
            let counts = wants.iter().map(|leg| match leg.want {
                Want::Standing { section, count } if is_served(section) => count,
                _ => 0,
            });
            let wanted = (*held).min(counts.fold(0, u8::saturating_add));
            let left = *held - wanted;
            let left = (left > 0).then_some(LegSeats::Standing(left));
            Some((LegSeats::Standing(wanted), left))
        }
        _ => None,
    })
}
