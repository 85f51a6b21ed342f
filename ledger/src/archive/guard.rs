//! Checks that protect archived data. An event must not change while it is sealed (frozen) for archiving. Also, the
//! payment of an archived order must not be refunded automatically, as the payment of an unknown order would be.

use probes::planted;

use super::subject::Subject;
use crate::command::Command;
use crate::ids::{EventId, OrderId};
use crate::messages::Message;
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// Refuses a command that could change an event which is sealed, that is, frozen while it is being archived.
    pub(crate) fn check_seals(&self, command: &Command) -> Result<(), Rejection> {
        if self.archive.sealed().is_empty() || self.repeats_plan(command) || planted!(SealedEventChanges) {
            return Ok(());
        }
        let subjects = Subject::of_command(command).into_iter();
        let mut events = subjects.filter_map(|subject| self.event_of(subject));
        if events.any(|event| self.archive.is_sealed(event)) {
            Err(Rejection::EventSealed)
        } else {
            Ok(())
        }
    }

    /// Whether the command installs or updates an event's plan with a version that is not newer than the installed one.
    /// Such a command changes nothing.
    fn repeats_plan(&self, command: &Command) -> bool {
        let (event, version) = match command {
            Command::InstallEvent(plan) => (plan.event, plan.version),
            Command::SetRules { event, version, .. } => (*event, *version),
            _ => return false,
        };
        let known = self.events.get(&event);
        known.is_some_and(|known| version <= known.plan.version)
    }

    /// Cancels the archiving of an event when another shard sends a message about that event. The event is sealed
    /// (frozen) during archiving, but messages between shards cannot be refused, so the event has to be unsealed.
    ///
    /// No such message can arrive once all shards have sealed the event. A shard seals an event only after all messages
    /// that it has sent about the event were acknowledged.
    pub(crate) fn break_seal(&mut self, message: &Message) {
        if self.archive.sealed().is_empty() {
            return;
        }
        let event = Subject::of_message(message).and_then(|subject| self.event_of(subject));
        self.break_seal_of(event);
    }

    pub(crate) fn break_seal_of(&mut self, event: Option<EventId>) {
        if let Some(event) = event.filter(|event| self.archive.is_sealed(*event))
            && let Some(mark) = self.archive.mark(event)
        {
            self.open_event(event, mark.seal);
        }
    }

    /// Checks that an unknown order is not in the archive, before its payment is cancelled or refunded automatically.
    /// The payment of an archived order is valid and must be kept.
    ///
    /// The sender of the command searches the archive for the order beforehand. `drops` is the number of events that
    /// this shard had archived before that search ([`Ledger::drops`]), or 0 if there was no search. The check fails if
    /// the order is unknown and the number has changed, because the search may then have missed the order.
    pub(crate) fn check_not_archived(&self, order: OrderId, drops: u64) -> Result<(), Rejection> {
        let is_known = self.event_of_any_order(order).is_some();
        if is_known || drops == self.archive.drops || planted!(ArchivedOrderRefunded) {
            Ok(())
        } else {
            Err(Rejection::OrderMayBeArchived)
        }
    }
}
