//! Redirection from the link in an earlier email to the order that has replaced its reservation (ADR 0113).

use api_types::client::calls;
use api_types::orders::OrderState;
use api_types::problem::Code;
use axum::response::Response;
use catalogue::text;
use sale::tickets::words::order_name;

use super::LONGEST_PAGE;
use crate::shop::{Caller, Refusal, redirect};

/// Leads to the buyer's other order with the number of `id`. A failure is only logged, because most ended orders have
/// no successor.
///
/// With `is_expired`, it leads only to a renewal that has not expired too, so that two expired orders never lead to
/// each other.
pub async fn redirection(caller: &Caller, id: &str, is_expired: bool) -> Option<Response> {
    match successor(caller, id, is_expired).await {
        Ok(found) => found.map(|id| redirect(&format!("/o/{id}?changed=true"))),
        Err(refusal) => {
            tracing::info!(error = %refusal.error, "the successor of an order could not be read");
            None
        }
    }
}

async fn successor(caller: &Caller, id: &str, is_expired: bool) -> Result<Option<String>, Refusal> {
    let is_target = |state| state != OrderState::Cancelled && !(is_expired && state == OrderState::Expired);
    let number = |id: &str| text::parse_order(id).map(order_name);
    let call = calls::orders_list().query(&LONGEST_PAGE);
    let mut orders = caller.send(call).await?.orders;
    orders.retain(|it| number(&it.order_id) == number(id) && is_target(it.state()));
    for listed in orders {
        // The list can lag behind, and two replaced orders must not lead to each other.
        let call = calls::order_show(&listed.order_id);
        match caller.send(call).await {
            Ok(order) if is_target(order.state()) => return Ok(Some(listed.order_id)),
            // The ledger forgets an expired order after its renewal.
            Err(refusal) if !refusal.is(Code::ORDER_UNKNOWN) => return Err(refusal),
            Ok(_) | Err(_) => {}
        }
    }
    Ok(None)
}
