//! An outage of the first payment provider, during which the second account takes over (ADR 0138), and the audit of
//! both accounts.

use std::time::Duration;

use ledger::journal::Account;
use ops::admin_client::{AdminClient, AdminError};
use ops::payments::Books;
use ops::verify::online::provider::Payment;
use ops::verify::online::{Promise, VerificationReport, fetch};
use serde::Serialize;

use super::Error;
use super::maintenance::MaintenanceLog;
use super::sale::Sale;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

const DURATION: Duration = Duration::from_secs(60);
/// With the baseline before it.
pub const ESTIMATED_SECONDS: u64 = DURATION.as_secs() + 15;

/// One account after the sale. Amounts are in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AccountReport {
    pub name: String,
    /// Payments that the provider captured and did not refund.
    pub charges: usize,
    pub at_provider: i128,
    /// The balance of the orders that name this account.
    pub in_journal: i128,
}

impl AccountReport {
    pub fn line(&self) -> String {
        format!(
            "account {}: {} charges; the provider has {}, the journal {} (minor units)",
            self.name, self.charges, self.at_provider, self.in_journal
        )
    }
}

/// Kills the first provider, and starts it again after a minute.
pub async fn stop_first_provider(
    cluster: &mut Cluster,
    sale: &Sale,
    progress: &Progress,
) -> Result<MaintenanceLog, Error> {
    let mut log = MaintenanceLog::start(sale).await;
    cluster.provider.kill();
    log.add(progress, "the first payment provider is down".to_owned());
    let before = sale.counts().sold;
    tokio::time::sleep(DURATION).await;
    let sold = sale.counts().sold.saturating_sub(before);
    cluster.provider.restart()?;
    let step = format!("the first provider is back; meanwhile {sold} seats were sold");
    log.add(progress, step);
    let second = cluster.second_provider.as_ref().ok_or(Error::NoTakeover)?;
    match charges_of(&fetch::payments(second.address).await?) {
        0 => Err(Error::NoTakeover),
        _ => Ok(log),
    }
}

fn charges_of(payments: &[Payment]) -> usize {
    payments.iter().filter(|it| it.is_charge()).count()
}

/// Compares each provider's own books with the postings of its account. It is empty with only one provider.
pub async fn audit(cluster: &Cluster, findings: &mut VerificationReport) -> Result<Vec<AccountReport>, Error> {
    if cluster.second_provider.is_none() {
        return Ok(Vec::new());
    }
    let read = async {
        let node = AdminClient::new(&cluster.admin_addresses()[0].to_string())?;
        Ok::<_, AdminError>(Books::fetch(&node, 0).await?.orders)
    };
    let orders = read.await?;
    let mut reports = Vec::new();
    for provider in cluster.providers() {
        let payments = fetch::payments(provider.address).await?;
        let own = orders.iter();
        let own = own.filter(|it| it.reference.account() == provider.account);
        let report = AccountReport {
            name: provider.account.to_owned(),
            charges: charges_of(&payments),
            at_provider: payments.iter().map(Payment::kept_amount).sum(),
            in_journal: own.map(|it| it.balance(Account::Provider.name())).sum(),
        };
        if report.at_provider != report.in_journal {
            findings.add_violation(Promise::P4, report.line());
        }
        reports.push(report);
    }
    Ok(reports)
}
