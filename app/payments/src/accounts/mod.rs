//! The cluster's accounts at payment providers, and the houses that use them (ADR 0138).
//!
//! A payment stays with the account at which it began, because its stored payment method and its reference contain that
//! account's name.
//!
//! Each node's settings say how to connect to the providers. The replicated log records which account each house uses,
//! and under which name. Until the log has recorded any accounts, the node's settings decide this as well.

mod entry;
mod named;
mod view;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use catalogue::SettingsReport;
use catalogue::payment_accounts::{AccountConflict, PaymentAccounts};
use futures::future::{join_all, try_join_all};
use ledger::Ledger;
use ledger::payments::{DEFAULT_ACCOUNT, PaymentRef};

use self::entry::Entry;
use self::view::View;
use crate::{AccountMode, Checkout, PaymentGateway};

/// An account at a payment provider. The payment references that its gateway takes and returns include the account's
/// name.
#[derive(Clone)]
pub struct Account {
    /// The name by which stored payments refer to the account. If the account was renamed in the settings, this is
    /// still its original name.
    pub name: String,
    pub gateway: Arc<dyn PaymentGateway>,
    is_called: Arc<AtomicBool>,
}

impl Account {
    /// Whether this process has called the provider about a payment of this account.
    pub fn is_called(&self) -> bool {
        self.is_called.load(Ordering::Relaxed)
    }

    pub(crate) fn note_call(&self) {
        self.is_called.store(true, Ordering::Relaxed);
    }
}

/// The configuration of a payment account other than the default account.
pub struct NamedAccount {
    pub name: String,
    pub gateway: Arc<dyn PaymentGateway>,
    pub fallback: Option<String>,
    /// The houses that use this payment account as their primary account. If the list contains `None`, the account also
    /// serves every house that is not assigned to any account.
    pub houses: Vec<Option<u128>>,
}

/// All payment accounts of a node. Clones share their state. Converting a single gateway gives a set with only the
/// default account.
#[derive(Clone)]
pub struct Accounts {
    /// The configured accounts: the default account first, then the others sorted by name.
    entries: Arc<[Entry]>,
    view: Arc<RwLock<View>>,
    /// Names of the payment accounts that the operator has listed in the setting `payments.removed_accounts`. Normally,
    /// every account that has payments must be configured on the node. These accounts are exempt from that check.
    pub removed: Vec<String>,
}

impl From<Arc<dyn PaymentGateway>> for Accounts {
    fn from(gateway: Arc<dyn PaymentGateway>) -> Self {
        Self::new(gateway, None, Vec::new())
    }
}

impl<G: PaymentGateway> From<Arc<G>> for Accounts {
    fn from(gateway: Arc<G>) -> Self {
        Self::new(gateway, None, Vec::new())
    }
}

impl Accounts {
    /// Builds the set of a node's payment accounts from the default account and the `named` accounts. `fallback` is the
    /// name of the account that stands in for the default account. The caller must have checked that account names are
    /// unique, and that every account named as a fallback exists.
    pub fn new(default: Arc<dyn PaymentGateway>, fallback: Option<String>, mut named: Vec<NamedAccount>) -> Self {
        named.sort_by(|one, other| one.name.cmp(&other.name));
        let houses: &[Option<u128>] = if named.iter().any(|it| it.houses.contains(&None)) {
            &[]
        } else {
            &[None]
        };
        let default = Entry::new(DEFAULT_ACCOUNT.to_owned(), default, fallback, houses);
        let named = named.into_iter();
        let named = named.map(|it| Entry::new(it.name, it.gateway, it.fallback, &it.houses));
        let entries: Arc<[Entry]> = std::iter::once(default).chain(named).collect();
        let view = View::new(&entries, Arc::default());
        Self {
            entries,
            view: Arc::new(RwLock::new(view)),
            removed: Vec::new(),
        }
    }

    // A view is only ever replaced as a whole.
    fn view(&self) -> RwLockReadGuard<'_, View> {
        self.view.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Recalculates the name under which each configured payment account is used, and the houses that use it.
    /// `recorded` holds the accounts in the replicated log. If it is `None`, the accounts from the previous call are
    /// used.
    fn renew_view(&self, recorded: Option<Arc<PaymentAccounts>>) {
        let mut view = self.view.write().unwrap_or_else(PoisonError::into_inner);
        let recorded = recorded.unwrap_or_else(|| view.recorded.clone());
        *view = View::new(&self.entries, recorded);
    }

    /// Adopts the accounts that the replicated log has recorded. From now on they decide which account each house uses,
    /// and under which name.
    pub fn follow(&self, recorded: Arc<PaymentAccounts>) {
        let is_known = Arc::ptr_eq(&self.view().recorded, &recorded);
        if !is_known {
            self.renew_view(Some(recorded));
        }
    }

    /// Asks each payment account's provider for the account's id, unless the provider has already answered.
    ///
    /// # Errors
    /// A provider has not answered. The error names the first such account, and the reason.
    pub async fn identify(&self) -> Result<(), String> {
        let unknown = self.entries.iter().filter(|it| it.id.get().is_none());
        let asked: Vec<_> = unknown.map(|entry| self.identify_one(entry)).collect();
        join_all(asked).await.into_iter().collect()
    }

    async fn identify_one(&self, entry: &Entry) -> Result<(), String> {
        let id = entry.gateway.account_id().await;
        let id = id.map_err(|why| format!("`{}`: {why}", entry.name()))?;
        entry.id.get_or_init(|| id);
        self.renew_view(None);
        Ok(())
    }

    /// Builds the list of this node's configured payment accounts, which the node reports to the replicated log.
    pub fn report(&self) -> SettingsReport {
        SettingsReport {
            accounts: self.view().own.clone(),
            removed_accounts: self.removed.iter().cloned().collect(),
            digests: Vec::new(),
        }
    }

    /// Returns the default account, which the section `[payments]` configures. This method does not check whether the
    /// node may use the account, so call [`Self::get`] to process a payment.
    pub fn default_account(&self) -> &Account {
        self.entries[0].under(DEFAULT_ACCOUNT)
    }

    /// Returns the payment account that stored payments refer to as `name`. Returns `None` if this node must not use
    /// the account, for one of these reasons:
    ///
    /// - The node's settings lack the account.
    /// - The node's provider, account id or mode differs from the one that the replicated log has recorded.
    pub fn get(&self, name: &str) -> Option<&Account> {
        self.get_in(&self.view(), name)
    }

    fn get_in(&self, view: &View, name: &str) -> Option<&Account> {
        let account = self.usable(view, name);
        if account.is_none() && view.recorded.get(name).is_some_and(|it| !it.is_removed) {
            view.has_refused.store(true, Ordering::Relaxed);
        }
        account
    }

    /// Looks up an account that no payment needs yet, such as a fallback. A missing one does not count for
    /// [`Self::has_refused`].
    fn usable(&self, view: &View, name: &str) -> Option<&Account> {
        Some(self.entries[*view.indexes.get(name)?].under(name))
    }

    /// Whether this node has refused a request for a payment account that the replicated log has recorded but the node
    /// cannot use. If so, another node should take over the payments. The flag is reset when the recorded accounts
    /// change.
    pub fn has_refused(&self) -> bool {
        self.view().has_refused.load(Ordering::Relaxed)
    }

    /// Whether money may have moved at the payment account `name`. That is so if the account has payments, or if it is
    /// or was a house's primary or fallback account.
    ///
    /// `recorded` holds the accounts in the replicated log. It can come from an old backup, so this node's settings are
    /// checked as well.
    pub fn may_have_been_used(&self, name: &str, recorded: &PaymentAccounts) -> bool {
        let index = self.view().indexes.get(name).copied();
        let own = index.map(|index| self.entries[index].name());
        let report = self.report();
        let is_assigned = report.assigned_accounts().any(|it| Some(it) == own);
        is_assigned || recorded.may_have_been_used(name)
    }

    /// Checks that this node can use every payment account that may have payments. The check scans all payments in
    /// `ledger`. It also covers the accounts that the replicated log has recorded as used, because the ledger may have
    /// lost their payments.
    ///
    /// # Errors
    /// The node's settings lack such an account or configure a different account in its place, and
    /// `payments.removed_accounts` does not list it.
    pub fn check_none_is_missing(&self, ledger: &Ledger) -> Result<(), String> {
        self.check_no_conflict()?;
        let recorded = self.view().recorded.clone();
        let mut used = recorded.iter().filter(|it| recorded.may_have_been_used(&it.name));
        if let Some(account) = used.find(|it| !self.is_removed(&it.name) && self.get(&it.name).is_none()) {
            return Err(format!("this node cannot use the account `{}` yet", account.name));
        }
        let attempts = ledger.attempts_after(None, usize::MAX).into_iter();
        let mut names = attempts.map(|(_, it)| it.provider_account());
        match names.find(|name| self.get(name).is_none() && !self.is_removed(name)) {
            Some(name) => Err(format!(
                "the account `{name}` has payments, and is neither in payments.accounts nor in payments.removed_accounts"
            )),
            None => Ok(()),
        }
    }

    /// Checks the node's settings against the payment accounts that the replicated log has recorded. It fails if an
    /// account that is still needed is missing, or if a different account is configured in its place.
    fn check_no_conflict(&self) -> Result<(), String> {
        let recorded = self.view().recorded.clone();
        let mut conflicts = recorded.conflicts(&self.report()).into_iter();
        let conflict = conflicts.find(|it| !matches!(it, AccountConflict::NameTaken { .. }));
        conflict.map_or(Ok(()), |it| Err(it.to_string()))
    }

    /// Whether the operator has listed a payment account in `payments.removed_accounts`. `name` is the account's name
    /// in stored payments. If the account was renamed, the setting may list either its old or its new name.
    pub fn is_removed(&self, name: &str) -> bool {
        let is_recorded = self.view().recorded.get(name).is_some_and(|it| it.is_removed);
        is_recorded || self.removed.iter().any(|it| it == name)
    }

    /// Whether a payment that the account `name` lacks belongs to an account that it has replaced.
    ///
    /// `payments.removed_accounts` has to list a former provider or account id. That does not say which of several
    /// accounts was replaced, so the provider's id then has to prove that the keys are those of the recorded account.
    pub fn has_replaced(&self, name: &str) -> bool {
        let view = self.view();
        let both = view.indexes.get(name).zip(view.recorded.get(name));
        let is_proven = both.is_some_and(|(index, record)| view.own[*index].is_same_account(&record.settings));
        let is_name = |name: &String| {
            view.recorded
                .iter()
                .any(|it| it.name == *name || it.settings.name == *name)
        };
        (is_proven || !view.has_named) && !self.removed.iter().all(is_name)
    }

    /// Returns the gateway of the account that the payment with this reference belongs to.
    ///
    /// # Errors
    /// The node's settings lack that account, or configure a different provider or account id for it.
    pub fn gateway_of(&self, reference: &PaymentRef) -> Result<&dyn PaymentGateway, String> {
        let name = reference.account();
        let account = self.get(name);
        let account = account.ok_or_else(|| format!("payments.accounts lacks `{name}`"))?;
        Ok(&*account.gateway)
    }

    /// Iterates over the payment accounts that this node may use. The default account comes first, and the others are
    /// sorted by their name in the settings.
    pub fn iter(&self) -> impl Iterator<Item = &Account> {
        let view = self.view();
        let named = self.entries.iter().zip(&view.names);
        let usable = named.filter_map(|(entry, name)| Some(entry.under(name.as_deref()?)));
        let usable: Vec<&Account> = usable.collect();
        usable.into_iter()
    }

    /// All accounts of the settings with their names there, also those that this node may not use.
    pub fn configured(&self) -> impl Iterator<Item = (&str, &dyn PaymentGateway)> {
        self.entries.iter().map(|it| (it.name(), &*it.gateway))
    }

    /// Whether there are payment accounts besides the default account.
    pub fn has_named(&self) -> bool {
        self.view().has_named
    }

    /// Returns a house's primary payment account, and its fallback account if it has one. If this node can use only the
    /// fallback, the fallback is returned as the primary account.
    ///
    /// # Errors
    /// This node can use neither account. The error is the name of the primary account.
    pub fn of_house(&self, house: u128) -> Result<(&Account, Option<&Account>), String> {
        let view = self.view();
        let name = view.firsts.get(&Some(house)).or(view.firsts.get(&None));
        let name = name.map_or(DEFAULT_ACCOUNT, String::as_str);
        let second = view.fallbacks.get(name);
        let second = second.and_then(|name| self.usable(&view, name));
        match self.get_in(&view, name) {
            Some(first) => Ok((first, second)),
            None => Ok((second.ok_or(name)?, None)),
        }
    }

    /// The mode of this node's keys for a house's primary account. `None` stands for the houses that no account lists.
    pub fn own_mode_of_house(&self, house: Option<u128>) -> AccountMode {
        let view = self.view();
        let name = view.firsts.get(&house).or(view.firsts.get(&None));
        let account = self.usable(&view, name.map_or(DEFAULT_ACCOUNT, String::as_str));
        account.map_or(AccountMode::Unstated, |it| it.gateway.mode())
    }

    /// Whether a house has no payment provider, so that its buyers cannot pay online.
    pub fn lacks_provider(&self, house: u128) -> bool {
        let accounts = self.of_house(house);
        accounts.is_ok_and(|(first, _)| first.gateway.checkout() == Checkout::Unavailable)
    }

    pub(crate) fn fallback_of(&self, account: &Account) -> Option<&Account> {
        let view = self.view();
        self.usable(&view, view.fallbacks.get(&account.name)?)
    }

    /// Returns the payment account whose webhooks arrive at `/webhooks/payments/{name}`. For the default account,
    /// `name` is the name of its provider. A renamed account is found under both its old and its new name.
    pub fn of_webhook(&self, name: &str) -> Option<&Account> {
        let view = self.view();
        let index = match name {
            DEFAULT_ACCOUNT => return None,
            _ if name == self.entries[0].gateway.name() => Some(0),
            _ => self.entries.iter().position(|it| it.name() == name),
        };
        let own = index.and_then(|index| view.names[index].as_deref());
        self.get_in(&view, own.unwrap_or(name))
    }

    /// Checks that this node can connect to the providers of all payment accounts.
    ///
    /// # Errors
    /// - A connection has failed.
    /// - The settings lack a recorded account that is still needed, or configure a different one in its place.
    /// - [`Self::has_refused`] is true.
    ///
    /// The last two errors let a correctly configured node take over the payments.
    pub async fn probe(&self) -> Result<(), String> {
        self.check_no_conflict()?;
        if self.has_refused() {
            return Err("this node cannot use a recorded payment account".to_owned());
        }
        let probes: Vec<_> = self.entries.iter().map(|it| it.gateway.probe()).collect();
        try_join_all(probes).await.map(drop)
    }
}
