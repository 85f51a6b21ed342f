//! Seats that count against the queue pass of a person other than the order's buyer (P7).
//!
//! One queue pass must not buy more seats than the limit per person, even if its orders are passed on to other buyers.
//! An order that changes its buyer therefore records who owns the pass. The order stays in that owner's home shard, so
//! its seats are counted when the owner reserves again with the same pass.
//!
//! The seats are counted from the orders each time. An order that has ended or was refunded thus stops counting by
//! itself.

use std::collections::BTreeMap;

use probes::planted;

use super::pass_index::PassOwner;
use super::{Order, OrderState};
use crate::ids::{BuyerId, EventId, OrderId};
use crate::state::Ledger;
use crate::version;

impl Order {
    /// The owner of the pass with which the seats were reserved; `None` if it is the order's buyer, or if there was no
    /// pass.
    pub fn pass_owner(&self) -> Option<PassOwner> {
        self.rare.as_ref()?.pass_owner.as_deref().copied()
    }

    /// Sets the person whose waiting room pass has reserved the seats. Call it only while the order is not in the order
    /// table, because the table has an index on this value.
    pub(super) fn set_pass_owner(&mut self, owner: Option<PassOwner>) {
        let owner = owner.filter(|it| it.buyer != self.buyer);
        if owner != self.pass_owner() {
            self.change_rare(|rare| rare.pass_owner = owner.map(Box::new));
        }
    }
}

impl Ledger {
    /// The pass owner to record when another buyer's order takes over the seats of the order `earlier`. This is the
    /// person whose queue pass originally reserved the seats. `None` if the seats were reserved without a pass, and
    /// below cluster version 7.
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

    /// Number of seats that were reserved with the queue pass of `owner` and now belong to other buyers. Held and sold
    /// seats count; extras do not. If the pass is for a sale phase of a tour, the count covers all nights, including
    /// tickets that were exchanged for another night.
    pub(super) fn seats_handed_over(&self, event: EventId, owner: PassOwner) -> u16 {
        if !self.orders.has_pass_owners() {
            return 0;
        }
        let others = self.other_nights(event).filter(|_| owner.phase > 0);
        let nights: Vec<EventId> = others.map(|it| it.event).chain([event]).collect();
        let of_owner = |night: &EventId| self.orders.of_pass_owner(*night, owner);
        let mut orders: Vec<&Order> = nights.iter().flat_map(of_owner).collect();
        let mut seats = 0u16;
        while let Some(order) = orders.pop() {
            if !matches!(order.state(), OrderState::Refunding | OrderState::Refunded) {
                seats = seats.saturating_add(self.admission_count(order));
            }
            let exchanges = order.later_exchanges();
            for link in exchanges.filter(|link| nights.contains(&link.event)) {
                match self.orders.get(&link.order) {
                    Some(new) => orders.push(new),
                    // Another shard has the new order, and does not report returns of its tickets.
                    None => seats = seats.saturating_add(self.admissions_among(order, link.places)),
                }
            }
        }
        seats
    }

    /// Copies the owner of the queue pass from the reservation `earlier` to the reservation `successor`, when a clerk
    /// moves a reservation to another night of its tour. The seats thus keep counting towards the seat limit of that
    /// pass. This applies only to passes for a sale phase, which cover all nights.
    ///
    /// Both reservations are in this shard, because a move of such a reservation to another shard is refused before it
    /// reaches the ledger.
    pub(crate) fn pass_to_successor(&mut self, earlier: &Order, successor: OrderId) {
        // An order that is being paid is not moved.
        let Some(successor) = self.orders.get(&successor).filter(|_| earlier.is_hold()) else {
            return;
        };
        let is_in_tour = self.other_nights(earlier.event).any(|it| it.event == successor.event);
        let owner = earlier.pass_owner().filter(|it| it.phase > 0);
        if owner.is_some() && is_in_tour && !self.archive.is_sealed(successor.event) {
            let mut successor = successor.clone();
            successor.set_pass_owner(owner);
            self.orders.put(successor);
        }
    }

    /// Migrates orders when the cluster is upgraded to the version `PASSES_COUNTED`; `next` is the new cluster version.
    /// Each order that another buyer has taken over gets a record of the person whose queue pass originally reserved
    /// its seats.
    ///
    /// The order stores the index of the pass, and the person is found through the waiting room session with the same
    /// index. Earlier versions stored this index only for passes from a tour's sale phases, so other orders are not
    /// migrated.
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
