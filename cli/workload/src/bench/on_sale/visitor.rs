//! A person who uses the shop's pages, and the steps from the event page to the tickets.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http_client::bearer;

use super::browser::{Browser, Form};
use super::forms::Fields;
use super::room::{Intent, Kind, PAUSE, Room, TIMEOUT};
use crate::bench::harness::{Error, Wait};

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
    /// The queue token. For a person who has signed in, the session's renewal token and the end of the queue cookie's
    /// name follow, each after a space.
    pub tokens: Box<str>,
}

impl Waiting {
    /// The `Authorization` header line of polls.
    pub fn bearer(&self) -> String {
        bearer(self.tokens.split(' ').next().unwrap_or_default())
    }

    pub fn renewal_token(&self) -> Option<&str> {
        self.tokens.split(' ').nth(1)
    }
}

pub struct Visitor<'a> {
    pub(super) room: &'a Room<'a>,
    pub number: u32,
    pub(super) email: String,
    pub browser: Browser<'a>,
    /// It is set when the turn begins.
    pub intent: Intent,
    /// The number of unpaid seats that the visitor has claimed in the sale.
    pub(super) seats: u32,
    /// The pages of the nights that the visitor has not tried yet.
    pub(super) nights: Vec<String>,
    /// The path of the checkout, and the entries there.
    pub(super) order: Option<String>,
    pub(super) checkout: Fields,
    pub has_paid: bool,
    /// Whether the visitor has given up, and skips all further steps.
    pub has_left: bool,
    /// Whether the address is not the visitor's, so that the code is never read.
    pub has_false_address: bool,
}

impl<'a> Visitor<'a> {
    pub fn new(room: &'a Room<'a>, number: u32) -> Self {
        Self {
            room,
            number,
            email: room.habits.email(number),
            browser: Browser::new(&room.proxy, number),
            intent: Intent::default(),
            seats: 0,
            nights: Vec::new(),
            order: None,
            checkout: Fields::new(),
            has_paid: false,
            has_left: false,
            has_false_address: false,
        }
    }

    /// The state of a visitor who has joined. It lacks the access token, which expires during a long wait.
    pub fn waiting(&self) -> Result<Waiting, Error> {
        let tokens = if self.room.verify_at_turn {
            let (_, cookie) = self.browser.cookie(&self.cookie_name("unverified"))?;
            cookie.split('.').next().unwrap_or_default().to_owned()
        } else {
            let (name_end, token) = match self.room.kind {
                Kind::Event | Kind::Phase => self.queue_cookie()?,
                Kind::WithoutQueue => ("", ""),
            };
            let (_, renewal) = self.browser.cookie(RENEWAL_COOKIE)?;
            format!("{token} {renewal} {name_end}")
        };
        Ok(Waiting {
            number: self.number,
            position: 0,
            tokens: tokens.into(),
        })
    }

    /// The opposite of [`Self::waiting`], with an empty cache.
    pub fn resume(room: &'a Room<'a>, waiting: &Waiting) -> Self {
        let mut it = Self::new(room, waiting.number);
        let cookie = match Vec::from_iter(waiting.tokens.split(' '))[..] {
            [token, renewal, name_end] => {
                it.keep_session(renewal);
                format!("{}{name_end}={token}", it.cookie_name("queue"))
            }
            _ => {
                let (name, address) = (it.cookie_name("unverified"), URL_SAFE_NO_PAD.encode(&it.email));
                format!("{name}={}.{address}", waiting.tokens)
            }
        };
        it.browser.set_cookie(&cookie);
        it
    }

    pub fn keep_session(&mut self, renewal_token: &str) {
        let cookie = format!("{RENEWAL_COOKIE}={renewal_token}");
        self.browser.set_cookie(&cookie);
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
        let (room, queue) = (self.room, self.room.path("/queue"));
        match step {
            Step::EventPage => return self.browser.open(&room.entrance).await,
            Step::EventFiles => {}
            Step::SignIn if room.kind == Kind::Event => {
                self.browser.submit(&queue, &[("action", "join")]).await?;
                self.sign_in(&[]).await?;
            }
            Step::SignIn => {
                let page = format!("/signin?return_to={}", room.entrance);
                self.browser.open(&page).await?;
                self.sign_in(&[]).await?;
            }
            Step::Join if room.kind == Kind::WithoutQueue => {}
            Step::Join => {
                let mut form = vec![("action", "join")];
                form.extend(room.take_code().map(|code| ("code", code)));
                self.browser.submit(&queue, &form).await?;
                if room.verify_at_turn {
                    let form = [("action", "join"), ("email", &self.email)];
                    self.browser.submit(&queue, &form).await?;
                }
            }
            Step::Verification => {
                self.await_page(&queue, "name=\"turn\" value=\"near\"").await?;
                if !self.has_left {
                    self.sign_in(&[("turn", "near")]).await?;
                }
            }
            Step::Seats => self.begin_turn().await?,
            Step::Reservation => self.reserve().await?,
            Step::FoundSeats => {
                let next = self.browser.redirect()?;
                if self.order.as_ref() != Some(&next) {
                    self.browser.open(&next).await?;
                }
            }
            Step::Checkout => self.open_checkout().await?,
            Step::Payment => self.pay().await?,
            Step::Tickets => self.await_tickets().await?,
        }
        self.browser.load_files().await
    }

    /// Sends the page's form with the address, waits for the email, and enters its code.
    async fn sign_in(&mut self, further: &Form<'_>) -> Result<(), Error> {
        let code = self.room.mail.next_code(&self.email);
        let (return_to, key) = (self.browser.field("return_to")?, self.browser.field("key")?);
        let form = [
            ("action", "address"),
            ("email", &self.email),
            ("return_to", &return_to),
            ("key", &key),
        ];
        self.browser.submit("/signin", &[&form, further].concat()).await?;
        if self.has_false_address {
            self.has_left = true;
            return Ok(());
        }
        let code = code.await?;
        self.browser
            .submit("/signin", &[("action", "code"), ("code", &code)])
            .await
    }

    /// Opens a page until it contains `text`, and does not lead back to the waiting room. A front can be a moment
    /// behind.
    pub(super) async fn await_page(&mut self, path: &str, text: &str) -> Result<(), Error> {
        let mut wait = Wait::new(TIMEOUT, PAUSE);
        loop {
            self.browser.open(path).await?;
            let is_sent_back = self.browser.path.ends_with("/queue") && self.browser.path != path;
            if self.browser.page.contains(text) && !is_sent_back {
                return Ok(());
            }
            // At a sold-out event, the waiting room leads no further.
            if self.room.is_over() {
                self.has_left = true;
                return Ok(());
            }
            if self.room.await_resumption().await {
                wait = Wait::new(TIMEOUT, PAUSE);
            }
            wait.pause_or(self.browser.lacks(text)).await?;
        }
    }

    /// The end of its name, which in a phase names the person, and the queue token.
    pub(super) fn queue_cookie(&self) -> Result<(&str, &str), Error> {
        self.browser.cookie(&self.cookie_name("queue"))
    }

    fn cookie_name(&self, kind: &str) -> String {
        format!("usher_{kind}-{}", self.room.id)
    }
}
