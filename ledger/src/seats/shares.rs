//! Places in use, and the shares of sale phases that limit them (P7, ADR 0136).
//!
//! A place is *in use* while it has a valid ticket or a hold. A ticket that is listed for resale stays valid, although its seat has the
//! status available. A hold *claims* a listing if its sale would void that ticket, so the two use one place, and a listed ticket can be
//! bought in a full share.
//!
//! A numbered seat shows which hold claims it. In a standing section, listings are sold after all other places. While phases run,
//! those are only the places below the night's ceiling.

use probes::planted;

use super::best_available::best;
use super::{EventSeats, SeatStatus, SeatTable, Section};
use crate::command::Want;
use crate::events::{ALL_PERCENT, share_of};
use crate::ids::*;
use crate::outcome::{LegSeats, Rejection};

/// The percentages of a section that limit a hold.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ceiling {
    /// The ceiling of the hold's phase.
    pub(crate) of_phase: u8,
    /// The ceiling above which standing places come from listings. With `None`, listed tickets count as available.
    pub(crate) of_night: Option<u8>,
}

impl Ceiling {
    pub(crate) const NONE: Self = Self {
        of_phase: ALL_PERCENT,
        of_night: None,
    };
}

/// The places of a section that a phase can still hold.
#[derive(Clone, Copy)]
struct ShareLeft {
    /// Places that are not in use.
    unused: u32,
    /// Places of listed tickets.
    listed: u32,
}

impl ShareLeft {
    fn total(self) -> u32 {
        self.unused + self.listed
    }
}

impl SeatTable {
    /// Number of a section's places that have a valid ticket or a hold, regardless of sale phases.
    pub fn places_in_use(&self, section: &Section) -> u32 {
        section.counts().taken() + self.unclaimed_listings(section, ALL_PERCENT)
    }

    /// Number of the seats that are not listed for resale.
    pub(crate) fn unlisted_among(&self, section: SectionKey, seats: &[SeatNo]) -> u32 {
        let is_unlisted = |seat: &&SeatNo| !self.on_sale.has_seat(section, **seat);
        seats.iter().filter(is_unlisted).count() as u32
    }

    /// Number of the listings of a standing section that can be removed, because no hold claims them. `of_night` is
    /// [`Ceiling::of_night`].
    pub(crate) fn removable_listings(&self, section: &Section, of_night: Option<u8>) -> u32 {
        match of_night {
            Some(percent) => self.unclaimed_listings(section, percent),
            None => section.own_places_left(),
        }
    }

    /// Number of a section's places above a ceiling. It is 0 for a member of pools, to which the share applies instead.
    pub(super) fn places_above(&self, section: &Section, percent: u8) -> u32 {
        let event = &self.events[section.event_at()];
        let at = event.section(section.key().section);
        if at.is_some_and(|at| event.pools.has(at)) {
            return 0;
        }
        let counts = section.counts();
        let for_sale = counts.available + counts.taken();
        for_sale - share_of(for_sale, percent)
    }

    /// Number of a section's listed tickets that no hold claims.
    fn unclaimed_listings(&self, section: &Section, night_percent: u8) -> u32 {
        if section.seated().is_some() {
            let seats = self.seats_on_sale(section.key()).flatten();
            let is_free = |seat: &SeatNo| section.seat(*seat).is_some_and(|it| it.leg().is_none());
            return seats.filter(is_free).count() as u32;
        }
        let (counts, listed) = (section.counts(), self.on_sale.count(section.key()));
        let above = self.places_above(section, night_percent);
        let lacking = (listed + above).saturating_sub(section.own_places_left());
        listed.saturating_sub(lacking.min(counts.held + counts.pinned))
    }

    /// The listed seats of a section that can be held.
    fn available_listings<'a>(&'a self, section: &'a Section) -> impl Iterator<Item = SeatNo> + 'a {
        let seats = self.seats_on_sale(section.key()).flatten();
        seats.filter(|seat| section.state_of(*seat) == Some(SeatStatus::Available))
    }

    fn share_left(&self, event: &EventSeats, at: u32, ceiling: Ceiling) -> ShareLeft {
        let section = &self.sections[at as usize];
        let counts = section.counts();
        if let Some(pooled) = event.pools.left_below(at, ceiling.of_phase) {
            let unused = pooled.min(counts.available);
            return ShareLeft { unused, listed: 0 };
        }
        let untaken = counts.available_below(ceiling.of_phase);
        let Some(of_night) = ceiling.of_night else {
            let unused = untaken;
            return ShareLeft { unused, listed: 0 };
        };
        let unclaimed = self.unclaimed_listings(section, of_night);
        // While another phase has a higher ceiling that is not reached, a sale would take an unused place instead of a listing.
        let sells_listings =
            ceiling.of_phase >= of_night || counts.available_below(of_night) <= unclaimed;
        ShareLeft {
            unused: untaken.saturating_sub(unclaimed),
            listed: match section.seated() {
                Some(_) => self.available_listings(section).count() as u32,
                None if sells_listings => unclaimed,
                None => 0,
            },
        }
    }

    /// Chooses seats like [`Self::choose`], but takes unused places only within the share of their section or of its pools.
    pub(super) fn choose_below(
        &self,
        ceiling: Ceiling,
        event: &EventSeats,
        want: &Want,
        version: u16,
    ) -> Result<(u32, LegSeats), Rejection> {
        let ceiling = match planted!(ListingFreesShare) {
            true => Ceiling {
                of_night: None,
                ..ceiling
            },
            false => ceiling,
        };
        let wanted = u32::from(want.count());
        let Want::Best {
            sections,
            count,
            accessible,
        } = want
        else {
            let (at, seats) = self.choose(event, want, version)?;
            let left = self.share_left(event, at, ceiling);
            let listed = match &seats {
                LegSeats::Numbered(seats) => {
                    let key = self.sections[at as usize].key();
                    wanted - self.unlisted_among(key, seats.as_slice())
                }
                LegSeats::Standing(_) => wanted,
            };
            return match left.unused + left.listed.min(listed) {
                left if left < wanted => Err(Rejection::NotEnoughSeats { left }),
                _ => Ok((at, seats)),
            };
        };
        let shares = sections.iter().filter_map(|section| {
            let at = event.section(*section)?;
            Some((*section, at, self.share_left(event, at, ceiling)))
        });
        let open = shares.clone().filter(|(.., left)| left.unused >= wanted);
        let open: Vec<SectionNo> = open.map(|(section, ..)| section).collect();
        if !open.is_empty() {
            let within = Want::Best {
                sections: open,
                count: *count,
                accessible: *accessible,
            };
            return self.choose(event, &within, version);
        }
        let mut with_listings = shares.clone().filter(|(.., left)| left.total() >= wanted);
        let found = with_listings.find_map(|(_, at, left)| {
            let section = self.around_listings(&self.sections[at as usize], left.unused)?;
            best([(at, &section)].into_iter(), *count, *accessible, true).ok()
        });
        found.map(|it| (it.at, it.seats)).ok_or_else(|| {
            let totals = shares.map(|(.., left)| left.total());
            let left = totals.filter(|it| *it < wanted).max().unwrap_or(0);
            Rejection::NotEnoughSeats { left }
        })
    }

    /// A copy of a section in which only the listed seats are available, and the `unused` seats that are nearest to the first of them.
    /// `None` if no listed seat is available.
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
