//! One payment account from a node's settings, with its gateway and the id that the provider has given to the account.

use std::sync::{Arc, OnceLock};

use catalogue::AccountSettings;
use ledger::payments::DEFAULT_ACCOUNT;

use super::Account;
use super::named::Named;
use crate::PaymentGateway;

pub(super) struct Entry {
    /// The account's settings. Their field `id` is empty, because the provider states the id later.
    settings: AccountSettings,
    /// The gateway through which this account's payment provider is called. The payment references that it returns are
    /// the provider's own ids, without the account's name as a prefix.
    pub(super) gateway: Arc<dyn PaymentGateway>,
    /// The provider's id of the account. It is set once the provider has answered [`PaymentGateway::account_id`].
    pub(super) id: OnceLock<Option<String>>,
    names: NameList,
}

/// A cache of the [`Account`] values for one configured payment account. Stored payments can refer to the account by
/// different names, for example after a rename, and the cache has one value for each name. The list only grows, so
/// callers can borrow from it without a lock.
#[derive(Default)]
struct NameList(OnceLock<Box<(Account, NameList)>>);

impl Entry {
    /// Creates the entry for one payment account in the node's settings. `houses` are the houses that use the account.
    /// If `houses` contains `None`, the account also serves every house that is not assigned to any account.
    pub(super) fn new(
        name: String,
        gateway: Arc<dyn PaymentGateway>,
        fallback: Option<String>,
        houses: &[Option<u128>],
    ) -> Self {
        let settings = AccountSettings {
            name,
            provider: gateway.name().to_owned(),
            id: String::new(),
            houses: houses.iter().flatten().copied().collect(),
            has_other_houses: houses.contains(&None),
            fallback: fallback.unwrap_or_default(),
            mode: gateway.mode(),
        };
        Self {
            settings,
            gateway,
            id: OnceLock::new(),
            names: NameList::default(),
        }
    }

    /// The account's name in the node's settings.
    pub(super) fn name(&self) -> &str {
        &self.settings.name
    }

    pub(super) fn settings(&self) -> AccountSettings {
        AccountSettings {
            id: self.id.get().cloned().flatten().unwrap_or_default(),
            ..self.settings.clone()
        }
    }

    /// Returns this payment account under the name `name`. The returned gateway adds `name` as a prefix to the
    /// provider's payment ids, so that a stored id shows its account. No prefix is added if `name` is that of the
    /// default account.
    pub(super) fn under(&self, name: &str) -> &Account {
        let new = || {
            let gateway: Arc<dyn PaymentGateway> = match name {
                DEFAULT_ACCOUNT => self.gateway.clone(),
                _ => Arc::new(Named::new(name.to_owned(), self.gateway.clone())),
            };
            let account = Account {
                name: name.to_owned(),
                gateway,
                is_called: Arc::default(),
            };
            Box::new((account, NameList::default()))
        };
        let mut list = &self.names;
        loop {
            let (account, rest) = &**list.0.get_or_init(new);
            if account.name == name {
                return account;
            }
            list = rest;
        }
    }
}
