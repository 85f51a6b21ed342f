//! Carries out a shard's payment obligations: reads from the ledger which provider calls are due, makes them, and
//! records the results as commands.
//!
//! Runs on the shard's leader. It keeps no state that matters, so a new leader simply starts one. Two workers at the
//! same time are harmless: their idempotency keys are equal, and the ledger ignores stale results.

use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{NoReplica, SaleBackend, Shards, read, read_catalogue};
use catalogue::text;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use ledger::command::Command;
use ledger::limits::PROVIDER_REFERENCE_BYTES_MAX;
use ledger::payments::{AttemptKey, PaymentKind};
use ledger::payments::{PaymentDue, PaymentRef, PaymentResult, PaymentStep};
use ledger::{Money, OrderId, ShardId, Timestamp};
use probes::planted;
use tokio::time::{Instant, sleep_until};

use super::{
    AccountMode, Accounts, AttemptName, Checkout, Dispute, FindPayer, GatewayAnswer, LookUp, Payer, PaymentCall,
    PaymentGateway, PaymentMetrics, RefundFailure, call_key, payment_key, step_name,
};
use crate::office;
use crate::payer::split_buyer;
use crate::provider_refund::claim_text;
use crate::refund_calls::{Sent, return_payment};
use crate::refund_failure::PAYMENT_BOUNCED;
use crate::schedule::{Carried, Schedule, key};

pub(crate) const RECORD_DEADLINE: Duration = Duration::from_secs(10);
const NO_REPLICA_PAUSE: Duration = Duration::from_secs(1);

/// The number of tries between two warnings about a provider call that is still due. The first warning comes after
/// about a minute, and further ones every minute and a half.
const WARN_AFTER_TRIES: u32 = 16;

/// The check before every refund of a sold order. It reads the payment, and may thereby change or end the claim.
pub type MayRefund = dyn Fn(OrderId) -> BoxFuture<'static, bool> + Send + Sync;

/// Settings with which the payment worker calls payment providers.
#[derive(Clone)]
pub struct PaymentTerms {
    /// The cluster id from which the idempotency keys of provider calls are derived. A cluster that was restored from a
    /// backup uses the id of the original cluster.
    pub cluster: String,
    /// Concurrent calls per shard and account. With a provider that takes 0.5 s per call, a shard makes `2 * calls_max`
    /// calls per second.
    pub calls_max: usize,
    /// Whether the cluster was restored from a backup. If so, every payment is looked up before a call, because the old
    /// cluster may have changed it after the backup. Repeating a call would only return the provider's stored response,
    /// not the payment's present state.
    pub restored: bool,
    pub find_payer: Arc<FindPayer>,
    pub may_refund: Arc<MayRefund>,
}

/// The payment worker of a shard: makes the provider calls that are due, and records their results, until the future is
/// dropped.
pub async fn serve_payments(
    backend: Arc<dyn SaleBackend>,
    accounts: impl Into<Accounts>,
    shard: ShardId,
    terms: PaymentTerms,
    metrics: PaymentMetrics,
) {
    serve(backend, accounts.into(), shard, terms, metrics).boxed().await;
}

async fn serve(
    backend: Arc<dyn SaleBackend>,
    accounts: Accounts,
    shard: ShardId,
    terms: PaymentTerms,
    metrics: PaymentMetrics,
) {
    let is_reconciled = |account: &str| read_catalogue(&*backend, |it| it.is_account_reconciled(account));
    let worker = Worker {
        backend: &*backend,
        gateway: &*accounts.default_account().gateway,
        shard,
        cluster: &terms.cluster,
        restored: terms.restored,
        has_replaced: false,
        is_reconciled: &is_reconciled,
        find_payer: &*terms.find_payer,
        may_refund: &*terms.may_refund,
        metrics: &metrics,
    };
    let mut schedule = Schedule::new(terms.calls_max);
    let mut calls = FuturesUnordered::new();
    loop {
        schedule.has_accounts = accounts.has_named();
        let now = Instant::now();
        let is_closed = read_catalogue(&*backend, |it| it.is_closed());
        let Ok((due, applied)) = read(worker.backend, shard, |ledger, freshness| {
            schedule.is_closed = is_closed;
            let applied = freshness.index;
            (schedule.begin(ledger, applied, now), applied)
        }) else {
            tokio::time::sleep(NO_REPLICA_PAUSE).await;
            continue;
        };
        due.into_iter()
            .for_each(|due| calls.push(worker.carry_out_at(&accounts, due)));
        tokio::select! {
            biased;
            Some(carried) = calls.next(), if !calls.is_empty() => {
                let tries = schedule.end(&carried);
                if tries > 0 && tries.is_multiple_of(WARN_AFTER_TRIES) {
                    let (order, step, _) = carried.key;
                    let step = step_name(step);
                    tracing::warn!(%order, step, tries, "a payment call does not succeed");
                }
            }
            () = worker.backend.changed(shard, applied) => {}
            () = sleep_until(schedule.next_try(now)) => {}
        }
    }
}

/// What the payment of a due call is to its order.
enum Role {
    /// The call is a refund of a sold order.
    Claim,
    /// The payment was unclaimed, but the order has since been paid with it.
    Sale,
    /// The payment is unclaimed, but after a restore a new attempt can have its key, and take it over.
    PossibleSale,
    Other,
}

#[derive(Clone, Copy)]
pub(crate) struct Worker<'a> {
    pub(crate) backend: &'a dyn Shards,
    pub(crate) gateway: &'a dyn PaymentGateway,
    pub(crate) shard: ShardId,
    pub(crate) cluster: &'a str,
    pub(crate) restored: bool,
    /// Whether the call returns money at an account that [has replaced](Accounts::has_replaced) another one.
    pub(crate) has_replaced: bool,
    /// Whether the ledgers have all refunds of the account with this name. They may not after a restore or a repair.
    pub(crate) is_reconciled: &'a (dyn Fn(&str) -> bool + Sync),
    pub(crate) find_payer: &'a FindPayer,
    pub(crate) may_refund: &'a MayRefund,
    pub(crate) metrics: &'a PaymentMetrics,
}

impl Worker<'_> {
    /// Makes one due provider call, through the provider account that its payment belongs to, and records the result.
    pub(crate) async fn carry_out_at(self, accounts: &Accounts, due: PaymentDue) -> Carried {
        // A payment at a till needs no account.
        if office::answer(&due).is_some() {
            return self.carry_out(due).await;
        }
        let name = due.account();
        let Some(own) = accounts.get(name) else {
            // The obligation stays due until the operator has corrected the settings, or the probe that follows an
            // unanswered call has moved the shard to another node.
            self.metrics.progress.begin();
            self.metrics.count_alarm();
            tracing::error!(order = %due.order, account = name, "payments.accounts lacks the account of a payment, or has another one under its name");
            return Carried {
                is_awaited: true,
                ..Carried::unrecorded(&due)
            };
        };
        own.note_call();
        let is_misled = match due.step {
            PaymentStep::Authorize => due.unknown && planted!(ChargedAfterTakeover),
            PaymentStep::Refund => planted!(RefundAtWrongAccount),
            PaymentStep::Capture | PaymentStep::Cancel => false,
        };
        let account = accounts.fallback_of(own).filter(|_| is_misled);
        let gateway = &*account.unwrap_or(own).gateway;
        let is_return = due.step == PaymentStep::Refund || PaymentKind::of(due.attempt) == PaymentKind::Unclaimed;
        let has_replaced = is_return && accounts.has_replaced(name);
        let worker = Worker {
            gateway,
            has_replaced,
            ..self
        };
        worker.carry_out(due).await
    }

    /// Makes one due provider call through [`Self::gateway`], and records the result.
    pub(crate) async fn carry_out(self, due: PaymentDue) -> Carried {
        // Without a replica nothing is recorded. The obligation stays due, and its next call has the same key.
        let carried = self.call_and_record(&due).await;
        carried.unwrap_or_else(|_: NoReplica| Carried::unrecorded(&due))
    }

    async fn call_and_record(self, due: &PaymentDue) -> Result<Carried, NoReplica> {
        let (order, step, _) = key(due);
        let start = Instant::now();
        let call = self.call(due)?;
        let has_expired = call.is_old && self.has_expired(due)?;
        let sent = match self.role_of(due)? {
            role if self.has_lost_test_keys(due)? => end_test_call(due, &role),
            Role::Sale => Sent::Answered(GatewayAnswer::Done {
                reference: call.reference,
            }),
            Role::PossibleSale => return Ok(Carried::unrecorded(due)),
            Role::Claim => Box::pin(self.refund_claim(due, &call)).await?,
            Role::Other => Sent::Answered(self.ask_provider(due, call, has_expired).await),
        };
        self.metrics.observe_duration(step_name(step), start.elapsed());
        let answer = match sent {
            Sent::Answered(answer) => answer,
            Sent::Recorded(recorded_index) => {
                return Ok(Carried {
                    recorded_index,
                    ..Carried::unrecorded(due)
                });
            }
        };
        let answer = match answer {
            GatewayAnswer::BuyerMustAct { reference, .. } | GatewayAnswer::Accepted { reference }
                if planted!(WaitingIsAuthorized) =>
            {
                GatewayAnswer::Done { reference }
            }
            GatewayAnswer::Refused { reason } if step == PaymentStep::Refund && reason == PAYMENT_BOUNCED => {
                self.record_bounce(due).await?
            }
            answer => answer,
        };
        let (outcome, result) = result_of(answer, order);
        self.metrics.count_call(step_name(step), outcome);
        let mut carried = Carried {
            is_awaited: matches!(result, PaymentResult::Accepted { .. })
                && due.reference.has_payment_id()
                && !self.gateway.terms().can_look_up,
            ..Carried::unrecorded(due)
        };
        let is_undecided = match result {
            PaymentResult::Unknown => true,
            PaymentResult::Accepted { .. } => step != PaymentStep::Refund,
            _ => false,
        };
        if due.unknown && is_undecided {
            // The log already says that the outcome is unknown.
            return Ok(carried);
        }
        carried.recorded_index = self.record(due, result).await?;
        Ok(carried)
    }

    /// Whether a call is about a test payment whose account has got other keys since. These must never be asked about
    /// it.
    fn has_lost_test_keys(self, due: &PaymentDue) -> Result<bool, NoReplica> {
        let (order, attempt) = (due.order, due.attempt);
        let is_test = read(self.backend, self.shard, |ledger, _| {
            ledger.is_test_payment(AttemptKey { order, attempt })
        })?;
        Ok(is_test && self.gateway.mode() != AccountMode::Test)
    }

    fn role_of(self, due: &PaymentDue) -> Result<Role, NoReplica> {
        let is_unclaimed = PaymentKind::of(due.attempt) == PaymentKind::Unclaimed;
        if !is_unclaimed && (due.step != PaymentStep::Refund || office::answer(due).is_some()) {
            return Ok(Role::Other);
        }
        let may_take_over = self.restored && self.gateway.terms().can_look_up;
        read(self.backend, self.shard, |ledger, _| {
            match (ledger.was_paid_with(due.order, &due.reference), is_unclaimed) {
                (true, true) => Role::Sale,
                (true, false) => Role::Claim,
                (false, true) if may_take_over && ledger.is_being_paid_with(due.order, &due.reference) => {
                    Role::PossibleSale
                }
                (false, _) => Role::Other,
            }
        })
    }

    /// Records a bounce that was discovered while a payment was being refunded, and returns the refund's outcome. A
    /// *bounce* is the failure of a payment that was first accepted, such as an unpaid direct debit.
    ///
    /// The provider's webhook about the bounce may be late or lost. If the bounce were not recorded here, the failed
    /// refund of €100 would become a debt of €100 to a buyer who has never paid.
    async fn record_bounce(self, due: &PaymentDue) -> Result<GatewayAnswer, NoReplica> {
        let sale = read(self.backend, self.shard, |ledger, _| {
            let paid = ledger.order(due.order).filter(|it| it.was_paid())?.attempts;
            let is_own = due.attempt == paid || PaymentKind::of(due.attempt) == PaymentKind::Part;
            is_own.then_some(paid)
        })?;
        // The ledger cannot post this bounce. The buyer has the money, so the refund ends.
        let Some(attempt) = sale else {
            let reference = due.reference.clone();
            return Ok(GatewayAnswer::Done { reference });
        };
        let bounce = Dispute::bounce(&due.reference, PAYMENT_BOUNCED);
        let command = bounce.command(due.order, attempt, Some(due.opened_s), 0, Vec::new());
        let recorded = self.backend.propose(self.shard, command, RECORD_DEADLINE);
        Ok(match recorded.await {
            // A rejected report was recorded before.
            Ok(_) => GatewayAnswer::Refused { reason: bounce.reason },
            Err(_) => GatewayAnswer::Unknown,
        })
    }

    /// Records the result of a call. Returns the index of the log entry, or 0 if it could not be recorded.
    async fn record(self, due: &PaymentDue, result: PaymentResult) -> Result<u64, NoReplica> {
        let (order, step, attempt) = key(due);
        let is_refund = step == PaymentStep::Refund;
        let failure = match &result {
            PaymentResult::Refused { reason } if is_refund => Some(reason.clone()),
            _ => None,
        };
        let command = match (is_refund, result) {
            (true, PaymentResult::Refused { reason }) => {
                let failure = RefundFailure {
                    order,
                    attempt: attempt_name(due),
                    failures: due.failures,
                    reason,
                    is_disputed: read(self.backend, self.shard, |it, _| it.is_disputed(order))?,
                    is_unreconciled: !(self.is_reconciled)(due.account()),
                };
                failure.command(self.backend.now().0 / 1_000)
            }
            (true, result) => Command::RecordRefund {
                order,
                attempt,
                opened_s: due.opened_s,
                failures: due.failures,
                result,
            },
            (false, result) => Command::RecordPayment {
                order,
                step,
                attempt,
                opened_s: Some(due.opened_s),
                result,
            },
        };
        let recorded = self.backend.propose(self.shard, command, RECORD_DEADLINE);
        match recorded.await {
            Ok(committed) => {
                // A webhook can have reported the failure before.
                if let Some(reason) = failure.filter(|_| committed.outcome.is_ok()) {
                    self.metrics.count_alarm();
                    tracing::error!(%order, reason, "a refund has failed");
                }
                Ok(committed.index)
            }
            // The obligation is still due. The next call has the same key and returns the same answer.
            Err(error) => {
                probes::reached(probes::Mark::AnswerNotRecorded);
                tracing::debug!(%order, %error, "the result of a payment call could not be recorded");
                Ok(0)
            }
        }
    }

    /// Returns an upper bound for the age of the idempotency key of the provider call `due`. The age is counted from
    /// the opening of the order, because the key cannot have been used earlier.
    fn key_age(self, due: &PaymentDue, now: Timestamp) -> Result<Duration, NoReplica> {
        let opened = match due.opened_s {
            // Orders of earlier cluster versions do not have the time. The call is pending since its attempt began.
            0 => read(self.backend, self.shard, |ledger, _| {
                let attempt = ledger.attempt(due.order, due.attempt);
                attempt.map(|attempt| attempt.since)
            })?
            .unwrap_or(now),
            seconds => Timestamp(u64::from(seconds) * 1_000),
        };
        Ok(Duration::from_millis(now.since_ms(opened)))
    }

    /// Whether the idempotency key of a provider call has expired according to the ledger's clock. The node's own clock
    /// is not used, because a wrong clock must not cause a payment to be refused.
    fn has_expired(self, due: &PaymentDue) -> Result<bool, NoReplica> {
        let now = read(self.backend, self.shard, |ledger, _| ledger.now())?;
        Ok(self.key_age(due, now)? > self.gateway.terms().key_lifetime)
    }

    fn call(self, due: &PaymentDue) -> Result<PaymentCall, NoReplica> {
        let (method, buyer) = split_buyer(&due.method);
        Ok(PaymentCall {
            key: call_key(self.cluster, due, attempt_name(due)),
            order: text::id(due.order.0),
            amount: match due.step {
                // The amount 0 returns whatever is left, because people may have refunded a part at the provider: 70
                // EUR of 100, if they have refunded 30.
                PaymentStep::Refund if PaymentKind::of(due.attempt).is_order_charge() && !due.has_parts => Money::ZERO,
                _ => due.amount,
            },
            currency: due.currency.iter().copied().map(char::from).collect(),
            method: method.to_owned(),
            buyer,
            reference: due.reference.clone(),
            is_old: self.key_age(due, self.backend.now())? > self.gateway.terms().key_lifetime,
            // The node's own clock can be wrong, but only that one advances while a cancellation waits in an idle
            // shard.
            now: match due.step {
                PaymentStep::Authorize => read(self.backend, self.shard, |it, _| it.now())?,
                _ => self.backend.now(),
            },
            payer: self.payer(due)?,
            claim: claim_text(due.claim),
        })
    }

    /// Returns the buyer's details if the call opens a hosted payment page of the provider, and otherwise `None`.
    fn payer(self, due: &PaymentDue) -> Result<Option<Payer>, NoReplica> {
        let begins = due.step == PaymentStep::Authorize && !due.resumes;
        if !begins || self.gateway.checkout() != Checkout::Redirect {
            return Ok(None);
        }
        let buyer = read(self.backend, self.shard, |ledger, _| {
            ledger.order(due.order).map(|it| it.buyer)
        })?;
        Ok(buyer.map(|buyer| (self.find_payer)(buyer, due.order)))
    }

    async fn ask_provider(self, due: &PaymentDue, call: PaymentCall, has_expired: bool) -> GatewayAnswer {
        if let Some(answer) = office::answer(due) {
            return answer;
        }
        let is_first = due.reference.is_empty() && !due.resumes;
        if due.step == PaymentStep::Authorize && is_first && due.method.is_empty() {
            // The order cost nothing when its buyer asked for the tickets, and another ticket type was chosen at the
            // same time.
            return GatewayAnswer::Refused {
                reason: "no_payment_method".to_owned(),
            };
        }
        self.metrics.progress.begin();
        let answer = self.call_provider(due, call, has_expired).await;
        if !matches!(answer, GatewayAnswer::Unknown) {
            self.metrics.progress.record_answer();
        }
        answer
    }

    async fn call_provider(self, due: &PaymentDue, mut call: PaymentCall, has_expired: bool) -> GatewayAnswer {
        if due.unknown && due.step == PaymentStep::Capture {
            planted!(CapturedAsNewPayment => return self.charge_again(call).await);
        }
        if due.resumes {
            return self.gateway.resume(&call).await;
        }
        if !self.gateway.terms().can_look_up {
            let answer = self.call_without_look_up(due, &call).await;
            return answer.unwrap_or(GatewayAnswer::Unknown);
        }
        // A cancellation can be due for an authorization whose answer was lost: the payment has to be found first.
        // What became of the payment does not tell whether a refund that has failed before was made.
        let unsure = (due.unknown || self.restored || call.is_old) && due.failures == 0;
        if unsure || (due.step != PaymentStep::Authorize && due.reference.is_empty()) {
            match self.look_up(due, &call).await {
                LookUp::Unknown => return GatewayAnswer::Unknown,
                // The former account may have captured the payment. A refused cancellation leads to a refund, and the
                // refund below is refused too, so that staff see it.
                LookUp::Absent if self.has_replaced && due.reference.has_payment_id() => {
                    if due.step == PaymentStep::Cancel {
                        let reason = crate::ACCOUNT_REPLACED.to_owned();
                        return GatewayAnswer::Refused { reason };
                    }
                }
                LookUp::Absent => {
                    probes::reached(probes::Mark::PaymentUnknownToProvider);
                    if let Some(answer) = result_without_payment(due.step, has_expired) {
                        return answer;
                    }
                }
                LookUp::Found(payment) => {
                    // A payment can count as refunded while its refund is pending.
                    let is_final = |it: &GatewayAnswer| {
                        due.step != PaymentStep::Refund || !matches!(it, GatewayAnswer::Done { .. })
                    };
                    if let Some(answer) = payment.result_of(due.step).filter(is_final) {
                        probes::reached(probes::Mark::LookedUp);
                        return answer;
                    }
                    call.reference = payment.reference;
                }
            }
        }
        match due.step {
            PaymentStep::Refund => return_payment(self.gateway, &call, self.has_replaced).await,
            step => self.make_call(step, &call).await,
        }
    }

    pub(crate) async fn make_call(self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        match step {
            PaymentStep::Authorize => {
                let answer = self.gateway.authorize(call).await;
                planted!(CaptureBeforeCommit => self.capture_at_once(&answer, call.clone()).await);
                answer
            }
            PaymentStep::Capture => self.gateway.capture(call).await,
            PaymentStep::Cancel => self.gateway.cancel(call).await,
            PaymentStep::Refund => self.gateway.refund(call).await,
        }
    }

    /// Captures a payment as soon as it is authorized. This is wrong on purpose: only two injected bugs call it, in
    /// tests which check that the simulator detects those bugs.
    async fn capture_at_once(self, authorized: &GatewayAnswer, mut call: PaymentCall) {
        if let GatewayAnswer::Done { reference } = authorized {
            call.reference.clone_from(reference);
            self.gateway.capture(&call).await;
        }
    }

    /// Charges the buyer a second time, with a new idempotency key. This is the deliberate bug
    /// [`probes::Bug::CapturedAsNewPayment`], which the simulator has to detect.
    async fn charge_again(self, mut call: PaymentCall) -> GatewayAnswer {
        call.key.push_str(".again");
        call.reference = PaymentRef::default();
        let answer = self.gateway.authorize(&call).await;
        self.capture_at_once(&answer, call).await;
        answer
    }

    async fn look_up(self, due: &PaymentDue, call: &PaymentCall) -> LookUp {
        let authorize = PaymentStep::Authorize;
        let call = PaymentCall {
            key: payment_key(self.cluster, due.order, authorize, attempt_name(due)),
            // A refund can be a part of the payment.
            amount: match due.step {
                PaymentStep::Refund => Money::ZERO,
                _ => call.amount,
            },
            ..call.clone()
        };
        let found = self.gateway.look_up(&call).await;
        let outcome = match found {
            LookUp::Found(_) => "done",
            LookUp::Absent => "refused",
            LookUp::Unknown => "unknown",
        };
        self.metrics.count_call("look_up", outcome);
        found
    }
}

/// Converts a provider's answer into a metrics label and the `PaymentResult` to record in the log. The result is
/// `Unknown` if the provider's payment id is too long.
fn result_of(answer: GatewayAnswer, order: OrderId) -> (&'static str, PaymentResult) {
    match answer {
        GatewayAnswer::Done { reference } if reference.len() > PROVIDER_REFERENCE_BYTES_MAX => {
            tracing::error!(%order, %reference, "the provider's payment id is too long to be recorded");
            ("unknown", PaymentResult::Unknown)
        }
        GatewayAnswer::Done { reference } => ("done", PaymentResult::Done { reference }),
        GatewayAnswer::Refused { reason } => ("refused", PaymentResult::Refused { reason }),
        GatewayAnswer::BuyerMustAct { reference, .. } | GatewayAnswer::Accepted { reference }
            if reference.len() > PROVIDER_REFERENCE_BYTES_MAX =>
        {
            ("unknown", PaymentResult::Unknown)
        }
        GatewayAnswer::BuyerMustAct { reference, url } => {
            let action = url;
            let result = PaymentResult::BuyerMustAct { reference, action };
            ("buyer_must_act", result)
        }
        GatewayAnswer::Accepted { reference } => ("accepted", PaymentResult::Accepted { reference }),
        GatewayAnswer::Unknown => ("unknown", PaymentResult::Unknown),
    }
}

/// The outcome of a call about a test payment that can no longer be made. The payment buys nothing, and has no money to
/// return.
fn end_test_call(due: &PaymentDue, role: &Role) -> Sent {
    match (due.step, role) {
        // Voiding the order covers the claim.
        (_, Role::Claim) => Sent::Recorded(0),
        (PaymentStep::Authorize | PaymentStep::Capture, _) => Sent::Answered(GatewayAnswer::Refused {
            reason: "test_mode_ended".to_owned(),
        }),
        (PaymentStep::Cancel | PaymentStep::Refund, _) => Sent::Answered(GatewayAnswer::Done {
            reference: due.reference.clone(),
        }),
    }
}

fn attempt_name(due: &PaymentDue) -> AttemptName {
    AttemptName {
        number: due.attempt,
        opened_s: due.opened_s,
    }
}

/// Decides the result of a payment step after a look-up has shown that the provider does not know the payment. For
/// example, a cancellation counts as done. Returns `None` if the provider still has to be called.
fn result_without_payment(step: PaymentStep, has_expired: bool) -> Option<GatewayAnswer> {
    match step {
        // The order has ended long ago.
        PaymentStep::Authorize if has_expired => Some(GatewayAnswer::Refused {
            reason: "expired".to_owned(),
        }),
        // The earlier call did not reach the provider. The same key cannot charge twice.
        PaymentStep::Authorize => None,
        // There is nothing to cancel. If a late authorization appears, its webhook leads to a cancellation.
        PaymentStep::Cancel => Some(GatewayAnswer::Done {
            reference: PaymentRef::default(),
        }),
        // The payment existed when it was authorized, so its absence needs an operator.
        PaymentStep::Capture | PaymentStep::Refund => Some(GatewayAnswer::Unknown),
    }
}
