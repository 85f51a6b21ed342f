//! Notices for the orders that waited for a bank transfer, and that a repair ends or lacks. Their buyers may still send
//! the money.

use api_types::bank::BankNoticeKind;
use api_types::problem::Problem;
use base::Context;
use ledger::command::RepairStep;
use ledger::orders::Order;
use ledger::{OrderId, ShardId, Timestamp};
use people::HouseId;
use sale::bank_transfer::AwaitedTransfer;

use super::{all_books, money, report};
use crate::bank_statements::notices;
use crate::bank_statements::records::{Books, Content, Record};

impl Content for AwaitedTransfer {
    const TAG: u8 = AwaitedTransfer::TAG;
}

/// Runs before a round's steps, while the shards still have the orders that end, and the clock of their copy.
pub(super) async fn list_lost(context: &Context, steps: &[(ShardId, RepairStep)]) -> Result<(), Problem> {
    for (shard, step) in steps {
        match *step {
            RepairStep::EndOrder { order, .. } => list_ended(context, order).await?,
            RepairStep::Open { .. } => list_missing(context, *shard).await?,
            _ => {}
        }
    }
    Ok(())
}

async fn list_ended(context: &Context, id: OrderId) -> Result<(), Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
    let Some(order) = order.filter(Order::is_by_bank_transfer) else {
        return Ok(());
    };
    let Some(record) = context.backend.event(order.event) else {
        return Ok(());
    };
    let books = Books::of_house(context, HouseId(record.organizer));
    let awaited = AwaitedTransfer::of(&record, &order, order.opened_at());
    list(&books, id, awaited).await
}

/// Lists the transfers that were chosen after the shard's copy was made.
async fn list_missing(context: &Context, shard: ShardId) -> Result<(), Problem> {
    let Some(since) = context.read(shard, |ledger, _| ledger.closed_since())? else {
        return Ok(());
    };
    for books in all_books(context).await?.iter().filter(|it| !it.is_empty()) {
        let find = move |books: &Books| chosen_since(books, shard, since);
        for (id, awaited) in books.calculate(find).await? {
            let is_known = context.read(shard, |ledger, _| {
                let order = ledger.order(id);
                order.is_some_and(|it| it.is_by_bank_transfer() || it.is_sold())
            })?;
            if !is_known {
                list(books, id, awaited).await?;
            }
        }
    }
    Ok(())
}

fn chosen_since(books: &Books, shard: ShardId, since: Timestamp) -> Result<Vec<(OrderId, AwaitedTransfer)>, Problem> {
    let mut chosen = Vec::new();
    books.visit(|record: Record<AwaitedTransfer>| {
        let is_late = record.content.chosen_at >= since.0;
        if let Some(order) = record.order.filter(|it| is_late && it.home() == shard) {
            chosen.push((order, record.content));
        }
        Ok(())
    })?;
    Ok(chosen)
}

async fn list(books: &Books, order: OrderId, awaited: AwaitedTransfer) -> Result<(), Problem> {
    // Its money has arrived, and is booked again or listed.
    if books.claim(order)?.content.is_taken {
        return Ok(());
    }
    let (reference, price) = (awaited.reference, awaited.price);
    let text = format!(
        "no longer waits for the transfer of {} with the reference {reference}, which is listed for a clerk",
        money(&price)
    );
    report(books, order, &text).await?;
    let (kind, cause) = (BankNoticeKind::ReservationLost, awaited.chosen_at.into());
    let notice = notices::about(books, kind, order, cause, Some(reference), price);
    notices::add(books, notice).await
}
