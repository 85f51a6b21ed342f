//! Redirection from the pages of a reservation that a change has replaced.

use api_types::client::calls;
use api_types::orders::OrderState;
use api_types::problem::Code;
use axum::response::Response;
use catalogue::text;
use http::StatusCode;
use sale::tickets::words::order_name;
use web::shop::{Failure, Form, PageResult, Visitor, redirect};

use crate::organizer::orders::find;

/// Leads to the order that has the number of `id` now, if `failure` means that this one has ended.
pub async fn to_successor(visitor: &Visitor, id: &str, failure: Failure) -> PageResult {
    Ok(to_order(&successor(visitor, id, failure).await?))
}

/// As [`to_successor`], for a form of `page` that has failed. If the successor is unpaid and at the event in the field
/// `event_before`, the browser sends the form there, where it is merged. At another event, its fields can have another
/// meaning.
pub async fn form_to_successor(
    visitor: &Visitor,
    (id, page): (&str, &str),
    form: &Form,
    failure: Failure,
) -> PageResult {
    let id = successor(visitor, id, failure).await?;
    let order = visitor.person()?.send(calls::order_show(&id)).await?;
    if order.state() != OrderState::Pending || order.event_id != form.get("event_before") {
        return Ok(to_order(&id));
    }
    let mut response = redirect(&format!("/organizer/orders/{id}/{page}"));
    *response.status_mut() = StatusCode::TEMPORARY_REDIRECT;
    Ok(response)
}

fn to_order(id: &str) -> Response {
    redirect(&format!("/organizer/orders/{id}?done=replaced"))
}

async fn successor(visitor: &Visitor, id: &str, failure: Failure) -> Result<String, Failure> {
    let failure = match failure {
        // Its text is for buyers whose time has run out.
        Failure::Refused(refusal) if refusal.is(Code::ORDER_OVER) => Failure::NotFound,
        Failure::Refused(refusal) if refusal.is_any(&[Code::ORDER_UNKNOWN, Code::HOLD_EXPIRED]) => refusal.into(),
        Failure::NotFound => Failure::NotFound,
        other => return Err(other),
    };
    let Some(order) = text::parse_order(id) else {
        return Err(failure);
    };
    let number = order_name(order);
    let mut found = find(visitor.person()?, &number).await?.orders;
    found.retain(|it| it.number == number);
    match &found[..] {
        [only] if only.order_id != text::id(order.0) => Ok(only.order_id.clone()),
        _ => Err(failure),
    }
}
