//! Commands about keys of the HTTP API. A key is created once and revoked for ever.

use std::sync::Arc;

use ledger::Timestamp;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use super::records::{KeyId, KeyRecord, KeyRole};
use crate::version;

/// Stored keys, revoked ones included. When the limit is reached, the key that ended first is deleted. From
/// [`version::SCANNERS`] on, scanners do not count.
pub const KEYS_MAX: usize = 1_024;
pub const KEY_NAME_BYTES_MAX: usize = 64;

impl Catalogue {
    pub(super) fn create_key(&mut self, key: KeyId, record: &KeyRecord) -> CatalogueOutcome {
        if let Some(known) = self.keys.get(&key) {
            let same = known.revoked_at.is_none()
                && known.hash == record.hash
                && known.role == record.role
                && known.name == record.name
                && known.event == record.event
                && known.house == record.house;
            return if same {
                Ok(CatalogueAcceptance::KeyUpdated { key })
            } else {
                Err(CatalogueRejection::KeyIdTaken)
            };
        }
        if !is_valid(record) {
            return Err(CatalogueRejection::KeyInvalid);
        }
        if record.event.is_some_and(|event| self.event(event).is_none()) {
            return Err(CatalogueRejection::EventUnknown);
        }
        // A revoked key may have leaked, so what it has set up does not return.
        let is_unrevoked = |id: &KeyId| self.keys.get(id).is_some_and(|it| it.revoked_at.is_none());
        let replaced = record.replaces.filter(is_unrevoked);
        if self.has_scanner_limits(record) {
            self.make_room_for_scanner(record)?;
        } else {
            self.make_room_for_key(record.created_at)?;
        }
        if let Some(replaced) = replaced {
            self.hand_over(replaced, key);
        }
        self.keys.insert(key, record.clone());
        Ok(CatalogueAcceptance::KeyUpdated { key })
    }

    /// Makes the scanners and webhooks of the key `from` depend on the key `to`.
    fn hand_over(&mut self, from: KeyId, to: KeyId) {
        let keys = self.keys.values_mut();
        for scanner in keys.filter(|it| it.set_up_by_key == Some(from)) {
            scanner.set_up_by_key = Some(to);
        }
        let subscriptions = self.subscriptions.values_mut();
        for subscription in subscriptions.filter(|it| it.settings.key == Some(from)) {
            let subscription = Arc::make_mut(subscription);
            subscription.settings.key = Some(to);
            subscription.start_revision();
        }
    }

    fn has_scanner_limits(&self, record: &KeyRecord) -> bool {
        self.version() >= version::SCANNERS && record.is_scanner()
    }

    fn make_room_for_key(&mut self, now: Timestamp) -> Result<(), CatalogueRejection> {
        let counted = self.keys.iter();
        let counted = counted.filter(|(_, known)| !self.has_scanner_limits(known));
        if counted.clone().count() < KEYS_MAX {
            return Ok(());
        }
        // Below this version, expired keys are kept: replicas of two releases apply the same log.
        let forgets_expired = self.version() >= version::EXPIRED_KEYS_FORGOTTEN;
        let ended_at = |known: &KeyRecord| {
            let expired = known.expires_at.filter(|at| *at <= now);
            known.revoked_at.or(expired.filter(|_| forgets_expired))
        };
        let ended = counted.filter_map(|(key, known)| Some((ended_at(known)?, *key)));
        let (_, oldest) = ended.min().ok_or(CatalogueRejection::KeysMax)?;
        self.keys.remove(&oldest);
        Ok(())
    }

    /// The latest command wins, not the latest time, so that a contact from a wrong clock is replaced.
    pub(super) fn record_contact(&mut self, key: KeyId, at: Timestamp) -> CatalogueOutcome {
        let known = self.keys.get_mut(&key);
        let known = known.ok_or(CatalogueRejection::KeyUnknown)?;
        // Snapshots write "never" as 0.
        known.last_contact_at = Some(at).filter(|at| at.0 > 0);
        Ok(CatalogueAcceptance::KeyUpdated { key })
    }

    pub(super) fn revoke_key(&mut self, key: KeyId, at: Timestamp) -> CatalogueOutcome {
        let known = self.keys.get_mut(&key);
        let known = known.ok_or(CatalogueRejection::KeyUnknown)?;
        known.revoked_at.get_or_insert(at);
        Ok(CatalogueAcceptance::KeyUpdated { key })
    }
}

fn is_valid(record: &KeyRecord) -> bool {
    let expires_later = record
        .expires_at
        .is_none_or(|expires_at| expires_at > record.created_at);
    // Other roles are not limited to a house, and an event already names its house.
    let may_have_house = record.role == KeyRole::Organizer && record.event.is_none();
    (1..=KEY_NAME_BYTES_MAX).contains(&record.name.len())
        && !record.name.chars().any(char::is_control)
        && expires_later
        && (record.house.is_none() || may_have_house)
        && record.revoked_at.is_none()
}
