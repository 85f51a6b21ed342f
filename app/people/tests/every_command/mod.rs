//! Goal: no sequence of commands makes the people's store panic, breaks an invariant, or changes it by a rejected
//! command.
//!
//! Method: seeded random sequences of all commands, with limits so small that they are reached, at cluster version 4,
//! at 5, and across the raise. `USHER_PROPERTY_SECONDS` sets the length of the run. A failure names the seed of its
//! sequence.

mod commands;
mod random;

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use ledger::version::NEWEST;
use ledger::{BuyerId, Timestamp};
use people::codec::{decode_command, decode_outcome, encode_command, encode_outcome, restore, save};
use people::limits::{CODE_MS, CODES_WINDOW_MS, ERASURE_LISTED_MS, Limits, REMOVED_MEMBER_MS, SESSION_MS};
use people::{People, PeopleCommand, PeopleOutcome, PeopleRejection};
use prost::Message;

use self::commands::{GENERATORS, Values, kind};
use self::random::Random;

/// A run goes on beyond its time until it has reached every command and every rejection, and fails if that takes more
/// sequences.
const SEQUENCES_TO_COVER_MAX: u64 = 1_000;
const COMMANDS_PER_SEQUENCE: usize = 200;
/// The version of the last release.
const RELEASED: u16 = 4;

/// All but `VersionTooLow`, which the proposer returns.
const REJECTIONS: [&str; 26] = [
    "TooManyCodes",
    "CodeWrong",
    "SignInOver",
    "RoleNotGranted",
    "PasskeyRequired",
    "PasskeysMax",
    "PasskeyRemoved",
    "ChallengeUsed",
    "PersonUnknown",
    "TooLarge",
    "Full",
    "MemberKnown",
    "MemberUnknown",
    "MemberChanged",
    "LastMember",
    "MembersMax",
    "TooManyInvitations",
    "StandbyClosed",
    "StandbyOffered",
    "StandbyChanged",
    "StandbyMax",
    "NotesMax",
    "InvoiceAddressChanged",
    "BankRecordChanged",
    "AnswersChanged",
    "ConsentRevoked",
];

fn small_limits(random: &mut Random) -> Limits {
    let mut up_to = |max: u64| 1 + random.below(max) as usize;
    Limits {
        codes_per_person: up_to(3),
        codes_per_person_of_all: up_to(4),
        sign_ins: up_to(8),
        sessions_per_person: up_to(3),
        sessions: up_to(20),
        persons: up_to(6),
        passkeys_per_person: up_to(3),
        answered_orders: up_to(4),
        customers: up_to(4),
        // The first invitation records two members.
        members_per_house: 1 + up_to(3),
        removed_per_house: 1 + up_to(5),
        house_members: 1 + up_to(16),
        invitations_per_member: up_to(2),
        invoice_addresses: up_to(4),
        standby_per_event: up_to(4),
        standby: up_to(6),
        order_files: up_to(4),
        notes_per_order: up_to(2),
        printed: up_to(3),
        order_reviews: up_to(3),
        bank_records: up_to(5),
        reminders: up_to(4),
        wallet_passes_per_person: up_to(3),
        wallet_passes: up_to(5),
        consents: up_to(5),
        mails: up_to(12),
        letters: up_to(3),
        letters_waiting: up_to(8),
        expired_per_command: up_to(3),
    }
}

/// Kinds of commands that were accepted, and of rejections that occurred.
#[derive(Default)]
struct Coverage {
    accepted: BTreeSet<&'static str>,
    rejections: BTreeSet<String>,
}

impl Coverage {
    fn missing(&self) -> Vec<&'static str> {
        let kinds = GENERATORS.iter().map(|(kind, _)| *kind);
        let kinds = kinds.filter(|kind| !self.accepted.contains(kind));
        let rejections = REJECTIONS.into_iter().filter(|name| !self.rejections.contains(*name));
        kinds.chain(rejections).collect()
    }

    fn record(&mut self, command: &PeopleCommand, outcome: &PeopleOutcome) {
        match outcome {
            Ok(_) => self.accepted.insert(kind(command)),
            Err(rejection) => {
                let text = format!("{rejection:?}");
                let name = text.chars().take_while(char::is_ascii_alphabetic);
                self.rejections.insert(name.collect())
            }
        };
    }
}

fn play(seed: u64, coverage: &mut Coverage) {
    let mut random = Random(seed);
    let limits = small_limits(&mut random);
    let mut people = People::default().with_limits(limits);
    let raised_at = [0, COMMANDS_PER_SEQUENCE / 2, usize::MAX][seed as usize % 3];
    // Each sequence prefers some neighbouring kinds, so that it reaches states that take many steps.
    let first_preferred = random.below(GENERATORS.len() as u64) as usize;
    let mut now = Timestamp(1_800_000_000_000);
    let mut earlier: Vec<PeopleCommand> = Vec::new();
    while earlier.len() < COMMANDS_PER_SEQUENCE {
        let version = if earlier.len() < raised_at { RELEASED } else { NEWEST };
        let offset = if random.percent(60) {
            random.below(5)
        } else {
            random.below(GENERATORS.len() as u64)
        };
        let (_, generate) = GENERATORS[(first_preferred + offset as usize) % GENERATORS.len()];
        let command = if !earlier.is_empty() && random.percent(10) {
            // A repetition that arrives late.
            earlier[random.below(earlier.len() as u64) as usize].clone()
        } else {
            generate(&mut Values {
                random: &mut random,
                people: &people,
            })
        };
        if command.min_version() > version {
            continue;
        }
        now = next_time(&mut random, now);
        let step = || check_step(&mut people, limits, (now, version), &command);
        let Ok(outcome) = catch_unwind(AssertUnwindSafe(step)) else {
            panic!(
                "seed {seed}, command {} at version {version}: {command:?}",
                earlier.len()
            );
        };
        coverage.record(&command, &outcome);
        earlier.push(command);
    }
}

/// Mostly a moment later. Sometimes a new leader's clock is behind, a period ends, or time itself does.
fn next_time(random: &mut Random, now: Timestamp) -> Timestamp {
    let periods = [
        CODE_MS,
        CODES_WINDOW_MS,
        REMOVED_MEMBER_MS,
        SESSION_MS,
        ERASURE_LISTED_MS,
    ];
    match random.below(5_000) {
        0 => Timestamp(u64::MAX),
        1..100 => now.plus_ms(random.pick(&periods)),
        100..300 => Timestamp(now.0 - 1_000),
        _ => now.plus_ms(random.below(3)),
    }
}

fn check_step(
    people: &mut People,
    limits: Limits,
    (at, version): (Timestamp, u16),
    command: &PeopleCommand,
) -> PeopleOutcome {
    assert!(decode_command(&encode_command(command)).as_ref() == Ok(command));
    // The store as it would be if only time had passed.
    let mut idle = people.clone();
    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    idle.apply(at, version, &nothing).expect("it has no rejection");

    let outcome = people.apply(at, version, command);
    assert_eq!(decode_outcome(&encode_outcome(&outcome)).as_ref(), Ok(&outcome));
    assert_eq!(people.check_invariants(), Ok(()));
    let parts = save(people);
    let restored = restore(&parts).map(|restored| restored.with_limits(limits));
    assert_eq!(restored.as_ref(), Ok(&*people), "the snapshot");
    if version == RELEASED {
        parts.iter().for_each(|part| check_released_fields(part));
    }
    match (&outcome, command) {
        (Err(PeopleRejection::CodeWrong { .. }), _) => {
            assert_eq!(people.wrong_codes(), idle.wrong_codes() + 1)
        }
        // The released decision deletes expired entries of removed members before these checks.
        (
            Err(PeopleRejection::MembersMax | PeopleRejection::Full | PeopleRejection::TooLarge),
            PeopleCommand::Invite(invitation),
        ) if version == RELEASED => {
            assert!(people.members(invitation.house).eq(idle.members(invitation.house)));
            assert!(people.mails().eq(idle.mails()));
        }
        (Err(rejection), _) => assert_eq!(*people, idle, "{rejection:?}"),
        (Ok(_), PeopleCommand::Erase { person }) => check_erased(people, *person, version),
        (Ok(_), &PeopleCommand::EraseCustomer { person, order }) => {
            assert!(people.customers_of(person).all(|(it, _)| it != order));
            assert!(people.answers(person, order).is_none());
            assert_eq!(people.order_file(person, order), None);
            assert_eq!(people.person(person), idle.person(person));
        }
        (Ok(_), &PeopleCommand::RevokeConsent { house, person }) => {
            assert!(people.consent(house, person).is_none_or(|it| !it.is_given()));
        }
        (Ok(_), PeopleCommand::SetProfile { person, .. }) => {
            assert!(people.consents_of(*person).eq(idle.consents_of(*person)));
        }
        (Ok(_), PeopleCommand::EraseExpired { persons, periods }) => {
            for &person in persons {
                match idle.expired_account(person, *periods, idle.now()) {
                    Some(_) => {
                        assert_eq!(idle.sessions_of(person).count(), 0);
                        assert_eq!(idle.houses_of(person).count(), 0);
                        check_erased(people, person, version);
                    }
                    None => assert_eq!(people.person(person), idle.person(person)),
                }
            }
        }
        (Ok(_), PeopleCommand::AddPerson { person, .. }) if version > RELEASED && is_listed(&idle, *person) => {
            assert_eq!(*people, idle, "an erasure is not undone");
        }
        (Ok(_), _) => {}
    }
    outcome
}

fn is_listed(people: &People, person: BuyerId) -> bool {
    people.erased().any(|(erased, _)| erased == person)
}

fn check_erased(people: &People, person: BuyerId, version: u16) {
    assert!(version == RELEASED || is_listed(people, person));
    assert_eq!(people.activity(person), None);
    let addresses = people.invoice_addresses_of(person);
    let left = [
        people.person(person).iter().count(),
        people.sessions_of(person).count(),
        people.codes_requested(person),
        people.answers_of(person).count(),
        people.customers_of(person).count(),
        people.order_files_of(person).count(),
        people.wallet_passes_of(person).count(),
        people.consents_of(person).count(),
        people.pending_consents().filter(|it| it.person == person).count(),
        people.bank_records_of(person).map(|it| it.party.len()).sum(),
        addresses.filter(|(_, address)| !address.is_invoiced).count(),
        people.mails().filter(|(_, mail)| mail.person == person).count(),
        people.letters_due().filter(|(_, to)| *to == person).count(),
        people
            .standby_of(person)
            .filter(|(.., entry)| !entry.is_leaving)
            .count(),
    ];
    assert_eq!(left, [0; 14]);
}

/// A replica of the last release must have the same snapshot, so no field of version 5 is set.
fn check_released_fields(part: &[u8]) {
    let part = proto::v1::PeoplePart::decode(part).expect("a part of a snapshot");
    assert!(part.customers.is_empty() && part.owners.is_empty() && part.consents.is_empty());
    assert!(part.mail_time_ms == 0 && part.mails.iter().all(|mail| mail.code.is_none()));
    assert!(part.activity.is_empty() && part.activity_since_ms == 0);
    assert!(
        part.sessions
            .iter()
            .all(|session| !session.has_passkey && session.challenge == 0)
    );
    assert!(
        part.members
            .iter()
            .all(|member| member.rank == 0 && member.invitations == 0 && !member.locked)
    );
}

#[test]
#[allow(clippy::disallowed_methods)] // The clock decides only how many sequences are played.
fn every_command_keeps_the_invariants_of_the_people_store() {
    let seconds = std::env::var("USHER_PROPERTY_SECONDS");
    let seconds = seconds.map_or(2, |text| text.parse().expect("whole seconds"));
    let end = Instant::now() + Duration::from_secs(seconds);
    let mut coverage = Coverage::default();
    let mut sequences = 0;
    while Instant::now() < end || !coverage.missing().is_empty() {
        play(sequences, &mut coverage);
        sequences += 1;
        if sequences == SEQUENCES_TO_COVER_MAX {
            assert_eq!(coverage.missing(), [""; 0], "never reached");
        }
    }
    eprintln!("people: {sequences} sequences of {COMMANDS_PER_SEQUENCE} commands");
}
