//! Due times, deduplication and expiry of reminders.

use ledger::version::NEWEST;
use ledger::{BuyerId, OrderId, Timestamp};
use people::codec::{restore, save};
use people::limits::REMINDER_KNOWN_MS;
use people::{People, PeopleCommand, Reminder};

use crate::common::indexed_records;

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
    apply(&mut people, 1_999, PeopleCommand::FinishReminders { reminders });
    apply(&mut people, 1_999, PeopleCommand::Remind(reminder(2_001, 1)));
    apply(&mut people, 2_010, PeopleCommand::Remind(reminder(2_009, 4)));
    assert_eq!(due(&people, 3_000), [2, 3]);
    assert!(!people.is_reminder_waiting(&reminder(2_001, 1)));
    assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));

    apply(&mut people, 2_020, PeopleCommand::Erase { person: BuyerId(2) });
    assert_eq!(due(&people, 3_000), [3]);
    let end = 2_001 + REMINDER_KNOWN_MS;
    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    apply(&mut people, end, nothing);
    assert_eq!(indexed_records(&people, "reminders"), 1);
}
