//! Gateway to the sandbox provider, a separate HTTP process that charges no money.
//!
//! HTTP status 200 is a success, and 402 is a definite refusal. Any other status leaves the outcome unknown, with one
//! exception. The provider stores its response for each idempotency key, even a 500, and repeats that response for the
//! same key. If a key gets a 500 twice and no payment exists under it, the gateway therefore knows that this key will
//! never charge the buyer.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::payments::{ActionUrl, PaymentStep};
use ledger::{Money, Timestamp};
use serde::Deserialize;
use serde_json::{Value, json};
use service_client::{Client, Limits, Request};

use crate::check::check_answer;
use crate::model::{Payment, Refund};
use crate::settings::Provider;
use crate::transport::Transport;
use crate::{
    Checkout, Dispute, DisputeNotice, Fee, Finding, GatewayAnswer, GatewayTerms, ListedPayment, LookUp, Notice,
    NoticeError, NoticeRequest, PaymentCall, PaymentGateway, PaymentPage, PaymentReading, ProviderPayment,
    ProviderRefund, ProviderSettings, ProviderState, SettingError, Verdict, read_sandbox_webhook, step_name,
};

pub(crate) const PROVIDER: Provider = Provider {
    name: "sandbox",
    dashboard: None,
    open,
};

/// How long an idempotency key is relied on. The sandbox forgets keys after a day.
const KEY_LIFETIME: Duration = Duration::from_hours(23);
const LIMITS: Limits = Limits {
    deadline: Duration::from_secs(10),
    // For all shards that this node leads.
    calls_max: 1024,
    // Larger than a page of the provider's list.
    answer_bytes_max: 256 * 1024,
};

struct SandboxGateway {
    mode: crate::AccountMode,
    transport: Box<dyn Transport>,
    webhook_secrets: Vec<Vec<u8>>,
    shop_url: String,
    orders_per_minute: Option<u32>,
    /// A counter that is used to make new idempotency keys for retries of captures and cancellations. A retry needs a
    /// new key after an HTTP 500, because the sandbox provider repeats that error for the old key.
    repeats: AtomicU64,
}

fn open(settings: &ProviderSettings) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    if settings.methods.is_some() {
        let why = "is for providers with real payment methods, and the sandbox has its own";
        return Err(SettingError::new("payments.methods", why));
    }
    let url = settings.url.as_deref().unwrap_or_default();
    let client = Client::without_tls(url, LIMITS);
    let client = client.map_err(|why| SettingError::new("payments.url", why))?;
    Ok(connect(settings, Box::new(client)))
}

pub(crate) fn connect(settings: &ProviderSettings, transport: Box<dyn Transport>) -> Arc<dyn PaymentGateway> {
    Arc::new(SandboxGateway {
        // A development node shows the shop as buyers would see it, and never goes live.
        mode: if settings.may_go_live {
            crate::AccountMode::Test
        } else {
            crate::AccountMode::Unstated
        },
        transport,
        webhook_secrets: settings.webhook_secrets.clone(),
        shop_url: settings.shop_url.clone(),
        orders_per_minute: settings.orders_per_minute,
        repeats: AtomicU64::new(0),
    })
}

impl SandboxGateway {
    /// Sends a request to the sandbox. Returns the status and the JSON body (`Null` if it has none); `None` if the
    /// outcome is unknown.
    async fn call(&self, method: &str, path: &str, key: &str, body: &str) -> Option<(u16, Value)> {
        // The shop's URL is not in the body, which has to be the same on every node.
        let headers = [("Idempotency-Key", key), ("Return-Url", &self.shop_url)];
        let request = Request {
            method,
            path,
            headers: if key.is_empty() { &[] } else { &headers },
            body: body.as_bytes(),
        };
        self.transport.send(request).await
    }

    async fn reserve(&self, call: &PaymentCall) -> GatewayAnswer {
        let mut body = json!({
            "order": call.order, "amount": call.amount.0, "currency": call.currency,
            "method": call.method, "capture": false,
        });
        if let Some(buyer) = call.buyer {
            body["buyer"] = json!(catalogue::text::id(buyer.0));
        }
        let body = body.to_string();
        for last in [false, true] {
            let answer = self.call("POST", "/v1/payments", &call.key, &body).await;
            let Some((status, body)) = answer else {
                return GatewayAnswer::Unknown;
            };
            match status {
                200 => return authorized(&body),
                409 => return GatewayAnswer::Unknown,
                400 if body["error"] == "key_reused" => {
                    // The provider knows this key with other parameters: a defect of Usher. Not charging is safe.
                    tracing::error!(
                        order = call.order,
                        "the provider has stored this idempotency key with other parameters"
                    );
                    return GatewayAnswer::Unknown;
                }
                402 => return refused(&body),
                400..500 => {
                    // A wrong address, a proxy, a limit: the buyer's card was not declined.
                    let error = &body["error"];
                    tracing::error!(status, %error, "the payment provider does not accept this node's calls");
                    return GatewayAnswer::Unknown;
                }
                _ => {}
            }
            match self.find(call).await {
                LookUp::Found(payment) => return payment.answer_to(PaymentStep::Authorize),
                LookUp::Unknown => return GatewayAnswer::Unknown,
                LookUp::Absent if last => {
                    return GatewayAnswer::Refused {
                        reason: "provider_error".to_owned(),
                    };
                }
                LookUp::Absent => {}
            }
        }
        GatewayAnswer::Unknown
    }

    /// Captures or cancels a payment.
    ///
    /// The provider repeats a 500 response for the same idempotency key. The call is then retried with a new key, which
    /// is safe because a payment can be captured or cancelled only once.
    async fn change(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        let path = format!("/v1/payments/{}/{}", call.reference, step_name(step));
        let mut key = call.key.clone();
        for _ in 0..2 {
            let Some((status, body)) = self.call("POST", &path, &key, "{}").await else {
                return GatewayAnswer::Unknown;
            };
            if status == 200 {
                return GatewayAnswer::Done {
                    reference: body["id"].as_str().unwrap_or(&call.reference).into(),
                };
            }
            if status == 409 && body["error"] == "key_in_use" {
                return GatewayAnswer::Unknown;
            }
            let is_refusal = (400..500).contains(&status);
            let answer = match self.find(call).await {
                LookUp::Found(payment) => payment.answer_to(step),
                LookUp::Absent if is_refusal => refused(&body),
                LookUp::Absent | LookUp::Unknown => GatewayAnswer::Unknown,
            };
            if answer != GatewayAnswer::Unknown || is_refusal {
                return answer;
            }
            let repeat = self.repeats.fetch_add(1, Ordering::Relaxed);
            key = format!("{}.{repeat}", call.key);
        }
        GatewayAnswer::Unknown
    }

    /// Requests a refund. After a stored 500, a new key could pay it twice, so the gateway looks for it among the
    /// payment's refunds. `None` if the provider does not answer.
    async fn return_money(&self, call: &PaymentCall) -> Option<(GatewayAnswer, Option<ProviderRefund>)> {
        let path = format!("/v1/payments/{}/refund", call.reference);
        let mut content = json!({});
        if call.amount.is_positive() {
            content["amount"] = json!(call.amount.0);
        }
        if !call.claim.is_empty() {
            content["claim"] = json!(call.claim);
        }
        let content = content.to_string();
        let (status, body) = self.call("POST", &path, &call.key, &content).await?;
        let reference = call.reference.clone();
        let done = GatewayAnswer::Done { reference };
        if status == 200 {
            // An answer that a sandbox before release 0.7 has stored lacks the refund.
            let refund = Refund::deserialize(&body["refund"]).ok();
            return Some((done, refund.as_ref().map(Refund::describe)));
        }
        let Some(found) = self.find_json(call).await? else {
            return (400..500).contains(&status).then(|| (refused(&body), None));
        };
        let payment = Payment::deserialize(&found).ok()?;
        let answer = match payment.refund_refusals.get(&call.key).cloned() {
            _ if payment.refund_keys.contains(&call.key) => done,
            // A call for all that is left has nothing to do if the payment was refunded, and none succeeds after a
            // bounce.
            _ if payment.status == ProviderState::Refunded && (call.amount.is_zero() || payment.bounce.is_some()) => {
                payment.describe().answer_to(PaymentStep::Refund)
            }
            Some(reason) => GatewayAnswer::Refused { reason },
            None => GatewayAnswer::Unknown,
        };
        Some(payment.with_record(call, answer))
    }

    /// Reads the refunds and disputes of a payment. `None` if the provider has no such payment.
    async fn read(&self, order: &str, reference: &str) -> Result<Option<PaymentReading>, String> {
        let path = format!("/v1/payments?order={order}");
        let (status, body) = self.call("GET", &path, "", "").await.ok_or("no answer")?;
        let payments = Vec::<Payment>::deserialize(&body["payments"]);
        let payments = payments.map_err(|_| format!("status {status}: not understood"))?;
        let found = payments.iter().find(|it| it.id == reference);
        Ok(found.map(Payment::reading))
    }

    /// Looks a payment up by the provider's payment id if that is known, otherwise by the authorization's key.
    async fn find(&self, call: &PaymentCall) -> LookUp {
        match self.find_json(call).await {
            Some(Some(payment)) => read_payment(&payment).map_or(LookUp::Unknown, LookUp::Found),
            Some(None) => LookUp::Absent,
            None => LookUp::Unknown,
        }
    }

    /// Fetches the JSON of a call's payment. `None` if the provider did not answer, `Some(None)` if it has no such
    /// payment.
    async fn find_json(&self, call: &PaymentCall) -> Option<Option<Value>> {
        let by_reference = !call.reference.is_empty();
        let path = if by_reference {
            format!("/v1/payments?order={}", call.order)
        } else {
            format!("/v1/payments?key={}", call.key)
        };
        let (status, body) = self.call("GET", &path, "", "").await?;
        let payments = body["payments"].as_array().filter(|_| status == 200)?;
        let matches = |payment: &&Value| !by_reference || payment["id"] == call.reference.as_str();
        Some(payments.iter().find(matches).cloned())
    }
}

fn read_payment(payment: &Value) -> Option<ProviderPayment> {
    let state = ProviderState::parse(payment["status"].as_str()?)?;
    let action = payment["action"].as_str();
    Some(ProviderPayment {
        action: action.map(|url| ActionUrl(url.to_owned())),
        bounce: payment["bounce"].as_str().map(str::to_owned),
        ..ProviderPayment::new(payment["id"].as_str()?, state)
    })
}

fn read_listed(payment: &Value) -> Option<ListedPayment> {
    let text = |field: &str| Some(payment[field].as_str()?.to_owned());
    let refunded = Money(payment["refunded_amount"].as_u64()?);
    let currency = text("currency")?;
    let fee = payment["fee"].as_u64().map(Money);
    Some(ListedPayment {
        key: text("key")?,
        order: text("order")?,
        buyer: payment["buyer"].as_str().and_then(crate::payer::parse_buyer),
        reference: text("id")?.into(),
        state: ProviderState::parse(payment["status"].as_str()?)?,
        amount: Money(payment["amount"].as_u64()?),
        captured: Money(payment["captured_amount"].as_u64()?).saturating_sub(refunded),
        refunded,
        disputed: payment["disputed_amount"].as_u64().map(Money).unwrap_or_default(),
        disputes: Payment::deserialize(payment).ok()?.reading().disputes,
        settlement: None,
        fee: fee.map(|amount| Fee {
            amount,
            currency: currency.clone(),
        }),
        currency,
        created_at: Timestamp(payment["authorized_at"].as_u64()?),
    })
}

fn authorized(payment: &Value) -> GatewayAnswer {
    read_payment(payment).map_or(GatewayAnswer::Unknown, |payment| {
        payment.answer_to(PaymentStep::Authorize)
    })
}

fn refused(body: &Value) -> GatewayAnswer {
    let reason = body["error"].as_str().unwrap_or("refused");
    GatewayAnswer::Refused {
        reason: reason.chars().take(64).collect(),
    }
}

impl PaymentGateway for SandboxGateway {
    fn mode(&self) -> crate::AccountMode {
        self.mode
    }

    fn name(&self) -> &'static str {
        PROVIDER.name
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.reserve(call).boxed()
    }

    /// Returns the fingerprint that identifies a test card, for the purchase limit per card. For example, `pm_card_1`
    /// and `pm_card_2` count as two different cards. Test payment methods without the prefix `pm_card_` have no
    /// fingerprint.
    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        let card = method.strip_prefix("pm_card_").map(str::to_owned);
        std::future::ready(card).boxed()
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.change(PaymentStep::Capture, call).boxed()
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.change(PaymentStep::Cancel, call).boxed()
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.refund_with_record(call).map(|(answer, _)| answer).boxed()
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        async move {
            let answered = self.return_money(call).await;
            answered.unwrap_or((GatewayAnswer::Unknown, None))
        }
        .boxed()
    }

    fn read_payment<'a>(&'a self, order: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        async move {
            let found = self.read(order, reference).await?;
            found.ok_or_else(|| "the provider has no such payment".to_owned())
        }
        .boxed()
    }

    /// Fetches a dispute's current state from the sandbox provider. If the sandbox does not know the dispute, for
    /// example because a tester wrote the webhook by hand, the state in the webhook is returned.
    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<Dispute, String>> {
        async move {
            let origin = notice.origin.as_ref().ok_or("the order is not named")?;
            let found = self.read(&origin.order, &notice.reference).await?;
            let disputes = found.map(|it| it.disputes).unwrap_or_default();
            let listed = disputes.into_iter().find(|it| it.id == notice.dispute.id);
            Ok(listed.unwrap_or_else(|| notice.dispute.clone()))
        }
        .boxed()
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        self.find(call).boxed()
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.transport.probe()
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(KEY_LIFETIME)
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        read_sandbox_webhook(&self.webhook_secrets, request).map(|it| vec![it])
    }

    fn list<'a>(&'a self, since: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        async move {
            let after = after.unwrap_or_default();
            let path = format!("/v1/payments?since={}&after={after}", since.0);
            let (status, body) = self.call("GET", &path, "", "").await.ok_or("no answer")?;
            let payments = body["payments"].as_array();
            let payments = payments.and_then(|list| list.iter().map(read_listed).collect());
            Ok(PaymentPage {
                payments: payments.ok_or_else(|| format!("status {status}: not understood"))?,
                next: body["next"].as_str().map(str::to_owned),
                complete_until: None,
            })
        }
        .boxed()
    }

    fn check<'a>(&'a self, _: &'a [String], _: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        async move {
            let mut findings = check_answer(self).await;
            let text = "none is taken. To sell, choose another payments.gateway";
            findings.push(Finding::new(Verdict::Warning, "money", text));
            findings
        }
        .boxed()
    }

    fn checkout(&self) -> Checkout {
        Checkout::TestMethods
    }

    fn orders_per_minute(&self) -> Option<u32> {
        self.orders_per_minute
    }
}
