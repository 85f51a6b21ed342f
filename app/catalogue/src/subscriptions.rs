//! Subscriptions of houses to the feed, for outgoing webhooks (ADR 0092).
//!
//! Every change of the settings or of the position by a member starts a new revision. The sender's reports move the
//! position only within the revision that they name, and only forwards, so a late report cannot undo a replay or skip
//! facts of a new filter.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};
use people::HouseId;
use people::shares::Usage;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use super::deliveries::{Attempt, FeedPosition, Message, Retry};
use super::records::KeyId;

/// Subscriptions of all houses. Each has at most one request in progress.
pub const SUBSCRIPTIONS_MAX: usize = 1_000;
pub const SUBSCRIPTIONS_PER_HOUSE_MAX: usize = 16;
pub const URL_BYTES_MAX: usize = 2_000;
/// With nonce and tag.
const SEALED_URL_BYTES_MAX: usize = URL_BYTES_MAX + 64;
pub const DESCRIPTION_CHARS_MAX: usize = 200;
/// Types in a filter.
pub const TYPES_MAX: usize = 64;
/// Bytes of a type, and of the id of a message.
pub const NAME_BYTES_MAX: usize = 64;
/// How long a secret still signs after a rotation.
pub const SECRET_OVERLAP_MS: u64 = 24 * 3_600_000;
/// Earlier secrets that still sign. A further rotation ends the oldest.
pub const PREVIOUS_SECRETS_MAX: usize = 3;
/// Messages of one subscription that wait for their single attempt.
pub const QUEUED_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SubscriptionId(pub u128);

/// It can contain a token, so `Debug` does not show it.
#[derive(Clone, PartialEq, Eq)]
pub struct ReceiverUrl(pub String);

impl fmt::Debug for ReceiverUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ReceiverUrl(..)")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    Hmac,
    Ed25519,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Enabled,
    DisabledByMember,
    DisabledAfterFailures,
    /// The receiver has answered 410.
    DisabledByReceiver,
}

/// The member of the house who has chosen a subscription's receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Admin {
    pub person: BuyerId,
    /// Whether an operator had made the person an organizer. Keys and the staff of identity providers have no such
    /// record.
    pub is_staff: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Empty if there is a `sealed_url`.
    pub url: ReceiverUrl,
    /// The encrypted URL. From cluster version 6 on.
    pub sealed_url: Bytes,
    /// `None`: an operator has chosen the receiver, or the cluster version was below 6.
    pub admin: Option<Admin>,
    /// The API key that has chosen the receiver, or has taken it over. From cluster version 8 on.
    pub key: Option<KeyId>,
    pub description: String,
    /// Empty: the default types.
    pub types: Vec<String>,
    /// `None`: all events of the house.
    pub event: Option<EventId>,
    pub state: State,
}

impl Settings {
    pub(crate) fn has_admin_fields(&self) -> bool {
        !self.sealed_url.is_empty() || self.admin.is_some()
    }

    pub(crate) fn is_valid(&self) -> bool {
        self.url.0.len() <= URL_BYTES_MAX
            && self.sealed_url.len() <= SEALED_URL_BYTES_MAX
            && self.description.chars().count() <= DESCRIPTION_CHARS_MAX
            && self.types.len() <= TYPES_MAX
            && self.types.iter().all(|name| name.len() <= NAME_BYTES_MAX)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PreviousSecret {
    pub generation: u128,
    pub expires_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewSubscription {
    pub id: SubscriptionId,
    pub house: HouseId,
    /// The proposer's time.
    pub at: Timestamp,
    pub scheme: Scheme,
    pub generation: u128,
    pub settings: Settings,
    pub position: FeedPosition,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subscription {
    pub id: SubscriptionId,
    pub house: HouseId,
    pub created_at: Timestamp,
    /// From 1.
    pub revision: u64,
    pub settings: Settings,
    pub scheme: Scheme,
    /// The secret is derived from this number and a key that is not in the replicated state.
    pub generation: u128,
    /// Oldest first. Expired ones are removed by the next rotation.
    pub previous_secrets: Vec<PreviousSecret>,
    /// Everything before it has been delivered or skipped.
    pub position: FeedPosition,
    /// `None` unless the next message has failed.
    pub retry: Option<Retry>,
    /// Id of the latest replay, so that a repeated request does not rewind again.
    pub replay: Option<u128>,
    pub queued: Vec<Message>,
    /// Oldest first.
    pub log: Vec<Attempt>,
    /// Whether the admins have an email about its having stopped. False again once it runs. From cluster version 6 on.
    pub is_reported: bool,
}

impl Subscription {
    pub fn is_enabled(&self) -> bool {
        self.settings.state == State::Enabled
    }

    pub(crate) fn start_revision(&mut self) {
        self.revision = self.revision.saturating_add(1);
    }
}

pub type Subscriptions = BTreeMap<SubscriptionId, Arc<Subscription>>;

pub(crate) const UPDATED: CatalogueOutcome = Ok(CatalogueAcceptance::SubscriptionUpdated);

impl Catalogue {
    pub fn subscriptions(&self) -> &Subscriptions {
        &self.subscriptions
    }

    pub(crate) fn subscriptions_of(&self, house: HouseId) -> usize {
        let all = self.subscriptions.values();
        all.filter(|known| known.house == house).count()
    }

    fn subscription_mut(&mut self, id: SubscriptionId) -> Result<&mut Subscription, CatalogueRejection> {
        let known = self.subscriptions.get_mut(&id).map(Arc::make_mut);
        known.ok_or(CatalogueRejection::SubscriptionUnknown)
    }

    pub(crate) fn create_subscription(&mut self, new: &NewSubscription) -> CatalogueOutcome {
        match self.subscriptions.get(&new.id) {
            Some(known) if known.house == new.house => return UPDATED,
            Some(_) => return Err(CatalogueRejection::SubscriptionInvalid),
            None => {}
        }
        if !new.settings.is_valid() || !new.position.fits(self.shards) {
            return Err(CatalogueRejection::SubscriptionInvalid);
        }
        let usage = Usage {
            own: self.subscriptions_of(new.house) + 1,
            total: self.subscriptions.len() + 1,
        };
        let size = self.capacity.subscriptions;
        if usage.own > SUBSCRIPTIONS_PER_HOUSE_MAX || usage.total > size || !self.allows(usage, size) {
            return Err(CatalogueRejection::SubscriptionsMax);
        }
        let subscription = Subscription {
            id: new.id,
            house: new.house,
            created_at: new.at,
            revision: 1,
            settings: new.settings.clone(),
            scheme: new.scheme,
            generation: new.generation,
            previous_secrets: Vec::new(),
            position: new.position.clone(),
            retry: None,
            replay: None,
            queued: Vec::new(),
            log: Vec::new(),
            is_reported: false,
        };
        self.subscriptions.insert(new.id, Arc::new(subscription));
        UPDATED
    }

    pub(crate) fn change_subscription(
        &mut self,
        id: SubscriptionId,
        expected: u64,
        settings: &Settings,
    ) -> CatalogueOutcome {
        let known = self.subscription_mut(id)?;
        if known.settings == *settings {
            return UPDATED;
        }
        if known.revision != expected {
            return Err(CatalogueRejection::SubscriptionConflict);
        }
        if !settings.is_valid() {
            return Err(CatalogueRejection::SubscriptionInvalid);
        }
        known.settings = settings.clone();
        known.is_reported &= !known.is_enabled();
        known.retry = None;
        known.start_revision();
        UPDATED
    }

    pub(crate) fn record_reported(&mut self, id: SubscriptionId, revision: u64) -> CatalogueOutcome {
        let known = self.subscription_mut(id)?;
        known.is_reported |= known.revision == revision;
        UPDATED
    }

    pub(crate) fn rotate_secret(&mut self, id: SubscriptionId, generation: u128, at: Timestamp) -> CatalogueOutcome {
        let known = self.subscription_mut(id)?;
        let previous = &mut known.previous_secrets;
        if known.generation == generation || previous.iter().any(|old| old.generation == generation) {
            return UPDATED;
        }
        previous.retain(|old| old.expires_at > at);
        if previous.len() >= PREVIOUS_SECRETS_MAX {
            previous.remove(0);
        }
        previous.push(PreviousSecret {
            generation: known.generation,
            expires_at: Timestamp(at.0.saturating_add(SECRET_OVERLAP_MS)),
        });
        known.generation = generation;
        UPDATED
    }

    pub(crate) fn replay_feed(
        &mut self,
        id: SubscriptionId,
        request: u128,
        position: &FeedPosition,
    ) -> CatalogueOutcome {
        let fits = position.fits(self.shards);
        let known = self.subscription_mut(id)?;
        if known.replay == Some(request) {
            return UPDATED;
        }
        if !fits {
            return Err(CatalogueRejection::SubscriptionInvalid);
        }
        known.replay = Some(request);
        known.position = position.clone();
        known.retry = None;
        known.start_revision();
        UPDATED
    }

    pub(crate) fn queue_message(&mut self, id: SubscriptionId, message: Message) -> CatalogueOutcome {
        let known = self.subscription_mut(id)?;
        let is_queued = known.queued.iter().any(|queued| queued.id == message.id);
        if is_queued || known.log.iter().any(|attempt| attempt.id == message.id) {
            return UPDATED;
        }
        if known.queued.len() >= QUEUED_MAX {
            return Err(CatalogueRejection::QueuedMessagesMax);
        }
        known.queued.push(message);
        UPDATED
    }
}
