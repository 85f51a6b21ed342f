//! Claims of holds on standing tickets that are listed for resale.
//!
//! A sale phase may be limited to a percentage of a section's places. Once that limit is reached, a buyer can still get
//! a place by buying a ticket that is listed for resale. The buyer's hold then claims one listing for each place beyond
//! the limit. When the hold is sold, one listed ticket becomes void for each claim.
//!
//! A claim ends with its hold. If other holds take over the places, they also take over the claims.

use std::collections::BTreeMap;

use super::{LegRecord, SeatTable};
use crate::ids::{LegKey, OrderId, SectionKey};
use crate::slab::Keyed;

/// Number of resale listings that each held leg has claimed, by section and leg. The sale of the leg voids that many
/// listed tickets. Counts of 0 are not stored.
pub(super) type Claims = BTreeMap<(SectionKey, LegKey), u8>;

/// Listing claims that are being moved from one set of held legs to another, as a count for each section. A listing
/// claim is a hold's right to a standing place that is listed for resale.
pub(crate) type TakenClaims = BTreeMap<SectionKey, u8>;

impl SeatTable {
    /// Number of a section's resale listings that held legs have claimed. It can exceed the number of listings if a
    /// listed ticket was refunded meanwhile.
    pub(super) fn claimed_in(&self, section: SectionKey) -> u32 {
        let (order, leg) = (OrderId(0), 0);
        let later = self.claims.range((section, LegKey { order, leg })..);
        let own = later.take_while(|((of, _), _)| *of == section);
        own.map(|(_, count)| u32::from(*count)).sum()
    }

    pub(super) fn claimed_by(&self, section: SectionKey, order: OrderId) -> u8 {
        let key = |leg| (section, LegKey { order, leg });
        let own = self.claims.range(key(0)..=key(u8::MAX));
        own.map(|(_, count)| *count).fold(0, u8::saturating_add)
    }

    pub(super) fn claim_of(&self, record: &LegRecord) -> u8 {
        let claim = self.claims.get(&self.claim_key(record));
        claim.copied().unwrap_or(0)
    }

    /// Raises the number of resale listings that a held leg claims to at least `count`.
    pub(super) fn claim(&mut self, record: &LegRecord, count: u8) {
        if count > 0 {
            let claim = self.claims.entry(self.claim_key(record)).or_default();
            *claim = count.max(*claim);
        }
    }

    /// Removes claims of holds on a section's resale listings until there are no more claims than listings.
    ///
    /// A claim means that selling the hold voids one listed ticket. If a listed ticket is refunded first, the hold can
    /// use the freed place and no longer needs its claim. A leftover claim would wrongly void a ticket that is listed
    /// later.
    pub(super) fn end_stale_claims(&mut self, section: SectionKey) {
        let mut left = self.on_sale.count(section);
        if self.claimed_in(section) <= left {
            return;
        }
        self.claims.retain(|(of, _), count| {
            if *of == section {
                *count = left.min(u32::from(*count)) as u8;
                left -= u32::from(*count);
            }
            *count > 0
        });
    }

    #[inline]
    pub(super) fn end_claim(&mut self, record: &LegRecord) {
        if !self.claims.is_empty() {
            self.claims.remove(&self.claim_key(record));
        }
    }

    /// Removes the claims of these legs on resale listings, and returns their number by section.
    pub(crate) fn take_claims(&mut self, legs: impl IntoIterator<Item = LegKey>) -> TakenClaims {
        let mut taken = TakenClaims::new();
        if self.claims.is_empty() {
            return taken;
        }
        for no in legs.into_iter().filter_map(|leg| self.legs.find(leg)) {
            let record = self.legs.get(no);
            let section = self.sections[record.section as usize].key();
            if let Some(count) = self.claims.remove(&(section, record.key())) {
                let sum = taken.entry(section).or_default();
                *sum = sum.saturating_add(count);
            }
        }
        taken
    }

    /// Gives new legs the claims on resale listings that [`Self::take_claims`] has removed from earlier legs. A claim
    /// is a hold's right to a standing place that is listed for resale. Each leg gets only claims for its own section,
    /// and at most one for each place that it holds. Claims that are left over are dropped.
    pub(crate) fn give_claims(&mut self, mut claims: TakenClaims, legs: impl IntoIterator<Item = LegKey>) {
        if claims.is_empty() {
            return;
        }
        for leg in legs {
            let Some(record) = self.legs.find(leg).map(|no| self.legs.get(no).clone()) else {
                continue;
            };
            if let Some(left) = claims.get_mut(&self.claim_key(&record).0) {
                let count = (*left).min(record.seats.count() as u8);
                *left -= count;
                self.claim(&record, count);
            }
        }
    }

    fn claim_key(&self, record: &LegRecord) -> (SectionKey, LegKey) {
        (self.sections[record.section as usize].key(), record.key())
    }
}
