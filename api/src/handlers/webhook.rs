//! Handler of the payment provider's webhooks.

use api_types::problem::{Code, Problem};
use http::HeaderMap;

use crate::CoreState;
use crate::arguments::Upload;

pub async fn webhook(state: &CoreState, gateway: &str, headers: &HeaderMap, file: Upload<'_>) -> Result<(), Problem> {
    let account = state.accounts.of_webhook(gateway);
    let account = account.ok_or_else(|| Problem::new(Code::NOT_FOUND, "no such gateway"))?;
    sale::payment_notices::receive(state, account, headers, &file.read().await?).await
}
