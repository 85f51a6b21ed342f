//! A person who wants a ticket at any price, and has an account with an email address, to which tickets can be
//! transferred.

use std::net::SocketAddr;

use api_types::after_sale::{AcceptRequest, AcceptedTicket};
use api_types::client::calls;
use http_client::Connection;
use ops::entropy::random_hex;

use crate::bench::harness::{Error, ask, expect, people};
use crate::client::Buyer;

pub(super) struct Fan {
    pub(super) address: String,
    person: Buyer,
}

impl Fan {
    /// Signs in new fans, with codes from the development mailbox.
    pub(super) async fn sign_in(node: SocketAddr, count: usize) -> Result<Vec<Self>, Error> {
        let run = random_hex(4);
        let address = |number| format!("fan{number}.{run}@example.org");
        let addresses: Vec<_> = (0..count).map(address).collect();
        let bearers = people::sign_in(&mut [Connection::new(node)], &addresses).await?;
        let fan = |(address, bearer)| Self {
            address,
            person: Buyer::new(node, bearer, "").repeating(),
        };
        Ok(addresses.into_iter().zip(bearers).map(fan).collect())
    }

    /// Accepts tickets, and returns how many of them show a code. Only for these the fan pays.
    pub(super) async fn accept(&mut self, tickets: &[String]) -> Result<u64, Error> {
        let accepted = |ticket: &String| AcceptedTicket {
            ticket_id: ticket.clone(),
            answers: Default::default(),
        };
        let accept = calls::ticket_offer_accept(&AcceptRequest {
            tickets: tickets.iter().map(accepted).collect(),
        });
        expect("accepting tickets", 204, self.person.call(&accept).await)?;
        let mut shown = 0;
        for ticket in tickets {
            let ticket = ask(&mut self.person, &calls::ticket_show(ticket), "a ticket").await?;
            shown += u64::from(!ticket.code.is_empty());
        }
        Ok(shown)
    }
}
