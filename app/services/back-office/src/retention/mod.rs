//! Retention of personal data: the job of the system group's leader that erases it when its period has ended (ADR
//! 0098).
//!
//! A pass keeps no state. Whatever it leaves undone is found by the next one, also on another leader.

mod accounts;
mod attendees;
mod claims;

use std::time::Duration;

use after_sale::account::corrected_addresses;
use api_types::problem::Problem;
use base::Context;
use base::metrics::Kind;
use catalogue::backend::read_catalogue;
use catalogue::{Actor, AuditEntry};
use futures::future::BoxFuture;
use people::AccountPeriods;

/// The action in the audit record of a pass that has erased something.
pub const ERASE_ACTION: &str = "retention.erase";
/// The action in the audit record that precedes a pass's first erasure.
const BEGIN_ACTION: &str = "retention.begin";
const DAY_MS: u64 = 24 * 3_600_000;
/// Time from an election to the first pass.
const FIRST_PAUSE: Duration = Duration::from_secs(5 * 60);
const PASS_INTERVAL: Duration = Duration::from_secs(3_600);

/// Retention periods in days; 0 keeps the data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RetentionPeriods {
    /// From the last activity of a person who has signed in.
    pub inactive_account_days: u64,
    /// From the last transfer or counter sale to a person who has never signed in.
    pub unclaimed_account_days: u64,
    /// From the end of the event.
    pub imported_attendee_days: u64,
}

/// The counts of records that a pass has erased.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Erased {
    pub inactive_accounts: u64,
    pub unclaimed_accounts: u64,
    pub imported_attendees: u64,
}

/// Runs a pass every hour until it is dropped.
pub fn run_retention(context: Context, periods: RetentionPeriods) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        // Without a pause, because a restore can have brought some back.
        erase_corrected_addresses(&context).await;
        tokio::time::sleep(FIRST_PAUSE).await;
        loop {
            erase_expired(&context, periods).await;
            tokio::time::sleep(PASS_INTERVAL).await;
        }
    })
}

/// One pass. Failures are logged and counted; the result is what was erased before or despite them.
pub fn erase_expired(context: &Context, periods: RetentionPeriods) -> BoxFuture<'_, Erased> {
    Box::pin(async move {
        let (backend, mut erased) = (&context.backend, Erased::default());
        erase_corrected_addresses(context).await;
        // Until it is reconciled, a restored cluster does not have all the money that it owes.
        if backend.awaits_reconciliation() || backend.is_clock_doubtful() {
            return erased;
        }
        let begin = own_entry(context, BEGIN_ACTION, "expired personal data is erased".to_owned());
        let period_ms = |days: u64| (days > 0).then_some(days.saturating_mul(DAY_MS));
        let of_accounts = AccountPeriods {
            inactive_ms: period_ms(periods.inactive_account_days),
            unclaimed_ms: period_ms(periods.unclaimed_account_days),
        };
        if of_accounts != AccountPeriods::default() {
            let result = accounts::erase(context, of_accounts, &begin, &mut erased).await;
            report_failure(context, "accounts", result);
        }
        if let Some(period_ms) = period_ms(periods.imported_attendee_days) {
            attendees::erase(context, period_ms, &begin, &mut erased).await;
        }
        if erased != Erased::default() || is_unfinished(context) {
            let result = record(context, erased).await;
            report_failure(context, "audit record", result);
        }
        erased
    })
}

async fn erase_corrected_addresses(context: &Context) {
    let result = corrected_addresses::erase_left_over(context).await;
    report_failure(context, "corrected addresses", result);
}

/// One audit record for the whole pass: a record for each command would push all others out of the audit log.
async fn record(context: &Context, erased: Erased) -> Result<(), Problem> {
    let Erased {
        inactive_accounts,
        unclaimed_accounts,
        imported_attendees,
    } = erased;
    for (kind, count) in [
        ("inactive_account", inactive_accounts),
        ("unclaimed_account", unclaimed_accounts),
        ("imported_attendee", imported_attendees),
    ] {
        let counters = &context.metrics.retention_erased;
        counters.get_or_create(&Kind { kind }).inc_by(count);
    }
    let about = format!(
        "{inactive_accounts} inactive accounts, {unclaimed_accounts} unclaimed accounts, {imported_attendees} imported attendees"
    );
    context.add_audit_entry(own_entry(context, ERASE_ACTION, about)).await
}

/// Whether a pass has begun to erase and lacks its last record, on which the purge of the logs depends.
fn is_unfinished(context: &Context) -> bool {
    read_catalogue(&*context.backend, |catalogue| {
        let mut actions = catalogue.audit_log().records().map(|it| it.entry.action.as_str());
        actions.rfind(|it| [BEGIN_ACTION, ERASE_ACTION].contains(it)) == Some(BEGIN_ACTION)
    })
}

fn own_entry(context: &Context, action: &str, about: String) -> AuditEntry {
    AuditEntry {
        id: context.random_id(),
        actor: Actor::Cluster,
        request: String::new(),
        action: action.to_owned(),
        about,
    }
}

fn report_failure(context: &Context, about: &str, result: Result<(), Problem>) {
    if let Err(problem) = result {
        context.metrics.retention_failures.inc();
        tracing::warn!(about, ?problem, "a step of the retention job failed");
    }
}
