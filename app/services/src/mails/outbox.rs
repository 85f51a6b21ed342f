//! Queueing of emails in the outbox of the people's store, from which the leader of the system group sends them.

use api_types::problem::Problem;
use bytes::Bytes;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use mail::Queued;
use people::PeopleCommand;

use crate::Context;

/// How long tickets are worth sending to somebody who got them from others. They have them on their page.
pub(super) const TICKETS_MS: u64 = 14 * 86_400_000;

impl Context {
    /// `mail` is encrypted, see [`people::Mail`]. It counts for the house of `event`.
    pub(crate) async fn queue_mail(
        &self,
        event: EventId,
        person: BuyerId,
        mail: Bytes,
        until: Timestamp,
    ) -> Result<(), Problem> {
        if !self.config.shop.sends_mail {
            return Ok(());
        }
        let command = PeopleCommand::SendMail {
            person,
            mail,
            until,
        };
        self.store_for(event, None, command).await.map(drop)
    }

    /// Sends somebody the tickets of an order that they got from others.
    pub(crate) async fn queue_tickets(
        &self,
        event: EventId,
        holder: BuyerId,
        order: OrderId,
    ) -> Result<(), Problem> {
        let mail = Queued::seal_tickets(order, &self.config.people, self.random_bytes());
        let until = self.backend.now().plus_ms(TICKETS_MS);
        self.queue_mail(event, holder, mail, until).await
    }
}
