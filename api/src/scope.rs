//! The state in which a request runs: the live one, or that of the archived event that it names (ADR 0094).
//!
//! The guard finds it after the access check, and handlers get it as their first argument. So handlers and services do
//! not distinguish live and archived events. Routes about several events, such as lists and reports, open archives
//! themselves.

use std::convert::Infallible;

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::{FromRequestParts, Query, Request};
use axum::response::Response;
use base::identity::{Caller, Role};
use base::pools::Tenant;
use base::{Context, SaleContext};
use catalogue::text;
use http::StatusCode;
use http::request::Parts;
use ledger::{EventId, OrderId, TicketId};
use serde::Deserialize;

use crate::auth::bearer;
use crate::endpoint::Endpoint;
use crate::{AppState, extract};

/// Extracts the state of a request. The handlers of the sale use it instead of axum's `State`, which is always the live
/// one.
pub struct State<S>(pub S);

impl State<AppState> {
    pub(crate) fn of(parts: &Parts, live: &AppState) -> Self {
        let scoped = parts.extensions.get::<AppState>();
        Self(scoped.unwrap_or(live).clone())
    }
}

impl FromRequestParts<AppState> for State<AppState> {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, live: &AppState) -> Result<Self, Infallible> {
        Ok(Self::of(parts, live))
    }
}

/// Where the requests of a route name their event: the property `scope` of its row. A test of `api-types` compares it
/// with the route's path and types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventScope {
    /// `{id}` in the path is the id of an event.
    Event,
    /// `{id}` in the path is the id of an order.
    Order,
    /// `{id}` in the path is the id of a ticket.
    Ticket,
    /// The query parameter `event_id`, or else the event of the caller's key.
    Query,
    /// `event_id`, `ticket_ids` or `tickets` in the JSON body, or else the event of the caller's key.
    Body,
    /// The event of the queue token.
    QueueToken,
    /// Requests name no event, order or ticket.
    NoEvent,
    /// Requests name an event, but run in the live state: the service refuses an archived event, or opens its archive
    /// itself.
    Live,
}

/// An [`EventScope`] that can name an archived event, with the position of its id.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Scope {
    /// The id of an event is the path segment with this index.
    Event(usize),
    Order(usize),
    Ticket(usize),
    Query,
    Body,
    QueueToken,
}

/// The fields with which queries and bodies name an event. The handler validates the request.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Names {
    event_id: Option<String>,
    ticket_ids: Vec<String>,
    tickets: Vec<NamedTicket>,
}

#[derive(Deserialize)]
struct NamedTicket {
    ticket_id: String,
}

impl Scope {
    /// `None` for routes that always run in the live state.
    pub(crate) fn of(declared: EventScope, path: &str) -> Option<Self> {
        let id_segment = || {
            let index = path.split('/').position(|segment| segment == "{id}");
            index.expect("the path of a row with this scope has `{id}`")
        };
        match declared {
            EventScope::Event => Some(Self::Event(id_segment())),
            EventScope::Order => Some(Self::Order(id_segment())),
            EventScope::Ticket => Some(Self::Ticket(id_segment())),
            EventScope::Query => Some(Self::Query),
            EventScope::Body => Some(Self::Body),
            EventScope::QueueToken => Some(Self::QueueToken),
            EventScope::NoEvent | EventScope::Live => None,
        }
    }

    /// Runs a request, with the state of its event if that is archived.
    ///
    /// # Errors
    /// `NOT_READY` if the event has left the live state while the request read it, because the answer may lack its
    /// orders.
    pub(crate) async fn run(
        self,
        state: &AppState,
        mut request: Request,
        endpoint: impl Endpoint,
    ) -> Result<Response, Problem> {
        let live = state.core()?;
        let mut subject = self.in_path(request.uri().path());
        let is_read = request.method().is_safe();
        if live.has_archive() {
            if subject.is_none() {
                (request, subject) = Box::pin(self.outside_path(live, request)).await?;
            }
            // A buyer does not wait for files behind visitors. The state of staff has its tenant already.
            let buyer = request.extensions().get::<Caller>();
            let asking = match buyer.filter(|caller| caller.role == Role::Buyer) {
                Some(buyer) => live.for_tenant(Tenant::of_buyer(buyer.person)),
                None => live.clone(),
            };
            if let Some(context) = locate(&asking, subject).await? {
                request.extensions_mut().insert(state.with_context(context));
                return endpoint.call(request).await;
            }
        }
        let answered = endpoint.call(request).await;
        let status = match &answered {
            Ok(response) => response.status(),
            Err(problem) => problem.code().status,
        };
        let may_be_incomplete =
            status == StatusCode::NOT_FOUND || (is_read && status.is_success() && live.has_archive());
        if may_be_incomplete && locate(live, subject).await?.is_some() {
            let detail = "the event has just been archived; try again";
            return Err(Problem::new(Code::NOT_READY, detail));
        }
        answered
    }

    pub(crate) fn names_live_event(self, live: &SaleContext, path: &str) -> bool {
        matches!(self.in_path(path), Some(Subject::Event(event)) if live.backend.event(event).is_some())
    }

    /// The id of the event in a path; empty if the route has none.
    pub(crate) fn event_id(self, path: &str) -> &str {
        match self {
            Self::Event(index) => path.split('/').nth(index).unwrap_or_default(),
            _ => "",
        }
    }

    /// `None` also for an id that is malformed, which the handler refuses.
    fn in_path(self, path: &str) -> Option<Subject> {
        let segment = |index| path.split('/').nth(index);
        match self {
            Self::Event(index) => text::parse_event(segment(index)?).map(Subject::Event),
            Self::Order(index) => text::parse_order(segment(index)?).map(Subject::Order),
            Self::Ticket(index) => text::parse_ticket(segment(index)?).map(Subject::Ticket),
            Self::Query | Self::Body | Self::QueueToken => None,
        }
    }

    async fn outside_path(self, live: &Context, request: Request) -> Result<(Request, Option<Subject>), Problem> {
        let (parts, mut body) = request.into_parts();
        let subject = match self {
            Self::Event(_) | Self::Order(_) | Self::Ticket(_) => None,
            Self::Query => {
                let names = Query::<Names>::try_from_uri(&parts.uri);
                let names = names.map(|query| query.0).unwrap_or_default();
                names.subject(&parts)
            }
            Self::Body => {
                let bytes = extract::body(&parts, body).await?;
                let names: Names = serde_json::from_slice(&bytes).unwrap_or_default();
                body = Body::from(bytes);
                names.subject(&parts)
            }
            Self::QueueToken => {
                let ticket = live.queue_tokens.authenticate(bearer(&parts.headers)?)?;
                Some(Subject::Event(ticket.event))
            }
        };
        Ok((Request::from_parts(parts, body), subject))
    }
}

impl Names {
    fn subject(&self, request: &Parts) -> Option<Subject> {
        let accepted = self.tickets.first().map(|it| &it.ticket_id);
        if let Some(ticket) = self.ticket_ids.first().or(accepted) {
            return text::parse_ticket(ticket).map(Subject::Ticket);
        }
        let event = match &self.event_id {
            Some(event) => text::parse_event(event),
            None => request.extensions.get::<Caller>()?.event,
        };
        event.map(Subject::Event)
    }
}

/// The event, order or ticket that a request names.
#[derive(Clone, Copy)]
enum Subject {
    Event(EventId),
    Order(OrderId),
    Ticket(TicketId),
}

/// The context of the subject's event, if that is archived.
async fn locate(live: &Context, subject: Option<Subject>) -> Result<Option<Context>, Problem> {
    match subject {
        Some(Subject::Event(event)) => live.for_event(event).await,
        Some(Subject::Order(order)) => live.for_order(order).await,
        Some(Subject::Ticket(ticket)) => live.for_ticket(ticket).await,
        None => Ok(None),
    }
}
