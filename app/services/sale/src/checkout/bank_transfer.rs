//! A buyer's choice to pay a held order by bank transfer (ADR 0139).

use api_types::bank_transfer::BankTransferRequest;
use api_types::orders::{OrderView, Price, ShowQuery};
use api_types::problem::{Code, Problem};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::EventRecord;
use ledger::command::Command;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{OrderId, Rejection, Timestamp};

use super::expected_price::{changed, check_expected_price};
use crate::bank_transfer::{awaited, deadline};
use crate::orders::{self, FoundOrder, answers, conditions, find, reminder};
use crate::receipts::{address, pro_forma};

/// Records that the caller will pay their order by bank transfer, and reserves the order's seats until the payment
/// deadline. An order with a company's address gets a pro forma invoice.
///
/// # Errors
/// `BANK_TRANSFER_UNAVAILABLE`, or an error from the checks that precede every payment. If the outcome is reported as
/// unknown, the client can safely repeat the request.
pub async fn choose(
    context: &Context,
    caller: Caller,
    id: &str,
    request: BankTransferRequest,
) -> Result<OrderView, Problem> {
    let buyer = caller.require_buyer()?;
    let found = orders::find_own_held(context, id, buyer).await?;
    let (order, record) = (found.id(), context.event(found.event())?);
    context.catch_up_event(&record.plan).await?;
    let held = held_order(context, order).await?;
    let expected = match request.price {
        Some(price) => check_expected_price(price, context, order)?,
        None => None,
    };
    let (until, price) = if held.is_by_bank_transfer() {
        (held.until, expected.unwrap_or(held.amount()))
    } else {
        let until = Box::pin(prepare(context, &record, &held)).await?;
        (until, super::expected_price::as_checked(&record, &held, expected)?)
    };
    let command = Command::ChooseBankTransfer {
        order,
        buyer,
        price,
        until,
    };
    let within = context.config.limits.deadline;
    let start = async { Ok(context.backend.propose(order.home(), command, within).await?) };
    let committed = conditions::while_met(context, &held, start).await?;
    let chosen_at = committed.at;
    committed.outcome.map_err(|why| match why {
        Rejection::PriceChanged { price } => changed(&Price::of(&record, price.0)),
        why => rejections::problem(why),
    })?;
    let completed = async {
        let order = held_order(context, order).await?;
        awaited::store(context, &record, &order, chosen_at).await?;
        pro_forma::issue_for_transfer(context, &record, &order).await?;
        orders::show::show(context, caller, id, ShowQuery { consistency: None }).await
    };
    Box::pin(completed).await.map_err(|problem| {
        tracing::info!(%order, error = problem.code().error, "the choice of a bank transfer is unfinished");
        Problem::new(Code::OUTCOME_UNKNOWN, "repeat the request").retry_after_s(1)
    })
}

/// Reads a held order after its shard's replica has caught up. It fails if the order is being paid, has ended or is
/// unknown.
async fn held_order(context: &Context, id: OrderId) -> Result<Box<Order>, Problem> {
    let within = context.config.limits.deadline;
    context.backend.catch_up(id.home(), within).await?;
    let why = match find::read_local(context, id)?.0 {
        Some(FoundOrder::Open(order)) if order.phase() == OrderPhase::Held => return Ok(order),
        Some(FoundOrder::Open(_)) => Rejection::OrderInPayment,
        Some(FoundOrder::Closed(closed)) => Rejection::OrderClosed { why: closed.why },
        None => Rejection::OrderUnknown,
    };
    Err(rejections::problem(why))
}

/// Prepares an order for payment by bank transfer, and returns the payment deadline. The checks that precede a payment
/// run now, because a transfer cannot be refused when the money arrives.
///
/// This also schedules the payment reminder, before the buyer's choice is recorded, so that no order is left without a
/// reminder. The reminder is not sent if the order has ended by then.
async fn prepare(context: &Context, record: &EventRecord, order: &Order) -> Result<Timestamp, Problem> {
    let until = deadline(context, record, order)?;
    conditions::check_payment(context, order).await?;
    super::credit::remove_frozen(context, order).await?;
    let found = FoundOrder::Open(Box::new(order.clone()));
    answers::require_complete(context, &found).await?;
    address::keep_for_payment(context, &found).await?;
    reminder::plan(context, record, order, until).await?;
    Ok(until)
}
