//! A gateway wrapper for a payment account other than the default account. It adds the account's name as a prefix to
//! the payment references that come from the provider, and removes the prefix from references that are sent to the
//! provider.

use std::sync::Arc;

use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use ledger::payments::PaymentRef;

use crate::{
    AccountMode, Checkout, Dispute, DisputeNotice, FailurePage, Finding, GatewayAnswer, GatewayTerms, KeyCheck, LookUp,
    NotPayable, Notice, NoticeError, NoticeRequest, Offer, PaymentCall, PaymentGateway, PaymentOrigin, PaymentPage,
    PaymentReading, ProviderRefund, Purchase, RegisteredWebhook, Replace, WebhookError,
};

pub(super) struct Named {
    name: String,
    inner: Arc<dyn PaymentGateway>,
}

fn plain_call(call: &PaymentCall) -> PaymentCall {
    PaymentCall {
        method: PaymentRef::id_in(&call.method).to_owned(),
        reference: call.reference.id().into(),
        ..call.clone()
    }
}

impl Named {
    pub(super) fn new(name: String, inner: Arc<dyn PaymentGateway>) -> Self {
        Self { name, inner }
    }

    /// Prefixes a payment reference with the account's name. An empty reference, which means that the id is unknown,
    /// stays empty.
    fn add_name(&self, reference: &mut PaymentRef) {
        if !reference.is_empty() {
            *reference = PaymentRef::new(&self.name, reference);
        }
    }

    /// Prefixes a dispute's id with the name of the payment account if the dispute is a bounce. A bounce is a payment
    /// that has failed after it was accepted. A dispute is a bounce if its id equals the id of the payment `reference`.
    fn add_name_to_bounce(&self, dispute: &mut Dispute, reference: &PaymentRef) {
        if !dispute.id.is_empty() && dispute.id == reference.id() {
            dispute.id = PaymentRef::new(&self.name, &dispute.id).into();
        }
    }

    fn named_answer(&self, mut answer: GatewayAnswer) -> GatewayAnswer {
        match &mut answer {
            GatewayAnswer::Done { reference }
            | GatewayAnswer::BuyerMustAct { reference, .. }
            | GatewayAnswer::Accepted { reference } => self.add_name(reference),
            GatewayAnswer::Refused { .. } | GatewayAnswer::Unknown => {}
        }
        answer
    }

    fn add_name_to_notice(&self, notice: &mut Notice) {
        let reference = match notice {
            Notice::Payment(it) => &mut it.payment.reference,
            Notice::Event(it) => &mut it.payment,
            Notice::Suspension(it) => &mut it.reference,
            Notice::Result(it) => &mut it.reference,
            Notice::Refund(it) => &mut it.reference,
            Notice::Changed { reference, .. } => reference,
            Notice::Dispute(it) => {
                self.add_name_to_bounce(&mut it.dispute, &it.reference);
                &mut it.reference
            }
            Notice::Alarm { about, .. } => {
                *about = PaymentRef::new(&self.name, about).into();
                return;
            }
            Notice::Irrelevant => return,
        };
        // Also an empty one, which would otherwise name the default account.
        *reference = PaymentRef::new(&self.name, reference);
    }
}

impl PaymentGateway for Named {
    fn name(&self) -> &'static str {
        self.inner.name()
    }

    fn mode(&self) -> AccountMode {
        self.inner.mode()
    }

    fn terms(&self) -> GatewayTerms {
        self.inner.terms()
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move { self.named_answer(self.inner.authorize(&plain_call(call)).await) }.boxed()
    }

    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        self.inner.fingerprint(method)
    }

    fn offer(&self, purchase: &Purchase<'_>) -> Result<Offer, NotPayable> {
        self.inner.offer(purchase)
    }

    fn bind(&self, method: &str, purchase: &Purchase<'_>) -> Result<String, NotPayable> {
        self.inner.bind(method, purchase)
    }

    fn read_proof<'a>(&'a self, reference: &'a str, proof: &'a str) -> BoxFuture<'a, Option<String>> {
        self.inner.read_proof(PaymentRef::id_in(reference), proof)
    }

    fn resume<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move { self.named_answer(self.inner.resume(&plain_call(call)).await) }.boxed()
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move { self.named_answer(self.inner.capture(&plain_call(call)).await) }.boxed()
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move { self.named_answer(self.inner.cancel(&plain_call(call)).await) }.boxed()
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        async move { self.named_answer(self.inner.refund(&plain_call(call)).await) }.boxed()
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        async move {
            let (answer, refund) = self.inner.refund_with_record(&plain_call(call)).await;
            (self.named_answer(answer), refund)
        }
        .boxed()
    }

    fn origin_of<'a>(&'a self, reference: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        self.inner.origin_of(PaymentRef::id_in(reference))
    }

    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<Dispute, String>> {
        async move {
            let mut own = notice.clone();
            own.reference = notice.reference.id().into();
            own.dispute.id = PaymentRef::id_in(&notice.dispute.id).to_owned();
            let mut dispute = self.inner.current_dispute(&own).await?;
            self.add_name_to_bounce(&mut dispute, &notice.reference);
            Ok(dispute)
        }
        .boxed()
    }

    fn read_payment<'a>(&'a self, order: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        async move {
            let id = PaymentRef::id_in(reference);
            let mut reading = self.inner.read_payment(order, id).await?;
            for dispute in &mut reading.disputes {
                self.add_name_to_bounce(dispute, &reference.into());
            }
            Ok(reading)
        }
        .boxed()
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        async move {
            let mut found = self.inner.look_up(&plain_call(call)).await;
            if let LookUp::Found(payment) = &mut found {
                self.add_name(&mut payment.reference);
            }
            found
        }
        .boxed()
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        let mut notices = self.inner.read_notices(request)?;
        for notice in &mut notices {
            self.add_name_to_notice(notice);
        }
        Ok(notices)
    }

    fn list<'a>(&'a self, since: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        async move {
            let mut page = self.inner.list(since, after).await?;
            for payment in &mut page.payments {
                for dispute in &mut payment.disputes {
                    self.add_name_to_bounce(dispute, &payment.reference);
                }
                self.add_name(&mut payment.reference);
            }
            Ok(page)
        }
        .boxed()
    }

    fn list_failed_refunds<'a>(&'a self, after: Option<&'a str>) -> BoxFuture<'a, Result<FailurePage, String>> {
        async move {
            let mut page = self.inner.list_failed_refunds(after).await?;
            for payment in &mut page.payments {
                self.add_name(payment);
            }
            Ok(page)
        }
        .boxed()
    }

    fn check<'a>(&'a self, currencies: &'a [String], now: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        self.inner.check(currencies, now)
    }

    fn register_webhook(&self, replace: Replace) -> BoxFuture<'_, Result<RegisteredWebhook, WebhookError>> {
        self.inner.register_webhook(replace)
    }

    fn dashboard_methods(&self) -> BoxFuture<'_, Result<Option<Vec<String>>, String>> {
        self.inner.dashboard_methods()
    }

    fn check_keys(&self) -> BoxFuture<'_, KeyCheck> {
        self.inner.check_keys()
    }

    fn account_id(&self) -> BoxFuture<'_, Result<Option<String>, String>> {
        self.inner.account_id()
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.inner.probe()
    }

    fn checkout(&self) -> Checkout {
        self.inner.checkout()
    }

    fn orders_per_minute(&self) -> Option<u32> {
        self.inner.orders_per_minute()
    }

    fn orders_per_minute_accepted(&self) -> Option<u32> {
        self.inner.orders_per_minute_accepted()
    }
}
