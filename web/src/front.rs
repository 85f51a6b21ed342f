//! The pages that a front node renders itself: those that every buyer of a sale opens, and their files (ADR 0100).
//!
//! They get their data from the API, which forwards what it cannot answer. All other pages come from a core node.

use std::collections::BTreeSet;
use std::sync::Arc;

use api::bodies::{BodyRule, FromPage};
use api::{AppState, extract};
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use base::legal::LegalPage;
use catalogue::text;
use http::request::Parts;
use http::{HeaderMap, HeaderName, Method, header};
use sale::brand::{house_named, organizer_in};

use crate::shop::api_client::ApiClient;
use crate::shop::slugs::{EVENT_HEADER, event_of_slug};
use crate::shop::visitor::Failure;

const KEPT_FORM_BYTES_MAX: usize = 16 << 10;

/// The state of the middleware.
#[derive(Clone)]
pub(crate) struct FrontPages {
    pub(crate) state: AppState,
    /// First segments of all paths that belong to the API.
    pub(crate) api_segments: Arc<BTreeSet<String>>,
    /// Renders the error page for the [`Failure`] in a request's extensions.
    pub(crate) failure_page: ApiClient,
}

impl FrontPages {
    /// Without an answer from a core node, the browser gets the shop's error page, which can send a short form again.
    async fn forward_page(&self, mut request: Request) -> Response {
        // Without memory for a copy, the form is only passed on.
        let memory = if is_short_form(request.headers()) {
            self.state
                .admit_body(&mut request, BodyRule::SMALL, None, "")
                .await
                .ok()
        } else {
            None
        };
        let (parts, body) = request.into_parts();
        let (body, form) = if memory.is_some() {
            match extract::bytes(&parts.headers, body, KEPT_FORM_BYTES_MAX).await {
                Ok(form) => (Body::from(form.clone()), Some(form)),
                Err(_) => return self.fail(parts, None, Failure::BadForm).await,
            }
        } else {
            (body, None)
        };
        let copy = Request::from_parts(parts.clone(), body);
        match self.state.try_forward(copy).await {
            Ok(response) => response,
            Err(problem) => self.fail(parts, form, Failure::Refused(problem.code().into())).await,
        }
    }

    async fn fail(&self, mut parts: Parts, form: Option<Bytes>, failure: Failure) -> Response {
        if form.is_none() {
            parts.method = Method::GET;
        }
        parts.extensions.insert(failure);
        parts.extensions.insert(FromPage);
        let request = Request::from_parts(parts, Body::from(form.unwrap_or_default()));
        self.failure_page.forward(request).await
    }

    /// Whether the front has a view of the event with this id or slug. If it lacks that of an id, it asks for one.
    fn has_view(&self, name: &str) -> bool {
        let event = text::parse_event(name).or_else(|| event_of_slug(&self.state, None, name));
        event.is_some_and(|event| self.state.backend.event(event).is_some())
    }

    /// Whether the request selects a house whose profile only core nodes have. A front has those of the events that it
    /// sells.
    fn lacks_house(&self, request: &Request) -> bool {
        match self.state.domain(request.headers()) {
            Some(domain) => self.state.backend.house(domain.house).is_none(),
            None => (request.uri().query().and_then(organizer_in))
                .is_some_and(|name| house_named(&self.state, name).is_none()),
        }
    }

    fn is_local(&self, request: &Request) -> bool {
        let mut segments = request.uri().path().split('/').skip(1);
        let is_legal = |name| LegalPage::ALL.iter().any(|page| page.name() == name);
        match [(); 4].map(|()| segments.next()) {
            [Some("embed"), Some("e"), Some(name), None] => text::parse_event(name).is_some() || self.has_view(name),
            [Some(""), None, ..] => !self.lacks_house(request),
            [Some("language" | "resume"), None, ..]
            | [Some("assets" | "embed" | "embed.js" | "service-worker.js"), ..] => true,
            // The answer is a redirect to the path without the slash.
            [Some("e"), Some(_), Some(""), None] => true,
            // A page reads the event's hall plan and pictures without the API.
            [Some("e"), Some(id), page, None] => {
                let is_of_sale = |page| {
                    [
                        "opening.ics",
                        "closing.ics",
                        "details",
                        "tour",
                        "queue",
                        "seats",
                        "extras",
                        "reserve",
                    ]
                    .contains(&page)
                };
                page.is_none_or(|page| is_of_sale(page) || is_legal(page)) && self.has_view(id)
            }
            [Some(first), ..] if is_legal(first) => !self.lacks_house(request),
            [Some(first), ..] => self.api_segments.contains(first),
            [None, ..] => false,
        }
    }
}

pub(crate) async fn run(State(pages): State<FrontPages>, request: Request, next: Next) -> Response {
    let response = if pages.is_local(&request) {
        return next.run(request).await;
    } else if accepts_html(request.headers()) {
        pages.forward_page(request).await
    } else {
        pages.state.forward(request).await
    };
    // The next request with the same slug finds the event's view.
    pages.has_view(header_text(response.headers(), EVENT_HEADER));
    response
}

fn accepts_html(headers: &HeaderMap) -> bool {
    header_text(headers, header::ACCEPT).contains("text/html")
}

fn is_short_form(headers: &HeaderMap) -> bool {
    let length = header_text(headers, header::CONTENT_LENGTH).parse::<usize>();
    header_text(headers, header::CONTENT_TYPE).starts_with("application/x-www-form-urlencoded")
        && length.is_ok_and(|length| length <= KEPT_FORM_BYTES_MAX)
}

fn header_text(headers: &HeaderMap, name: HeaderName) -> &str {
    let text = headers.get(name).and_then(|value| value.to_str().ok());
    text.unwrap_or_default()
}
