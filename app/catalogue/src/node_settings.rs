//! The nodes' reports of the settings that all of them must share (ADR 0138). A report contains no secret.

use std::collections::BTreeSet;
use std::sync::Arc;

use cluster::members::NodeState;
use ledger::payments::DEFAULT_ACCOUNT;

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// Size of a report's texts and ids together. It allows for about 15,000 listed houses.
pub const SETTINGS_BYTES_MAX: usize = 256 << 10;

/// Whether the keys of a payment account move money.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AccountMode {
    /// The provider has no modes, or the settings do not show the mode. Also all accounts below
    /// [`crate::version::TEST_PAYMENTS`].
    #[default]
    Unstated,
    Test,
    Live,
}

impl AccountMode {
    pub fn is_stated(self) -> bool {
        self != Self::Unstated
    }

    /// Whether one is `Test` and the other `Live`.
    pub fn contradicts(self, other: Self) -> bool {
        self.is_stated() && other.is_stated() && self != other
    }
}

/// A payment account in the settings of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AccountSettings {
    pub name: String,
    /// The setting `gateway`.
    pub provider: String,
    /// The provider's own id of the account. It is empty if the provider has none, or if the node could not read it.
    pub id: String,
    /// The houses whose first account this is.
    pub houses: BTreeSet<u128>,
    /// Whether it is the first account of all houses that no account lists.
    pub has_other_houses: bool,
    /// The name of the second account of these houses; empty if they have none.
    pub fallback: String,
    pub mode: AccountMode,
}

impl AccountSettings {
    /// Whether both are known to be the same account at the provider.
    pub fn is_same_account(&self, other: &Self) -> bool {
        self.provider == other.provider && !self.id.is_empty() && self.id == other.id
    }

    /// Whether both are known to be different accounts.
    pub fn is_other_account(&self, other: &Self) -> bool {
        let has_ids = !self.id.is_empty() && !other.id.is_empty();
        self.provider != other.provider || has_ids && self.id != other.id
    }

    /// Whether both have the same name, provider, houses and fallback, and no different ids or modes.
    pub fn agrees_with(&self, other: &Self) -> bool {
        self.name == other.name
            && !self.is_other_account(other)
            && !self.mode.contradicts(other.mode)
            && self.houses == other.houses
            && self.has_other_houses == other.has_other_houses
            && self.fallback == other.fallback
    }
}

/// A hash of the value of one setting, or of one table of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingDigest {
    pub name: String,
    pub digest: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SettingsReport {
    /// The default account first, then the others by name.
    pub accounts: Vec<AccountSettings>,
    /// The setting `payments.removed_accounts`.
    pub removed_accounts: BTreeSet<String>,
    /// The other shared settings that the node's role uses.
    pub digests: Vec<SettingDigest>,
}

impl SettingsReport {
    /// The names of the accounts that houses have as their first account or as its fallback.
    pub fn assigned_accounts(&self) -> impl Iterator<Item = &str> {
        let firsts = self.accounts.iter();
        let firsts = firsts.filter(|it| it.has_other_houses || !it.houses.is_empty());
        let names = firsts.flat_map(|it| [it.name.as_str(), it.fallback.as_str()]);
        names.filter(|name| !name.is_empty())
    }

    fn is_valid(&self) -> bool {
        let names: BTreeSet<&str> = self.accounts.iter().map(|it| it.name.as_str()).collect();
        let accounts = self.accounts.iter().map(|it| {
            let texts = it.name.len() + it.provider.len() + it.id.len() + it.fallback.len();
            texts + it.houses.len() * size_of::<u128>()
        });
        let removed = self.removed_accounts.iter().map(String::len);
        let digests = self.digests.iter();
        let digests = digests.map(|it| it.name.len() + size_of::<u64>());
        names.len() == self.accounts.len()
            && names.contains(DEFAULT_ACCOUNT)
            && self.assigned_accounts().all(|name| names.contains(name))
            && accounts.chain(removed).chain(digests).sum::<usize>() <= SETTINGS_BYTES_MAX
    }
}

impl Catalogue {
    /// The latest report of every registered node that is not leaving; `None` for a node that has made none.
    pub fn reported_settings(&self) -> impl Iterator<Item = (u64, Option<&SettingsReport>)> {
        let staying = self.registry.nodes();
        let staying = staying.filter(|(_, record)| record.state != NodeState::Leaving);
        staying.map(|(node, _)| (node, self.node_settings.get(&node).map(|it| &**it)))
    }

    pub(crate) fn report_settings(&mut self, node: u64, report: &SettingsReport) -> CatalogueOutcome {
        if self.registry.node(node).is_none() {
            return Err(CatalogueRejection::NodeUnknown);
        }
        if !report.is_valid() {
            return Err(CatalogueRejection::SettingsInvalid);
        }
        self.node_settings.insert(node, Arc::new(report.clone()));
        if !self.payment_accounts.is_recorded() {
            // Until the first adoption, each node chooses accounts by its own settings.
            let assigned = &mut Arc::make_mut(&mut self.payment_accounts).assigned;
            assigned.extend(report.assigned_accounts().map(str::to_owned));
        }
        Ok(CatalogueAcceptance::SettingsRecorded)
    }

    /// Drops the reports of removed nodes, and adopts the payment accounts on which all others agree.
    pub(crate) fn follow_settings(&mut self) {
        let registry = &self.registry;
        self.node_settings.retain(|node, _| registry.node(*node).is_some());
        // Before the first placement, a founder may sell without being registered.
        if self.registry.placement().version == 0 {
            return;
        }
        let reports: Option<Vec<_>> = self.reported_settings().map(|(_, it)| it).collect();
        let adopted = reports.and_then(|reports| self.payment_accounts.adopting(&reports));
        if let Some(adopted) = adopted {
            self.payment_accounts = Arc::new(adopted);
        }
    }
}
