//! Visitors who ask for sign-in codes for addresses that the mail server refuses. The codes of other people must not
//! wait for them.
//!
//! The deadline is measured on the settled cluster, where no other fault can delay an email. The refused emails from
//! the time of the faults are then still due, and a new leader has no record of their attempts.
//!
//! The codes for other addresses have to arrive within 15 seconds. This check takes the place of the drill.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use serde_json::json;

use super::World;
use super::accounts::CODES;
use super::drills::within;
use crate::checker::Violation;
use crate::client::Client;
use crate::history::History;
use crate::mailbox::REFUSED_DOMAIN;

/// From the answer to a request for a code until its arrival.
const DEADLINE: Duration = Duration::from_secs(15);
/// For the first email, before which the sender can still pause after a fault of the mail server.
const RECOVERED_WITHIN: Duration = Duration::from_secs(90);
const TRIES: u32 = 12;

struct Visitor {
    client: Client<World>,
    world: Arc<World>,
}

/// One burst at any time of the faults.
pub async fn work(world: Arc<World>, history: Arc<History>) {
    let visitor = Visitor::new(&world, &history, "careless");
    visitor.client.pause(0, world.scenario.duration_ms).await;
    visitor.send_burst().await;
}

/// Another burst, and good addresses during it and after it.
pub async fn check(world: &Arc<World>, history: &Arc<History>) -> Option<Violation> {
    let visitor = Visitor::new(world, history, "impatient");
    let played = async {
        visitor.await_code("first", RECOVERED_WITHIN).await?;
        visitor.send_burst().await;
        for name in ["second", "third"] {
            visitor.client.pause(0, 4_000).await;
            visitor.await_code(name, DEADLINE).await?;
        }
        world.count("a code overtakes refused addresses");
        Ok(())
    };
    played.await.err().map(|found| Violation {
        property: "mails_are_sent",
        found,
    })
}

impl Visitor {
    fn new(world: &Arc<World>, history: &Arc<History>, name: &str) -> Self {
        Self {
            client: Client::new(world.clone(), history.clone(), world.scenario.entropy, name),
            world: world.clone(),
        }
    }

    /// Returns the status or the error code.
    async fn request_code(&self, email: String) -> String {
        let body = json!({ "email": email });
        let asked = self.client.call_until_final(TRIES, "POST", CODES, Some(&email), &body);
        let answer = asked.await.code();
        let line = format!("a code for {email}: {answer}");
        self.client.history().note(&line);
        answer
    }

    async fn send_burst(&self) {
        let address = |number| format!("{}{number}@{REFUSED_DOMAIN}", self.client.name());
        let addresses = (0..self.world.scenario.refused_addresses).map(address);
        join_all(addresses.map(|email| self.request_code(email))).await;
    }

    async fn await_code(&self, name: &str, deadline: Duration) -> Result<(), String> {
        let email = format!("{name}-{}@example.org", self.client.name());
        let answer = self.request_code(email.clone()).await;
        if answer != "202" {
            return Err(format!("the request for a code for {email} gets {answer}"));
        }
        within(deadline, async || {
            let code = self.world.mailbox.code(&email).map(drop);
            code.ok_or_else(|| format!("the code for {email} still waits behind refused addresses"))
        })
        .await
    }
}
