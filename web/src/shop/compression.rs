//! Compression of pages and files (gzip).
//!
//! The page of a theatre's seats has 100 kB, and 8 kB compressed. Pages with secrets are not compressed: their size
//! would tell a listener something about the secrets (BREACH attack).

use api::gzip::is_accepted;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use base::gzip::gzip_fast;
use http::{HeaderValue, header};
use http_body_util::BodyExt;

use super::render::WithoutSecrets;

/// Smaller bodies fit into one packet anyway.
const BYTES_MIN: usize = 1_400;

/// Middleware that compresses text.
pub async fn compress(request: Request, next: Next) -> Response {
    let is_accepted = is_accepted(request.headers());
    let mut response = next.run(request).await;
    // Pictures are kept by caches, which must not give compressed ones to everyone.
    let vary = HeaderValue::from_static("Accept-Encoding");
    response.headers_mut().entry(header::VARY).or_insert(vary);
    let headers = response.headers();
    let starts_with = |name, start: &str| {
        let value: Option<&HeaderValue> = headers.get(name);
        value.is_some_and(|value| value.as_bytes().starts_with(start.as_bytes()))
    };
    let is_text = starts_with(header::CONTENT_TYPE, "text/") || starts_with(header::CONTENT_TYPE, "image/svg");
    let has_secrets =
        starts_with(header::CACHE_CONTROL, "no-store") && response.extensions().get::<WithoutSecrets>().is_none();
    if !is_accepted || !is_text || has_secrets || headers.contains_key(header::CONTENT_ENCODING) {
        return response;
    }
    let (mut parts, body) = response.into_parts();
    // Pages are rendered completely before they are sent, so this neither waits nor fails.
    let Ok(body) = body.collect().await else {
        return Response::from_parts(parts, axum::body::Body::empty());
    };
    let mut bytes = body.to_bytes();
    if bytes.len() >= BYTES_MIN {
        bytes = gzip_fast(&bytes);
        let gzip = HeaderValue::from_static("gzip");
        parts.headers.insert(header::CONTENT_ENCODING, gzip);
        parts.headers.remove(header::CONTENT_LENGTH);
    }
    Response::from_parts(parts, bytes.into())
}
