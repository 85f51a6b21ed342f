//! Somebody who wants a ticket at any price, and has an account with an e-mail address, to which tickets can be passed on.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::accounts::{CodeRequest, MailList, SignInRequest};
use api_types::after_sale::{AcceptRequest, AcceptedTicket};
use api_types::client::calls;
use http_client::bearer;

use super::Error;
use crate::client::Buyer;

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
        let mut person = Buyer::new(node, String::new(), "").repeating();
        let request = calls::code_request(&CodeRequest {
            email: address.clone(),
            language: Default::default(),
            return_to: None,
        });
        let requested = person.call(&request).await;
        let Some(sign_in) = requested.of(&request) else {
            return Err(Error::refused("a request for a code", &requested));
        };
        let code = read_code(&mut person, &address).await?;
        let start = calls::session_start(&SignInRequest {
            sign_in_id: sign_in.sign_in_id,
            code,
            role: None,
        });
        let session = person.call(&start).await;
        match session.of(&start) {
            Some(session) => person.headers = bearer(&session.token),
            None => return Err(Error::refused("a code", &session)),
        }
        Ok(Self { address, person })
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
        let answer = self.person.call(&accept).await;
        if answer.status != 204 {
            return Err(Error::refused("accepting tickets", &answer));
        }
        let mut shown = 0;
        for ticket in tickets {
            let show = calls::ticket_show(ticket);
            let answer = self.person.call(&show).await;
            match answer.of(&show) {
                Some(ticket) => shown += u64::from(!ticket.code.is_empty()),
                None => return Err(Error::refused("a ticket", &answer)),
            }
        }
        Ok(shown)
    }
}

async fn read_code(person: &mut Buyer, address: &str) -> Result<String, Error> {
    let (list, mut last) = (calls::dev_mails(), None);
    for _ in 0..MAIL_TRIES {
        let answer = person.call(&list).await;
        if let Some(code) = answer.of(&list).and_then(|mails| code_in(&mails, address)) {
            return Ok(code);
        }
        last = Some(answer);
        tokio::time::sleep(MAIL_PAUSE).await;
    }
    let last = last.expect("there was a try");
    Err(Error::refused("the mailbox", &last))
}

/// The subject of the mail begins with the code.
fn code_in(mailbox: &MailList, address: &str) -> Option<String> {
    let mail = mailbox.mails.iter().find(|mail| mail.to == address)?;
    let (code, _) = mail.subject.split_once(' ')?;
    Some(code.to_owned())
}
