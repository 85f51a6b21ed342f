//! Upload of the pictures of events and houses.

use api_types::halls::PictureAnswer;
use api_types::problem::{Code, Problem};
use base::Context;
use base::address_block::AddressBlock;
use base::auth::AuditContext;
use bytes::Bytes;
use catalogue::text;
use people::HouseId;

use super::{scale, upload};

/// Photographs of phones have up to 12 MB.
pub const FILE_BYTES_MAX: usize = 16 << 20;

/// Scales a picture down if necessary, and stores it for `house`, which [`upload::authorize_picture`] has returned.
pub async fn create(
    context: &Context,
    house: HouseId,
    client: Option<AddressBlock>,
    audit: &AuditContext,
    file: Bytes,
) -> Result<PictureAnswer, Problem> {
    let permit = context.admit_upload(client).await?;
    let prepared = permit.read(move || scale::prepare(file)).await?;
    let picture = prepared.map_err(|why| Problem::new(Code::PICTURE_INVALID, why))?;
    let audit_entry = audit.entry(context, "picture.create", format!("{} bytes", picture.len()));
    let id = upload::store(context, picture, house, audit_entry).await?;
    Ok(PictureAnswer {
        picture_id: text::id(id.0),
    })
}
