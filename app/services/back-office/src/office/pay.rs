//! Payment at the box office: cash, a card terminal, a bank transfer, or complimentary tickets.

use api_types::office::OfficePayRequest;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::text;
use ledger::command::{Command, VoucherCode};
use ledger::office::OfficeWay;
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
    if way.is_none() {
        context.require(&caller, Task::Orders, &record)?;
    }
    let method = way.map_or(String::new(), |way| way.method(caller.person.0));
    context.read(home, |ledger, _| {
        refuse_other_payment(ledger, order.id, &method)
    })??;
    let about = format!("{} {}", text::id(order.id.0), request.method);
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
    let is_corrected = corrected_recipient(context, &order)?.is_some();
    let outcome = pay_at_office(context, &order, method, request.price).await?;
    if is_corrected {
        Box::pin(corrected_address::follow(context, &record, order.id)).await?;
    }
    Ok(outcome)
}
