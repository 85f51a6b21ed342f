//! The page with which stewards admit people (`assets/gate/`). It is a program of its own in the browser: the server
//! only has its files, and it works without a connection once it was opened.

use axum::Router;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use catalogue::text;
use http::{HeaderMap, StatusCode, header};
use sha2::{Digest, Sha256};

use crate::page_headers::page_headers;

/// Files of this origin only, and no inline code.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; \
    img-src 'self' data: blob:; connect-src 'self'; worker-src 'self'; manifest-src 'self'; media-src 'self' blob:; \
    form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/gate_files.rs"));

/// Fonts of the shop.
static FONTS: [(&str, &[u8]); 2] = [
    (
        "archivo-latin.woff2",
        include_bytes!("../assets/shop/archivo-latin.woff2"),
    ),
    (
        "archivo-latin-ext.woff2",
        include_bytes!("../assets/shop/archivo-latin-ext.woff2"),
    ),
];

pub fn routes<S: Clone + Send + Sync + 'static>() -> Router<S> {
    Router::new()
        .route("/gate", get(async |known: HeaderMap| file("index.html", &known)))
        .route(
            "/gate/{name}",
            get(async |Path(name): Path<String>, known: HeaderMap| file(&name, &known)),
        )
}

/// `known` are the headers of the request. A phone that has the file gets none.
fn file(name: &str, known: &HeaderMap) -> Response {
    let found = FILES.iter().chain(&FONTS).find(|(known, _)| *known == name);
    let Some((_, content)) = found else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let content_type = match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        Some("webmanifest") => "application/manifest+json",
        _ => "application/octet-stream",
    };
    // The page's service worker keeps a complete set of the files.
    let headers = page_headers(content_type, CONTENT_SECURITY_POLICY);
    let tag = format!("\"{}\"", text::hex(&Sha256::digest(content)[..8]));
    let has_it = known.get(header::IF_NONE_MATCH).is_some_and(|known| *known == *tag);
    if has_it {
        return (StatusCode::NOT_MODIFIED, [(header::ETAG, tag)]).into_response();
    }
    // The service worker is in a folder, and works for the page above it.
    let scope = [("service-worker-allowed", "/gate")];
    (headers, scope, [(header::ETAG, tag)], *content).into_response()
}
