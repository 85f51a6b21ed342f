//! Responses with files that contain personal data, and that caches must not store.

use axum::response::{IntoResponse, Response};
use http::{HeaderName, header};

/// Keeps a response out of all caches.
pub(crate) const PRIVATE: [(HeaderName, &str); 1] = [(header::CACHE_CONTROL, "private, no-store")];

/// A file that the browser saves as `name`.
pub(crate) fn attachment(content_type: &str, name: &str, body: impl IntoResponse) -> Response {
    file(content_type, format!("attachment; filename=\"{name}\""), body)
}

/// A file that the browser displays.
pub(crate) fn inline(content_type: &str, name: &str, body: impl IntoResponse) -> Response {
    file(content_type, format!("inline; filename=\"{name}\""), body)
}

/// A workbook or CSV file. `stem` is its name without the extension.
pub(crate) fn spreadsheet(format: spreadsheets::Kind, stem: &str, body: impl IntoResponse) -> Response {
    let name = format!("{stem}.{}", format.extension());
    attachment(format.content_type(), &name, body)
}

fn file(content_type: &str, disposition: String, body: impl IntoResponse) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type.to_owned()),
        (header::CONTENT_DISPOSITION, disposition),
    ];
    (headers, PRIVATE, body).into_response()
}
