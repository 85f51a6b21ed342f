//! The pages of a house's domain (ADR 0141). All others, such as the back office and the scanner, do not exist there.
//!
//! Pages get their data from the API, which leaves out other houses.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use base::legal::LegalPage;

use crate::shop::Shop;
use crate::shop::api_client::ApiClient;

/// The first segments of their paths, besides those of the legal pages.
#[rustfmt::skip] // several names a line
const SEGMENTS: &[&str] = &[
    "", "e", "o", "t", "T", "my", "offers", "signin", "resume", "account", "language",
    "assets", "service-worker.js", "embed", "embed.js",
];

/// The middleware around all pages. The client renders the page for an unknown path.
pub(crate) async fn run(
    State((shop, unknown_page)): State<(Shop, ApiClient)>,
    request: Request,
    next: Next,
) -> Response {
    match shop.state.domain(request.headers()).is_none() || is_listed(&shop, request.uri().path()) {
        true => next.run(request).await,
        false => unknown_page.forward(request).await,
    }
}

fn is_listed(shop: &Shop, path: &str) -> bool {
    let first = path.split('/').nth(1).unwrap_or_default();
    // Identity providers start sessions for all houses.
    !path.starts_with("/signin/oidc/")
        && (SEGMENTS.contains(&first)
            || LegalPage::ALL.iter().any(|page| page.name() == first)
            || shop.api_segments.contains(first))
}
