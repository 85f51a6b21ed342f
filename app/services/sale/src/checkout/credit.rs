//! Store credit for returned tickets, and payment with it (ADR 0069).

use std::time::Duration;

use api_types::after_sale::{CreditList, CreditRequest, CreditView};
use api_types::orders::{OrderView, Price};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::halls::Places;
use base::identity::{Caller, Role};
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::Command;
use ledger::credit::Account;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{IssuerId, Money, OrderId, version};
use tokio::time::Instant;

use super::expected_price;
use crate::events::organizer_name::organizer_name;
use crate::orders::credit_balances::{balance, balances};
use crate::orders::find::find_to_price;
use crate::orders::find_visible;
use crate::orders::frozen_credit::frozen;
use crate::orders::view::order_view;

/// Polling interval while store credit is being moved to another shard.
const ARRIVAL_POLL: Duration = Duration::from_millis(20);

/// The store credit that the caller can spend, with one balance per house and currency.
pub async fn list(context: &Context, caller: Caller) -> Result<CreditList, Problem> {
    let mut sums = balances(context, caller.require_buyer()?)?;
    sums.retain(|account, _| caller.house.is_none_or(|house| house.0 == account.issuer.0));
    let mut credit = Vec::with_capacity(sums.len());
    for (account, balance) in sums {
        let amount = balance.saturating_sub(Box::pin(frozen(context, account, None)).await?);
        if amount.is_zero() {
            continue;
        }
        // The event at which it was granted has orders, so it is live or archived.
        let events = context.any_events(|_, organizer| organizer == account.issuer.0);
        let Some(event) = events.into_iter().find(|it| it.currency() == account.currency) else {
            continue;
        };
        let record = context.whole_record(&event).await?;
        credit.push(CreditView {
            organizer: organizer_name(&record),
            name: context.seller(&record),
            balance: Price::of(&record, amount.0),
        });
    }
    Ok(CreditList { credit })
}

/// Pays as much as possible of a held order with its buyer's store credit, or undoes that if `request.spend` is false.
/// With €30 of credit, an order of €50 leaves €20 to pay.
pub async fn spend(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: CreditRequest,
) -> Result<OrderView, Problem> {
    let order = find_to_price(context, id, &caller).await?;
    let record = context.event(order.event)?;
    let account = account_of(&record, &order);
    if request.spend && caller.role != Role::Buyer {
        let entry = audit.entry(context, "office.credit", text::id(order.id.0));
        context.add_audit_entry(entry).await?;
    }
    Box::pin(use_credit(context, account, order.id, request.spend)).await?;
    let (found, _) = find_visible(context, id, &caller, Task::Counter, true).await?;
    let places = Places::of(context, &record)?;
    Ok(order_view(&places, &found, true))
}

fn account_of(record: &EventRecord, order: &Order) -> Account {
    Account {
        buyer: order.buyer,
        issuer: IssuerId(record.organizer),
        currency: record.plan.rules.currency,
    }
}

/// Applies the credit of an account that is not frozen to a held order, or removes the order's credit.
async fn use_credit(context: &Context, account: Account, order: OrderId, spends: bool) -> Result<(), Problem> {
    let mut kept = Money::ZERO;
    if spends {
        gather(context, account, order).await?;
        kept = frozen(context, account, None).await?;
    }
    if kept.is_positive() {
        context.require_version(order.home(), version::REFUND_FACTS)?;
    }
    let command = Command::UseCredit {
        order,
        buyer: account.buyer,
        issuer: spends.then_some(account.issuer),
        frozen: kept,
    };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline).await?;
    committed.outcome.map(drop).map_err(rejections::problem)
}

/// Before a payment, takes credit off a held order that was frozen after the buyer had applied it.
///
/// # Errors
/// `PRICE_CHANGED` with the new price, if credit was taken off.
pub(super) async fn remove_frozen(context: &Context, order: &Order) -> Result<(), Problem> {
    // The price of an order that waits for a bank transfer is final.
    if order.credit().is_none() || order.phase() != OrderPhase::Held || order.is_by_bank_transfer() {
        return Ok(());
    }
    let (record, home) = (context.event(order.event)?, order.id.home());
    let account = account_of(&record, order);
    let left = balance(context, account)?;
    if frozen(context, account, None).await? <= left {
        return Ok(());
    }
    use_credit(context, account, order.id, true).await?;
    context.backend.catch_up(home, context.config.limits.deadline).await?;
    let price = context.read(home, |ledger, _| ledger.order(order.id).map(Order::amount))?;
    match price.filter(|it| *it != order.amount()) {
        Some(price) => Err(expected_price::changed(&Price::of(&record, price.0))),
        None => Ok(()),
    }
}

/// Prepares the revocation of store credit that the order `id` has granted, by moving the buyer's credit to the order's
/// home shard. Only that shard can revoke the credit. For example, a buyer gets €40 of credit for a returned ticket,
/// and the order's payment then bounces, so the €40 have to be revoked.
pub async fn gather_granted(context: &Context, id: OrderId) -> Result<(), Problem> {
    let account = context.read(id.home(), |ledger, _| ledger.granted_to(ledger.order(id)?))?;
    match account {
        // Balances never enter the archive.
        Some(account) => gather(&context.live(), account, id).await,
        None => Ok(()),
    }
}

/// Moves an account's store credit from all other shards to the home shard of an order, and waits until it has arrived.
async fn gather(context: &Context, account: Account, order: OrderId) -> Result<(), Problem> {
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    // Balances stay in the shards when events are archived.
    let context = &context.live();
    let at_home = || {
        context.read(home, |ledger, _| {
            let spent = ledger.order(order).and_then(Order::credit);
            ledger.balances().of(account) + spent.map_or(Money::ZERO, |credit| credit.spent)
        })
    };
    let mut expected = at_home()?;
    for shard in context.router()?.shards().filter(|shard| *shard != home) {
        let balance = context.read(shard, |ledger, _| ledger.balances().of(account))?;
        if balance.is_positive() {
            let command = Command::SendCredit { account, to: home };
            let sent = context.backend.propose(shard, command, deadline).await?;
            sent.outcome.map_err(rejections::problem)?;
            expected += balance;
        }
    }
    let until = Instant::now() + deadline;
    while at_home()? < expected {
        if Instant::now() >= until {
            return Err(Problem::new(Code::OVERLOADED, "the credit is on its way"));
        }
        tokio::time::sleep(ARRIVAL_POLL).await;
    }
    Ok(())
}
