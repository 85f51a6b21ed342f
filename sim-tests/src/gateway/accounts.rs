//! The accounts of a run: the default one at the simulated provider, and in some runs a second one there or at Adyen
//! (ADR 0138). Each of the two takes over from the other.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use base::config::OWN_ISSUER;
use base::identity::person_id;
use ledger::payments::{DEFAULT_ACCOUNT, PaymentRef};
use payments::{NamedAccount, PaymentGateway};

use super::adyen::Adyen;
use super::received::{Reachability, ReceivedCalls, SECOND};
use super::{CaptureObserver, POISONED, Payment, Provider, SimGateway};
use crate::scenario::{Houses, Scenario};

pub struct SimAccounts {
    /// The default account first.
    pub sandboxes: Vec<Arc<Provider>>,
    pub adyen: Option<Arc<Adyen>>,
    /// The account whose provider no node can reach.
    down: Mutex<Option<&'static str>>,
}

impl SimAccounts {
    pub fn new(sandboxes: Vec<Arc<Provider>>, adyen: Option<Arc<Adyen>>) -> Arc<Self> {
        let down = Mutex::default();
        Arc::new(Self { sandboxes, adyen, down })
    }

    /// The gateways of a node. `cluster` is the id from which it derives idempotency keys.
    pub fn connect(
        self: &Arc<Self>,
        scenario: &Scenario,
        cluster: String,
        node: usize,
        has_way_out: impl Fn() -> bool + Clone + Send + Sync + 'static,
    ) -> payments::Accounts {
        let reaches = |account| -> Reachability {
            let (accounts, has_way_out) = (self.clone(), has_way_out.clone());
            Box::new(move || has_way_out() && *accounts.down() != Some(account))
        };
        let sandbox = |provider: &Arc<Provider>| -> Arc<dyn PaymentGateway> {
            Arc::new(SimGateway {
                provider: provider.clone(),
                node,
                is_reachable: reaches(provider.account),
            })
        };
        let default = sandbox(&self.sandboxes[0]);
        let Some(second) = scenario.second_account else {
            return default.into();
        };
        let named = NamedAccount {
            name: SECOND.to_owned(),
            gateway: match &self.adyen {
                Some(adyen) => adyen.connect(cluster, node, reaches(SECOND)),
                None => sandbox(&self.sandboxes[1]),
            },
            fallback: Some(DEFAULT_ACCOUNT.to_owned()),
            houses: match second.first_for {
                Houses::None => Vec::new(),
                Houses::Main => vec![Some(person_id(OWN_ISSUER, "organizer").0)],
                Houses::All => vec![None],
            },
        };
        payments::Accounts::new(default, Some(SECOND.to_owned()), vec![named])
    }

    fn down(&self) -> MutexGuard<'_, Option<&'static str>> {
        self.down.lock().expect(POISONED)
    }

    /// Begins the outage of an account's provider, or ends it.
    pub fn set_down(&self, account: Option<&'static str>) {
        *self.down() = account;
    }

    /// Ends all faults.
    pub fn heal(&self) {
        self.set_down(None);
        self.sandboxes.iter().for_each(|it| it.heal());
        self.adyen.iter().for_each(|it| it.heal());
    }

    /// Registers an observer of all calls that capture money.
    pub fn observe_captures(&self, observer: &CaptureObserver) {
        let sandboxes = self.sandboxes.iter().map(|it| &it.observer);
        for slot in sandboxes.chain(self.adyen.iter().map(|it| &it.observer)) {
            let is_first = slot.set(observer.clone()).is_ok();
            assert!(is_first, "there is only one observer");
        }
    }

    /// Whether a movement of money has not been reported yet, which only a webhook can do.
    pub fn has_reports_under_way(&self) -> bool {
        self.sandboxes.iter().any(|it| it.has_reports_under_way())
            || self.adyen.iter().any(|it| it.has_reports_under_way())
    }

    /// Reports the capture of an order's payment once more.
    pub fn report_again(&self, order: &str) {
        self.sandboxes.iter().for_each(|it| it.report_again(order));
        self.adyen.iter().for_each(|it| it.report_again(order));
    }

    /// Lets the bank take back an order's payment at once, in runs with disputes.
    pub fn dispute_now(&self, order: &str) {
        self.sandboxes.iter().for_each(|it| it.dispute_now(order));
        self.adyen.iter().for_each(|it| it.dispute_now(order));
    }

    fn by_account(&self) -> Vec<(&'static str, BTreeMap<String, Payment>)> {
        let sandboxes = self.sandboxes.iter().map(|it| (it.account, it.payments()));
        let adyen = self.adyen.iter().map(|it| (SECOND, it.payments()));
        sandboxes.chain(adyen).collect()
    }

    /// The checkers' records of all payments, by their references in the ledger.
    pub fn payments(&self) -> BTreeMap<String, Payment> {
        let named = |(account, payments): (_, BTreeMap<String, Payment>)| {
            let payments = payments.into_iter();
            payments.map(move |(id, payment)| (PaymentRef::new(account, &id).into(), payment))
        };
        self.by_account().into_iter().flat_map(named).collect()
    }

    /// Number of payments that were ever declined or cancelled, by order.
    pub fn refusals(&self) -> BTreeMap<String, usize> {
        let sandboxes = self.sandboxes.iter().flat_map(|it| it.refusals());
        let expired = self.adyen.iter().flat_map(|it| it.refused_orders());
        let mut sums = BTreeMap::new();
        for (order, count) in sandboxes.chain(expired.map(|order| (order, 1))) {
            *sums.entry(order).or_default() += count;
        }
        sums
    }

    /// By account.
    pub fn received_calls(&self) -> BTreeMap<&'static str, ReceivedCalls> {
        let sandboxes = self.sandboxes.iter().map(|it| &it.received);
        let all = sandboxes.chain(self.adyen.iter().map(|it| &it.received));
        let all = all.zip(self.by_account());
        all.map(|(received, (account, payments))| {
            let mut received = received.lock().expect(POISONED).clone();
            received.payments = payments.into_keys().collect();
            (account, received)
        })
        .collect()
    }
}
