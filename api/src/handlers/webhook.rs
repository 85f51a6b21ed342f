//! Handler of the payment provider's webhooks.

use api_types::problem::{Code, Problem};
use http::HeaderMap;

use crate::CoreState;
use crate::arguments::Upload;

pub async fn webhook(
    state: &CoreState,
    gateway: &str,
    headers: &HeaderMap,
    file: Upload<'_>,
) -> Result<(), Problem> {
    if gateway != state.gateway.name() {
        return Err(Problem::new(Code::NOT_FOUND, "no such gateway"));
    }
    sale::payment_notices::receive(state, headers, &file.read().await?).await
}
