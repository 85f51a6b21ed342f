//! Handlers of the list of events and of a single event.

use std::sync::Arc;

use api_types::events::{EventQuery, ListQuery};
use api_types::problem::{Code, Problem};
use api_types::vouchers::OfferQuery;
use axum::Extension;
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use base::auth::Task;
use base::clients::Client;
use base::config::domains::Domain;
use base::events;
use base::identity::Role;
use catalogue::EventRecord;
use http::header;
use http::request::Parts;
use sale::events::browse::{EventSnapshot, candidates, page};
use sale::events::filter::Filter;
use sale::vouchers::offer;

use super::json_bytes;
use super::rendered_events::RenderedEvent;
use crate::bodies::FromPage;
use crate::code_tries::code_tries;
use crate::extract::{PathText, Query};
use crate::{AppState, State};

pub async fn events_list(
    State(state): State<AppState>,
    Client(client): Client,
    domain: Option<Extension<Arc<Domain>>>,
    Query(query): Query<ListQuery>,
) -> Result<Response, Problem> {
    let mut filter = Filter::parse(query)?;
    filter.house = domain.map(|domain| domain.house);
    let (reader, wanted) = (state.clone(), filter.clone());
    let page = move || {
        let events = candidates(reader.core()?, &wanted);
        json_bytes(&page(&reader, &wanted, events)?)
    };
    let (now, calculations) = (state.backend.now(), &state.calculations);
    let page = state
        .sale
        .event_pages
        .get(filter, now, calculations, client, page)
        .await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, page).into_response())
}

/// The response also has the whole event as an `Arc<EventView>` in its extensions, so that pages need not parse it.
pub async fn event_show(
    State(state): State<AppState>,
    PathText(event_id): PathText,
    Query(query): Query<EventQuery>,
    request: Request,
) -> Result<Response, Problem> {
    let record = state.event(events::parse_event_id(&event_id)?)?;
    let snapshot = EventSnapshot::read(&state, &record)?;
    let render = || {
        let view = snapshot.view();
        Ok::<_, Problem>(RenderedEvent {
            whole: json_bytes(&view)?,
            public: view.public(&[]).as_ref().map(json_bytes).transpose()?,
            view: Arc::new(view),
        })
    };
    let rendered = &state.sale.rendered_events;
    let event = rendered.get(record.plan.event, &snapshot.revision, render)?;
    let (request, _) = request.into_parts();
    let document = match (event.public, query.code) {
        (None, _) => event.whole,
        _ if may_see_all(&state, &request, &record)? => event.whole,
        (Some(public), None) => public,
        (Some(_), Some(code)) => {
            let caller = state.caller(&request.headers).ok();
            let tries = code_tries(&state, caller.as_ref(), &request);
            let query = OfferQuery { code };
            let offer = Box::pin(offer::show(state.core()?, tries, None, &event_id, query)).await?;
            let view = event.view.public(&offer.unlocks);
            view.as_ref().map_or(Ok(event.whole), json_bytes)?
        }
    };
    let kind = (header::CONTENT_TYPE, "application/json");
    Ok((Extension(event.view), [kind], document).into_response())
}

/// Whether a request comes from the event's house, or from a page, which selects what its visitor may see.
///
/// # Errors
/// `NO_REPLICA` on a front, which cannot check keys and rights.
fn may_see_all(state: &AppState, request: &Parts, record: &EventRecord) -> Result<bool, Problem> {
    if request.extensions.get::<FromPage>().is_some() {
        return Ok(true);
    }
    // The guard does not authenticate callers of public routes.
    match state.present_caller(&request.headers) {
        Ok(caller) if caller.role != Role::Buyer => Ok(state.core()?.rights(&caller).may(Task::Figures, record)),
        Err(problem) if problem.code() == Code::NO_REPLICA => Err(problem),
        _ => Ok(false),
    }
}
