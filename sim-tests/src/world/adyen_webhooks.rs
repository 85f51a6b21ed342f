//! Delivers Adyen's events in batches. They are repeated, delayed and reordered, and forged batches in between must be
//! refused.

use std::sync::{Arc, Weak};
use std::time::Duration;

use http::Request;
use http_body_util::Full;
use tokio::sync::mpsc;
use tokio::time::sleep;

use super::World;
use super::webhooks::post;
use crate::gateway::SECOND;
use crate::gateway::adyen::{Adyen, Notification};
use crate::seed::Stream;

const BATCH_MAX: u64 = 6;

/// Runs as long as the world.
pub async fn deliver(world: Weak<World>, adyen: Arc<Adyen>, mut queue: mpsc::UnboundedReceiver<Notification>) {
    let (outbox, due) = mpsc::unbounded_channel();
    tokio::spawn(send_batches(world.clone(), adyen.clone(), due));
    let mut random = None;
    while let Some(notification) = queue.recv().await {
        let Some(world) = world.upgrade() else { return };
        let random = random.get_or_insert_with(|| Stream::new(world.scenario.entropy, "adyen's events"));
        let bad = world.scenario.webhook_fault_percent;
        let twice = random.percent(bad);
        world.fault_counts.count_many("35 a webhook is repeated", twice.into());
        for copy in 0..=u8::from(twice) {
            let longest_ms = match (random.percent(bad), copy) {
                (false, _) => 200,
                // A buyer waits for it.
                (true, 0) => 8_000,
                (true, _) => 60_000,
            };
            world
                .fault_counts
                .count_many("35 a webhook is late", (longest_ms > 200).into());
            let (adyen, outbox, notification) = (adyen.clone(), outbox.clone(), notification.clone());
            tokio::spawn(async move {
                adyen.wait(1, longest_ms).await;
                // The receiver lives as long as the world.
                let _ = outbox.send(notification);
            });
        }
    }
}

async fn send_batches(world: Weak<World>, adyen: Arc<Adyen>, mut due: mpsc::UnboundedReceiver<Notification>) {
    let mut number = 0;
    while let Some(first) = due.recv().await {
        let Some(world) = world.upgrade() else { return };
        number += 1;
        let random = Stream::new(world.scenario.entropy, &format!("batch {number}"));
        sleep(Duration::from_millis(random.between(1, 400))).await;
        let mut batch = vec![first];
        while (batch.len() as u64) < BATCH_MAX
            && let Ok(next) = due.try_recv()
        {
            batch.insert(random.below(batch.len() as u64 + 1) as usize, next);
        }
        world
            .fault_counts
            .count_many("35 a webhook has several events", (batch.len() > 1).into());
        tokio::spawn(send_until_accepted(world, adyen.clone(), batch, random));
    }
}

/// Adyen repeats a webhook for weeks. One that is never accepted keeps the run from settling.
async fn send_until_accepted(world: Arc<World>, adyen: Arc<Adyen>, batch: Vec<Notification>, random: Stream) {
    let events: Vec<_> = batch.iter().map(|it| it.event.clone()).collect();
    let send = async |body: Vec<u8>| {
        let request = Request::post(format!("/webhooks/payments/{SECOND}"))
            .header("content-type", "application/json")
            .body(Full::from(body));
        let request = request.expect("a well formed request");
        post(&world, request, &random).await
    };
    if random.percent(world.scenario.webhook_fault_percent / 2) {
        match send(Adyen::forged_webhook(&events)).await {
            Some(200..300) => {
                let found = format!("a forged batch with {events:?} was accepted");
                world.report_violation("forged_webhooks_are_refused", found);
            }
            Some(400..500) => world.count("35 a forged webhook is refused"),
            _ => {}
        }
    }
    while !matches!(send(adyen.webhook(&events)).await, Some(200..300)) {
        sleep(Duration::from_millis(random.between(200, 3_000))).await;
    }
    world.count("35 a webhook is accepted");
}
