//! Reminders of seats that are kept until a day: one mail each, at a time that is known when the seats are reserved.
//!
//! Whether somebody still has to be reminded follows from the order, which the store does not know. So the sender asks
//! the order's shard, and reports every reminder as finished, also those that were not needed. A finished one stays
//! known for a while, because a repetition of the command that made it can arrive late and must not send the mail
//! again.

use ledger::{BuyerId, OrderId, Timestamp};

use crate::limits::REMINDER_KNOWN_MS;
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// Ordered by time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reminder {
    /// When the mail is due.
    pub at: Timestamp,
    /// The buyer.
    pub person: BuyerId,
    pub order: OrderId,
}

impl People {
    /// The reminders that are due at `now` and were not finished, oldest first.
    pub fn reminders_due(&self, now: Timestamp) -> impl Iterator<Item = Reminder> {
        let waiting = self.reminders_waiting.iter().copied();
        waiting.take_while(move |reminder| reminder.at <= now)
    }

    /// The same for each house, and for the reminders without one.
    pub fn reminder_queues(&self, now: Timestamp) -> impl Iterator<Item = impl Iterator<Item = Reminder>> {
        self.owners.queues(Store::Reminders).map(move |queue| {
            let waiting = queue.iter().map(|record| record.to_reminder());
            waiting.take_while(move |reminder| reminder.at <= now)
        })
    }

    /// Whether the reminder was neither sent nor given up.
    pub fn is_reminder_waiting(&self, reminder: &Reminder) -> bool {
        self.reminders.get(reminder) == Some(&false)
    }

    pub(crate) fn remind(&mut self, reminder: Reminder) -> PeopleOutcome {
        if reminder.at > self.now && !self.reminders.contains_key(&reminder) {
            if self.reminders.len() >= self.limits.reminders {
                return Err(PeopleRejection::Full);
            }
            self.insert_reminder(reminder, false);
        }
        Ok(PeopleAcceptance::RemindersSaved)
    }

    pub(crate) fn finish_reminders(&mut self, reminders: &[Reminder]) -> PeopleOutcome {
        for reminder in reminders {
            if let Some(is_finished) = self.reminders.get_mut(reminder) {
                *is_finished = true;
                self.reminders_waiting.remove(reminder);
                self.owners.dequeue(Record::reminder(*reminder));
            }
        }
        Ok(PeopleAcceptance::RemindersSaved)
    }

    /// The oldest reminder, if it is of no use any more.
    pub(crate) fn expired_reminder(&self) -> Option<Reminder> {
        let (first, _) = self.reminders.iter().next()?;
        (first.at.plus_ms(REMINDER_KNOWN_MS) <= self.now).then_some(*first)
    }

    pub(crate) fn insert_reminder(&mut self, reminder: Reminder, is_finished: bool) {
        if !is_finished {
            self.reminders_waiting.insert(reminder);
            self.owners.enqueue(Record::reminder(reminder));
        }
        self.reminders_by_person.insert((reminder.person, reminder));
        self.reminders.insert(reminder, is_finished);
    }

    pub(crate) fn remove_reminder(&mut self, reminder: Reminder) {
        self.reminders_waiting.remove(&reminder);
        self.reminders_by_person.remove(&(reminder.person, reminder));
        self.reminders.remove(&reminder);
        self.owners.note_removal(Record::reminder(reminder));
    }

    pub(crate) fn reminders_of(&self, person: BuyerId) -> Vec<Reminder> {
        let (at, order) = (Timestamp(0), OrderId(0));
        let first = (person, Reminder { at, person, order });
        let from_first = self.reminders_by_person.range(first..);
        let own = from_first.take_while(|(known, _)| *known == person);
        own.map(|(_, reminder)| *reminder).collect()
    }

    pub(crate) fn forget_reminders_of(&mut self, person: BuyerId) {
        for reminder in self.reminders_of(person) {
            self.remove_reminder(reminder);
        }
    }
}
