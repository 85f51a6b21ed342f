//! The buyers of the benchmark, and their email addresses.

use std::net::SocketAddr;

use serde::Serialize;

use crate::bench::harness::{Error, people};
use crate::random::Rng;

/// Tickets per person: the default of the organizer's form for an event with a waiting room.
pub(super) const LIMIT: u8 = 4;
const PROVIDERS: [&str; 4] = ["gmail.com", "gmx.de", "outlook.com", "yahoo.com"];
/// A subdomain of a listed university.
const UNIVERSITY: &str = "stud.uni-heidelberg.de";

/// The source of the reseller's addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Ring {
    /// One mailbox with +tags.
    Mailbox,
    /// One domain.
    Domain,
    /// Ten domains.
    Domains,
    /// Bought accounts at large providers.
    Provider,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Party {
    Fans,
    Family,
    Company,
    University,
    Reseller,
}

impl Party {
    pub(super) const ALL: [Self; 5] = [
        Self::Fans,
        Self::Family,
        Self::Company,
        Self::University,
        Self::Reseller,
    ];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Fans => "fans",
            Self::Family => "family",
            Self::Company => "company",
            Self::University => "university",
            Self::Reseller => "reseller",
        }
    }

    pub(super) fn addresses(self) -> usize {
        match self {
            Self::Fans | Self::Reseller => 200,
            Self::Family => 6,
            Self::Company => 25,
            Self::University => 20,
        }
    }

    /// Tickets that each account wants.
    pub(super) fn tickets(self) -> u8 {
        match self {
            Self::Reseller => LIMIT,
            Self::Fans | Self::Family | Self::Company | Self::University => 2,
        }
    }
}

pub(super) struct Account {
    pub(super) party: Party,
    pub(super) email: String,
    /// The `Authorization` header line of its session.
    pub(super) bearer: String,
    /// A payment method that no other account uses.
    pub(super) card: String,
}

pub(super) async fn sign_in(node: SocketAddr, ring: Ring) -> Result<Vec<Account>, Error> {
    let (parties, emails): (Vec<_>, Vec<_>) = addresses(ring).into_iter().unzip();
    let bearers = people::with_addresses(&[node], &emails).await?;
    let account = |(number, ((party, email), bearer))| Account {
        party,
        email,
        bearer,
        card: format!("pm_card_{number}"),
    };
    let accounts = parties.into_iter().zip(emails).zip(bearers).enumerate();
    Ok(accounts.map(account).collect())
}

/// All names are random, the reseller's too, so that no series of numbers reveals a ring.
fn addresses(ring: Ring) -> Vec<(Party, String)> {
    let (mut rng, mut addresses) = (Rng::from_seed(1), Vec::new());
    for party in Party::ALL {
        for number in 0..party.addresses() {
            let name = format!("{}.{}", word(&mut rng), word(&mut rng));
            let email = match (party, ring) {
                (Party::Fans, _) | (Party::Reseller, Ring::Provider) => {
                    format!("{name}@{}", PROVIDERS[number % PROVIDERS.len()])
                }
                (Party::Family, _) => format!("{name}@family.example"),
                (Party::Company, _) => format!("{name}@company.example"),
                (Party::University, _) => format!("{name}@{UNIVERSITY}"),
                (Party::Reseller, Ring::Mailbox) => format!("tickets+{name}@ring.example"),
                (Party::Reseller, Ring::Domain) => format!("{name}@ring.example"),
                (Party::Reseller, Ring::Domains) => format!("{name}@ring{}.example", number % 10),
            };
            addresses.push((party, email));
        }
    }
    addresses
}

fn word(rng: &mut Rng) -> String {
    let letters: [&[u8]; 2] = [b"bdfgklmnprstvz", b"aeiou"];
    let pick = |letters: &[u8]| char::from(letters[rng.index(letters.len())]);
    letters.into_iter().cycle().take(6).map(pick).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use ::people::address::Address;

    use super::*;

    #[test]
    fn each_address_is_an_account_of_its_own_and_a_ring_has_the_domains_of_its_kind() {
        for (ring, expected) in [
            (Ring::Mailbox, 1),
            (Ring::Domain, 1),
            (Ring::Domains, 10),
            (Ring::Provider, 4),
        ] {
            let all = addresses(ring);
            let canonical = |(_, email): &(_, String)| Address::parse(email).unwrap().canonical();
            assert_eq!(all.iter().map(canonical).collect::<BTreeSet<_>>().len(), 451);
            let of_ring = all.iter().filter(|(party, _)| *party == Party::Reseller);
            let domains = of_ring.map(|(_, email)| email.split_once('@').unwrap().1);
            assert_eq!(domains.collect::<BTreeSet<_>>().len(), expected, "{ring:?}");
        }
    }
}
