//! Delivers the provider's webhooks with faults: repeated, delayed, reordered and retried, with forged webhooks
//! in between that must be refused.

use std::sync::{Arc, Weak};
use std::time::Duration;

use bytes::Bytes;
use http::Request;
use http_body_util::Full;
use payments::{ProviderState, webhook_signature};
use tokio::sync::{mpsc, oneshot};

use super::{World, rolling_upgrade};
use crate::gateway::{Provider, Webhook};
use crate::platform::world_now_ms;
use crate::seed::Stream;

/// More than any order's number of payment attempts.
const TEST_ATTEMPT: u8 = 99;
/// Maximum number of deliveries of a refused webhook.
const TRIES: u64 = 20;
/// Delivers webhooks until the provider closes its queue. Runs without webhooks discard them.
pub async fn deliver(world: Weak<World>, provider: Arc<Provider>, mut webhooks: mpsc::UnboundedReceiver<Webhook>) {
    let mut number = 0;
    while let Some(webhook) = webhooks.recv().await {
        let Some(world) = world.upgrade() else { return };
        let bad = world.scenario.webhook_fault_percent;
        if bad == 0 {
            continue;
        }
        number += 1;
        let name = format!("webhook {number}");
        let random = Arc::new(Stream::new(world.scenario.entropy, &name));
        let twice = random.percent(bad);
        if twice {
            world.fault_counts.count("35 a webhook is repeated");
        }
        for _ in 0..1 + u64::from(twice) {
            let mut wait_ms = random.between(1, 200);
            if random.percent(bad) {
                wait_ms = random.between(500, 60_000);
                world.fault_counts.count("35 a webhook is late");
            }
            let (world, webhook, random) = (world.clone(), webhook.clone(), random.clone());
            let (id, provider) = (format!("evt_{number}"), provider.clone());
            tokio::spawn(async move {
                let _under_way = provider.report_under_way(&webhook);
                wait(&world, wait_ms).await;
                deliver_until_accepted(&world, &provider, &id, &webhook, &random).await;
            });
        }
        if random.percent(bad / 2) {
            let kind = ProviderState::ALL[random.below(5) as usize];
            let forged = Webhook {
                kind,
                ..webhook.clone()
            };
            tokio::spawn(forge(world.clone(), provider.clone(), forged, random.clone()));
        }
        if random.percent(bad / 3) {
            let test = Webhook {
                attempt: Some(TEST_ATTEMPT),
                key: "test".to_owned(),
                reference: "pay_test".to_owned(),
                dispute: None,
                ..webhook
            };
            tokio::spawn(send_test(world.clone(), provider.clone(), test, random));
        }
    }
}

/// Waits, but not after the world has healed.
async fn wait(world: &World, ms: u64) {
    let mut left = ms;
    while left > 0 && !world.is_healed() {
        let piece = left.min(500);
        tokio::time::sleep(Duration::from_millis(piece)).await;
        left -= piece;
    }
}

/// A real provider retries for days, so attempts are counted only after the faults and the upgrade have ended.
async fn deliver_until_accepted(world: &World, provider: &Provider, id: &str, webhook: &Webhook, random: &Stream) {
    let target = provider.webhook_target();
    let mut tries = 0;
    while tries < TRIES {
        tries += u64::from(world.is_healed() && rolling_upgrade::is_finished(world));
        if send(world, id, webhook, &target, random).await == Some(200) {
            world.fault_counts.count("35 a webhook is accepted");
            return;
        }
        tokio::time::sleep(Duration::from_millis(random.between(200, 3_000))).await;
    }
}

/// Sends a provider's test webhook: correctly signed, about a payment that does not exist. It may be accepted, and then
/// the payment is looked up and nothing else changes.
async fn send_test(world: Arc<World>, provider: Arc<Provider>, webhook: Webhook, random: Arc<Stream>) {
    tokio::time::sleep(Duration::from_millis(random.between(1, 3_000))).await;
    let target = provider.webhook_target();
    if send(&world, "evt_test", &webhook, &target, &random).await == Some(200) {
        world.fault_counts.count("35 a test webhook is accepted");
    }
}

/// Signs with the secret of the other account, if the run has one.
async fn forge(world: Arc<World>, provider: Arc<Provider>, webhook: Webhook, random: Arc<Stream>) {
    tokio::time::sleep(Duration::from_millis(random.between(1, 3_000))).await;
    let mut sandboxes = world.accounts.sandboxes.iter();
    let other = sandboxes.find(|it| it.account != provider.account);
    let secret = other.map_or("whsec_guessed", |it| it.webhook_target().1);
    let target = (provider.webhook_target().0, secret);
    match send(&world, "evt_forged", &webhook, &target, &random).await {
        Some(200..=299) => world.report_violation(
            "forged_webhooks_are_refused",
            format!("`{}` of {} was accepted", webhook.kind.name(), webhook.order),
        ),
        Some(400..=499) => world.fault_counts.count("35 a forged webhook is refused"),
        _ => {}
    }
}

async fn send(
    world: &World,
    id: &str,
    webhook: &Webhook,
    (path, secret): &(String, &str),
    random: &Stream,
) -> Option<u16> {
    let body = webhook.body(id);
    let signature = webhook_signature(secret.as_bytes(), world_now_ms() / 1_000, body.as_bytes());
    let request = Request::post(path)
        .header("content-type", "application/json")
        .header("usher-signature", signature)
        .body(Full::from(body))
        .expect("a well formed request");
    post(world, request, random).await
}

/// Sends a webhook to a random core node. Returns the status of its answer.
pub(super) async fn post(world: &World, request: Request<Full<Bytes>>, random: &Stream) -> Option<u16> {
    let uri = request.uri().clone();
    let running = world.running_member(random.next())?;
    let (reply, answer) = oneshot::channel();
    running.inbox.send((request, reply)).await.ok()?;
    let answer = tokio::time::timeout(Duration::from_secs(10), answer).await;
    let status = answer.ok()?.ok()?.status;
    world.route_calls.count(&http::Method::POST, uri.path(), status);
    Some(status)
}
