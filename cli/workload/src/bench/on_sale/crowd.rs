//! The crowd of a sale. Each person takes their steps independently of the others, and only those who are active have a browser.
//!
//! People read their position once after the draw. From then on, one reader of the public queue document stands for all who are distant
//! from their turn.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::future::ready;
use std::ops::Range;
use std::rc::Rc;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::queue::{QueueDocument, UnverifiedJoin};
use futures::channel::mpsc;
use futures::future::try_join;
use futures::{Stream, StreamExt, TryStreamExt, stream};
use http_client::Reply;

use super::Options;
use super::sale::{PAUSE, Sale, TIMEOUT};
use super::visitor::{Step, Visitor, Waiting, email};
use crate::bench::harness::{Error, Wait};
use crate::client::api_adapter;
use crate::client::challenge;
use crate::progress::Progress;
use crate::random::Rng;

const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);

pub struct Crowd<'a> {
    sale: &'a Sale<'a>,
    options: &'a Options,
    progress: &'a Progress,
    reported: Cell<Instant>,
    /// The people who stay until their turn. After [`Self::read_positions`], they are in the order of the queue.
    pub waiting: RefCell<Vec<Waiting>>,
    /// The files that an arrival leaves in a browser's cache.
    cached: RefCell<BTreeSet<String>>,
    /// The number of turns that have begun, with the times of the first and the last.
    turns: Cell<Option<(u32, Instant, Instant)>>,
}

impl<'a> Crowd<'a> {
    pub fn new(sale: &'a Sale<'a>, options: &'a Options, progress: &'a Progress) -> Self {
        Self {
            sale,
            options,
            progress,
            reported: Cell::new(Instant::now()),
            waiting: RefCell::default(),
            cached: RefCell::default(),
            turns: Cell::new(None),
        }
    }

    /// The people with these numbers go through the pages into the waiting room.
    pub async fn arrive(&self, numbers: Range<u32>) -> Result<(), Error> {
        let steps = Step::arrival(self.options.verify_at_turn);
        let joined = self.join(numbers, async |number| {
            let mut visitor = Visitor::new(self.sale, number);
            visitor.take(&steps).await?;
            let waiting = visitor.waiting();
            self.cached.replace(visitor.browser.cache);
            waiting
        });
        joined.await
    }

    /// The people with these numbers join through the API, with their address and a challenge.
    pub async fn join_by_api(&self, numbers: Range<u32>) -> Result<(), Error> {
        let proxy = &self.sale.proxy;
        let joined = self.join(numbers, async |number| {
            let call = calls::queue_join_unverified(&UnverifiedJoin {
                event_id: self.sale.event.id.clone(),
                email: email(self.sale, number),
            });
            let solve = |reply: &Reply<'_>| challenge::solve(reply.body);
            let solution = proxy
                .send(number, &api_adapter::request(&call, ""), solve)
                .await?;
            Ok(Waiting {
                number,
                position: 0,
                tokens: proxy
                    .call(number, &call, &solution)
                    .await?
                    .queue_token
                    .into(),
            })
        });
        joined.await
    }

    pub async fn read_positions(&self) -> Result<(), Error> {
        let (mut waiting, call) = (self.waiting.take(), calls::queue_status());
        let each = stream::iter(&mut waiting).map(Ok::<_, Error>);
        let read = each.try_for_each_concurrent(self.clients(), async |person| {
            let status = self
                .sale
                .proxy
                .call(person.number, &call, &person.bearer())
                .await?;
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

    /// Admits people until the seats are sold or the queue is empty.
    pub async fn take_turns(&self, queue: Vec<Waiting>) -> Result<(), Error> {
        self.sale.start_admission().await?;
        let queue = stream::iter(queue).map(|waiting| {
            let mut visitor = Visitor::resume(self.sale, &waiting);
            visitor.browser.cache.clone_from(&self.cached.borrow());
            visitor.has_false_address = self.has_false_address(waiting.number);
            visitor
        });
        if !self.options.verify_at_turn {
            return self.buy(queue).await;
        }
        let (sender, verified) = mpsc::unbounded();
        let called = self.in_turn(queue, |room| room.called);
        let verifications = called.map_ok(async |mut visitor| {
            visitor.take(&[Step::Verification]).await?;
            visitor.browser.page = String::new();
            Ok(visitor)
        });
        // They stay in the order of the queue, because the first one keeps the others waiting until it is admitted.
        let verifications =
            verifications
                .try_buffered(self.clients())
                .try_for_each(move |visitor| {
                    // This fails if the sale is over.
                    let _ = sender.unbounded_send(visitor);
                    ready(Ok(()))
                });
        let verified = verified.filter(|visitor| ready(!visitor.has_left));
        try_join(verifications, self.buy(verified)).await.map(drop)
    }

    /// Turns that began per minute; `None` below two turns.
    pub fn admitted_per_minute(&self) -> Option<f64> {
        let (count, first, last) = self.turns.get().filter(|turns| turns.0 > 1)?;
        Some(f64::from(count - 1) * 60.0 / (last - first).as_secs_f64())
    }

    async fn join(
        &self,
        numbers: Range<u32>,
        join: impl AsyncFn(u32) -> Result<Waiting, Error>,
    ) -> Result<(), Error> {
        let each = stream::iter(numbers).map(Ok);
        let joined = each.try_for_each_concurrent(self.clients(), async |number| {
            let waiting = join(number).await?;
            if !Rng::from_seed(number.into()).percent(self.options.left_percent) {
                self.waiting.borrow_mut().push(waiting);
            }
            self.report(number, "people have joined");
            Ok(())
        });
        joined.await
    }

    async fn buy(&self, visitors: impl Stream<Item = Visitor<'a>>) -> Result<(), Error> {
        let admitted = self.in_turn(visitors, |room| room.admitted);
        let bought = admitted.try_for_each_concurrent(self.clients(), async |mut visitor| {
            let now = Instant::now();
            let (count, first, _) = self.turns.get().unwrap_or((0, now, now));
            self.turns.set(Some((count + 1, first, now)));
            self.report(self.sale.paid.get(), "seats are sold");
            visitor.take(&Step::PURCHASE).await
        });
        bought.await
    }

    /// Yields each visitor once `cursor` has passed their position, until the sale is over.
    fn in_turn(
        &self,
        visitors: impl Stream<Item = Visitor<'a>>,
        cursor: fn(&QueueDocument) -> u64,
    ) -> impl Stream<Item = Result<Visitor<'a>, Error>> {
        let (sale, known) = (self.sale, Rc::new(Cell::new(0)));
        visitors.map(Ok).try_take_while(move |visitor| {
            let (position, known) = (u64::from(visitor.position), known.clone());
            async move {
                let wait = Wait::new(TIMEOUT, PAUSE);
                while known.get() <= position && !sale.is_over() {
                    wait.pause("the queue to move").await?;
                    let room = sale.room(0).await?;
                    known.set(cursor(&room));
                    sale.is_sold_out.update(|it| it || room.state == "sold_out");
                }
                Ok(!sale.is_over())
            }
        })
    }

    /// Independent of whether the person leaves.
    fn has_false_address(&self, number: u32) -> bool {
        Rng::from_seed(!u64::from(number)).percent(self.options.false_percent)
    }

    fn clients(&self) -> usize {
        self.options.clients.into()
    }

    fn report(&self, count: u32, what: &str) {
        if self.reported.get().elapsed() > PROGRESS_INTERVAL {
            self.reported.set(Instant::now());
            self.progress.print(&format!("{count} {what}"));
        }
    }
}
