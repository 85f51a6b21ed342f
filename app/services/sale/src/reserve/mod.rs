//! Holds: the hot path of a sale.
//!
//! ```text
//! request ──► plan (legs by shard) ──► pass (queue token, local replica) ──► OpenOrder in the order's home shard
//!    all seats in the home shard: held by the same entry ──► 201
//!    seats in other shards: HoldLeg on all legs in parallel ──► all held ──► 201, then RecordHeld
//!                                                           └─► one refused ──► CloseOrder ──► 409
//! ```
//! At an event on several shards, a buyer's first order claims the shard of its seats as their home ([`base::homes`]).
//!
//! Only log entries hold or refuse seats; nothing is decided here. After a crash between two steps the outbox
//! relay of the home shard completes the order or releases its seats.

mod alternatives;
mod attempts;
pub mod change_buyer;
pub mod entries;
mod extras;
mod group_legs;
mod office;
mod online;
mod open_order;
pub(crate) mod orphan_rule;
mod orphan_seats;
mod others;
mod plan;
mod refusal;
mod replace;
mod ticket_types;
pub mod tiers;
mod with_voucher;

use api_types::problem::Problem;
use base::SaleContext;
use catalogue::backend::SaleBackend;
use catalogue::text;
use ledger::events::EventPlan;
use ledger::orders::Order;
use ledger::quotas::Claimant;
use ledger::{BuyerId, EventId, Ledger, OrderId, ShardId};
use sha2::{Digest, Sha256};

pub use group_legs::group_legs;
pub use office::{OfficeWish, has_order, reserve_at_office};
pub use online::reserve;
pub use others::{Search, best_wants};
pub use plan::named_seat;
pub use refusal::problem_of;

/// The value from which the order ids of a hold request are derived: the buyer's `Idempotency-Key`, or random bytes if
/// the request has no key.
pub(crate) struct Seed {
    /// The buyer's home shard, which is encoded in the order ids. If the buyer has no home shard yet, a placeholder is
    /// used: the registrar, which is the shard that will record the buyer's home.
    home: ShardId,
    bytes: [u8; 32],
    /// Whether `bytes`, the seed for generating order ids, was derived from the request's `Idempotency-Key` header.
    keyed: bool,
}

impl Seed {
    pub fn new(backend: &dyn SaleBackend, event: EventId, buyer: BuyerId, home: ShardId, key: Option<&str>) -> Self {
        let Some(key) = key else {
            return Self::random(backend, home);
        };
        let mut hash = Sha256::new();
        hash.update(b"usher order 1");
        hash.update(event.0.to_be_bytes());
        hash.update(buyer.0.to_be_bytes());
        hash.update(key.as_bytes());
        Self {
            home,
            bytes: hash.finalize().into(),
            keyed: true,
        }
    }

    pub fn random(backend: &dyn SaleBackend, home: ShardId) -> Self {
        let mut bytes = [0; 32];
        backend.entropy(&mut bytes);
        Self {
            home,
            bytes,
            keyed: false,
        }
    }

    /// Makes `wanted` the buyer's home shard, unless the buyer already has a home shard. Returns `true` if the
    /// resulting home differs from the shard that this `Seed` had assumed. In that case, the order ids derived from the
    /// `Seed` change too.
    async fn claim_home(
        &mut self,
        context: &SaleContext,
        event: &EventPlan,
        buyer: Claimant,
        wanted: Option<ShardId>,
    ) -> Result<bool, Problem> {
        let wanted = wanted.unwrap_or(self.home);
        let home = context.claim_home(event, buyer, wanted).await?;
        Ok(std::mem::replace(&mut self.home, home) != home)
    }

    /// The id of the order that the attempt `number` of a hold request opens. Each attempt gets a different id, and a
    /// repeated request with the same `Idempotency-Key` gets the same ids.
    fn order_id(&self, number: usize) -> OrderId {
        let mut bytes = self.bytes;
        if number > 0 {
            let mut hash = Sha256::new();
            hash.update(self.bytes);
            hash.update((number as u64).to_be_bytes());
            bytes = hash.finalize().into();
        }
        OrderId::new(self.home, text::id_of(bytes))
    }

    /// Finds the order that an earlier request with the same `Idempotency-Key` has opened; `None` if there is no key or
    /// no such order.
    pub async fn find_order(&self, context: &SaleContext) -> Result<Option<Order>, Problem> {
        if !self.keyed {
            return Ok(None);
        }
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(self.home, deadline).await?;
        let find = |ledger: &Ledger, _| {
            let mut orders = (0..plan::ATTEMPTS_MAX).map(|number| self.order_id(number));
            orders.find_map(|order| ledger.order(order).cloned())
        };
        context.read(self.home, find)
    }

    /// A pseudo-random offset that spreads requests for the best seats over equally good shards.
    fn shard_offset(&self) -> usize {
        usize::from(u16::from_be_bytes([self.bytes[30], self.bytes[31]]))
    }
}
