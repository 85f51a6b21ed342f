//! Handler of requests for sign-in codes.

use api_types::accounts::{CodeAnswer, CodeRequest};
use api_types::problem::Problem;
use http::request::Parts;
use services::accounts::codes::{self, Requester};
use services::clients::Client;

use crate::AppState;
use crate::extract::challenge_response;

pub async fn code_request(
    state: &AppState,
    key: Option<String>,
    Client(client): Client,
    parts: &Parts,
    request: CodeRequest,
) -> Result<CodeAnswer, Problem> {
    let requester = Requester {
        client,
        response: challenge_response(&parts.headers),
    };
    let count = || {
        state
            .clients
            .request_code(&parts.extensions, &parts.headers, state.backend.now())
    };
    codes::send(state, &state.challenges, requester, count, key, request).await
}
