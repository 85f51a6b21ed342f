//! Transport between a gateway and its provider.

use futures::FutureExt;
use futures::future::BoxFuture;
use serde_json::Value;
use service_client::{Client, Error, Request};

/// The connection to Stripe, which tests replace.
pub trait Transport: Send + Sync {
    /// Sends an HTTP request to the payment provider. The provider may receive the request twice. Returns the
    /// response's status and JSON body, which is `Null` if there is no body. Returns `None` if it is unknown whether
    /// the provider has carried out the request.
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>>;

    /// Checks that this node can connect to the provider, see [`crate::PaymentGateway::probe`].
    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(std::future::ready(Ok(())))
    }
}

impl Transport for Client {
    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Client::probe(self).boxed()
    }

    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        async move {
            // The provider may have closed an idle connection. Every call has an idempotency key or takes effect once
            // for each payment, so it is repeated once on a new connection.
            let answer = match self.call(&request).await {
                Err(Error::Broken { .. }) => self.call(&request).await,
                answer => answer,
            };
            let answer = answer.ok()?;
            let body = serde_json::from_slice(&answer.body).unwrap_or(Value::Null);
            Some((answer.status, body))
        }
        .boxed()
    }
}
