//! The end of a restore: the payments of lost orders go back, their buyers are told, and the shop opens.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::restores::{RECOVER_ACTION, RELEASE_RETURNS_ACTION, RESTORE_ACTION};
use catalogue::{AuditEntry, CatalogueCommand};
use ledger::Timestamp;
use payments::Account;

use super::losses::{Losses, Survey, survey};
use super::{Returned, accounts, change_catalogue, decisions, is_closed, own_entry, paused_sales, reading};

/// Action in the audit log: the shop resumes although a provider's payments could not be read.
const AWAIT_PAYMENTS_ACTION: &str = "cluster.await_payments";
/// Action in the audit log: those payments have been read, and the lost ones are being returned.
const READ_PAYMENTS_ACTION: &str = "cluster.read_payments";
/// Persisted: the end of the details of a record [`RELEASE_RETURNS_ACTION`] with [`Resume::force`].
const BY_FORCE: &str = ", by force";

#[derive(Clone, Copy, Debug, Default)]
pub struct Resume {
    /// Resumes although the old shop seems to run.
    pub force: bool,
    /// Resumes although a provider does not answer. The sales of the backup then stay paused until its list has been
    /// read.
    pub accepts_unread: bool,
    /// The [`Losses::fingerprint`] of the list that the person has seen; `None` accepts any list.
    pub seen: Option<u64>,
}

/// Why a shop stays closed, and no payment is returned.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    #[error("the old shop is still running: it answers at {address}. Stop it, or use --force")]
    OldShopAnswers { address: String },
    #[error(
        "the old shop has begun payments since the restore; stop it, and then restore its newest backup or use --force"
    )]
    OldShopSells,
    #[error("a payment provider does not answer. Try again, or use --force")]
    ProviderUnreachable,
    #[error("the list of lost payments has changed")]
    ListChanged,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resumed {
    /// The list that was acted on.
    pub losses: Losses,
    /// `None` if the shop is open now.
    pub refusal: Option<Refusal>,
}

/// Resumes a closed shop. `by` is the audit record, whose `action` and `about` are set here. In an open shop, it
/// returns the lost payments that have appeared since.
///
/// # Errors
/// A group has not answered, or a shard is being repaired. The call can be repeated.
pub async fn resume(context: &Context, by: AuditEntry, options: Resume) -> Result<Resumed, Problem> {
    if context.backend.restores().is_empty() && !is_closed(context) {
        let (losses, refusal) = (Losses::default(), None);
        return Ok(Resumed { losses, refusal });
    }
    if read_catalogue(&*context.backend, |it| it.repairs().is_running) {
        let detail = "a shard is being repaired; wait until that has ended";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let Survey { losses, lost } = Box::pin(read_and_survey(context)).await?;
    let refusal = refusal(context, &losses, options).await;
    if refusal.is_some() {
        return Ok(Resumed { losses, refusal });
    }
    if losses.has_unreachable_account() && is_closed(context) {
        let about = "the sales of the backup are paused until then".to_owned();
        let entry = own_entry(context, AWAIT_PAYMENTS_ACTION, about);
        context.add_audit_entry(entry).await?;
        Box::pin(paused_sales::pause_unread(context)).await?;
    }
    Box::pin(return_payments(context, &losses, &lost)).await?;
    let forced = if options.force { BY_FORCE } else { "" };
    let entry = AuditEntry {
        action: RELEASE_RETURNS_ACTION.to_owned(),
        about: format!("{} lost payments are returned{forced}", lost.len()),
        ..by
    };
    let open = CatalogueCommand::HoldReturns { are_held: false };
    change_catalogue(context, entry, open).await?;
    super::catch_up(context).await?;
    // A payment from a settlement report can need a call of its own, which a closed shop does not make. If this step
    // fails, the reconciliation of its account returns it.
    for payment in lost.iter().filter(|it| it.payment.settlement.is_some()) {
        if let Some(account) = context.accounts.get(payment.listed_as.account()) {
            Box::pin(payment.return_if_lost(context, account)).await?;
        }
    }
    Ok(Resumed { losses, refusal })
}

/// Why [`resume`] would refuse with this list.
pub async fn refusal(context: &Context, losses: &Losses, options: Resume) -> Option<Refusal> {
    if let Some(old_shop) = context.config.old_shop.as_ref().filter(|_| !options.force) {
        if let Some(address) = old_shop.answers_at().await {
            return Some(Refusal::OldShopAnswers { address });
        }
        if losses.restored_at.is_some() && losses.last_payment_at > losses.restored_at {
            return Some(Refusal::OldShopSells);
        }
    }
    if losses.has_unreachable_account() && !options.accepts_unread {
        return Some(Refusal::ProviderUnreachable);
    }
    let has_changed = options.seen.is_some_and(|it| it != losses.fingerprint());
    has_changed.then_some(Refusal::ListChanged)
}

/// Reads the accounts that [`reconcile`](super::reconcile) has not finished, so that no cancelled event is on sale when
/// the shop opens.
async fn read_and_survey(context: &Context) -> Result<Survey, Problem> {
    super::check_accounts_exist(context).await?;
    let unread = unread_accounts(context);
    let results = Box::pin(reading::read_accounts(context, &unread)).await?;
    let names = unread.iter().map(|it| it.name.clone());
    let read: BTreeMap<_, _> = names.zip(results.into_iter().map(|it| it.map(drop))).collect();
    Box::pin(survey(context, &read)).await
}

fn unread_accounts(context: &Context) -> Vec<&Account> {
    let mut unread = accounts::unreconciled(context);
    unread.retain(|it| accounts::is_current(it));
    unread
}

/// Whether the shop has resumed without the list of a provider, which [`follow_up`] has not been able to read since.
pub fn awaits_payments(context: &Context) -> bool {
    read_catalogue(&*context.backend, |catalogue| {
        let mut records = catalogue.audit_log().records().rev();
        let newest = records.find_map(|record| match record.entry.action.as_str() {
            AWAIT_PAYMENTS_ACTION => Some(true),
            READ_PAYMENTS_ACTION | RESTORE_ACTION | RECOVER_ACTION => Some(false),
            _ => None,
        });
        newest == Some(true)
    })
}

/// When the shop was last resumed, if that was with [`Resume::force`].
fn forced_at(context: &Context) -> Option<Timestamp> {
    read_catalogue(&*context.backend, |catalogue| {
        let mut records = catalogue.audit_log().records().rev();
        let newest = records.find(|record| record.entry.action == RELEASE_RETURNS_ACTION);
        let forced = newest.filter(|record| record.entry.about.ends_with(BY_FORCE));
        forced.map(|record| record.at)
    })
}

/// Finishes what a restore has left open: ends the decisions that have lost their reason, and returns the lost payments
/// and reopens the sales once a provider answers again. The leader of the system group calls it every few seconds.
///
/// # Errors
/// A group has not answered.
pub async fn follow_up(context: &Context) -> Result<(), Problem> {
    if context.backend.restores().is_empty() {
        return Ok(());
    }
    decisions::end_settled(context).await?;
    if is_closed(context) || !awaits_payments(context) || !unread_accounts(context).is_empty() {
        return Ok(());
    }
    let Survey { mut losses, lost } = Box::pin(survey(context, &BTreeMap::new())).await?;
    // No person has seen this list. A forced resume covers the payments that were begun before it, but no old shop that
    // runs again.
    losses.restored_at = losses.restored_at.max(forced_at(context));
    match refusal(context, &losses, Resume::default()).await {
        Some(_) => Ok(()),
        None => Box::pin(return_payments(context, &losses, &lost)).await,
    }
}

/// Also reopens the sales that have waited for this list.
async fn return_payments(context: &Context, losses: &Losses, lost: &[Returned]) -> Result<(), Problem> {
    for payment in lost.iter().filter(|it| it.payment.settlement.is_none()) {
        Box::pin(payment.return_lost(context)).await?;
    }
    if losses.has_unreachable_account() || !awaits_payments(context) {
        return Ok(());
    }
    Box::pin(paused_sales::end_unread(context)).await?;
    let about = format!("{} lost payments are returned", lost.len());
    context
        .add_audit_entry(own_entry(context, READ_PAYMENTS_ACTION, about))
        .await
}
