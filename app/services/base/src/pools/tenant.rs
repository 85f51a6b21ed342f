//! The key by which a [`ResourcePool`](super::Pool) is divided: first by house, and within a house by caller.

use ledger::BuyerId;
use people::HouseId;

use crate::address_block::AddressBlock;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tenant {
    /// `None` for buyers, visitors and background jobs, which count as one further house.
    pub house: Option<HouseId>,
    pub member: Member,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Member {
    /// All callers that are not told apart, together.
    #[default]
    Unknown,
    Address(AddressBlock),
    /// A person or a key.
    Person(BuyerId),
    /// The house's share is not divided further.
    All,
}

impl Tenant {
    /// A buyer belongs to no house.
    pub fn of_buyer(buyer: BuyerId) -> Self {
        let member = Member::Person(buyer);
        Self { house: None, member }
    }

    /// Tells unknown callers apart by their address.
    #[must_use]
    pub fn or_client(self, client: Option<AddressBlock>) -> Self {
        let member = match (self.member, client) {
            (Member::Unknown, Some(client)) => Member::Address(client),
            (member, _) => member,
        };
        Self { member, ..self }
    }
}
