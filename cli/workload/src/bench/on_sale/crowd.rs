//! The crowd of a sale. Each person takes their steps independently of the others, and only those who are active have a
//! browser.
//!
//! People read their position once after the draw. From then on, one reader of the public queue document stands for all
//! who are distant from their turn.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::future::ready;
use std::ops::Range;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::queue::UnverifiedJoin;
use futures::{StreamExt, TryStreamExt, stream};
use http_client::Reply;
use tokio::sync::{Semaphore, SemaphorePermit, oneshot};
use tokio::time::sleep;

use super::room::{Kind, PAUSE, Room, TIMEOUT};
use super::visitor::{Step, Visitor, Waiting};
use crate::bench::harness::{Error, Wait};
use crate::client::api_adapter;
use crate::client::challenge;
use crate::progress::Progress;
use crate::random::Rng;

const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);

#[derive(Clone, Copy, Default)]
pub struct Manner<'a> {
    /// People who arrive, verify their address or choose seats at the same time.
    pub clients: usize,
    /// People who have left when their turn comes.
    pub left_percent: u8,
    /// Addresses whose code is never read.
    pub false_percent: u8,
    pub progress: Option<&'a Progress>,
}

pub struct Crowd<'a> {
    room: &'a Room<'a>,
    manner: Manner<'a>,
    reported: Cell<Instant>,
    /// The people who stay until their turn. After [`Self::read_positions`], they are in the order of the queue.
    pub waiting: RefCell<Vec<Waiting>>,
    /// The renewal tokens of people who are still signed in from an earlier sale, by their number.
    pub sessions: RefCell<HashMap<u32, Box<str>>>,
    /// The numbers of the people who have paid.
    pub buyers: RefCell<Vec<u32>>,
    /// The files that an arrival leaves in a browser's cache.
    cached: RefCell<BTreeSet<String>>,
    /// The number of turns that have begun, with the times of the first and the last.
    turns: Cell<Option<(u32, Instant, Instant)>>,
    /// Positions below these have been asked to verify their address, and have been admitted.
    called: Cell<u64>,
    admitted: Cell<u64>,
    /// By position: the people who have verified their address, and wait for their admission.
    verified: RefCell<BTreeMap<u64, oneshot::Sender<()>>>,
    verifying: Semaphore,
    choosing: Semaphore,
}

impl<'a> Crowd<'a> {
    pub fn new(room: &'a Room<'a>, manner: Manner<'a>) -> Self {
        Self {
            room,
            manner,
            reported: Cell::new(Instant::now()),
            waiting: RefCell::default(),
            sessions: RefCell::default(),
            buyers: RefCell::default(),
            cached: RefCell::default(),
            turns: Cell::new(None),
            called: Cell::new(0),
            admitted: Cell::new(0),
            verified: RefCell::default(),
            verifying: Semaphore::new(manner.clients),
            choosing: Semaphore::new(manner.clients),
        }
    }

    /// The people with these numbers go through the pages into the waiting room.
    pub async fn arrive(&self, numbers: impl Iterator<Item = u32>) -> Result<(), Error> {
        let joined = self.join(numbers, async |number| {
            let mut visitor = Visitor::new(self.room, number);
            let mut steps = Step::arrival(self.room.verify_at_turn);
            let session = self.sessions.borrow_mut().remove(&number);
            if let Some(session) = session.filter(|_| !self.room.verify_at_turn) {
                visitor.keep_session(&session);
                steps.retain(|step| *step != Step::SignIn);
            }
            visitor.take(&steps).await?;
            let waiting = visitor.waiting();
            self.cached.replace(visitor.browser.cache);
            waiting
        });
        joined.await
    }

    /// The people with these numbers join through the API, with their address and a challenge.
    pub async fn join_by_api(&self, numbers: Range<u32>) -> Result<(), Error> {
        let proxy = &self.room.proxy;
        let joined = self.join(numbers, async |number| {
            let call = calls::queue_join_unverified(&UnverifiedJoin {
                event_id: self.room.id.clone(),
                email: self.room.habits.email(number),
            });
            let solve = |reply: &Reply<'_>| challenge::solve(reply.body);
            let solution = proxy.send(number, &api_adapter::request(&call, ""), solve).await?;
            Ok(Waiting {
                number,
                position: 0,
                tokens: proxy.call(number, &call, &solution).await?.queue_token.into(),
            })
        });
        joined.await
    }

    pub async fn read_positions(&self) -> Result<(), Error> {
        let (mut waiting, call) = (self.waiting.take(), calls::queue_status());
        let each = stream::iter(&mut waiting).map(Ok::<_, Error>);
        let read = each.try_for_each_concurrent(self.manner.clients, async |person| {
            let (proxy, bearer) = (&self.room.proxy, person.bearer());
            let status = proxy.call(person.number, &call, &bearer).await?;
            let position = status
                .queue_position
                .and_then(|it| u32::try_from(it).ok()?.checked_sub(1));
            person.position = position.ok_or_else(|| Error::missing("a position"))?;
            Ok(())
        });
        read.await?;
        waiting.sort_unstable_by_key(|person| person.position);
        self.waiting.replace(waiting);
        Ok(())
    }

    /// Lets people buy until the seats are sold or the queue is empty. Returns those whose turn has not come.
    pub async fn take_turns(&self, queue: Vec<Waiting>) -> Result<Vec<Waiting>, Error> {
        let room = self.room;
        let (cursor, clients) = if room.verify_at_turn {
            (&self.called, &self.verifying)
        } else {
            (&self.admitted, &self.choosing)
        };
        let mut queue = queue.into_iter();
        // If the shop falls behind, people stay in the list until a client is free.
        let reached = stream::iter(&mut queue).then(async |waiting| {
            while cursor.get() <= waiting.position.into() && !room.is_over() {
                sleep(PAUSE).await;
            }
            (waiting, acquire(clients).await)
        });
        let reached = reached.take_while(|_| ready(!room.is_over())).map(Ok);
        let turns = reached.try_for_each_concurrent(None, async |(waiting, client)| {
            let mut visitor = Visitor::resume(room, &waiting);
            visitor.browser.cache.clone_from(&self.cached.borrow());
            visitor.has_false_address = self.has_false_address(waiting.number);
            let position = waiting.position.into();
            let turn = self.take_turn(&mut visitor, position, client).await;
            visitor.leave();
            if visitor.has_paid {
                self.buyers.borrow_mut().push(waiting.number);
            }
            turn.or_else(|error| room.habits.handle(error))
        });
        tokio::select! {
            biased;
            followed = self.follow_queue() => followed?,
            taken = turns => taken?,
        }
        // The last buyers can be faster than the state of the waiting room.
        let has_none_left = room.refresh().await?.is_some_and(|it| it.available == 0);
        room.is_sold_out.update(|it| it || has_none_left);
        Ok(queue.collect())
    }

    async fn take_turn<'s>(
        &'s self,
        visitor: &mut Visitor<'a>,
        position: u64,
        mut client: SemaphorePermit<'s>,
    ) -> Result<(), Error> {
        if self.room.verify_at_turn {
            visitor.take(&[Step::Verification]).await?;
            visitor.browser.page = String::new();
            drop(client);
            if !visitor.has_left && self.admitted.get() <= position {
                let (waiter, admission) = oneshot::channel();
                self.verified.borrow_mut().insert(position, waiter);
                // It ends when the sender is dropped.
                let _ = admission.await;
            }
            client = acquire(&self.choosing).await;
        }
        if visitor.has_left || self.room.is_over() {
            return Ok(());
        }
        let now = Instant::now();
        let (count, first, _) = self.turns.get().unwrap_or((0, now, now));
        self.turns.set(Some((count + 1, first, now)));
        self.report(self.room.paid.get(), "seats are sold");
        let behind = self.admitted.get().saturating_sub(position + 1);
        visitor.intent = self.room.habits.begin_turn(visitor.number, behind);

        let (reserving, paying) = Step::PURCHASE.split_at(4);
        if !visitor.intent.choosing.is_zero() {
            drop(client);
            sleep(visitor.intent.choosing).await;
            client = acquire(&self.choosing).await;
        }
        visitor.take(reserving).await?;
        if !visitor.intent.paying.is_zero() && !visitor.has_left {
            drop(client);
            sleep(visitor.intent.paying).await;
        }
        visitor.take(paying).await
    }

    /// Reads the state of the sale for all who wait. It ends only with an error.
    async fn follow_queue(&self) -> Result<(), Error> {
        let mut wait = Wait::new(TIMEOUT, PAUSE);
        loop {
            let before = self.admitted.get();
            let mut can_stand = true;
            if let Some(document) = self.room.refresh().await? {
                self.called.set(document.called);
                self.admitted.set(document.admitted);
                let last = document.winners.map_or(u64::MAX, u64::from);
                can_stand = self.room.is_paused.get()
                    || document.admit_per_minute == 0
                    || document.available == 0
                    || document.admitted >= last.min(document.joined);
            }
            if self.room.kind == Kind::WithoutQueue || self.room.is_over() {
                self.admitted.set(u64::MAX);
            }
            let admitted = self.admitted.get();
            self.verified.replace_with(|all| all.split_off(&admitted));
            if can_stand || admitted != before {
                wait = Wait::new(TIMEOUT, PAUSE);
            }
            wait.pause("the queue to move").await?;
        }
    }

    /// Turns that began per minute; `None` below two turns.
    pub fn admitted_per_minute(&self) -> Option<f64> {
        let (count, first, last) = self.turns.get().filter(|turns| turns.0 > 1)?;
        Some(f64::from(count - 1) * 60.0 / (last - first).as_secs_f64())
    }

    async fn join(
        &self,
        numbers: impl Iterator<Item = u32>,
        join: impl AsyncFn(u32) -> Result<Waiting, Error>,
    ) -> Result<(), Error> {
        let each = stream::iter(numbers).map(Ok);
        let joined = each.try_for_each_concurrent(self.manner.clients, async |number| {
            let waiting = match join(number).await {
                Ok(waiting) => waiting,
                Err(error) => return self.room.habits.handle(error),
            };
            if !Rng::from_seed(number.into()).percent(self.manner.left_percent) {
                self.waiting.borrow_mut().push(waiting);
            }
            self.report(number, "people have joined");
            Ok(())
        });
        joined.await
    }

    /// Independent of whether the person leaves.
    fn has_false_address(&self, number: u32) -> bool {
        Rng::from_seed(!u64::from(number)).percent(self.manner.false_percent)
    }

    fn report(&self, count: u32, what: &str) {
        if let Some(progress) = self.manner.progress
            && self.reported.get().elapsed() > PROGRESS_INTERVAL
        {
            self.reported.set(Instant::now());
            progress.print(&format!("{count} {what}"));
        }
    }
}

async fn acquire(clients: &Semaphore) -> SemaphorePermit<'_> {
    clients.acquire().await.expect("it is never closed")
}
