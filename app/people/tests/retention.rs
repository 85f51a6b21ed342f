//! Erasure of inactive and unclaimed accounts after their retention period.

use bytes::Bytes;
use ledger::{BuyerId, OrderId, Timestamp};
use people::limits::{CODE_MS, ENDED_SESSION_MS, SESSION_MS};
use people::{
    AccountPeriods, HouseId, HouseRole, Invitation, NewSession, People, PeopleCommand, Roles, SessionId, SignInId,
    StaffRole,
};

const DAY: u64 = 24 * 3_600_000;
const PROFILE: Bytes = Bytes::from_static(b"profile");
const PERIODS: AccountPeriods = AccountPeriods {
    inactive_ms: Some(100 * DAY),
    unclaimed_ms: Some(10 * DAY),
};

fn apply(people: &mut People, (at, version): (u64, u16), command: PeopleCommand) {
    let outcome = people.apply(Timestamp(at), version, &command);
    assert!(outcome.is_ok(), "{command:?}: {outcome:?}");
}

fn sign_in(person: u128, session: u128, role: Option<StaffRole>) -> PeopleCommand {
    PeopleCommand::StartSession {
        person: BuyerId(person),
        profile: PROFILE,
        session: NewSession {
            id: SessionId(session),
            role,
            is_granted: true,
        },
    }
}

fn transfer_to(person: u128) -> PeopleCommand {
    PeopleCommand::AddPerson {
        person: BuyerId(person),
        profile: PROFILE,
    }
}

/// Proposes the erasure of all accounts, and returns those that remain.
fn remaining(people: &mut People, at: u64, periods: AccountPeriods) -> Vec<u128> {
    let persons = people.accounts_from(BuyerId(0), 100);
    let command = PeopleCommand::EraseExpired { persons, periods };
    apply(people, (at, 5), command);
    let remaining = people.accounts_from(BuyerId(0), 100);
    remaining.iter().map(|person| person.0).collect()
}

#[test]
fn each_kind_of_account_ends_with_its_period_and_stays_erased_after_a_restore() {
    let mut people = People::default();
    let counter_sale = PeopleCommand::SetCustomer {
        person: BuyerId(3),
        order: OrderId(1),
        profile: PROFILE,
    };
    let claimed = [transfer_to(4), sign_in(4, 4, None), transfer_to(4)];
    let others = [sign_in(1, 1, None), transfer_to(2), counter_sale];
    for command in others.into_iter().chain(claimed) {
        apply(&mut people, (DAY, 5), command);
    }
    let mut backup = people.clone();
    assert_eq!(remaining(&mut people, 11 * DAY - 1, PERIODS), [1, 2, 3, 4]);
    assert_eq!(remaining(&mut people, 11 * DAY, PERIODS), [1, 4]);
    assert_eq!(people.customers_of(BuyerId(3)).count(), 0);
    assert_eq!(remaining(&mut people, 101 * DAY - 1, PERIODS), [1, 4]);
    let off = AccountPeriods::default();
    assert_eq!(remaining(&mut people, 101 * DAY, off), [1, 4]);
    assert_eq!(remaining(&mut people, 101 * DAY, PERIODS), [0; 0]);

    let erased = people.erased().collect();
    apply(&mut backup, (DAY, 5), PeopleCommand::EraseAgain { erased });
    assert_eq!(backup.accounts_from(BuyerId(0), 100), []);
    assert_eq!(backup.customers_of(BuyerId(3)).count(), 0);
}

#[test]
fn an_account_of_an_earlier_release_gets_the_whole_period_after_the_upgrade() {
    let mut people = People::default();
    apply(&mut people, (DAY, 4), sign_in(1, 1, None));
    apply(&mut people, (DAY, 4), transfer_to(2));
    assert_eq!(people.activity(BuyerId(1)), None);
    assert_eq!(remaining(&mut people, 900 * DAY, PERIODS), [1, 2]);
    apply(&mut people, (900 * DAY, 5), transfer_to(1));
    assert_eq!(remaining(&mut people, 1_000 * DAY - 1, PERIODS), [1, 2]);
    assert_eq!(remaining(&mut people, 1_000 * DAY, PERIODS), [0; 0]);
}

#[test]
fn staff_members_and_people_who_are_signing_in_are_kept() {
    let mut people = People::default();
    let staff = |person, roles| PeopleCommand::SetRoles {
        person: BuyerId(person),
        roles,
        profile: PROFILE,
    };
    let invitation = Invitation {
        house: HouseId(1),
        founder: BuyerId(1),
        founder_contact: PROFILE,
        person: BuyerId(3),
        revision: 0,
        role: HouseRole::Gate,
        events: Vec::new(),
        contact: PROFILE,
        mail: Bytes::new(),
    };
    for command in [
        staff(1, Roles::default().with(StaffRole::Organizer)),
        sign_in(2, 20, Some(StaffRole::Operator)),
        PeopleCommand::Invite(Box::new(invitation)),
    ] {
        apply(&mut people, (DAY, 5), command);
    }
    for person in 2..=6 {
        apply(&mut people, (DAY, 5), sign_in(person, person, None));
    }
    let now = 200 * DAY;
    let code = PeopleCommand::RequestCode {
        sign_in: SignInId(1),
        person: BuyerId(5),
        profile: PROFILE,
        mail: PROFILE,
        network: 0,
        digits: 0,
        priority: None,
    };
    apply(&mut people, (now, 5), sign_in(4, 40, None));
    apply(&mut people, (now, 5), code);
    assert_eq!(remaining(&mut people, now, PERIODS), [1, 2, 3, 4, 5]);

    // A session keeps its person also if the period is shorter.
    let short = AccountPeriods {
        inactive_ms: Some(1),
        unclaimed_ms: None,
    };
    assert_eq!(remaining(&mut people, now + CODE_MS, short), [1, 2, 3, 4]);
    apply(&mut people, (now, 5), staff(2, Roles::default()));
    let end = now + SESSION_MS + ENDED_SESSION_MS;
    assert_eq!(remaining(&mut people, end - 1, short), [1, 3, 4]);
    assert_eq!(remaining(&mut people, end, short), [1, 3]);
}
