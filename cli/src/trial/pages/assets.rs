//! Style sheets and scripts of the trial, and the headers of its pages.

use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use web::page_headers::page_headers;
use web::shop::private_html;

pub const ROUTE: &str = "/try/assets/{name}";

const CSS: &str = "text/css; charset=utf-8";
const JS: &str = "text/javascript; charset=utf-8";

/// Files of this origin only, and no inline code.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; \
    connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

macro_rules! file {
    ($name:literal, $content_type:expr) => {
        (
            $name,
            $content_type,
            include_str!(concat!("../../../assets/trial/", $name)),
        )
    };
}

static FILES: [(&str, &str, &str); 6] = [
    file!("bar.css", CSS),
    file!("bar.js", JS),
    file!("scanner.css", CSS),
    file!("scanner.js", JS),
    file!("welcome.css", CSS),
    file!("welcome.js", JS),
];

pub async fn serve(Path(name): Path<String>) -> Response {
    match FILES.iter().find(|(known, ..)| *known == name) {
        Some(&(_, content_type, text)) => (page_headers(content_type, POLICY), text).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

pub fn page(page: &impl Template) -> Response {
    let policy = HeaderValue::from_static(POLICY);
    let headers = [(header::CONTENT_SECURITY_POLICY, policy)];
    (headers, private_html(page)).into_response()
}
