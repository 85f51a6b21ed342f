//! The trial's bar, which is inserted into the pages of the shop and of the back office.
//!
//! Only pages with the shop's header get it. That leaves out previews of emails, the widget for other websites, and
//! `/gate`, which browsers store beyond the end of the trial.

use axum::body::to_bytes;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};

const HEAD: &str =
    r#"<link rel="stylesheet" href="/try/assets/bar.css"><script type="module" src="/try/assets/bar.js"></script>"#;
const BAR: &str = include_str!("../../../templates/trial/bar.html");
/// The form of the bar's buttons comes last, so that it is not the first form that a page's script finds.
const FORM: &str = r#"<form id="trial-form" method="post" hidden></form>"#;

pub const SHOP_HEADER: &str = r#"<header class="strip"#;

/// Middleware around the node's router.
pub async fn add(mut request: Request, next: Next) -> Response {
    // The node's files are served as they are. Compressing anything else gains nothing on loopback.
    if !request.uri().path().starts_with("/assets/") {
        request.headers_mut().remove(header::ACCEPT_ENCODING);
    }
    // Browsers store these copies of tickets for times without a connection.
    let is_stored = request.uri().query() == Some("kept=true");
    let response = next.run(request).await;
    if is_stored {
        response
    } else {
        rewrite(response, |html| insert(html, SHOP_HEADER, "", "")).await
    }
}

/// Inserts the bar and `body` before the first `marker`, and `head` at the end of the head. `None` without the marker.
pub fn insert(html: &str, marker: &str, head: &str, body: &str) -> Option<String> {
    let (start, rest) = html.split_once("</head>")?;
    let (before, rest) = rest.split_once(marker)?;
    let (after, end) = rest.rsplit_once("</body>")?;
    Some(format!(
        "{start}{HEAD}{head}</head>{before}{BAR}{body}{marker}{after}{FORM}</body>{end}"
    ))
}

/// Replaces the body of an HTML response, unless `change` returns `None`. Other responses, which can be streams, are
/// not read.
pub async fn rewrite(response: Response, change: impl FnOnce(&str) -> Option<String>) -> Response {
    let content_type = response.headers().get(header::CONTENT_TYPE);
    if !content_type.is_some_and(|value| value.as_bytes().starts_with(b"text/html")) {
        return response;
    }
    let (mut parts, body) = response.into_parts();
    let bytes = match to_bytes(body, usize::MAX).await {
        Ok(bytes) => bytes,
        Err(error) => {
            tracing::error!(%error, "a page could not be read");
            return StatusCode::INTERNAL_SERVER_ERROR.into_response();
        }
    };
    let Some(changed) = std::str::from_utf8(&bytes).ok().and_then(change) else {
        return Response::from_parts(parts, bytes.into());
    };
    parts.headers.remove(header::CONTENT_LENGTH);
    parts.headers.remove(header::ETAG);
    Response::from_parts(parts, changed.into())
}
