//! Seat operations for moving sold tickets to other seats: checking the new seats, and selling them immediately. The
//! rules for such moves are in `after_sale/move_tickets.rs`.

use super::{SeatMask, SeatStatus, SeatTable, TicketTable};
use crate::command::{HoldLeg, Want};
use crate::due::DueIndex;
use crate::ids::*;
use crate::outcome::{HeldLeg, LegSeats, Rejection};

impl SeatTable {
    /// Checks that sold tickets can be moved to the seats in `wants`. The tickets' old seats, `given_back`, count as
    /// available. So do the blocked seats that [`Self::unblock`] gives to the box office.
    pub(crate) fn check_move<'a>(
        &self,
        event: EventId,
        wants: impl Iterator<Item = &'a Want> + Clone,
        given_back: &[(LegKey, SeatMask)],
    ) -> Result<(), Rejection> {
        for want in wants.clone() {
            self.check_moved_leg(event, want, given_back)?;
        }
        self.check_pools(event, wants, given_back)
    }

    fn check_moved_leg(&self, event: EventId, want: &Want, given_back: &[(LegKey, SeatMask)]) -> Result<(), Rejection> {
        let (Want::Seats { section, .. } | Want::Standing { section, .. }) = want else {
            return Err(Rejection::OrderInvalid);
        };
        let key = SectionKey {
            event,
            section: *section,
        };
        let found = self.section(key);
        let found = found.ok_or(Rejection::SectionUnknown { section: *section })?;
        match want {
            Want::Seats { seats, .. } => {
                let is_free = |seat: &SeatNo| match found.state_of(*seat) {
                    Some(SeatStatus::Available) => true,
                    Some(SeatStatus::Blocked) => !found.is_imported(*seat),
                    _ => self.is_given_back(key, *seat, given_back),
                };
                match seats.as_slice().iter().find(|seat| !is_free(seat)) {
                    Some(seat) => Err(Rejection::SeatNotAvailable {
                        section: *section,
                        seat: *seat,
                    }),
                    None => Ok(()),
                }
            }
            _ => {
                let given_back = given_back.iter().filter(|(leg, _)| {
                    let leg = self.leg(*leg);
                    leg.is_some_and(|leg| (leg.event, leg.section) == (event, *section))
                });
                // Those that are on sale are free already.
                let given_back = given_back.map(|(leg, seats)| {
                    let on_sale = self.leg(*leg).map_or(SeatMask::default(), |leg| leg.on_sale);
                    u32::from(seats.without(on_sale).count())
                });
                let left = found.own_places_left() + given_back.sum::<u32>();
                if left < u32::from(want.count()) {
                    Err(Rejection::NotEnoughSeats { left })
                } else {
                    Ok(())
                }
            }
        }
    }

    fn is_given_back(&self, section: SectionKey, seat: SeatNo, given_back: &[(LegKey, SeatMask)]) -> bool {
        let Some(leg) = self.leg_of_seat(section, seat) else {
            return false;
        };
        let LegSeats::Numbered(seats) = &leg.seats else {
            return false;
        };
        let ordinal = seats.as_slice().iter().position(|known| *known == seat);
        let mut of_leg = given_back.iter().filter(|(key, _)| *key == leg.key);
        ordinal.is_some_and(|ordinal| of_leg.any(|(_, seats)| seats.contains(ordinal as u8)))
    }

    /// Sells available seats immediately, without a waiting time between hold and sale.
    pub(crate) fn sell_at_once(
        &mut self,
        hold: &HoldLeg,
        version: u16,
        now: Timestamp,
        tickets: &mut TicketTable,
        due: &mut DueIndex,
    ) -> Result<HeldLeg, Rejection> {
        let held = self.hold(hold, now, due, false, version)?;
        self.pin(hold.leg, held.generation, now, due)?;
        self.sell(hold.leg, now, tickets, due)?;
        Ok(held)
    }
}
