//! Handler of requests for sign-in codes.

use api_types::accounts::{CodeAnswer, CodeRequest};
use api_types::problem::Problem;
use base::clients::Client;
use http::request::Parts;
use sale::accounts::codes::{self, Requester};

use crate::CoreState;
use crate::extract::challenge_response;

pub async fn code_request(
    state: &CoreState,
    key: Option<String>,
    Client(client): Client,
    parts: &Parts,
    request: CodeRequest,
) -> Result<CodeAnswer, Problem> {
    let requester = Requester {
        client,
        domain: state.domain(&parts.headers).map(|domain| &**domain),
        response: challenge_response(&parts.headers),
    };
    let count = |step| {
        let (clients, now) = (&state.app.clients, state.backend.now());
        clients.request_code(&parts.extensions, &parts.headers, step, now)
    };
    codes::send(state, &state.app.challenges, requester, count, key, request).await
}
