//! CPU time of a node for a sign-in and for a reservation, over HTTP and one request at a time.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::accounts::{CodeRequest, SignInRequest};
use api_types::client::calls;
use http_client::bearer;

use super::{Error, event_request, until};
use crate::client::{Buyer, ClusterClient, open_event};
use crate::load::cpu;
use crate::random::random_hex;

/// Codes that are read from the development mailbox at once. It shows the newest 200.
const CODES_AT_ONCE: u32 = 100;
/// The idle node is observed for about as long as the requests take.
const IDLE_TIME_PER_REQUEST: Duration = Duration::from_millis(3);

pub(super) struct Costs {
    pub(super) sign_in_us: f64,
    pub(super) reservation_us: f64,
}

pub(super) async fn measure(node: SocketAddr, pid: u32, count: u32) -> Result<Costs, Error> {
    // With spare seats, so that the last pairs are as easy to find as the first.
    let event = open_event::submit(&[node], &event_request("Probe", 4 * count)).await?;
    let mut person = Buyer::new(node, String::new(), &event.id).repeating();
    let show = calls::event_show(&event.id);
    let is_open = async || person.call(&show).await.json()["sale"] == "open";
    until("a sale to open", is_open).await?;
    let (client, mut buyers) = (ClusterClient::new(&[node], 1), Vec::new());
    for _ in 0..count {
        let token = open_event::token(&client, &random_hex(8), "buyer").await?;
        buyers.push(bearer(&token));
    }

    let sign_ins = async {
        for first in (0..count).step_by(CODES_AT_ONCE as usize) {
            sign_in(&mut person, CODES_AT_ONCE.min(count - first)).await?;
        }
        Ok(())
    };
    let sign_in_us = cost_us(pid, count, sign_ins).await?;
    let reservations = async {
        for headers in buyers {
            person.headers = headers;
            let answer = person.reserve_best(2).await;
            if answer.status != 201 {
                return Err(Error::refused("a reservation", &answer));
            }
        }
        Ok(())
    };
    Ok(Costs {
        sign_in_us,
        reservation_us: cost_us(pid, count, reservations).await?,
    })
}

/// CPU time per request, less what the node uses without requests, for example to update its read model.
async fn cost_us(
    pid: u32,
    count: u32,
    requests: impl Future<Output = Result<(), Error>>,
) -> Result<f64, Error> {
    let (before, started) = (cpu::seconds(pid)?, Instant::now());
    tokio::time::sleep(IDLE_TIME_PER_REQUEST * count).await;
    let idle_share = (cpu::seconds(pid)? - before) / started.elapsed().as_secs_f64();
    let (before, started) = (cpu::seconds(pid)?, Instant::now());
    requests.await?;
    let seconds = cpu::seconds(pid)? - before - idle_share * started.elapsed().as_secs_f64();
    Ok(seconds.max(0.0) * 1e6 / f64::from(count))
}

/// New people request a code each, and start a session with it.
async fn sign_in(person: &mut Buyer, count: u32) -> Result<(), Error> {
    let mut requested = Vec::new();
    for _ in 0..count {
        let email = format!("{}@example.org", random_hex(8));
        let request = calls::code_request(&CodeRequest {
            email: email.clone(),
            language: Default::default(),
            return_to: None,
        });
        let answer = person.call(&request).await;
        let sign_in = answer.of(&request);
        let sign_in = sign_in.ok_or_else(|| Error::refused("a request for a code", &answer))?;
        requested.push((email, sign_in.sign_in_id));
    }
    let list = calls::dev_mails();
    let answer = person.call(&list).await;
    let mailbox = answer.of(&list);
    let mailbox = mailbox.ok_or_else(|| Error::refused("the mailbox", &answer))?;
    for (email, sign_in_id) in requested {
        // The subject begins with the code.
        let mail = mailbox.mails.iter().find(|mail| mail.to == email);
        let code = mail.and_then(|mail| mail.subject.split(' ').next());
        let code = code.ok_or_else(|| Error::Failed(format!("{email} has got no code")))?;
        let start = calls::session_start(&SignInRequest {
            sign_in_id,
            code: code.to_owned(),
            role: None,
        });
        let answer = person.call(&start).await;
        if answer.of(&start).is_none() {
            return Err(Error::refused("a code", &answer));
        }
    }
    Ok(())
}
