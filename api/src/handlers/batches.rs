//! Handler of the preview of a guest list.

use api_types::imports::{GuestListPreview, ImportQuery};
use api_types::problem::Problem;
use back_office::office::guest_list;
use base::clients::Client;
use base::identity::Caller;

use crate::CoreState;
use crate::arguments::Upload;

pub async fn guest_list_preview(
    state: &CoreState,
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
