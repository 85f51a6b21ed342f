//! The share of a form in the node's budget for request bodies. It lasts until the page is sent, because a page can
//! repeat its form.

use std::sync::{Mutex, PoisonError};

use axum::body::{Body, HttpBody};
use axum::response::Response;
use base::input::BODY_BYTES_MAX;
use base::pools::Permit;
use bytes::Bytes;
use http_body_util::BodyExt;

#[derive(Default)]
pub(super) struct FormMemory(Mutex<Vec<Permit>>);

struct CountedPage {
    page: Bytes,
    _permits: Vec<Permit>,
}

impl AsRef<[u8]> for CountedPage {
    fn as_ref(&self) -> &[u8] {
        &self.page
    }
}

impl FormMemory {
    pub(super) fn keep(&self, permit: Option<Permit>) {
        let mut permits = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        permits.extend(permit);
    }

    fn take(&self) -> Vec<Permit> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Gives the permits to a large page, which returns them when its last byte is sent.
    pub(super) async fn until_sent(&self, response: Response) -> Response {
        let (permits, length) = (self.take(), response.body().size_hint().exact());
        if permits.is_empty() || length.is_none_or(|length| length <= BODY_BYTES_MAX as u64) {
            return response;
        }
        let (parts, body) = response.into_parts();
        // A page with a known length is rendered completely, so this neither waits nor fails.
        let page = body.collect().await.map(|page| CountedPage {
            page: page.to_bytes(),
            _permits: permits,
        });
        let body = page.map_or(Body::empty(), |page| Bytes::from_owner(page).into());
        Response::from_parts(parts, body)
    }
}
