//! Extractors for the handlers of pages.

use axum::extract::{FromRequestParts, Path, Query};
use catalogue::text;
use http::request::Parts;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::visitor::{Failure, Form};

/// The id in a path, in the form in which the API writes it. Anything else is answered like an unknown path.
pub struct Id(pub String);

impl FromRequestParts<()> for Id {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, (): &()) -> Result<Self, Failure> {
        let path = Path::<String>::from_request_parts(parts, &()).await;
        let id = path.ok().and_then(|Path(id)| text::parse_id(&id));
        id.map(|id| Self(text::id(id))).ok_or(Failure::NotFound)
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
