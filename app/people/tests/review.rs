//! Storage and expiry of fraud review decisions.

use ledger::version::NEWEST;
use ledger::{OrderId, Timestamp};
use people::codec::{restore, save};
use people::{People, PeopleAcceptance, PeopleCommand};

use crate::common::{ANN, indexed_records};

const ORDER: OrderId = OrderId(11);

fn decide(people: &mut People, at: u64, delivery: Option<u64>, until: u64) {
    let command = PeopleCommand::ReviewOrder {
        person: ANN,
        order: ORDER,
        delivery: delivery.map(Timestamp),
        until: Timestamp(until),
    };
    let saved = people.apply(Timestamp(at), NEWEST, &command);
    assert_eq!(saved, Ok(PeopleAcceptance::OrderReviewed));
}

#[test]
fn the_latest_decision_counts_until_its_end_and_also_without_the_account() {
    let mut people = People::default();
    decide(&mut people, 1_000, Some(5_000), 9_000);
    let review = people.order_review(ORDER).expect("a decision");
    assert_eq!(review.delivery, Some(Timestamp(5_000)));
    assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
    let due = |people: &People| people.reminders_due(Timestamp(5_000)).count();
    assert_eq!(due(&people), 1, "the mail with the tickets");

    let erased = people.apply(Timestamp(1_100), NEWEST, &PeopleCommand::Erase { person: ANN });
    assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
    assert!(people.order_review(ORDER).is_some());
    assert_eq!(due(&people), 0, "there is no address any more");

    decide(&mut people, 1_200, None, 8_000);
    let review = people.order_review(ORDER).expect("a decision");
    assert_eq!((review.delivery, review.until.0), (None, 8_000));
    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    assert!(people.apply(Timestamp(8_000), NEWEST, &nothing).is_ok());
    assert!(people.order_review(ORDER).is_none());
    assert_eq!(indexed_records(&people, "order_reviews"), 0);
}
