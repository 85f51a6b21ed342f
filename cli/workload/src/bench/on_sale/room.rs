//! The sale of one waiting room, or of an event without one, and the state that its visitors share.

use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::queue::{DrawDocument, QueueDocument};

use super::mail_server::MailServer;
use super::proxy::Proxy;
use crate::bench::harness::Error;

/// The longest wait for one thing. Holds and sign-in codes last as long.
pub const TIMEOUT: Duration = Duration::from_secs(600);
pub const PAUSE: Duration = Duration::from_millis(250);
/// The sale is over when this many visitors in a row have found no seat, and none can come back. Wheelchair spaces stay
/// available.
const MISSES_MAX: u32 = 20;

/// The decisions in which the crowds of a benchmark and of a rehearsal differ.
pub trait Habits {
    fn email(&self, number: u32) -> String;
    /// Called when the person's turn begins. `behind` further people have been admitted by then.
    fn begin_turn(&self, number: u32, behind: u64) -> Intent;
    /// Called when a visitor gives up. An error ends the whole sale.
    fn handle(&self, error: Error) -> Result<(), Error>;
}

#[derive(Default)]
pub struct Intent {
    /// With 0, the visitor only looks at the seats.
    pub tickets: u32,
    pub name: String,
    /// Identifies the card.
    pub card: u32,
    /// The times before the reservation, and before each attempt to pay.
    pub choosing: Duration,
    pub paying: Duration,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Event,
    Phase,
    WithoutQueue,
}

pub struct Room<'a> {
    pub mail: &'a MailServer,
    pub proxy: Rc<Proxy>,
    pub habits: Rc<dyn Habits>,
    pub kind: Kind,
    /// Of the event or the phase.
    pub id: String,
    /// The page at which people arrive.
    pub entrance: String,
    pub verify_at_turn: bool,
    /// A phase's only code, or a code for each person who joins.
    pub codes: Vec<String>,
    pub codes_taken: Cell<usize>,
    /// The sale ends when this many seats are sold.
    pub seats: u32,
    /// Seats that buyers have paid for, have reserved or are about to reserve.
    pub claimed: Cell<u32>,
    pub paid: Cell<u32>,
    pub buyers: Cell<u32>,
    pub last_paid: Cell<Option<Instant>>,
    /// Visitors with an unpaid reservation.
    pub holders: Cell<u32>,
    /// Visitors who have found no seat since the latest change of a reservation.
    pub misses: Cell<u32>,
    pub is_sold_out: Cell<bool>,
    pub is_closed: Cell<bool>,
    pub is_paused: Cell<bool>,
}

impl<'a> Room<'a> {
    /// The waiting room of an event, for which people sign in first.
    pub fn new(mail: &'a MailServer, proxy: Rc<Proxy>, habits: Rc<dyn Habits>, id: &str) -> Self {
        Self {
            mail,
            proxy,
            habits,
            kind: Kind::Event,
            id: id.to_owned(),
            entrance: format!("/e/{id}"),
            verify_at_turn: false,
            codes: Vec::new(),
            codes_taken: Cell::new(0),
            seats: u32::MAX,
            claimed: Cell::new(0),
            paid: Cell::new(0),
            buyers: Cell::new(0),
            last_paid: Cell::new(None),
            holders: Cell::new(0),
            misses: Cell::new(0),
            is_sold_out: Cell::new(false),
            is_closed: Cell::new(false),
            is_paused: Cell::new(false),
        }
    }

    /// The path of the event or the phase, followed by `rest`.
    pub fn path(&self, rest: &str) -> String {
        format!("/e/{}{rest}", self.id)
    }

    pub fn is_over(&self) -> bool {
        self.is_sold_out.get() || self.is_closed.get() || self.paid.get() >= self.seats
    }

    pub fn take_code(&self) -> Option<&str> {
        let index = self.codes_taken.replace(self.codes_taken.get() + 1);
        let code = self.codes.get(index).or(self.codes.first());
        code.map(String::as_str)
    }

    pub fn note_miss(&self) {
        self.misses.update(|count| count + 1);
        let is_final = self.misses.get() >= MISSES_MAX && self.holders.get() == 0;
        self.is_sold_out.update(|it| it || is_final);
    }

    /// The waiting room's public document, from the node of this person.
    pub async fn document(&self, person: u32) -> Result<QueueDocument, Error> {
        let call = calls::queue_document(&self.id);
        self.proxy.call(person, &call, "").await
    }

    /// Whether the node of this person has the result of the draw.
    pub async fn is_drawn(&self, person: u32) -> Result<bool, Error> {
        let draw = self.document(person).await?.draw;
        Ok(matches!(draw, Some(DrawDocument::Beacon(it)) if it.draw.signature.is_some()))
    }

    /// Reads the state of the sale. Returns the waiting room's document, if there is one.
    pub async fn refresh(&self) -> Result<Option<QueueDocument>, Error> {
        let (state, is_paused, document) = if self.kind == Kind::WithoutQueue {
            let event = self.proxy.call(0, &calls::event_show(&self.id), "").await?;
            let can_return = event.sale == "sold_out" && event.counts.held > 0;
            let state = if can_return { "open".into() } else { event.sale };
            (state, false, None)
        } else {
            let document = self.document(0).await?;
            (document.state.clone(), document.sale.is_paused, Some(document))
        };
        self.is_paused.set(is_paused || state == "paused");
        if self.is_paused.get() {
            self.misses.set(0);
        }
        self.is_sold_out.update(|it| it || state == "sold_out");
        self.is_closed.set(state == "closed" || state == "cancelled");
        Ok(document)
    }

    /// Returns whether the sale was paused.
    pub async fn await_resumption(&self) -> bool {
        let was_paused = self.is_paused.get();
        while self.is_paused.get() {
            tokio::time::sleep(PAUSE).await;
        }
        was_paused
    }
}
