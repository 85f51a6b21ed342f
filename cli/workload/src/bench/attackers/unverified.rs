//! `usher bench rush --bot-addresses`: what bots gain from verification at the turn.
//!
//! They join with many addresses, and get a mailbox only for those whose turn is near. In a second sale all people sign
//! in before they join, and the bots have as many mailboxes as they needed in the first. They are assumed to have the
//! CPU time for every challenge, enough networks, and a card for each address.

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use api_types::accounts::{CodeRequest, SignInRequest};
use api_types::client::calls;
use api_types::queue::{QueueState, UnverifiedJoin};
use futures::future::try_join_all;
use http_client::bearer;
use serde::Serialize;

use super::person::Person;
use super::{ADMIT_PER_MINUTE, PEOPLE, Sale, watch};
use crate::bench::harness::{CORE_NODES, Error, Setup, ask, people, print};
use crate::bench::on_sale::{self, MailServer};
use crate::local_cluster::RequestLimits;
use crate::one_thread::on_one_thread;

/// People ahead at which a bot verifies: those of ten seconds. Calls run minutes ahead, and would reach most of this
/// small queue.
const NEAR: u64 = ADMIT_PER_MINUTE as u64 / 6;

#[derive(Serialize)]
struct Outcome {
    verify_at_turn: bool,
    addresses: usize,
    mailboxes: usize,
    seats_of_bots: u64,
    seats_of_honest_people: u64,
}

pub async fn run(addresses: usize, json: bool, dir: &Path) -> Result<(), Error> {
    let mail = Arc::new(MailServer::start().await?);
    let setup = on_sale::shop(Setup::new(dir, CORE_NODES, 8), &mail, None);
    let measured = setup.limits(RequestLimits::SIGNING_IN).run(async |cluster| {
        let mut addresses = addresses;
        for verify_at_turn in [true, false] {
            let (nodes, mail) = (cluster.http_addresses(), mail.clone());
            let outcome = on_one_thread(move || sell(nodes, mail, addresses, verify_at_turn)).await?;
            print(json, &outcome);
            addresses = outcome.mailboxes;
        }
        Ok(())
    });
    measured.await
}

async fn sell(
    nodes: Vec<SocketAddr>,
    mail: Arc<MailServer>,
    addresses: usize,
    verify_at_turn: bool,
) -> Result<Outcome, Error> {
    let bearers = people::with_tokens(&nodes, "", PEOPLE + addresses).await?;
    let sale = Sale::create(nodes, verify_at_turn).await?;
    // Whether the person is a bot that has used a mailbox.
    let play = async |(number, bearer)| {
        let mut person = Person::new(number, bearer, sale.clone());
        if number < PEOPLE {
            person.buy().await;
            return Ok(false);
        }
        if verify_at_turn && !sign_in_near_turn(&mut person, number, &mail).await? {
            return Ok(false);
        }
        let bought = person.buy_up_to(4).await.unwrap_or(0);
        sale.bought_by_attackers.fetch_add(bought.into(), Ordering::Relaxed);
        Ok::<_, Error>(true)
    };
    let sold_out = async {
        watch(&sale).await?;
        sale.is_over.store(true, Ordering::Relaxed);
        Ok(())
    };
    let played = try_join_all(bearers.into_iter().enumerate().map(play));
    let (played, ()) = futures::future::try_join(played, sold_out).await?;
    Ok(Outcome {
        verify_at_turn,
        addresses,
        mailboxes: played.into_iter().filter(|has_mailbox| *has_mailbox).count(),
        seats_of_bots: sale.bought_by_attackers.load(Ordering::Relaxed),
        seats_of_honest_people: sale.bought.load(Ordering::Relaxed),
    })
}

/// Joins with an unverified address, and signs in with it when its turn is near. Returns false if the sale ends before.
async fn sign_in_near_turn(bot: &mut Person, number: usize, mail: &MailServer) -> Result<bool, Error> {
    let email = format!("bot-{number}@example.org");
    let join = calls::queue_join_unverified(&UnverifiedJoin {
        event_id: bot.sale.event.clone(),
        email: email.clone(),
    });
    bot.pause(0, 5_000).await;
    let token = ask(&mut bot.buyer, &join, "a join").await?.queue_token;
    while !bot.sale.is_over() {
        let status = bot.status(&token).await;
        let status = status.filter(|status| status.state() == QueueState::Waiting);
        if status.and_then(|it| it.people_ahead).is_some_and(|ahead| ahead < NEAR) {
            let code = mail.next_code(&email);
            let request = calls::code_request(&CodeRequest {
                email,
                language: Default::default(),
                return_to: None,
                early: false,
            });
            let start = calls::session_start(&SignInRequest {
                sign_in_id: ask(&mut bot.buyer, &request, "a request for a code").await?.sign_in_id,
                code: code.await?,
                role: None,
            });
            bot.bearer = bearer(&ask(&mut bot.buyer, &start, "a sign-in code").await?.token);
            return Ok(true);
        }
        bot.pause(500, 1_500).await;
    }
    Ok(false)
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "verified {}: bots with {} addresses and {} mailboxes bought {} seats, {PEOPLE} honest people {}",
            if self.verify_at_turn {
                "at the turn"
            } else {
                "before joining"
            },
            self.addresses,
            self.mailboxes,
            self.seats_of_bots,
            self.seats_of_honest_people
        )
    }
}
