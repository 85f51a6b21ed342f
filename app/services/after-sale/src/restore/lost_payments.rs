//! Payments of lost orders in a restored cluster that is already running. `usher backup reconcile` finds them before the first start.
//!
//! An attempt is in the log before its first call to the provider. So a replica that is current after the list was read has every payment
//! that the new cluster has made itself.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use ledger::payments::PaymentStep;
use ledger::{Ledger, Money, OrderId, Timestamp};
use payments::{Account, ListedPayment, ProviderState, ResultNotice};
use sale::payment_notices::record_result;

use super::{PAYMENT_AGE_MS_MAX, Returned, accounts, check_accounts_exist, list_payments};

/// Money that the provider has reserved or taken, and that no order accounts for.
pub struct LostPayment {
    account: Account,
    listed: Returned,
}

#[derive(Default)]
pub struct LostPayments {
    pub payments: Vec<LostPayment>,
    /// Accounts that cannot be read, and that no house has used as far as the restored state shows; each with the reason.
    pub unread_accounts: Vec<(String, String)>,
}

/// Reads the lists of all accounts, and changes nothing. Settlement reports have only what is settled. An account that seems unused is
/// read too, because houses may have used it only in the lost time.
///
/// # Errors
/// A shard, or the provider of a used account, has not answered.
pub async fn find_lost_payments(context: &Context) -> Result<LostPayments, Problem> {
    let restores = context.backend.restores();
    let Some(cut_s) = restores.into_iter().flat_map(|it| it.cuts_s).min() else {
        return Ok(LostPayments::default());
    };
    let since = Timestamp((u64::from(cut_s) * 1_000).saturating_sub(PAYMENT_AGE_MS_MAX));
    check_accounts_exist(context).await?;
    let is_wanted =
        |it: &Returned| it.has_money() && !it.is_accounted_for(context).unwrap_or(false);
    let (mut candidates, mut lost) = (Vec::new(), LostPayments::default());
    let (used, all) = (
        accounts::used(context),
        Vec::from_iter(context.accounts.iter()),
    );
    for account in all {
        let payments = match list_payments(context, account, since, &is_wanted).await {
            Ok((payments, _)) => payments,
            Err(problem) if used.iter().any(|it| it.name == account.name) => return Err(problem),
            Err(problem) => {
                lost.unread_accounts
                    .push((account.name.clone(), problem.detail().to_owned()));
                continue;
            }
        };
        for listed in payments {
            let account = account.clone();
            candidates.push(LostPayment { account, listed });
        }
    }
    for shard in context.router()?.shards() {
        context
            .backend
            .catch_up(shard, context.config.limits.deadline)
            .await?;
    }
    let mut seen = BTreeSet::new();
    for candidate in candidates {
        let listed = &candidate.listed;
        let archive = context.for_order(listed.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        if !listed.is_accounted_for(located)? && seen.insert(listed.identity()) {
            lost.payments.push(candidate);
        }
    }
    Ok(lost)
}

impl LostPayment {
    pub fn order(&self) -> OrderId {
        self.listed.order
    }

    pub fn payment(&self) -> &ListedPayment {
        &self.listed.payment
    }

    /// What the provider has reserved, or keeps after refunds and chargebacks, in minor units.
    pub fn amount(&self) -> Money {
        let payment = self.payment();
        match payment.state {
            ProviderState::Authorized => payment.amount,
            _ => payment.captured.saturating_sub(payment.disputed),
        }
    }

    /// Whether a person has to refund it: a bank has taken back a part, and the ledger could only return the whole rest.
    pub fn needs_review(&self) -> bool {
        self.payment().disputed > Money::ZERO && accounts::is_current(&self.account)
    }

    /// Begins the return, on an operator's command. It can be repeated.
    ///
    /// # Errors
    /// The provider or the shard has not answered.
    pub async fn begin_return(&self, context: &Context) -> Result<(), Problem> {
        if !accounts::is_current(&self.account) {
            let unclaimed = &mut BTreeSet::new();
            let returned = self
                .listed
                .return_if_lost(context, &self.account, true, unclaimed);
            return returned.await.map(drop);
        }
        let step = match self.payment().state {
            _ if self.needs_review() => return Ok(()),
            ProviderState::Authorized => PaymentStep::Authorize,
            _ => PaymentStep::Capture,
        };
        self.listed.record_success(context, step).await
    }
}

impl Returned {
    fn has_money(&self) -> bool {
        self.payment.state == ProviderState::Authorized
            || self.payment.state == ProviderState::Captured
                && self.payment.captured > self.payment.disputed
    }

    fn is_accounted_for(&self, context: &Context) -> Result<bool, Problem> {
        context.read(self.order.home(), |ledger, _| {
            self.belongs_to_attempt(ledger)
        })
    }

    /// Whether a buyer's attempt has this payment or can still get it, under whichever account name.
    pub(super) fn belongs_to_attempt(&self, ledger: &Ledger) -> bool {
        let named = ledger.attempt(self.order, self.attempt.number);
        let may_get_it = named.is_some_and(|it| {
            it.awaits_payment_id() && it.opened_s.seconds() == self.attempt.opened_s
        });
        may_get_it
            || ledger
                .attempt_with_payment(self.order, &self.payment.reference)
                .is_some()
    }

    /// Records a successful step like its webhook. The ledger ignores a payment that it has under another account name.
    pub(super) async fn record_success(
        &self,
        context: &Context,
        step: PaymentStep,
    ) -> Result<(), Problem> {
        let notice = ResultNotice {
            order: self.payment.order.clone(),
            key: self.payment.key.clone(),
            reference: self.payment.reference.clone(),
            step,
            failure: None,
            price: None,
        };
        record_result(context, &notice).await
    }
}
