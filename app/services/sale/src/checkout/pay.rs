//! Payment of an order: starts it and waits a bounded time for its outcome.
//!
//! The leader of the order's home shard talks to the payment provider. A request only watches the local
//! replica for the result; it holds no lock and no log slot meanwhile. Repeating the request is safe.

use std::time::Duration;

use api_types::orders::{BuyerActionView, ExpectedPrice, PayRequest, Price, ResumeRequest};
use api_types::problem::{Code, Problem};
use base::auth::Task;
use base::identity::{Caller, hmac};
use base::{Context, idempotency, rejections};
use hmac::Mac;
use ledger::command::Command;
use ledger::limits::PAYMENT_METHOD_BYTES_MAX;
use ledger::office::is_office_method;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{AttemptState, PaymentRef};
use ledger::quotas::Claimant;
use ledger::{Instrument, Ledger, Money, OrderId, Rejection};
use payments::{Checkout, PaymentGateway};
use tokio::time::{Instant, sleep_until, timeout};

use super::expected_price::{self, check_expected_price};
use super::payable;
use crate::orders::conditions::Need;
use crate::orders::view::buyer_action_view;
use crate::orders::{self, FoundOrder, answers, conditions, find};
use crate::receipts::address;

/// Minimum time between two reads of an order while a request waits for the result of the order's payment. Without this
/// pause, the order would be read after every log entry, which is thousands of times per second on a busy shard.
const READ_INTERVAL: Duration = Duration::from_millis(5);

/// Timeout for asking the provider for a card's fingerprint. After it, the payment continues without the limit per
/// card.
const FINGERPRINT_WITHIN: Duration = Duration::from_secs(2);
/// The value that is stored in place of a payment method's token when the buyer pays on the provider's hosted page. The
/// token cannot be left empty, because an empty token marks an order that costs nothing.
const REDIRECT_METHOD: &str = "redirect";
/// Size limit of the proof, sent by the buyer's browser, that the buyer has confirmed a payment at their bank. The
/// payment gateway reduces it to a short value before it is stored.
const PROOF_BYTES_MAX: usize = 8_192;

/// The state of a payment at the time when the pay request is answered. A declined payment is reported as a [`Problem`]
/// instead.
pub enum PayOutcome {
    Paid {
        ticket_ids: Vec<String>,
    },
    /// The buyer has to confirm the payment, for example with 3-D Secure.
    ActionRequired(Option<BuyerActionView>),
    /// The payment has no outcome yet. The client has to repeat the request to learn it.
    Processing,
    /// The payment was abandoned, and the order can be paid again.
    Pending,
}

/// Pays the caller's order, or issues the tickets of one that costs nothing. A request with the `key` and
/// the payment method of a declined one gets that answer again, and uses up no attempt.
pub async fn pay(
    context: &Context,
    caller: Caller,
    id: &str,
    key: Option<String>,
    request: PayRequest,
) -> Result<PayOutcome, Problem> {
    let buyer = caller.require_buyer()?;
    let method = request.payment_method;
    if let Some(method) = &method {
        check_method(method)?;
    }
    let mut found = orders::find_own_held(context, id, buyer).await?;
    let is_open = matches!(found, FoundOrder::Open(_));
    // The checks of an open order report a missing event.
    let with_children = context.event(found.event()).ok();
    let with_children = with_children.filter(|it| Need::Adult.exists_at(it));
    if is_open && (method.is_none() || found.is_free() || with_children.is_some()) {
        // The ticket types, and with them the price, may have been changed through another node a moment ago.
        (found, _) = orders::find_visible(context, id, &caller, Task::Counter, true).await?;
    }
    if let FoundOrder::Open(order) = &found {
        Box::pin(conditions::check_payment(context, order)).await?;
        Box::pin(super::credit::remove_frozen(context, order)).await?;
    }
    answers::require_complete(context, &found).await?;
    address::keep_for_payment(context, &found).await?;
    let order = found.id();
    let (token, instrument) = if found.is_free() {
        // A free order needs no card, and does not count towards the limit per card.
        (String::new(), None)
    } else {
        method_at_account(context, &found, method, request.account.as_deref(), key).await?
    };
    let price = match request.price {
        Some(price) => check_expected_price(price, context, order)?,
        None => None,
    };
    let held = match &found {
        FoundOrder::Open(held) if held.phase() == OrderPhase::Held => Some(&**held),
        _ => None,
    };
    let price = match with_children.zip(held) {
        Some((record, held)) => Some(expected_price::as_checked(&record, held, price)?),
        None => price,
    };
    if let Some(card) = instrument {
        let record = context.event(found.event())?;
        context
            .introduce(&record.plan, Claimant::Card(card), order.home())
            .await?;
    }
    let deadline = Instant::now() + context.config.limits.pay_wait;
    let start = Box::pin(start_payment(context, order, buyer, token, instrument, price));
    let index = match held {
        Some(held) => conditions::while_met(context, held, start).await?,
        None => start.await?,
    };
    wait_for_outcome(context, order, index, deadline, not_paid).await
}

/// Chooses the payment provider account for a pay request. Returns two values: the payment method's token, prefixed
/// with the account's name as the ledger stores it, and the hashed fingerprint of the buyer's card if it is known.
async fn method_at_account(
    context: &Context,
    found: &FoundOrder,
    method: Option<String>,
    account: Option<&str>,
    key: Option<String>,
) -> Result<(String, Option<Instrument>), Problem> {
    let account = orders::payment_account::chosen(context, found, account)?;
    let gateway = &*account.gateway;
    // Unlike `payable::bind`, this holds in every phase of the order, and at a node whose catalogue lags behind.
    if gateway.checkout() == Checkout::Unavailable {
        return Err(payable::no_provider());
    }
    let method = match method {
        Some(method) => method,
        None if gateway.checkout() == Checkout::Redirect => REDIRECT_METHOD.to_owned(),
        None => {
            let missing = Problem::new(Code::BODY_INVALID, "missing field `payment_method`");
            return Err(missing.at("payment_method"));
        }
    };
    let token = payable::bind(context, gateway, found, method.clone())?;
    let instrument = match found.phase() {
        OrderPhase::Opening | OrderPhase::Held => instrument(context, gateway, &method).await,
        // The payment has already begun, so this is a repeated request.
        _ => None,
    };
    let stored = PaymentRef::new(&account.name, &token).into();
    let stored = if context.backend.version() >= ledger::version::REFUND_FACTS {
        payments::method_with_buyer(stored, found.buyer())
    } else {
        stored
    };
    let version = context.read(found.id().home(), |it, _| it.version())?;
    let stored = match key.filter(|_| version >= ledger::version::PAY_REQUESTS) {
        Some(key) => {
            let parts = [key.as_bytes(), account.name.as_bytes(), method.as_bytes()];
            let digest = idempotency::hash(&context.config.idempotency_key, &parts);
            ledger::payments::method_of_request(&stored, digest as u64)
        }
        None => stored,
    };
    let is_marked = gateway.mode() == payments::AccountMode::Test && version >= ledger::version::TEST_PAYMENTS;
    Ok(if is_marked {
        (ledger::payments::test_method(&stored), instrument)
    } else {
        (stored, instrument)
    })
}

fn check_method(method: &str) -> Result<(), Problem> {
    let is_valid = (1..=PAYMENT_METHOD_BYTES_MAX).contains(&method.len())
        && method.bytes().all(|byte| byte.is_ascii_graphic())
        && !is_office_method(method)
        && !PaymentRef::names_account(method);
    if !is_valid {
        let detail = format!("1 to {PAYMENT_METHOD_BYTES_MAX} visible ASCII characters");
        return Err(Problem::field("payment_method", detail));
    }
    Ok(())
}

/// Pays an order with money that the box office has taken. `method` is empty for tickets that cost nothing.
///
/// # Errors
/// `ORDER_IN_PAYMENT` if another payment came first, see [`refuse_other_payment`].
pub async fn pay_at_office(
    context: &Context,
    order: &Order,
    method: String,
    price: Option<ExpectedPrice>,
) -> Result<PayOutcome, Problem> {
    Box::pin(super::credit::remove_frozen(context, order)).await?;
    let price = match price.filter(|_| !method.is_empty()) {
        Some(price) => check_expected_price(price, context, order.id)?,
        None => None,
    };
    let deadline = Instant::now() + context.config.limits.pay_wait;
    let index = start_payment(context, order.id, order.buyer, method.clone(), None, price).await?;
    let outcome = wait_for_outcome(context, order.id, index, deadline, not_paid).await?;
    // The ledger treats a second payment as a repetition of the first, which may have begun since the order was read.
    context.read(order.id.home(), |ledger, freshness| {
        if freshness.index >= index {
            refuse_other_payment(ledger, order.id, &method)
        } else {
            Ok(())
        }
    })??;
    Ok(outcome)
}

/// Prevents the box office from taking money for an order that is already paid or being paid in another way. If the
/// buyer has just paid €50 online, the clerk must not also take €50 in cash. `method` identifies the box office's
/// payment by its kind and its clerk.
///
/// # Errors
/// `ORDER_IN_PAYMENT` if the order has a payment with a method other than `method`.
pub fn refuse_other_payment(ledger: &Ledger, id: OrderId, method: &str) -> Result<(), Problem> {
    let has_payment = |order: &&Order| match order.phase() {
        OrderPhase::Paying
        | OrderPhase::InDoubt
        | OrderPhase::AwaitingBuyer
        | OrderPhase::Committed
        | OrderPhase::Paid => true,
        OrderPhase::Opening
        | OrderPhase::Held
        | OrderPhase::Refunding
        | OrderPhase::Refunded
        | OrderPhase::Closed(_) => false,
    };
    let Some(order) = ledger.order(id).filter(has_payment) else {
        return Ok(());
    };
    // The order stores the method until an attempt begins, and a free order has no attempt. Once the attempt has a
    // result, the method is its reference.
    let attempt = ledger.attempt(id, order.attempts);
    let attempt = attempt.filter(|attempt| attempt.captured || order.amount().is_positive());
    let used = match attempt.filter(|_| order.method().is_empty()) {
        None => order.method(),
        Some(attempt) if attempt.reference.is_empty() => attempt.rare.method(),
        Some(attempt) => &*attempt.reference,
    };
    let detail = "nothing was recorded; another payment has paid the order, or is paying it";
    if used == method {
        Ok(())
    } else {
        Err(Problem::new(Code::ORDER_IN_PAYMENT, detail))
    }
}

/// Continues a payment after the buyer has completed or refused a confirmation such as 3-D Secure.
pub async fn resume(
    context: &Context,
    caller: Caller,
    id: &str,
    request: ResumeRequest,
) -> Result<PayOutcome, Problem> {
    let buyer = caller.require_buyer()?;
    let check = |proof: &str, max: usize| {
        if proof.len() <= max && proof.bytes().all(|byte| byte.is_ascii_graphic()) {
            Ok(())
        } else {
            Err(Problem::field(
                "proof",
                format!("at most {max} visible ASCII characters"),
            ))
        }
    };
    check(&request.proof, PROOF_BYTES_MAX)?;
    let order = find::find_own(context, id, buyer).await?.id();
    // Only the account of the latest attempt can judge the proof.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(order.home(), deadline).await?;
    let reference = context.read(order.home(), |ledger, _| {
        let attempt = ledger.attempt(order, ledger.order(order)?.attempts)?;
        let id = attempt.reference.id();
        Some(PaymentRef::new(attempt.provider_account(), id))
    })?;
    let reference = reference.unwrap_or_default();
    let gateway = context.accounts.gateway_of(&reference);
    let gateway = gateway.map_err(|why| Problem::new(Code::NOT_READY, why))?;
    let wait = context.config.limits.pay_wait;
    let proof = timeout(wait, gateway.read_proof(&reference, &request.proof)).await;
    let Some(proof) = proof.ok().flatten() else {
        // The payment goes on waiting for its buyer, unless a webhook has decided it.
        return wait_for_outcome(context, order, 0, Instant::now() + wait, not_paid).await;
    };
    check(&proof, PAYMENT_METHOD_BYTES_MAX)?;
    let command = Command::ResumePayment { order, buyer, proof };
    change_payment(context, order, command, not_paid).await
}

/// Cancels a payment that is waiting for the buyer's confirmation. The seats stay held.
pub async fn abandon(context: &Context, caller: Caller, id: &str) -> Result<PayOutcome, Problem> {
    let buyer = caller.require_buyer()?;
    let order = find::find_own(context, id, buyer).await?.id();
    let command = Command::AbandonPayment { order, buyer };
    change_payment(context, order, command, |_, _| Ok(PayOutcome::Pending)).await
}

async fn change_payment(
    context: &Context,
    order: OrderId,
    command: Command,
    when_held: WhenHeld,
) -> Result<PayOutcome, Problem> {
    let limits = &context.config.limits;
    let deadline = Instant::now() + limits.pay_wait;
    let home = order.home();
    let committed = context.backend.propose(home, command, limits.deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    wait_for_outcome(context, order, committed.index, deadline, when_held).await
}

/// Waits until `deadline` for the outcome of a payment. `started` is the log index of the entry that started it.
async fn wait_for_outcome(
    context: &Context,
    order: OrderId,
    started: u64,
    deadline: Instant,
    when_held: WhenHeld,
) -> Result<PayOutcome, Problem> {
    loop {
        let read_at = Instant::now();
        let Ok((found, index)) = find::read_local(context, order) else {
            // Without a local replica the client has to repeat the request.
            return Ok(PayOutcome::Processing);
        };
        if index >= started
            && let Some(outcome) = final_outcome(context, &found.ok_or_else(orders::unknown_order)?, when_held)
        {
            return outcome;
        }
        let left = deadline.saturating_duration_since(Instant::now());
        let changed = timeout(left, context.backend.changed(order.home(), index));
        tokio::select! {
            biased;
            changed = changed => {
                if changed.is_err() {
                    return Ok(PayOutcome::Processing);
                }
            }
            // A node that stops waits for open requests, and its replica does not change any more.
            () = context.backend.stopping() => return Ok(PayOutcome::Processing),
        }
        sleep_until(read_at + READ_INTERVAL).await;
    }
}

/// The result of a payment request, derived from the order's phase; `None` while the payment is undecided.
fn final_outcome(context: &Context, order: &FoundOrder, when_held: WhenHeld) -> Option<Result<PayOutcome, Problem>> {
    match order.phase() {
        OrderPhase::Opening | OrderPhase::Paying | OrderPhase::InDoubt | OrderPhase::Committed => None,
        OrderPhase::Paid => Some(Ok(PayOutcome::Paid {
            ticket_ids: order.ticket_ids(),
        })),
        OrderPhase::AwaitingBuyer => Some(Ok(PayOutcome::ActionRequired(buyer_action_view(order)))),
        OrderPhase::Held => Some(when_held(context, order)),
        OrderPhase::Refunding | OrderPhase::Refunded => {
            Some(Err(
                Problem::new(Code::ORDER_OVER, "the order was refunded").with("reason", "refunded")
            ))
        }
        OrderPhase::Closed(why) => Some(Err(rejections::problem(Rejection::OrderClosed { why }))),
    }
}

/// A callback that builds the response to a pay request whose payment has ended without success, so that the order is
/// held and unpaid again.
type WhenHeld = fn(&Context, &FoundOrder) -> Result<PayOutcome, Problem>;

/// Builds the error for a pay request whose payment has ended without success. The error is `PAYMENT_DECLINED` if the
/// provider declined. It is `ORDER_NOT_HELD_YET` if another request cancelled the payment, or if the seats could not be
/// pinned in time.
fn not_paid(context: &Context, found: &FoundOrder) -> Result<PayOutcome, Problem> {
    let FoundOrder::Open(order) = found else {
        return Err(orders::unknown_order());
    };
    let declined = context.read(order.id.home(), |ledger, _| {
        let attempt = ledger.attempt(order.id, order.attempts);
        attempt.is_some_and(|attempt| attempt.state == AttemptState::Declined)
    })?;
    Err(if declined {
        Problem::new(
            Code::PAYMENT_DECLINED,
            "the provider declined; the seats are still held",
        )
        .with("attempts_left", found.attempts_left())
    } else {
        Problem::new(Code::ORDER_NOT_HELD_YET, "the payment did not start; try again").retry_after_s(1)
    })
}

/// Identifies the buyer's card, so that the purchase limit per card can be enforced. The result is a keyed hash of the
/// card's fingerprint from the payment provider. It is `None` if the provider reports no fingerprint in time.
async fn instrument(context: &Context, gateway: &dyn PaymentGateway, method: &str) -> Option<Instrument> {
    let fingerprint = timeout(FINGERPRINT_WITHIN, gateway.fingerprint(method)).await;
    fingerprint.ok().flatten().map(|fingerprint| {
        let hash = hmac(&context.config.instrument_key).chain_update(fingerprint);
        let hash: [u8; 32] = hash.finalize().into_bytes().into();
        let (number, _) = hash.split_first_chunk().expect("a hash has 32 bytes");
        Instrument(u64::from_be_bytes(*number))
    })
}

/// Proposes the command `StartPayment`, and retries while the order's seats are not all held yet. Returns the index of
/// the command's log entry. A payment that has already started is not an error.
async fn start_payment(
    context: &Context,
    order: OrderId,
    buyer: ledger::BuyerId,
    method: String,
    instrument: Option<Instrument>,
    price: Option<Money>,
) -> Result<u64, Problem> {
    let held_by = Instant::now() + find::HELD_WITHIN;
    let mut pause = Duration::from_millis(10);
    loop {
        let command = Command::StartPayment {
            order,
            buyer,
            method: method.clone(),
            instrument,
            price,
        };
        let committed = context
            .backend
            .propose(order.home(), command, context.config.limits.deadline)
            .await?;
        match committed.outcome {
            Ok(_) | Err(Rejection::OrderInPayment) => return Ok(committed.index),
            // A hold request is answered before the order's home shard has recorded all of its seats as held.
            Err(Rejection::OrderNotHeldYet) if Instant::now() < held_by => {
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(Duration::from_millis(250));
            }
            Err(Rejection::PriceChanged { price }) => {
                let found = find::read_local(context, order)?.0.ok_or_else(orders::unknown_order)?;
                let record = context.event(found.event())?;
                return Err(expected_price::changed(&Price::of(&record, price.0)));
            }
            Err(why) => return Err(rejections::problem(why)),
        }
    }
}
