//! An event with a brand and a waiting room in an example hall, and buyers who do not hesitate.

use std::ops::Deref;
use std::rc::Rc;
use std::time::Duration;

use api_types::client::calls;
use api_types::crowd::TICKETS_PER_BUYER;
use api_types::events::{About, Amount, CategoryPrice, CreateRequest, QueueRequest, SaleRequest};
use charts::halls::Example;
use server::config::Role;

use super::mail_server::MailServer;
use super::proxy::Proxy;
use super::room::{Habits, Intent, PAUSE, Room, TIMEOUT};
use super::{brand, pictures};
use crate::bench::harness::usage::ResourceUsage;
use crate::bench::harness::{Error, Wait, with_waiting_room};
use crate::client::open_event::{self, OpenedEvent, rfc3339};
use crate::client::requests::TicketLimits;
use crate::client::{now_ms, requests};
use crate::local_cluster::Cluster;

/// The benchmark opens the sale itself, when all people have arrived.
const LOBBY: Duration = Duration::from_secs(86_400);
const STARTS_IN_MS: i64 = 90 * 86_400_000;
const PRICE: u64 = 7_400;

#[derive(Clone, Copy)]
pub struct Terms {
    pub hall: Example,
    /// Of the photograph, in pixels.
    pub picture_width: u32,
    pub verify_at_turn: bool,
    pub admit_per_minute: u32,
    /// The sale ends when this many seats are sold.
    pub seats: u32,
}

impl Terms {
    /// All people are admitted at once, and all of them buy.
    pub fn of_sample(hall: Example, verify_at_turn: bool) -> Self {
        Self {
            hall,
            picture_width: pictures::USUAL_WIDTH,
            verify_at_turn,
            admit_per_minute: 10_000_000,
            seats: u32::MAX,
        }
    }
}

/// The people of the event with this id. Each sale has people of its own.
struct Eager(String);

impl Habits for Eager {
    fn email(&self, number: u32) -> String {
        format!("{number}.{}@example.org", self.0)
    }

    fn begin_turn(&self, number: u32, _: u64) -> Intent {
        Intent {
            tickets: TICKETS_PER_BUYER,
            name: "A Visitor".to_owned(),
            card: number,
            ..Intent::default()
        }
    }

    fn handle(&self, error: Error) -> Result<(), Error> {
        Err(error)
    }
}

pub struct Sale<'a> {
    pub cluster: &'a Cluster,
    pub terms: Terms,
    pub event: OpenedEvent,
    room: Room<'a>,
}

impl<'a> Deref for Sale<'a> {
    type Target = Room<'a>;

    fn deref(&self) -> &Room<'a> {
        &self.room
    }
}

impl<'a> Sale<'a> {
    /// Creates the event, and waits until people can join at every node.
    pub async fn create(cluster: &'a Cluster, mail: &'a MailServer, terms: Terms) -> Result<Self, Error> {
        let cores: Vec<_> = cluster.with_role(Role::Core).map(|it| it.http).collect();
        let chart = terms.hall.chart();
        let plan = serde_json::to_string(&chart).expect("texts and numbers are JSON");
        let prices = chart
            .categories
            .iter()
            .map(|it| (it.key.clone(), CategoryPrice::One(Amount(PRICE))));
        let event = requests::event(
            "Concert",
            &chart.name,
            600,
            TicketLimits {
                per_order: 4,
                per_buyer: 4,
            },
            Vec::new(),
        );
        let event = CreateRequest {
            sections: None,
            chart: Some(open_event::store_chart(&cores, &plan).await?),
            prices: prices.collect(),
            queue: Some(QueueRequest {
                verify_at_turn: terms.verify_at_turn,
                ..requests::waiting_room(0)
            }),
            about: Some(About {
                starts_at: Some(rfc3339(now_ms() + STARTS_IN_MS)),
                time_zone: Some("Europe/Berlin".to_owned()),
                ..brand::set_up(&cores, terms.picture_width).await?
            }),
            ..with_waiting_room(event, LOBBY, 0)
        };
        let event = open_event::submit(&cores, &event).await?;
        let proxy = Rc::new(Proxy::new(&cluster.http_addresses()));
        let room = Room {
            verify_at_turn: terms.verify_at_turn,
            seats: terms.seats,
            ..Room::new(mail, proxy, Rc::new(Eager(event.id.clone())), &event.id)
        };
        let sale = Self {
            cluster,
            terms,
            event,
            room,
        };
        sale.await_room("lobby").await?;
        Ok(sale)
    }

    /// Closes the roster, and waits for the draw. Admission does not begin yet.
    pub async fn draw(&self) -> Result<(), Error> {
        self.change(Some("open"), None).await?;
        self.await_room("open").await
    }

    pub async fn start_admission(&self) -> Result<(), Error> {
        self.change(None, Some(self.terms.admit_per_minute)).await
    }

    /// Waits until all buyers have their tickets. That may take as long as one connection to the mail server needs.
    pub async fn await_tickets(&self) -> Result<(), Error> {
        let missing = || self.mail.mailboxes().awaiting_tickets.len() as u32;
        let wait = Wait::new(TIMEOUT + PAUSE * missing(), PAUSE);
        while let count @ 1.. = missing() {
            wait.pause(&format!("the tickets of {count} buyers")).await?;
        }
        Ok(())
    }

    /// Waits until all background work has ended.
    pub async fn settle(&self) -> Result<(), Error> {
        self.await_tickets().await?;
        let wait = Wait::new(TIMEOUT, PAUSE);
        // A read model notices new facts only in its next round.
        tokio::time::sleep(PAUSE).await;
        while !ResourceUsage::read(self.cluster).await?.is_idle() {
            wait.pause("the nodes' background work").await?;
        }
        Ok(())
    }

    async fn change(&self, action: Option<&str>, admit_per_minute: Option<u32>) -> Result<(), Error> {
        let request = SaleRequest {
            action: action.map(str::to_owned),
            admit_per_minute,
            ..SaleRequest::default()
        };
        let call = calls::sale_change(&self.event.id, &request);
        let changed = self.proxy.call(0, &call, &self.event.organizer_header);
        changed.await.map(drop)
    }

    async fn await_room(&self, state: &str) -> Result<(), Error> {
        let wait = Wait::new(TIMEOUT, PAUSE);
        for node in 0..self.cluster.http_addresses().len() as u32 {
            loop {
                match self.document(node).await {
                    Ok(room) if room.state == state => break,
                    Ok(_) | Err(Error::Unexpected { status: 404, .. }) => {
                        wait.pause(&format!("the waiting room's state `{state}`")).await?;
                    }
                    Err(error) => return Err(error),
                }
            }
        }
        Ok(())
    }
}
