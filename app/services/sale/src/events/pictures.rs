//! Download of the pictures of events and houses.

use api_types::problem::Problem;
use base::Context;
use base::halls::find::{parse_document, unknown};
use base::halls::without_metadata;
use bytes::Bytes;

/// The media type and the bytes of a picture. Earlier releases have stored pictures with their metadata.
///
/// # Errors
/// `DOCUMENT_UNKNOWN`, also for a hall plan; `NOT_READY` if no reachable node has the file.
pub async fn read(context: &Context, id: &str) -> Result<(&'static str, Bytes), Problem> {
    let picture = context.picture(id).ok_or_else(unknown)?;
    let loaded = context.load_document(parse_document(id)?).await?;
    let stored = loaded.ok_or_else(unknown)?.bytes();
    Ok((picture.kind, without_metadata(stored)))
}
