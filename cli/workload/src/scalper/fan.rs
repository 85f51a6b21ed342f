//! Somebody who wants a ticket at any price, and has an account with an e-mail address, to which tickets can be passed on.

use std::net::SocketAddr;
use std::time::Duration;

use http_client::bearer;
use serde_json::{Value, json};

use super::Error;
use crate::client::{Answer, Buyer};

/// The mail with the code is on the node as soon as its replica has applied the request.
const MAIL_TRIES: u32 = 100;
const MAIL_PAUSE: Duration = Duration::from_millis(50);

pub(super) struct Fan {
    pub(super) address: String,
    person: Buyer,
}

impl Fan {
    /// Signs in with a code from the development mailbox.
    pub(super) async fn sign_in(node: SocketAddr, address: String) -> Result<Self, Error> {
        let mut person = Buyer::new(node, String::new(), "");
        let wanted = json!({ "email": address });
        let requested = person.post("/api/v1/signin/codes", &wanted).await;
        if requested.status != 202 {
            return Err(Error::refused("a request for a code", &requested));
        }
        let code = read_code(&mut person, &address).await?;
        let entered = json!({ "sign_in_id": requested.json()["sign_in_id"], "code": code });
        let session = person.post("/api/v1/signin/sessions", &entered).await;
        match session.json()["token"].as_str() {
            Some(token) => person.headers = bearer(token),
            None => return Err(Error::refused("a code", &session)),
        }
        Ok(Self { address, person })
    }

    /// Accepts tickets, and returns how many of them show a code. Only for these the fan pays.
    pub(super) async fn accept(&mut self, tickets: &[String]) -> Result<u64, Error> {
        let accepted = tickets.iter().map(|ticket| json!({ "ticket_id": ticket }));
        let accepted = json!({ "tickets": accepted.collect::<Vec<Value>>() });
        let path = "/api/v1/ticket-offers/accept";
        let answer = self.person.post(path, &accepted).await;
        if answer.status != 204 {
            return Err(Error::refused("accepting tickets", &answer));
        }
        let mut shown = 0;
        for ticket in tickets {
            let answer = self.person.get(&format!("/api/v1/tickets/{ticket}")).await;
            match answer.json()["code"].as_str() {
                Some(code) => shown += u64::from(!code.is_empty()),
                None => return Err(Error::refused("a ticket", &answer)),
            }
        }
        Ok(shown)
    }
}

async fn read_code(person: &mut Buyer, address: &str) -> Result<String, Error> {
    let mut last = None;
    for _ in 0..MAIL_TRIES {
        let answer = person.get("/dev/mails").await;
        if let Some(code) = code_in(&answer, address) {
            return Ok(code);
        }
        last = Some(answer);
        tokio::time::sleep(MAIL_PAUSE).await;
    }
    let last = last.expect("there was a try");
    Err(Error::refused("the mailbox", &last))
}

/// The subject of the mail begins with the code.
fn code_in(mailbox: &Answer, address: &str) -> Option<String> {
    let mailbox = mailbox.json();
    let mut mails = mailbox["mails"].as_array()?.iter();
    let mail = mails.find(|mail| mail["to"] == address)?;
    let (code, _) = mail["subject"].as_str()?.split_once(' ')?;
    Some(code.to_owned())
}
