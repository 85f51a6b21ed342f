//! Responses of pages.

use askama::Template;
use axum::response::{Html, IntoResponse, Response};
use bytes::Bytes;
use http::{HeaderValue, StatusCode, header};

/// A rendered page with status 200.
pub fn html(page: &impl Template) -> Response {
    match page.render() {
        Ok(text) => Html(text).into_response(),
        Err(error) => {
            tracing::error!(%error, "a page could not be rendered");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}

/// Like [`html`], for pages about one person or with a clock: nothing stores them, and the back button loads them
/// again.
pub fn private_html(page: &impl Template) -> Response {
    let mut response = html(page);
    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Like [`private_html`], with another status than 200.
pub fn private_html_with(status: StatusCode, page: &impl Template) -> Response {
    (status, private_html(page)).into_response()
}

/// A page that shows a submitted form again with its errors (status 422).
pub fn invalid_form(page: &impl Template) -> Response {
    private_html_with(StatusCode::UNPROCESSABLE_ENTITY, page)
}

/// The status of a page that answers a form.
pub fn form_status(has_errors: bool) -> StatusCode {
    if has_errors {
        StatusCode::UNPROCESSABLE_ENTITY
    } else {
        StatusCode::OK
    }
}

/// Marks a page that may be compressed, although nothing stores it: it contains no secrets.
#[derive(Clone, Copy, Debug)]
pub struct WithoutSecrets;

/// Like [`private_html`], for large pages without secrets.
pub fn fresh_html(page: &impl Template) -> Response {
    let mut response = private_html(page);
    response.extensions_mut().insert(WithoutSecrets);
    response
}

/// A file that nothing stores. `disposition` is the value of `Content-Disposition`.
pub fn download(content_type: &'static str, disposition: &'static str, file: Bytes) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CONTENT_DISPOSITION, disposition),
        (header::CACHE_CONTROL, "no-store"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    (headers, file).into_response()
}

/// A file of the API, with its name and kind. Nothing stores it on its way.
pub fn private_file(file: Response) -> Response {
    let (parts, body) = file.into_parts();
    let mut response = body.into_response();
    let headers = response.headers_mut();
    for name in [header::CONTENT_TYPE, header::CONTENT_DISPOSITION] {
        let value = parts.headers.get(&name).cloned();
        headers.extend(value.map(|value| (name, value)));
    }
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Gives a page the status of the refusal that it explains. If it has become a redirect, it stays one.
pub fn with_status(status: StatusCode, mut page: Response) -> Response {
    if !page.status().is_redirection() {
        *page.status_mut() = status;
    }
    page
}

/// Sends the browser to another page with GET (status 303). `path` is a path of this site.
pub fn redirect(path: &str) -> Response {
    let mut response = StatusCode::SEE_OTHER.into_response();
    if let Ok(location) = HeaderValue::from_str(path) {
        response.headers_mut().insert(header::LOCATION, location);
    }
    response
}
