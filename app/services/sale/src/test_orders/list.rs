//! The list of the orders whose tickets become void when the shop goes live.

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::test_orders::{TEST_ORDERS_LISTED_MAX, TestOrderList, TestOrderView};
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use catalogue::text;
use people::HouseId;

use super::find::{TestOrder, find, unmarked};
use crate::orders::contact::order_contact;

/// The test orders of the houses of which the caller is an admin.
pub async fn show(context: &Context, caller: Caller) -> Result<TestOrderList, Problem> {
    let rights = context.rights(&caller);
    if !rights.may_somewhere(Task::House) {
        return Err(Problem::new(Code::ROLE_MISSING, "only an admin may do this"));
    }
    Box::pin(of_houses(context, |house| rights.may_in(Task::House, house))).await
}

/// The test orders of the houses for which `is_wanted` holds. It checks no rights.
pub async fn of_houses(
    context: &Context,
    is_wanted: impl Fn(HouseId) -> bool + Send + Sync,
) -> Result<TestOrderList, Problem> {
    let is_own = |order: &TestOrder| {
        let event = context.any_event(order.event);
        event.is_some_and(|it| is_wanted(HouseId(it.organizer())))
    };
    let mut orders = Box::pin(find(context, is_own)).await?;
    let mut doubtful = unmarked(context)?;
    doubtful.retain(|order| {
        let house = context.any_event(order.event).map(|it| HouseId(it.organizer()));
        house.is_some_and(|it| is_wanted(it) && context.is_test_mode(Some(it)))
    });
    for list in [&mut orders, &mut doubtful] {
        list.retain(|it| it.tickets > 0);
        list.sort_by_key(|it| std::cmp::Reverse(it.ordered_at));
    }
    let view = |order: &TestOrder| {
        let event = context.any_event(order.event)?;
        let buyer = order_contact(context, order.buyer, order.id);
        Some(TestOrderView {
            order_id: text::id(order.id.0),
            event_id: text::id(order.event.0),
            event_name: event.name().to_owned(),
            email: buyer.map(|it| it.email).filter(|it| !it.is_empty()),
            tickets: order.tickets as u64,
            price: Price {
                amount: order.price.0,
                currency: event.currency().into_iter().map(char::from).collect(),
            },
        })
    };
    let listed = |all: &[TestOrder]| Vec::from_iter(all.iter().take(TEST_ORDERS_LISTED_MAX).filter_map(view));
    Ok(TestOrderList {
        orders: listed(&orders),
        total: orders.len() as u64,
        unmarked: listed(&doubtful),
        unmarked_total: doubtful.len() as u64,
    })
}
