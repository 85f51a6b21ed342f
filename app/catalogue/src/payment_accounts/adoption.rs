//! Comparison of reported payment accounts with the recorded ones, and their adoption.

use super::{NO_PROVIDER, PaymentAccounts, RecordedAccount};
use crate::{AccountMode, AccountSettings, SettingsReport};

/// A reason why the log does not adopt a node's payment accounts, even if all nodes report them.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AccountConflict {
    #[error(
        "the payment account `{name}` is missing in the settings, so its payments are refused. Add it again, or list \"{name}\" in \
         payments.removed_accounts"
    )]
    Missing { name: String },
    /// `former` is the recorded provider if the provider differs, and otherwise the recorded id.
    #[error(
        "the payment account `{name}` has payments at {former}, but the settings name {present}, so its payments are refused. Correct \
         the settings, or list \"{former}\" in payments.removed_accounts if the earlier payments need no refund"
    )]
    Replaced {
        name: String,
        former: String,
        present: String,
    },
    #[error(
        "the payment account `{name}` in the settings is not used, because `{renamed}` has this name in its payments. Choose another name"
    )]
    NameTaken { name: String, renamed: String },
}

impl PaymentAccounts {
    /// For each account of a node's settings, the index of its record. An account is recognized by its name in the
    /// settings, then by its name in payments, and after a rename by the provider's id. No record is matched twice.
    fn indexes(&self, accounts: &[AccountSettings]) -> Vec<Option<usize>> {
        let rules: [fn(&RecordedAccount, &AccountSettings) -> bool; 3] = [
            |record, account| record.settings.name == account.name,
            |record, account| record.name == account.name,
            |record, account| record.settings.is_same_account(account),
        ];
        let mut indexes = vec![None; accounts.len()];
        for rule in rules {
            for (at, account) in accounts.iter().enumerate() {
                if indexes[at].is_none() {
                    let index = self
                        .iter()
                        .enumerate()
                        .position(|(index, record)| rule(record, account) && !indexes.contains(&Some(index)));
                    indexes[at] = index;
                }
            }
        }
        indexes
    }

    /// For each account of a node's settings, the name that it has in payments. `None` if the node must not use the
    /// account, because the recorded one is another account at the provider, or has the other mode.
    pub fn names_in_payments(&self, accounts: &[AccountSettings]) -> Vec<Option<String>> {
        let matched = accounts.iter().zip(self.indexes(accounts));
        let names = matched.map(|(account, index)| match index.map(|it| &self.accounts[it]) {
            Some(record) if record.settings.is_other_account(account) => None,
            Some(record) if record.settings.mode.contradicts(account.mode) => None,
            Some(record) => Some(record.name.clone()),
            None if self.get(&account.name).is_some() => None,
            None => Some(account.name.clone()),
        });
        names.collect()
    }

    /// The reasons why a report cannot be adopted; empty if it can.
    pub fn conflicts(&self, report: &SettingsReport) -> Vec<AccountConflict> {
        let (indexes, removed) = (self.indexes(&report.accounts), &report.removed_accounts);
        let mut conflicts = Vec::new();
        for (account, index) in report.accounts.iter().zip(&indexes) {
            let name = account.name.clone();
            let Some(record) = index.map(|it| &self.accounts[it]) else {
                let renamed = self.get(&name).map(|it| it.settings.name.clone());
                conflicts.extend(renamed.map(|renamed| AccountConflict::NameTaken { name, renamed }));
                continue;
            };
            let (former, present) = if record.settings.provider == account.provider {
                (record.settings.id.clone(), account.id.clone())
            } else {
                (record.settings.provider.clone(), account.provider.clone())
            };
            // Test payments need no refund.
            let goes_live = (record.settings.mode, account.mode) == (AccountMode::Test, AccountMode::Live);
            if record.settings.is_other_account(account)
                && !goes_live
                && record.settings.provider != NO_PROVIDER
                && self.has_payments(&record.name)
                && !removed.contains(&former)
            {
                conflicts.push(AccountConflict::Replaced { name, former, present });
            }
        }
        for (index, record) in self.iter().enumerate() {
            let name = &record.settings.name;
            if !indexes.contains(&Some(index))
                && self.may_have_been_used(&record.name)
                && !record.is_removed
                && !removed.contains(name)
            {
                conflicts.push(AccountConflict::Missing { name: name.clone() });
            }
        }
        conflicts
    }

    /// The record after the adoption of the accounts in `reports`. `None` if they differ, have a conflict, or change
    /// nothing.
    pub fn adopting(&self, reports: &[&SettingsReport]) -> Option<Self> {
        let agreed = agreed(reports)?;
        if !self.conflicts(&agreed).is_empty() {
            return None;
        }
        let indexes = self.indexes(&agreed.accounts);
        let mut adopted = self.clone();
        for record in &mut adopted.accounts {
            record.is_removed = true;
            record.settings = AccountSettings {
                name: record.name.clone(),
                provider: record.settings.provider.clone(),
                id: record.settings.id.clone(),
                ..AccountSettings::default()
            };
        }
        for (account, index) in agreed.accounts.iter().zip(indexes) {
            let mut record = RecordedAccount {
                name: account.name.clone(),
                settings: account.clone(),
                is_removed: false,
            };
            if let Some(known) = index.map(|it| &self.accounts[it]) {
                record.name.clone_from(&known.name);
                if account.id.is_empty() && account.provider == known.settings.provider {
                    record.settings.id.clone_from(&known.settings.id);
                }
            }
            if agreed.assigned_accounts().any(|name| name == account.name) {
                adopted.assigned.insert(record.name.clone());
            }
            if self.has_earlier_payments {
                adopted.paid.insert(record.name.clone());
            }
            match index {
                Some(index) => adopted.accounts[index] = record,
                None => adopted.accounts.push(record),
            }
        }
        adopted.has_earlier_payments = false;
        (adopted != *self).then_some(adopted)
    }
}

/// The accounts of all reports, with every id that some node could read, and with the removals that all of them list.
/// `None` if the accounts differ.
fn agreed(reports: &[&SettingsReport]) -> Option<SettingsReport> {
    let (first, others) = reports.split_first()?;
    let mut agreed = SettingsReport::clone(first);
    for report in others {
        if report.accounts.len() != agreed.accounts.len() {
            return None;
        }
        for (account, other) in agreed.accounts.iter_mut().zip(&report.accounts) {
            if !account.agrees_with(other) {
                return None;
            }
            if account.id.is_empty() {
                account.id.clone_from(&other.id);
            }
            if !account.mode.is_stated() {
                account.mode = other.mode;
            }
        }
        let removed = &mut agreed.removed_accounts;
        removed.retain(|name| report.removed_accounts.contains(name));
    }
    Some(agreed)
}
