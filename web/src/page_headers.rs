//! Headers of pages that are programs of their own in the browser, and of their files.

use http::{HeaderName, HeaderValue, header};

/// `policy` is the `Content-Security-Policy`.
pub fn page_headers(content_type: &'static str, policy: &'static str) -> [(HeaderName, HeaderValue); 6] {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CONTENT_SECURITY_POLICY, policy),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::X_FRAME_OPTIONS, "DENY"),
        (header::REFERRER_POLICY, "no-referrer"),
        // After an upgrade the same names have other content.
        (header::CACHE_CONTROL, "no-cache"),
    ];
    headers.map(|(name, value)| (name, HeaderValue::from_static(value)))
}
