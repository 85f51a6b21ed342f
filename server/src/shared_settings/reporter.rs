//! The task that keeps this node's report in the log, and lets its payment accounts follow the recorded ones.

use std::sync::Arc;
use std::time::Duration;

use catalogue::codec::{decode_outcome, encode_command};
use catalogue::{AccountMode, Catalogue, CatalogueCommand, SettingDigest, SettingsReport, version};
use cluster::SYSTEM_GROUP;
use futures::future::join3;
use payments::Accounts;
use raft_node::Client;
use tokio::time::{sleep, timeout};

use crate::background_task::BackgroundTask;
use crate::machines::Replicas;
use crate::start_checks::StartChecks;

/// How long the start of a node waits for the ids of its accounts.
const IDENTIFY_TIMEOUT: Duration = Duration::from_secs(2);
const IDENTIFY_PAUSE_MAX: Duration = Duration::from_secs(15);
const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(3);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// Pause after a rejection, because each repetition adds an entry to the log.
const REJECTION_PAUSE: Duration = Duration::from_secs(30);
/// Longest time until a new id or an account's first payment is reported.
const INTERVAL: Duration = Duration::from_millis(500);

/// Reads the ids of the accounts before their first use. An id stays unknown if its provider is slow or fails; the
/// [`Reporter`] asks again.
pub(crate) async fn identify_briefly(accounts: &Accounts) {
    let asked = timeout(IDENTIFY_TIMEOUT, accounts.identify()).await;
    if let Err(reason) = asked.unwrap_or_else(|elapsed| Err(elapsed.to_string())) {
        tracing::info!(reason, "the id of a payment account is not known yet");
    }
}

pub(crate) struct Reporter {
    pub(crate) node: u64,
    pub(crate) client: Client,
    pub(crate) replicas: Arc<Replicas>,
    pub(crate) accounts: Accounts,
    pub(crate) digests: Vec<SettingDigest>,
    pub(crate) checks: Arc<StartChecks>,
}

impl Reporter {
    pub(crate) fn spawn(self) -> BackgroundTask {
        self.follow_once();
        BackgroundTask::spawn(async move {
            join3(self.follow(), self.identify(), self.report()).await;
        })
    }

    fn follow_once(&self) {
        let catalogue = &self.replicas.catalogue;
        let recorded = catalogue.read(|it, _, _| it.payment_accounts().clone());
        self.accounts.follow(recorded);
    }

    async fn follow(&self) {
        let Some(mut applied) = self.client.applied(SYSTEM_GROUP) else {
            return;
        };
        loop {
            let index = applied.borrow().index;
            self.follow_once();
            applied.eventually(|now| now.index != index).await;
        }
    }

    async fn identify(&self) {
        let mut pause = RETRY_PAUSE;
        while let Err(reason) = self.accounts.identify().await {
            tracing::warn!(reason, "the id of a payment account cannot be read");
            sleep(pause).await;
            pause = (pause * 2).min(IDENTIFY_PAUSE_MAX);
        }
    }

    async fn report(&self) {
        // A report of a wrong secret would replace the one by which it is refused.
        self.checks.passed().await;
        let Some(mut applied) = self.client.applied(SYSTEM_GROUP) else {
            return;
        };
        loop {
            let index = applied.borrow().index;
            let Some(command) = self.missing_command() else {
                let changed = applied.eventually(|now| now.index > index);
                let _ = timeout(INTERVAL, changed).await;
                continue;
            };
            let command = encode_command(&command);
            let proposed = self.client.propose(SYSTEM_GROUP, command, PROPOSAL_TIMEOUT);
            let Ok(committed) = proposed.await else {
                sleep(RETRY_PAUSE).await;
                continue;
            };
            let outcome = decode_outcome(&committed.outcome);
            if !matches!(outcome, Ok(Ok(_))) {
                tracing::warn!(?outcome, "the cluster has not recorded this node's settings");
                sleep(REJECTION_PAUSE).await;
            }
            applied.eventually(|now| now.index >= committed.index).await;
        }
    }

    /// The next command that the log lacks, according to this node's replica.
    fn missing_command(&self) -> Option<CatalogueCommand> {
        let (node, digests) = (self.node, self.digests.clone());
        let mut report = SettingsReport {
            digests,
            ..self.accounts.report()
        };
        let called: Vec<_> = self.accounts.iter().filter(|it| it.is_called()).collect();
        self.replicas.catalogue.read(|catalogue: &Catalogue, _, _| {
            if catalogue.version() < version::PREVIOUS {
                return None;
            }
            if catalogue.version() < version::TEST_PAYMENTS {
                for account in &mut report.accounts {
                    account.mode = AccountMode::Unstated;
                }
            }
            let (_, reported) = catalogue.reported_settings().find(|(id, _)| *id == node)?;
            if reported != Some(&report) {
                return Some(CatalogueCommand::ReportSettings { node, report });
            }
            let recorded = catalogue.payment_accounts();
            let first = called.iter().find(|it| !recorded.has_payments(&it.name))?;
            let account = first.name.clone();
            Some(CatalogueCommand::RecordAccountPayment { account })
        })
    }
}
