//! Matching of a node's configured payment accounts with the accounts recorded in the replicated log. The result says
//! under which name each account is used, and by which houses.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use catalogue::AccountSettings;
use catalogue::payment_accounts::PaymentAccounts;

use super::entry::Entry;

/// The payment accounts in this node's settings, matched with the accounts that the replicated log has recorded.
/// Accounts are identified by the names that stored payments use. These names stay the same when an operator renames an
/// account in the settings.
pub(super) struct View {
    pub(super) recorded: Arc<PaymentAccounts>,
    /// The payment accounts in this node's settings, with the account ids that the node has fetched from the providers
    /// so far.
    pub(super) own: Vec<AccountSettings>,
    /// For each payment account in `own`, the name by which stored payments refer to it. An item is `None` if this node
    /// must not use that account.
    pub(super) names: Vec<Option<String>>,
    /// Maps an account name in stored payments to the index of the matching configured account in `own`.
    pub(super) indexes: BTreeMap<String, usize>,
    /// The name of each house's primary payment account, by house id. The entry with the key `None` applies to every
    /// house that has no entry of its own.
    pub(super) firsts: BTreeMap<Option<u128>, String>,
    pub(super) fallbacks: BTreeMap<String, String>,
    /// Whether there is any payment account other than the default account, either in this node's settings or in the
    /// cluster's replicated log.
    pub(super) has_named: bool,
    /// Whether this node has refused a request because it cannot use a payment account that is recorded in the
    /// replicated log. If so, another node should take over the payments.
    pub(super) has_refused: AtomicBool,
}

impl View {
    pub(super) fn new(entries: &[Entry], recorded: Arc<PaymentAccounts>) -> Self {
        let own: Vec<AccountSettings> = entries.iter().map(Entry::settings).collect();
        let names = recorded.names_in_payments(&own);
        let usable = names.iter().enumerate();
        let usable = usable.filter_map(|(index, name)| Some((name.clone()?, index)));
        let mut indexes: BTreeMap<String, usize> = usable.collect();
        // An account has two records if it was renamed while no node could read its id.
        for record in recorded.iter() {
            if let Some(index) = own
                .iter()
                .position(|it| it.is_same_account(&record.settings) && !it.mode.contradicts(record.settings.mode))
            {
                indexes.entry(record.name.clone()).or_insert(index);
            }
        }
        let deciding: Vec<(&String, &AccountSettings)> = if recorded.is_recorded() {
            let present = recorded.iter().filter(|it| !it.is_removed);
            present.map(|it| (&it.name, &it.settings)).collect()
        } else {
            own.iter().map(|it| (&it.name, it)).collect()
        };
        let (mut firsts, mut fallbacks) = (BTreeMap::new(), BTreeMap::new());
        for &(name, account) in &deciding {
            let houses = account.houses.iter().copied().map(Some);
            let houses = houses.chain(account.has_other_houses.then_some(None));
            firsts.extend(houses.map(|house| (house, name.clone())));
            let fallback = deciding.iter().find(|(_, it)| it.name == account.fallback);
            // Test cards must not buy from a live house, nor real cards from a house in test mode.
            let fallback = fallback.filter(|(_, it)| !it.mode.contradicts(account.mode));
            fallbacks.extend(fallback.map(|&(fallback, _)| (name.clone(), fallback.clone())));
        }
        let has_named = own.len() > 1 || deciding.len() > 1;
        Self {
            recorded,
            own,
            names,
            indexes,
            firsts,
            fallbacks,
            has_named,
            has_refused: AtomicBool::new(false),
        }
    }
}
