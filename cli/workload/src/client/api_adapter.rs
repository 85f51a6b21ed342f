//! Adapter from the typed API client to the HTTP client.

use api_types::client::{Call, Refusal};
use bytes::Bytes;
use http_client::Request;
use hyper::StatusCode;

/// The request of a call. `headers` are sent instead of the call's own, so that a client can render them once for many
/// requests.
pub fn request<'a, T, Q>(call: &'a Call<T, Q>, headers: &'a str) -> Request<'a> {
    Request {
        method: call.method().as_str(),
        path: call.target(),
        headers,
        body: call.body(),
    }
}

/// Reads the response to a call.
///
/// # Errors
/// The server's refusal. It is unreadable if the status is invalid or the body is not what the route declares.
pub fn answer<T, Q>(call: &Call<T, Q>, status: u16, body: &[u8]) -> Result<T, Refusal> {
    let status = StatusCode::from_u16(status).map_err(Refusal::unreadable)?;
    call.answer(status, &Bytes::copy_from_slice(body))
}
