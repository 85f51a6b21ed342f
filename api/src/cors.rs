//! Access for web pages of other origins (CORS): browsers let a page call the API only if its origin is allowed here.
//!
//! The API identifies callers by tokens that the page sends itself, never by cookies. So credentials in the sense of
//! CORS are not allowed to any origin.

use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::middleware::map_request;
use http::{HeaderName, HeaderValue, Method, header};
use tower_http::cors::{AllowHeaders, CorsLayer, preflight_request_headers};

use crate::request_id::HEADER;

/// How long a browser may remember the answer to a preflight request. Chromium limits it to this time itself.
const PREFLIGHT_MAX_AGE: Duration = Duration::from_secs(2 * 3_600);

/// Enough for the names of a hundred headers.
const HEADER_LIST_BYTES_MAX: usize = 2_500;

/// Lets web pages of these origins use the routes. Without origins, the router answers as before: preflight requests
/// have no route, and responses have no headers of CORS.
pub(crate) fn allow(router: Router, origins: &[HeaderValue]) -> Router {
    match layer(origins) {
        Some(layer) => router.layer(layer).layer(map_request(drop_long_list)),
        None => router,
    }
}

/// `None` without origins.
pub(crate) fn layer(origins: &[HeaderValue]) -> Option<CorsLayer> {
    if origins.is_empty() {
        return None;
    }
    let custom = HeaderName::from_static;
    let layer = CorsLayer::new()
        .allow_origin(origins.to_vec())
        .allow_methods([Method::GET, Method::POST, Method::PATCH, Method::DELETE])
        // Whatever the page wants to send. A list would refuse the requests of pages whose tools add headers of their
        // own, and protect nothing: other programs send any header.
        .allow_headers(AllowHeaders::mirror_request())
        // `testing/test-server/src/server.rs` finds headers that are missing here.
        .expose_headers([
            header::ALLOW,
            header::CONTENT_DISPOSITION,
            header::DATE,
            header::ETAG,
            header::LOCATION,
            header::RETRY_AFTER,
            header::WWW_AUTHENTICATE,
            custom("ratelimit"),
            custom("ratelimit-policy"),
            custom("usher-lost"),
            HEADER,
        ])
        .vary(Vec::from_iter(preflight_request_headers()))
        .max_age(PREFLIGHT_MAX_AGE);
    Some(layer)
}

/// The answer to a preflight request repeats its list of headers, and proxies read only 4 kB of a response's headers.
async fn drop_long_list(mut request: Request) -> Request {
    let (headers, name) = (request.headers_mut(), header::ACCESS_CONTROL_REQUEST_HEADERS);
    let lists = headers.get_all(&name).iter();
    if lists.map(HeaderValue::len).sum::<usize>() > HEADER_LIST_BYTES_MAX {
        headers.remove(name);
    }
    request
}
