//! A sequence of many small events, several at a time, so that there are always seats on sale and buyers who
//! want them.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use tokio::task::JoinSet;

use super::http_endpoint::{HttpEndpoints, SaleEndpoint};
use crate::history::{History, Success};
use crate::scenario::Scenario;
use crate::seed::Stream;
use crate::workload::{self, EventOnSale, Person};

/// Number of concurrent sales.
const CONCURRENT_SALES: u64 = 4;
/// Buyers of an event without a waiting room arrive when its sale opens.
const OPENS_AFTER: Duration = Duration::from_secs(4);

/// One event and the answers that its buyers received.
pub struct Sale {
    pub event: EventOnSale,
    pub history: Arc<History>,
}

impl Sale {
    /// Whether this is one of the further events of the sale. Their holds last ten minutes, which is longer than most
    /// runs.
    pub fn has_side_event(&self, event: &str) -> bool {
        self.event.other_id == event || self.event.published.contains(event)
    }

    /// All successes, with seats that name the event.
    pub fn successes(&self) -> impl Iterator<Item = Success> {
        let event = self.event.event_id.replace('-', "");
        let name = move |seat: &String| format!("{event}/{seat}");
        self.history.successes().into_iter().map(move |success| Success {
            seats: success.seats.iter().map(&name).collect(),
            ..success
        })
    }
}

/// All sales of a run.
pub struct Sales {
    seed: u64,
    endpoints: Arc<HttpEndpoints>,
    next: AtomicU64,
    closing: AtomicBool,
    all: Mutex<Vec<Sale>>,
}

impl Sales {
    pub fn new(seed: u64, endpoints: Arc<HttpEndpoints>) -> Arc<Self> {
        Arc::new(Self {
            seed,
            endpoints,
            next: AtomicU64::new(0),
            closing: AtomicBool::new(false),
            all: Mutex::default(),
        })
    }

    /// Starts sales until [`Sales::close`]; returns when the last one has ended.
    pub async fn run(self: Arc<Self>) {
        let mut slots = JoinSet::new();
        for slot in 0..CONCURRENT_SALES {
            let sales = self.clone();
            slots.spawn(async move {
                // Offsets the sales against each other.
                tokio::time::sleep(Duration::from_millis(1_500 * slot)).await;
                while !sales.closing.load(Ordering::Relaxed) {
                    sales.clone().sell().await;
                }
            });
        }
        slots.join_all().await;
    }

    /// Starts no further sale.
    pub fn close(&self) {
        self.closing.store(true, Ordering::Relaxed);
    }

    pub fn all(&self) -> MutexGuard<'_, Vec<Sale>> {
        self.all.lock().expect("no holder of the lock panics")
    }

    async fn sell(self: Arc<Self>) {
        let number = self.next.fetch_add(1, Ordering::Relaxed);
        let scenario = scenario(self.seed, number);
        let endpoints = self.endpoints.clone();
        let history = Arc::new(History::new(move || endpoints.elapsed()));
        let endpoint = Arc::new(SaleEndpoint {
            endpoints: self.endpoints.clone(),
            sale: number,
        });
        let event = workload::create_events(&endpoint, &history, &scenario).await;
        self.all().push(Sale {
            event: event.clone(),
            history: history.clone(),
        });
        if !event.queue {
            tokio::time::sleep(OPENS_AFTER).await;
        }
        let mut buyers = JoinSet::new();
        for person in Person::all(&scenario) {
            let (endpoint, event, history) = (endpoint.clone(), event.clone(), history.clone());
            let entropy = scenario.entropy;
            buyers.spawn(workload::buyer(endpoint, event, history, entropy, person));
        }
        buyers.join_all().await;
    }
}

/// The simulator's settings with holds so short that many of them expire.
fn scenario(seed: u64, number: u64) -> Scenario {
    let random = Stream::new(seed, &format!("sale {number}"));
    Scenario {
        hold_seconds: random.between(6, 10),
        buyers: random.between(25, 60),
        // No clerk ends the debts that faults leave open.
        office_refund_percent: 0,
        ..Scenario::new(random.next())
    }
}
