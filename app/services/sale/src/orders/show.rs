//! An order with its payments and refunds, for its buyer and for staff.

use std::collections::BTreeSet;

use api_types::orders::{BankTransferView, DisputeView, MoneyView, OrderView, Price, ShowQuery, SuspensionView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::context::replicas::linearizable;
use base::halls::Places;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::journal::OrderMoney;
use ledger::outcome::OrderPhase;
use ledger::payments::{Dispute, DisputeStatus, Suspension};
use ledger::{Money, Timestamp};

use super::find::{self, FoundOrder};
use super::reservation::is_by_clerk;
use super::view::order_view;
use crate::bank_transfer;

/// Returns the API view of an order, with its payments and refunds, to its buyer or to the staff of its event.
pub async fn show(context: &Context, caller: Caller, id: &str, query: ShowQuery) -> Result<OrderView, Problem> {
    let linearizable = linearizable(query.consistency.as_deref())?;
    let (order, record) = find::find_visible(context, id, &caller, Task::Counter, linearizable).await?;
    let for_buyer = order.buyer() == caller.person;
    let mut resold = 0;
    if let FoundOrder::Open(order) = &order {
        for shard in order.legs.iter().map(|leg| leg.shard).collect::<BTreeSet<_>>() {
            resold += context.read(shard, |ledger, _| ledger.resold_seats(order))?;
        }
    }
    let (paused_until, money, disputes, suspensions) = context.read(order.id().home(), |ledger, _| {
        let money = match &order {
            FoundOrder::Open(order) => ledger.money_of(order),
            FoundOrder::Closed(_) => OrderMoney::default(),
        };
        // When the provider repeats a capture by itself, a dispute with an amount of 0 remains. It is not shown.
        let disputes = ledger.disputes_of(order.id()).iter();
        let disputes = disputes.filter(|it| it.amount.is_positive());
        let suspensions = ledger.suspensions_of(order.id()).iter();
        let open = suspensions.filter(|it| it.is_open);
        (
            ledger.paused_until(order.event(), order.buyer()),
            money,
            disputes.map(|it| dispute_view(&record, it)).collect(),
            open.map(|it| suspension_view(&record, it, for_buyer)).collect(),
        )
    })?;
    let places = Places::of(context, &record)?;
    Ok(OrderView {
        paused_until: paused_until.filter(|_| for_buyer).map(text::time),
        resold_seats: Some(resold).filter(|seats| *seats > 0),
        reserved_by_office: match &order {
            FoundOrder::Open(order) => !order.is_sold() && is_by_clerk(context, order),
            FoundOrder::Closed(_) => false,
        },
        bank_transfer: bank_transfer_view(context, &record, &order)?,
        bank_transfer_until: transfer_offer(context, &record, &order)?.map(text::time),
        payment_account: match &order {
            FoundOrder::Open(order) if for_buyer => super::payment_account::shown(context, &record, order)?,
            _ => None,
        },
        money: money_view(&record, money),
        disputes,
        suspensions,
        ..order_view(&places, &order, for_buyer)
    })
}

fn bank_transfer_view(
    context: &Context,
    record: &EventRecord,
    found: &FoundOrder,
) -> Result<Option<BankTransferView>, Problem> {
    match found {
        FoundOrder::Open(order) => {
            let details = || bank_transfer::details(context, record, order);
            Ok(order.awaits_bank_transfer().then(details))
        }
        FoundOrder::Closed(closed) => context.read(closed.id.home(), |ledger, _| {
            let expired = ledger.expired_reservation(closed.id)?;
            expired.is_by_bank_transfer().then(|| BankTransferView {
                reference: bank_transfer::reference(expired).to_string(),
                account: None,
                qr_text: None,
            })
        }),
    }
}

fn transfer_offer(context: &Context, record: &EventRecord, found: &FoundOrder) -> Result<Option<Timestamp>, Problem> {
    let has_terms = record.plan.rules.bank_transfer.is_some();
    match found {
        FoundOrder::Open(order) if has_terms && order.phase() == OrderPhase::Held => {
            match bank_transfer::deadline(context, record, order) {
                Err(problem) if problem.code() == Code::BANK_TRANSFER_UNAVAILABLE => Ok(None),
                until => until.map(Some),
            }
        }
        _ => Ok(None),
    }
}

fn money_view(record: &EventRecord, money: OrderMoney) -> Option<MoneyView> {
    let unless_zero = |amount: Money| amount.is_positive().then(|| Price::of(record, amount.0));
    (money.paid.is_positive() || money.failed.is_positive()).then(|| MoneyView {
        paid: Price::of(record, money.paid.0),
        returned: Price::of(record, money.returned.0),
        stuck: unless_zero(money.stuck),
        pending: unless_zero(money.pending),
        owed: unless_zero(money.owed),
        paid_out: unless_zero(money.paid_out),
        exchanged: unless_zero(money.exchanged),
        charged_back: unless_zero(money.charged_back),
        failed: unless_zero(money.failed),
        fees: unless_zero(money.fees),
    })
}

fn dispute_view(record: &EventRecord, dispute: &Dispute) -> DisputeView {
    let status = match dispute.status {
        DisputeStatus::ChargedBack => "charged_back",
        DisputeStatus::Won => "won",
        DisputeStatus::Bounced => "bounced",
    };
    DisputeView {
        status: status.into(),
        amount: Price::of(record, dispute.amount.0),
        reason: dispute.reason.as_str().to_owned(),
        at: text::time(dispute.at),
    }
}

/// The API view of a suspended payment, which is a payment whose outcome is still open. The reason is left empty for
/// buyers, because payment providers ask merchants not to disclose the reasons that card networks give.
fn suspension_view(record: &EventRecord, open: &Suspension, for_buyer: bool) -> SuspensionView {
    let cause = open.cause.name();
    let reason = if for_buyer { "" } else { open.reason.as_str() };
    SuspensionView {
        cause: cause.into(),
        amount: Price::of(record, open.amount.0),
        reason: reason.to_owned(),
        since: text::time(open.since),
    }
}
