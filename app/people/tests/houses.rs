//! Goal: a house always has somebody who can do everything, nobody gets in uninvited, and whoever is removed is out.
//! Method: stories of commands with their outcomes.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, Timestamp};
use people::limits::MEMBERS_PER_HOUSE_MAX;
use people::{
    HouseId, HouseRole, Invitation, NewSession, People, PeopleAcceptance, PeopleCommand, PeopleOutcome,
    PeopleRejection, SessionId, StaffRole,
};

const ANN: BuyerId = BuyerId(0xa11);
const BOB: BuyerId = BuyerId(0xb0b);
const CEM: BuyerId = BuyerId(0xce3);
const HOUSE: HouseId = HouseId(ANN.0);
const NOW: Timestamp = Timestamp(1_800_000_000_000);
const SAVED: PeopleOutcome = Ok(PeopleAcceptance::MembersSaved);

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

fn invitation(people: &People, person: BuyerId, role: HouseRole) -> PeopleCommand {
    let invitation = Invitation {
        house: HOUSE,
        founder: ANN,
        founder_contact: Bytes::new(),
        person,
        revision: people.member_revision(HOUSE, person),
        role,
        events: Vec::new(),
        contact: Bytes::from_static(b"address"),
        mail: Bytes::from_static(b"mail"),
    };
    PeopleCommand::Invite(Box::new(invitation))
}

fn invite(people: &mut People, person: BuyerId, role: HouseRole) -> PeopleOutcome {
    let command = invitation(people, person, role);
    apply(people, command)
}

fn change(people: &mut People, person: BuyerId, revision: u64, role: HouseRole) -> PeopleOutcome {
    let command = PeopleCommand::ChangeMember {
        house: HOUSE,
        person,
        revision,
        role,
        events: Vec::new(),
    };
    apply(people, command)
}

fn remove(people: &mut People, person: BuyerId) -> PeopleOutcome {
    let command = PeopleCommand::RemoveMember {
        house: HOUSE,
        person,
        revision: people.member_revision(HOUSE, person),
    };
    apply(people, command)
}

fn sign_in(people: &mut People, person: BuyerId, session: u128) -> PeopleOutcome {
    let command = PeopleCommand::StartSession {
        person,
        profile: Bytes::from_static(b"profile"),
        session: NewSession {
            id: SessionId(session),
            role: Some(StaffRole::Organizer),
            is_granted: false,
        },
    };
    apply(people, command)
}

fn roles(people: &People) -> Vec<(BuyerId, HouseRole)> {
    let members = people.members(HOUSE);
    members.map(|(person, role, _)| (person, role)).collect()
}

#[test]
fn an_invitation_holds_after_signing_in_and_until_the_member_is_removed() {
    let mut people = People::default();
    assert_eq!(sign_in(&mut people, BOB, 1), Err(PeopleRejection::RoleNotGranted));
    let invited = invitation(&people, BOB, HouseRole::Sale);
    assert_eq!(apply(&mut people, invited.clone()), SAVED);
    assert_eq!(apply(&mut people, invited.clone()), SAVED, "repeated");
    assert_eq!(people.mails().count(), 1);
    assert_eq!(
        invite(&mut people, BOB, HouseRole::Gate),
        Err(PeopleRejection::MemberKnown)
    );
    let both = [(ANN, HouseRole::Everything), (BOB, HouseRole::Sale)];
    assert_eq!(roles(&people), both);

    assert!(sign_in(&mut people, BOB, 1).is_ok());
    assert!(!people.is_session_over(SessionId(1), NOW));
    assert!(
        !people.is_session_granted(SessionId(1)),
        "only the house gives the role"
    );
    assert_eq!(remove(&mut people, BOB), SAVED);
    assert_eq!(remove(&mut people, BOB), SAVED, "repeated");
    assert!(people.is_session_over(SessionId(1), NOW));
    // A copy of the invitation arrives late.
    assert_eq!(apply(&mut people, invited), Err(PeopleRejection::MemberChanged));
    assert_eq!(sign_in(&mut people, BOB, 2), Err(PeopleRejection::RoleNotGranted));
}

#[test]
fn somebody_can_always_do_everything() {
    let mut people = People::default();
    // Ann is alone and has no record.
    let last = Err(PeopleRejection::LastMember);
    assert_eq!(remove(&mut people, ANN), last);
    let everything = HouseRole::Everything;
    assert_eq!(change(&mut people, ANN, 0, HouseRole::Gate), last);

    assert_eq!(invite(&mut people, BOB, HouseRole::Gate), SAVED);
    assert_eq!(remove(&mut people, ANN), last);
    assert_eq!(
        change(&mut people, BOB, 7, everything),
        Err(PeopleRejection::MemberChanged),
        "somebody else has changed it"
    );
    assert_eq!(change(&mut people, BOB, 1, everything), SAVED);
    assert_eq!(remove(&mut people, ANN), SAVED);
    assert_eq!(remove(&mut people, BOB), last);
    assert_eq!(
        change(&mut people, CEM, 0, HouseRole::Sale),
        Err(PeopleRejection::MemberUnknown)
    );

    // The founder has another house now, and cannot get into this one by an invitation of their own.
    let next = people.own_house(ANN);
    assert_ne!(next, HOUSE);
    assert_eq!(people.own_house(ANN), next);
    assert_eq!(people.own_house(BOB), HouseId(BOB.0));
    let invitation = Invitation {
        house: next,
        founder: BOB,
        founder_contact: Bytes::new(),
        person: CEM,
        revision: 0,
        role: everything,
        events: Vec::new(),
        contact: Bytes::new(),
        mail: Bytes::new(),
    };
    let foreign = PeopleCommand::Invite(Box::new(invitation));
    assert_eq!(apply(&mut people, foreign), Err(PeopleRejection::MemberUnknown));
}

#[test]
fn erased_people_are_no_members_unless_they_are_needed() {
    let mut people = People::default();
    invite(&mut people, BOB, HouseRole::Sale).expect("valid");
    for person in [ANN, BOB] {
        apply(&mut people, PeopleCommand::Erase { person }).expect("valid");
    }
    assert_eq!(roles(&people), [(ANN, HouseRole::Everything)]);
    let mut members = people.members(HOUSE);
    assert!(members.all(|(.., member)| member.contact.is_empty()));
    assert_eq!(people.houses_of(BOB).count(), 0);
}

#[test]
fn a_house_has_a_limit() {
    let mut people = People::default();
    for number in 1..MEMBERS_PER_HOUSE_MAX as u128 {
        let person = BuyerId(1 << 64 | number);
        assert_eq!(invite(&mut people, person, HouseRole::Gate), SAVED);
    }
    assert_eq!(
        invite(&mut people, BOB, HouseRole::Gate),
        Err(PeopleRejection::MembersMax)
    );
}
