//! Recording of the refunds and chargebacks that the providers have, and the ledgers lack.
//!
//! The lists only show which payments differ. Each of those is read and recorded as after a webhook.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use futures::future::join_all;
use ledger::payments::PaymentStep;
use ledger::{Ledger, Timestamp};
use payments::{Account, ProviderState};
use sale::checkout::credit::gather_granted;
use sale::payment_notices::{carry_losses, read_listed_payment};

use super::listed::list_failed_refunds;
use super::{Returned, decisions, list_payments, paused_sales};

/// Pause between two looks at the sales that were in progress at the cut.
const SALE_PAUSE: Duration = Duration::from_millis(200);
const SALE_LOOKS_MAX: u32 = 50;

/// Reads the accounts whose list is current. One that cannot be read does not stop the others. The result of each is
/// the number of payments whose refunds the ledgers lacked.
pub(super) async fn read_accounts(
    context: &Context,
    accounts: &[&Account],
) -> Result<Vec<Result<usize, Problem>>, Problem> {
    let lists = join_all(accounts.iter().map(|it| list_differences(context, it))).await;
    // The buyer and the seller of a resale ticket can have paid at different accounts.
    let listed: Vec<&Returned> = lists.iter().flatten().flatten().collect();
    complete_sales(context, &listed).await?;
    let mut results = Vec::new();
    for (account, list) in accounts.iter().zip(lists) {
        let read = async {
            let list = list?;
            let refunded = record_all(context, list.iter().collect()).await?;
            hold_undecided(context, account).await.map(|()| refunded)
        };
        results.push(Box::pin(read).await);
    }
    Ok(results)
}

/// Holds the orders and sales about which a person has to decide, after the account has been read.
pub(super) async fn hold_undecided(context: &Context, account: &Account) -> Result<(), Problem> {
    decisions::ask(context, account).await?;
    paused_sales::pause_cancelled(context).await
}

/// The payments of an account that have to be read, or whose sale is in progress.
async fn list_differences(context: &Context, account: &Account) -> Result<Vec<Returned>, Problem> {
    // A later refund may have replaced a failed one, which leaves their sum as it was.
    let failed = list_failed_refunds(account).await?;
    let differs = |it: &Returned, ledger: &Ledger| {
        failed.contains(it.payment.reference.id()) || it.is_early(ledger) || it.differs_from(ledger)
    };
    // The order of a payment can be in the archive.
    let is_wanted = |it: &Returned, live: &Ledger| it.has_returned() || differs(it, live);
    let (listed, _) = list_payments(context, account, Timestamp(0), is_wanted).await?;
    super::catch_up(context).await?;
    let mut differences = Vec::new();
    for returned in listed {
        let archive = context.for_order(returned.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        if located.read(returned.order.home(), |it, _| differs(&returned, it))? {
            differences.push(returned);
        }
    }
    Ok(differences)
}

/// Completes the sales that were in progress at the cut, and whose money the provider has taken. The payment worker of
/// a closed shop makes no call, and only a sold order can have refunds.
async fn complete_sales(context: &Context, listed: &[&Returned]) -> Result<(), Problem> {
    for _ in 0..SALE_LOOKS_MAX {
        super::catch_up(context).await?;
        let mut is_any_open = false;
        for returned in listed {
            let state = returned.payment.state;
            if matches!(state, ProviderState::Captured | ProviderState::Refunded)
                && context.read(returned.order.home(), |it, _| returned.is_early(it))?
                && !returned.is_other_payment(context)?
            {
                is_any_open = true;
                Box::pin(returned.record_success(context, PaymentStep::Capture)).await?;
            }
        }
        if !is_any_open {
            return Ok(());
        }
        tokio::time::sleep(SALE_PAUSE).await;
    }
    let detail = "a sale that was in progress at the time of the backup has not ended";
    Err(Problem::new(Code::NOT_READY, detail))
}

/// Records the refunds and chargebacks of these payments. Returns how many of them had refunds that the ledgers lacked.
pub(super) async fn record_all(context: &Context, listed: Vec<&Returned>) -> Result<usize, Problem> {
    // The sale of a resale ticket makes the seller's claim, which a listed refund may have paid.
    complete_sales(context, &listed).await?;
    let drops_before = drops(context).await?;
    let mut refunded = 0;
    for returned in listed {
        let archive = context.for_order(returned.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        refunded += usize::from(Box::pin(returned.record_returns(located)).await?);
    }
    if drops(context).await? != drops_before {
        let detail = "an event was archived meanwhile, so some of its orders may have been missed";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    Ok(refunded)
}

/// How often the shards have dropped an event.
async fn drops(context: &Context) -> Result<u64, Problem> {
    super::catch_up(context).await?;
    let shards = context.router()?.shards();
    shards.map(|it| context.read(it, |ledger, _| ledger.drops())).sum()
}

impl Returned {
    /// Whether the payment has bought tickets, and the list does not agree with the ledger or leaves a refund's outcome
    /// open.
    fn differs_from(&self, ledger: &Ledger) -> bool {
        ledger.was_paid_with(self.order, &self.payment.reference)
            && (self.payment.refunded != ledger.reported_refunds(self.order)
                || self.has_new_dispute(ledger)
                || ledger.has_unknown_refund(self.order))
    }

    /// Returns whether the ledger has lacked a refund.
    async fn record_returns(&self, context: &Context) -> Result<bool, Problem> {
        let (order, home) = (self.order, self.order.home());
        let (is_early, has_lacked) = context.read(home, |ledger, _| {
            let is_sale = ledger.was_paid_with(order, &self.payment.reference);
            let has_more = self.payment.refunded > ledger.reported_refunds(order);
            (self.is_early(ledger), is_sale && has_more)
        })?;
        if self.payment.settlement.is_none() {
            let account = context.accounts.get(self.listed_as.account());
            // A sale that is still in progress has no captured money.
            if let Some(account) = account.filter(|_| !is_early) {
                read_listed_payment(&context.live(), account, order, &self.listed_as).await?;
            }
            return Ok(has_lacked);
        }
        let renamed = self.under_earlier_name(context)?;
        let returned = renamed.as_ref().unwrap_or(self);
        if returned.is_other_payment(context)? {
            return Ok(false);
        }
        gather_granted(context, order).await?;
        let has_lacked = Box::pin(returned.record_settlement(context)).await?;
        carry_losses(context, order).await?;
        Ok(has_lacked)
    }
}
