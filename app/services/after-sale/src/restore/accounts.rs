//! The payment accounts for which a reconciliation waits, and its progress among them.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::restores::{RECONCILE_ACCOUNT_ACTION, about_reconciled_account};
use payments::Account;

/// The accounts at which the lost entries can have moved money. No restore or repair waits for another one.
pub(super) fn used(context: &Context) -> Vec<&Account> {
    let recorded = read_catalogue(&*context.backend, |it| it.payment_accounts().clone());
    let accounts = &context.accounts;
    let is_used = |it: &&Account| accounts.may_have_been_used(&it.name, &recorded);
    accounts.iter().filter(is_used).collect()
}

/// The used accounts that no earlier pass has finished.
pub(super) fn unreconciled(context: &Context) -> Vec<&Account> {
    let mut accounts = used(context);
    read_catalogue(&*context.backend, |catalogue| {
        accounts.retain(|it| !catalogue.is_account_reconciled(&it.name));
    });
    accounts
}

/// Whether a movement of money appears in the account's list at once.
pub(super) fn is_current(account: &Account) -> bool {
    account.gateway.terms().list_delay.is_none()
}

/// The result of one try of all unreconciled accounts.
pub(super) struct AccountScan {
    /// The number of restores and repairs before any list was read.
    restores: usize,
    finished: Vec<String>,
    failure: Option<Problem>,
    /// The shortest pause before a missing settlement report is looked for again.
    pause: Option<Duration>,
    /// How many payments had refunds that the ledgers lacked.
    pub(super) refunded: usize,
}

impl AccountScan {
    /// # Errors
    /// A shard is being repaired, and cannot record what the lists have.
    pub(super) fn begin(context: &Context) -> Result<Self, Problem> {
        let (restores, is_repairing) =
            read_catalogue(&*context.backend, |it| (it.restores().len(), it.repairs().is_running));
        if is_repairing {
            return Err(Problem::new(Code::NOT_READY, "a shard is being repaired"));
        }
        Ok(Self {
            restores,
            finished: Vec::new(),
            failure: None,
            pause: None,
            refunded: 0,
        })
    }

    /// Adds the result for an account, which has a pause if a settlement report is missing.
    pub(super) fn add(&mut self, account: &Account, result: Result<Option<Duration>, Problem>) {
        match result {
            Ok(None) => self.finished.push(account.name.clone()),
            Ok(Some(pause)) => self.pause = Some(self.pause.map_or(pause, |it| it.min(pause))),
            Err(problem) if self.failure.is_none() => self.failure = Some(problem),
            Err(problem) => {
                tracing::warn!(account = account.name, ?problem, "a further account is not reconciled");
            }
        }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.failure.is_none() && self.pause.is_none()
    }

    /// Allows the refunds of the finished accounts, and returns what the others wait for.
    pub(super) async fn record_accounts(self, context: &Context) -> Result<Option<Duration>, Problem> {
        for name in &self.finished {
            let about = about_reconciled_account(name, self.restores);
            let entry = super::own_entry(context, RECONCILE_ACCOUNT_ACTION, about);
            context.add_audit_entry(entry).await?;
        }
        self.failure.map_or(Ok(self.pause), Err)
    }
}
