//! A sale at an event whose holders resell and transfer tickets meanwhile.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::time::Duration;

use api_types::after_sale::{AfterSaleRules, OfferRequest, ResaleRequest, ReturnRules};
use api_types::client::{Call, calls};
use api_types::events::About;
use api_types::orders::ExpectedPrice;
use futures::{StreamExt, TryStreamExt, stream};
use ops::entropy::random_hex;

use super::beside;
use super::sale::{Round, Sale, purchase};
use crate::bench::harness::{Error, expect};
use crate::client::Buyer;

const HOLDERS: usize = 500;
/// Half of them are for resale before the first round.
const TICKETS_EACH: u8 = 8;
const AT_ONCE: usize = 32;
const PAUSE: Duration = Duration::from_millis(100);
/// Of a ticket, in minor units.
const PRICE: u64 = 1_000;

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
    tickets: Vec<String>,
}

impl Holders {
    /// The seats for resale are the best ones, so the first round buys them.
    pub async fn prepare(nodes: &[SocketAddr]) -> Result<Self, Error> {
        let full_refund = Some(ReturnRules {
            kept: 0,
            as_credit: false,
        });
        let about = About {
            after_sale: Some(AfterSaleRules {
                pass_on: true,
                returns: full_refund,
                resale: full_refund,
                ends_at: None,
                returns_end_at: None,
                law: None,
            }),
            ..About::default()
        };
        let sale = Sale::open(nodes, Some(about)).await?;
        let event = &sale.event.id;
        let buy = async |number: usize| {
            let nodes = &nodes[number % nodes.len()..];
            let buyer = Buyer::sign_in(nodes, &random_hex(8), event).await?;
            let mut buyer = buyer.repeating();
            let (_, tickets) = purchase(&mut buyer, TICKETS_EACH).await?;
            Ok::<_, Error>(Holder {
                node: nodes[0],
                headers: buyer.headers,
                tickets,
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
    async fn resell(&mut self, count: u8) -> Result<(), Error> {
        let resale = calls::ticket_resale_create(&ResaleRequest {
            ticket_ids: self.tickets.split_off(self.tickets.len() - usize::from(count)),
            refund: ExpectedPrice {
                amount: u64::from(count) * PRICE,
                currency: None,
            },
        });
        self.send("a resale", &resale).await
    }

    async fn pass_on(&mut self) -> Result<(), Error> {
        let offer = calls::ticket_offer_create(&OfferRequest {
            ticket_ids: self.tickets.pop().into_iter().collect(),
            email: format!("{}@example.org", random_hex(8)),
            words: None,
        });
        self.send("an offer", &offer).await
    }

    async fn send(&self, what: &'static str, call: &Call<()>) -> Result<(), Error> {
        let mut person = Buyer::new(self.node, self.headers.clone(), "").repeating();
        expect(what, 204, person.call(call).await).map(drop)
    }
}
