//! Size limit for the headers of pages.
//!
//! nginx reads the head of a response into 4 kB by default, and counts a larger one as a failure of the node. Only two
//! headers vary in size: cookies are limited where they are written, and a long redirect becomes a page that leads on.

use askama::Template;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode, header};

use super::Visitor;
use crate::shop::frame::Frame;
use crate::shop::render::private_html;
use crate::texts::PageTexts;

/// Leaves 256 of 4,096 bytes for the status line and the headers that the HTTP server adds.
const BYTES_MAX: usize = 3_840;

#[derive(Template)]
#[template(path = "shop/forward.html")]
struct ForwardPage<'a> {
    frame: Frame,
    target: &'a str,
}

/// Returns a response whose headers fit, with the same effect in a browser.
pub(super) fn enforce(visitor: &Visitor, mut response: Response) -> Response {
    if bytes(response.headers()) <= BYTES_MAX {
        return response;
    }
    if let Some(target) = response.headers_mut().remove(header::LOCATION) {
        let mut headers = std::mem::take(response.headers_mut());
        headers.remove(header::CONTENT_LENGTH);
        response = private_html(&ForwardPage {
            frame: visitor.frame(PageTexts::of(visitor.language).continue_),
            target: &String::from_utf8_lossy(target.as_bytes()),
        });
        headers.extend(std::mem::take(response.headers_mut()));
        *response.headers_mut() = headers;
    }
    if bytes(response.headers()) > BYTES_MAX {
        tracing::error!(path = visitor.path, "the headers of a page are too large");
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    }
    response
}

fn bytes(headers: &HeaderMap) -> usize {
    let lines = headers.iter();
    lines
        .map(|(name, value)| name.as_str().len() + value.len() + ": \r\n".len())
        .sum()
}
