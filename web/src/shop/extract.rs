//! Extractors for the handlers of pages.

use axum::extract::{FromRequestParts, Path, Query};
use catalogue::text;
use http::request::Parts;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::slugs::EVENT_HEADER;
use super::visitor::{Failure, Form, Visitor};

/// The id in a path, in the form in which the API writes it. Below `/e/`, a slug stands for its event's id. Anything
/// else is answered like an unknown path.
pub struct Id(pub String);

impl FromRequestParts<()> for Id {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, (): &()) -> Result<Self, Failure> {
        let path = Path::<String>::from_request_parts(parts, &()).await;
        let Path(segment) = path.map_err(|_| Failure::NotFound)?;
        if let Some(id) = text::parse_id(&segment) {
            return Ok(Self(text::id(id)));
        }
        if !parts.uri.path().starts_with("/e/") {
            return Err(Failure::NotFound);
        }
        let visitor = Visitor::of(&parts.extensions)?;
        let event = visitor.shop.event_named(&segment);
        let id = text::id(event.ok_or(Failure::NotFound)?.0);
        if let Ok(value) = id.parse() {
            visitor.add_header(EVENT_HEADER, value);
        }
        Ok(Self(id))
    }
}

/// The query of a page's address. Parameters that cannot be read count as absent.
pub struct Params<T>(pub T);

impl<T: DeserializeOwned + Default> FromRequestParts<()> for Params<T> {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, (): &()) -> Result<Self, Failure> {
        let query = Query::try_from_uri(&parts.uri);
        Ok(Self(query.map(|Query(query)| query).unwrap_or_default()))
    }
}

/// The query with which a redirect names the action that has succeeded, so that the next page can confirm it.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Done {
    pub done: String,
}

/// The form that the visitor's middleware has admitted and read.
impl FromRequestParts<()> for Form {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, (): &()) -> Result<Self, Failure> {
        parts.extensions.remove().ok_or(Failure::Internal)
    }
}
