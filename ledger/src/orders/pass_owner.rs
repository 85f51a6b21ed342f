//! Seats that count against another person's pass (P7, ADR 0072).
//!
//! One admission from a waiting room buys no more than the limit per person, whoever ends up with its orders. An order that passes to
//! another buyer therefore names the pass's owner. It stays in the owner's home shard, where the next reservation with that pass counts
//! its seats. No counter exists: an order that ends or is refunded has no seats to count.

use std::collections::BTreeMap;

use probes::planted;

use super::{Order, OrderState};
use crate::ids::{BuyerId, EventId};
use crate::state::Ledger;
use crate::version;

/// A person and the waiting room that has admitted them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PassOwner {
    pub buyer: BuyerId,
    /// The number of the sale phase; 0 for the event's own waiting room.
    pub phase: u8,
}

impl Order {
    /// The owner of the pass with which the seats were reserved; `None` if it is the order's buyer, or if there was no pass.
    pub fn pass_owner(&self) -> Option<PassOwner> {
        self.rare.as_ref()?.pass_owner.as_deref().copied()
    }

    /// Sets the pass's owner. The order must not be in the table, which indexes it.
    pub(super) fn set_pass_owner(&mut self, owner: Option<PassOwner>) {
        let owner = owner.filter(|it| it.buyer != self.buyer);
        if owner != self.pass_owner() {
            self.change_rare(|rare| rare.pass_owner = owner.map(Box::new));
        }
    }
}

impl Ledger {
    /// The pass's owner for an order that takes over seats of `earlier`.
    pub(super) fn pass_owner_after(&self, earlier: &Order) -> Option<PassOwner> {
        if self.version < version::PASSES_COUNTED || planted!(BuyerChangeFreesAdmission) {
            return None;
        }
        let own = earlier.pass_index().map(|_| PassOwner {
            buyer: earlier.buyer,
            phase: earlier.phase_number(),
        });
        earlier.pass_owner().or(own)
    }

    /// Number of the held or sold seats that other buyers have from a pass, without extras. The pass of a phase covers all nights of
    /// the tour, so its tickets also count after an exchange for another night.
    pub(super) fn seats_handed_over(&self, event: EventId, owner: PassOwner) -> u16 {
        if !self.orders.has_pass_owners() {
            return 0;
        }
        let others = self.other_nights(event).filter(|_| owner.phase > 0);
        let nights: Vec<EventId> = others.map(|it| it.event).chain([event]).collect();
        let seats = |order: &Order| {
            let exchanges = order.later_exchanges();
            let within = exchanges.filter(|link| nights.contains(&link.event));
            let exchanged = within.fold(0, |places, link| places | link.places);
            let own = match order.state() {
                OrderState::Refunding | OrderState::Refunded => 0,
                _ => self.admission_count(order),
            };
            own + self.admissions_among(order, exchanged)
        };
        let orders = nights
            .iter()
            .flat_map(|night| self.orders.of_pass_owner(*night, owner));
        orders.map(seats).fold(0, u16::saturating_add)
    }

    /// Names the pass's owner in the orders that changed their buyer before the cluster reaches `next`. Only the orders of phases
    /// have kept their pass, and the owner's session has its index.
    pub(crate) fn record_pass_owners(&mut self, next: u16) {
        if !(self.version < version::PASSES_COUNTED && next >= version::PASSES_COUNTED) {
            return;
        }
        let mut changed = Vec::new();
        for phase in self.all_phases() {
            let sessions = self.buyers.sorted_of(phase.event);
            let owners = sessions.filter_map(|(key, it)| Some((it.session?.index, key.buyer)));
            let owners: BTreeMap<u64, BuyerId> = owners.collect();
            let nights = self.other_nights(phase.event);
            let nights = nights.filter(|it| !self.archive.is_sealed(it.event));
            for (_, order) in nights.flat_map(|it| self.orders.of_event(it.event, 0)) {
                let owner = order.pass_index().and_then(|index| owners.get(&index));
                if let Some(&buyer) = owner.filter(|it| **it != order.buyer) {
                    let (mut order, phase) = (order.clone(), order.phase_number());
                    order.set_pass_owner(Some(PassOwner { buyer, phase }));
                    changed.push(order);
                }
            }
        }
        for order in changed {
            self.orders.put(order);
        }
    }
}
