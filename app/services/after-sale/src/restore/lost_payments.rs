//! Payments of lost orders: money that the provider has reserved or taken, and that no order accounts for.
//!
//! An attempt is in the log before its first call to the provider. So a replica that is current after the list was read
//! has every payment that the new cluster has made itself.

use api_types::problem::Problem;
use base::Context;
use ledger::Money;
use ledger::payments::{PaymentKind, PaymentStep};
use payments::ProviderState;

use super::{Returned, cut_of, is_closed};

impl Returned {
    /// What the provider has reserved, or keeps after refunds and chargebacks.
    pub(super) fn amount_kept(&self) -> Money {
        match self.payment.state {
            ProviderState::Authorized | ProviderState::Processing => self.payment.amount,
            _ => self.payment.captured.saturating_sub(self.payment.disputed),
        }
    }

    /// Whether the payment has to be returned, and its buyer told. `context` is that of its order.
    pub(super) fn is_lost(&self, context: &Context) -> Result<bool, Problem> {
        let home = self.order.home();
        // A webhook can have recorded it while the shop is closed, which tells no buyer.
        let untold_after = is_closed(context).then(|| cut_of(context, home));
        context.read(home, |ledger, _| {
            let numbers = PaymentKind::Unclaimed.numbers();
            let mut returns = numbers.filter_map(|number| ledger.attempt(self.order, number));
            let is_handled = returns.any(|it| {
                it.reference.is_same_payment(&self.payment.reference) && untold_after.is_none_or(|cut| it.since <= cut)
            });
            self.amount_kept().is_positive() && !self.belongs_to_attempt(ledger) && !is_handled
        })
    }

    /// If the payment is lost, tells its buyer and records it like its webhook. The payment worker then cancels it, or
    /// refunds what is left. The email comes first, because a recorded payment is no longer lost.
    pub(super) async fn return_lost(&self, context: &Context) -> Result<(), Problem> {
        let archive = context.for_order(self.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        if !self.is_lost(located)? {
            return Ok(());
        }
        if archive.is_none() {
            Box::pin(self.inform_buyer(context, self.amount_kept())).await?;
        }
        let step = match self.payment.state {
            ProviderState::Authorized | ProviderState::Processing => PaymentStep::Authorize,
            _ => PaymentStep::Capture,
        };
        Box::pin(self.record_success(context, step)).await
    }
}
