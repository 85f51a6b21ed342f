//! Examples of everything that is stored about people. All values differ, so that swapped fields are detected.

use bytes::Bytes;
use catalogue::codec::{SystemCommand, decode_system_command, encode_people_command};
use ledger::{BuyerId, EventId, OrderId, SectionNo, TicketId, Timestamp};
use people::codec::{decode_outcome, encode_outcome, restore, save};
use people::{
    AccountPeriods, CodePriority, HouseId, HouseRole, Invitation, InvoiceAddress, LetterId, LetterPart, LetterResult,
    NewSession, Note, PassNotice, Passkey, People, PeopleAcceptance, PeopleCommand, PeopleOutcome, PeopleRejection,
    PrintedTicket, Reminder, Roles, SessionId, SignInId, StaffRole, StandbyEnd, StandbyResult, StandbyRules,
    StandbyWish, WalletDeviceId, WalletPass,
};

use super::{Lines, lines};

const PERSON: BuyerId = BuyerId(0xf1e2_d3c4_b5a6_9788_7966_5544_3322_1100);
const SIGN_IN: SignInId = SignInId(0x0102_0304_0506_0708_090a_0b0c_0d0e_0f10);
const SESSION: SessionId = SessionId(0x1112_1314_1516_1718_191a_1b1c_1d1e_1f20);
const NOW: Timestamp = Timestamp(1_800_000_000_001);
const PROFILE: Bytes = Bytes::from_static(b"profile");

fn session(role: Option<StaffRole>, is_granted: bool) -> NewSession {
    NewSession {
        id: SESSION,
        role,
        is_granted,
    }
}

fn letter_result(person: BuyerId, is_sent: bool) -> LetterResult {
    LetterResult {
        letter: LetterId(14),
        person,
        is_sent,
    }
}

fn of_shares() -> [PeopleCommand; 2] {
    let (person, order) = (BuyerId(63), OrderId(64));
    let at = Timestamp(NOW.0 + 65);
    [
        PeopleCommand::ForgetOrders {
            person,
            orders: vec![order, OrderId(66)],
        },
        PeopleCommand::ForHouse {
            house: HouseId(67),
            command: Box::new(PeopleCommand::Remind(Reminder { at, person, order })),
        },
    ]
}

fn of_code_queues() -> [PeopleCommand; 2] {
    let code = PeopleCommand::RequestCode {
        sign_in: SignInId(68),
        person: BuyerId(69),
        profile: PROFILE,
        mail: Bytes::from_static(b"return to"),
        network: 70,
        digits: 6,
        priority: Some(CodePriority::Last),
    };
    [code, PeopleCommand::SetMailTime { ms: 71 }]
}

fn save_bank_records() -> PeopleCommand {
    let record = people::BankRecord {
        house: HouseId(72),
        id: 73,
        revision: 1,
        content: Bytes::from_static(b"entry"),
        party: Bytes::from_static(b"payer"),
        person: Some(BuyerId(74)),
        order: Some(OrderId(75)),
        until: Some(Timestamp(NOW.0 + 76)),
    };
    let records = vec![record];
    PeopleCommand::SaveBankRecords { records }
}

fn pending_consent() -> PeopleCommand {
    PeopleCommand::SetPendingConsent(people::PendingConsent {
        person: PERSON,
        order: ledger::OrderId(84),
        house: HouseId(85),
        wording: "wording".to_owned(),
        revoked_at: Some(Timestamp(86)),
    })
}

fn of_consents() -> [PeopleCommand; 3] {
    let revocations = vec![people::Revocation {
        house: HouseId(81),
        person: BuyerId(82),
        at: Timestamp(83),
    }];
    [
        PeopleCommand::GiveConsent {
            house: HouseId(77),
            person: PERSON,
            wording: "wording".to_owned(),
            revoked_at: Some(Timestamp(78)),
        },
        PeopleCommand::RevokeConsent {
            house: HouseId(79),
            person: BuyerId(80),
        },
        PeopleCommand::RevokeAgain { revocations },
    ]
}

fn commands() -> Vec<PeopleCommand> {
    let passkey = Passkey {
        id: Bytes::from_static(b"key id"),
        public_key: Bytes::from_static(b"public key"),
        name: Bytes::from_static(b"name"),
        created_at: Timestamp(77),
    };
    vec![
        PeopleCommand::RequestCode {
            sign_in: SIGN_IN,
            person: PERSON,
            profile: PROFILE,
            mail: Bytes::from_static(b"mail"),
            network: 0x0102_0304_0506_0708,
            digits: 10,
            priority: None,
        },
        PeopleCommand::EnterCode {
            sign_in: SIGN_IN,
            is_right: true,
            session: session(None, false),
        },
        PeopleCommand::SetRoles {
            person: PERSON,
            roles: Roles::default().with(StaffRole::Operator).with(StaffRole::Gate),
            profile: PROFILE,
        },
        PeopleCommand::StartSession {
            person: PERSON,
            profile: PROFILE,
            session: NewSession {
                id: SessionId(5),
                ..session(Some(StaffRole::Gate), true)
            },
        },
        PeopleCommand::SetProfile {
            person: PERSON,
            profile: Bytes::from_static(b"another profile"),
        },
        PeopleCommand::AddPasskey {
            person: PERSON,
            passkey,
            session: None,
        },
        PeopleCommand::Erase { person: BuyerId(3) },
        PeopleCommand::EraseAgain {
            erased: vec![(BuyerId(4), NOW), (BuyerId(6), Timestamp(9))],
        },
        PeopleCommand::EndSession { session: SessionId(8) },
        PeopleCommand::EndSessions { person: BuyerId(9) },
        PeopleCommand::FinishMails {
            numbers: vec![1 << 40, 300],
        },
        PeopleCommand::RemovePasskey {
            person: PERSON,
            id: Bytes::from_static(b"another key id"),
        },
        PeopleCommand::SetAnswers {
            person: BuyerId(11),
            order: OrderId(12),
            answers: Bytes::from_static(b"answers"),
            until: Timestamp(NOW.0 + 13),
            expected: None,
        },
        PeopleCommand::AddPerson {
            person: BuyerId(14),
            profile: Bytes::from_static(b"profile of a caller"),
        },
        PeopleCommand::WriteLetter(LetterPart {
            letter: LetterId(14),
            events: vec![EventId(15), EventId(16)],
            content: Bytes::from_static(b"letter"),
            persons: vec![PERSON, BuyerId(17), BuyerId(18)],
            is_last: true,
            until: Timestamp(NOW.0 + 19),
        }),
        PeopleCommand::FinishLetters {
            results: vec![letter_result(BuyerId(17), true), letter_result(BuyerId(18), false)],
        },
        PeopleCommand::Invite(Box::new(Invitation {
            house: HouseId(14),
            founder: BuyerId(14),
            founder_contact: Bytes::from_static(b"founder"),
            person: BuyerId(15),
            revision: 0,
            role: HouseRole::BoxOffice,
            events: Vec::new(),
            contact: Bytes::from_static(b"contact"),
            mail: Bytes::new(),
        })),
        PeopleCommand::ChangeMember {
            house: HouseId(14),
            person: BuyerId(15),
            revision: 1,
            role: HouseRole::Numbers,
            events: Vec::new(),
        },
        PeopleCommand::RemoveMember {
            house: HouseId(16),
            person: BuyerId(17),
            revision: 18,
        },
    ]
}

/// It stands behind the others, so that their snapshot stays as it was.
fn set_invoice_address(expected: Option<InvoiceAddress>) -> PeopleCommand {
    PeopleCommand::SetInvoiceAddress {
        person: BuyerId(14),
        order: OrderId(15),
        address: InvoiceAddress {
            content: Bytes::from_static(b"address"),
            until: Timestamp(NOW.0 + 16),
            is_invoiced: true,
        },
        expected,
    }
}

/// They stand behind the others as well. Afterwards, one person waits, and another one has an offer.
fn standby() -> Vec<PeopleCommand> {
    let event = EventId(21);
    let join = |person, wish| PeopleCommand::JoinStandby { event, person, wish };
    let rules = StandbyRules {
        offer_ms: 22,
        closes_before_ms: 23,
        is_closed: false,
    };
    let wish = |count, sections: &[u16]| StandbyWish {
        count,
        is_together: count > 1,
        is_accessible: count > 2,
        sections: sections.iter().copied().map(SectionNo).collect(),
    };
    vec![
        PeopleCommand::SetStandby {
            event,
            rules: Some(rules),
            expected: None,
        },
        join(BuyerId(24), wish(1, &[])),
        join(BuyerId(25), wish(2, &[3, 300])),
        join(BuyerId(26), wish(4, &[5])),
        PeopleCommand::LeaveStandby {
            event,
            persons: vec![BuyerId(24), BuyerId(27)],
        },
        PeopleCommand::OfferStandby {
            event,
            person: BuyerId(25),
            order: OrderId(28),
            until: Timestamp(NOW.0 + 29),
        },
        PeopleCommand::RecordStandby {
            event,
            person: BuyerId(25),
            order: OrderId(28),
            result: StandbyResult::Held,
            mail: Bytes::from_static(b"offer"),
        },
    ]
}

/// What the box office keeps about an order.
fn order_files() -> Vec<PeopleCommand> {
    let reminder = |number: u64| Reminder {
        at: Timestamp(NOW.0 + number),
        person: BuyerId(u128::from(number) + 1),
        order: OrderId(u128::from(number) + 2),
    };
    vec![
        PeopleCommand::AddNote {
            person: BuyerId(18),
            order: OrderId(19),
            note: Note {
                id: 20,
                author: BuyerId(21),
                content: Bytes::from_static(b"note"),
                at: Timestamp(22),
            },
            until: Timestamp(NOW.0 + 23),
        },
        PeopleCommand::SetMailTo {
            person: BuyerId(18),
            order: OrderId(19),
            address: Bytes::from_static(b"another address"),
            until: Timestamp(NOW.0 + 24),
        },
        PeopleCommand::Remind(reminder(25)),
        PeopleCommand::Remind(reminder(28)),
        PeopleCommand::FinishReminders {
            reminders: vec![reminder(25), reminder(31)],
        },
        PeopleCommand::RemoveNote {
            person: BuyerId(34),
            order: OrderId(35),
            note: 36,
        },
    ]
}

fn of_reservations() -> [PeopleCommand; 2] {
    let (person, order, until) = (PERSON, OrderId(130), Timestamp(131));
    let invoice = Note {
        id: 132,
        author: BuyerId(133),
        content: Bytes::from_static(b"invoice"),
        at: Timestamp(134),
    };
    [
        PeopleCommand::AddProForma {
            person,
            order,
            invoice,
            until,
        },
        PeopleCommand::CopyOrderFile {
            person,
            from: order,
            to: OrderId(135),
            until,
            removes_source: true,
        },
    ]
}

fn print_tickets() -> PeopleCommand {
    PeopleCommand::PrintTickets {
        person: BuyerId(18),
        order: OrderId(19),
        tickets: vec![PrintedTicket {
            ticket: TicketId(37),
            revision: 38,
        }],
        until: Timestamp(NOW.0 + 39),
    }
}

fn add_wallet_pass() -> PeopleCommand {
    PeopleCommand::AddWalletPass {
        device: WalletDeviceId(21),
        ticket: TicketId(22),
        pass: WalletPass {
            person: BuyerId(23),
            push_token: Bytes::from_static(b"push token"),
            shown: 0x0102_0304_0506_0708,
            until: Timestamp(NOW.0 + 24),
        },
    }
}

/// The tickets of an order are delivered later.
fn review_order() -> PeopleCommand {
    PeopleCommand::ReviewOrder {
        person: BuyerId(42),
        order: OrderId(43),
        delivery: Some(Timestamp(NOW.0 + 44)),
        until: Timestamp(NOW.0 + 45),
    }
}

fn pass_notice(device: u128, is_gone: bool) -> PassNotice {
    PassNotice {
        device: WalletDeviceId(device),
        ticket: TicketId(device + 1),
        shown: 26,
        is_gone,
    }
}

/// Commands of cluster version 5. Afterwards, the admin of a house is erased and locked.
fn of_version_5() -> Vec<PeopleCommand> {
    let id = Bytes::from_static(b"key id");
    let passkey = Passkey {
        id: id.clone(),
        public_key: Bytes::from_static(b"public key"),
        name: Bytes::from_static(b"name"),
        created_at: Timestamp(50),
    };
    vec![
        PeopleCommand::AddPasskey {
            person: PERSON,
            passkey,
            session: Some(SessionId(51)),
        },
        PeopleCommand::UsePasskey {
            person: PERSON,
            id,
            challenge: 52,
            session: session(None, false),
        },
        PeopleCommand::SetCustomer {
            person: BuyerId(53),
            order: OrderId(54),
            profile: PROFILE,
        },
        PeopleCommand::Invite(Box::new(Invitation {
            house: HouseId(PERSON.0),
            founder: PERSON,
            founder_contact: Bytes::from_static(b"founder"),
            person: BuyerId(55),
            revision: 0,
            role: HouseRole::Gate,
            events: Vec::new(),
            contact: Bytes::from_static(b"contact"),
            mail: Bytes::new(),
        })),
        PeopleCommand::Erase { person: PERSON },
    ]
}

/// A member who is invited for one event, and then gets two others.
fn limited_member() -> [PeopleCommand; 2] {
    let (house, person, role) = (HouseId(PERSON.0), BuyerId(71), HouseRole::Gate);
    [
        PeopleCommand::Invite(Box::new(Invitation {
            house,
            founder: PERSON,
            founder_contact: Bytes::new(),
            person,
            revision: 0,
            role,
            events: vec![EventId(72)],
            contact: Bytes::new(),
            mail: Bytes::new(),
        })),
        PeopleCommand::ChangeMember {
            house,
            person,
            revision: 1,
            role,
            events: vec![EventId(73), EventId(74)],
        },
    ]
}

pub fn command_lines() -> Lines {
    let mut commands = commands();
    commands.push(set_invoice_address(None));
    commands.extend(standby());
    commands.extend(order_files());
    commands.extend([
        add_wallet_pass(),
        PeopleCommand::RemoveWalletPass {
            device: WalletDeviceId(24),
            ticket: TicketId(25),
        },
        PeopleCommand::RecordPassNotices {
            notices: vec![pass_notice(21, false), pass_notice(27, true)],
        },
        PeopleCommand::SendMail {
            person: BuyerId(40),
            mail: Bytes::from_static(b"offer"),
            until: Timestamp(NOW.0 + 41),
        },
        review_order(),
        print_tickets(),
        PeopleCommand::EndStandby {
            event: EventId(42),
            ended: vec![StandbyEnd {
                person: BuyerId(43),
                mail: Bytes::from_static(b"ended"),
            }],
            until: Timestamp(NOW.0 + 44),
        },
    ]);
    commands.extend(of_version_5());
    commands.push(PeopleCommand::ResetClock);
    commands.push(set_invoice_address(Some(InvoiceAddress {
        content: Bytes::from_static(b"earlier"),
        until: Timestamp(56),
        is_invoiced: false,
    })));
    commands.push(PeopleCommand::EraseExpired {
        persons: vec![BuyerId(57), BuyerId(58)],
        periods: AccountPeriods {
            inactive_ms: Some(59),
            unclaimed_ms: Some(60),
        },
    });
    commands.extend(limited_member());
    commands.extend(of_reservations());
    commands.extend(of_shares());
    commands.push(PeopleCommand::EraseCustomer {
        person: BuyerId(61),
        order: OrderId(62),
    });
    commands.extend(of_code_queues());
    commands.push(save_bank_records());
    let to_cashier = PeopleCommand::ChangeMember {
        house: HouseId(PERSON.0),
        person: BuyerId(71),
        revision: 1,
        role: HouseRole::Cashier,
        events: Vec::new(),
    };
    assert_eq!(to_cashier.min_version(), 6);
    commands.push(to_cashier);
    let decode = |bytes: &[u8]| {
        decode_system_command(bytes).map(|(_, command)| match command {
            SystemCommand::People(command) => command,
            SystemCommand::Catalogue(command) => panic!("it is about people: {command:?}"),
        })
    };
    commands.extend(of_consents());
    commands.push(PeopleCommand::PauseExpiry);
    commands.push(pending_consent());
    let rules = |is_closed| StandbyRules {
        offer_ms: 1_800_000,
        closes_before_ms: 60_000,
        is_closed,
    };
    commands.push(PeopleCommand::SetStandby {
        event: EventId(7),
        rules: Some(rules(true)),
        expected: Some(rules(false)),
    });
    // An empty `expected` has to differ from `None`.
    for expected in [Bytes::from_static(b"earlier answers"), Bytes::new()] {
        let command = PeopleCommand::SetAnswers {
            person: BuyerId(87),
            order: OrderId(88),
            answers: Bytes::from_static(b"answers"),
            until: Timestamp(89),
            expected: Some(expected),
        };
        assert_eq!(command.min_version(), 8);
        commands.push(command);
    }
    let encode = |command: &PeopleCommand| encode_people_command(None, command);
    lines("people_commands", commands, encode, decode)
}

pub fn outcome_lines() -> Lines {
    let outcomes: Vec<PeopleOutcome> = vec![
        Ok(PeopleAcceptance::CodeRequested { until: NOW }),
        Ok(PeopleAcceptance::SessionStarted {
            person: PERSON,
            profile: PROFILE,
            until: NOW,
        }),
        Ok(PeopleAcceptance::SessionsEnded),
        Ok(PeopleAcceptance::PersonSaved),
        Ok(PeopleAcceptance::PersonErased),
        Ok(PeopleAcceptance::MailsFinished),
        Err(PeopleRejection::TooManyCodes { retry_at: NOW }),
        Err(PeopleRejection::CodeWrong { tries_left: 3 }),
        Err(PeopleRejection::SignInOver),
        Err(PeopleRejection::RoleNotGranted),
        Err(PeopleRejection::PersonUnknown),
        Err(PeopleRejection::TooLarge),
        Err(PeopleRejection::Full),
        Err(PeopleRejection::VersionTooLow { required: 4 }),
        Err(PeopleRejection::PasskeyRequired),
        Err(PeopleRejection::PasskeysMax),
        Err(PeopleRejection::PasskeyRemoved),
        Ok(PeopleAcceptance::LetterWritten),
        Ok(PeopleAcceptance::LettersFinished),
        Ok(PeopleAcceptance::MembersSaved),
        Err(PeopleRejection::MemberKnown),
        Err(PeopleRejection::MemberUnknown),
        Err(PeopleRejection::MemberChanged),
        Err(PeopleRejection::LastMember),
        Err(PeopleRejection::MembersMax),
        Ok(PeopleAcceptance::InvoiceAddressSaved),
        Ok(PeopleAcceptance::StandbySaved),
        Err(PeopleRejection::StandbyClosed),
        Err(PeopleRejection::StandbyOffered),
        Err(PeopleRejection::StandbyChanged),
        Err(PeopleRejection::StandbyMax),
        Ok(PeopleAcceptance::OrderFileSaved),
        Ok(PeopleAcceptance::RemindersSaved),
        Err(PeopleRejection::NotesMax),
        Ok(PeopleAcceptance::WalletPassesSaved),
        Ok(PeopleAcceptance::MailQueued),
        Ok(PeopleAcceptance::OrderReviewed),
        Err(PeopleRejection::ChallengeUsed),
        Err(PeopleRejection::TooManyInvitations { retry_at: NOW }),
        Ok(PeopleAcceptance::ClockReset),
        Err(PeopleRejection::InvoiceAddressChanged),
        Ok(PeopleAcceptance::ExpiredErased {
            inactive: 61,
            unclaimed: 62,
        }),
        Ok(PeopleAcceptance::BankRecordsSaved),
        Err(PeopleRejection::BankRecordChanged),
        Ok(PeopleAcceptance::ConsentSaved),
        Err(PeopleRejection::ConsentRevoked),
        Err(PeopleRejection::AnswersChanged),
    ];
    lines("people_outcomes", outcomes, encode_outcome, decode_outcome)
}

/// A store after all commands, with records of every kind.
pub fn snapshot_lines() -> Lines {
    let mut people = People::default();
    let is_added = |command: &PeopleCommand| matches!(command, PeopleCommand::AddPerson { .. });
    let (added, others): (Vec<_>, Vec<_>) = commands().into_iter().partition(is_added);
    for command in others {
        people.apply(NOW, 4, &command).expect("a valid command");
    }
    let mut parts = save(&people);
    assert_eq!(restore(&parts), Ok(people));
    let mut addressed = People::default();
    let command = set_invoice_address(None);
    addressed.apply(NOW, 4, &command).expect("a valid command");
    for command in added {
        addressed.apply(NOW, 4, &command).expect("a valid command");
    }
    parts.extend(save(&addressed));
    let mut waiting = People::default();
    for command in standby() {
        waiting.apply(NOW, 4, &command).expect("a valid command");
    }
    parts.extend(save(&waiting));
    assert_eq!(restore(&save(&waiting)), Ok(waiting));
    let mut kept = People::default();
    for command in order_files() {
        kept.apply(NOW, 4, &command).expect("a valid command");
    }
    parts.extend(save(&kept));
    let mut phones = People::default();
    let command = add_wallet_pass();
    phones.apply(NOW, 4, &command).expect("a valid command");
    parts.extend(save(&phones));
    let mut reviewed = People::default();
    let command = review_order();
    reviewed.apply(NOW, 4, &command).expect("a valid command");
    parts.extend(save(&reviewed));
    assert_eq!(restore(&save(&reviewed)), Ok(reviewed));
    let mut printed = People::default();
    let command = print_tickets();
    printed.apply(NOW, 4, &command).expect("a valid command");
    parts.extend(save(&printed));
    let mut locked = People::default();
    let added = PeopleCommand::AddPerson {
        person: PERSON,
        profile: PROFILE,
    };
    for command in [added].into_iter().chain(of_version_5()) {
        locked.apply(NOW, 5, &command).expect("a valid command");
    }
    parts.extend(save(&locked));
    assert_eq!(restore(&save(&locked)), Ok(locked));
    let mut limited = People::default();
    for command in limited_member() {
        assert_eq!(command.min_version(), 5);
        limited.apply(NOW, 5, &command).expect("a valid command");
    }
    parts.extend(save(&limited));
    assert_eq!(restore(&save(&limited)), Ok(limited));
    let mut shared = People::default();
    for command in of_shares() {
        assert_eq!(command.min_version(), 6);
        shared.apply(NOW, 6, &command).expect("a valid command");
    }
    parts.extend(save(&shared));
    assert_eq!(restore(&save(&shared)), Ok(shared));
    let mut queued = People::default();
    for command in of_code_queues() {
        assert_eq!(command.min_version(), 6);
        queued.apply(NOW, 6, &command).expect("a valid command");
    }
    parts.extend(save(&queued));
    assert_eq!(restore(&save(&queued)), Ok(queued));
    let mut banked = People::default();
    let command = save_bank_records();
    banked.apply(NOW, 6, &command).expect("a valid command");
    parts.extend(save(&banked));
    assert_eq!(restore(&save(&banked)), Ok(banked));
    let (mut agreed, person, profile) = (People::default(), PERSON, PROFILE);
    let added = PeopleCommand::AddPerson { person, profile };
    agreed.apply(NOW, 7, &added).expect("a valid command");
    for command in of_consents() {
        assert_eq!(command.min_version(), 7);
        agreed.apply(NOW, 7, &command).expect("a valid command");
    }
    parts.extend(save(&agreed));
    agreed.apply(NOW, 8, &pending_consent()).expect("a valid command");
    parts.extend(save(&agreed));
    assert_eq!(restore(&save(&agreed)), Ok(agreed));
    lines("people_snapshot", parts, Bytes::clone, |bytes| {
        Ok(Bytes::copy_from_slice(bytes))
    })
}
