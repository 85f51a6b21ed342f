//! Payments, a refund and reservations that are in progress when a cluster is killed, and their outcomes after an
//! upgrade.
//!
//! All orders have seats in two shards. They belong to a house and to buyers of their own, so that no recorded answer
//! depends on them.
//!
//! No timing decides what the kill interrupts. The provider is paused until after it, so the payments stay open. The
//! nodes are paused first, and killed only if their logs have open transactions.

use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use futures::StreamExt;
use futures::future::join_all;
use futures::stream::FuturesUnordered;
use http_client::Request;
use ledger::ShardId;
use raft_node::backup::{OfflineReplica, SurvivingData};
use raft_node::platform::Platform;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use server::machines::LedgerMachine;
use tokio::time::timeout;
use workload::local_cluster::Cluster;
use workload::sandbox::Faults;

use super::api::Api;
use super::folder::SHARDS;
use super::held::Use;
use super::pausing::{pause, resume};
use super::stored_files;
use super::support::{call, eventually};

const ORGANIZER: &str = "second organizer";
/// Of each call to the provider. It is paused before this has passed.
const PROVIDER_DELAY: Duration = Duration::from_secs(5);
/// Overlapping reservations. Those that are not sent before the kill are sent after the upgrade.
const RESERVATIONS: usize = 24;
/// So many are sent in the time that one takes. Sent at once, they would share their log entries, and end together.
const IN_FLIGHT: u32 = 6;
/// Buyer, payment method, the order's final status, and that of its only payment at the provider.
const PAYMENTS: [(&str, &str, &str, &str); 4] = [
    (CONFIRMING, "pm_3ds", "paid", "captured"),
    (REFUNDED, "pm_ok", "refunded", "refunded"),
    ("paying", "pm_ok", "paid", "captured"),
    ("declined", "pm_decline", "pending", "declined"),
];
const CONFIRMING: &str = "confirming";
const REFUNDED: &str = "refunded";

#[derive(Debug, Serialize, Deserialize)]
pub struct OpenWork {
    /// For each of [`PAYMENTS`].
    orders: Vec<String>,
    /// Their senders repeat them.
    reservations: Vec<Use>,
    /// The shortest time that a reservation has taken on this machine.
    #[serde(skip)]
    reservation_time: Duration,
}

impl OpenWork {
    /// Leaves a payment at the buyer's bank, and sends the other payments and the refund to a provider that is then
    /// paused.
    pub async fn begin(cluster: &Cluster, api: &mut Api) -> Self {
        let mut reservations = open_sale(api).await;
        let (mut orders, mut reservation_time) = (Vec::new(), Duration::MAX);
        for reservation in &reservations[..PAYMENTS.len()] {
            let start = Instant::now();
            let held = reservation.send(api).await;
            reservation_time = reservation_time.min(start.elapsed());
            orders.push(held["order_id"].as_str().expect("an id").to_owned());
        }
        let (api, path) = (&*api, |at: usize| format!("/api/v1/orders/{}", orders[at]));
        let pay = |at: usize| {
            let (buyer, method, ..) = PAYMENTS[at];
            let method = json!({ "payment_method": method });
            Use::post(&format!("{}/pay", path(at)), &method, "").by(buyer)
        };
        let await_status = async |at: usize, status: &str| {
            let buyer = Some(PAYMENTS[at].0);
            api.await_state(&path(at), buyer, "status", status).await;
        };
        join_all([pay(0).send(api), pay(1).send(api)]).await;
        await_status(0, "action_required").await;
        await_status(1, "paid").await;

        let slow = Faults {
            delay_ms: PROVIDER_DELAY.as_millis() as u64,
            ..Faults::NONE
        };
        cluster.provider.set_faults(slow).await.expect("a provider");
        let refund = Use::post(&format!("{}/refund", path(1)), &"", "").by(ORGANIZER);
        let requests = [refund, pay(2), pay(3)];
        tokio::select! {
            _ = join_all(requests.iter().map(|it| it.send(api))) => {}
            _ = join_all([1, 2, 3].map(|at| await_status(at, "processing"))) => {}
        }
        pause(&[cluster.provider.pid()]);
        // The repetition of a request that was answered gives the same order.
        for (reservation, order) in reservations.iter_mut().zip(&orders) {
            reservation.shows.clone_from(order);
        }
        Self {
            orders,
            reservations,
            reservation_time,
        }
    }

    /// Whether no payment has ended yet.
    pub async fn are_payments_open(&self, api: &Api) -> bool {
        let is_open = async |(order, (buyer, ..)): (_, (&str, _, _, _))| {
            let order = api.get(&format!("/api/v1/orders/{order}"), Some(buyer)).await;
            ["action_required", "processing"].contains(&&*order.text("status"))
        };
        let are_open = join_all(self.orders.iter().zip(PAYMENTS).map(is_open)).await;
        !are_open.contains(&false)
    }

    /// Kills all nodes during the reservations. The provider then carries out the calls that it has got.
    pub async fn kill(&self, cluster: &mut Cluster, api: &Api) {
        let (mut unanswered, mut interval) = (FuturesUnordered::new(), self.reservation_time / IN_FLIGHT);
        for (sent, reservation) in (1..).zip(&self.reservations[PAYMENTS.len()..]) {
            unanswered.push(reservation.send(api));
            if timeout(interval, unanswered.by_ref().count()).await.is_ok() {
                // The machine has become faster, so the reservations do not overlap.
                interval /= 2;
            } else if sent >= IN_FLIGHT {
                pause(&cluster.node_pids());
                if has_transactions_on_each_node(cluster).await {
                    break;
                }
                eprintln!("a node has no open transaction after {sent} reservations");
                resume(&cluster.node_pids());
            }
        }
        cluster.kill_nodes(&(0..cluster.nodes.len()).collect::<Vec<_>>());
        drop(unanswered);
        resume(&[cluster.provider.pid()]);
        tokio::time::sleep(PROVIDER_DELAY).await;
    }

    /// Each reservation gets its seats, each payment its outcome, and no buyer is charged twice.
    pub async fn finish_sales(&self, api: &Api, provider: SocketAddr) {
        join_all(self.reservations.iter().map(|it| it.send(api))).await;
        self.await_outcomes(api, provider, |buyer| buyer != REFUNDED).await;
    }

    /// The refund ends, which needs cluster version 8. No work is left then.
    pub async fn finish_refund(&self, api: &Api, provider: SocketAddr) {
        self.await_outcomes(api, provider, |buyer| buyer == REFUNDED).await;
        for shard in 1..=SHARDS {
            let path = format!("/admin/audit?group={shard}");
            eventually(async || {
                let shard = api.admin("GET", &path).await;
                (shard.body["owed"] == 0).then_some(()).ok_or(shard.content)
            })
            .await;
        }
    }

    async fn await_outcomes(&self, api: &Api, provider: SocketAddr, is_wanted: fn(&str) -> bool) {
        let all = self.orders.iter().zip(PAYMENTS);
        for (order, (buyer, _, status, at_provider)) in all.filter(|(_, it)| is_wanted(it.0)) {
            let path = format!("/api/v1/orders/{order}");
            if buyer == CONFIRMING {
                let payment = payments(provider, order).await[0]["id"].take();
                let bank = format!("/bank/{}", payment.as_str().expect("an id"));
                let (status, _) = call(provider, &Request::post(&bank, b"answer=confirm")).await;
                assert_eq!(status, 303);
                let resume = format!("{path}/pay/resume");
                api.post(&resume, &json!({}), buyer).await;
            }
            api.await_state(&path, Some(buyer), "status", status).await;
            eventually(async || match &payments(provider, order).await[..] {
                [payment] if payment["status"] == at_provider => Ok(()),
                payments => Err(format!("{buyer}: {payments:?}")),
            })
            .await;
        }
    }
}

/// Creates the event. Returns a reservation for each of [`PAYMENTS`], and [`RESERVATIONS`] more.
async fn open_sale(api: &mut Api) -> Vec<Use> {
    api.sign_in(ORGANIZER, "organizer").await;
    let section = |name| json!({"name": name, "rows": 1, "seats_per_row": 40, "price": 700});
    let event = json!({
        "name": "Interrupted", "venue": "Club", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "hold_seconds": 86_400, "max_per_order": 2, "max_per_buyer": 2, "queue": null,
        "spread": 2, "sections": [section("Left"), section("Right")],
    });
    let event = api.post("/api/v1/events", &event, ORGANIZER).await;
    let event = event.text("event_id");
    let path = format!("/api/v1/events/{event}");
    api.await_state(&path, None, "sale", "open").await;
    let code = json!({"name": "Flyer", "code": "FLYER", "discount": {"share": 1_000}});
    api.post(&format!("{path}/vouchers"), &code, ORGANIZER).await;
    let others = (1..=RESERVATIONS).map(|number| format!("reserving {number}"));
    let buyers = PAYMENTS.iter().map(|it| it.0.to_owned()).chain(others);
    let mut reservations = Vec::new();
    for (seat, buyer) in (1..).zip(buyers) {
        api.sign_in(&buyer, "buyer").await;
        let seats = [format!("Left-1-{seat}"), format!("Right-1-{seat}")];
        let mut body = json!({"event_id": event, "seat_ids": seats});
        // With a promo code, the shards hold the seats in a transaction. Otherwise they exchange messages.
        if seat % 3 > 0 {
            body["voucher"] = code["code"].clone();
        }
        reservations.push(Use {
            idempotency_key: Some(buyer.clone()),
            ..Use::post("/api/v1/seats/reserve", &body, &seats[1]).by(&buyer)
        });
    }
    reservations
}

async fn payments(provider: SocketAddr, order: &str) -> Vec<Value> {
    let (_, mut ledger) = call(provider, &Request::get("/v1/ledger")).await;
    let all = ledger["payments"].as_array_mut().expect("a list");
    all.retain(|payment| payment["order"] == order);
    std::mem::take(all)
}

/// Reads copies, because the paused nodes hold the locks of their directories.
async fn has_transactions_on_each_node(cluster: &Cluster) -> bool {
    for node in &cluster.nodes {
        let copy = tempfile::tempdir().expect("a directory");
        stored_files::copy(&node.dir, copy.path()).expect("a copy");
        if open_transactions(copy.path()).await == 0 {
            return false;
        }
    }
    true
}

/// Number of transactions that a shard of a stopped node has begun and not decided, or prepared and not finished.
pub async fn open_transactions(data: &Path) -> usize {
    let platform = Platform::os(data).expect("a data directory");
    let data = SurvivingData::open(platform).await.expect("its logs");
    let mut open = 0;
    for shard in 1..=SHARDS {
        let log = data.group(shard.into()).await.expect("a log");
        let (machine, ledger) = LedgerMachine::new(ShardId(shard));
        let mut replica = match log.parts {
            Some(parts) => OfflineReplica::from_snapshot_parts(machine, parts, log.snapshot),
            None => Ok(OfflineReplica::empty(machine)),
        }
        .expect("a valid snapshot");
        for entry in &log.entries {
            replica.apply(entry).expect("a valid entry");
        }
        open += ledger.read(|ledger, _, _| ledger.pending_transactions().count() + ledger.prepared_steps().count());
    }
    data.close().await;
    open
}
