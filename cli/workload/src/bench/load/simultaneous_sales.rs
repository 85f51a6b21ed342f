//! Several events that are sold at the same time. The caller measures between the steps.

use std::sync::Arc;

use futures::future::try_join_all;

use super::client::{self, Client};
use super::run_state::Run;
use super::{Plan, setup, verify};
use crate::bench::harness::Error;

pub struct SimultaneousSales {
    plan: Plan,
    events: Vec<(Arc<Run>, Vec<Client>)>,
}

impl SimultaneousSales {
    /// Creates the events. The plan's clients and rate are those of each event.
    pub async fn prepare(plan: Plan, count: usize) -> Result<Self, Error> {
        let mut events = Vec::new();
        for _ in 0..count {
            let (event_id, clients) = setup::prepare(&plan).await?;
            events.push((Arc::new(Run::new(plan.workload, event_id)), clients));
        }
        Ok(Self { plan, events })
    }

    /// Sells for the plan's time, and returns the number of answered reservations and releases.
    pub async fn sell(&mut self) -> Result<u64, Error> {
        let (time, rate) = (self.plan.time, self.plan.rate);
        let sales = self.events.iter_mut().map(|(run, clients)| async move {
            run.start_measuring();
            *clients = client::run_all(std::mem::take(clients), run, time, rate).await?;
            let state = run.state();
            Ok::<_, Error>(state.hold.len() + state.release.len())
        });
        Ok(try_join_all(sales).await?.into_iter().sum())
    }

    /// Compares every seat and every open order with the answers.
    pub async fn verify(&mut self) -> Result<(), Error> {
        let events = self.events.iter_mut();
        try_join_all(events.map(|(run, clients)| verify::verify(clients, run))).await?;
        Ok(())
    }
}
