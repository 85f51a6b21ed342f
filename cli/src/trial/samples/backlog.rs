//! The work that the node has left after a wave of orders.

use base::Context;
use ledger::Ledger;
use mail::MailSource;
use sale::mails::OrderMails;

use crate::trial::api::{Error, Patience};

/// Waits until all payments are captured and all messages between shards are delivered. A step of the clock would make
/// them overdue.
pub async fn settle(context: &Context) -> Result<(), Error> {
    let patience = Patience::new("payments and messages between shards");
    let is_busy =
        |ledger: &Ledger, _| ledger.payments_due_count() > 0 || ledger.outboxes().any(|(_, outbox)| !outbox.is_empty());
    loop {
        let mut is_settled = true;
        for shard in context.router()?.shards() {
            is_settled &= !context.read(shard, is_busy)?;
        }
        if is_settled {
            return Ok(());
        }
        patience.pause().await?;
    }
}

/// Records the emails about orders as sent. They would hide a visitor's own in the mailbox.
pub async fn mark_mails_sent(context: &Context) -> Result<(), Error> {
    for shard in context.router()?.shards() {
        let mails = OrderMails::new(context.clone(), shard);
        let due = mails.due(usize::MAX, &|_| true).ids;
        let sent = due.into_iter().map(|id| (id, true));
        let recorded = mails.record(sent.collect()).await;
        recorded.map_err(|error| Error::Unexpected(format!("emails were not recorded: {error}")))?;
    }
    Ok(())
}
