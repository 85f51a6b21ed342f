//! Inbox of payment webhooks that were acknowledged before a shard could apply them (ADR 0138).
//!
//! An item stays until the system group's leader has applied it. Accounts share the space as houses share other stores.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use ledger::Timestamp;
use people::shares::Usage;

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// Size of an item's account and content together.
pub const INBOX_ITEM_BYTES_MAX: usize = 2 << 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxItem {
    /// Name of the payment account that has received the webhook.
    pub account: String,
    /// Hash of the content, so that a repeated webhook is stored once.
    pub id: u128,
    /// By the clock of the node that has received it.
    pub received_at: Timestamp,
    /// The provider's event. The catalogue does not read it, and it contains no personal data.
    pub content: Bytes,
}

/// Items by account and id. No account is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Inbox(BTreeMap<String, BTreeMap<u128, Arc<InboxItem>>>);

impl Inbox {
    pub(crate) fn items(&self) -> impl Iterator<Item = &Arc<InboxItem>> + Send {
        self.0.values().flat_map(BTreeMap::values)
    }

    /// The number of all items, and of those of the account that has the most.
    pub(crate) fn usage(&self) -> Usage {
        let counts = || self.0.values().map(BTreeMap::len);
        Usage {
            own: counts().max().unwrap_or(0),
            total: counts().sum(),
        }
    }

    pub(crate) fn insert(&mut self, item: InboxItem) {
        let items = self.0.entry(item.account.clone()).or_default();
        items.insert(item.id, Arc::new(item));
    }

    pub(crate) fn remove(&mut self, account: &str, id: u128) {
        if let Some(items) = self.0.get_mut(account) {
            items.remove(&id);
            if items.is_empty() {
                self.0.remove(account);
            }
        }
    }
}

impl Catalogue {
    /// The stored webhooks, by account and id.
    pub fn inbox(&self) -> impl Iterator<Item = &Arc<InboxItem>> {
        self.inbox.items()
    }

    pub(crate) fn store_inbox_item(&mut self, item: &InboxItem) -> CatalogueOutcome {
        let own = self.inbox.0.get(&item.account);
        if own.is_some_and(|it| it.contains_key(&item.id)) {
            return Ok(CatalogueAcceptance::InboxUpdated);
        }
        let usage = Usage {
            own: own.map_or(0, BTreeMap::len) + 1,
            total: self.inbox.usage().total + 1,
        };
        let size = self.capacity.inbox_items;
        if item.account.len() + item.content.len() > INBOX_ITEM_BYTES_MAX
            || usage.total > size
            || !usage.is_within_share(size)
        {
            return Err(CatalogueRejection::InboxMax);
        }
        self.inbox.insert(item.clone());
        Ok(CatalogueAcceptance::InboxUpdated)
    }
}
