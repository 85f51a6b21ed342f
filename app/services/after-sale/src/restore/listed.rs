//! The providers' lists of payments, and what the ledgers have of a listed payment.

use std::collections::BTreeSet;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::text;
use ledger::payments::{AttemptKey, PaymentRef, PaymentStep};
use ledger::{Ledger, OrderId, Timestamp};
use payments::{Account, AttemptName, ListedPayment, ResultNotice, attempt_of_key};
use sale::payment_notices::record_result;

const PAGE_TRIES_MAX: u32 = 6;
/// Pause after the first failure of a page. Later ones are longer.
const PAGE_PAUSE: Duration = Duration::from_millis(500);

/// A payment of this cluster in the provider's list.
pub(super) struct Returned {
    pub(super) order: OrderId,
    pub(super) attempt: AttemptName,
    pub(super) payment: ListedPayment,
    /// The reference with which the provider is asked. It differs from that of `payment` after
    /// [`Self::under_earlier_name`].
    pub(super) listed_as: PaymentRef,
}

/// The wanted payments of an account, and the time after which some may be missing. `is_wanted` gets the live shard of
/// each order.
pub(super) async fn list_payments(
    context: &Context,
    account: &Account,
    since: Timestamp,
    is_wanted: impl Fn(&Returned, &Ledger) -> bool,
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
        for payment in page.payments.into_iter().filter_map(own) {
            if context.read(payment.order.home(), |it, _| is_wanted(&payment, it))? {
                returned.push(payment);
            }
        }
        after = page.next;
        if after.is_none() {
            return Ok((returned, page.complete_until));
        }
    }
}

/// The provider's ids of an account's payments that have a failed refund.
pub(super) async fn list_failed_refunds(account: &Account) -> Result<BTreeSet<String>, Problem> {
    let (mut failed, mut after) = (BTreeSet::new(), None::<String>);
    loop {
        let ask = || account.gateway.list_failed_refunds(after.as_deref());
        let page = list_page(account, ask).await?;
        failed.extend(page.payments.iter().map(|it| it.id().to_owned()));
        after = page.next;
        if after.is_none() {
            return Ok(failed);
        }
    }
}

/// One page of a list of the provider. It is asked for several times, because a failure makes the whole list begin
/// again.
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
                let detail = format!("the provider does not list its payments (account {name}): {why}");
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
    pub(super) fn identity(&self) -> (OrderId, String, Timestamp) {
        let id = self.payment.reference.id().to_owned();
        (self.order, id, self.payment.created_at)
    }

    /// The payment with the ledger's reference, if its order was paid with it at an account whose name the settings no
    /// longer have.
    pub(super) fn under_earlier_name(&self, context: &Context) -> Result<Option<Self>, Problem> {
        let listed_as = self.listed_as.clone();
        let known = context.read(self.order.home(), |ledger, _| {
            let known = ledger.attempt_with_payment(self.order, &listed_as)?;
            ledger
                .was_paid_with(self.order, &listed_as)
                .then(|| known.reference.clone())
        })?;
        let Some(reference) = known.filter(|it| context.accounts.get(it.account()).is_none()) else {
            return Ok(None);
        };
        let mut payment = self.payment.clone();
        for bounce in payment.disputes.iter_mut().filter(|it| listed_as == it.id.as_str()) {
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
    pub(super) fn is_early(&self, ledger: &Ledger) -> bool {
        let latest = ledger
            .order(self.order)
            .and_then(|it| ledger.attempt(it.id, it.attempts));
        let name = (self.attempt.number, self.attempt.opened_s);
        latest.is_some_and(|it| (it.number, it.opened_s.seconds()) == name)
            && ledger.is_being_paid_with(self.order, &self.payment.reference)
    }

    pub(super) fn has_returned(&self) -> bool {
        self.payment.refunded.is_positive() || !self.payment.disputes.is_empty() || !self.listed_failures().is_empty()
    }

    /// Whether the ledger lacks one of the listed disputes, or its present status.
    pub(super) fn has_new_dispute(&self, ledger: &Ledger) -> bool {
        self.payment.disputes.iter().any(|listed| {
            let known = ledger.dispute(self.order, &listed.id);
            !known.is_some_and(|it| listed.is_recorded_as(it))
        })
    }

    /// Whether the ledger has recorded another payment for the attempt. This one is then returned, and its refund is
    /// not the order's.
    pub(super) fn is_other_payment(&self, context: &Context) -> Result<bool, Problem> {
        let (order, attempt) = (self.order, self.attempt.number);
        context.read(order.home(), |ledger, _| {
            ledger.is_other_payment(AttemptKey { order, attempt }, &self.payment.reference)
        })
    }

    /// Whether a buyer's attempt has this payment or can still get it, under whichever account name.
    pub(super) fn belongs_to_attempt(&self, ledger: &Ledger) -> bool {
        let named = ledger.attempt(self.order, self.attempt.number);
        let may_get_it =
            named.is_some_and(|it| it.awaits_payment_id() && it.opened_s.seconds() == self.attempt.opened_s);
        may_get_it
            || ledger
                .attempt_with_payment(self.order, &self.payment.reference)
                .is_some()
    }

    /// Records a successful step like its webhook. The ledger ignores a payment that it has under another account name.
    pub(super) async fn record_success(&self, context: &Context, step: PaymentStep) -> Result<(), Problem> {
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
