//! An order with its payments and refunds, for its buyer and for staff.

use api_types::orders::{MoneyView, OrderView, Price, ShowQuery};
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::reports::OrderMoney;

use super::find;
use super::find::FoundOrder;
use crate::Context;
use crate::auth::{Caller, Task};
use crate::halls::Places;
use crate::orders::view::order_view;

/// Parses the query parameter `consistency`: whether the answer must include everything that any node
/// acknowledged before the request.
pub(crate) fn linearizable(consistency: Option<&str>) -> Result<bool, Problem> {
    match consistency {
        None | Some("local") => Ok(false),
        Some("linearizable") => Ok(true),
        Some(_) => {
            Err(Problem::new(Code::QUERY_INVALID, "local or linearizable").at("consistency"))
        }
    }
}

/// An order, for its buyer and for the people who run its event.
pub async fn show(
    context: &Context,
    caller: Caller,
    id: &str,
    query: ShowQuery,
) -> Result<OrderView, Problem> {
    let linearizable = linearizable(query.consistency.as_deref())?;
    let (order, record) =
        find::find_visible(context, id, &caller, Task::Orders, linearizable).await?;
    let for_buyer = order.buyer() == caller.person;
    let (paused_until, money, resold) = context.read(order.id().home(), |ledger, _| {
        let (money, resold) = match &order {
            FoundOrder::Open(order) => (ledger.money_of(order), ledger.resold_seats(order)),
            FoundOrder::Closed(_) => (OrderMoney::default(), 0),
        };
        (
            ledger.paused_until(order.event(), order.buyer()),
            money,
            resold,
        )
    })?;
    let places = Places::of(context, &record);
    Ok(OrderView {
        paused_until: paused_until.filter(|_| for_buyer).map(text::time),
        resold_seats: Some(resold).filter(|seats| *seats > 0),
        money: (money.paid > 0).then(|| MoneyView {
            paid: Price::of(&record, money.paid),
            returned: Price::of(&record, money.returned),
            stuck: (money.stuck > 0).then(|| Price::of(&record, money.stuck)),
        }),
        ..order_view(&places, &order, for_buyer)
    })
}
