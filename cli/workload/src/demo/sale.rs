//! What all buyers of a sale share: the connections to the cluster, the public pages, and the clients'
//! record.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use serde::de::DeserializeOwned;
use tokio::sync::Notify;

use super::client_record::ClientRecord;
use super::rate_limiter::RateLimiter;
use super::steps::Steps;
use crate::client::responses::{Event, SeatCounts, SeatMap, WaitingRoom};
use crate::client::tickets::TicketKeys;
use crate::client::{ClusterClient, Timeouts};
use http_client::Request;

pub const READ_TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(5),
    total: Duration::from_secs(20),
};
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The seat map is the largest page, so it is only read in every fourth round. Buyers see it as old as behind
/// a CDN.
const ROUNDS_PER_SEAT_MAP: usize = 4;

#[derive(Debug)]
pub struct Sale {
    pub client: ClusterClient,
    pub event_id: String,
    /// Limits the reservations of all buyers together.
    pub rate_limiter: RateLimiter,
    pub ticket_keys: TicketKeys,
    /// Whether the provider may decline good cards, which can end an order before the deadline of its hold.
    pub may_decline: bool,
    pub steps: Steps,
    record: Mutex<ClientRecord>,
    pages: Mutex<Pages>,
    over: AtomicBool,
    pages_updated: Notify,
}

/// The event's public pages as last read.
#[derive(Clone, Debug, Default)]
pub struct Pages {
    pub counts: SeatCounts,
    /// `None` until it was read for the first time.
    pub waiting_room: Option<WaitingRoom>,
    pub seat_map: Arc<SeatMap>,
}

impl Sale {
    pub fn new(
        client: ClusterClient,
        event_id: String,
        rate_limiter: RateLimiter,
        ticket_keys: TicketKeys,
        may_decline: bool,
    ) -> Self {
        Self {
            client,
            event_id,
            rate_limiter,
            ticket_keys,
            may_decline,
            steps: Steps::default(),
            record: Mutex::default(),
            pages: Mutex::default(),
            over: AtomicBool::new(false),
            pages_updated: Notify::new(),
        }
    }

    pub fn record(&self) -> MutexGuard<'_, ClientRecord> {
        self.record.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn pages(&self) -> MutexGuard<'_, Pages> {
        self.pages.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn counts(&self) -> SeatCounts {
        self.pages().counts
    }

    /// Whether buyers must begin nothing new.
    pub fn is_over(&self) -> bool {
        self.over.load(Ordering::Relaxed)
    }

    /// Ends the sale. Buyers still complete the order they are working on.
    pub fn end(&self) {
        self.over.store(true, Ordering::Relaxed);
        self.rate_limiter.disable();
        self.pages_updated.notify_waiters();
    }

    /// Waits until the public pages meet a condition or the sale is over.
    pub async fn wait_until(&self, condition: impl Fn(&Pages) -> bool) {
        loop {
            let updated = self.pages_updated.notified();
            if self.is_over() || condition(&self.pages()) {
                return;
            }
            updated.await;
        }
    }

    /// Polls the public pages until the sale is over.
    pub async fn poll_pages(&self) {
        for round in 0.. {
            if self.is_over() {
                return;
            }
            let start = Instant::now();
            self.read_counts().await;
            let path = format!("/api/v1/events/{}/queue", self.event_id);
            if let Some(waiting_room) = self.get(round, &path).await {
                self.pages().waiting_room = Some(waiting_room);
            }
            if round % ROUNDS_PER_SEAT_MAP == 0 {
                let path = format!("/api/v1/events/{}/seats", self.event_id);
                if let Some(seat_map) = self.get(round, &path).await {
                    self.pages().seat_map = Arc::new(seat_map);
                }
            }
            self.pages_updated.notify_waiters();
            tokio::time::sleep(POLL_INTERVAL.saturating_sub(start.elapsed())).await;
        }
    }

    /// Reads the seat counts once.
    pub async fn read_counts(&self) -> Option<SeatCounts> {
        let path = format!("/api/v1/events/{}", self.event_id);
        let event = self.get::<Event>(0, &path).await?;
        self.pages().counts = event.counts;
        Some(event.counts)
    }

    async fn get<T: DeserializeOwned>(&self, first_node: usize, path: &str) -> Option<T> {
        let request = Request::get(path);
        let answered = self.client.call(first_node, &request, READ_TIMEOUTS).await;
        let answer = answered.ok()?.answer;
        if answer.status != 200 {
            self.record()
                .add_refusal("page", answer.status, &answer.problem());
            return None;
        }
        let page = answer.json();
        if let Err(error) = &page {
            self.record().add_refusal("page", 200, &error.to_string());
        }
        page.ok()
    }
}
