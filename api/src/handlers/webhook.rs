//! Handler of the payment provider's webhooks.

use api_types::problem::{Code, Problem};
use http::HeaderMap;

use crate::AppState;
use crate::arguments::Upload;

pub async fn webhook(
    state: &AppState,
    gateway: &str,
    headers: &HeaderMap,
    file: Upload<'_>,
) -> Result<(), Problem> {
    if gateway != state.gateway.name() {
        return Err(Problem::new(Code::NOT_FOUND, "no such gateway"));
    }
    services::webhook::receive(state, headers, &file.read().await?).await
}
