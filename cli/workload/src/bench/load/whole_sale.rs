//! A sale as its buyers send it: signed-in people join a waiting room and poll it, and the first of them reserve and
//! pay.
//!
//! The steps run one after the other, so that each has a cost of its own. Every request has another person's token, and
//! each person stays with one connection.

use std::time::Duration;

use api_types::client::{Call, calls};
use api_types::queue::{JoinAnswer, JoinQuery, QueueStatusAnswer};
use api_types::reserve::{ReserveAnswer, ReserveRequest};
use http_client::{Connection, bearer};
use serde::de::DeserializeOwned;

use super::fixed_requests::{FixedRequest, Mode, Servers};
use super::run_state::{GRID, SEATS_PER_SECTION, SECTIONS, section_name};
use super::{Row, setup};
use crate::bench::harness::{Error, Wait, people, send};
use crate::client::requests;

const SEATS_PER_ORDER: u32 = 2;
/// The buyers who get all seats of the event.
const BUYERS_MAX: u32 = SECTIONS * SEATS_PER_SECTION / SEATS_PER_ORDER;
/// The highest rate, because the waiting room is not what is measured.
const ADMIT_PER_MINUTE: u32 = 10_000_000;
/// How long the draw, admission and the last captures may take, beyond the lobby.
const WAIT_TIMEOUT: Duration = Duration::from_secs(60);
const WAIT_PAUSE: Duration = Duration::from_millis(100);

#[derive(Clone, Debug)]
pub struct SalePlan {
    pub servers: Servers,
    pub people: u32,
    pub clients: usize,
    /// Time for joining before the draw. Later people queue behind the others.
    pub lobby: Duration,
}

impl SalePlan {
    /// The people with the first queue positions, for whom there are seats.
    fn buyers(&self) -> u32 {
        self.people.min(BUYERS_MAX)
    }
}

/// Its steps are called in the order of their declaration.
pub struct WholeSale {
    plan: SalePlan,
    event_id: String,
    people: Vec<Person>,
    /// Indexes into `people`, in the order of the queue.
    buyers: Vec<usize>,
    /// The order of each buyer.
    orders: Vec<String>,
}

struct Person {
    /// The `Authorization` header line.
    session: String,
    queue_token: String,
}

impl WholeSale {
    /// Signs the people in, and creates the event.
    pub async fn prepare(plan: SalePlan) -> Result<Self, Error> {
        let targets = &plan.servers.targets;
        let sessions = people::signed_in(targets, plan.people as usize).await?;
        let event_id = setup::waiting_room(targets, "A whole sale", plan.lobby, ADMIT_PER_MINUTE).await?;
        let person = |session| Person {
            session,
            queue_token: String::new(),
        };
        let sale = Self {
            plan,
            event_id,
            people: sessions.into_iter().map(person).collect(),
            buyers: Vec::new(),
            orders: Vec::new(),
        };
        let call = calls::queue_document(&sale.event_id);
        sale.wait_for(&call, "the waiting room", |_| true).await?;
        Ok(sale)
    }

    pub async fn join(&mut self) -> Result<Row, Error> {
        let event_id = self.event_id.clone();
        let call = calls::queue_join().query(&JoinQuery { event_id, code: None });
        let request = |person: &Person| FixedRequest::of(&call, &*person.session);
        let requests = self.people.iter().map(request).enumerate().collect();
        let (row, answers) = self.measure::<JoinAnswer>("join", requests).await?;
        for (person, joined) in self.people.iter_mut().zip(answers) {
            person.queue_token = joined.queue_token;
        }
        Ok(row)
    }

    /// Waits until every node has admitted all buyers.
    pub async fn await_admission(&self) -> Result<(), Error> {
        let (call, buyers) = (calls::queue_document(&self.event_id), self.plan.buyers());
        let what = "the admission";
        self.wait_for(&call, what, |room| room.admitted >= buyers.into()).await
    }

    pub async fn poll(&mut self) -> Result<Row, Error> {
        let call = calls::queue_status();
        let request = |person: &Person| FixedRequest::of(&call, bearer(&person.queue_token));
        let requests = self.people.iter().map(request).enumerate().collect();
        let (row, answers) = self.measure::<QueueStatusAnswer>("poll", requests).await?;
        self.buyers = (0..answers.len()).collect();
        let position = |person: &usize| answers[*person].queue_position.unwrap_or(u64::MAX);
        self.buyers.sort_by_key(position);
        self.buyers.truncate(self.plan.buyers() as usize);
        Ok(row)
    }

    /// Each buyer names two seats that no other buyer asks for.
    pub async fn reserve(&mut self) -> Result<Row, Error> {
        let request = |(number, &index): (u32, &usize)| {
            let person = &self.people[index];
            let call = calls::reserve(&ReserveRequest {
                queue_token: Some(person.queue_token.clone()),
                ..requests::seats(&self.event_id, seat_ids(number))
            });
            let headers = format!("{}Idempotency-Key: order-{number}\r\n", person.session);
            let request = FixedRequest {
                status: 201,
                ..FixedRequest::of(&call, headers)
            };
            (index, request)
        };
        let requests = (0..).zip(&self.buyers).map(request).collect();
        let (row, answers) = self.measure::<ReserveAnswer>("reserve", requests).await?;
        self.orders = answers.into_iter().map(|it| it.order_id).collect();
        let granted_per_s = row.requests_per_s;
        Ok(Row { granted_per_s, ..row })
    }

    /// Ends when every node shows the seats of all buyers as sold.
    pub async fn pay(&mut self) -> Result<Row, Error> {
        let payment = requests::payment("pm_ok");
        let request = |(&index, order): (&usize, &String)| {
            let (call, person) = (calls::order_pay(order, &payment), &self.people[index]);
            (index, FixedRequest::of(&call, &*person.session))
        };
        let requests = self.buyers.iter().zip(&self.orders).map(request).collect();
        let (row, _) = self.measure::<serde::de::IgnoredAny>("pay", requests).await?;
        let (call, sold) = (calls::event_show(&self.event_id), self.plan.buyers() * SEATS_PER_ORDER);
        self.wait_for(&call, "the sold seats", |it| it.counts.sold == u64::from(sold))
            .await?;
        Ok(row)
    }

    /// Sends requests, each with the index of its person. Returns the answers in their order.
    async fn measure<T: DeserializeOwned>(
        &self,
        what: &'static str,
        requests: Vec<(usize, FixedRequest)>,
    ) -> Result<(Row, Vec<T>), Error> {
        let mut by_client = vec![Vec::new(); self.plan.clients];
        let mut places = Vec::with_capacity(requests.len());
        for (person, request) in requests {
            let client = person % by_client.len();
            places.push((client, by_client[client].len()));
            by_client[client].push(request);
        }
        let (servers, mode) = (&self.plan.servers, Mode::OnceKeepingAnswers);
        let (row, answers) = servers.measure(what, by_client, mode).await?;
        let read = |(client, number): (usize, usize)| {
            let answer = serde_json::from_slice(&answers[client][number]);
            answer.map_err(|error| Error::Failed(format!("the answer to {what} cannot be read: {error}")))
        };
        Ok((row, places.into_iter().map(read).collect::<Result<_, _>>()?))
    }

    /// Repeats a call at each node until its answer is the wanted one.
    async fn wait_for<T, Q>(
        &self,
        call: &Call<T, Q>,
        what: &'static str,
        is_wanted: impl Fn(&T) -> bool,
    ) -> Result<(), Error> {
        let wait = Wait::new(self.plan.lobby + WAIT_TIMEOUT, WAIT_PAUSE);
        for target in &self.plan.servers.targets {
            let mut connection = Connection::new(*target);
            loop {
                match send(&mut connection, call, "", what).await {
                    Ok(answer) if is_wanted(&answer) => break,
                    Ok(_) => wait.pause(what).await?,
                    Err(error) => wait.pause_or(error).await?,
                }
            }
        }
        Ok(())
    }
}

/// The seats of the buyer with this number. Buyers who follow each other choose different sections.
fn seat_ids(buyer: u32) -> Vec<String> {
    let first = buyer / SECTIONS * SEATS_PER_ORDER;
    GRID.seat_ids(&section_name(buyer % SECTIONS), first, SEATS_PER_ORDER)
}
