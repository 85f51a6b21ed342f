//! Sessions for many people, started with the codes in a development node's mailbox.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::accounts::{CodeRequest, SignInRequest};
use api_types::client::{Call, calls};
use futures::future::try_join_all;
use http_client::{Connection, bearer};

use super::Error;
use super::waiting_room::send;
use crate::random::random_hex;

/// People who sign in together. The mailbox shows the newest 200 emails.
const GROUP: usize = 192;
/// How long the node with the mailbox may take to apply the others' requests.
const MAIL_TIMEOUT: Duration = Duration::from_secs(30);
const MAIL_PAUSE: Duration = Duration::from_millis(5);

/// Returns the `Authorization` header line of each new person.
pub(crate) async fn sign_in(targets: &[SocketAddr], people: usize) -> Result<Vec<String>, Error> {
    let connections = targets.iter().cycle().take(GROUP.min(people));
    let mut connections: Vec<_> = connections.map(|it| Connection::new(*it)).collect();
    let (run, mut bearers) = (random_hex(4), Vec::with_capacity(people));
    while bearers.len() < people {
        let numbers = bearers.len()..people.min(bearers.len() + GROUP);
        let email = |number| format!("{run}-{number}@example.org");
        let emails: Vec<_> = numbers.map(email).collect();
        let requests = emails.iter().map(|email| {
            calls::code_request(&CodeRequest {
                email: email.clone(),
                language: Default::default(),
                return_to: None,
            })
        });
        let sign_ins = send_all(&mut connections, requests, "a request for a code").await?;
        let codes = read_codes(&mut connections[0], &emails).await?;
        let starts = sign_ins.into_iter().zip(codes).map(|(sign_in, code)| {
            calls::session_start(&SignInRequest {
                sign_in_id: sign_in.sign_in_id,
                code,
                role: None,
            })
        });
        let sessions = send_all(&mut connections, starts, "a sign-in code").await?;
        bearers.extend(sessions.iter().map(|session| bearer(&session.token)));
    }
    Ok(bearers)
}

/// Sends each call over a connection of its own.
async fn send_all<T>(
    connections: &mut [Connection],
    calls: impl Iterator<Item = Call<T>>,
    what: &'static str,
) -> Result<Vec<T>, Error> {
    let calls: Vec<_> = calls.collect();
    let mut sent = Vec::new();
    for (connection, call) in connections.iter_mut().zip(&calls) {
        sent.push(send(connection, call, "", what));
    }
    try_join_all(sent).await
}

/// The code of each address.
async fn read_codes(connection: &mut Connection, emails: &[String]) -> Result<Vec<String>, Error> {
    let (start, what) = (Instant::now(), "the mailbox");
    loop {
        let mails = send(connection, &calls::dev_mails(), "", what).await?.mails;
        let subjects: BTreeMap<_, _> = mails.iter().map(|it| (&it.to, &it.subject)).collect();
        // The subject begins with the code.
        let code = |email| Some(subjects.get(email)?.split(' ').next()?.to_owned());
        if let Some(codes) = emails.iter().map(code).collect() {
            return Ok(codes);
        }
        if start.elapsed() > MAIL_TIMEOUT {
            let (status, body) = (200, "a sign-in code is missing".to_owned());
            return Err(Error::Unexpected { what, status, body });
        }
        tokio::time::sleep(MAIL_PAUSE).await;
    }
}
