//! The API at a house's domain (ADR 0141). Each route's row has a [`DomainRule`].
//!
//! A token of a house's session is accepted only together with that house's `Host` ([`AppState::caller`]), so these
//! rules also limit what such a token can do anywhere.

use api_types::problem::{Code, Problem};
use axum::extract::Request;
use base::rejections::unknown_event;
use catalogue::text;
use people::HouseId;
use sale::orders::find;
use sale::tickets::show;

use crate::AppState;
use crate::auth::bearer;

/// The index of `{id}` in `/api/v1/events/{id}` and its like.
const ID_SEGMENT: usize = 4;

/// Whether a route answers at a house's domain, and how it is restricted to that house.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DomainRule {
    /// The route exists only at the operator's domain.
    Absent,
    /// The guard checks the house of the event in the path.
    Event,
    /// The guard checks the house of the order in the path.
    Order,
    /// The guard checks the house of the ticket in the path.
    Ticket,
    /// The guard checks the house of the queue token's event.
    QueueToken,
    /// The handler or service checks the ids in the query or the body, leaves other houses out of a list, or binds a
    /// code or a session to the house.
    Service,
    /// The route needs no check: it serves a public file that is named by its hash, or is about the node.
    Shared,
}

impl DomainRule {
    /// Whether the guard checks the id that `path` has. A route of an event, an order or a ticket cannot leave that to
    /// its service.
    pub(crate) const fn fits(self, path: &str) -> bool {
        let is_event = starts_with(path, "/api/v1/events/{id}");
        let is_order = starts_with(path, "/api/v1/orders/{id}");
        let is_ticket = starts_with(path, "/api/v1/tickets/{id}");
        match self {
            Self::Absent => true,
            Self::Event => is_event,
            Self::Order => is_order,
            Self::Ticket => is_ticket,
            Self::QueueToken | Self::Service | Self::Shared => !(is_event || is_order || is_ticket),
        }
    }

    /// The id or token that the guard checks, as it was sent. An id with escapes counts as unknown, so the handler
    /// cannot read another one.
    pub(crate) fn id_in(self, request: &Request) -> Result<String, Problem> {
        let id = match self {
            Self::QueueToken => Some(bearer(request.headers())?),
            _ => request.uri().path().split('/').nth(ID_SEGMENT),
        };
        Ok(id.unwrap_or_default().to_owned())
    }

    /// # Errors
    /// The refusal of an unknown id, unless `id` belongs to `house`. `NO_REPLICA` if a front cannot tell.
    pub(crate) async fn check(self, state: &AppState, house: HouseId, id: &str) -> Result<(), Problem> {
        let (event, unknown): (_, fn() -> Problem) = match self {
            Self::Absent => return Err(absent_route()),
            Self::Service | Self::Shared => return Ok(()),
            Self::Event => {
                let event = text::parse_event(id).ok_or_else(unknown_event)?;
                (event, unknown_event)
            }
            Self::QueueToken => (state.queue_tokens.authenticate(id)?.event, unknown_event),
            Self::Order => {
                let order = text::parse_order(id).ok_or_else(find::unknown)?;
                let live = state.core()?;
                let archived = live.for_order(order).await?;
                let found = find::find(archived.as_ref().unwrap_or(live), order, false);
                (found.await?.event(), find::unknown)
            }
            Self::Ticket => {
                let ticket = text::parse_ticket(id).ok_or_else(show::unknown)?;
                let live = state.core()?;
                let archived = live.for_ticket(ticket).await?;
                let found = show::find_any(archived.as_ref().unwrap_or(live), ticket);
                (found.await?.record.plan.event, show::unknown)
            }
        };
        match state.organizer_of(event) {
            Some(organizer) if organizer == house => Ok(()),
            Some(_) => Err(unknown()),
            None => {
                // A front may lack the view.
                state.core()?;
                Err(unknown())
            }
        }
    }
}

/// The refusal of a route with [`DomainRule::Absent`].
pub(crate) fn absent_route() -> Problem {
    let detail = "the domain of a house has only the routes for buying and holding its tickets";
    Problem::new(Code::NOT_FOUND, detail)
}

/// `str::starts_with` for constants.
const fn starts_with(text: &str, prefix: &str) -> bool {
    let (text, prefix) = (text.as_bytes(), prefix.as_bytes());
    let mut index = 0;
    while index < prefix.len() && index < text.len() && text[index] == prefix[index] {
        index += 1;
    }
    index == prefix.len()
}
