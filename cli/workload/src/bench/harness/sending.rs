//! Requests for which any answer but the expected one ends the benchmark. `what` names a request in the error.

use std::time::Duration;

use api_types::client::Call;
use http_client::{Connection, Reply, Request};

use super::Error;
use crate::client::{Answer, Buyer, ClusterClient, Repeat, Timeouts, api_adapter};

const GET_TIMEOUT: Duration = Duration::from_secs(60);

/// Sends a request until its answer is final. `read` returns `None` for an answer that a correct server does not give.
pub async fn send_raw<T>(
    repeat: Repeat,
    connection: &mut Connection,
    request: &Request<'_>,
    what: &str,
    read: impl FnOnce(&Reply<'_>) -> Option<T>,
) -> Result<T, Error> {
    let answered = repeat.call(connection, request, |result| {
        let reply = result.map_err(|source| Error::call(what, source))?;
        read(&reply).ok_or_else(|| Error::unexpected(what, reply.status, reply.body))
    });
    answered.await
}

/// Sends a call until it is answered with anything but 503.
pub async fn send<T, Q>(connection: &mut Connection, call: &Call<T, Q>, headers: &str, what: &str) -> Result<T, Error> {
    let request = api_adapter::request(call, headers);
    let read = |reply: &Reply<'_>| api_adapter::answer(call, reply.status, reply.body).ok();
    send_raw(Repeat::Unavailable, connection, &request, what, read).await
}

/// Sends one `GET` request, and returns the answer with any status.
pub async fn get<'a>(connection: &'a mut Connection, path: &str) -> Result<Reply<'a>, Error> {
    let reply = connection.call(&Request::get(path), GET_TIMEOUT).await;
    reply.map_err(|source| Error::call(path, source))
}

/// Sends a call as this person.
pub async fn ask<T, Q>(person: &mut Buyer, call: &Call<T, Q>, what: &str) -> Result<T, Error> {
    let answer = person.call(call).await;
    answer.of(call).ok_or_else(|| Error::refused(what, &answer))
}

/// Sends a call to the node with this index, and then to the others until one gives a final answer.
pub async fn ask_cluster<T, Q>(
    client: &ClusterClient,
    node: usize,
    call: &Call<T, Q>,
    headers: &str,
    timeouts: Timeouts,
) -> Result<Answer, Error> {
    let request = api_adapter::request(call, headers);
    let answered = client.call(node, &request, timeouts).await;
    let answered = answered.map_err(|_| Error::Failed(format!("no node answered {}", call.target())))?;
    let http_client::Answer { status, body, .. } = answered.answer;
    Ok(Answer { status, body })
}

/// # Errors
/// The answer has another status.
pub fn expect(what: &str, status: u16, answer: Answer) -> Result<Answer, Error> {
    if answer.status == status {
        Ok(answer)
    } else {
        Err(Error::refused(what, &answer))
    }
}
