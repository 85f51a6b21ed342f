//! Places in use, and the limits that sale phases set on them (P7, ADR 0136). A phase may fill only a percentage of a
//! section, its *share*.
//!
//! A place is *in use* while it has a valid ticket or a hold. A ticket that is listed for resale stays valid, although
//! its seat has the status available. A hold *claims* a listing if selling the hold would void the listed ticket. The
//! hold and that ticket count as one place, so a listed ticket can be bought even when the share is full.
//!
//! For a numbered seat, the hold that has the seat claims its listing. In a standing section, a hold claims listings if
//! no other places are left in the phase's share (`claims.rs`) or in the section.

use probes::planted;

use super::best_available::best;
use super::{EventSeats, SeatStatus, SeatTable, Section};
use crate::command::Want;
use crate::ids::*;
use crate::outcome::{LegSeats, Rejection};
use crate::version;

/// How many places of a section buyers can still reserve during a sale phase that may fill only a percentage of the
/// section.
#[derive(Clone, Copy)]
struct ShareLeft {
    /// Number of places that can still be held or sold before the section reaches the sale phase's limit. That limit is
    /// a percentage of the section's places.
    unused: u32,
    /// Number of the section's places that are available because their tickets are listed for resale. Buyers can
    /// reserve these places even if the sale phase has reached its limit for the section.
    listed: u32,
}

impl ShareLeft {
    fn total(self) -> u32 {
        self.unused + self.listed
    }
}

impl SeatTable {
    /// Number of a section's places that have a valid ticket or a hold.
    pub fn places_in_use(&self, section: &Section) -> u32 {
        section.counts().taken() + self.unclaimed_listings(section)
    }

    /// Counts how many of `seats` are not listed for resale.
    pub(crate) fn unlisted_among(&self, section: SectionKey, seats: &[SeatNo]) -> u32 {
        let is_unlisted = |seat: &&SeatNo| !self.on_sale.has_seat(section, **seat);
        seats.iter().filter(is_unlisted).count() as u32
    }

    /// Number of a standing section's resale listings that can still be removed, because no hold depends on buying the
    /// listed ticket.
    pub(crate) fn removable_listings(&self, section: &Section, version: u16) -> u32 {
        if version >= version::LISTINGS_COUNTED {
            self.unclaimed_listings(section)
        } else {
            section.own_places_left()
        }
    }

    /// The number of a section's resale listings that are still available to buyers. Listings that a current hold would
    /// buy are not counted.
    fn unclaimed_listings(&self, section: &Section) -> u32 {
        if section.seated().is_some() {
            let seats = self.seats_on_sale(section.key()).flatten();
            let is_free = |seat: &SeatNo| section.seat(*seat).is_some_and(|it| it.leg().is_none());
            return seats.filter(is_free).count() as u32;
        }
        let (counts, listed) = (section.counts(), self.on_sale.count(section.key()));
        let lacking = listed.saturating_sub(section.own_places_left());
        let lacking = lacking.min(counts.held + counts.pinned);
        listed.saturating_sub(lacking.max(self.claimed_in(section.key())))
    }

    /// The seats of a section that are listed for resale and that no order has reserved.
    fn available_listings<'a>(&'a self, section: &'a Section) -> impl Iterator<Item = SeatNo> + 'a {
        let seats = self.seats_on_sale(section.key()).flatten();
        seats.filter(|seat| section.state_of(*seat) == Some(SeatStatus::Available))
    }

    fn share_left(&self, event: &EventSeats, at: u32, percent: u8, version: u16) -> ShareLeft {
        let section = &self.sections[at as usize];
        let counts = section.counts();
        if let Some(pooled) = event.pools.left_below(at, percent) {
            let unused = pooled.min(counts.available);
            return ShareLeft { unused, listed: 0 };
        }
        let untaken = counts.available_below(percent);
        if self.has_none_on_sale() || version < version::LISTINGS_COUNTED || planted!(ListingFreesShare) {
            let unused = untaken;
            return ShareLeft { unused, listed: 0 };
        }
        let unclaimed = self.unclaimed_listings(section);
        ShareLeft {
            unused: untaken.saturating_sub(unclaimed),
            listed: match section.seated() {
                Some(_) => self.available_listings(section).count() as u32,
                None => unclaimed,
            },
        }
    }

    /// Chooses seats like [`Self::choose`], but for a sale phase that may fill only `percent` of the section or of its
    /// capacity pools. Seats that are listed for resale can be chosen beyond that share. For standing places, the
    /// result also has the number of listings that the hold must claim.
    pub(super) fn choose_below(
        &self,
        percent: u8,
        event: &EventSeats,
        want: &Want,
        version: u16,
    ) -> Result<(u32, LegSeats, u8), Rejection> {
        let wanted = u32::from(want.count());
        let Want::Best {
            sections,
            count,
            accessible,
        } = want
        else {
            let (at, seats) = self.choose(event, want, version)?;
            let left = self.share_left(event, at, percent, version);
            let (listed, claim) = match &seats {
                LegSeats::Numbered(seats) => {
                    let key = self.sections[at as usize].key();
                    (wanted - self.unlisted_among(key, seats.as_slice()), 0)
                }
                LegSeats::Standing(_) => (wanted, wanted.saturating_sub(left.unused) as u8),
            };
            return match left.unused + left.listed.min(listed) {
                left if left < wanted => Err(Rejection::NotEnoughSeats { left }),
                _ => Ok((at, seats, claim)),
            };
        };
        let shares = sections.iter().filter_map(|section| {
            let at = event.section(*section)?;
            Some((*section, at, self.share_left(event, at, percent, version)))
        });
        let open = shares.clone().filter(|(.., left)| left.unused >= wanted);
        let open: Vec<SectionNo> = open.map(|(section, ..)| section).collect();
        if !open.is_empty() {
            let within = Want::Best {
                sections: open,
                count: *count,
                accessible: *accessible,
            };
            let (at, seats) = self.choose(event, &within, version)?;
            return Ok((at, seats, 0));
        }
        let mut with_listings = shares.clone().filter(|(.., left)| left.total() >= wanted);
        let found = with_listings.find_map(|(_, at, left)| {
            let section = self.around_listings(&self.sections[at as usize], left.unused)?;
            best([(at, &section)].into_iter(), *count, *accessible, true).ok()
        });
        found.map(|it| (it.at, it.seats, 0)).ok_or_else(|| {
            let totals = shares.map(|(.., left)| left.total());
            let left = totals.filter(|it| *it < wanted).max().unwrap_or(0);
            Rejection::NotEnoughSeats { left }
        })
    }

    /// Builds a copy of a section for the seat search of a sale phase that may take only `unused` more places. Seats
    /// that are listed for resale do not count against that limit.
    ///
    /// In the copy, all available listed seats stay available. Of the other available seats, only the `unused` seats
    /// whose numbers are nearest to the first listed seat stay available. Returns `None` if no listed seat is
    /// available.
    fn around_listings(&self, section: &Section, unused: u32) -> Option<Section> {
        let first = self.available_listings(section).min()?;
        let cells = (0..=u16::MAX).map(SeatNo).zip(section.states());
        let available = cells.filter(|(_, status)| *status == Some(SeatStatus::Available));
        let mut others: Vec<SeatNo> = available.map(|(seat, _)| seat).collect();
        others.retain(|seat| !self.on_sale.has_seat(section.key(), *seat));
        others.sort_by_key(|seat| seat.0.abs_diff(first.0));
        let mut copy = section.clone();
        for seat in others.into_iter().skip(unused as usize) {
            copy.offer(seat, false);
        }
        Some(copy)
    }
}
