//! Protection of sealed events against changes, and of archived orders against automatic refunds.

use probes::planted;

use super::subject::Subject;
use crate::command::Command;
use crate::ids::{EventId, OrderId};
use crate::messages::Message;
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// Refuses a command that could change the slice of a sealed event.
    pub(crate) fn check_seals(&self, command: &Command) -> Result<(), Rejection> {
        if self.archive.sealed().is_empty()
            || self.repeats_plan(command)
            || planted!(SealedEventChanges)
        {
            return Ok(());
        }
        let subjects = Subject::of_command(command).into_iter();
        let mut events = subjects.filter_map(|subject| self.event_of(subject));
        match events.any(|event| self.archive.is_sealed(event)) {
            true => Err(Rejection::EventSealed),
            false => Ok(()),
        }
    }

    /// Whether the command brings a version of a plan that the shard has already, which changes nothing.
    fn repeats_plan(&self, command: &Command) -> bool {
        let (event, version) = match command {
            Command::InstallEvent(plan) => (plan.event, plan.version),
            Command::SetRules { event, version, .. } => (*event, *version),
            _ => return false,
        };
        let known = self.events.get(&event);
        known.is_some_and(|known| version <= known.plan.version)
    }

    /// Unseals the event that a message is about. A message cannot be refused, so it ends the attempt to archive the event.
    ///
    /// A shard is sealed only after its messages about the event were acknowledged. So no seal breaks once all shards are sealed.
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

    /// Checks that a payment which matches no attempt of this shard may be cancelled or refunded. That is refused if the order is
    /// unknown and may be in the archive.
    ///
    /// `drops`: [`Ledger::drops`] before the proposer has searched the archive for the order; 0 without a search.
    pub(crate) fn check_not_archived(&self, order: OrderId, drops: u64) -> Result<(), Rejection> {
        let is_known = self.event_of_any_order(order).is_some();
        match is_known || drops == self.archive.drops || planted!(ArchivedOrderRefunded) {
            true => Ok(()),
            false => Err(Rejection::OrderMayBeArchived),
        }
    }
}
