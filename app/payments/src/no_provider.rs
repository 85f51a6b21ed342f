//! The gateway of a node without a payment provider: a shop with `payments.gateway = "none"`, or a front, which has no
//! keys.
//!
//! No payment begins here, because the checkout refuses [`Checkout::Unavailable`]. A call about a payment can therefore
//! only concern another provider's, so its outcome is unknown.

use std::future::ready;

use catalogue::payment_accounts::NO_PROVIDER;
use futures::future::BoxFuture;
use ledger::Timestamp;

use crate::{
    Checkout, Finding, GatewayAnswer, GatewayTerms, LookUp, NotPayable, Notice, NoticeError, NoticeRequest, Offer,
    PaymentCall, PaymentGateway, PaymentPage, Purchase, Verdict,
};

pub struct NoProvider;

impl PaymentGateway for NoProvider {
    fn name(&self) -> &'static str {
        NO_PROVIDER
    }

    fn offer(&self, _: &Purchase<'_>) -> Result<Offer, NotPayable> {
        Err(NotPayable::NoProvider)
    }

    fn authorize<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(ready(GatewayAnswer::Unknown))
    }

    fn capture<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(ready(GatewayAnswer::Unknown))
    }

    fn cancel<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(ready(GatewayAnswer::Unknown))
    }

    fn refund<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(ready(GatewayAnswer::Unknown))
    }

    fn look_up<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        Box::pin(ready(LookUp::Unknown))
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(std::time::Duration::from_hours(23))
    }

    fn read_notices(&self, _: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        Err(NoticeError::invalid(None, "there is no payment provider"))
    }

    fn list<'a>(&'a self, _: Timestamp, _: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        Box::pin(ready(Ok(PaymentPage::default())))
    }

    fn check<'a>(&'a self, _: &'a [String], _: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        let text =
            "none is set up, so buyers cannot pay online. Run `usher payments connect`, or change payments.gateway";
        let finding = Finding::new(Verdict::Warning, "provider", text);
        Box::pin(ready(vec![finding]))
    }

    fn checkout(&self) -> Checkout {
        Checkout::Unavailable
    }
}
