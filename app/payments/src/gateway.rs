//! The interface between Usher and a payment provider: the trait [`PaymentGateway`] and its types.

use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use http::HeaderMap;
use ledger::payments::{ActionUrl, PaymentRef, PaymentStep};
use ledger::{BuyerId, Money, Timestamp};

use crate::check::check_answer;
use crate::{
    AccountMode, Dispute, DisputeNotice, Finding, KeyCheck, Payer, PaymentOrigin, PaymentReading, ProviderEvent,
    ProviderPayment, ProviderRefund, ProviderState, RefundNotice, RegisteredWebhook, Replace, ResultNotice, Settlement,
    SuspensionNotice, WebhookError,
};

/// One call to a provider about one payment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PaymentCall {
    /// The idempotency key. It stays the same when a call for the same step of the same payment attempt is repeated.
    ///
    /// Each refund of a payment has its own key. After [`GatewayAnswer::Refused`], a refund is retried with a new key,
    /// because the provider would answer the old key with the stored refusal.
    pub key: String,
    /// Order id, stored in the provider's metadata.
    pub order: String,
    /// The amount of the call. With 0, the call is about the whole payment, and a refund returns everything that is
    /// left of it: 70 EUR of a payment of 100, if 30 were refunded before.
    pub amount: Money,
    /// ISO 4217 code.
    pub currency: String,
    /// Payment method token that the buyer obtained from the provider; opaque to Usher.
    pub method: String,
    /// The provider's payment id; empty before it is known.
    pub reference: PaymentRef,
    /// Whether the order was opened longer than [`GatewayTerms::key_lifetime`] ago. If so, the provider may have
    /// forgotten the key of its authorization, and repeating that call could create a second payment.
    pub is_old: bool,
    /// The present time: by the ledger's clock for an authorization, and by this node's clock for other calls.
    pub now: Timestamp,
    /// The buyer's details. They are only set for the call that opens a page of the provider ([`Checkout::Redirect`]).
    pub payer: Option<Payer>,
    /// The buyer, whom the provider stores with a new payment; see [`method_with_buyer`](crate::method_with_buyer).
    pub buyer: Option<BuyerId>,
    /// What a refund is for. Unless it is empty, the gateway stores it with the refund, as [`ProviderRefund::claim`].
    pub claim: String,
}

/// The differences between providers that the worker and the reconciliation depend on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GatewayTerms {
    /// For how long the provider certainly knows an idempotency key.
    pub key_lifetime: Duration,
    /// Whether [`PaymentGateway::look_up`] can ask the provider for a payment's state.
    ///
    /// If this is `false`, the following applies:
    ///
    /// - The provider reports results only by webhook, as [`Notice::Event`].
    /// - A dispute that the merchant has won is never reopened under the same id.
    pub can_look_up: bool,
    /// How long it takes until a movement of money appears in the provider's list of payments; `None` if it appears at
    /// once.
    pub list_delay: Option<Duration>,
}

impl GatewayTerms {
    /// Creates the `GatewayTerms` of a payment provider at which single payments can be looked up, and whose list of
    /// payments is always up to date.
    pub const fn current(key_lifetime: Duration) -> Self {
        Self {
            key_lifetime,
            can_look_up: true,
            list_delay: None,
        }
    }
}

/// Result of a call that changes a payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GatewayAnswer {
    /// The payment provider has carried out the requested operation, such as a capture or refund. `reference` is the
    /// provider's payment id.
    Done { reference: PaymentRef },
    /// The step was certainly not carried out, and repeating it with the same key will not carry it out.
    Refused { reason: String },
    /// Only for authorizations: the payment continues after the buyer has confirmed it at `url`.
    BuyerMustAct { reference: PaymentRef, url: ActionUrl },
    /// The provider has accepted the request, such as a capture or a refund, and will carry it out later. It reports
    /// the result with a webhook.
    Accepted { reference: PaymentRef },
    /// Time-out, 5xx or conflict: the step may or may not have been carried out.
    Unknown,
}

/// Result of looking up a payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LookUp {
    Found(ProviderPayment),
    /// The provider has answered that the requested payment does not exist.
    Absent,
    /// The provider did not answer.
    Unknown,
}

/// The details of a purchase that a buyer is about to pay for.
#[derive(Clone, Copy, Debug)]
pub struct Purchase<'a> {
    /// The total price of the purchase.
    pub amount: Money,
    /// The currency's ISO 4217 code.
    pub currency: &'a str,
    /// Time until the event begins; `None` if that is not known.
    pub starts_in: Option<Duration>,
}

/// How a purchase can be paid with the provider's form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Offer {
    /// The price in the unit that the provider's form expects, which is not always the minor unit: Stripe expects 500
    /// for 5 ISK.
    pub amount: u64,
    /// The provider's names of the payment methods.
    pub methods: Vec<&'static str>,
}

/// Why a purchase cannot be paid, whatever the buyer's card or bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotPayable {
    /// The price is below the smallest amount that the provider charges, such as €0.30 with a `minimum` of €0.50.
    BelowMinimum { minimum: Money },
    /// None of the offered payment methods can charge the order's price in its currency.
    Unsupported,
    /// The shop has no payment provider.
    NoProvider,
}

/// How buyers enter their payment method on the checkout page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Checkout {
    /// Payment methods of the sandbox provider, to choose from.
    TestMethods,
    /// The provider's own form, so that card data never reaches Usher.
    Form(PaymentForm),
    /// The buyer is redirected to a page of the provider after the payment has begun. The checkout page therefore
    /// submits no payment method token.
    Redirect,
    /// There is no provider, so buyers cannot pay online.
    Unavailable,
}

/// A form of the provider that a script mounts on the checkout page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaymentForm {
    /// Usher's JavaScript module for this form. It loads the provider's script, mounts the form, and puts the payment
    /// method's token into the page's field `method`.
    pub module: &'static str,
    /// The provider's public key for this account.
    pub publishable_key: String,
    /// Origins of the provider's scripts, frames and calls, for the Content-Security-Policy.
    pub origins: &'static [&'static str],
}

/// A webhook as it was received.
#[derive(Clone, Copy, Debug)]
pub struct NoticeRequest<'a> {
    pub headers: &'a HeaderMap,
    pub body: &'a [u8],
    pub now: Timestamp,
}

/// What an authentic webhook reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A payment has changed.
    Payment(PaymentNotice),
    /// A provider's event that can be interpreted only with the payment's state in the ledger.
    /// [`ProviderEvent::resolve`] converts it into notices of the other kinds.
    Event(ProviderEvent),
    /// A suspension begins or ends. It begins when a capture or refund fails and the provider may still retry it, and
    /// ends when the outcome is known.
    Suspension(SuspensionNotice),
    /// The final result of a call that the provider had accepted for later processing.
    Result(ResultNotice),
    /// The state of one refund, from a provider that cannot be asked.
    Refund(RefundNotice),
    /// A refund of this payment has changed, so the payment has to be read. Without `origin`,
    /// [`PaymentGateway::origin_of`] finds its order.
    Changed {
        reference: PaymentRef,
        origin: Option<PaymentOrigin>,
    },
    /// The buyer's bank has taken money back, or has returned it.
    Dispute(DisputeNotice),
    /// An event that an operator has to look at, for example a bank's inquiry. `about` is the id of the order or the
    /// payment.
    Alarm { about: String, what: String },
    /// The webhook reports nothing that concerns Usher.
    Irrelevant,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaymentNotice {
    /// Usher's order id.
    pub order: String,
    /// The idempotency key of the payment's authorization, or of the call that caused the change which the webhook
    /// reports.
    pub key: String,
    /// The number of the payment attempt. It is only used if the number cannot be read from the idempotency key.
    pub attempt: Option<u8>,
    /// The payment's original amount and its currency (ISO 4217), if the provider states them. A payment of €100 still
    /// has €100 here after a refund of €30.
    pub price: Option<(Money, String)>,
    /// The sum of the payment's refunds so far: €50 after Usher has refunded €30 and a person €20 in the provider's
    /// dashboard. `None` if the provider does not state it.
    pub refunded: Option<Money>,
    pub payment: ProviderPayment,
}

/// A webhook that is not authentic or not understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoticeError {
    /// The name of the webhook's invalid field, if the error concerns a single field.
    pub field: Option<&'static str>,
    pub reason: String,
    /// Whether it is refused for its signature.
    pub is_unsigned: bool,
    /// The order that such a webhook names. Anyone can have written it.
    pub claimed_order: Option<String>,
}

impl NoticeError {
    /// Marks the error as one of the signature.
    pub(crate) fn unsigned(self, claimed_order: Option<String>) -> Self {
        Self {
            is_unsigned: true,
            claimed_order,
            ..self
        }
    }

    pub fn invalid(field: impl Into<Option<&'static str>>, reason: impl Into<String>) -> Self {
        Self {
            field: field.into(),
            reason: reason.into(),
            is_unsigned: false,
            claimed_order: None,
        }
    }
}

/// A payment in the provider's list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPayment {
    /// Idempotency key of the authorization; empty for payments that Usher did not make.
    pub key: String,
    /// Usher's order id; empty for payments that Usher did not make.
    pub order: String,
    /// [`PaymentCall::buyer`], if the provider lists it.
    pub buyer: Option<BuyerId>,
    pub reference: PaymentRef,
    pub state: ProviderState,
    /// The amount of the payment.
    pub amount: Money,
    /// The currency's ISO 4217 code.
    pub currency: String,
    /// The captured amount less refunds: €70 if €30 of €100 were refunded. Chargebacks do not lower it. It is 0 after a
    /// bounce, which is a payment that fails after it was accepted.
    pub captured: Money,
    /// The amount that was refunded. A payment that fails after it was accepted, such as an unpaid direct debit, does
    /// not count as refunded.
    pub refunded: Money,
    /// The amount that banks have taken back and kept: €60 if €40 of a chargeback of €100 were won back.
    pub disputed: Money,
    /// The payment's chargebacks, including those that were won, and its bounce if it has failed after it was accepted.
    pub disputes: Vec<crate::Dispute>,
    /// The payment's balances and its failed captures and refunds, according to the provider's settlement reports. The
    /// reconciliation, which compares Usher's journal with the provider's data, uses them as an independent check of
    /// [`Self::disputes`].
    ///
    /// `None` for a provider that states the totals `captured` and `disputed` directly. The reconciliation then checks
    /// against those totals.
    pub settlement: Option<Settlement>,
    /// The provider's fee for the payment; `None` if the provider does not state it.
    pub fee: Option<Fee>,
    pub created_at: Timestamp,
}

/// A provider's fee for a payment. It is deducted from the payout, so it can have another currency than the payment: an
/// account that is paid out in pounds may pay £1.50 for a payment of €100.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fee {
    /// The amount of the fee.
    pub amount: Money,
    /// The currency's ISO 4217 code.
    pub currency: String,
}

/// One page of the list of payments that the payment provider returns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PaymentPage {
    pub payments: Vec<ListedPayment>,
    /// The cursor for the next call of [`PaymentGateway::list`]; `None` after the last page.
    pub next: Option<String>,
    /// The time up to which the list is complete. Later movements of money can be missing. `None` if the list is
    /// current.
    pub complete_until: Option<Timestamp>,
}

/// One page of an account's failed refunds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailurePage {
    /// The payment of each failed refund.
    pub payments: Vec<PaymentRef>,
    /// The cursor for the next call of [`PaymentGateway::list_failed_refunds`]; `None` after the last page.
    pub next: Option<String>,
}

/// A payment provider.
///
/// Each method may be repeated with the same [`PaymentCall::key`] and then has the effect of one call.
pub trait PaymentGateway: Send + Sync + 'static {
    /// Name in settings, routes (`/webhooks/payments/{name}`) and logs.
    fn name(&self) -> &'static str;

    /// Whether the account's keys are test keys or live keys. Test orders become void when an account is live, so a
    /// gateway states a mode only if it is certain.
    fn mode(&self) -> AccountMode {
        AccountMode::Unstated
    }

    /// The properties of this payment provider that callers have to take into account, such as how long it remembers
    /// idempotency keys.
    fn terms(&self) -> GatewayTerms;

    /// Reserves the money without taking it.
    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer>;

    /// Returns the card's fingerprint, which is the same for all payment method tokens of one card. `None` if the
    /// provider states none.
    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        let _ = method;
        std::future::ready(None).boxed()
    }

    /// Returns the amount and the payment methods with which the provider's form offers a purchase. The provider is not
    /// called.
    ///
    /// # Errors
    /// Why the purchase cannot be paid.
    fn offer(&self, purchase: &Purchase<'_>) -> Result<Offer, NotPayable> {
        Ok(Offer {
            amount: purchase.amount.0,
            methods: Vec::new(),
        })
    }

    /// Returns the text to store as [`PaymentCall::method`] when a buyer pays `purchase` with the token `method`. A
    /// gateway can append facts about the purchase that its later calls need, such as whether direct debits are
    /// allowed. The provider is not called.
    ///
    /// # Errors
    /// Why the purchase cannot be paid.
    fn bind(&self, method: &str, purchase: &Purchase<'_>) -> Result<String, NotPayable> {
        self.offer(purchase)?;
        Ok(method.to_owned())
    }

    /// Converts `proof`, the data that the buyer's browser brought back from the provider's page, into the text that is
    /// passed to [`Self::resume`]. Returns `None` if the buyer has not completed the provider's page.
    fn read_proof<'a>(&'a self, reference: &'a str, proof: &'a str) -> BoxFuture<'a, Option<String>> {
        let _ = reference;
        std::future::ready(Some(proof.to_owned())).boxed()
    }

    /// Continues an authorization after the buyer has acted. [`PaymentCall::method`] is what the buyer's browser
    /// brought back; most providers need only the payment's id.
    fn resume<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move {
            match self.look_up(call).await {
                LookUp::Found(payment) => payment.answer_to(PaymentStep::Authorize),
                LookUp::Absent | LookUp::Unknown => GatewayAnswer::Unknown,
            }
        }
        .boxed()
    }

    /// Captures a payment: collects the money that the payment's authorization has reserved.
    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer>;

    /// Cancels a payment's authorization, which releases the buyer's reserved money. The provider refuses if the
    /// payment has already been captured.
    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer>;

    /// Refunds captured money. [`GatewayAnswer::Refused`] means that this refund has failed and will never succeed. A
    /// later refund with another key may succeed.
    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer>;

    /// Makes a refund like [`Self::refund`], and also returns the refund if the provider has created one.
    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        self.refund(call).map(|answer| (answer, None)).boxed()
    }

    /// Finds the order of a payment, for a [`DisputeNotice`] that does not name it. `None` if Usher has not made the
    /// payment.
    ///
    /// # Errors
    /// Why the provider did not answer.
    fn origin_of<'a>(&'a self, reference: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        let _ = reference;
        std::future::ready(Ok(None)).boxed()
    }

    /// Fetches the present state of a dispute from the provider. The state in a webhook can be outdated, because
    /// webhooks can be late or repeated, and a dispute that was won can be lost again.
    ///
    /// # Errors
    /// The provider did not answer.
    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<Dispute, String>> {
        std::future::ready(Ok(notice.dispute.clone())).boxed()
    }

    /// Fetches all refunds and disputes of a payment. A provider with [`GatewayTerms::can_look_up`] has to implement
    /// it.
    ///
    /// # Errors
    /// The provider did not answer, or not completely.
    fn read_payment<'a>(&'a self, order: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        let _ = (order, reference);
        let why = format!("payments cannot be read at {}", self.name());
        std::future::ready(Err(why)).boxed()
    }

    /// Finds a payment by the provider's payment id, or by the idempotency key of its authorization if the id is not
    /// known.
    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp>;

    /// Checks that a webhook is authentic, and reads its items.
    ///
    /// # Errors
    /// It is not authentic or not understood.
    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError>;

    /// Lists the account's payments from `since` on. `after` is [`PaymentPage::next`] of the page before.
    ///
    /// # Errors
    /// Why the provider did not answer.
    fn list<'a>(&'a self, since: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>>;

    /// Lists the account's failed refunds, unless [`ListedPayment::settlement`] has them. `after` is
    /// [`FailurePage::next`] of the page before.
    ///
    /// # Errors
    /// Why the provider did not answer.
    fn list_failed_refunds<'a>(&'a self, after: Option<&'a str>) -> BoxFuture<'a, Result<FailurePage, String>> {
        let _ = after;
        std::future::ready(Ok(FailurePage::default())).boxed()
    }

    /// Checks whether a sale in these currencies (ISO 4217) would work. An empty list stands for the account's
    /// currency. The check changes nothing at the provider that costs money or stays visible.
    fn check<'a>(&'a self, currencies: &'a [String], now: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        let _ = (currencies, now);
        check_answer(self)
    }

    /// Asks the provider whether it still accepts the account's keys and lets it work, and changes nothing. The default
    /// is for providers without keys.
    fn check_keys(&self) -> BoxFuture<'_, KeyCheck> {
        std::future::ready(KeyCheck::Accepted).boxed()
    }

    /// Creates the shop's webhook at the provider, and deletes those that Usher has created for the same address
    /// before. Only the secret of the latest call is valid.
    fn register_webhook(&self, _: Replace) -> BoxFuture<'_, Result<RegisteredWebhook, WebhookError>> {
        let why = format!("Usher cannot create webhooks at {}", self.name());
        std::future::ready(Err(WebhookError::Failed(why))).boxed()
    }

    /// The value for `payments.methods` that follows the provider's dashboard. `None` if the key may not read that, or
    /// if it has no method that Usher can offer.
    ///
    /// # Errors
    /// The provider does not answer.
    fn dashboard_methods(&self) -> BoxFuture<'_, Result<Option<Vec<String>>, String>> {
        std::future::ready(Ok(None)).boxed()
    }

    /// The provider's own id of the account, which is no secret. `None` if the provider has none, or if the key may not
    /// read it.
    ///
    /// # Errors
    /// Why the provider did not answer.
    fn account_id(&self) -> BoxFuture<'_, Result<Option<String>, String>> {
        std::future::ready(Ok(None)).boxed()
    }

    /// Checks that this node can connect to the payment provider, without sending a payment request.
    ///
    /// # Errors
    /// A text that explains why the connection has failed.
    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(std::future::ready(Ok(())))
    }

    /// Returns how buyers enter their payment method with this provider, for example in a form on the checkout page or
    /// after a redirect.
    fn checkout(&self) -> Checkout;

    /// The number of orders per minute that the payment account can handle, or `None` if no limit is known. Waiting
    /// rooms do not admit people faster than this rate.
    fn orders_per_minute(&self) -> Option<u32> {
        None
    }

    /// The highest admission rate, in orders per minute, that an organizer may request; at least
    /// [`Self::orders_per_minute`]. A request between the two limits is accepted and lowered to `orders_per_minute`, so
    /// that API clients written for a higher limit keep working.
    fn orders_per_minute_accepted(&self) -> Option<u32> {
        self.orders_per_minute()
    }
}
