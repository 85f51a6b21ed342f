//! Record of the ticket codes that were issued before cluster version [`version::CODES_KEYED`] (ADR 0078).
//!
//! Codes issued from that version on are calculated with a secret key (P11). Older codes may already be printed, so
//! they must stay valid. The record is written once, when the shard is raised to that version. No decision of the
//! ledger depends on it.

use std::collections::{BTreeMap, BTreeSet};

use super::legs::{LegRecord, LegState};
use super::seat::LegNo;
use super::{Leg, Ticket};
use crate::ids::{HoldGeneration, TicketId};
use crate::part::PART_ENTRIES_MAX;
use crate::state::Ledger;
use crate::version;

/// Records which tickets a shard issued before the upgrade that introduced a secret key for ticket codes. The codes
/// that these tickets got without the key stay valid. The record is empty if the shard had no tickets at the upgrade.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OldCodes {
    /// The number of the shard's latest hold at the time of the upgrade that introduced a secret key for ticket codes.
    /// Tickets from later holds have only codes that are calculated with that key.
    pub generation: HoldGeneration,
    /// The holds that were not yet sold when the cluster was upgraded to calculate ticket codes with a secret key. The
    /// tickets of these holds were issued after the upgrade, so they never had a code in the old format.
    pub unsold: BTreeSet<HoldGeneration>,
    /// The revision that each ticket's code had when the cluster was upgraded to calculate ticket codes with a secret
    /// key. Only tickets whose code had been reissued by then are listed.
    pub revisions: BTreeMap<TicketId, u16>,
}

impl OldCodes {
    pub(crate) fn is_empty(&self) -> bool {
        self.generation == HoldGeneration(0)
    }

    /// Splits this record of old ticket codes into pieces of bounded size for a snapshot. An empty record has no
    /// pieces.
    pub(crate) fn pieces(&self) -> Vec<Self> {
        let (mut unsold, mut revisions) = (self.unsold.iter(), self.revisions.iter());
        let longest = unsold.len().max(revisions.len());
        let count = longest.div_ceil(PART_ENTRIES_MAX);
        let piece = |_| {
            let revisions = revisions.by_ref().take(PART_ENTRIES_MAX);
            Self {
                generation: self.generation,
                unsold: unsold.by_ref().take(PART_ENTRIES_MAX).copied().collect(),
                revisions: revisions.map(|(id, revision)| (*id, *revision)).collect(),
            }
        };
        let count = count.max(usize::from(!self.is_empty()));
        (0..count).map(piece).collect()
    }

    /// Copies the entries for `legs` and `tickets` from this record of the ticket codes that older cluster versions
    /// have issued.
    pub(crate) fn part(&self, legs: &[Leg], tickets: &[Ticket]) -> Self {
        let generations = legs.iter().map(|leg| leg.generation);
        let revision = |ticket: &Ticket| Some((ticket.id, *self.revisions.get(&ticket.id)?));
        Self {
            generation: self.generation,
            unsold: generations.filter(|it| self.unsold.contains(it)).collect(),
            revisions: tickets.iter().filter_map(revision).collect(),
        }
    }

    pub(crate) fn restore(&mut self, piece: Self) {
        self.generation = piece.generation;
        self.unsold.extend(piece.unsold);
        self.revisions.extend(piece.revisions);
    }

    /// The highest revision of a ticket's code that was issued before codes depended on a secret key. `None` if the
    /// ticket was sold after that upgrade.
    ///
    /// `hold` is the hold generation of the ticket's leg, or `None` for a void ticket. A void ticket is treated as sold
    /// before the upgrade. That is safe, because doors refuse a void ticket whatever its code is.
    fn last_revision(&self, id: TicketId, hold: Option<HoldGeneration>) -> Option<u16> {
        let was_sold = |hold: HoldGeneration| hold <= self.generation && !self.unsold.contains(&hold);
        let is_old = !self.is_empty() && hold.is_none_or(was_sold);
        is_old.then(|| self.revisions.get(&id).copied().unwrap_or(0))
    }
}

impl Ledger {
    /// Records the existing ticket codes so that they stay valid, if the upgrade to cluster version `to` introduces the
    /// secret key for new ticket codes. Call this function before the ledger's version is raised.
    pub(crate) fn record_old_codes(&mut self, to: u16) {
        let begins = self.version < version::CODES_KEYED && to >= version::CODES_KEYED;
        if !begins || self.tickets().is_empty() {
            return;
        }
        let unsold = |leg: &LegRecord| (leg.state != LegState::Sold).then_some(leg.generation);
        self.tickets.old_codes = OldCodes {
            generation: self.seats.generation,
            unsold: self.seats.legs.find_some(unsold).into_iter().collect(),
            revisions: self.tickets.revisions().clone(),
        };
    }

    /// The last revision of this ticket's code that was issued before cluster version `CODES_KEYED`, from which on
    /// codes are calculated with a secret key. The result is `None` if the ticket was sold later, and `Some(u16::MAX)`
    /// while the cluster is below that version.
    pub fn last_old_revision(&self, id: TicketId) -> Option<u16> {
        if self.version < version::CODES_KEYED {
            return Some(u16::MAX);
        }
        if self.tickets.old_codes.is_empty() {
            return None;
        }
        let leg = self.seats.leg_of_ticket(&self.tickets().sold(id)?);
        let hold = leg.map(|leg| self.seats.legs.get(LegNo(leg)).generation);
        self.tickets.old_codes.last_revision(id, hold)
    }

    /// Whether this shard may have tickets whose codes were issued before the upgrade that introduced a secret key for
    /// ticket codes.
    pub fn has_old_codes(&self) -> bool {
        self.version < version::CODES_KEYED || !self.tickets.old_codes.is_empty()
    }
}
