//! One order that is requested through several nodes while its seats become free.
//!
//! ```text
//!    node 1   home opens ── leg refused (still held) ── home closes? ── "taken"
//!    owner    ─────────────────────────────── cancels ──────────
//!    node 2   home has it ───────────────────────────── leg free now ── "held"?
//! ```
//!
//! The first answer is binding: a leg that was refused once stays refused (ADR 0008). This reveals API servers
//! that give two answers for one order.

use futures::future::join3;
use serde_json::Value;

use super::buyer::BuyerClient;
use super::draw::seat;
use super::person::{NextAction, Person, Role, SeatRequest, Task};
use crate::endpoint::Endpoint;
use crate::history::Success;
use crate::scenario::Scenario;
use crate::seed::Stream;

const RESERVE: &str = "/api/v1/seats/reserve";
/// From one log entry to more than an undisturbed order across shards takes.
const OVERLAPS_MS: [u64; 3] = [6, 15, 40];

impl Person {
    /// Adds such buyers to some runs with more than one shard.
    pub(super) fn concurrent_buyers(scenario: &Scenario) -> Vec<Self> {
        let random = Stream::new(scenario.seed, "tuggers");
        if scenario.shards < 2 || scenario.sections < 2 || !random.percent(50) {
            return Vec::new();
        }
        let task = |_| Task {
            pause_ms: random.between(10, 1_500),
            other_actions: Vec::new(),
            seats: SeatRequest::Seats(vec![seat(scenario, &random, 1)]),
            then: NextAction::CancelAndRequestConcurrently {
                others: vec![seat(scenario, &random, 0)],
            },
        };
        let buyer = |number| Self {
            name: format!("tugger-{number}"),
            role: Role::Buyer,
            arrives_ms: random.below(2_000),
            tasks: (0..random.between(4, 10)).map(task).collect(),
        };
        (0..random.between(1, 3)).map(buyer).collect()
    }
}

impl<D: Endpoint> BuyerClient<D> {
    /// Cancels an order and requests its seats, together with others, in a new order.
    pub(super) async fn request_concurrently(&self, key: &str, mine: &Success, seats: &SeatRequest, others: &[String]) {
        let SeatRequest::Seats(seats) = seats else {
            return;
        };
        let seats = seats.iter().chain(others).cloned().collect();
        let body = self.wanted(&SeatRequest::Seats(seats), &self.pass);
        let key = &format!("{key}-tug");
        let overlap_ms = OVERLAPS_MS[self.client.random().below(3) as usize];
        let request = || async {
            self.client.pause(0, overlap_ms).await;
            let reply = self.client.call("POST", RESERVE, Some(key), &body).await;
            self.reserved(key, &reply)
        };
        let cancel = async {
            self.client.pause(0, overlap_ms).await;
            let path = format!("/api/v1/orders/{}/hold", mine.order);
            let client = &self.client;
            client.call("DELETE", &path, None, &Value::Null).await
        };
        let (first, second, _) = join3(request(), request(), cancel).await;
        // Independent of the first answer.
        self.cancel(mine).await;
        if let Some(order) = first.or(second) {
            self.reread(&order).await;
            self.cancel(&order).await;
        }
    }
}
