//! Consent to news: repetitions, revocations, restores and the shares of houses.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, Timestamp};
use people::limits::{ERASURE_LISTED_MS, Limits};
use people::{HouseId, People, PeopleAcceptance, PeopleCommand, PeopleOutcome, PeopleRejection};

use crate::common::{ANN, indexed_records};

const GLOBE: HouseId = HouseId(7);
const ROSE: HouseId = HouseId(8);
const SAVED: PeopleOutcome = Ok(PeopleAcceptance::ConsentSaved);

fn apply(people: &mut People, at_ms: u64, command: &PeopleCommand) -> PeopleOutcome {
    people.apply(Timestamp(at_ms), NEWEST, command)
}

fn with_people(count: u128) -> People {
    let mut people = People::default();
    for person in (1..=count).map(BuyerId) {
        let profile = Bytes::from_static(b"profile");
        apply(&mut people, 1, &PeopleCommand::AddPerson { person, profile }).expect("a new person");
    }
    people
}

fn give(house: HouseId, person: BuyerId, wording: &str, after_ms: Option<u64>) -> PeopleCommand {
    PeopleCommand::GiveConsent {
        house,
        person,
        wording: wording.to_owned(),
        revoked_at: after_ms.map(Timestamp),
    }
}

fn revoke(house: HouseId) -> PeopleCommand {
    PeopleCommand::RevokeConsent { house, person: ANN }
}

fn stored(people: &People, house: HouseId) -> Option<(u64, &str)> {
    let consent = people.consent(house, ANN)?;
    Some((consent.at.0, &consent.wording))
}

#[test]
fn a_late_repetition_changes_no_consent_and_undoes_no_revocation() {
    let (mut people, first) = (with_people(1), give(GLOBE, ANN, "first", None));
    assert_eq!(apply(&mut people, 10, &first), SAVED);
    assert_eq!(apply(&mut people, 11, &give(GLOBE, ANN, "second", None)), SAVED);
    assert_eq!(stored(&people, GLOBE), Some((10, "first")));
    assert_eq!(apply(&mut people, 12, &revoke(ROSE)), SAVED);
    assert_eq!(stored(&people, ROSE), None);

    assert_eq!(apply(&mut people, 20, &revoke(GLOBE)), SAVED);
    assert_eq!(apply(&mut people, 21, &first), Err(PeopleRejection::ConsentRevoked));
    assert_eq!(stored(&people, GLOBE), Some((20, "")));
    assert_eq!(apply(&mut people, 30, &give(GLOBE, ANN, "third", Some(20))), SAVED);
    assert_eq!(stored(&people, GLOBE), Some((30, "third")));

    apply(&mut people, 40, &PeopleCommand::Erase { person: ANN }).expect("an erasure");
    assert_eq!(apply(&mut people, 41, &first), Err(PeopleRejection::PersonUnknown));
    assert_eq!(indexed_records(&people, "news_consents"), 0);
}

#[test]
fn a_restore_repeats_revocations_and_keeps_later_consents() {
    let mut people = with_people(1);
    for house in [GLOBE, ROSE] {
        assert_eq!(apply(&mut people, 10, &give(house, ANN, "first", None)), SAVED);
    }
    let mut backup = people.clone();
    assert_eq!(apply(&mut people, 20, &revoke(GLOBE)), SAVED);
    let revocations = people.revocations().collect();
    let again = PeopleCommand::RevokeAgain { revocations };
    assert_eq!(apply(&mut backup, 10, &again), SAVED);
    assert!(backup.consents_of(ANN).eq(people.consents_of(ANN)));

    assert_eq!(apply(&mut backup, 30, &give(GLOBE, ANN, "second", Some(20))), SAVED);
    assert_eq!(apply(&mut backup, 30, &again), SAVED);
    assert_eq!(stored(&backup, GLOBE), Some((30, "second")));

    // Only revocations expire.
    for (at_ms, left) in [(19 + ERASURE_LISTED_MS, 2), (20 + ERASURE_LISTED_MS, 1)] {
        assert_eq!(apply(&mut people, at_ms, &revoke(GLOBE)), SAVED);
        assert_eq!(indexed_records(&people, "news_consents"), left);
    }
    assert_eq!(stored(&people, ROSE), Some((10, "first")));
}

#[test]
fn a_house_leaves_room_for_others_and_a_full_table_refuses_no_revocation() {
    let mut people = with_people(8).with_limits(Limits {
        consents: 8,
        ..Limits::default()
    });
    let mut give_to = |house, person| {
        let command = Box::new(give(house, BuyerId(person), "news", None));
        apply(&mut people, 10, &PeopleCommand::ForHouse { house, command })
    };
    for person in 1..=7 {
        assert_eq!(give_to(GLOBE, person), SAVED);
    }
    assert_eq!(give_to(GLOBE, 8), Err(PeopleRejection::Full));
    assert_eq!(apply(&mut people, 10, &give(ROSE, ANN, "news", None)), SAVED);
    assert_eq!(people.consents_from(GLOBE, BuyerId(0)).count(), 7);
    assert_eq!(apply(&mut people, 20, &revoke(GLOBE)), SAVED);
    assert_eq!(stored(&people, GLOBE), Some((20, "")));
}

#[test]
fn a_pending_consent_counts_for_nothing_and_a_restore_applies_revocations_and_erasures_to_it() {
    let mut people = with_people(1);
    let pending = people::PendingConsent {
        person: ANN,
        order: ledger::OrderId(5),
        house: GLOBE,
        wording: "news".to_owned(),
        revoked_at: None,
    };
    let set = PeopleCommand::SetPendingConsent(pending);
    assert_eq!(apply(&mut people, 2, &set), SAVED);
    assert_eq!(people.consent(GLOBE, ANN), None);

    let at = Timestamp(3);
    let revoked = |house| PeopleCommand::RevokeAgain {
        revocations: vec![people::Revocation { house, person: ANN, at }],
    };
    let erased = PeopleCommand::EraseAgain {
        erased: vec![(ANN, at)],
    };
    for (again, left) in [(revoked(ROSE), 1), (revoked(GLOBE), 0), (erased, 0)] {
        let mut restored = people.clone();
        apply(&mut restored, 4, &again).expect("a valid command");
        assert_eq!(restored.pending_consents().count(), left);
    }
}
