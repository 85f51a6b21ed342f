//! The state of one node's replicas, as `GET /admin/audit?group=N` shows it for each shard.

use serde::Deserialize;
use server::verification_view::{LimitView, VerificationView};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    /// The node's address, for messages.
    pub node: String,
    /// A shard node has only some shards, which change when they are moved.
    pub is_shard_node: bool,
    /// One element for each shard that the node has.
    pub groups: Vec<Group>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Group {
    /// Number of the shard; 0 for the contents of an archived event.
    #[serde(skip)]
    pub shard: u32,
    /// Index of the last applied entry.
    pub applied: u64,
    /// The ledger's clock, in ms since the Unix epoch.
    pub now_ms: u64,
    /// Digest of the whole state.
    pub digest: String,
    /// Orders for which this is the home shard.
    pub orders: Vec<Order>,
    /// Sections whose seats belong to this shard.
    pub sections: Vec<Section>,
    /// The first violated invariant of the ledger, as the node reports it.
    #[serde(default)]
    pub broken: Option<String>,
}

impl Group {
    /// Reads the response of `GET /admin/audit`.
    pub fn from_view(view: &VerificationView) -> Self {
        let view = serde_json::to_value(view).expect("plain data under plain keys");
        let group: Self = serde_json::from_value(view).expect("it has all fields of a group");
        group.normalized()
    }

    /// Brings the orders and sales into the same order on every node.
    pub(super) fn normalized(mut self) -> Self {
        self.orders.sort_by(|a, b| a.order_id.cmp(&b.order_id));
        self.sections.iter_mut().for_each(Section::normalize);
        self
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Order {
    pub order_id: String,
    /// The ledger's `OrderPhase`, in any case: `paid`, `held`, `closed`...
    pub phase: String,
    /// Price in minor units.
    #[serde(default)]
    pub amount: u64,
    /// Balance of the account `provider` in its postings. `None` if it was never paid.
    #[serde(default)]
    pub at_provider: Option<i64>,
    /// The part of that which the provider has to refund, and may have refunded already.
    #[serde(default)]
    pub pending_refunds: u64,
    /// ISO 4217; empty if the node does not report it.
    #[serde(default)]
    pub currency: String,
    /// Ids of the tickets.
    #[serde(default)]
    pub tickets: Vec<String>,
}

impl Order {
    pub fn is_paid(&self) -> bool {
        self.phase.eq_ignore_ascii_case("paid")
    }

    /// Whether messages or payment calls for the order are still in progress.
    pub fn is_in_progress(&self) -> bool {
        let phases = [
            "opening",
            "paying",
            "in_doubt",
            "indoubt",
            "committed",
            "refunding",
            "cancelling",
            "awaitingbuyer",
        ];
        phases.iter().any(|phase| self.phase.eq_ignore_ascii_case(phase))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Section {
    pub event_id: String,
    /// The section's name or number.
    pub section: serde_json::Value,
    pub available: u64,
    pub held: u64,
    /// Seats whose payment is in progress.
    pub pinned: u64,
    pub sold: u64,
    /// Seats that are not for sale.
    pub blocked: u64,
    pub sold_seats: Vec<SoldSeat>,
    /// Empty unless it is a price tier.
    #[serde(default)]
    pub limits: Vec<LimitView>,
}

impl Section {
    pub fn name(&self) -> String {
        let name = self.section.as_str().map(str::to_owned);
        name.unwrap_or_else(|| self.section.to_string())
    }

    /// Sorts the sold seats, and removes the section's name where it stands for the id of a seat without a
    /// number.
    pub fn normalize(&mut self) {
        for sale in &mut self.sold_seats {
            if sale.seat.as_deref() == self.section.as_str() {
                sale.seat = None;
            }
        }
        self.sold_seats.sort();
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub struct SoldSeat {
    /// `None` in a standing section.
    #[serde(default)]
    pub seat: Option<String>,
    pub order_id: String,
    #[serde(default)]
    pub ticket_id: Option<String>,
}
