//! Goal: nobody gets more tries, codes or sessions than the rules allow, repetitions change nothing, and a snapshot
//! loses nothing. Method: stories of commands with their outcomes.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, Timestamp};
use people::limits::{
    CODE_MS, CODE_TRIES, CODES_PER_PERSON_MAX, CODES_PER_PERSON_OF_ALL, CODES_WINDOW_MS, Limits, SESSION_MS,
};
use people::secrets::{PeopleSecrets, session_id_at};
use people::{
    CodePriority, HouseId, NewSession, Passkey, People, PeopleAcceptance, PeopleCommand, PeopleOutcome,
    PeopleRejection, Roles, SessionId, SignInId, StaffRole,
};

const ANN: BuyerId = BuyerId(0xa11);
const BOB: BuyerId = BuyerId(0xb0b);
const START: u64 = 1_800_000_000_000;

/// A store whose every state survives its snapshot.
struct Store {
    people: People,
    now: u64,
    priority: CodePriority,
    limits: Limits,
}

impl Store {
    fn new() -> Self {
        Self {
            people: People::default(),
            now: START,
            priority: CodePriority::Ordinary,
            limits: Limits::default(),
        }
    }

    fn apply(&mut self, command: PeopleCommand) -> PeopleOutcome {
        let bytes = people::codec::encode_command(&command);
        assert_eq!(people::codec::decode_command(&bytes), Ok(command.clone()));
        let outcome = self.people.apply(Timestamp(self.now), NEWEST, &command);
        let bytes = people::codec::encode_outcome(&outcome);
        assert_eq!(people::codec::decode_outcome(&bytes), Ok(outcome.clone()));
        let restored = people::codec::restore(&people::codec::save(&self.people));
        assert!(restored.map(|it| it.with_limits(self.limits)) == Ok(self.people.clone()));
        outcome
    }

    fn request(&mut self, sign_in: u128, person: BuyerId) -> PeopleOutcome {
        self.request_from(0, sign_in, person)
    }

    fn request_from(&mut self, network: u64, sign_in: u128, person: BuyerId) -> PeopleOutcome {
        self.apply(PeopleCommand::RequestCode {
            sign_in: SignInId(sign_in),
            person,
            profile: Bytes::from_static(b"profile"),
            mail: Bytes::from_static(b"mail"),
            network,
            digits: 0,
            priority: Some(self.priority),
        })
    }

    fn enter(&mut self, sign_in: u128, is_right: bool, session: u128) -> PeopleOutcome {
        self.apply(PeopleCommand::EnterCode {
            sign_in: SignInId(sign_in),
            is_right,
            session: new_session(session, None),
        })
    }
}

fn new_session(id: u128, role: Option<StaffRole>) -> NewSession {
    NewSession {
        id: SessionId(id),
        role,
        is_granted: false,
    }
}

fn started(person: BuyerId, until: u64) -> PeopleOutcome {
    Ok(PeopleAcceptance::SessionStarted {
        person,
        profile: Bytes::from_static(b"profile"),
        until: Timestamp(until),
    })
}

/// The clock is a day ahead for a while. Its reset revives no code and no session, and prolongs none.
#[test]
fn codes_and_sessions_from_a_clock_that_was_ahead_end_in_time_after_its_reset() {
    let mut store = Store::new();
    store.now = START + 86_400_000;
    for id in [1, 2] {
        store.request(id, ANN).unwrap();
        store.enter(id, true, id).unwrap();
    }
    let session = SessionId(2);
    store.apply(PeopleCommand::EndSession { session }).unwrap();
    store.request(3, BOB).unwrap();
    store.now += CODE_MS;
    store.request(4, BOB).unwrap();

    store.now = START;
    let reset = store.apply(PeopleCommand::ResetClock);
    assert_eq!(reset, Ok(PeopleAcceptance::ClockReset));
    let (people, now) = (&store.people, Timestamp(START));
    assert_eq!(people.now(), now);
    let until = |id| people.session(SessionId(id), now).map(|found| found.until);
    assert_eq!((until(1), until(2)), (Some(now.plus_ms(SESSION_MS)), None));
    let code = people.sign_in(SignInId(4)).unwrap();
    assert_eq!(code.until(), now.plus_ms(CODE_MS));
    assert_eq!(store.enter(3, true, 3), Err(PeopleRejection::SignInOver));
    store.enter(4, true, 4).unwrap();
}

#[test]
fn a_code_works_once_within_its_time_and_its_tries() {
    let mut store = Store::new();
    let until = Timestamp(START + CODE_MS);
    let requested = Ok(PeopleAcceptance::CodeRequested { until });
    assert_eq!(store.request(1, ANN), requested);
    assert_eq!(store.request(1, ANN), requested, "repeated");
    assert_eq!(store.people.mails().count(), 1);
    assert_eq!(store.request(1, BOB), Err(PeopleRejection::SignInOver));

    let tries_left = CODE_TRIES - 1;
    assert_eq!(
        store.enter(1, false, 10),
        Err(PeopleRejection::CodeWrong { tries_left })
    );
    assert_eq!(store.enter(1, true, 10), started(ANN, START + SESSION_MS));
    assert_eq!(store.enter(1, true, 10), started(ANN, START + SESSION_MS), "repeated");
    assert_eq!(store.enter(1, true, 11), Err(PeopleRejection::SignInOver), "used");
    assert_eq!(store.enter(1, false, 11), Err(PeopleRejection::SignInOver));

    store.request(2, ANN).expect("a second code");
    for left in (0..CODE_TRIES).rev() {
        let wrong = PeopleRejection::CodeWrong { tries_left: left };
        assert_eq!(store.enter(2, false, 12), Err(wrong));
    }
    assert_eq!(
        store.enter(2, true, 12),
        Err(PeopleRejection::SignInOver),
        "no tries left"
    );

    store.request(3, ANN).expect("a third code");
    store.now += CODE_MS - 1;
    assert!(store.enter(3, false, 13) != Err(PeopleRejection::SignInOver));
    store.now += 1;
    assert_eq!(store.enter(3, true, 13), Err(PeopleRejection::SignInOver), "expired");
    assert_eq!(
        store.enter(99, true, 13),
        Err(PeopleRejection::SignInOver),
        "never requested"
    );
}

#[test]
fn an_address_gets_a_limited_number_of_codes_and_others_are_not_affected() {
    let mut store = Store::new();
    for id in 0..CODES_PER_PERSON_MAX as u128 {
        store.request(id, ANN).expect("within the limit");
        store.now += 1_000;
    }
    let retry_at = Timestamp(START + CODES_WINDOW_MS);
    let refused = Err(PeopleRejection::TooManyCodes { retry_at });
    assert_eq!(store.request(100, ANN), refused);
    store.request(101, BOB).expect("another address");
    store.now = retry_at.0;
    store.request(100, ANN).expect("the first code has left the window");
    assert!(matches!(
        store.request(102, ANN),
        Err(PeopleRejection::TooManyCodes { .. })
    ));
}

#[test]
fn sessions_end_one_by_one_everywhere_with_their_role_and_by_themselves() {
    let mut store = Store::new();
    let start = |id, person, role| PeopleCommand::StartSession {
        person,
        profile: Bytes::from_static(b"profile"),
        session: new_session(id, role),
    };
    let lives = |store: &Store, id| store.people.session(SessionId(id), Timestamp(store.now)).is_some();
    for (id, person) in [(1, ANN), (2, ANN), (3, BOB)] {
        store.apply(start(id, person, None)).expect("a session");
    }
    let session = SessionId(1);
    store.apply(PeopleCommand::EndSession { session }).expect("ended");
    assert_eq!((lives(&store, 1), lives(&store, 2)), (false, true));
    store.apply(PeopleCommand::EndSessions { person: ANN }).expect("ended");
    assert_eq!((lives(&store, 2), lives(&store, 3)), (false, true));
    // Sessions of one millisecond stay together.
    let (ended, next) = store.people.ended_sessions(Timestamp(0), 1);
    assert_eq!(ended, [SessionId(1), SessionId(2)]);
    assert_eq!(next, store.people.now());

    let as_organizer = start(4, BOB, Some(StaffRole::Organizer));
    let refused = Err(PeopleRejection::RoleNotGranted);
    assert_eq!(store.apply(as_organizer.clone()), refused);
    let set = |roles| PeopleCommand::SetRoles {
        person: BOB,
        roles,
        profile: Bytes::new(),
    };
    let organizer = Roles::default().with(StaffRole::Organizer);
    store.apply(set(organizer)).expect("saved");
    store.apply(as_organizer).expect("the role was given");
    store.apply(set(Roles::default())).expect("saved");
    assert_eq!(
        (lives(&store, 4), lives(&store, 3)),
        (false, true),
        "only that of the role ends"
    );

    store.now += SESSION_MS;
    assert!(!lives(&store, 3));
    store.request(1, ANN).expect("any command");
    assert_eq!(store.people.sessions_of(BOB).count(), 0, "removed");
}

#[test]
fn a_late_repetition_of_a_sign_in_does_not_start_an_ended_session_again() {
    let mut store = Store::new();
    store.request(1, ANN).expect("a code");
    let at_provider = PeopleCommand::StartSession {
        person: ANN,
        profile: Bytes::new(),
        session: new_session(20, None),
    };
    store.enter(1, true, 10).expect("a session");
    store.apply(at_provider.clone()).expect("a session");
    store.now += 1_000;
    store.apply(PeopleCommand::EndSessions { person: ANN }).expect("ended");
    // The network can deliver a forwarded command twice, much later.
    let over = Err(PeopleRejection::SignInOver);
    assert_eq!(store.enter(1, true, 10), over);
    assert_eq!(store.apply(at_provider), over);
    assert_eq!(store.people.sessions_of(ANN).count(), 0);
    // A server whose clock is behind does not renew it either.
    let before = Timestamp(START);
    assert_eq!(store.people.session(SessionId(10), before), None);
}

#[test]
fn a_person_has_a_limited_number_of_sessions_and_a_new_one_ends_the_oldest() {
    let mut store = Store::new();
    for id in 0..=people::limits::SESSIONS_PER_PERSON_MAX as u128 {
        store.now += 1;
        let session = new_session(id, None);
        let profile = Bytes::new();
        let start = PeopleCommand::StartSession {
            person: ANN,
            profile,
            session,
        };
        store.apply(start).expect("a session");
    }
    let oldest = store.people.sessions_of(ANN).map(|(id, _)| id).min();
    assert_eq!(oldest, Some(SessionId(1)));
}

#[test]
fn an_erased_person_leaves_only_an_entry_in_the_list_that_a_restore_applies_again() {
    let mut store = Store::new();
    store.request(1, ANN).expect("a code");
    store.enter(1, true, 10).expect("a session");
    store.request(2, ANN).expect("a code whose mail waits");
    let backup = store.people.clone();
    store.now += 5;
    store.apply(PeopleCommand::Erase { person: ANN }).expect("erased");
    let people = &store.people;
    assert!(people.person(ANN).is_none() && people.sessions_of(ANN).count() == 0);
    assert_eq!((people.mails().count(), people.sign_in(SignInId(2))), (0, None));
    let erased: Vec<_> = people.erased().collect();
    assert_eq!(erased, [(ANN, Timestamp(START + 5))]);

    store.people = backup;
    let again = PeopleCommand::EraseAgain { erased };
    store.apply(again.clone()).expect("erased");
    assert!(store.people.person(ANN).is_none());
    // Who signs in after the erasure is a new person.
    store.now += 5;
    store.request(3, ANN).expect("a code");
    store.enter(3, true, 11).expect("a session");
    store.apply(again).expect("nothing to erase");
    assert!(store.people.person(ANN).is_some());
}

#[test]
fn mails_wait_until_they_are_finished_or_useless() {
    let mut store = Store::new();
    (1..=3).for_each(|id| drop(store.request(id, ANN)));
    let numbers: Vec<u64> = store.people.mails().map(|(number, _)| number).collect();
    let finish = PeopleCommand::FinishMails {
        numbers: numbers[..2].to_vec(),
    };
    store.apply(finish.clone()).expect("finished");
    store.apply(finish).expect("repeated");
    assert_eq!(
        store.people.mails().map(|(number, _)| number).collect::<Vec<_>>(),
        numbers[2..]
    );
    store.now += CODE_MS;
    store.request(4, BOB).expect("any command");
    let left: Vec<u64> = store.people.mails().map(|(number, _)| number).collect();
    assert_eq!(left.len(), 1, "the code in the older one has expired");
    assert!(left[0] > numbers[2], "numbers are not used twice");
}

#[test]
fn last_codes_have_their_own_queue_and_leave_half_of_each_limit() {
    use CodePriority::{Last, Ordinary};
    let usual = Limits::default();
    let cases = [
        (Limits { sign_ins: 6, ..usual }, false),
        (Limits { mails: 6, ..usual }, false),
        (usual, true),
    ];
    for (limits, is_one_address) in cases {
        let mut store = Store::new();
        (store.people, store.limits) = (People::default().with_limits(limits), limits);
        for id in 0..20 {
            store.priority = if id < 10 { Last } else { Ordinary };
            let outcome = store.request(id, if is_one_address { ANN } else { BuyerId(id) });
            assert_eq!(outcome.is_ok(), id % 10 < 3, "{id}: {outcome:?}");
        }
        assert!(store.people.codes(Last).eq(0..3));
        assert!(store.people.codes(Ordinary).eq(3..6));
        assert_eq!(store.people.mail_queues().count(), 0);
    }
}

/// The work of an entry has to be small after a rush, and replicas at cluster version 5 have to stay equal to those of
/// its release.
#[test]
fn the_store_keeps_less_and_prunes_in_smaller_steps_from_version_6_on() {
    for (version, profile, removed) in [(5, &b"profile"[..], 3 * 64), (6, b"", 64 + 2)] {
        let mut people = People::default();
        let mut apply = |at, command| people.apply(Timestamp(at), version, &command).unwrap();
        for id in 0..200 {
            let request = PeopleCommand::RequestCode {
                sign_in: SignInId(id),
                person: BuyerId(id),
                profile: Bytes::from_static(b"profile"),
                mail: Bytes::new(),
                network: 0,
                digits: 0,
                priority: None,
            };
            apply(START, request);
        }
        let (sign_in, session) = (SignInId(199), new_session(1, None));
        apply(START, PeopleCommand::FinishMails { numbers: vec![199] });
        apply(
            START,
            PeopleCommand::EnterCode {
                sign_in,
                is_right: true,
                session,
            },
        );
        for _ in 0..3 {
            apply(
                START + CODES_WINDOW_MS,
                PeopleCommand::FinishMails { numbers: Vec::new() },
            );
        }
        let gone = (0..200).filter(|id| people.sign_in(SignInId(*id)).is_none());
        assert_eq!(gone.count(), removed);
        assert_eq!(*people.sign_in(sign_in).unwrap().profile, *profile);
    }
}

/// Whoever knew an address could use up its codes, and keep its owner out of a sale.
#[test]
fn nobody_can_use_up_the_codes_of_an_address_for_its_owner() {
    let mut store = Store::new();
    let (owner, mut id) = (1_000, 0);
    let mut ask = |store: &mut Store, network| {
        id += 1;
        store.request_from(network, id, ANN)
    };
    let mut sent = 0;
    for network in 1..=20 {
        while ask(&mut store, network).is_ok() {
            sent += 1;
        }
    }
    // Five networks with six codes, and one for each of the others.
    assert_eq!(sent, CODES_PER_PERSON_OF_ALL + 15);
    ask(&mut store, owner).expect("the owner gets a code");
    let refused = ask(&mut store, owner);
    assert!(matches!(refused, Err(PeopleRejection::TooManyCodes { .. })));
}

#[test]
fn wrong_codes_of_everybody_are_counted_for_half_an_hour() {
    let mut store = Store::new();
    for (id, person) in [(1, ANN), (2, BOB)] {
        store.request(id, person).expect("a code");
        for _ in 0..=CODE_TRIES {
            store.enter(id, false, 10).expect_err("it is wrong");
        }
    }
    assert_eq!(store.people.wrong_codes(), 2 * usize::from(CODE_TRIES));
    store.now += CODES_WINDOW_MS;
    store.request(3, ANN).expect("a code");
    assert_eq!(store.people.wrong_codes(), 0);
}

/// A network repeated the command that had added a passkey, half a minute after the person had removed it. Whoever had
/// the lost device could sign in again.
#[test]
fn a_removed_passkey_stays_removed() {
    let mut store = Store::new();
    store.request(1, ANN).expect("a code");
    store.enter(1, true, 1).expect("a session");
    let add = |id: &'static [u8]| PeopleCommand::AddPasskey {
        person: ANN,
        passkey: Passkey {
            id: Bytes::from_static(id),
            public_key: Bytes::from_static(b"key"),
            name: Bytes::from_static(b"phone"),
            created_at: Timestamp(START),
        },
        session: None,
    };
    let ids = |store: &Store| -> Vec<Bytes> {
        let person = store.people.person(ANN).expect("Ann");
        person.passkeys.iter().map(|known| known.id.clone()).collect()
    };
    assert_eq!(store.apply(add(b"lost")), Ok(PeopleAcceptance::PersonSaved));
    let remove = PeopleCommand::RemovePasskey {
        person: ANN,
        id: Bytes::from_static(b"lost"),
    };
    assert_eq!(store.apply(remove), Ok(PeopleAcceptance::PersonSaved));
    let removed = Err(PeopleRejection::PasskeyRemoved);
    assert_eq!(store.apply(add(b"lost")), removed);
    assert_eq!(ids(&store), [] as [Bytes; 0]);

    assert_eq!(store.apply(add(b"new")), Ok(PeopleAcceptance::PersonSaved));
    assert_eq!(ids(&store), ["new"]);
    let no_roles = PeopleCommand::SetRoles {
        person: ANN,
        roles: Roles::default(),
        profile: Bytes::from_static(b"profile"),
    };
    assert_eq!(store.apply(no_roles), Ok(PeopleAcceptance::PersonSaved));
    assert_eq!(store.apply(add(b"new")), removed);
    assert_eq!(ids(&store), [] as [Bytes; 0]);
}

/// A buyer with a token of another issuer has answers and no profile. The erasure was not listed, so a restore brought
/// them back.
#[test]
fn a_restore_erases_a_buyer_without_a_profile_and_keeps_later_answers() {
    let answer = PeopleCommand::SetAnswers {
        person: ANN,
        order: ledger::OrderId(1),
        answers: Bytes::from_static(b"Ann Ost"),
        until: Timestamp(START + SESSION_MS),
        expected: None,
    };
    let mut store = Store::new();
    store.apply(answer.clone()).expect("saved");
    let before = store.people.clone();
    assert!(before.has_personal_data(), "a restore asks for the list");
    store.now += 5;
    store.apply(PeopleCommand::Erase { person: ANN }).expect("erased");
    store.now += 5;
    store.apply(answer).expect("saved");
    let erased = store.people.erased().collect();
    let again = PeopleCommand::EraseAgain { erased };
    // The earlier backup may be from before an upgrade.
    for (mut backup, version, answers) in [(before, 4, 0), (store.people, NEWEST, 1)] {
        backup.apply(backup.now(), version, &again).expect("erased");
        assert_eq!(backup.answers_of(ANN).count(), answers);
    }
}

proptest::proptest! {
    /// Each domain tries the code and the renewal secret of one of them, in any order and repeatedly.
    #[test]
    fn only_the_domain_that_has_asked_for_a_code_gets_a_session(
        sign_in: u128,
        secret: [u8; 32],
        house: u128,
        own in 0..3_usize,
        tries in proptest::collection::vec(0..3_usize, 1..8),
    ) {
        let domains = [None, Some(HouseId(house)), Some(HouseId(house ^ 1))];
        let (secrets, mut store) = (PeopleSecrets::new(|_| [7; 32]), Store::new());
        let code = |at: usize| secrets.code_at(domains[at], SignInId(sign_in), 10);
        let session = |at: usize| session_id_at(domains[at], &secret);
        store.request(sign_in, ANN).expect("a first code");
        let (mut wrong, mut has_started) = (0, false);
        for at in tries {
            let outcome = store.enter(sign_in, code(at) == code(own), session(at).0);
            assert_eq!(outcome.is_ok(), at == own && wrong < CODE_TRIES);
            has_started |= outcome.is_ok();
            wrong += u8::from(!has_started);
            for other in 0..3 {
                let found = store.people.session(session(other), Timestamp(START));
                assert_eq!(found.is_some(), has_started && other == own);
            }
        }
        // A guess of another domain's code after the sign-in is no repetition.
        if has_started {
            let guessed = store.enter(sign_in, true, session((own + 1) % 3).0);
            assert_eq!(guessed, Err(PeopleRejection::SignInOver));
        }
    }
}
