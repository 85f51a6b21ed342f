//! New codes for tickets whose present codes have reached the wrong person, and the emails that follow.

use std::collections::BTreeSet;

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use ledger::command::Command;
use ledger::orders::Order;
use ledger::shard_generation::renewals;
use ledger::{ShardId, TicketId};
use sale::mails::holders::{customer_of, holder_at};
use sale::mails::outbox::queue_tickets;
use sale::tickets::show::REVISIONS_MAX;

/// Returns when the local replica has applied the command.
pub(crate) async fn commit(context: &Context, shard: ShardId, command: Command) -> Result<(), Problem> {
    let (backend, deadline) = (&context.backend, context.config.limits.deadline);
    let committed = backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(backend.catch_up(shard, deadline).await?)
}

/// Replaces the code that the local replica has of a valid ticket.
pub(crate) async fn renew(context: &Context, ticket: TicketId) -> Result<(), Problem> {
    let from = context.read(ticket.shard(), |ledger, _| ledger.tickets().revision(ticket))?;
    if renewals(from) >= REVISIONS_MAX {
        let detail = format!("a ticket has had {REVISIONS_MAX} new codes");
        return Err(Problem::new(Code::NEW_CODES_MAX, detail));
    }
    commit(context, ticket.shard(), Command::RenewTicket { ticket, from }).await
}

/// Emails the buyer and every other holder their tickets of a paid order.
pub(crate) async fn send_to_all(context: &Context, order: &Order) -> Result<(), Problem> {
    commit(context, order.id.home(), Command::SendTickets { order: order.id }).await?;
    send_to_holders(context, order).await
}

/// As [`send_to_all`], without the buyer.
pub(crate) async fn send_to_holders(context: &Context, order: &Order) -> Result<(), Problem> {
    let mut holders = BTreeSet::new();
    for place in 0..=u8::MAX {
        holders.extend(holder_at(context, order, place)?);
    }
    holders.remove(&order.buyer);
    holders.remove(&customer_of(context, order)?);
    for holder in holders {
        queue_tickets(context, order.event, holder, order.id).await?;
    }
    Ok(())
}
