//! A simulated crowd in the waiting room of a new concert.
//!
//! The fans join through the API and send nothing afterwards, so they take no tickets. They join after the opening,
//! where the order of arrival decides: a draw would need the public beacon, and could put the visitor first.

use std::ops::Range;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use api_types::auth::TokenRequest;
use api_types::client::calls;
use api_types::events::SaleRequest;
use api_types::queue::{JoinAnswer, JoinQuery};
use futures::future::try_join_all;
use tokio::task::JoinSet;
use tokio::time::sleep;

use crate::trial::api::{Api, Error, Patience};
use crate::trial::samples::{open_waiting_room, organizer_token};

pub const FANS_AHEAD: usize = 400;
pub const FANS: usize = 700;
/// Joins that are sent together share a log entry.
const JOINS_AT_ONCE: usize = 100;

/// The waiting room shows the number of people ahead only while the estimated wait is two minutes or more. Admission
/// therefore begins slowly, and the organizer raises its rate after [`SLOW_FOR`].
const SLOW_PER_MINUTE: u32 = 140;
const SLOW_FOR: Duration = Duration::from_secs(35);
const FAST_PER_MINUTE: u32 = 1_500;

/// Owns the tasks that raise the admission rates.
#[derive(Default)]
pub struct Crowds(Mutex<JoinSet<()>>);

impl Crowds {
    /// Puts the buyer with `token` into the middle of a new crowd, and returns the id of its event.
    pub async fn surround(&self, api: &Api, token: &str) -> Result<String, Error> {
        let event = open_waiting_room(api, 0, SLOW_PER_MINUTE).await?;
        self.raise_rate_later(api.clone(), event.clone());
        await_opening(api, &event).await?;
        join_fans(api, &event, 1..FANS_AHEAD).await?;
        join(api, &event, token).await?;
        join_fans(api, &event, FANS_AHEAD..FANS).await?;
        Ok(event)
    }

    fn raise_rate_later(&self, api: Api, event: String) {
        let mut tasks = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        while tasks.try_join_next().is_some() {}
        tasks.spawn(async move {
            sleep(SLOW_FOR).await;
            if let Err(error) = raise_rate(&api, &event).await {
                tracing::warn!(%error, "the admission rate of the simulated crowd was not raised");
            }
        });
    }
}

/// The first fan joins until the answer has a position. A roster of one person needs no beacon.
async fn await_opening(api: &Api, event: &str) -> Result<(), Error> {
    let patience = Patience::new("the waiting room to open");
    while join_fan(api, event, 0).await?.queue_position.is_none() {
        patience.pause().await?;
    }
    Ok(())
}

async fn join_fans(api: &Api, event: &str, fans: Range<usize>) -> Result<(), Error> {
    for first in fans.clone().step_by(JOINS_AT_ONCE) {
        let batch = first..fans.end.min(first + JOINS_AT_ONCE);
        let joins = Vec::from_iter(batch.map(|fan| join_fan(api, event, fan)));
        try_join_all(joins).await?;
    }
    Ok(())
}

async fn join_fan(api: &Api, event: &str, fan: usize) -> Result<JoinAnswer, Error> {
    let request = TokenRequest {
        subject: format!("fan-{fan}"),
        role: "buyer".to_owned(),
    };
    let issued = api.send(calls::dev_token(&request)).await?;
    join(api, event, &issued.token).await
}

async fn join(api: &Api, event: &str, token: &str) -> Result<JoinAnswer, Error> {
    let query = JoinQuery {
        event_id: event.to_owned(),
        code: None,
    };
    let call = calls::queue_join().query(&query).token(token);
    api.send(call).await
}

async fn raise_rate(api: &Api, event: &str) -> Result<(), Error> {
    let request = SaleRequest {
        admit_per_minute: Some(FAST_PER_MINUTE),
        ..SaleRequest::default()
    };
    let token = organizer_token(api).await?;
    let call = calls::sale_change(event, &request).token(&token);
    api.send(call).await.map(drop)
}
