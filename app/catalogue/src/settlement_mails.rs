//! Recipients of the daily email with the settlement of an event or a tour, and the latest morning that each has got.
//!
//! A recipient is removed with their last email, or at their own request. Otherwise the list ends when its event, or
//! the last member of its tour, is deleted or archived.

use std::collections::BTreeSet;

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

pub const RECIPIENTS_MAX: usize = 10;
/// The entries of one mailbox in all lists of a house. Nobody confirms an address, so this limits what a stranger gets.
pub const ENTRIES_PER_MAILBOX_MAX: usize = 5;
/// An address of 254 bytes with its language and origin, encrypted.
const CONTACT_BYTES_MAX: usize = 512;

/// The subject of a settlement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SettlementScope {
    /// The event, or the id of the tour.
    pub event: EventId,
    pub is_tour: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    /// The pseudonym of the address, unique in the list. It need not have an account.
    pub person: BuyerId,
    /// The pseudonym that the address shares with its aliases.
    pub mailbox: BuyerId,
    /// Address, language and origin, encrypted.
    pub contact: Bytes,
    /// No email is due for a morning up to this time. It begins as the time at which the recipient was added.
    pub mailed_until: Timestamp,
}

impl Catalogue {
    pub fn settlement_recipients(&self, scope: SettlementScope) -> &[Recipient] {
        self.settlement_mails.get(&scope).map_or(&[], Vec::as_slice)
    }

    /// The lists that are not empty.
    pub fn settlement_mails(&self) -> impl Iterator<Item = (SettlementScope, &[Recipient])> {
        let lists = self.settlement_mails.iter();
        lists.map(|(scope, recipients)| (*scope, recipients.as_slice()))
    }

    /// `None` if neither the event nor a member of the tour is live.
    pub fn settlement_house(&self, scope: SettlementScope) -> Option<u128> {
        let record = if scope.is_tour {
            self.tour(scope.event).next()
        } else {
            self.event(scope.event)
        };
        record.map(|it| it.organizer)
    }

    pub(crate) fn is_live_scope(&self, scope: SettlementScope) -> bool {
        self.settlement_house(scope).is_some()
    }

    /// The first of a list's new `recipients` whose mailbox would exceed [`ENTRIES_PER_MAILBOX_MAX`].
    pub fn excess_settlement_recipient(&self, scope: SettlementScope, recipients: &[Recipient]) -> Option<BuyerId> {
        let house = self.settlement_house(scope);
        let entries = |mailbox: BuyerId| {
            self.settlement_mails()
                .filter(|(other, _)| *other != scope && self.settlement_house(*other) == house)
                .flat_map(|(_, list)| list)
                .chain(recipients)
                .filter(|it| it.mailbox == mailbox)
                .count()
        };
        recipients
            .iter()
            .find(|it| entries(it.mailbox) > ENTRIES_PER_MAILBOX_MAX)
            .map(|it| it.person)
    }

    /// Whether archiving the event would end a list before its last email.
    pub fn awaits_settlement_mail(&self, event: EventId) -> bool {
        let Some(record) = self.event(event).filter(|it| !it.plan.is_phase()) else {
            return false;
        };
        let has_list = |event, is_tour| self.settlement_mails.contains_key(&SettlementScope { event, is_tour });
        let tour = record.plan.tour_id();
        let is_last_night = self.tour(tour).all(|it| it.plan.is_phase() || it.plan.event == event);
        has_list(event, false) || is_last_night && has_list(tour, true)
    }

    pub(crate) fn set_settlement_recipients(
        &mut self,
        scope: SettlementScope,
        replaces: &[BuyerId],
        recipients: &[Recipient],
    ) -> CatalogueOutcome {
        if !self.is_live_scope(scope) {
            return Err(CatalogueRejection::EventUnknown);
        }
        let mut people = BTreeSet::new();
        let is_valid = |it: &Recipient| it.contact.len() <= CONTACT_BYTES_MAX && people.insert(it.person);
        if recipients.len() > RECIPIENTS_MAX
            || !recipients.iter().all(is_valid)
            || self.excess_settlement_recipient(scope, recipients).is_some()
        {
            return Err(CatalogueRejection::EventInvalid);
        }
        let known = self.settlement_recipients(scope);
        let present = || known.iter().map(|it| it.person);
        let is_repeated = present().eq(recipients.iter().map(|it| it.person));
        if !is_repeated && !present().eq(replaces.iter().copied()) {
            // The list has no counter.
            return Err(CatalogueRejection::VersionConflict { version: 0 });
        }
        let with_progress = |new: &Recipient| {
            let before = known.iter().find(|it| it.person == new.person);
            Recipient {
                mailed_until: before.unwrap_or(new).mailed_until,
                ..new.clone()
            }
        };
        let recipients = recipients.iter().map(with_progress).collect();
        self.store_recipients(scope, recipients);
        Ok(CatalogueAcceptance::SettingsRecorded)
    }

    /// An unknown recipient is no error, because an admin can remove one while the email is sent.
    pub(crate) fn record_settlement_mailed(
        &mut self,
        scope: SettlementScope,
        person: BuyerId,
        morning: Timestamp,
        is_last: bool,
    ) -> CatalogueOutcome {
        let mut recipients = self.settlement_recipients(scope).to_vec();
        recipients.retain(|it| !is_last || it.person != person);
        for recipient in recipients.iter_mut().filter(|it| it.person == person) {
            recipient.mailed_until = recipient.mailed_until.max(morning);
        }
        self.store_recipients(scope, recipients);
        Ok(CatalogueAcceptance::SettingsRecorded)
    }

    /// Removes the lists that have ended with `event`, a member of `tour`.
    pub(crate) fn drop_settlement_mails(&mut self, event: EventId, tour: EventId) {
        for (event, is_tour) in [(event, false), (tour, true)] {
            let scope = SettlementScope { event, is_tour };
            if !self.is_live_scope(scope) {
                self.settlement_mails.remove(&scope);
            }
        }
    }

    fn store_recipients(&mut self, scope: SettlementScope, recipients: Vec<Recipient>) {
        if recipients.is_empty() {
            self.settlement_mails.remove(&scope);
        } else {
            self.settlement_mails.insert(scope, recipients);
        }
    }
}
