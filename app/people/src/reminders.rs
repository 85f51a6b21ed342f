//! Reminders of seats that are kept until a day: one mail each, at a time that is known when the seats are reserved.
//!
//! Whether somebody still has to be reminded follows from the order, which the store does not know. So the sender asks the order's
//! shard, and reports every reminder as finished, also those that were not needed. A finished one stays known for a while, because a
//! repetition of the command that made it can arrive late and must not send the mail again.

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
    pub fn reminder_queues(
        &self,
        now: Timestamp,
    ) -> impl Iterator<Item = impl Iterator<Item = Reminder>> {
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
        self.reminders_by_person
            .remove(&(reminder.person, reminder));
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

#[cfg(test)]
mod tests {
    use ledger::version::NEWEST;

    use super::*;
    use crate::PeopleCommand;
    use crate::codec::{restore, save};

    fn reminder(at: u64, person: u128) -> Reminder {
        Reminder {
            at: Timestamp(at),
            person: BuyerId(person),
            order: OrderId(person + 10),
        }
    }

    fn apply(people: &mut People, at: u64, command: PeopleCommand) {
        let saved = people.apply(Timestamp(at), NEWEST, &command);
        assert!(saved.is_ok(), "{command:?}: {saved:?}");
    }

    fn due(people: &People, now: u64) -> Vec<u128> {
        let due = people.reminders_due(Timestamp(now));
        due.map(|reminder| reminder.person.0).collect()
    }

    /// The request that has reserved the seats is repeated after the mail was sent.
    #[test]
    fn a_reminder_is_due_once() {
        let mut people = People::default();
        for person in [1, 2, 3] {
            let reminder = reminder(2_000 + person as u64, person);
            apply(&mut people, 1_000, PeopleCommand::Remind(reminder));
        }
        assert_eq!(due(&people, 2_000), [0; 0]);
        assert_eq!(due(&people, 2_002), [1, 2]);
        let reminders = vec![reminder(2_001, 1)];
        // The clock of the new leader is a moment behind.
        apply(
            &mut people,
            1_999,
            PeopleCommand::FinishReminders { reminders },
        );
        apply(
            &mut people,
            1_999,
            PeopleCommand::Remind(reminder(2_001, 1)),
        );
        apply(
            &mut people,
            2_010,
            PeopleCommand::Remind(reminder(2_009, 4)),
        );
        assert_eq!(due(&people, 3_000), [2, 3]);
        assert!(!people.is_reminder_waiting(&reminder(2_001, 1)));
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));

        apply(
            &mut people,
            2_020,
            PeopleCommand::Erase { person: BuyerId(2) },
        );
        assert_eq!(due(&people, 3_000), [3]);
        let end = 2_001 + REMINDER_KNOWN_MS;
        let nothing = PeopleCommand::FinishMails {
            numbers: Vec::new(),
        };
        apply(&mut people, end, nothing);
        assert_eq!(people.reminders.len(), 1);
    }
}
