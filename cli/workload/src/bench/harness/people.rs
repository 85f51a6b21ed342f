//! Many people, each as an `Authorization` header line: with development tokens, or signed in with the codes in a
//! development node's mailbox.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use api_types::accounts::{CodeRequest, SignInRequest};
use api_types::client::calls;
use futures::{StreamExt, TryStreamExt, stream};
use http_client::{Connection, bearer};
use ops::entropy::random_hex;

use super::{Error, Wait, connections, in_parts, send};
use crate::client::{ClusterClient, open_event};

/// Development tokens that are requested concurrently.
const TOKEN_REQUESTS: usize = 32;
/// People who sign in together. The mailbox shows the newest 200 emails.
const GROUP: usize = 192;
/// How long the node with the mailbox may take to apply the others' requests.
const MAIL_TIMEOUT: Duration = Duration::from_secs(30);
const MAIL_PAUSE: Duration = Duration::from_millis(5);

/// New buyers with development tokens, whose subjects begin with `prefix`.
pub async fn with_tokens(nodes: &[SocketAddr], prefix: &str, count: usize) -> Result<Vec<String>, Error> {
    let (client, run) = (ClusterClient::new(nodes, TOKEN_REQUESTS), random_hex(4));
    let buyer = async |number: usize| {
        let subject = format!("{prefix}{run}-{number}");
        Ok(bearer(&open_event::token(&client, &subject, "buyer").await?))
    };
    let buyers = stream::iter(0..count).map(buyer);
    buyers.buffered(TOKEN_REQUESTS).try_collect().await
}

/// New people with sessions.
pub async fn signed_in(nodes: &[SocketAddr], count: usize) -> Result<Vec<String>, Error> {
    let run = random_hex(4);
    let email = |number| format!("{run}-{number}@example.org");
    with_addresses(nodes, &(0..count).map(email).collect::<Vec<_>>()).await
}

/// The sessions of any number of email addresses, in their order.
pub async fn with_addresses(nodes: &[SocketAddr], emails: &[String]) -> Result<Vec<String>, Error> {
    let mut connections = connections(nodes, GROUP.min(emails.len()));
    let mut bearers = Vec::with_capacity(emails.len());
    for group in emails.chunks(GROUP) {
        bearers.extend(sign_in(&mut connections, group).await?);
    }
    Ok(bearers)
}

/// Requests a code for each email address, and starts a session with it. All codes must fit into the mailbox.
pub async fn sign_in(connections: &mut [Connection], emails: &[String]) -> Result<Vec<String>, Error> {
    let sign_ins = in_parts(connections, emails, async |connection, email| {
        let request = calls::code_request(&CodeRequest {
            early: false,
            email: email.clone(),
            language: Default::default(),
            return_to: None,
        });
        send(connection, &request, "", "a request for a code").await
    });
    let sign_ins = sign_ins.await?;
    let codes = read_codes(&mut connections[0], emails).await?;
    let starts = sign_ins.into_iter().zip(codes).map(|(sign_in, code)| {
        calls::session_start(&SignInRequest {
            sign_in_id: sign_in.sign_in_id,
            code,
            role: None,
        })
    });
    let starts: Vec<_> = starts.collect();
    let bearers = in_parts(connections, &starts, async |connection, start| {
        let session = send(connection, start, "", "a sign-in code").await?;
        Ok(bearer(&session.token))
    });
    bearers.await
}

/// The code of each address.
async fn read_codes(connection: &mut Connection, emails: &[String]) -> Result<Vec<String>, Error> {
    let (list, wait) = (calls::dev_mails(), Wait::new(MAIL_TIMEOUT, MAIL_PAUSE));
    loop {
        let mails = send(connection, &list, "", "the mailbox").await?.mails;
        let subjects: BTreeMap<_, _> = mails.iter().map(|it| (&it.to, &it.subject)).collect();
        // The subject begins with the code.
        let code = |email| Some(subjects.get(email)?.split(' ').next()?.to_owned());
        if let Some(codes) = emails.iter().map(code).collect() {
            return Ok(codes);
        }
        wait.pause("a sign-in code").await?;
    }
}
