//! The cluster's payment accounts, as the log has adopted them from the nodes' settings (ADR 0138).
//!
//! The record decides which accounts a house uses. It changes only when all nodes report the same accounts, and never
//! so that payments lose their account, unless the operator has listed that account in `payments.removed_accounts`. No
//! account is ever deleted from it.

mod adoption;

use std::collections::BTreeSet;
use std::sync::Arc;

pub use self::adoption::AccountConflict;
use crate::{AccountMode, AccountSettings, Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// The value of `payments.gateway` for a shop without a payment provider. Such an account has no payments, so any other
/// can replace it.
pub const NO_PROVIDER: &str = "none";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedAccount {
    /// The name in the references of its payments. It stays when the settings rename the account, so that all payments,
    /// webhooks and lists of one account at a provider have the same name.
    pub name: String,
    /// The adopted settings. Their `name` and `fallback` are names in the settings.
    pub settings: AccountSettings,
    /// Whether the settings no longer have the account. It has no houses then.
    pub is_removed: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PaymentAccounts {
    /// In the order of their adoption; empty until the first one.
    pub(crate) accounts: Vec<RecordedAccount>,
    /// The accounts that a house has ever had as its first account or as its fallback.
    pub(crate) assigned: BTreeSet<String>,
    /// The accounts at which a node has made a call about a payment.
    pub(crate) paid: BTreeSet<String>,
    /// Whether the cluster had events below [`crate::version::SHARED_SETTINGS`]. The first adoption then adds all
    /// accounts to `paid`.
    pub(crate) has_earlier_payments: bool,
}

impl PaymentAccounts {
    /// Whether the nodes have ever agreed on their accounts. Until then, each node follows its own settings.
    pub fn is_recorded(&self) -> bool {
        !self.accounts.is_empty()
    }

    /// All accounts, removed ones included.
    pub fn iter(&self) -> impl Iterator<Item = &RecordedAccount> {
        self.accounts.iter()
    }

    /// The account that has this name in payments.
    pub fn get(&self, name: &str) -> Option<&RecordedAccount> {
        self.iter().find(|it| it.name == name)
    }

    /// A house's first account. `None` stands for the houses that no account lists.
    pub fn of_house(&self, house: Option<u128>) -> Option<&AccountSettings> {
        let mut all = self.iter().map(|it| &it.settings);
        let own = self
            .iter()
            .map(|it| &it.settings)
            .find(|it| house.is_some_and(|id| it.houses.contains(&id)));
        own.or_else(|| all.find(|it| it.has_other_houses))
    }

    /// Whether the shop's pages have to tell buyers about an account: it has test keys, or no provider.
    pub(crate) fn concerns_pages(&self) -> bool {
        let mut all = self.iter().map(|it| &it.settings);
        all.any(|it| it.mode == AccountMode::Test || it.provider == NO_PROVIDER)
    }

    pub fn has_payments(&self, name: &str) -> bool {
        self.paid.contains(name)
    }

    /// Whether an account has payments, or a house has ever had it as its first account or as its fallback. True for
    /// every name while nothing is recorded.
    pub fn may_have_been_used(&self, name: &str) -> bool {
        !self.is_recorded() || self.assigned.contains(name) || self.has_payments(name)
    }

    /// Whether two names in payments are known to denote the same account at a provider.
    pub fn are_same(&self, one: &str, other: &str) -> bool {
        let both = self.get(one).zip(self.get(other));
        one == other || both.is_some_and(|(one, other)| one.settings.is_same_account(&other.settings))
    }
}

impl Catalogue {
    pub fn payment_accounts(&self) -> &Arc<PaymentAccounts> {
        &self.payment_accounts
    }

    pub(crate) fn record_account_payment(&mut self, name: &str) -> CatalogueOutcome {
        let mut reported = self.node_settings.values().flat_map(|it| &it.accounts);
        if self.payment_accounts.get(name).is_none() && !reported.any(|it| it.name == name) {
            return Err(CatalogueRejection::SettingsInvalid);
        }
        let accounts = Arc::make_mut(&mut self.payment_accounts);
        accounts.paid.insert(name.to_owned());
        Ok(CatalogueAcceptance::SettingsRecorded)
    }
}
