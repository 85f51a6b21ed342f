//! Accounts that share a mailbox, and therefore its purchase limit, its uses of a promo code and its cooldown (P7, ADR
//! 0156).
//!
//! An address with a +tag is an account of its own. Before such an account reserves, the API server gives it the home
//! shard of its mailbox, and links the two there and in the shard that counts promo codes. The account without a tag
//! has the mailbox's id, so most buyers need no link.

use super::MailboxLink;
use crate::ids::{BuyerId, EventId};
use crate::limits::ACCOUNTS_PER_MAILBOX_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::quotas::{Claimant, Counter};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Handles [`Command::LinkMailbox`](crate::Command::LinkMailbox).
    pub(crate) fn link_mailbox(&mut self, event: EventId, account: BuyerId, mailbox: BuyerId) -> Outcome {
        if self.version < version::MAILBOXES {
            return Err(Rejection::VersionOld);
        }
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        if !plan.rules.counts_mailboxes || account == mailbox {
            return Err(Rejection::Malformed);
        }
        if self.is_linked(event, account, mailbox) {
            return Ok(Acceptance::Acknowledged);
        }
        if self.linked_at(event, mailbox).count() >= probes::limit(ACCOUNTS_PER_MAILBOX_MAX, 2) {
            return Err(Rejection::BuyerSeatsMax { left: 0 });
        }
        let links = self.mailbox_links.entry(event).or_default();
        for (from, to) in [(account, mailbox), (mailbox, account)] {
            let link = MailboxLink { from, to };
            links.insert(links.partition_point(|other| *other < link), link);
        }
        Ok(Acceptance::Acknowledged)
    }

    pub fn is_linked(&self, event: EventId, account: BuyerId, mailbox: BuyerId) -> bool {
        self.linked_at(event, account).any(|it| it == mailbox)
    }

    /// The other accounts of a buyer's mailbox that are linked at an event or at another night of its tour.
    pub fn other_accounts(&self, event: EventId, buyer: BuyerId) -> Vec<BuyerId> {
        if self.mailbox_links.is_empty() {
            return Vec::new();
        }
        let linked = |id| {
            let nights = self.other_nights(event).map(|it| it.event).chain([event]);
            nights.flat_map(move |night| self.linked_at(night, id))
        };
        // From an account with a tag, the first link leads to the mailbox and the second to its other accounts.
        let all = linked(buyer).flat_map(|id| linked(id).chain([id]));
        let mut others = Vec::from_iter(all.filter(|id| *id != buyer));
        others.sort_unstable();
        others.dedup();
        others
    }

    /// The tickets of a mailbox's other accounts, if `counter` belongs to one account.
    pub(crate) fn count_of_other_accounts(&self, event: EventId, counter: Counter) -> u32 {
        let (own, voucher) = match counter {
            Counter::Of(Claimant::Person(buyer)) => (buyer, None),
            Counter::Code { voucher, holder } => (BuyerId(holder), Some(voucher)),
            Counter::Of(Claimant::Card(_)) | Counter::Voucher(_) | Counter::BankTransfers => {
                return 0;
            }
        };
        let counter_of = |other: BuyerId| match voucher {
            None => Counter::person(other),
            Some(voucher) => Counter::Code {
                voucher,
                holder: other.0,
            },
        };
        let others = self.other_accounts(event, own).into_iter();
        others.fold(0, |sum, other| self.count(event, counter_of(other)).saturating_add(sum))
    }

    fn linked_at(&self, event: EventId, id: BuyerId) -> impl Iterator<Item = BuyerId> {
        let links = self.mailbox_links.get(&event).map_or(&[][..], |it| it);
        let own = links[links.partition_point(|it| it.from < id)..].iter();
        own.take_while(move |it| it.from == id).map(|it| it.to)
    }
}
