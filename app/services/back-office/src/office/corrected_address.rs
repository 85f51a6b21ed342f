//! The tickets of an order whose email address a clerk corrects.
//!
//! Nothing has verified an address that a clerk typed, so its owner may be a stranger, who must keep no valid code. If
//! the address made them the order's buyer, the tickets move to the owner of the new address. Otherwise they get new
//! codes. Tickets that were used or transferred stay as they are, and so does the order with its money.
//! `sale::orders::find` decides who has access to it.

use std::collections::{BTreeMap, BTreeSet};

use after_sale::holders::resales::unlist;
use api_types::problem::{Code, Problem};
use base::Context;
use base::people::profile::Profile;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use ledger::command::Command;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::scan::Movement;
use ledger::{BuyerId, OrderId, TicketId};
use people::PeopleCommand;
use people::address::Address;
use sale::orders::FoundOrder;
use sale::orders::find::find;
use sale::orders::recipient::corrected_recipient;
use sale::orders::reservation::is_by_clerk;

use super::new_codes::{commit, renew};

/// Takes the tickets away from the order's present address, before it is replaced by `next`, or by the buyer's own.
/// Returns whether codes have changed. The people's store has to have caught up.
pub(super) async fn move_tickets(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    next: Option<&Address>,
) -> Result<bool, Problem> {
    let is_over = record.details.over_at().is_some_and(|end| end <= context.backend.now());
    if order.phase() != OrderPhase::Paid || is_over {
        return Ok(false);
    }
    let person = |address: &Address| context.config.people.person_id(address);
    let present = corrected_recipient(context, order)?.as_ref().map(person);
    let is_entered = read_people(&*context.backend, |people, _| {
        people.customer(order.buyer, order.id).is_some() || people.person(order.buyer).is_some()
    });
    let moves = is_entered && is_by_clerk(context, order);
    let to = next.filter(|_| moves).map_or(order.buyer, person);
    let were_misdirected = present.is_some() && present != next.map(person);

    context.catch_up_event(&record.plan).await?;
    let mut unused = unused_by_holder(context, order)?;
    unused.retain(|holder, _| *holder == order.buyer || moves && Some(*holder) == present);
    let staying = unused.remove(&to).filter(|_| were_misdirected).unwrap_or_default();
    for ticket in &staying {
        renew(context, *ticket).await?;
    }
    if let Some(address) = next.filter(|_| to != order.buyer && !unused.is_empty()) {
        enter_customer(context, order, address, true).await?;
    }
    for (from, tickets) in &unused {
        give(context, record, tickets, *from, to).await?;
    }
    Ok(!staying.is_empty() || !unused.is_empty())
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

/// Makes up for a move that a request has not finished, or that a rollback has lost. Returns whether tickets have
/// moved; the caller has to email them.
pub(crate) async fn finish_move(context: &Context, id: OrderId) -> Result<bool, Problem> {
    let is_sold_by_office = |order: &&Order| order.is_by_office() && order.phase() == OrderPhase::Paid;
    let order = context.read(id.home(), |ledger, _| {
        ledger.order(id).filter(is_sold_by_office).cloned()
    })?;
    let Some(order) = order else {
        return Ok(false);
    };
    if corrected_recipient(context, &order)?.is_none() {
        return Ok(false);
    }
    let record = context.event(order.event)?;
    context.catch_up_event(&record.plan).await?;
    let with_buyer = unused_by_holder(context, &order)?.remove(&order.buyer);
    for ticket in with_buyer.unwrap_or_default() {
        // A ticket with a later code may have moved already, and come back to the buyer by a transfer.
        if context.read(ticket.shard(), |ledger, _| ledger.tickets().revision(ticket))? == 0 {
            // A clerk may have replaced the address that this replica has, and its owner must not get the tickets.
            context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
            let Some(address) = corrected_recipient(context, &order)? else {
                return Ok(false);
            };
            return Box::pin(move_tickets(context, &record, &order, Some(&address))).await;
        }
    }
    Ok(false)
}

/// Runs [`finish_move`] after a rollback, and emails the tickets that have moved.
pub(crate) async fn repeat_lost_move(context: &Context, order: OrderId) -> Result<(), Problem> {
    if finish_move(context, order).await? {
        commit(context, order.home(), Command::SendTickets { order }).await?;
    }
    Ok(())
}

fn unused_by_holder(context: &Context, order: &Order) -> Result<BTreeMap<BuyerId, Vec<TicketId>>, Problem> {
    let mut unused = BTreeMap::<_, Vec<_>>::new();
    for id in order.tickets() {
        let holder = context.read(id.shard(), |ledger, _| {
            let Some(ticket) = ledger.tickets().get(id) else {
                return Err(Problem::new(Code::NOT_READY, "the tickets are being issued").retry_after_s(1));
            };
            let scans = ledger.tickets().scans(&ticket);
            let is_used = scans
                .iter()
                .any(|scan| scan.movement == Movement::Entry && !scan.is_undone);
            Ok((!is_used).then_some(ticket.buyer))
        })??;
        if let Some(holder) = holder {
            unused.entry(holder).or_default().push(id);
        }
    }
    Ok(unused)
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
