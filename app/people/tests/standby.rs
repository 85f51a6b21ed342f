//! Goal: whoever waits longest gets the seats that become free, once, and nobody loses their place or an offer because
//! a request or a step is repeated. Method: stories of commands with their outcomes.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, EventId, OrderId, SectionNo, Timestamp};
use people::{
    People, PeopleAcceptance, PeopleCommand, PeopleOutcome, PeopleRejection, StandbyEnd, StandbyResult, StandbyRules,
    StandbyWish,
};

const EVENT: EventId = EventId(7);
const ANN: BuyerId = BuyerId(0xa11);
const BOB: BuyerId = BuyerId(0xb0b);
const CEM: BuyerId = BuyerId(0xce3);
const NOW: Timestamp = Timestamp(1_800_000_000_000);
const UNTIL: Timestamp = Timestamp(NOW.0 + 3_600_000);
const SAVED: PeopleOutcome = Ok(PeopleAcceptance::StandbySaved);
const CHANGED: PeopleOutcome = Err(PeopleRejection::StandbyChanged);

/// Applies a command to a store whose every state survives its snapshot.
fn apply(people: &mut People, command: PeopleCommand) -> PeopleOutcome {
    let bytes = people::codec::encode_command(&command);
    assert_eq!(people::codec::decode_command(&bytes), Ok(command.clone()));
    let outcome = people.apply(NOW, NEWEST, &command);
    let bytes = people::codec::encode_outcome(&outcome);
    assert_eq!(people::codec::decode_outcome(&bytes), Ok(outcome.clone()));
    let restored = people::codec::restore(&people::codec::save(people));
    assert!(restored == Ok(people.clone()));
    outcome
}

fn wish(count: u8, is_together: bool, sections: &[u16]) -> StandbyWish {
    StandbyWish {
        count,
        is_together,
        is_accessible: false,
        sections: sections.iter().copied().map(SectionNo).collect(),
    }
}

fn join(people: &mut People, person: BuyerId, wish: StandbyWish) -> PeopleOutcome {
    let event = EVENT;
    apply(people, PeopleCommand::JoinStandby { event, person, wish })
}

fn leave(people: &mut People, person: BuyerId) {
    let (event, persons) = (EVENT, vec![person]);
    let left = apply(people, PeopleCommand::LeaveStandby { event, persons });
    assert_eq!(left, SAVED);
}

fn offer(people: &mut People, person: BuyerId, order: u128) -> PeopleOutcome {
    let command = PeopleCommand::OfferStandby {
        event: EVENT,
        person,
        order: OrderId(order),
        until: UNTIL,
    };
    apply(people, command)
}

fn record(people: &mut People, person: BuyerId, order: u128, result: StandbyResult) -> PeopleOutcome {
    let command = PeopleCommand::RecordStandby {
        event: EVENT,
        person,
        order: OrderId(order),
        result,
        mail: Bytes::from_static(b"2 tickets"),
    };
    apply(people, command)
}

/// Those who wait, in their order.
fn line(people: &People) -> Vec<BuyerId> {
    let list = people.standby_list(EVENT).expect("a list");
    let waiting = list.entries().filter(|(_, entry)| entry.offer.is_none());
    let mut waiting: Vec<_> = waiting.map(|(person, entry)| (entry.number, person)).collect();
    waiting.sort();
    waiting.into_iter().map(|(_, person)| person).collect()
}

fn places(people: &People, person: BuyerId) -> Option<(u32, u32)> {
    people.standby_list(EVENT)?.places(person)
}

#[test]
fn a_repeated_request_and_another_wish_keep_the_place() {
    let mut people = People::default();
    for person in [ANN, BOB, ANN, CEM] {
        assert_eq!(join(&mut people, person, wish(2, true, &[])), SAVED);
    }
    assert_eq!(join(&mut people, ANN, wish(1, false, &[3])), SAVED);
    assert_eq!(line(&people), [ANN, BOB, CEM]);
    leave(&mut people, ANN);
    leave(&mut people, ANN);
    assert_eq!(join(&mut people, ANN, wish(2, true, &[])), SAVED);
    assert_eq!(line(&people), [BOB, CEM, ANN]);
    for wrong in [wish(0, false, &[]), wish(1, false, &[3, 3])] {
        let refused = join(&mut people, BOB, wrong);
        assert_eq!(refused, Err(PeopleRejection::TooLarge));
    }
}

/// Ann takes any two seats, Bob one in section 3, Cem two side by side in section 3.
#[test]
fn a_place_is_a_span_because_not_every_seat_suits_everybody() {
    let mut people = People::default();
    join(&mut people, ANN, wish(2, false, &[])).expect("she joins");
    join(&mut people, BOB, wish(1, true, &[3])).expect("he joins");
    join(&mut people, CEM, wish(2, true, &[3])).expect("he joins");
    assert_eq!(places(&people, ANN), Some((1, 1)));
    // A single seat is of no use for Ann.
    assert_eq!(places(&people, BOB), Some((1, 2)));
    // Whatever suits Cem suits both.
    assert_eq!(places(&people, CEM), Some((3, 3)));
    join(&mut people, BuyerId(1), wish(1, false, &[4])).expect("somebody joins");
    assert_eq!(places(&people, BuyerId(1)), Some((1, 2)));
    assert_eq!(places(&people, BuyerId(2)), None);
}

/// Cem needs a wheelchair space. If one becomes free it is for him, and no other seat is.
#[test]
fn wheelchair_spaces_are_for_those_who_need_one() {
    let mut people = People::default();
    let is_accessible = true;
    let space = StandbyWish {
        is_accessible,
        ..wish(1, false, &[])
    };
    join(&mut people, ANN, wish(1, false, &[])).expect("she joins");
    join(&mut people, BOB, wish(1, false, &[])).expect("he joins");
    join(&mut people, CEM, space).expect("he joins");
    let list = people.standby_list(EVENT).expect("a list");
    let next = list.next_in_line().into_iter();
    let next: Vec<BuyerId> = next.map(|(person, _)| person).collect();
    assert_eq!(next, [CEM, ANN]);
    assert_eq!(places(&people, ANN), Some((1, 2)));
    assert_eq!(places(&people, CEM), Some((1, 1)));
}

#[test]
fn an_offer_is_made_once_and_announced_once_whichever_leader_makes_it() {
    let mut people = People::default();
    join(&mut people, ANN, wish(2, true, &[])).expect("she joins");
    assert_eq!(offer(&mut people, ANN, 1), SAVED);
    assert_eq!(offer(&mut people, ANN, 1), SAVED);
    assert_eq!(offer(&mut people, ANN, 2), CHANGED, "of another leader");
    assert_eq!(offer(&mut people, BOB, 3), CHANGED, "he does not wait");
    for _ in 0..2 {
        assert_eq!(record(&mut people, ANN, 1, StandbyResult::Held), SAVED);
    }
    assert_eq!(people.mails_waiting(), 1);
    let late = record(&mut people, ANN, 1, StandbyResult::Refused);
    assert_eq!(late, CHANGED, "the seats are held");
    let other = join(&mut people, ANN, wish(4, true, &[]));
    assert_eq!(other, Err(PeopleRejection::StandbyOffered));
    assert_eq!(record(&mut people, ANN, 1, StandbyResult::Bought), SAVED);
    assert_eq!(record(&mut people, ANN, 1, StandbyResult::Bought), CHANGED);
    let list = people.standby_list(EVENT).expect("a list");
    assert_eq!((list.offers, list.sold, list.len()), (1, 2, 0));
}

#[test]
fn whoever_gets_no_seats_keeps_the_place_and_whoever_lets_them_go_does_not() {
    let mut people = People::default();
    for person in [ANN, BOB] {
        join(&mut people, person, wish(1, false, &[])).expect("they join");
    }
    offer(&mut people, ANN, 1).expect("she waits");
    assert_eq!(record(&mut people, ANN, 1, StandbyResult::Refused), SAVED);
    assert_eq!(line(&people), [ANN, BOB]);
    offer(&mut people, ANN, 2).expect("she waits");
    record(&mut people, ANN, 2, StandbyResult::Held).expect("it is hers");
    assert_eq!(record(&mut people, ANN, 2, StandbyResult::Over), SAVED);
    assert_eq!(line(&people), [BOB]);
}

/// The order that was opened for her has to end, so the leader still has to find it.
#[test]
fn an_account_that_is_erased_during_an_offer_gets_no_mail_and_leaves_no_seats_behind() {
    let mut people = People::default();
    for person in [ANN, BOB] {
        join(&mut people, person, wish(1, false, &[])).expect("they join");
        let erase = PeopleCommand::Erase { person };
        if person == ANN {
            offer(&mut people, ANN, 1).expect("she waits");
        }
        apply(&mut people, erase).expect("anybody can be erased");
    }
    let list = people.standby_list(EVENT).expect("a list");
    let left = list.entries();
    let left: Vec<_> = left.map(|(person, entry)| (person, entry.is_leaving)).collect();
    assert_eq!(left, [(ANN, true)]);
    assert_eq!(record(&mut people, ANN, 1, StandbyResult::Held), SAVED);
    assert_eq!(people.mails_waiting(), 0);
    assert_eq!(record(&mut people, ANN, 1, StandbyResult::Over), SAVED);
    let list = people.standby_list(EVENT).expect("a list");
    assert!(list.is_empty());
}

#[test]
fn nobody_joins_a_closed_list_and_an_empty_one_can_be_forgotten() {
    let mut people = People::default();
    join(&mut people, ANN, wish(1, false, &[])).expect("she joins");
    let set = |people: &mut People, rules: Option<StandbyRules>| {
        let event = EVENT;
        let set = apply(
            people,
            PeopleCommand::SetStandby {
                event,
                rules,
                expected: None,
            },
        );
        assert_eq!(set, SAVED);
    };
    let is_closed = true;
    let closed = StandbyRules {
        is_closed,
        ..StandbyRules::default()
    };
    set(&mut people, Some(closed));
    let refused = join(&mut people, BOB, wish(1, false, &[]));
    assert_eq!(refused, Err(PeopleRejection::StandbyClosed));
    assert_eq!(offer(&mut people, ANN, 1), CHANGED);
    set(&mut people, None);
    assert_eq!(line(&people), [ANN], "somebody is on it");
    leave(&mut people, ANN);
    set(&mut people, None);
    assert!(people.standby_list(EVENT).is_none());
}

/// The leader did not hear that its command was applied, and repeats it. Somebody had an offer meanwhile, and somebody
/// had left.
#[test]
fn whoever_has_waited_in_vain_gets_one_mail() {
    let (event, mut people) = (EventId(1), People::default());
    let mut apply = |command: &PeopleCommand| {
        let saved = people.apply(Timestamp(1_000), NEWEST, command);
        assert_eq!(saved, Ok(PeopleAcceptance::StandbySaved), "{command:?}");
        people.mails_waiting()
    };
    let wish = StandbyWish {
        count: 1,
        is_together: false,
        is_accessible: false,
        sections: Vec::new(),
    };
    for person in [1, 2, 3] {
        apply(&PeopleCommand::JoinStandby {
            event,
            person: BuyerId(person),
            wish: wish.clone(),
        });
    }
    apply(&PeopleCommand::OfferStandby {
        event,
        person: BuyerId(2),
        order: OrderId(9),
        until: Timestamp(9_000),
    });
    let persons = vec![BuyerId(3)];
    apply(&PeopleCommand::LeaveStandby { event, persons });
    let end = |person| StandbyEnd {
        person: BuyerId(person),
        mail: Bytes::from_static(b"in vain"),
    };
    let ended = PeopleCommand::EndStandby {
        event,
        ended: vec![end(1), end(2), end(3)],
        until: Timestamp(5_000),
    };
    assert_eq!([apply(&ended), apply(&ended)], [1, 1]);
    let (_, mail) = people.mails().next().expect("a mail");
    assert_eq!(mail.person, BuyerId(1));
    let list = people.standby_list(event).expect("a list");
    assert!(list.len() == 1 && list.entry(BuyerId(2)).is_some());
}

#[test]
fn rules_that_were_changed_meanwhile_are_not_replaced() {
    let (mut people, usual) = (People::default(), StandbyRules::default());
    let set = |offer_ms| PeopleCommand::SetStandby {
        event: EVENT,
        rules: Some(StandbyRules { offer_ms, ..usual }),
        expected: Some(usual),
    };
    assert_eq!(apply(&mut people, set(1)), SAVED);
    assert_eq!(apply(&mut people, set(1)), SAVED, "a repetition");
    assert_eq!(apply(&mut people, set(2)), CHANGED);
}
