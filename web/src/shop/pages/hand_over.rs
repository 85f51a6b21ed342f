//! Change of the account at the checkout. A buyer who wants the tickets at another email address signs in with it, and
//! the held order goes along.

use std::ops::ControlFlow;

use api_types::accounts::StartedSession;
use api_types::client::calls;
use api_types::orders::OrderState;
use api_types::reserve::BuyerChangeRequest;
use axum::response::Response;

use super::current_order::CurrentOrder;
use crate::shop::own_path::own_path;
use crate::shop::{Visitor, redirect};

/// Where a visitor continues who has signed in: at `return_to`, or with the order that another account of theirs has
/// held.
///
/// `Break` if that order cannot go along. The visitor then stays signed in as its buyer, and the new session must not
/// begin.
pub async fn after_sign_in(
    visitor: &Visitor,
    session: &StartedSession,
    return_to: &str,
) -> ControlFlow<Response, Response> {
    let return_to = own_path(return_to);
    let id = return_to.strip_prefix("/o/");
    let Some(id) = id.filter(|_| visitor.is_signed_in()) else {
        return ControlFlow::Continue(redirect(return_to));
    };
    let known = visitor.caller().send(calls::order_show(id)).await;
    if !known.is_ok_and(|order| order.state() == OrderState::Pending) {
        return ControlFlow::Continue(redirect(return_to));
    }
    let request = BuyerChangeRequest {
        token: session.token.clone(),
    };
    match visitor.caller().send(calls::order_buyer(id, &request)).await {
        Ok(order) => {
            let mut response = redirect(&format!("/o/{}", order.order_id));
            CurrentOrder::new(&order.order_id, &order.seats).write(&visitor.shop, &order.event_id, &mut response);
            ControlFlow::Continue(response)
        }
        Err(refusal) => {
            tracing::info!(error = %refusal.error, "an order keeps its buyer");
            ControlFlow::Break(redirect(&format!("{return_to}?same_buyer=true")))
        }
    }
}
