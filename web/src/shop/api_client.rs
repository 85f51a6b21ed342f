//! Transport of the typed client ([`api_types::client`]) to the API's router in this process.
//!
//! Every change, and everything that depends on the visitor, goes through it. Access rules, load shedding, idempotency
//! and refusals are therefore the same for a page and for a program that uses the API.

use std::any::Any;
use std::sync::Arc;

use api::bodies::FromPage;
use api::clients::{Peer, identifying_headers};
use api_types::client::Call;
pub use api_types::client::Refusal;
use api_types::events::{EventList, EventView};
use api_types::tours::TourView;
use api_types::translations::Translations;
use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::response::Parts;
use http::{HeaderMap, HeaderValue, header};
use http_body_util::BodyExt;
use locale::Language;
use tower::ServiceExt;

/// A client of the API that calls it on behalf of a visitor.
#[derive(Clone)]
pub struct Caller {
    api: ApiClient,
    /// The bearer token; `None` for visitors who are not signed in.
    pub token: Option<String>,
    /// The language into which events are turned; `None` in the back office, which works with the originals.
    pub reader: Option<Language>,
    peer: Option<Peer>,
    headers: HeaderMap,
}

impl Caller {
    /// The sender of a request, not signed in.
    pub fn new(api: &ApiClient, request: &Request) -> Self {
        Self {
            api: api.clone(),
            token: None,
            reader: None,
            peer: request.extensions().get().copied(),
            headers: identifying_headers(request.headers()),
        }
    }

    /// The same client with a header that a form has filled. An empty one is left out.
    pub fn with_header(mut self, name: &'static str, value: &str) -> Self {
        if let Ok(value) = HeaderValue::from_str(value)
            && !value.is_empty()
        {
            self.headers.insert(name, value);
        }
        self
    }

    pub fn has_header(&self, name: &str) -> bool {
        self.headers.contains_key(name)
    }

    /// The same client with another bearer token.
    pub fn with_token(&self, token: &str) -> Self {
        Self {
            token: Some(token.to_owned()),
            ..self.clone()
        }
    }

    pub async fn send<T: 'static, Q>(&self, call: Call<T, Q>) -> Result<T, Refusal> {
        let (head, body) = self.fetch(call.request()).await?;
        let mut answer: T = match shared_event(&head) {
            Some(event) => event,
            None => call.answer(head.status, &body).inspect_err(unreadable)?,
        };
        if let Some(language) = self.reader {
            translate(&mut answer, language);
        }
        Ok(answer)
    }

    /// The part of [`Self::send`] that is the same for all calls. It is boxed, so that it is compiled once.
    fn fetch(&self, request: Request<Bytes>) -> BoxFuture<'_, Result<(Parts, Bytes), Refusal>> {
        Box::pin(async {
            let (parts, body) = self.open(request).await?.into_parts();
            Ok((parts, collect(body).await?))
        })
    }

    /// Returns the response before its body has arrived, so that a page can pass it on.
    pub async fn open(&self, request: Request<Bytes>) -> Result<Response, Refusal> {
        let response = self.api.forward(on_behalf_of(self, request)).await;
        if response.status().is_success() {
            Ok(response)
        } else {
            Err(Refusal::read(&collect(response.into_body()).await?))
        }
    }
}

#[derive(Clone)]
pub struct ApiClient(Router);

impl ApiClient {
    pub fn new(api: Router) -> Self {
        Self(api)
    }

    /// Answers a request of the visitor that belongs to the API.
    pub async fn forward(&self, request: Request) -> Response {
        match self.0.clone().oneshot(request).await {
            Ok(response) => response,
            Err(impossible) => match impossible {},
        }
    }
}

/// A copy of the event that the API has attached to its response, if `T` is an event. Parsing a stadium costs more than
/// the rest of its page. Responses of other nodes have none attached.
fn shared_event<T: 'static>(head: &Parts) -> Option<T> {
    let shared = head.extensions.get::<Arc<EventView>>()?;
    let event: &mut dyn Any = &mut Some(EventView::clone(shared));
    event.downcast_mut::<Option<T>>()?.take()
}

/// Turns the organizer's texts in an answer into the reader's language. The API's answers, and so its caches, are the
/// same for all.
fn translate(answer: &mut dyn Any, language: Language) {
    if let Some(event) = answer.downcast_mut::<EventView>() {
        event.translate(language);
    } else if let Some(list) = answer.downcast_mut::<EventList>() {
        list.events.iter_mut().for_each(|it| it.translate(language));
    } else if let Some(tour) = answer.downcast_mut::<TourView>() {
        for night in &mut tour.nights {
            Translations::replace(&night.translations, language, &mut night.name);
        }
    }
}

fn unreadable(refusal: &Refusal) {
    let error = refusal.text("detail");
    tracing::error!(error, "a page cannot read an answer of the API");
}

async fn collect(body: Body) -> Result<Bytes, Refusal> {
    let body = body.collect().await.map_err(Refusal::unreadable)?;
    Ok(body.to_bytes())
}

/// Adds the caller's headers and address. The request's own headers win.
fn on_behalf_of(caller: &Caller, request: Request<Bytes>) -> Request {
    let (mut parts, body) = request.into_parts();
    let mut headers = caller.headers.clone();
    if let Some(token) = &caller.token
        && let Ok(value) = HeaderValue::from_str(&format!("Bearer {token}"))
    {
        headers.insert(header::AUTHORIZATION, value);
    }
    headers.extend(parts.headers);
    parts.headers = headers;
    parts.extensions.insert(FromPage);
    if let Some(peer) = caller.peer {
        parts.extensions.insert(peer);
    }
    Request::from_parts(parts, Body::from(body))
}
