//! Redirection from the pages of a reservation that a change has replaced.

use api_types::problem::Code;
use catalogue::text;
use sale::tickets::words::order_name;
use web::shop::{Failure, PageResult, Visitor, redirect};

use crate::organizer::orders::find;

/// Leads to the order that has the number of `id` now, if `failure` means that this one has ended.
pub async fn to_successor(visitor: &Visitor, id: &str, failure: Failure) -> PageResult {
    let failure = match failure {
        // Its text is for buyers whose time has run out.
        Failure::Refused(refusal) if refusal.is(Code::ORDER_OVER) => Failure::NotFound,
        Failure::Refused(refusal) if refusal.is_any(&[Code::ORDER_UNKNOWN, Code::HOLD_EXPIRED]) => {
            refusal.into()
        }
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
        [only] if only.order_id != text::id(order.0) => Ok(redirect(&format!(
            "/organizer/orders/{}?done=replaced",
            only.order_id
        ))),
        _ => Err(failure),
    }
}
