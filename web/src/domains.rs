//! The pages of a house's domain (ADR 0141). Those that are not registered for all domains, such as the back office and
//! the scanner, do not exist there.
//!
//! Pages get their data from the API, which leaves out other houses.

use std::collections::BTreeSet;
use std::sync::Arc;

use api::AppState;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;

use crate::shop::DomainPaths;
use crate::shop::api_client::ApiClient;

/// The state of the middleware.
pub(crate) struct HousePages {
    state: AppState,
    /// The first segments of the API's paths and of the pages for all domains. Other paths below them also pass, so
    /// that they get the same redirect or problem document as at the operator's domain.
    segments: BTreeSet<String>,
    /// The routes below these segments that only the operator's domain has.
    excluded: Vec<String>,
    /// Renders the page for an unknown path.
    unknown_page: ApiClient,
}

impl HousePages {
    pub(crate) fn new(
        state: AppState,
        paths: DomainPaths,
        api_segments: &BTreeSet<String>,
        unknown_page: ApiClient,
    ) -> Self {
        let mut segments = api_segments.clone();
        segments.extend(paths.at_all_domains.iter().map(|path| first_segment(path).to_owned()));
        let mut excluded = paths.at_operator_domain;
        excluded.retain(|route| segments.contains(first_segment(route)));
        Self {
            state,
            segments,
            excluded,
            unknown_page,
        }
    }

    fn contains(&self, path: &str) -> bool {
        self.segments.contains(first_segment(path)) && !self.excluded.iter().any(|route| is_at_or_below(path, route))
    }
}

/// The middleware around all pages.
pub(crate) async fn run(State(pages): State<Arc<HousePages>>, request: Request, next: Next) -> Response {
    if pages.state.domain(request.headers()).is_none() || pages.contains(request.uri().path()) {
        next.run(request).await
    } else {
        pages.unknown_page.forward(request).await
    }
}

pub(crate) fn first_segment(path: &str) -> &str {
    path.split('/').nth(1).unwrap_or_default()
}

/// A parameter of `route` matches any segment.
fn is_at_or_below(path: &str, route: &str) -> bool {
    let mut segments = path.split('/');
    route.split('/').all(|expected| {
        let segment = segments.next();
        segment.is_some_and(|segment| expected.starts_with('{') || segment == expected)
    })
}
