//! Recipients of the daily email with the settlement of an event or a tour, and the latest morning that each has got.
//!
//! A recipient is removed with their last email. Otherwise the list ends when its event, or the last member of its
//! tour, is deleted or archived. Until then it keeps those who have unsubscribed, without their address and after the
//! others, so that their house cannot add them again.

use std::collections::BTreeSet;

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

pub const RECIPIENTS_MAX: usize = 10;
/// The entries of one mailbox in all lists of a house. Nobody confirms an address, so this limits what a stranger gets.
pub const ENTRIES_PER_MAILBOX_MAX: usize = 5;
/// The [`Recipient::mailed_until`] of one who has unsubscribed. Persisted.
pub const UNSUBSCRIBED: Timestamp = Timestamp(u64::MAX);
/// The unsubscriptions that a list keeps. The oldest one gives way.
const UNSUBSCRIBED_MAX: usize = 100;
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

/// The recipients of a stored list, and those who have unsubscribed.
fn split(list: &[Recipient]) -> (&[Recipient], &[Recipient]) {
    list.split_at(list.iter().take_while(|it| it.mailed_until != UNSUBSCRIBED).count())
}

impl Catalogue {
    fn settlement_list(&self, scope: SettlementScope) -> (&[Recipient], &[Recipient]) {
        split(self.settlement_mails.get(&scope).map_or(&[], Vec::as_slice))
    }

    pub fn settlement_recipients(&self, scope: SettlementScope) -> &[Recipient] {
        self.settlement_list(scope).0
    }

    /// The lists that have recipients.
    pub fn settlement_mails(&self) -> impl Iterator<Item = (SettlementScope, &[Recipient])> {
        let lists = self.settlement_mails.iter();
        let lists = lists.map(|(scope, list)| (*scope, split(list).0));
        lists.filter(|(_, recipients)| !recipients.is_empty())
    }

    pub fn settlement_unsubscriptions(&self) -> impl Iterator<Item = (SettlementScope, &Recipient)> {
        let lists = self.settlement_mails.iter();
        lists.flat_map(|(scope, list)| split(list).1.iter().map(move |it| (*scope, it)))
    }

    /// The first of `recipients` who is new in this list, and whose mailbox has unsubscribed from a list of its house.
    pub fn unsubscribed_recipient(&self, scope: SettlementScope, recipients: &[Recipient]) -> Option<BuyerId> {
        let (house, known) = (self.settlement_house(scope), self.settlement_recipients(scope));
        let has_unsubscribed = |new: &&Recipient| {
            self.settlement_unsubscriptions().any(|(other, it)| {
                (it.person == new.person || it.mailbox == new.mailbox) && self.settlement_house(other) == house
            })
        };
        recipients
            .iter()
            .filter(|new| known.iter().all(|it| it.person != new.person))
            .find(has_unsubscribed)
            .map(|it| it.person)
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
        let has_list = |event, is_tour| {
            !self
                .settlement_recipients(SettlementScope { event, is_tour })
                .is_empty()
        };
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
        let is_valid = |it: &Recipient| {
            it.contact.len() <= CONTACT_BYTES_MAX && it.mailed_until != UNSUBSCRIBED && people.insert(it.person)
        };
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
        if self.unsubscribed_recipient(scope, recipients).is_some() {
            return Err(CatalogueRejection::EventInvalid);
        }
        let with_progress = |new: &Recipient| {
            let before = known.iter().find(|it| it.person == new.person);
            Recipient {
                mailed_until: before.unwrap_or(new).mailed_until,
                ..new.clone()
            }
        };
        let recipients = recipients.iter().map(with_progress).collect();
        let unsubscribed = self.settlement_list(scope).1.to_vec();
        self.store_recipients(scope, recipients, unsubscribed);
        Ok(CatalogueAcceptance::SettingsRecorded)
    }

    /// An unknown recipient is no error, because an admin can remove one while the email is sent. Their unsubscription
    /// is recorded too, because a restore can have lost their entry.
    pub(crate) fn record_settlement_mailed(
        &mut self,
        scope: SettlementScope,
        person: BuyerId,
        morning: Timestamp,
        is_last: bool,
    ) -> CatalogueOutcome {
        let (recipients, unsubscribed) = self.settlement_list(scope);
        let (mut recipients, mut unsubscribed) = (recipients.to_vec(), unsubscribed.to_vec());
        let is_stopped = morning == UNSUBSCRIBED;
        if is_stopped && self.is_live_scope(scope) && unsubscribed.iter().all(|it| it.person != person) {
            let known = recipients.iter().find(|it| it.person == person);
            if unsubscribed.len() >= UNSUBSCRIBED_MAX {
                unsubscribed.remove(0);
            }
            unsubscribed.push(Recipient {
                person,
                mailbox: known.map_or(person, |it| it.mailbox),
                contact: Bytes::new(),
                mailed_until: UNSUBSCRIBED,
            });
        }
        if is_last || is_stopped {
            recipients.retain(|it| it.person != person);
        }
        for recipient in recipients.iter_mut().filter(|it| it.person == person) {
            recipient.mailed_until = recipient.mailed_until.max(morning);
        }
        self.store_recipients(scope, recipients, unsubscribed);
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

    fn store_recipients(
        &mut self,
        scope: SettlementScope,
        mut recipients: Vec<Recipient>,
        unsubscribed: Vec<Recipient>,
    ) {
        recipients.extend(unsubscribed);
        if recipients.is_empty() {
            self.settlement_mails.remove(&scope);
        } else {
            self.settlement_mails.insert(scope, recipients);
        }
    }
}
