//! Release of the seats of an unpaid order by its buyer.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::Problem;
use base::identity::Caller;
use base::{SaleContext, rejections};
use catalogue::Lookup;
use ledger::Rejection;
use ledger::command::{CloseReason, Command};
use ledger::outcome::OrderPhase;
use probes::planted;

use super::find;

/// Releases the seats of an unpaid order.
pub async fn cancel(context: &SaleContext, caller: Caller, id: &str) -> Result<OrderStatusAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    let cancelled = OrderStatusAnswer {
        status: "cancelled".into(),
    };
    let order = find::parse(id)?;
    let home = find::home(context, order).await?;
    let open = context.backend.look_up(home, Lookup::OpenOrder { order, buyer });
    if open.await?.is_none() {
        let core = context.core()?;
        match Box::pin(find::find_own(&core, id, buyer)).await?.phase() {
            OrderPhase::Closed(CloseReason::Cancelled) => return Ok(cancelled),
            OrderPhase::Closed(why) => {
                return Err(rejections::problem(Rejection::OrderClosed { why }));
            }
            _ => {}
        }
    }
    let command = Command::CloseOrder {
        order,
        buyer,
        why: CloseReason::Cancelled,
    };
    let committed = context
        .backend
        .propose(home, command, context.config.limits.deadline)
        .await;
    if committed.is_err() && planted!(GiveBackToldWhenUnknown) {
        return Ok(cancelled);
    }
    committed?.outcome.map_err(rejections::problem)?;
    Ok(cancelled)
}
