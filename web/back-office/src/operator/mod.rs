//! The operators' page. Its data comes from the admin API of the node that serves it.

use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use web::page_headers::page_headers;

/// Allows only files of the same origin, no inline code, and no embedding in frames.
const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

const CSS: &str = "text/css; charset=utf-8";
const JS: &str = "text/javascript; charset=utf-8";

/// `GET /`.
pub async fn page() -> Response {
    file("text/html; charset=utf-8", include_str!("static/page.html"))
}

/// `GET /page/{name}`.
pub async fn asset(Path(name): Path<String>) -> Response {
    match name.as_str() {
        "page.css" => file(CSS, include_str!("static/page.css")),
        "page.js" => file(JS, include_str!("static/page.js")),
        "show.js" => file(JS, include_str!("static/show.js")),
        "act.js" => file(JS, include_str!("static/act.js")),
        "dom.js" => file(JS, include_str!("static/dom.js")),
        "icon.svg" => file("image/svg+xml", include_str!("static/icon.svg")),
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

fn file(content_type: &'static str, text: &'static str) -> Response {
    let headers = page_headers(content_type, CONTENT_SECURITY_POLICY);
    (headers, text).into_response()
}
