//! How gateways reach their provider.

use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use http_client::{Pool, Request};
use serde_json::Value;

pub(crate) trait Transport: Send + Sync {
    /// Status and JSON body (`Null` if it has none); `None` if the outcome is unknown. The request may arrive twice.
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>>;
}

pub(crate) struct Http {
    pub(crate) pool: Pool,
    pub(crate) deadline: Duration,
}

impl Transport for Http {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        async move {
            let answer = self.pool.call_repeatable(&request, self.deadline).await;
            let answer = answer.ok()?;
            Some((answer.status, answer.json().unwrap_or(Value::Null)))
        }
        .boxed()
    }
}
