//! Shared state of all buyers of a sale: the connections to the cluster, the public pages, and the clients' record.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use api_types::client::{Call, calls};
use api_types::events::{CountsView, EventView, SeatMap};
use api_types::queue::QueueDocument;
use http_client::Answer;
use tokio::sync::Notify;

use super::Options;
use super::client_record::ClientRecord;
use super::festival::Festival;
use super::rate_limiter::RateLimiter;
use super::steps::Steps;
use super::tour::Tour;
use crate::client::tickets::TicketKeys;
use crate::client::{ClusterClient, NoAnswer, Timeouts, api_adapter};

pub const READ_TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(5),
    total: Duration::from_secs(20),
};
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The seat map is the largest page, so it is only read in every fourth round. Buyers see it as old as behind
/// a CDN.
const ROUNDS_PER_SEAT_MAP: usize = 4;

pub struct Sale {
    pub client: ClusterClient,
    /// Ids of the events: only one, except in a tour.
    pub nights: Vec<String>,
    /// Ids of the events or phases whose waiting rooms admit buyers, one after the other.
    pub rooms: Vec<String>,
    pub tour: Option<Tour>,
    pub festival: Option<Festival>,
    /// Limits the reservations of all buyers together.
    pub rate_limiter: RateLimiter,
    pub ticket_keys: TicketKeys,
    /// Whether the provider may decline good cards, which can end an order before the deadline of its hold.
    pub may_decline: bool,
    /// Whether the cluster has more than one payment account.
    pub has_accounts: bool,
    pub steps: Steps,
    record: Mutex<ClientRecord>,
    pages: Mutex<Pages>,
    over: AtomicBool,
    pages_updated: Notify,
}

/// The public pages as last read.
#[derive(Clone, Default)]
pub struct Pages {
    /// Of all nights together.
    pub counts: CountsView,
    /// Index of the present waiting room.
    pub room: usize,
    /// `None` until it was read for the first time.
    pub waiting_room: Option<QueueDocument>,
    /// The page of the event or of its last night; `None` until it was read.
    pub event: Option<Arc<EventView>>,
    /// By night.
    pub seat_maps: Vec<Arc<SeatMap>>,
}

impl Sale {
    pub fn new(
        client: ClusterClient,
        event_id: String,
        tour: Option<Tour>,
        festival: Option<Festival>,
        rate_limiter: RateLimiter,
        ticket_keys: TicketKeys,
        options: &Options,
    ) -> Self {
        let (nights, rooms) = match &tour {
            Some(tour) => (tour.nights.clone(), tour.phases.clone()),
            None => (vec![event_id.clone()], vec![event_id]),
        };
        let pages = Pages {
            seat_maps: vec![Arc::default(); nights.len()],
            ..Pages::default()
        };
        Self {
            client,
            nights,
            rooms,
            tour,
            festival,
            rate_limiter,
            ticket_keys,
            may_decline: options.provider_faults.decline_percent > 0,
            has_accounts: options.provider_outage,
            steps: Steps::default(),
            record: Mutex::default(),
            pages: Mutex::new(pages),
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

    pub fn counts(&self) -> CountsView {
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

    /// Whether buyers must begin nothing new in this waiting room.
    pub fn has_left(&self, room: usize) -> bool {
        self.is_over() || self.pages().room != room
    }

    pub fn enter_next_room(&self) {
        let mut pages = self.pages();
        (pages.room, pages.waiting_room) = (pages.room + 1, None);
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
            let room = self.pages().room;
            let call = calls::queue_document(&self.rooms[room]);
            if let Some(waiting_room) = self.get(round, &call).await
                && !self.has_left(room)
            {
                self.pages().waiting_room = Some(waiting_room);
            }
            if round % ROUNDS_PER_SEAT_MAP == 0 {
                for (night, id) in self.nights.iter().enumerate() {
                    let call = calls::seats(id).answered_with::<SeatMap>();
                    if let Some(seat_map) = self.get(round, &call).await {
                        self.pages().seat_maps[night] = Arc::new(seat_map);
                    }
                }
            }
            self.pages_updated.notify_waiters();
            tokio::time::sleep(POLL_INTERVAL.saturating_sub(start.elapsed())).await;
        }
    }

    /// Reads the seat counts of each night once.
    pub async fn read_counts(&self) -> Option<Vec<CountsView>> {
        let mut counts = Vec::new();
        for night in &self.nights {
            let event = self.get(0, &calls::event_show(night)).await?;
            counts.push(event.counts);
            self.pages().event = Some(Arc::new(event));
        }
        self.pages().counts = CountsView::total(&counts);
        Some(counts)
    }

    async fn get<T, Q>(&self, first_node: usize, call: &Call<T, Q>) -> Option<T> {
        self.call("page", first_node, call, "", READ_TIMEOUTS).await.ok()?
    }

    /// Sends a call. A refusal or an unreadable answer is recorded under `name`, and returned as `None`.
    pub async fn call<T, Q>(
        &self,
        name: &str,
        first_node: usize,
        call: &Call<T, Q>,
        headers: &str,
        timeouts: Timeouts,
    ) -> Result<Option<T>, NoAnswer> {
        let request = api_adapter::request(call, headers);
        let Answer { status, body, .. } = self.client.call(first_node, &request, timeouts).await?.answer;
        let answer = api_adapter::answer(call, status, &body).inspect_err(|refusal| {
            let cause = refusal.text("detail").filter(|_| status < 300);
            self.record().add_refusal(name, status, cause.unwrap_or(&refusal.error));
        });
        Ok(answer.ok())
    }
}
