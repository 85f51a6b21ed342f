//! The second step of a move to another event: the earlier order ends, or the new one is withdrawn (ADR 0113).

use api_types::problem::{Code, Problem};
use base::{Context, blocking, rejections};
use catalogue::EventRecord;
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::{Command, OrderId, Rejection};
use sale::orders::every::orders_of_event;

use super::find;
use super::open::NUMBER_BITS;

/// Ends `earlier` in favour of `new`, which is an order of `target`. `is_repeated` if an earlier request has opened
/// `new`.
///
/// # Errors
/// `ORDER_IN_PAYMENT` or `ORDER_OVER` if a payment or another change came first. `new` has ended then.
pub async fn hand_over(
    context: &Context,
    target: &EventRecord,
    earlier: OrderId,
    new: &Order,
    is_repeated: bool,
) -> Result<(), Problem> {
    let close = |order| Command::CloseOrder {
        order,
        buyer: new.buyer,
        why: CloseReason::Cancelled,
    };
    let decide = |order, command| async move {
        let decided = find::decide(context, order, command).await;
        decided.map_err(find::unfinished)
    };
    let command = Command::HandOverOrder {
        order: earlier,
        successor: new.id,
    };
    let why = match decide(earlier, command).await? {
        Ok(_) => return Ok(()),
        // The first request may have closed it before the cluster version was raised.
        Err(Rejection::OrderClosed { .. })
            if is_repeated
                && is_only_order(context, target.organizer, new)
                    .await
                    .map_err(find::unfinished)? =>
        {
            return Ok(());
        }
        Err(why @ (Rejection::OrderClosed { .. } | Rejection::OrderInPayment)) => why,
        Err(why) => return Err(find::unfinished(rejections::problem(why))),
    };
    match decide(new.id, close(new.id)).await? {
        Ok(_) => {
            context.forget_orders(new.buyer, vec![new.id]).await;
            Err(rejections::problem(why))
        }
        Err(Rejection::OrderClosed { .. } | Rejection::OrderInPayment) => Err(rejections::problem(why)),
        Err(why) => Err(find::unfinished(rejections::problem(why))),
    }
}

/// Whether the customer holds no other order with the number of `order`. A reservation moves only between the events of
/// its house. Events with areas have an index of orders by buyer. Any other event is scanned only in shards where the
/// customer has tickets.
async fn is_only_order(context: &Context, house: u128, order: &Order) -> Result<bool, Problem> {
    let shards: Vec<_> = context.router()?.shards().collect();
    for shard in &shards {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(*shard, deadline).await?;
    }
    let (context, id, buyer) = (context.clone(), order.id, order.buyer);
    let search = move || {
        let mut is_only = true;
        let mut visit = |other: &Order| {
            let has_number = (other.id.0 ^ id.0) & NUMBER_BITS == 0;
            is_only &= !has_number || other.buyer != buyer || other.id == id;
        };
        let events = context.backend.events();
        for record in events.iter().filter(|it| it.organizer == house) {
            let event = record.plan.event;
            for &shard in &shards {
                if record.plan.has_areas() {
                    context.read(shard, |ledger, _| {
                        let own = ledger.orders_of_buyer(event, buyer);
                        own.into_iter().for_each(&mut visit);
                    })?;
                } else if context.read(shard, |ledger, _| ledger.buyer(event, buyer).seats)? > 0 {
                    orders_of_event(&context, shard, event, &mut visit)?;
                }
            }
        }
        Ok(is_only)
    };
    let found = blocking::run(search).await;
    found.ok_or_else(|| Problem::new(Code::NOT_READY, "the node is stopping"))?
}
