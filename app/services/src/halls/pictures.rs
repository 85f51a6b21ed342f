//! Upload and download of the pictures of events and houses.

use std::sync::Arc;

use api_types::halls::PictureAnswer;
use api_types::problem::{Code, Problem};
use bytes::Bytes;
use catalogue::backend::Backend;
use catalogue::text;
use people::HouseId;

use super::find::{parse_document, unknown};
use super::{image, scale, upload};
use crate::Context;
use crate::auth::AuditContext;
use crate::clients::AddressBlock;

/// Photographs of phones have up to 12 MB.
pub const FILE_BYTES_MAX: usize = 16 << 20;

/// Scales a picture down if necessary, and stores it for `house`, which [`upload::authorize`] has returned.
pub async fn create(
    context: &Context,
    house: HouseId,
    client: Option<AddressBlock>,
    audit: &AuditContext,
    file: Bytes,
) -> Result<PictureAnswer, Problem> {
    let prepared = context
        .imports
        .run(client, move || scale::prepare(file))
        .await?;
    let picture = prepared.map_err(|why| Problem::new(Code::PICTURE_INVALID, why))?;
    let audit_entry = audit.entry(
        context,
        "picture.create",
        format!("{} bytes", picture.len()),
    );
    let id = upload::store(context, picture, house, audit_entry).await?;
    Ok(PictureAnswer {
        picture_id: text::id(id.0),
    })
}

/// The media type and the bytes of a picture.
///
/// # Errors
/// `DOCUMENT_UNKNOWN`, also for a hall plan.
pub fn read(backend: &dyn Backend, id: &str) -> Result<(&'static str, Arc<[u8]>), Problem> {
    let bytes = backend.document(parse_document(id)?).ok_or_else(unknown)?;
    let picture = image::recognise(&bytes).map_err(|_| unknown())?;
    Ok((picture.kind, bytes))
}
