//! Payment at the box office: cash, a card terminal, a bank transfer, or complimentary tickets.

use api_types::office::OfficePayRequest;
use api_types::orders::ExpectedPrice;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::text;
use ledger::command::{Command, VoucherCode};
use ledger::office::OfficeWay;
use ledger::{Money, OrderId, version};
use sale::checkout::pay::{PayOutcome, pay_at_office, refuse_other_payment};
use sale::orders::recipient::corrected_recipient;
use sale::orders::{FoundOrder, find_visible};

use super::corrected_address;

/// Records the payment of a reserved order, and issues its tickets.
pub async fn record(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: OfficePayRequest,
) -> Result<PayOutcome, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Counter, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let home = order.id.home();
    let way = OfficeWay::parse(&request.method);
    if way.is_none() && request.method != "free" {
        return Err(Problem::field("method", "cash, card, transfer or free"));
    }
    if way.is_none() || request.received.is_some() {
        context.require(&caller, Task::Orders, &record)?;
    }
    if let Some(received) = request.received {
        let is_transfer = way == Some(OfficeWay::Transfer) && request.price.is_none();
        if !is_transfer || !(1..=order.amount().0).contains(&received) {
            let detail = "from 1 to the order's price, and only for a `transfer` without `price`";
            return Err(Problem::field("received", detail));
        }
    }
    let method = way.map_or(String::new(), |way| way.method(caller.person.0));
    context.read(home, |ledger, _| refuse_other_payment(ledger, order.id, &method))??;
    let mut about = format!("{} {}", text::id(order.id.0), request.method);
    let lower = request.received.map(Money).filter(|it| *it < order.amount());
    about.extend(lower.map(|it| format!(" amount {it} of {}", order.amount())));
    context
        .add_audit_entry(audit.entry(context, "office.pay", about))
        .await?;
    if way.is_none() {
        let command = Command::UseVoucher {
            order: order.id,
            buyer: order.buyer,
            code: Some(VoucherCode::COMPLIMENTARY),
        };
        let deadline = context.config.limits.deadline;
        let given = context.backend.propose(home, command, deadline).await?;
        match given.outcome {
            // A repeated request.
            Ok(_) | Err(ledger::Rejection::OrderInPayment) => {}
            Err(why) => return Err(rejections::problem(why)),
        }
    }
    if let Some(to) = lower {
        Box::pin(lower_price(context, order.id, order.amount(), to)).await?;
    }
    let received = request.received.map(|amount| ExpectedPrice { amount, currency: None });
    let is_corrected = corrected_recipient(context, &order)?.is_some();
    let outcome = pay_at_office(context, &order, method, request.price.or(received)).await?;
    if is_corrected {
        Box::pin(corrected_address::follow(context, &record, order.id)).await?;
    }
    Ok(outcome)
}

/// Lowers the price of an unpaid order to the amount that a bank transfer has brought.
pub(crate) async fn lower_price(context: &Context, order: OrderId, from: Money, to: Money) -> Result<(), Problem> {
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    context.require_version(home, version::REFUND_FACTS)?;
    let command = Command::LowerPrice { order, from, to };
    let committed = context.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(context.backend.catch_up(home, deadline).await?)
}
