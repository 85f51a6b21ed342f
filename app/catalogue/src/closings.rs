//! Closings of tills: what somebody of the box office has counted, beside what the cluster had recorded.
//!
//! A closing is never changed. Each house numbers its own from 1 without gaps. What a closing contains is what was
//! recorded for the person in all, less what their earlier closings contain, so nothing is counted twice or left out,
//! whatever the clocks of the nodes say. A command therefore names the person's latest closing, and of two at the same
//! time the second is refused.
//!
//! A payment counts for the clerk who takes it and a refund for the one who pays it out, so the sums never shrink.
//! Payments do not name their till, so a clerk closes one till before beginning at the next.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use ledger::{BuyerId, Money, Timestamp};
use people::HouseId;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// Ten people who close their tills every day, for 25 years.
pub const CLOSINGS_PER_HOUSE_MAX: u32 = 100_000;
/// Of an encrypted remark with the till's name.
pub const CLOSING_BYTES_MAX: usize = 8 << 10;
const WAYS_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Closing {
    /// Follows from the request, so that a repetition finds the closing that the first one has made.
    pub id: u128,
    /// Who has taken the money.
    pub clerk: BuyerId,
    /// By the clock of the node that has proposed it.
    pub at: Timestamp,
    /// ISO 4217.
    pub currency: String,
    /// The cash that was in the till at the start.
    pub opening: Money,
    pub sums: Vec<ClosedSum>,
    /// Name of the till and remark, encrypted by [`people::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
}

/// The sums of one payment method.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClosedSum {
    /// 1 cash, 2 card terminal, 3 transfer.
    pub way: u8,
    pub taken: Money,
    pub returned: Money,
    /// Number of payments.
    pub payments: u32,
    /// What was counted; `None` if nobody has.
    pub counted: Option<Money>,
}

pub type Closings = BTreeMap<(HouseId, u32), Arc<Closing>>;

impl Catalogue {
    /// The closings of a house with their numbers, oldest first.
    pub fn closings(&self, house: HouseId) -> impl DoubleEndedIterator<Item = (u32, Arc<Closing>)> {
        let all = self.closings.range((house, 0)..=(house, u32::MAX));
        all.map(|((_, number), closing)| (*number, closing.clone()))
    }

    /// Stores a closing. `after` is the number of the person's latest one in this currency, and 0 if there is none.
    pub(super) fn close_till(&mut self, house: HouseId, after: u32, closing: &Closing) -> CatalogueOutcome {
        let latest = |is_wanted: &dyn Fn(&Closing) -> bool| {
            let found = self.closings(house).rev().find(|(_, known)| is_wanted(known));
            found.map(|(number, _)| number)
        };
        if let Some(number) = latest(&|known| known.id == closing.id) {
            return Ok(CatalogueAcceptance::TillClosed { number });
        }
        let of_clerk = |known: &Closing| known.clerk == closing.clerk && known.currency == closing.currency;
        if latest(&of_clerk).unwrap_or(0) != after {
            return Err(CatalogueRejection::ClosingConflict);
        }
        let is_too_large =
            closing.content.len() > CLOSING_BYTES_MAX || closing.sums.len() > WAYS_MAX || closing.currency.len() > 3;
        if is_too_large {
            return Err(CatalogueRejection::ClosingTooLarge);
        }
        let number = latest(&|_| true).unwrap_or(0) + 1;
        if number > CLOSINGS_PER_HOUSE_MAX {
            return Err(CatalogueRejection::ClosingsMax);
        }
        self.closings.insert((house, number), Arc::new(closing.clone()));
        Ok(CatalogueAcceptance::TillClosed { number })
    }
}
