//! New legs that take over seats from earlier legs in a transaction across shards.
//!
//! Until the transaction is decided, the earlier legs keep their seats, and the new leg holds only the additional
//! seats. The new leg's final hold generation is chosen in advance, so that it can be reported to the coordinator.

use super::{LegState, SeatMask, SeatTable};
use crate::due::DueIndex;
use crate::ids::{EventId, HoldGeneration, LegKey, SeatNo, SectionKey, Timestamp};
use crate::order_types::{HeldLeg, HoldLeg, LegSeats, Want};
use crate::outcome::Rejection;
use crate::seat_list::SeatList;

impl SeatTable {
    /// Checks that the seats could be held now.
    pub(crate) fn check_available(&self, event: EventId, want: &Want, version: u16) -> Result<(), Rejection> {
        let event = self.event(event).ok_or(Rejection::EventUnknown)?;
        self.choose(event, want, version).map(drop)
    }

    /// Returns the seats of the request `want` that have to be newly held. The other requested seats are taken over
    /// from the existing legs in `sources`. Returns `None` if those legs supply every requested seat.
    pub(crate) fn missing(&self, want: &Want, sources: &[(LegKey, SeatMask)]) -> Option<Want> {
        let Some((section, wanted)) = want.named() else {
            return Some(want.clone());
        };
        let mut supplied = Vec::new();
        for (key, given) in sources {
            let leg = self
                .leg(*key)
                .filter(|it| it.section == section && it.state != LegState::Releasing);
            if let Some(leg) = leg {
                let own = SeatMask::first(leg.seats.count()).without(leg.returned.with(leg.on_sale));
                let ordinals = own.ordinals().filter(|it| given.contains(*it));
                supplied.extend(ordinals.map(|it| leg.seats.one(it)));
            }
        }
        let rest = match wanted {
            LegSeats::Standing(count) => Want::Standing {
                section,
                count: count.saturating_sub(supplied.len() as u8),
            },
            LegSeats::Numbered(seats) => {
                let seats = (0..).zip(seats.as_slice());
                let seats = seats.filter(|(ordinal, _)| !supplied.contains(&wanted.one(*ordinal)));
                let seats: Vec<SeatNo> = seats.map(|(_, seat)| *seat).collect();
                Want::Seats {
                    section,
                    seats: SeatList::new(&seats)?,
                }
            }
        };
        (rest.count() > 0).then_some(rest)
    }

    /// Prepares a new leg that takes over some of its seats from earlier legs. Only the additional seats, `missing`,
    /// are held now. Returns the new leg with all of its future seats, including those that it will take over.
    pub(crate) fn hold_missing(
        &mut self,
        hold: &HoldLeg,
        missing: Option<Want>,
        ceiling_percent: u8,
        now: Timestamp,
        due: &mut DueIndex,
        version: u16,
    ) -> Result<HeldLeg, Rejection> {
        if let Some(want) = missing {
            let part = HoldLeg { want, ..hold.clone() };
            let held = self.hold_below(ceiling_percent, &part, now, due, true, version)?;
            if part == *hold {
                return Ok(held);
            }
        }
        self.promise(hold)
    }

    /// Promises a leg's seats to the shard that coordinates a transaction, without holding the seats yet. Reserves a
    /// hold generation, and returns the description of the future hold. The request must name exact seats or a standing
    /// section; a request for the best available seats is refused.
    pub(crate) fn promise(&mut self, hold: &HoldLeg) -> Result<HeldLeg, Rejection> {
        let (section, seats) = hold.want.named().ok_or(Rejection::OrderInvalid)?;
        let known = self.section(SectionKey {
            event: hold.event,
            section,
        });
        let price_each = known.ok_or(Rejection::SectionUnknown { section })?.price();
        self.generation.0 += 1;
        Ok(HeldLeg {
            leg: hold.leg.leg,
            section,
            seats,
            generation: self.generation,
            price_each,
        })
    }

    /// Whether a leg already holds all seats that this shard has promised to it in a transaction.
    pub(crate) fn has_granted(&self, leg: LegKey, granted: &HeldLeg) -> bool {
        self.leg(leg).is_some_and(|leg| leg.generation == granted.generation)
    }

    /// Holds the seats that were promised to a leg in a transaction, under the hold generation that was reserved for
    /// it.
    pub(crate) fn hold_promised(
        &mut self,
        hold: &HoldLeg,
        promised: HoldGeneration,
        now: Timestamp,
        due: &mut DueIndex,
        version: u16,
    ) -> Result<HeldLeg, Rejection> {
        let before = HoldGeneration(promised.0.saturating_sub(1));
        let latest = std::mem::replace(&mut self.generation, before);
        let held = self.hold(hold, now, due, true, version);
        self.generation = latest;
        held
    }
}
