//! Generator of random commands. Ids come from small ranges, so that commands meet each other's records.

use bytes::Bytes;
use ledger::{BuyerId, EventId, OrderId, SectionNo, TicketId, Timestamp};
use people::limits::{CONSENT_WORDING_BYTES_MAX, MAIL_BYTES_MAX, PERSONS_PER_COMMAND_MAX, PROFILE_BYTES_MAX};
use people::{
    AccountPeriods, BankRecord, CodePriority, HouseId, HouseRole, Invitation, InvoiceAddress, LetterId, LetterPart,
    LetterResult, NewSession, Note, PassNotice, Passkey, People, PeopleCommand, PrintedTicket, Reminder, Revocation,
    Roles, SessionId, SignInId, StaffRole, StandbyEnd, StandbyResult, StandbyRules, StandbyWish, WalletDeviceId,
    WalletPass,
};

use super::random::Random;

const PERSONS: u64 = 5;
const ORDERS: u64 = 3;

static CONTENT: [u8; MAIL_BYTES_MAX + 1] = [7; MAIL_BYTES_MAX + 1];

/// Values for the fields of one command.
pub struct Values<'a> {
    pub random: &'a mut Random,
    pub people: &'a People,
}

impl Values<'_> {
    fn id(&mut self, count: u64) -> u128 {
        match self.random.below(count) {
            // The end of every range of keys.
            1 => u128::MAX,
            id => id.into(),
        }
    }

    fn flag(&mut self) -> bool {
        self.random.percent(50)
    }

    fn list<T>(&mut self, mut item: impl FnMut(&mut Self) -> T) -> Vec<T> {
        let count = self.random.below(4);
        (0..count).map(|_| item(self)).collect()
    }

    fn person(&mut self) -> BuyerId {
        let count = self.random.pick(&[2, PERSONS]);
        BuyerId(self.id(count))
    }

    fn persons(&mut self) -> Vec<BuyerId> {
        match self.random.below(2_000) {
            0 => vec![BuyerId(0); PERSONS_PER_COMMAND_MAX + 1],
            _ => self.list(Self::person),
        }
    }

    fn order(&mut self) -> OrderId {
        OrderId(self.id(ORDERS))
    }

    fn event(&mut self) -> EventId {
        EventId(self.id(2))
    }

    fn ticket(&mut self) -> TicketId {
        TicketId(self.id(4))
    }

    fn device(&mut self) -> WalletDeviceId {
        WalletDeviceId(self.id(2))
    }

    fn content(&mut self) -> Bytes {
        let length = match self.random.below(400) {
            0 => CONTENT.len(),
            1..5 => PROFILE_BYTES_MAX + 1,
            5..50 => 0,
            other => other as usize % 8 + 1,
        };
        Bytes::from_static(&CONTENT[..length])
    }

    fn time(&mut self) -> Timestamp {
        let now = self.people.now();
        let later = self.random.pick(&[1, 60_000, 3_600_000, 1 << 33, u64::MAX]);
        if self.random.percent(10) {
            self.random.pick(&[Timestamp(1), now.max(Timestamp(1))])
        } else {
            now.plus_ms(later)
        }
    }

    fn session_id(&mut self) -> SessionId {
        SessionId(self.id(24))
    }

    fn session(&mut self) -> NewSession {
        NewSession {
            id: self.session_id(),
            role: self.flag().then(|| self.random.pick(&StaffRole::ALL)),
            is_granted: self.random.percent(20),
        }
    }

    fn passkey_id(&mut self) -> Bytes {
        Bytes::from_static(&CONTENT[..self.random.pick(&[0, 1, 1, 1, 2, 2, 3, 4])])
    }

    /// Mostly one of the records that the store has.
    fn known<T: Clone>(&mut self, records: impl Iterator<Item = T>) -> Option<T> {
        let records: Vec<T> = records.collect();
        let is_known = !records.is_empty() && self.random.percent(80);
        is_known.then(|| records[self.random.below(records.len() as u64) as usize].clone())
    }

    fn passkey(&mut self) -> (BuyerId, Bytes) {
        let passkeys = self
            .people
            .persons()
            .flat_map(|(id, person)| person.passkeys.iter().map(move |passkey| (id, passkey.id.clone())));
        self.known(passkeys)
            .unwrap_or_else(|| (self.person(), self.passkey_id()))
    }

    /// A person on a waiting list, with the order of their offer if they have one.
    fn standby_entry(&mut self) -> (EventId, BuyerId, OrderId) {
        let order = self.order();
        let entries = self.people.standby_lists().flat_map(|(event, list)| {
            let entries = list.entries();
            entries.map(move |(person, entry)| (event, person, entry.offer.map_or(order, |offer| offer.order)))
        });
        self.known(entries)
            .unwrap_or_else(|| (self.event(), self.person(), order))
    }

    /// A founder, and the house that they have or had first.
    fn house(&mut self) -> (BuyerId, HouseId) {
        let founder = self.person();
        if self.flag() {
            (founder, self.people.own_house(founder))
        } else {
            (founder, HouseId(founder.0))
        }
    }

    /// Mostly the present revision.
    fn member(&mut self, house: HouseId) -> (BuyerId, u64) {
        let person = self.person();
        if self.random.percent(90) {
            (person, self.people.member_revision(house, person))
        } else {
            (person, self.random.pick(&[0, 1, u64::MAX]))
        }
    }

    fn member_events(&mut self) -> Vec<EventId> {
        if self.random.percent(25) {
            self.list(Self::event)
        } else {
            Vec::new()
        }
    }

    fn house_role(&mut self) -> HouseRole {
        if self.flag() {
            HouseRole::Everything
        } else {
            self.random.pick(&HouseRole::ALL)
        }
    }

    fn reminder(&mut self) -> Reminder {
        let known = self.people.reminders_due(Timestamp(u64::MAX));
        self.known(known).unwrap_or_else(|| Reminder {
            at: self.time(),
            person: self.person(),
            order: self.order(),
        })
    }
}

type Generator = fn(&mut Values<'_>) -> PeopleCommand;

/// Declares one generator for each command. The match in `kind` does not compile while one is missing.
macro_rules! generators {
    ($($Kind:ident => $generator:expr,)*) => {
        pub const GENERATORS: &[(&str, Generator)] = &[$((stringify!($Kind), $generator)),*];

        pub fn kind(command: &PeopleCommand) -> &'static str {
            match command {
                $(PeopleCommand::$Kind { .. } => stringify!($Kind),)*
            }
        }
    };
}

generators! {
    SetMailTime => |v| PeopleCommand::SetMailTime { ms: v.random.pick(&[0, 100, u32::MAX]) },
    ResetClock => |_| PeopleCommand::ResetClock,
    PauseExpiry => |_| PeopleCommand::PauseExpiry,
    RequestCode => |v| PeopleCommand::RequestCode {
        sign_in: SignInId(v.id(8)),
        person: v.passkey().0,
        profile: v.content(),
        mail: v.content(),
        network: v.random.below(3),
        digits: v.random.pick(&[0, 6, 10]),
        priority: v.random.pick(&[None, None, Some(CodePriority::Ordinary), Some(CodePriority::Last)]),
    },
    EnterCode => |v| PeopleCommand::EnterCode {
        sign_in: SignInId(v.id(8)),
        is_right: v.random.percent(35),
        session: v.session(),
    },
    StartSession => |v| PeopleCommand::StartSession { person: v.person(), profile: v.content(), session: v.session() },
    // Next to the codes, which a passkey makes insufficient.
    AddPasskey => |v| PeopleCommand::AddPasskey {
        person: v.person(),
        passkey: Passkey { id: v.passkey_id(), public_key: v.content(), name: v.content(), created_at: v.time() },
        session: v.flag().then(|| v.session_id()),
    },
    UsePasskey => |v| {
        let (person, id) = v.passkey();
        PeopleCommand::UsePasskey { person, id, challenge: v.random.below(3), session: v.session() }
    },
    RemovePasskey => |v| PeopleCommand::RemovePasskey { person: v.person(), id: v.passkey_id() },
    EndSession => |v| PeopleCommand::EndSession { session: v.session_id() },
    EndSessions => |v| PeopleCommand::EndSessions { person: v.person() },
    SetProfile => |v| PeopleCommand::SetProfile { person: v.person(), profile: v.content() },
    AddPerson => |v| PeopleCommand::AddPerson { person: v.person(), profile: v.content() },
    // Next to the commands that create people.
    GiveConsent => |v| {
        let (house, person) = (HouseId(v.id(2)), v.person());
        let stored = v.people.consent(house, person).and_then(|it| it.revoked_at());
        let wording = "a".repeat(v.random.pick(&[0, 1, 1, 2, 2, 3, 3, CONSENT_WORDING_BYTES_MAX + 1]));
        PeopleCommand::GiveConsent { house, person, wording, revoked_at: stored.filter(|_| v.flag()) }
    },
    SetPendingConsent => |v| {
        let wording = "a".repeat(v.random.pick(&[0, 1, 1, 2, CONSENT_WORDING_BYTES_MAX + 1]));
        let (person, order, house) = (v.person(), v.order(), HouseId(v.id(2)));
        PeopleCommand::SetPendingConsent(people::PendingConsent { person, order, house, wording, revoked_at: None })
    },
    RevokeConsent => |v| PeopleCommand::RevokeConsent { house: HouseId(v.id(2)), person: v.person() },
    RevokeAgain => |v| PeopleCommand::RevokeAgain {
        revocations: v.list(|v| Revocation { house: HouseId(v.id(2)), person: v.person(), at: v.time() }),
    },
    SetCustomer => |v| PeopleCommand::SetCustomer { person: v.person(), order: v.order(), profile: v.content() },
    SetRoles => |v| PeopleCommand::SetRoles {
        person: v.person(),
        roles: v.list(|v| v.random.pick(&StaffRole::ALL)).into_iter().fold(Roles::default(), Roles::with),
        profile: v.content(),
    },
    SetAnswers => |v| PeopleCommand::SetAnswers {
        person: v.person(), order: v.order(), answers: v.content(), until: v.time(),
        expected: v.random.percent(30).then(Default::default),
    },
    AddNote => |v| PeopleCommand::AddNote {
        person: v.person(),
        order: v.order(),
        note: Note { id: v.id(4), author: v.person(), content: v.content(), at: v.time() },
        until: v.time(),
    },
    AddProForma => |v| PeopleCommand::AddProForma {
        person: v.person(),
        order: v.order(),
        invoice: Note { id: v.id(4), author: v.person(), content: v.content(), at: v.time() },
        until: v.time(),
    },
    CopyOrderFile => |v| PeopleCommand::CopyOrderFile { person: v.person(), from: v.order(), to: v.order(), until: v.time(), removes_source: v.flag() },
    RemoveNote => |v| PeopleCommand::RemoveNote { person: v.person(), order: v.order(), note: v.id(4) },
    EraseCustomer => |v| PeopleCommand::EraseCustomer { person: v.person(), order: v.order() },
    SetMailTo => |v| PeopleCommand::SetMailTo { person: v.person(), order: v.order(), address: v.content(), until: v.time() },
    PrintTickets => |v| PeopleCommand::PrintTickets {
        person: v.person(),
        order: v.order(),
        tickets: v.list(|v| PrintedTicket { ticket: v.ticket(), revision: v.random.pick(&[0, u16::MAX]) }),
        until: v.time(),
    },
    ForgetOrders => |v| PeopleCommand::ForgetOrders { person: v.person(), orders: v.list(|v| v.order()) },
    ForHouse => |v| {
        // A wrong code changes the store although it is rejected, and belongs to no house.
        let others = GENERATORS.iter().filter(|(kind, _)| !matches!(*kind, "ForHouse" | "EnterCode"));
        let others: Vec<Generator> = others.map(|(_, generate)| *generate).collect();
        let generate = v.random.pick(&others);
        PeopleCommand::ForHouse { house: HouseId(v.id(2)), command: Box::new(generate(v)) }
    },
    Remind => |v| PeopleCommand::Remind(v.reminder()),
    FinishReminders => |v| PeopleCommand::FinishReminders { reminders: v.list(|v| v.reminder()) },
    Invite => |v| {
        let (founder, house) = v.house();
        let (person, revision) = v.member(house);
        PeopleCommand::Invite(Box::new(Invitation {
            house,
            founder,
            founder_contact: v.content(),
            person,
            revision,
            role: v.house_role(),
            events: v.member_events(),
            contact: v.content(),
            mail: if v.flag() { v.content() } else { Bytes::new() },
        }))
    },
    ChangeMember => |v| {
        let (_, house) = v.house();
        let (person, revision) = v.member(house);
        PeopleCommand::ChangeMember { house, person, revision, role: v.house_role(), events: v.member_events() }
    },
    RemoveMember => |v| {
        let (_, house) = v.house();
        let (person, revision) = v.member(house);
        PeopleCommand::RemoveMember { house, person, revision }
    },
    SetInvoiceAddress => |v| {
        let (person, order) = (v.person(), v.order());
        let address = InvoiceAddress { content: v.content(), until: v.time(), is_invoiced: v.flag() };
        let expected = match v.random.below(4) {
            0 => Some(v.people.invoice_address(person, order).cloned().unwrap_or_default()),
            1 => Some(InvoiceAddress { content: v.content(), ..address.clone() }),
            _ => None,
        };
        PeopleCommand::SetInvoiceAddress { person, order, address, expected }
    },
    JoinStandby => |v| PeopleCommand::JoinStandby {
        event: v.event(),
        person: v.person(),
        wish: StandbyWish {
            count: v.random.pick(&[0, 1, 1, 2, u8::MAX]),
            is_together: v.flag(),
            is_accessible: v.flag(),
            sections: v.random.pick(&[&[][..], &[], &[1], &[1, 2], &[2, 1]]).iter().copied().map(SectionNo).collect(),
        },
    },
    LeaveStandby => |v| PeopleCommand::LeaveStandby { event: v.event(), persons: v.persons() },
    EndStandby => |v| PeopleCommand::EndStandby {
        event: v.event(),
        ended: v.list(|v| StandbyEnd { person: v.person(), mail: v.content() }),
        until: v.time(),
    },
    SetStandby => |v| PeopleCommand::SetStandby {
        event: v.event(),
        rules: v.flag().then(|| StandbyRules {
            offer_ms: v.random.pick(&[0, u64::MAX]),
            closes_before_ms: v.random.pick(&[0, u64::MAX]),
            is_closed: v.random.percent(30),
        }),
        expected: v.flag().then(StandbyRules::default),
    },
    OfferStandby => |v| {
        let (event, person, order) = v.standby_entry();
        PeopleCommand::OfferStandby { event, person, order, until: v.time() }
    },
    RecordStandby => |v| {
        let (event, person, order) = v.standby_entry();
        let result = v.random.pick(&[StandbyResult::Held, StandbyResult::Refused, StandbyResult::Over, StandbyResult::Bought]);
        PeopleCommand::RecordStandby { event, person, order, result, mail: v.content() }
    },
    Erase => |v| PeopleCommand::Erase { person: v.person() },
    EraseExpired => |v| {
        let periods = [None, Some(0), Some(1), Some(60_000), Some(u64::MAX)];
        let periods = AccountPeriods { inactive_ms: v.random.pick(&periods), unclaimed_ms: v.random.pick(&periods) };
        PeopleCommand::EraseExpired { persons: v.persons(), periods }
    },
    EraseAgain => |v| PeopleCommand::EraseAgain { erased: v.list(|v| (v.person(), v.time())) },
    SendMail => |v| PeopleCommand::SendMail { person: v.person(), mail: v.content(), until: v.time() },
    FinishMails => |v| {
        let people = v.people;
        let numbers = people.mails().map(|(number, _)| number).chain([u64::MAX]);
        PeopleCommand::FinishMails { numbers: numbers.filter(|_| v.flag()).collect() }
    },
    WriteLetter => |v| PeopleCommand::WriteLetter(LetterPart {
        letter: LetterId(v.id(3)),
        events: v.list(|v| v.event()),
        content: v.content(),
        persons: v.persons(),
        is_last: v.flag(),
        until: v.time(),
    }),
    FinishLetters => |v| PeopleCommand::FinishLetters {
        results: v.list(|v| LetterResult { letter: LetterId(v.id(3)), person: v.person(), is_sent: v.flag() }),
    },
    AddWalletPass => |v| PeopleCommand::AddWalletPass {
        device: v.device(),
        ticket: v.ticket(),
        pass: WalletPass { person: v.person(), push_token: v.content(), shown: v.random.below(3), until: v.time() },
    },
    RemoveWalletPass => |v| PeopleCommand::RemoveWalletPass { device: v.device(), ticket: v.ticket() },
    SaveBankRecords => |v| PeopleCommand::SaveBankRecords {
        records: v.list(|v| {
            let (house, id) = (HouseId(v.id(2)), v.id(4));
            let next = v.people.bank_record(house, id).map_or(1, |it| it.revision + 1);
            BankRecord {
                house,
                id,
                revision: v.random.pick(&[next, next, next, next, 0, u64::MAX]),
                content: v.content(),
                party: v.content(),
                person: v.flag().then(|| v.person()),
                order: v.flag().then(|| v.order()),
                until: v.flag().then(|| v.time()),
            }
        }),
    },
    ReviewOrder => |v| PeopleCommand::ReviewOrder {
        person: v.person(),
        order: v.order(),
        delivery: v.flag().then(|| v.time()),
        until: v.time(),
    },
    RecordPassNotices => |v| PeopleCommand::RecordPassNotices {
        notices: v.list(|v| PassNotice { device: v.device(), ticket: v.ticket(), shown: v.random.below(3), is_gone: v.flag() }),
    },
}
