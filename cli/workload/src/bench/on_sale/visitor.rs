//! A person who uses the shop's pages, and the steps from the event page to the tickets.

use api_types::client::calls;
use api_types::queue::QueueState;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http_client::bearer;

use super::browser::{Browser, Form};
use super::sale::{PAUSE, Sale, TIMEOUT};
use crate::bench::harness::{Error, Wait};

const TICKETS_PER_BUYER: u32 = 2;
const RENEWAL_COOKIE: &str = "usher_renewal";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    EventPage,
    EventFiles,
    SignIn,
    Join,
    Verification,
    Seats,
    Reservation,
    FoundSeats,
    Checkout,
    Payment,
    Tickets,
}

impl Step {
    pub const PURCHASE: [Self; 6] = [
        Self::Seats,
        Self::Reservation,
        Self::FoundSeats,
        Self::Checkout,
        Self::Payment,
        Self::Tickets,
    ];

    /// The steps into the waiting room.
    pub fn arrival(verify_at_turn: bool) -> Vec<Self> {
        let mut steps = vec![Self::EventPage, Self::EventFiles];
        steps.extend((!verify_at_turn).then_some(Self::SignIn));
        steps.push(Self::Join);
        steps
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::EventPage => "event page",
            Self::EventFiles => "its files",
            Self::SignIn => "sign-in, with its email",
            Self::Join => "challenge, join, queue page",
            Self::Verification => "verification, with its email",
            Self::Seats => "seats page and map",
            Self::Reservation => "reservation",
            Self::FoundSeats => "found seats",
            Self::Checkout => "checkout page",
            Self::Payment => "payment, capture, email with PDF",
            Self::Tickets => "tickets, offline copies",
        }
    }
}

/// All that is kept of a person in the waiting room.
pub struct Waiting {
    pub number: u32,
    /// From 0. It is read after the draw.
    pub position: u32,
    /// The queue token. For a person who has signed in, a space and the session's renewal token follow.
    pub tokens: Box<str>,
}

impl Waiting {
    /// The `Authorization` header line of polls.
    pub fn bearer(&self) -> String {
        bearer(self.tokens.split(' ').next().unwrap_or_default())
    }
}

/// The address of a person. Each sale has people of its own.
pub fn email(sale: &Sale<'_>, number: u32) -> String {
    format!("{number}.{}@example.org", sale.event.id)
}

pub struct Visitor<'a> {
    sale: &'a Sale<'a>,
    pub number: u32,
    pub position: u32,
    email: String,
    pub browser: Browser<'a>,
    /// The number of seats that the visitor has claimed in the sale.
    seats: u32,
    /// Whether the visitor has given up, and skips all further steps.
    pub has_left: bool,
    /// Whether the address is not the visitor's, so that the code is never read.
    pub has_false_address: bool,
}

impl<'a> Visitor<'a> {
    pub fn new(sale: &'a Sale<'a>, number: u32) -> Self {
        Self {
            sale,
            number,
            position: 0,
            email: email(sale, number),
            browser: Browser::new(&sale.proxy, number),
            seats: 0,
            has_left: false,
            has_false_address: false,
        }
    }

    /// The state of a visitor who has joined. It lacks the access token, which expires during a long wait.
    pub fn waiting(&self) -> Result<Waiting, Error> {
        let tokens = if self.sale.terms.verify_at_turn {
            let cookie = self.browser.cookie(&self.cookie_name("unverified"))?;
            cookie.split('.').next().unwrap_or_default().to_owned()
        } else {
            let token = self.browser.cookie(&self.cookie_name("queue"))?;
            format!("{token} {}", self.browser.cookie(RENEWAL_COOKIE)?)
        };
        Ok(Waiting {
            number: self.number,
            position: 0,
            tokens: tokens.into(),
        })
    }

    /// The opposite of [`Self::waiting`], with an empty cache.
    pub fn resume(sale: &'a Sale<'a>, waiting: &Waiting) -> Self {
        let mut it = Self::new(sale, waiting.number);
        it.position = waiting.position;
        let cookie = match waiting.tokens.split_once(' ') {
            Some((token, renewal)) => {
                it.browser
                    .set_cookie(&format!("{RENEWAL_COOKIE}={renewal}"));
                format!("{}={token}", it.cookie_name("queue"))
            }
            None => {
                let (name, address) = (
                    it.cookie_name("unverified"),
                    URL_SAFE_NO_PAD.encode(&it.email),
                );
                format!("{name}={}.{address}", waiting.tokens)
            }
        };
        it.browser.set_cookie(&cookie);
        it
    }

    pub async fn take(&mut self, steps: &[Step]) -> Result<(), Error> {
        for &step in steps {
            if !self.has_left {
                // Boxed, so that a visitor takes only the memory of the present step.
                Box::pin(self.take_step(step)).await?;
            }
        }
        Ok(())
    }

    async fn take_step(&mut self, step: Step) -> Result<(), Error> {
        let queue = self.sale.path("/queue");
        match step {
            Step::EventPage => return self.browser.open(&self.sale.path("")).await,
            Step::EventFiles => {}
            Step::SignIn => {
                self.browser.submit(&queue, &[("action", "join")]).await?;
                self.sign_in(&[]).await?;
            }
            Step::Join => {
                self.browser.submit(&queue, &[("action", "join")]).await?;
                if self.sale.terms.verify_at_turn {
                    let form = [("action", "join"), ("email", &self.email)];
                    self.browser.submit(&queue, &form).await?;
                }
            }
            Step::Verification => {
                self.await_page(&queue, "name=\"turn\" value=\"near\"")
                    .await?;
                if !self.has_left {
                    self.sign_in(&[("turn", "near")]).await?;
                }
            }
            Step::Seats => self.begin_turn().await?,
            Step::Reservation => self.reserve().await?,
            Step::FoundSeats => self.browser.open(&self.browser.redirect()?).await?,
            Step::Checkout => {
                self.browser
                    .open(&self.browser.path.replace("/found", ""))
                    .await?
            }
            Step::Payment => self.pay().await?,
            Step::Tickets => {
                let order = self.browser.redirect()?;
                self.await_page(&order, "class=\"wallet\"").await?;
                for path in [&order, "/my"] {
                    self.browser.open(&format!("{path}?kept=true")).await?;
                }
            }
        }
        self.browser.load_files().await
    }

    /// Sends the page's form with the address, waits for the email, and enters its code.
    async fn sign_in(&mut self, further: &Form<'_>) -> Result<(), Error> {
        let code = self.sale.mail.next_code(&self.email);
        let (return_to, key) = (self.browser.field("return_to")?, self.browser.field("key")?);
        let form = [
            ("action", "address"),
            ("email", &self.email),
            ("return_to", &return_to),
            ("key", &key),
        ];
        self.browser
            .submit("/signin", &[&form, further].concat())
            .await?;
        if self.has_false_address {
            self.has_left = true;
            return Ok(());
        }
        let code = code.await?;
        self.browser
            .submit("/signin", &[("action", "code"), ("code", &code)])
            .await
    }

    /// Polls until the visitor is admitted and can claim seats, and opens the seats page.
    async fn begin_turn(&mut self) -> Result<(), Error> {
        let (sale, wait) = (self.sale, Wait::new(TIMEOUT, PAUSE));
        let token = bearer(self.browser.cookie(&self.cookie_name("queue"))?);
        while !sale.is_over() {
            let status = sale
                .proxy
                .call(self.number, &calls::queue_status(), &token)
                .await?;
            // Seats return to it when a buyer finds fewer than they have claimed.
            let unclaimed = sale.terms.seats - sale.claimed.get();
            match status.state() {
                QueueState::Admitted if unclaimed > 0 => {
                    self.claim(unclaimed.min(TICKETS_PER_BUYER));
                    return self.await_page(&sale.path("/seats"), "data-chart=").await;
                }
                QueueState::Admitted | QueueState::Waiting => wait.pause("a turn").await?,
                QueueState::SoldOut => sale.is_sold_out.set(true),
                _ => {
                    return Err(Error::Failed(format!(
                        "a turn was missed: its status is `{}`",
                        status.status
                    )));
                }
            }
        }
        self.has_left = true;
        Ok(())
    }

    /// Lets the shop find adjacent seats, or else a single one.
    async fn reserve(&mut self) -> Result<(), Error> {
        let wait = Wait::new(TIMEOUT, PAUSE);
        // The page lacks this form while no seat is available.
        while self.seats > 0 && self.browser.page.contains("class=\"find\"") {
            let (key, notice) = (self.browser.field("key")?, self.browser.field("notice")?);
            let count = self.seats.to_string();
            let form = [
                ("action", "find"),
                ("count", &count),
                ("key", &key),
                ("notice", &notice),
            ];
            self.browser
                .post(&self.sale.path("/reserve"), &form)
                .await?;
            match self.browser.status {
                409 => self.claim(self.seats - 1),
                _ if self.browser.path.ends_with("/found") => return Ok(()),
                // A core node has answered the poll, and the front's view does not have the admission yet.
                _ if self.browser.path.ends_with("/queue") => {
                    wait.pause("the front to accept a turn").await?;
                    self.await_page(&self.sale.path("/seats"), "data-chart=")
                        .await?;
                }
                _ => return Err(self.browser.lacks("a reservation")),
            }
        }
        self.sale.is_sold_out.set(true);
        self.has_left = true;
        Ok(())
    }

    async fn pay(&mut self) -> Result<(), Error> {
        let (key, amount) = (self.browser.field("key")?, self.browser.field("amount")?);
        let card = format!("pm_card_{}", self.number);
        let form = [
            ("action", "pay"),
            ("key", &key),
            ("amount", &amount),
            ("method", &card),
            ("buyer_name", "A Visitor"),
        ];
        self.sale
            .mail
            .mailboxes()
            .awaiting_tickets
            .insert(self.email.clone());
        self.browser.post(&self.browser.path.clone(), &form).await?;
        self.sale.paid.update(|paid| paid + self.seats);
        self.sale.buyers.update(|buyers| buyers + 1);
        self.browser.redirect().map(drop)
    }

    fn claim(&mut self, seats: u32) {
        self.sale.claimed.update(|all| all - self.seats + seats);
        self.seats = seats;
    }

    /// Opens a page until it contains `text`. A front can be a moment behind, and a payment takes time.
    async fn await_page(&mut self, path: &str, text: &str) -> Result<(), Error> {
        let wait = Wait::new(TIMEOUT, PAUSE);
        loop {
            self.browser.open(path).await?;
            if self.browser.page.contains(text) {
                return Ok(());
            }
            // At a sold-out event, the waiting room leads no further.
            if self.sale.is_sold_out.get() && path.starts_with("/e/") {
                self.has_left = true;
                return Ok(());
            }
            wait.pause_or(self.browser.lacks(text)).await?;
        }
    }

    fn cookie_name(&self, kind: &str) -> String {
        format!("usher_{kind}-{}", self.sale.event.id)
    }
}
