//! `usher bench rush --scalper`: what the rules of a sale leave of a reseller's profit.
//!
//! One person buys with many accounts and few cards, and transfers the tickets to fans at twice the price. A fan pays
//! for a ticket that is theirs and shows its code; the other tickets are lost. The same sale is held four times, with
//! other rules each time.
//!
//! Selling files is not modelled. The card limit leaves the reseller two accounts per card, and the accounts have no
//! email addresses, so the fraud review cannot tell them from couples, and lists none.

mod fan;
mod sale;

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;

use serde::Serialize;

use self::fan::Fan;
use super::harness::{CORE_NODES, Error, Setup, people, print};
use crate::one_thread::on_one_thread;

/// Accounts that pay with the same card.
const ACCOUNTS_PER_CARD: usize = 5;
/// Of a ticket, in minor units.
pub(super) const PRICE: u64 = 5_000;
/// The price that fans pay, as a multiple of the original one.
pub(super) const RESOLD_FOR: u64 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rules {
    Free,
    /// Tickets per person, and with them per card.
    Limits,
    /// The limits, and tickets that cannot be transferred.
    Personal,
    /// The limits, and a fraud review that delays the tickets of all listed orders.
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

/// The result of one sale.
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

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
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
pub async fn run(accounts: u16, json: bool, dir: &Path) -> Result<(), Error> {
    let outcomes = Setup::new(dir, CORE_NODES, 8).run(async |cluster| {
        let nodes = cluster.http_addresses();
        on_one_thread(move || sell(nodes, accounts.into())).await
    });
    for outcome in outcomes.await? {
        print(json, &outcome);
    }
    Ok(())
}

async fn sell(nodes: Vec<SocketAddr>, accounts: usize) -> Result<Vec<Outcome>, Error> {
    let bearers = people::with_tokens(&nodes, "", accounts).await?;
    // With the limits, a card pays for as many tickets as two people may have.
    let mut fans = Fan::sign_in(nodes[0], 2 * accounts.div_ceil(ACCOUNTS_PER_CARD)).await?;
    let mut outcomes = Vec::new();
    for rules in Rules::ALL {
        outcomes.push(sale::run(&nodes, &bearers, &mut fans, rules).await?);
    }
    Ok(outcomes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unsold_tickets_are_lost() {
        let profit = |bought, sold_on| Outcome::new(Rules::Limits, bought, sold_on).profit;
        assert_eq!(profit(80, 80), 400_000);
        assert_eq!(profit(80, 40), 0);
        assert_eq!(profit(80, 0), -400_000);
    }
}
