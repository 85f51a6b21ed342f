//! Application of a promo code to a held order, by the buyer or the box office.

use api_types::orders::OrderView;
use api_types::problem::Problem;
use api_types::vouchers::VoucherCodeRequest;
use base::auth::Task;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, rejections};
use ledger::Rejection;
use ledger::command::{Command, VoucherCode};

use crate::orders::find::find_to_price;
use crate::orders::find_visible;
use crate::orders::view::order_view;
use crate::vouchers::tries::CodeTries;

/// Applies a promo code to a held order, replacing any earlier one. A request without a code removes it.
pub async fn set(
    context: &Context,
    caller: Caller,
    id: &str,
    request: VoucherCodeRequest,
) -> Result<OrderView, Problem> {
    let held = find_to_price(context, id, &caller).await?;
    let (order, buyer) = (held.id, held.buyer);
    let record = context.event(held.event)?;
    let unknown = || rejections::problem(Rejection::VoucherUnknown).at("code");
    let code = match &request.code {
        Some(typed) => {
            let code = CodeTries::of(&caller).find(context, &record.plan.rules, typed)?;
            Some(code.ok_or_else(unknown)?)
        }
        None => None,
    };
    // Replacing this code would charge for the complimentary tickets of a group order.
    let used = held.voucher().map(|used| used.code);
    let has_others = held.lines().iter().any(|line| !line.is_complimentary);
    if used == Some(VoucherCode::COMPLIMENTARY) && has_others {
        return Err(rejections::problem(Rejection::VoucherNotForSeats).at("code"));
    }
    let is_other = used != code;
    if is_other && !held.is_sold() && held.needs_voucher(&record.plan) {
        return Err(rejections::problem(Rejection::VoucherNeeded).at("code"));
    }
    let command = Command::UseVoucher { order, buyer, code };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline).await?;
    committed.outcome.map_err(|why| rejections::problem(why).at("code"))?;
    let (found, _) = find_visible(context, id, &caller, Task::Counter, true).await?;
    let places = Places::of(context, &record)?;
    Ok(order_view(&places, &found, true))
}
