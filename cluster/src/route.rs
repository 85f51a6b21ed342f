//! Finds the ledger shard that is responsible for a buyer's orders or an existing order.

use std::collections::BTreeSet;

use ledger::events::EventPlan;
use ledger::quotas::Claimant;
use ledger::{OrderId, ShardId};
use sha2::{Digest, Sha256};

/// Ledger shards per cluster. An order id stores its home shard in 12 bits.
pub const SHARDS_MAX: u16 = 0x0fff;

/// The ledger shards of the cluster. Shards can be added, but never removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Router {
    /// At least 1, at most [`SHARDS_MAX`].
    shards: u16,
}

impl Router {
    /// `None` if `shards` is 0 or above [`SHARDS_MAX`].
    pub fn new(shards: u16) -> Option<Self> {
        (1..=SHARDS_MAX).contains(&shards).then_some(Self { shards })
    }

    pub fn shards(self) -> impl Iterator<Item = ShardId> {
        (1..=self.shards).map(ShardId)
    }

    pub fn count(self) -> u16 {
        self.shards
    }

    /// The home shard that an order id names; `None` if this cluster has no such shard.
    pub fn order_home(self, order: OrderId) -> Option<ShardId> {
        Some(order.home()).filter(|home| self.contains(*home))
    }

    pub fn contains(self, shard: ShardId) -> bool {
        (1..=self.shards).contains(&shard.0)
    }
}

/// The shards that have an event's sections or its waiting room. A phase is in all shards of its tour.
pub fn own_shards(plan: &EventPlan) -> BTreeSet<ShardId> {
    let sections = plan.sections.iter().map(|section| section.shard);
    let of_tour = plan.rules.tour.iter().flat_map(|tour| tour.shards());
    let shards = sections.chain(of_tour);
    shards.chain([plan.rules.waiting_room_shard]).collect()
}

/// The shard that decides about the home of a buyer or a card: that of the section which the buyer's id selects, at the
/// first night of a tour. One shard decides about all cards, so that their claims share few commands (ADR 0106).
pub fn registrar(plan: &EventPlan, claimant: Claimant) -> ShardId {
    let number = match claimant {
        Claimant::Person(buyer) => hash_number(b"home", &[plan.tour_id().0.to_be_bytes(), buyer.0.to_be_bytes()]),
        Claimant::Card(_) => 0,
    };
    let chosen = |count: usize| number.checked_rem(count as u64).unwrap_or(0) as usize;
    let shard = match &plan.rules.tour {
        Some(tour) => tour.registrars.get(chosen(tour.registrars.len())).copied(),
        None => plan.sections.get(chosen(plan.base_section_count())).map(|it| it.shard),
    };
    shard.unwrap_or_else(|| plan.first_shard())
}

/// The home of a buyer or a card, if it follows from the plan. `None` if it has to be claimed.
pub fn fixed_home(plan: &EventPlan, claimant: Claimant) -> Option<ShardId> {
    let is_spread = match &plan.rules.tour {
        Some(tour) => tour.registrars.iter().any(|it| *it != plan.first_shard()),
        None => plan.is_spread(),
    };
    if !is_spread {
        return Some(plan.first_shard());
    }
    let is_hashed = matches!(claimant, Claimant::Person(_)) && !plan.rules.claimed_homes;
    is_hashed.then(|| registrar(plan, claimant))
}

/// A uniformly distributed number. Taking it modulo a few thousand has a bias below 2^-50.
fn hash_number(label: &[u8], parts: &[[u8; 16]]) -> u64 {
    let mut hash = Sha256::new();
    hash.update(label);
    for part in parts {
        hash.update(part);
    }
    let bytes: [u8; 32] = hash.finalize().into();
    u64::from_be_bytes(bytes[..8].try_into().expect("8 of 32 bytes"))
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::events::{Area, Layout, NEVER, Tour};
    use ledger::{BuyerId, EventId, Instrument, examples};

    use super::*;

    fn plan(shards: &[u16]) -> EventPlan {
        let layout = Layout::Standing { capacity: 10 };
        let section = |shard: &u16| examples::section(ShardId(*shard), layout.clone(), Money(1));
        examples::event(EventId(7), shards.iter().map(section).collect())
    }

    #[test]
    fn buyers_are_spread_over_the_shards_of_the_sections() {
        let plan = plan(&[3, 5, 8, 5, 3, 8]);
        let mut counts = [0u32; 9];
        for buyer in 0..6_000 {
            let found = registrar(&plan, Claimant::Person(BuyerId(buyer)));
            counts[usize::from(found.0)] += 1;
        }
        assert_eq!(counts[3] + counts[5] + counts[8], 6_000, "{counts:?}");
        for shard in [3, 5, 8] {
            assert!((1_800..2_200).contains(&counts[shard]), "{counts:?}");
        }
    }

    #[test]
    fn every_member_of_a_tour_has_the_registrars_of_the_first_night() {
        let first = plan(&[3, 5, 8]);
        let people = (0..50).map(|buyer| Claimant::Person(BuyerId(buyer)));
        for claimant in people.chain([Claimant::Card(Instrument(1))]) {
            for shards in [&[8, 8, 5, 3][..], &[]] {
                let mut member = plan(shards);
                (member.event, member.rules.tour) = (EventId(9), Some(Tour::beginning_with(&first)));
                assert_eq!(registrar(&member, claimant), registrar(&first, claimant));
            }
        }
    }

    #[test]
    fn an_added_area_changes_no_registrar() {
        let (before, mut after) = (plan(&[3, 5, 8]), plan(&[3, 5, 8, 3]));
        after.sections[3].area = Some(Box::new(Area {
            kind: Default::default(),
            audience: Default::default(),
            opens_at: Default::default(),
            ends_at: NEVER,
            is_added: true,
            pools: Vec::new(),
        }));
        for claimant in (0..50).map(|buyer| Claimant::Person(BuyerId(buyer))) {
            assert_eq!(registrar(&after, claimant), registrar(&before, claimant));
        }
    }

    #[test]
    fn zero_shards_and_more_than_an_order_id_can_name_are_refused() {
        assert!(Router::new(0).is_none());
        assert!(Router::new(0x0fff).is_some());
        assert!(Router::new(0x1000).is_none());
        let router = Router::new(2).expect("2 shards");
        assert_eq!(router.order_home(OrderId::new(ShardId(2), 5)), Some(ShardId(2)));
        assert_eq!(router.order_home(OrderId::new(ShardId(3), 5)), None);
        assert_eq!(router.order_home(OrderId(0)), None);
    }
}
