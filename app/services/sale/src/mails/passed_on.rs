//! The email with transferred tickets, to the recipient who has accepted them.

use std::collections::BTreeSet;

use base::{Context, blocking};
use catalogue::backend::SYSTEM;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::mail::MailReason;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, OrderId, ShardId};
use mail::{EventText, Message, NoMessage, TicketWriter};

use super::due::{not_now, with_words};
use super::{order_mail, outbox};
use crate::orders::held_tickets::held_tickets;

/// Writes the emails with transferred tickets, from the tickets' state at the time of sending.
pub struct HolderMails {
    pub context: Context,
}

impl TicketWriter for HolderMails {
    fn tickets(
        &self,
        order: OrderId,
        holder: BuyerId,
        reason: MailReason,
    ) -> BoxFuture<'_, Result<Message, NoMessage>> {
        let context = self.context.clone();
        async move {
            // A lagging replica could still show the sender as the tickets' holder.
            let deadline = context.config.limits.deadline;
            let home = order.home();
            for group in [SYSTEM, home] {
                let caught_up = context.backend.catch_up(group, deadline).await;
                caught_up.map_err(|error| NoMessage::NotNow(error.to_string()))?;
            }
            let tickets = context
                .read(home, |ledger, _| {
                    let order = ledger.order(order);
                    order.map_or(Vec::new(), |order| order.tickets().collect())
                })
                .map_err(not_now)?;
            let shards = tickets.into_iter();
            let shards: BTreeSet<ShardId> = shards.map(|ticket| ticket.shard()).collect();
            for shard in shards.into_iter().filter(|shard| *shard != home) {
                let caught_up = context.backend.catch_up(shard, deadline).await;
                caught_up.map_err(|error| NoMessage::NotNow(error.to_string()))?;
            }
            let written = blocking::run(move || message(&context, order, holder, reason));
            let stopping = || Err(NoMessage::NotNow("the node is stopping".to_owned()));
            written.await.unwrap_or_else(stopping)
        }
        .boxed()
    }

    fn with_letterhead(&self, text: EventText) -> Message {
        outbox::with_letterhead(&self.context, text)
    }
}

/// Writes the email that delivers an order's transferred tickets to their new `holder`. For another `reason` than
/// `Tickets`, it reports a change of tickets that the holder has already received.
///
/// # Errors
/// `NoMessage::NotNow` if the email can be written later, and `NoMessage::Never` if the tickets are void or have
/// another holder.
pub(crate) fn message(
    context: &Context,
    order: OrderId,
    holder: BuyerId,
    reason: MailReason,
) -> Result<Message, NoMessage> {
    let never = |why: &str| NoMessage::Never(why.to_owned());
    let found = context
        .read(order.home(), |ledger, _| ledger.order(order).cloned())
        .map_err(not_now)?;
    let order = found.filter(|order| order.phase() == OrderPhase::Paid);
    let order = order.ok_or_else(|| never("the order is over"))?;
    let held = held_tickets(context, &order, holder).map_err(not_now)?;
    if held.is_empty() {
        return Err(never("the tickets belong to somebody else now"));
    }
    with_words(context, &order, holder, |words| {
        if words.is_cancelled() {
            Err(never("the event is cancelled"))
        } else {
            order_mail::message(context, words, reason).map_err(not_now)
        }
    })?
}
