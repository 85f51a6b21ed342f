//! Reconciliation of a restored cluster, or of a repaired shard, with its payment provider.
//!
//! The provider may have made refunds and chargebacks after the backup's cut. A ledger that lacks them would return the same money
//! again, so no refund of a payment begins until [`reconcile`] has read its account, or an operator has skipped that. Every step can be
//! repeated.
//!
//! An archived event is restored only if its file lacks such money.

mod accounts;
mod credit;
mod delayed_lists;
mod failures;
mod findings;
mod lost_orders;
mod lost_payments;
mod lost_refunds;
mod shard_repair;

use std::collections::BTreeMap;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, blocking};
use catalogue::backend::read_catalogue;
use catalogue::restores::RECONCILE_ACTION;
use catalogue::{Actor, AuditEntry, Catalogue, CatalogueCommand, text};
use futures::future::join_all;
use ledger::payments::{
    AttemptKey, Dispute as RecordedDispute, DisputeStatus, PaymentRef, PaymentResult, PaymentStep,
    ReturnedSum,
};
use ledger::{Command, Money, OrderId, Rejection, Timestamp};
use payments::{
    Account, AttemptName, Dispute, DisputeNotice, ListedPayment, Notice, PaymentOrigin,
    attempt_of_key, match_disputes,
};
use sale::checkout::credit::gather_granted;
use sale::orders::origin::{Loss, carried_money};
use sale::payment_notices::{
    carry_losses, current_dispute, current_sum, record_lost_dashboard_failure, record_lost_failure,
    recorded_dispute, report_unpaid_credit,
};

use accounts::{AccountScan, is_current};
pub use delayed_lists::ReportWait;
pub use lost_payments::{LostPayment, LostPayments, find_lost_payments};
pub use shard_repair::{BankRecords, RepairWait, repair_shards};

/// Pause between two looks at a sale that was in progress at the cut.
const SALE_PAUSE: Duration = Duration::from_millis(200);

/// The lost entries can continue a payment that has begun this long before the copy's clock.
const PAYMENT_AGE_MS_MAX: u64 = 3_600_000;

const PAGE_TRIES_MAX: u32 = 6;
/// Pause after the first failure of a page. Later ones are longer.
const PAGE_PAUSE: Duration = Duration::from_millis(500);

/// A payment of this cluster in the provider's list.
struct Returned {
    order: OrderId,
    attempt: AttemptName,
    payment: ListedPayment,
    /// The reference with which the provider is asked. It differs from that of `payment` after [`Self::under_earlier_name`].
    listed_as: PaymentRef,
}

/// Records the providers' refunds and chargebacks, informs the buyers of lost orders, and allows refunds again, account by account. If a
/// settlement report is still missing, it returns the pause after which it has to be called again, with the same `wait`.
///
/// # Errors
/// A provider or a group has not answered. The call has to be repeated.
pub async fn reconcile(
    context: &Context,
    wait: &mut ReportWait,
) -> Result<Option<Duration>, Problem> {
    // Newer records can evict the one in the audit log.
    wait.since = read_catalogue(&*context.backend, Catalogue::awaits_report_since).or(wait.since);
    check_accounts_exist(context).await?;
    let mut pass = AccountScan::begin(context)?;
    let (current, delayed): (Vec<_>, Vec<_>) = accounts::unreconciled(context)
        .into_iter()
        .partition(|it| is_current(it));
    Box::pin(reconcile_current(context, &current, &mut pass)).await?;
    for account in delayed {
        let read = delayed_lists::reconcile(context, account, wait, &mut pass.refunded);
        let result = Box::pin(read).await;
        pass.add(account, result);
    }
    if !pass.is_complete() {
        return pass.record_accounts(context).await;
    }
    let refunded = pass.refunded;
    let entry = AuditEntry {
        id: context.random_id(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: RECONCILE_ACTION.to_owned(),
        about: format!("{refunded} payments were refunded after the cut"),
    };
    let (command, deadline) = (
        CatalogueCommand::EndReconciliation,
        context.config.limits.deadline,
    );
    let added = context.backend.propose_catalogue(entry, command, deadline);
    added.await?.outcome.map(|_| None).map_err(|rejection| {
        Problem::new(
            Code::INTERNAL,
            format!("the end of the reconciliation was rejected: {rejection:?}"),
        )
    })
}

/// Reconciles the accounts whose list is current. One that cannot be read does not stop the others.
async fn reconcile_current(
    context: &Context,
    accounts: &[&Account],
    pass: &mut AccountScan,
) -> Result<(), Problem> {
    let mut reads = Vec::new();
    for account in accounts {
        reads.push(async move {
            let failed = list_failed_refunds(account).await?;
            let listed = list_payments(context, account, Timestamp(0), Returned::has_returned);
            Ok::<_, Problem>((listed.await?.0, failed))
        });
    }
    let lists = join_all(reads).await;
    let is_any_missing = lists.iter().any(Result::is_err);
    let (mut listed, mut read) = (Vec::new(), Vec::new());
    for (&account, list) in accounts.iter().zip(lists) {
        match list {
            // Such a sale can refund the seller of a resale ticket, who may have paid at the missing account.
            Ok((payments, _))
                if is_any_missing && payments.iter().any(|it| it.is_early(context)) => {}
            Ok((payments, failed)) => {
                listed.extend(payments);
                read.push((account, failed));
            }
            Err(problem) => pass.add(account, Err(problem)),
        }
    }
    // Two names of one account list each payment twice.
    let mut lost = BTreeMap::new();
    for returned in &listed {
        if let Some(order) = lost_orders::find(context, returned)? {
            lost.insert(returned.identity(), order);
        }
    }
    // A later refund may have replaced a failed one, and would be hidden by it.
    for (account, failed) in &read {
        for notice in failed {
            if let Notice::RefundFailed(it) = notice {
                record_lost_failure(context, account, it).await?;
            }
        }
    }
    pass.refunded += record_all(context, listed.iter().collect()).await?;
    for (account, failed) in &read {
        for notice in failed {
            let by_amount = match notice {
                Notice::DashboardRefundFailed(it) => Some(it.clone()),
                // An earlier restore may have lost the request for this refund.
                Notice::RefundFailed(it) if context.backend.restores().len() > 1 => it.by_amount(),
                _ => None,
            };
            if let Some(it) = by_amount {
                record_lost_dashboard_failure(context, account, &it).await?;
            }
        }
    }
    for lost in lost.values() {
        lost.inform_buyer(context).await?;
    }
    for (account, _) in read {
        pass.add(account, Ok(None));
    }
    Ok(())
}

/// A restored node does not know which accounts the old cluster had. Money that has moved at a missing one would never be recorded.
async fn check_accounts_exist(context: &Context) -> Result<(), Problem> {
    for shard in context.router()?.shards() {
        let ledger = context.read(shard, |ledger, _| ledger.clone())?;
        let accounts = context.accounts.clone();
        let checked = blocking::run(move || accounts.check_none_is_missing(&ledger)).await;
        let checked = checked.unwrap_or_else(|| Err("the node is stopping".to_owned()));
        checked.map_err(|why| Problem::new(Code::NOT_READY, why))?;
    }
    Ok(())
}

/// Records the refunds and chargebacks of these payments. Returns how many of them had refunds that the ledgers lacked.
async fn record_all(context: &Context, mut returned: Vec<&Returned>) -> Result<usize, Problem> {
    let deadline = context.config.limits.deadline;
    for shard in context.router()?.shards() {
        context.backend.catch_up(shard, deadline).await?;
    }
    let drops_before = drops(context).await?;
    // A sale that was in progress at the cut can refund the seller of a resale ticket, whose refunds have to be recorded by then.
    returned.sort_by_cached_key(|it| it.is_early(context));
    let mut refunded = 0;
    for returned in &returned {
        let archive = context.for_order(returned.order).await?;
        let context = archive.as_ref().unwrap_or(context);
        let renamed = returned.under_earlier_name(context)?;
        let returned = renamed.as_ref().unwrap_or(*returned);
        if returned.is_other_payment(context)? {
            continue;
        }
        while returned.judge(context)? == Some(ReturnedSum::Early) {
            returned.complete_sale(context).await?;
            tokio::time::sleep(SALE_PAUSE).await;
        }
        gather_granted(context, returned.order).await?;
        // A dispute that was won has made money refundable again, and a bank takes only what was not refunded.
        let disputes = returned.disputes(context).await?;
        let (won, taken): (Vec<_>, Vec<_>) = disputes
            .iter()
            .partition(|it| it.status == DisputeStatus::Won);
        returned.record_disputes(context, &won).await?;
        let has_replayed = Box::pin(returned.replay_refunds(context)).await?;
        refunded += usize::from(returned.record_refunds(context).await? || has_replayed);
        returned.record_disputes(context, &taken).await?;
        // The end of a suspension begins the refunds that wait for it, so those that the provider has made are recorded first.
        returned.record_failures(context).await?;
        // A refund that has replaced a failed one can only be recorded after that failure.
        if returned.record_debts(context).await? {
            refunded += usize::from(returned.record_refunds(context).await?);
        }
        carry_losses(context, returned.order).await?;
    }
    if drops(context).await? != drops_before {
        let detail = "an event was archived meanwhile, so some of its orders may have been missed";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    Ok(refunded)
}

/// How often the shards have dropped an event.
async fn drops(context: &Context) -> Result<u64, Problem> {
    let mut drops = 0;
    for shard in context.router()?.shards() {
        context
            .backend
            .catch_up(shard, context.config.limits.deadline)
            .await?;
        drops += context.read(shard, |ledger, _| ledger.drops())?;
    }
    Ok(drops)
}

/// The wanted payments of an account, and the time after which some may be missing.
async fn list_payments(
    context: &Context,
    account: &Account,
    since: Timestamp,
    is_wanted: impl Fn(&Returned) -> bool,
) -> Result<(Vec<Returned>, Option<Timestamp>), Problem> {
    let router = context.router()?;
    let own = |payment: ListedPayment| {
        let order = text::parse_order(&payment.order)?;
        router.order_home(order)?;
        Some(Returned {
            order,
            attempt: attempt_of_key(&context.config.cluster, order, &payment.key)?,
            listed_as: payment.reference.clone(),
            payment,
        })
    };
    let (mut returned, mut after) = (Vec::new(), None::<String>);
    loop {
        let page = list_page(account, || account.gateway.list(since, after.as_deref())).await?;
        returned.extend(page.payments.into_iter().filter_map(own).filter(&is_wanted));
        after = page.next;
        if after.is_none() {
            return Ok((returned, page.complete_until));
        }
    }
}

/// The notices of an account's failed refunds, oldest first.
async fn list_failed_refunds(account: &Account) -> Result<Vec<Notice>, Problem> {
    let (mut failed, mut after) = (Vec::new(), None::<String>);
    loop {
        let ask = || account.gateway.list_failed_refunds(after.as_deref());
        let page = list_page(account, ask).await?;
        failed.extend(page.notices);
        after = page.next;
        if after.is_none() {
            failed.reverse();
            return Ok(failed);
        }
    }
}

/// One page of a list of the provider. It is asked for several times, because a failure makes the whole list begin again.
async fn list_page<T, F: Future<Output = Result<T, String>>>(
    account: &Account,
    ask: impl Fn() -> F,
) -> Result<T, Problem> {
    let mut tries = 1;
    loop {
        match ask().await {
            Ok(page) => return Ok(page),
            Err(why) if tries == PAGE_TRIES_MAX => {
                let name = &account.name;
                let detail =
                    format!("the provider does not list its payments (account {name}): {why}");
                return Err(Problem::new(Code::NOT_READY, detail));
            }
            Err(why) => tracing::debug!(why, "a page of the provider's list is requested again"),
        }
        tokio::time::sleep(PAGE_PAUSE * tries).await;
        tries += 1;
    }
}

impl Returned {
    /// What is equal if two names of one account list the same payment.
    fn identity(&self) -> (OrderId, String, Timestamp) {
        let id = self.payment.reference.id().to_owned();
        (self.order, id, self.payment.created_at)
    }

    /// The payment with the ledger's reference, if its order was paid with it at an account whose name the settings no longer have.
    fn under_earlier_name(&self, context: &Context) -> Result<Option<Self>, Problem> {
        let listed_as = self.listed_as.clone();
        let known = context.read(self.order.home(), |ledger, _| {
            let known = ledger.attempt_with_payment(self.order, &listed_as)?;
            ledger
                .was_paid_with(self.order, &listed_as)
                .then(|| known.reference.clone())
        })?;
        let Some(reference) = known.filter(|it| context.accounts.get(it.account()).is_none())
        else {
            return Ok(None);
        };
        let mut payment = self.payment.clone();
        for bounce in payment
            .disputes
            .iter_mut()
            .filter(|it| listed_as == it.id.as_str())
        {
            bounce.id = reference.to_string();
        }
        payment.reference = reference;
        Ok(Some(Self {
            order: self.order,
            attempt: self.attempt,
            payment,
            listed_as,
        }))
    }

    /// Whether the payment's sale is still in progress in the ledger.
    fn is_early(&self, context: &Context) -> bool {
        self.judge(context)
            .is_ok_and(|sum| sum == Some(ReturnedSum::Early))
    }

    fn has_returned(&self) -> bool {
        self.payment.refunded.is_positive()
            || !self.payment.disputes.is_empty()
            || !self.listed_failures().is_empty()
    }

    /// The listed disputes with the ledger's ids, and without a bounce that is not final or is posted already.
    async fn disputes(&self, context: &Context) -> Result<Vec<Dispute>, Problem> {
        let (payment, home) = (&self.payment, self.order.home());
        if payment.disputes.is_empty() {
            return Ok(Vec::new());
        }
        context
            .backend
            .catch_up(home, context.config.limits.deadline)
            .await?;
        let now = context.backend.now();
        context.read(home, |ledger, _| {
            let mut recorded = ledger.disputes_of(self.order).to_vec();
            recorded.retain(|it| it.transfer_clerk.is_none());
            let mut disputes = match_disputes(&payment.reference, &payment.disputes, &recorded);
            if self.skips_bounce(ledger, now) {
                disputes.retain(|it| it.status != DisputeStatus::Bounced);
            }
            disputes
        })
    }

    fn judge(&self, context: &Context) -> Result<Option<ReturnedSum>, Problem> {
        let (order, attempt) = (self.order, self.attempt.number);
        context.read(order.home(), |ledger, _| {
            ledger.judge_returned(AttemptKey { order, attempt }, self.refunded(ledger), &[])
        })
    }

    /// Whether the ledger has recorded another payment for the attempt. This one is then returned, and its refund is not the order's.
    fn is_other_payment(&self, context: &Context) -> Result<bool, Problem> {
        let (order, attempt) = (self.order, self.attempt.number);
        context.read(order.home(), |ledger, _| {
            ledger.is_other_payment(AttemptKey { order, attempt }, &self.payment.reference)
        })
    }

    /// Records that the payment was authorized, as its refund or dispute proves. For a resale ticket, the payment worker's own report
    /// waits for the end of the reconciliation.
    async fn complete_sale(&self, context: &Context) -> Result<(), Problem> {
        let (order, attempt) = (self.order, self.attempt.number);
        let is_open = context.read(order.home(), |ledger, _| {
            let known = ledger.order(order);
            known.is_some_and(|it| ledger.may_buy_resale_ticket(it))
        })?;
        if is_open {
            let command = Command::RecordLatePayment {
                order,
                step: PaymentStep::Authorize,
                attempt,
                opened_s: Some(self.attempt.opened_s),
                result: PaymentResult::Done {
                    reference: self.payment.reference.clone(),
                },
                drops: 0,
            };
            record(context, order, command).await?;
        }
        Ok(())
    }

    /// Returns whether the ledger has lacked a refund.
    async fn record_refunds(&self, context: &Context) -> Result<bool, Problem> {
        let is_new = matches!(
            self.judge(context)?,
            Some(ReturnedSum::Rest | ReturnedSum::Part(_))
        );
        // The local replica may not have applied a dispute that was just recorded.
        if !is_new && self.payment.disputes.is_empty() {
            return Ok(false);
        }
        Box::pin(self.mark_summed_refunds(context)).await?;
        let total = context.read(self.order.home(), |ledger, _| self.refunded(ledger))?;
        self.record_returned(context, total, 0).await
    }

    /// `total` is the sum of all refunds, or the amount of the one that `report` identifies. Returns whether the ledger has changed.
    async fn record_returned(
        &self,
        context: &Context,
        total: Money,
        report: u64,
    ) -> Result<bool, Problem> {
        let sum = current_sum(context, self.order, &self.listed_as, total).await?;
        let command = Command::RecordReturned {
            order: self.order,
            attempt: self.attempt.number,
            opened_s: Some(self.attempt.opened_s),
            total: sum.total,
            failures: sum.failures,
            carried: carried_money(context, self.order, Loss::Refund).await?,
            report,
        };
        let is_recorded = record(context, self.order, command).await?;
        if is_recorded {
            report_unpaid_credit(context, self.order).await?;
        }
        Ok(is_recorded)
    }

    async fn current_dispute(
        &self,
        context: &Context,
        listed: &Dispute,
        known: &RecordedDispute,
    ) -> Result<Dispute, Problem> {
        let notice = DisputeNotice {
            reference: self.listed_as.clone(),
            origin: Some(PaymentOrigin {
                order: self.payment.order.clone(),
                key: self.payment.key.clone(),
            }),
            dispute: listed.clone(),
        };
        let current = current_dispute(context, &notice, Some(known)).await;
        let current = current.map_err(|why| {
            Problem::new(Code::NOT_READY, format!("a dispute cannot be read: {why}"))
        })?;
        // The id of a bounce contains the account's name.
        let id = listed.id.clone();
        Ok(Dispute { id, ..current })
    }

    async fn record_disputes(
        &self,
        context: &Context,
        disputes: &[&Dispute],
    ) -> Result<(), Problem> {
        for &listed in disputes {
            let known = recorded_dispute(context, self.order, &listed.id).await?;
            if known.as_ref().is_some_and(|it| listed.is_recorded_as(it)) {
                continue;
            }
            // A notice of the provider may have recorded a newer status since the list was read.
            let (dispute, reports) = match known {
                Some(known) => (
                    self.current_dispute(context, listed, &known).await?,
                    known.reports,
                ),
                None => (listed.clone(), 0),
            };
            let opened_s = Some(self.attempt.opened_s);
            let carried = carried_money(context, self.order, Loss::Dispute).await?;
            let command =
                dispute.command(self.order, self.attempt.number, opened_s, reports, carried);
            record(context, self.order, command).await?;
        }
        Ok(())
    }
}

/// Returns whether the command has changed the ledger. Rejections that a repetition cannot change are left to an operator.
async fn record(context: &Context, order: OrderId, command: Command) -> Result<bool, Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline);
    match committed.await?.outcome {
        Ok(_) => Ok(true),
        Err(Rejection::PaymentStale) => Ok(false),
        Err(Rejection::OrderInPayment | Rejection::EventSealed) => {
            let detail = format!("order {order} is being paid or archived");
            Err(Problem::new(Code::NOT_READY, detail))
        }
        Err(rejection) => {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, ?rejection, "money that the provider has returned cannot be recorded");
            Ok(false)
        }
    }
}
