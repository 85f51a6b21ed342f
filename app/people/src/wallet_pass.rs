//! Phones with tickets in Apple Wallet, which want to know when a ticket changes.
//!
//! A phone is known by a keyed hash of the id that Apple Wallet has chosen for it, and its push token is encrypted.
//! Both belong to the buyer, and are deleted with the buyer's other data, or some time after the event.

use bytes::Bytes;
use ledger::{BuyerId, TicketId, Timestamp};

use crate::limits::PUSH_TOKEN_BYTES_MAX;
use crate::owners::Record;
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// A phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WalletDeviceId(pub u128);

/// A ticket on a phone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WalletPass {
    /// The buyer.
    pub person: BuyerId,
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub push_token: Bytes,
    /// A hash of what the phone shows, or was told to fetch.
    pub shown: u64,
    /// When it is deleted.
    pub until: Timestamp,
}

/// What became of a notice to a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PassNotice {
    pub device: WalletDeviceId,
    pub ticket: TicketId,
    /// See [`WalletPass::shown`].
    pub shown: u64,
    /// The phone does not have the ticket any more.
    pub is_gone: bool,
}

impl People {
    /// A ticket on a phone.
    pub fn wallet_pass(&self, device: WalletDeviceId, ticket: TicketId) -> Option<&WalletPass> {
        self.wallet_passes.get(&(device, ticket))
    }

    /// The tickets on a phone.
    pub fn wallet_passes_on(&self, device: WalletDeviceId) -> impl Iterator<Item = TicketId> {
        let on_device = (device, TicketId(0))..=(device, TicketId(u128::MAX));
        let passes = self.wallet_passes.range(on_device);
        passes.map(|((_, ticket), _)| *ticket)
    }

    /// A person's tickets on phones, with their ends.
    pub fn wallet_passes_of(&self, person: BuyerId) -> impl Iterator<Item = (TicketId, Timestamp)> {
        self.keys_of(person)
            .filter_map(move |key| Some((key.1, self.wallet_passes.get(&key)?.until)))
    }

    /// All tickets on phones behind `last`, in the order of their keys.
    pub fn wallet_passes_after(
        &self,
        last: Option<(WalletDeviceId, TicketId)>,
    ) -> impl Iterator<Item = (WalletDeviceId, TicketId, &WalletPass)> {
        use std::ops::Bound::{Excluded, Unbounded};
        let passes = self.wallet_passes.range((last.map_or(Unbounded, Excluded), Unbounded));
        passes.map(|((device, ticket), pass)| (*device, *ticket, pass))
    }

    pub(crate) fn add_wallet_pass(
        &mut self,
        device: WalletDeviceId,
        ticket: TicketId,
        pass: &WalletPass,
    ) -> PeopleOutcome {
        if pass.push_token.len() > PUSH_TOKEN_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let is_new = !self.wallet_passes.contains_key(&(device, ticket));
        let is_full = || {
            self.wallet_passes.len() >= self.limits.wallet_passes
                || self.keys_of(pass.person).count() >= self.limits.wallet_passes_per_person
        };
        if is_new && is_full() {
            return Err(PeopleRejection::Full);
        }
        self.remove_wallet_pass(device, ticket);
        if pass.until > self.now {
            self.insert_wallet_pass(device, ticket, pass.clone());
        }
        Ok(PeopleAcceptance::WalletPassesSaved)
    }

    pub(crate) fn insert_wallet_pass(&mut self, device: WalletDeviceId, ticket: TicketId, pass: WalletPass) {
        self.wallet_passes_by_person.insert((pass.person, device, ticket));
        self.wallet_passes_by_end.insert((pass.until, device, ticket));
        self.wallet_passes.insert((device, ticket), pass);
    }

    pub(crate) fn remove_wallet_pass(&mut self, device: WalletDeviceId, ticket: TicketId) {
        if let Some(pass) = self.wallet_passes.remove(&(device, ticket)) {
            self.wallet_passes_by_person.remove(&(pass.person, device, ticket));
            self.wallet_passes_by_end.remove(&(pass.until, device, ticket));
            self.owners.note_removal(Record::wallet_pass(device, ticket));
        }
    }

    /// Notices about tickets that a phone has removed meanwhile change nothing.
    pub(crate) fn record_pass_notices(&mut self, notices: &[PassNotice]) -> PeopleOutcome {
        for notice in notices {
            if notice.is_gone {
                self.remove_wallet_pass(notice.device, notice.ticket);
            } else if let Some(pass) = self.wallet_passes.get_mut(&(notice.device, notice.ticket)) {
                pass.shown = notice.shown;
            }
        }
        Ok(PeopleAcceptance::WalletPassesSaved)
    }

    pub(crate) fn forget_wallet_passes_of(&mut self, person: BuyerId) {
        let passes: Vec<_> = self.keys_of(person).collect();
        for (device, ticket) in passes {
            self.remove_wallet_pass(device, ticket);
        }
    }

    fn keys_of(&self, person: BuyerId) -> impl Iterator<Item = (WalletDeviceId, TicketId)> {
        let first = (person, WalletDeviceId(0), TicketId(0));
        let last = (person, WalletDeviceId(u128::MAX), TicketId(u128::MAX));
        let passes = self.wallet_passes_by_person.range(first..=last);
        passes.map(|(_, device, ticket)| (*device, *ticket))
    }
}
