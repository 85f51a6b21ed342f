//! Handler of the preview of a guest list.

use api_types::imports::{GuestListPreview, ImportQuery};
use api_types::problem::Problem;
use services::auth::Caller;
use services::clients::Client;
use services::office::guest_list;

use crate::AppState;
use crate::arguments::Upload;

pub async fn guest_list_preview(
    state: &AppState,
    caller: Caller,
    client: Client,
    event_id: &str,
    query: ImportQuery,
    file: Upload<'_>,
) -> Result<GuestListPreview, Problem> {
    guest_list::authorize(state, &caller, event_id).await?;
    let file = file.read().await?;
    guest_list::preview(state, client, &query, file).await
}
