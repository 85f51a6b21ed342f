//! The steps of a visitor's turn, from the seats to the tickets.

use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::queue::QueueState;
use http_client::bearer;

use super::browser::without_source;
use super::forms;
use super::room::{Kind, PAUSE, TIMEOUT};
use super::visitor::Visitor;
use crate::bench::harness::{Error, Wait};
use crate::random::Rng;

/// A pause appears in the waiting room's document within this time.
const PAUSE_KNOWN: Duration = Duration::from_secs(2);
/// Released seats are available again within this time, unless the event has a longer window.
const RELEASE_WINDOW: Duration = Duration::from_secs(22);
const PAYMENTS_MAX: u32 = 2;
const ID_LENGTH: usize = 36;

impl Visitor<'_> {
    /// Polls until the visitor is admitted and can claim seats, and opens the seats page.
    pub(super) async fn begin_turn(&mut self) -> Result<(), Error> {
        let (room, mut wait) = (self.room, Wait::new(TIMEOUT, PAUSE));
        while !room.is_over() {
            if room.await_resumption().await {
                wait = Wait::new(TIMEOUT, PAUSE);
            }
            // Seats return to it when a buyer finds fewer than they have claimed.
            match (self.queue_state().await?, room.seats - room.claimed.get()) {
                (QueueState::Admitted, unclaimed @ 1..) => {
                    self.claim(unclaimed.min(self.intent.tickets));
                    self.open_seats().await?;
                    self.has_left |= self.intent.tickets == 0;
                    return Ok(());
                }
                (QueueState::Admitted | QueueState::Waiting, _) => wait.pause("a turn").await?,
                (QueueState::SoldOut, _) => room.is_sold_out.set(true),
                (QueueState::Closed, _) => break,
                (state, _) => return Err(Error::Failed(format!("a turn was missed: {state:?}"))),
            }
        }
        self.has_left = true;
        Ok(())
    }

    async fn queue_state(&self) -> Result<QueueState, Error> {
        if self.room.kind == Kind::WithoutQueue {
            return Ok(QueueState::Admitted);
        }
        let (call, token) = (calls::queue_status(), bearer(self.queue_cookie()?.1));
        let status = self.room.proxy.call(self.number, &call, &token).await?;
        Ok(status.state())
    }

    /// In a phase, the visitor takes the nights in an order of their own.
    async fn open_seats(&mut self) -> Result<(), Error> {
        if self.room.kind != Kind::Phase {
            return self.await_page(&self.room.path("/seats"), "").await;
        }
        self.browser.open(&self.room.path("/queue")).await?;
        self.nights = if self.browser.path.ends_with("/seats") {
            vec![self.browser.path.clone()]
        } else {
            forms::nights(&self.browser.page)
        };
        let first = self.number as usize % self.nights.len().max(1);
        self.nights.rotate_left(first);
        self.open_next_night().await.map(drop)
    }

    async fn open_next_night(&mut self) -> Result<bool, Error> {
        let Some(night) = self.nights.pop() else {
            return Ok(false);
        };
        self.await_page(&without_source(&night), "").await?;
        Ok(true)
    }

    /// Lets the shop find adjacent seats, or else fewer. If it finds none, the visitor tries tickets without seats, and
    /// other nights.
    pub(super) async fn reserve(&mut self) -> Result<(), Error> {
        let (wait, mut rng) = (Wait::new(TIMEOUT, PAUSE), Rng::from_seed(self.number.into()));
        let (mut count, mut wants_seats) = (self.seats, true);
        while !self.has_left {
            let path = forms::reserve_path(&self.browser.page);
            let choice = self.choice(count, wants_seats, &mut rng);
            let Some((path, (action, field, chosen))) = path.zip(choice) else {
                if self.room.await_resumption().await {
                    self.open_seats().await?;
                } else if wants_seats {
                    wants_seats = false;
                } else if self.open_next_night().await? {
                    wants_seats = true;
                } else {
                    break;
                }
                count = self.seats;
                continue;
            };
            let (key, notice) = (self.browser.field("key")?, self.browser.field("notice")?);
            let form = [
                ("action", action),
                (&field, &chosen.to_string()),
                ("key", &key),
                ("notice", &notice),
            ];
            self.browser.post(&without_source(&path), &form).await?;
            if let Some(order) = order_path(&self.browser.path) {
                self.claim(chosen);
                self.order = Some(order);
                self.room.holders.update(|count| count + 1);
                self.room.misses.set(0);
                return Ok(());
            } else if self.browser.status == 409 {
                count = chosen - 1;
            } else if self.browser.path.ends_with("/queue") {
                // A core node has answered the poll, and the front's view does not have the admission yet.
                wait.pause("the front to accept a turn").await?;
                self.room.await_resumption().await;
                self.open_seats().await?;
            } else {
                tokio::time::sleep(PAUSE_KNOWN).await;
                if self.room.await_resumption().await {
                    self.open_seats().await?;
                } else if self.room.is_over() {
                    break;
                } else {
                    return Err(self.browser.lacks("a reservation"));
                }
            }
        }
        self.claim(0);
        self.room.note_miss();
        self.has_left = true;
        Ok(())
    }

    /// The form's action, and the field with the number of tickets.
    fn choice(&self, count: u32, wants_seats: bool, rng: &mut Rng) -> Option<(&'static str, String, u32)> {
        let page = &self.browser.page;
        if wants_seats {
            // The page lacks this form while no seat is available.
            let can_find = count > 0 && page.contains("class=\"find\"");
            return can_find.then(|| ("find", "count".to_owned(), count));
        }
        let (field, count) = forms::quantity(page, count, rng)?;
        let is_festival = page.contains("name=\"action\" value=\"order\"");
        Some((if is_festival { "order" } else { "take" }, field, count))
    }

    /// Keeps only the form, because thousands of visitors can be at this step.
    pub(super) async fn open_checkout(&mut self) -> Result<(), Error> {
        self.browser.open(&self.order()?).await?;
        self.browser.field("amount")?;
        self.checkout = forms::checkout(&self.browser.page, &self.intent.name);
        self.browser.page = String::new();
        Ok(())
    }

    pub(super) async fn pay(&mut self) -> Result<(), Error> {
        let (card, order) = (format!("pm_card_{}", self.intent.card), self.order()?);
        let mut form = vec![("action", "pay"), ("method", &card), ("buyer_name", &self.intent.name)];
        form.extend(self.checkout.iter().map(|(a, b)| (a.as_str(), b.as_str())));
        let mail = self.room.mail;
        mail.mailboxes().awaiting_tickets.insert(self.email.clone());
        self.browser.post(&order, &form).await?;
        self.browser.redirect().map(drop)
    }

    /// After a declined payment, the visitor tries once more, and then releases the seats.
    pub(super) async fn await_tickets(&mut self) -> Result<(), Error> {
        let (order, wait, mut payments) = (self.order()?, Wait::new(TIMEOUT, PAUSE), 1);
        loop {
            self.browser.open(&order).await?;
            let page = &self.browser.page;
            if page.contains("id=\"main\" class=\"tickets\"") {
                break;
            } else if page.contains("class=\"plain asking\"") {
                wait.pause("a payment").await?;
            } else if !page.contains("id=\"pay\"") {
                return Err(self.browser.lacks("tickets"));
            } else if payments < PAYMENTS_MAX {
                payments += 1;
                self.open_checkout().await?;
                tokio::time::sleep(self.intent.paying).await;
                self.pay().await?;
            } else {
                self.browser.post(&order, &[("action", "release")]).await?;
                tokio::time::sleep(RELEASE_WINDOW).await;
                return Err(Error::Failed("a payment was declined twice".to_owned()));
            }
        }
        self.room.paid.update(|paid| paid + self.seats);
        self.room.buyers.update(|buyers| buyers + 1);
        self.room.last_paid.set(Some(Instant::now()));
        (self.has_paid, self.seats) = (true, 0);
        for path in [&order, "/my"] {
            self.browser.open(&format!("{path}?kept=true")).await?;
        }
        Ok(())
    }

    /// Ends the visitor's share in the state of the sale.
    pub fn leave(&mut self) {
        self.claim(0);
        if self.order.take().is_some() {
            self.room.holders.update(|count| count - 1);
            self.room.misses.set(0);
        }
        if !self.has_paid {
            let mut mailboxes = self.room.mail.mailboxes();
            mailboxes.awaiting_tickets.remove(&self.email);
        }
    }

    fn order(&self) -> Result<String, Error> {
        let order = self.order.clone();
        order.ok_or_else(|| Error::missing("an order"))
    }

    fn claim(&mut self, seats: u32) {
        self.room.claimed.update(|all| all - self.seats + seats);
        self.seats = seats;
    }
}

/// The checkout of the order in the address to which a reservation leads: the found seats, the extras, or the checkout
/// itself.
fn order_path(address: &str) -> Option<String> {
    let of_extras = address.split_once("?order=").map(|it| it.1);
    let id = address.strip_prefix("/o/").or(of_extras)?;
    Some(format!("/o/{}", id.get(..ID_LENGTH)?))
}
