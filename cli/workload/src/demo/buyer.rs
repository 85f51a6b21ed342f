//! A simulated buyer: obtains a token, joins the waiting room, waits for admission and reserves seats. The
//! rest of the order is in [`super::payment`].
//!
//! Each visit of a waiting room uses another identity, because of the limit per buyer (P7). The same people return in
//! each phase of a tour, and order for up to three nights without regard to the limit.

use std::sync::Arc;
use std::time::Duration;

use api_types::auth::TokenRequest;
use api_types::client::{Call, Refusal, calls};
use api_types::events::SectionSeats;
use api_types::orders::SeatView;
use api_types::queue::{JoinAnswer, JoinQuery, QueueDocument, QueueState};
use api_types::reserve::ReserveAnswer;
use http_client::bearer;
use ops::verify::online::client_record::OrderSeats;
use ops::verify::online::{ClientOrder, OrderOutcome, Promise};

use super::client_record::Entry;
use super::festival;
use super::sale::{Pages, READ_TIMEOUTS, Sale};
use super::seat_choice::{SeatRequest, choose_seats};
use crate::client::{NoAnswer, TimedAnswer, Timeouts, api_adapter, now_ms};
use crate::random::Rng;

pub(super) const WRITE_TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(8),
    total: Duration::from_secs(30),
};
const RESERVE_ATTEMPTS_MAX: usize = 6;

/// Buyers who send their orders for several nights at the same moment.
const AT_ONCE_PERCENT: u8 = 20;
/// Buyers whose single code another buyer has too.
const RESOLD_CODE_PERCENT: u8 = 3;

/// One visit of a buyer.
#[derive(Clone)]
pub(super) struct Session<'a> {
    pub(super) sale: &'a Sale,
    pub(super) rng: Rng,
    /// Index of the node that gets the first attempt of every request.
    pub(super) first_node: usize,
    subject: String,
    /// Indexes in [`Sale::rooms`] and [`Sale::nights`].
    room: usize,
    night: usize,
    code: Option<String>,
    /// The `Authorization` header line.
    pub(super) headers: String,
    queue_token: String,
    /// `None` until the draw.
    queue_position: Option<u64>,
}

/// Visits the sale repeatedly until it is over.
pub async fn run(sale: Arc<Sale>, number: usize, seed: u64) {
    for room in 0..sale.rooms.len() {
        sale.wait_until(|pages| pages.room >= room).await;
        visit_room(&sale, number, room, seed ^ (room as u64) << 60).await;
        if let Some(tour) = &sale.tour {
            tour.count_finished(room);
        }
    }
}

async fn visit_room(sale: &Sale, number: usize, room: usize, seed: u64) {
    for visit in 0.. {
        if sale.has_left(room) {
            return;
        }
        let mut rng = Rng::from_seed(seed ^ (number as u64) << 32 ^ visit);
        let code = match &sale.tour {
            Some(tour) => tour.code_for(room, visit, rng.percent(RESOLD_CODE_PERCENT)),
            None => Some(None),
        };
        let Some(code) = code else { return };
        if visit > 0 {
            sale.wait_until(|pages| pages.counts.available > 0).await;
            pause(&mut rng, 10, 100).await;
        }
        let mut session = Session {
            sale,
            rng,
            first_node: number % sale.client.node_count(),
            subject: format!("buyer-{number}-{visit}"),
            room,
            night: 0,
            code,
            headers: String::new(),
            queue_token: String::new(),
            queue_position: None,
        };
        if session.join().await.is_none() {
            pause(&mut session.rng, 200, 600).await;
        } else if session.await_admission().await.is_some() {
            session.buy_nights().await;
        }
    }
}

impl Session<'_> {
    /// Orders for some of the nights that have seats.
    async fn buy_nights(&mut self) {
        let maps = self.sale.pages().seat_maps.clone();
        let (first, wanted) = (self.rng.index(maps.len()), 1 + self.rng.index(maps.len()));
        let mut nights: Vec<usize> = (0..maps.len()).collect();
        nights.rotate_left(first);
        let has_seats = |it: &SectionSeats| it.available > 0 || it.states.contains('A');
        nights.sort_by_key(|night| !maps[*night].sections.iter().any(has_seats));
        let is_at_once = self.rng.percent(AT_ONCE_PERCENT);
        let orders = nights.into_iter().take(wanted).map(|night| {
            let rng = Rng::from_seed(self.rng.next_u64());
            let mut session = Self {
                rng,
                night,
                ..self.clone()
            };
            async move {
                if let Some(entry) = session.reserve().await {
                    session.complete_order(entry).await;
                }
            }
        });
        let orders: Vec<_> = orders.collect();
        if is_at_once {
            futures::future::join_all(orders).await;
        } else {
            for order in orders {
                order.await;
            }
        }
    }

    /// Obtains a token and joins the waiting room.
    async fn join(&mut self) -> Option<()> {
        let call = calls::dev_token(&TokenRequest {
            subject: self.subject.clone(),
            role: "buyer".to_owned(),
        });
        let token = self.call("token", &call, "", WRITE_TIMEOUTS).await?;
        self.headers = bearer(&token.token);
        let joined = self.request_join().await?;
        self.sale.record().add_join(self.code.as_deref());
        if let Some(position) = joined.queue_position {
            self.sale.record().add_queue_position(self.room, position);
        }
        (self.queue_token, self.queue_position) = (joined.queue_token, joined.queue_position);
        // A few buyers join twice, which must not give them a second position.
        if self.rng.percent(2) {
            let again = self.request_join().await;
            if let (Some(again), Some(before)) = (again.and_then(|joined| joined.queue_position), self.queue_position)
                && again != before
            {
                let subject = &self.subject;
                let what = format!("{subject} joined twice: queue positions {before} and {again}");
                self.sale.record().findings.add_violation(Promise::P6, what);
            }
        }
        Some(())
    }

    async fn request_join(&self) -> Option<JoinAnswer> {
        let call = calls::queue_join().query(&JoinQuery {
            event_id: self.sale.rooms[self.room].clone(),
            code: self.code.clone(),
        });
        let (subject, room) = (&self.subject, self.room);
        let headers = format!("{}Idempotency-Key: join-{subject}-{room}\r\n", self.headers);
        self.call("join", &call, &headers, WRITE_TIMEOUTS).await
    }

    /// Waits until the public pages show that the buyer's position is reached, and then asks for the
    /// admission. `None` if the buyer is not admitted.
    async fn await_admission(&mut self) -> Option<()> {
        let headers = bearer(&self.queue_token);
        loop {
            let position = self.queue_position;
            let reached = |pages: &Pages| match (&pages.waiting_room, position) {
                _ if pages.room != self.room => true,
                (None, _) => false,
                (Some(room), None) => !["lobby", "drawing"].contains(&&*room.state),
                (Some(room), Some(position)) => {
                    room.admitted >= position || pages.counts.available == 0 || has_lost(room, position)
                }
            };
            self.sale.wait_until(reached).await;
            if self.sale.has_left(self.room) {
                return None;
            }
            let status = self
                .call("status", &calls::queue_status(), &headers, READ_TIMEOUTS)
                .await?;
            if let Some(now) = status.queue_position {
                match self.queue_position {
                    None => self.sale.record().add_queue_position(self.room, now),
                    Some(before) => self.sale.record().check_queue_position(before, now),
                }
                self.queue_position = Some(now);
            }
            match status.state() {
                QueueState::Admitted => {
                    self.check_has_not_lost();
                    return Some(());
                }
                // The position was just drawn. The public pages show when it is reached.
                QueueState::Waiting if position.is_none() && self.queue_position.is_some() => {}
                // The public pages came from a node that is ahead of the one that answered this request.
                QueueState::Waiting => pause(&mut self.rng, 50, 250).await,
                _ => {
                    self.sale.record().add_refusal("status", 200, &status.status);
                    pause(&mut self.rng, 300, 900).await;
                    return None;
                }
            }
        }
    }

    fn check_has_not_lost(&self) {
        let room = self.sale.pages().waiting_room.clone();
        if let Some((room, position)) = room.zip(self.queue_position)
            && has_lost(&room, position)
        {
            let what = format!("position {position} has lost the ballot, and was admitted");
            self.sale.record().findings.add_violation(Promise::P7, what);
        }
    }

    /// Tries to reserve seats. Returns the index of the order in the clients' record.
    async fn reserve(&mut self) -> Option<usize> {
        let mut alternatives = Vec::new();
        for attempt in 0..RESERVE_ATTEMPTS_MAX {
            self.sale.rate_limiter.acquire().await;
            if self.sale.has_left(self.room) {
                return None;
            }
            let seats = choose_alternatives(&mut alternatives, &mut self.rng).or_else(|| {
                if self.sale.festival.is_some() {
                    let event = self.sale.pages().event.clone()?;
                    return festival::choose(&event, &mut self.rng);
                }
                let seat_map = self.sale.pages().seat_maps[self.night].clone();
                choose_seats(&seat_map, &mut self.rng)
            });
            let Some(seats) = seats else {
                pause(&mut self.rng, 200, 500).await;
                continue;
            };
            let audited = self.sale.festival.as_ref().zip(seats.areas());
            if let Some((festival, wanted)) = audited {
                festival.add_request(wanted);
            }
            let answered = match self.request_seats(&seats, attempt).await {
                Ok(answered) => answered,
                Err(no_answer) => {
                    let mut record = self.sale.record();
                    record.reserves_unanswered += u64::from(no_answer == NoAnswer::OutcomeUnknown);
                    record.add_refusal("reserve", 0, "unanswered");
                    continue;
                }
            };
            self.sale.record().add_reserve(answered.latency);
            let answer = &answered.answer;
            if answer.status == 201 {
                return self.record_grant(&answered);
            }
            let mut rejected = Refusal::read(&answer.body);
            self.sale
                .record()
                .add_refusal("reserve", answer.status, &rejected.error);
            if let Some((festival, wanted)) = audited {
                festival.add_refusal(wanted, &rejected.error, &mut self.sale.record().findings);
            }
            if answer.status == 403 {
                return None;
            }
            let offered = rejected.members.remove("available_alternatives");
            alternatives = offered
                .and_then(|seats| serde_json::from_value(seats).ok())
                .unwrap_or_default();
            pause(&mut self.rng, 20, 60 << attempt).await;
        }
        None
    }

    async fn request_seats(&self, seats: &SeatRequest, attempt: usize) -> Result<TimedAnswer, NoAnswer> {
        let call = calls::reserve(&seats.body(&self.sale.nights[self.night], &self.queue_token));
        let headers = format!(
            "{}Idempotency-Key: {}-{}-{}-{attempt}\r\n",
            self.headers, self.subject, self.room, self.night
        );
        let request = api_adapter::request(&call, &headers);
        let client = &self.sale.client;
        client.call(self.first_node, &request, WRITE_TIMEOUTS).await
    }

    fn record_grant(&self, answered: &TimedAnswer) -> Option<usize> {
        let answered_ms = now_ms();
        let reservation: ReserveAnswer = match answered.answer.json() {
            Ok(reservation) => reservation,
            Err(error) => {
                let what = format!("the answer to a granted reservation is malformed: {error}");
                self.sale.record().findings.add_violation(Promise::P3, what);
                return None;
            }
        };
        let mut places = OrderSeats::default();
        for seat in reservation.seats {
            match seat {
                SeatView::Numbered(seat) => places.numbered.push(seat.seat_id),
                SeatView::Standing(standing) => places.standing.push((standing.section, standing.count.into())),
            }
        }
        let held_until = reservation.held_until.parse::<jiff::Timestamp>();
        let entry = Entry {
            claim: ClientOrder {
                order: reservation.order_id,
                event: self.sale.nights[self.night].clone(),
                seats: places,
                amount: reservation.price.amount,
                currency: reservation.price.currency,
                outcome: OrderOutcome::Held,
            },
            person: self.subject.clone(),
            room: self.room,
            headers: self.headers.clone(),
            held_until_ms: held_until.map_or(answered_ms, |until| until.as_millisecond()),
        };
        Some(self.sale.record().add_grant(entry, answered_ms))
    }

    /// Sends a call. Anything but its answer is recorded as a refusal.
    async fn call<T>(&self, name: &str, call: &Call<T>, headers: &str, timeouts: Timeouts) -> Option<T> {
        let answered = self.sale.call(name, self.first_node, call, headers, timeouts).await;
        answered.unwrap_or_else(|_| {
            self.sale.record().add_refusal(name, 0, "unanswered");
            None
        })
    }
}

fn has_lost(room: &QueueDocument, position: u64) -> bool {
    room.winners.is_some_and(|it| position > it.into())
}

/// Half of the buyers choose among the alternatives that the last rejection offered.
fn choose_alternatives(alternatives: &mut Vec<String>, rng: &mut Rng) -> Option<SeatRequest> {
    if alternatives.is_empty() || rng.percent(50) {
        return None;
    }
    let count = (1 + rng.index(4)).min(alternatives.len());
    let seats = alternatives.drain(..count).collect();
    alternatives.clear();
    Some(SeatRequest::Seats { seats, standing: None })
}

/// Sleeps for a random time between two bounds.
pub(super) async fn pause(rng: &mut Rng, min_ms: u64, max_ms: u64) {
    let ms = min_ms + rng.below(max_ms.saturating_sub(min_ms).max(1));
    tokio::time::sleep(Duration::from_millis(ms)).await;
}
