//! A payment provider that never answers a call about a payment, so that only the generator records results.

use std::future::pending;
use std::sync::Arc;

use futures::future::BoxFuture;
use ledger::Timestamp;
use payments::{
    Checkout, GatewayAnswer, GatewayTerms, LookUp, Notice, NoticeError, NoticeRequest, PaymentCall, PaymentGateway,
    PaymentPage, PaymentReading,
};

/// Everything else is left to the configured provider.
pub(super) struct SilentGateway(pub(super) Arc<dyn PaymentGateway>);

impl PaymentGateway for SilentGateway {
    fn name(&self) -> &'static str {
        self.0.name()
    }

    fn authorize<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(pending())
    }

    fn capture<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(pending())
    }

    fn cancel<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(pending())
    }

    fn refund<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(pending())
    }

    fn look_up<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        Box::pin(pending())
    }

    fn read_payment<'a>(&'a self, _: &'a str, _: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        Box::pin(pending())
    }

    fn terms(&self) -> GatewayTerms {
        self.0.terms()
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        self.0.read_notices(request)
    }

    fn list<'a>(&'a self, since: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        self.0.list(since, after)
    }

    fn checkout(&self) -> Checkout {
        self.0.checkout()
    }
}
