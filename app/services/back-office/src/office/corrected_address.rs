//! The tickets of an order whose email address a clerk corrects.
//!
//! Nothing has verified an address that a clerk typed, so its owner may be a stranger, who must keep no valid code. If
//! the address made them the order's buyer, the tickets move to the owner of the new address. Otherwise they get new
//! codes. Tickets that were used or transferred stay as they are, and so does the order with its money.
//! `sale::orders::find` decides who has access to it.
//!
//! Requests move the tickets themselves. A job of the system group's leader makes up for a request that has ended
//! early, and for a rollback. The order's email waits meanwhile, so that it has no code that is about to become void.

use std::collections::BTreeSet;
use std::time::Duration;

use after_sale::account::corrected_addresses::sealed_records;
use after_sale::holders::resales::unlist;
use api_types::problem::Problem;
use base::Context;
use base::people::profile::Profile;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use futures::future::BoxFuture;
use ledger::command::Command;
use ledger::mail::OrderMail;
use ledger::orders::Order;
use ledger::quotas::Claimant;
use ledger::{BuyerId, OrderId, TicketId};
use people::PeopleCommand;
use people::address::Address;
use sale::orders::FoundOrder;
use sale::orders::find::find;
use sale::orders::misdirected::{
    TicketsByHolder, has_usable_tickets, misdirected_tickets, rightful_holder, unused_by_holder,
};
use sale::orders::recipient::corrected_recipient;

use super::new_codes::{commit, renew};

const PASS_INTERVAL: Duration = Duration::from_secs(2);

/// Extends the interval, so that the job needs a small share of one core however many orders it decrypts and compares.
const PAUSE_PER_ORDER: Duration = Duration::from_millis(1);

/// Takes the tickets away from the order's present address, before it is replaced by `next`, or by the buyer's own.
/// Returns whether codes have changed. The people's store has to have caught up.
pub(super) async fn move_tickets(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    next: Option<&Address>,
) -> Result<bool, Problem> {
    if !has_usable_tickets(context, order) {
        return Ok(false);
    }
    let person = |address: &Address| context.config.people.person_id(address);
    let present = corrected_recipient(context, order)?;
    let [from, to] = [present.as_ref(), next].map(|address| rightful_holder(context, order, address));
    let were_misdirected = present.is_some() && present.as_ref().map(person) != next.map(person);

    context.catch_up_event(&record.plan).await?;
    let mut unused = unused_by_holder(context, order)?;
    unused.retain(|holder, _| [order.buyer, from].contains(holder) && (*holder != to || were_misdirected));
    let has_new_codes = !unused.is_empty();
    hand_over(context, record, order, next, unused).await?;
    Ok(has_new_codes)
}

/// Gives tickets new codes, and the holder that they have if the order's emails go to `address`.
async fn hand_over(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    address: Option<&Address>,
    mut by_holder: TicketsByHolder,
) -> Result<(), Problem> {
    let to = rightful_holder(context, order, address);
    for ticket in by_holder.remove(&to).unwrap_or_default() {
        renew(context, ticket).await?;
    }
    if let Some(address) = address.filter(|_| to != order.buyer && !by_holder.is_empty()) {
        enter_customer(context, order, address, true).await?;
    }
    for (from, tickets) in &by_holder {
        give(context, record, tickets, *from, to).await?;
    }
    Ok(())
}

/// Moves the tickets of an order that had its corrected address before it had tickets, and emails them.
pub(crate) async fn follow(context: &Context, record: &EventRecord, order: OrderId) -> Result<(), Problem> {
    let FoundOrder::Open(order) = find(context, order, true).await? else {
        return Ok(());
    };
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    if let Some(address) = corrected_recipient(context, &order)?
        && move_tickets(context, record, &order, Some(&address)).await?
    {
        commit(context, order.id.home(), Command::SendTickets { order: order.id }).await?;
    }
    Ok(())
}

/// Runs [`finish_moves`] at intervals until it is dropped.
pub fn run_moves(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        loop {
            let orders = finish_moves(&context).await;
            tokio::time::sleep(PASS_INTERVAL + PAUSE_PER_ORDER * orders as u32).await;
        }
    })
}

/// One pass over the corrected orders. Returns their number. The next pass repeats what has failed.
pub fn finish_moves(context: &Context) -> BoxFuture<'_, usize> {
    Box::pin(async move {
        let records = sealed_records(context).await;
        for &((_, order), ..) in &records {
            match finish_move(context, order).await {
                Ok(()) => {}
                Err(problem) if problem.code().is_temporary() => {
                    tracing::debug!(%order, ?problem, "tickets move to their corrected address later");
                }
                Err(problem) => tracing::warn!(%order, ?problem, "tickets cannot move to their corrected address"),
            }
            tokio::task::yield_now().await;
        }
        records.len()
    })
}

async fn finish_move(context: &Context, id: OrderId) -> Result<(), Problem> {
    let Some((order, _)) = unfinished_move(context, id)? else {
        return Ok(());
    };
    let (record, deadline) = (context.event(order.event)?, context.config.limits.deadline);
    context.catch_up_event(&record.plan).await?;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let Some((order, tickets)) = unfinished_move(context, id)? else {
        return Ok(());
    };
    // First, because after the move nothing shows that the email is missing.
    if !matches!(order.mail, OrderMail::Due(_)) {
        commit(context, id.home(), Command::SendTickets { order: id }).await?;
    }
    let address = corrected_recipient(context, &order)?;
    Box::pin(hand_over(context, &record, &order, address.as_ref(), tickets)).await
}

/// An order with its misdirected tickets; `None` if the local replicas show none.
fn unfinished_move(context: &Context, id: OrderId) -> Result<Option<(Order, TicketsByHolder)>, Problem> {
    let Some(order) = context.read(id.home(), |ledger, _| ledger.order(id).cloned())? else {
        return Ok(None);
    };
    let tickets = misdirected_tickets(context, &order)?;
    Ok((!tickets.is_empty()).then_some((order, tickets)))
}

/// Removes the customer's name from the record of the order's corrected address, before `next` replaces that address.
/// Its owner may be a stranger too, who can download the record.
pub(super) async fn remove_name(context: &Context, order: &Order, next: Option<&Address>) -> Result<(), Problem> {
    let Some(present) = corrected_recipient(context, order)? else {
        return Ok(());
    };
    let person = |address: &Address| context.config.people.person_id(address);
    let owner = person(&present);
    let has_record = read_people(&*context.backend, |people, _| {
        people.customer(owner, order.id).is_some_and(|it| !it.is_empty())
    });
    if has_record && owner != order.buyer && Some(owner) != next.map(person) {
        enter_customer(context, order, &present, false).await?;
    }
    Ok(())
}

/// Stores the language of the order for the owner of `address`, and the name if they are its customer.
async fn enter_customer(context: &Context, order: &Order, address: &Address, is_customer: bool) -> Result<(), Problem> {
    let entered = context.order_profile(order.buyer, order.id)?;
    let language = entered.as_ref().map(|it| it.language).unwrap_or_default();
    let mut profile = Profile::new(address.to_string(), language);
    profile.name = entered.and_then(|it| it.name).filter(|_| is_customer);
    let command = PeopleCommand::SetCustomer {
        person: context.config.people.person_id(address),
        order: order.id,
        profile: context.seal_profile(&profile),
    };
    context.store_for(order.event, None, command).await.map(drop)
}

/// Gives tickets another holder and new codes, and ends their listings for resale. `tickets` is not empty.
pub(crate) async fn give(
    context: &Context,
    record: &EventRecord,
    tickets: &[TicketId],
    from: BuyerId,
    to: BuyerId,
) -> Result<(), Problem> {
    for &ticket in tickets {
        if context.read(ticket.shard(), |ledger, _| {
            ledger.tickets().ownership(ticket).resale.is_some()
        })? {
            unlist(context, ticket, from).await?;
        }
    }
    let shards: BTreeSet<_> = tickets.iter().map(|ticket| ticket.shard()).collect();
    for shard in shards {
        context.introduce(&record.plan, Claimant::Person(to), shard).await?;
    }
    let (shard, tickets) = (tickets[0].shard(), tickets.to_vec());
    commit(context, shard, Command::GiveTickets { tickets, from, to }).await?;
    context.catch_up_event(&record.plan).await?;
    Ok(())
}
