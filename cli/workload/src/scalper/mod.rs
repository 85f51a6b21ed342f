//! `usher bench rush --scalper`: what the rules of a sale leave of a reseller's profit.
//!
//! One person buys with many accounts and few cards, and passes the tickets on to fans at twice the price. A fan pays for a ticket that
//! is theirs and shows its code; the other tickets are lost. The same sale is held four times, with other rules each time.

mod fan;
mod sale;

use std::net::SocketAddr;

use futures::future::BoxFuture;
use serde::Serialize;

use self::fan::Fan;
use crate::client::{Answer, ClusterClient, open_event};
use crate::load::on_one_thread;
use crate::local_cluster::Cluster;
use crate::random::random_hex;

/// Accounts that pay with the same card.
const ACCOUNTS_PER_CARD: usize = 5;
/// Of a ticket, in minor units.
const PRICE: u64 = 5_000;
/// What fans pay for a ticket, as a multiple of its price.
const RESOLD_FOR: u64 = 2;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error("{what} was answered with status {status}: {body}")]
    Refused {
        what: &'static str,
        /// 0 if there was no answer.
        status: u16,
        body: String,
    },
}

impl Error {
    fn refused(what: &'static str, answer: &Answer) -> Self {
        let body = String::from_utf8_lossy(&answer.body);
        Self::Refused {
            what,
            status: answer.status,
            body: body.chars().take(400).collect(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rules {
    Free,
    /// Tickets per person, and with them per card.
    Limits,
    /// The limits, and tickets that cannot be passed on.
    Personal,
    /// The limits, and somebody who delivers the tickets of all listed orders later.
    Review,
}

impl Rules {
    const ALL: [Self; 4] = [Self::Free, Self::Limits, Self::Personal, Self::Review];

    fn name(self) -> &'static str {
        match self {
            Self::Free => "without rules",
            Self::Limits => "limits per person and card",
            Self::Personal => "limits and personal tickets",
            Self::Review => "limits and a review",
        }
    }
}

/// What became of the tickets of one sale.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Outcome {
    pub rules: &'static str,
    pub bought: u64,
    pub sold_on: u64,
    /// Minor units.
    pub profit: i64,
}

impl Outcome {
    fn new(rules: Rules, bought: u64, sold_on: u64) -> Self {
        let [paid, earned] = [bought, sold_on * RESOLD_FOR].map(|tickets| (tickets * PRICE) as i64);
        Self {
            rules: rules.name(),
            bought,
            sold_on,
            profit: earned - paid,
        }
    }
}

impl std::fmt::Display for Outcome {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{}: {} tickets bought, {} sold on, profit EUR {}",
            self.rules,
            self.bought,
            self.sold_on,
            self.profit / 100
        )
    }
}

/// Holds all sales for a person with this number of accounts.
pub fn run(cluster: &Cluster, accounts: u16) -> BoxFuture<'_, Result<Vec<Outcome>, Error>> {
    Box::pin(async move {
        let nodes = cluster.http_addresses();
        on_one_thread(move || sell(nodes, accounts.into())).await
    })
}

async fn sell(nodes: Vec<SocketAddr>, accounts: usize) -> Result<Vec<Outcome>, Error> {
    let (client, run) = (ClusterClient::new(&nodes, 1), random_hex(4));
    let mut tokens = Vec::with_capacity(accounts);
    for number in 0..accounts {
        let name = format!("{run}-{number}");
        tokens.push(open_event::token(&client, &name, "buyer").await?);
    }
    // With the limits, a card pays for as many tickets as two people may have.
    let mut fans = Vec::new();
    for number in 0..2 * accounts.div_ceil(ACCOUNTS_PER_CARD) {
        let address = format!("fan{number}.{run}@example.org");
        fans.push(Fan::sign_in(nodes[0], address).await?);
    }
    let mut outcomes = Vec::new();
    for rules in Rules::ALL {
        outcomes.push(sale::run(&nodes, &tokens, &mut fans, rules).await?);
    }
    Ok(outcomes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tickets_that_nobody_buys_are_lost() {
        let profit = |bought, sold_on| Outcome::new(Rules::Limits, bought, sold_on).profit;
        assert_eq!(profit(80, 80), 400_000);
        assert_eq!(profit(80, 40), 0);
        assert_eq!(profit(80, 0), -400_000);
    }
}
