//! A sale at an event whose holders sell tickets on and pass them on meanwhile.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};

use super::sale::{Round, Sale, purchase};
use super::{Error, beside, expect};
use crate::client::Buyer;
use crate::random::random_hex;

const HOLDERS: usize = 500;
/// Half of them are for resale before the first round.
const TICKETS_EACH: usize = 8;
const AT_ONCE: usize = 32;
const PAUSE: Duration = Duration::from_millis(100);
/// Of a ticket, in minor units.
const PRICE: usize = 1_000;

pub(super) struct Holders {
    sale: Sale,
    people: Vec<Holder>,
    /// Offers that were begun.
    offers: usize,
}

struct Holder {
    node: SocketAddr,
    /// The `Authorization` header line.
    headers: String,
    /// Those that are not offered.
    tickets: Vec<Value>,
}

impl Holders {
    /// The seats for resale are the best ones, so the first round buys them.
    pub async fn prepare(nodes: &[SocketAddr]) -> Result<Self, Error> {
        let rules = json!({"after_sale": {"returns": {"kept": 0}, "resale": {"kept": 0}}});
        let sale = Sale::open(nodes, rules).await?;
        let event = &sale.event.id;
        let buy = async |number: usize| {
            let nodes = &nodes[number % nodes.len()..];
            let mut buyer = Buyer::sign_in(nodes, &random_hex(8), event).await?;
            let (_, tickets) = purchase(&mut buyer, TICKETS_EACH).await?;
            Ok::<_, Error>(Holder {
                node: nodes[0],
                headers: buyer.headers,
                tickets: tickets.as_array().cloned().unwrap_or_default(),
            })
        };
        let people = stream::iter(0..HOLDERS).map(buy);
        let mut people: Vec<Holder> = people.buffered(AT_ONCE).try_collect().await?;
        let resales = stream::iter(&mut people).map(|holder| holder.resell(TICKETS_EACH / 2));
        resales.buffered(AT_ONCE).try_collect::<()>().await?;
        Ok(Self {
            sale,
            people,
            offers: 0,
        })
    }

    pub async fn round(&mut self) -> Result<Round, Error> {
        beside(self.sale.round(), offer(&mut self.people, &mut self.offers)).await
    }
}

/// One holder after the other offers a ticket, for resale or to a friend.
async fn offer(people: &mut [Holder], offers: &mut usize) -> Result<Infallible, Error> {
    let mut pace = tokio::time::interval(PAUSE);
    loop {
        pace.tick().await;
        *offers += 1;
        let holder = &mut people[*offers % HOLDERS];
        match (holder.tickets.is_empty(), *offers % 2) {
            (true, _) => {}
            (false, 0) => holder.resell(1).await?,
            (false, _) => holder.pass_on().await?,
        }
    }
}

impl Holder {
    async fn resell(&mut self, count: usize) -> Result<(), Error> {
        let tickets = self.tickets.split_off(self.tickets.len() - count);
        let resale = json!({"ticket_ids": tickets, "refund": {"amount": count * PRICE}});
        self.post("a resale", "/api/v1/resales", &resale).await
    }

    async fn pass_on(&mut self) -> Result<(), Error> {
        let email = format!("{}@example.org", random_hex(8));
        let offer = json!({"ticket_ids": [self.tickets.pop()], "email": email});
        self.post("an offer", "/api/v1/ticket-offers", &offer).await
    }

    async fn post(&self, what: &'static str, path: &str, body: &Value) -> Result<(), Error> {
        let mut person = Buyer::new(self.node, self.headers.clone(), "");
        expect(what, 204, person.post(path, body).await).map(drop)
    }
}
