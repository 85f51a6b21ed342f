//! Pictures of events.

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use serde::Serialize;
use utoipa::ToSchema;

use super::find::{FOR_EVER, parse_document, unknown};
use super::{image, scale, upload};
use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::clients::Client;
use crate::extract::{self, PathText};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

/// Photographs of phones have up to 12 MB.
const FILE_BYTES_MAX: usize = 16 << 20;

#[derive(Serialize, ToSchema)]
pub struct PictureAnswer {
    pub picture_id: String,
}

/// Stores a picture for an event: JPEG, PNG or WebP, at most 16 MiB. One above 1 MiB or 4000 pixels on a side is made smaller.
#[utoipa::path(post, path = "/api/v1/pictures", tag = "halls",
    params(("Usher-House" = Option<String>, Header, description = "the house to which it belongs; by default the caller's first one")),
    request_body(content = Vec<u8>, content_type = "image/jpeg"),
    responses((status = 201, body = PictureAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    request: Request,
) -> Result<Response, Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::Sale)?;
    let (parts, body) = request.into_parts();
    let picture = extract::file(&parts.headers, body, FILE_BYTES_MAX).await?;
    let prepared = state
        .imports
        .run(client, move || scale::prepare(picture))
        .await?;
    let picture = prepared.map_err(|why| Problem::new(Code::PICTURE_INVALID, why))?;
    let audit_entry = audit.entry(&state, "picture.create", format!("{} bytes", picture.len()));
    let id = upload::store(&state, picture, house, audit_entry).await?;
    let answer = PictureAnswer {
        picture_id: text::id(id.0),
    };
    Ok((StatusCode::CREATED, axum::Json(answer)).into_response())
}

/// A picture.
#[utoipa::path(get, path = "/api/v1/pictures/{id}", tag = "halls", params(("id" = String, Path)),
    responses((status = 200, content_type = "image/jpeg", body = Vec<u8>),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let picture = state
        .backend
        .document(parse_document(&id)?)
        .ok_or_else(unknown)?;
    // Hall plans have addresses of their own.
    let known = image::recognise(&picture).map_err(|_| unknown())?;
    let headers = [
        (header::CONTENT_TYPE, known.kind),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    Ok((FOR_EVER, headers, picture.to_vec()).into_response())
}
