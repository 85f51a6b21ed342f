use bytes::Bytes;
use prost::Message;
use proto::v1::people_outcome::Kind;
use proto::wire::Wire;
use proto::{DecodeError, messages, numbered, oneof, v1};

use super::session_role;
use crate::{
    AccountPeriods, Invitation, LetterPart, LetterResult, NewSession, PassNotice, PendingConsent, PeopleAcceptance,
    PeopleCommand, PeopleOutcome, PeopleRejection, StandbyEnd,
};

oneof! { PeopleCommand = people_command::Kind in PeopleCommand {
    RequestCode { sign_in, person, profile, mail, network, digits, priority },
    EnterCode { sign_in, is_right: right, session },
    StartSession { person, profile, session },
    EndSession(session),
    EndSessions(person),
    SetProfile { person, profile },
    SetRoles { person, roles, profile },
    AddPerson { person, profile },
    AddPasskey { person, passkey, session },
    UsePasskey { person, id: passkey, challenge, session },
    SetCustomer { person, order, profile },
    EraseCustomer { person, order },
    RemovePasskey { person, id: passkey },
    SetAnswers { person, order, answers, until: until_ms, expected },
    AddNote { person, order, note, until: until_ms },
    RemoveNote { person, order, note },
    SetMailTo { person, order, address, until: until_ms },
    ReviewOrder { person, order, delivery: delivery_ms, until: until_ms },
    AddProForma { person, order, invoice, until: until_ms },
    CopyOrderFile { person, from, to, until: until_ms, removes_source },
    PrintTickets { person, order, tickets, until: until_ms },
    ForgetOrders { person, orders },
    ForHouse { house, command as inner_command },
    Remind(0),
    FinishReminders { reminders },
    Invite(0),
    ChangeMember { house, person, revision, role, events },
    RemoveMember { house, person, revision },
    SetInvoiceAddress { person, order, address, expected },
    JoinStandby { event, person, wish },
    LeaveStandby { event, persons },
    EndStandby { event, ended, until: until_ms },
    SetStandby { event, rules, expected },
    OfferStandby { event, person, order, until: until_ms },
    RecordStandby { event, person, order, result, mail },
    Erase(person),
    EraseExpired { persons, periods },
    EraseAgain { erased: persons },
    SendMail { person, mail, until: until_ms },
    FinishMails { numbers },
    SetMailTime(ms),
    ResetClock {},
    PauseExpiry {},
    WriteLetter(0),
    FinishLetters { results },
    AddWalletPass { device, ticket, pass },
    RemoveWalletPass { device, ticket },
    RecordPassNotices { notices },
    SaveBankRecords { records },
    GiveConsent { house, person, wording, revoked_at: revoked_at_ms },
    RevokeConsent { house, person },
    RevokeAgain { revocations },
    SetPendingConsent(0),
}}

/// The command inside `ForHouse`. A further `ForHouse` is refused, so that decoding has a bounded depth.
mod inner_command {
    use prost::Message;
    use proto::v1::people_command::Kind;
    use proto::wire::Wire;
    use proto::{DecodeError, v1};

    use crate::PeopleCommand;

    pub fn encode(command: &PeopleCommand) -> Vec<u8> {
        super::encode_command(command)
    }

    pub fn decode(wire: Vec<u8>, field: &'static str) -> Result<Box<PeopleCommand>, DecodeError> {
        let command = v1::PeopleCommand::decode(&*wire)?;
        match command.kind {
            Some(Kind::ForHouse(_)) => Err(DecodeError::Range(field)),
            _ => Wire::decode(command, field),
        }
    }
}

messages! {
    AccountPeriods = AccountPeriods { inactive_ms, unclaimed_ms }
    NewSession = NewSession { id, role as session_role, is_granted: granted }
    LetterPart = LetterPart { letter, events, content, persons, is_last: last, until: until_ms }
    LetterResult = LetterResult { letter, person, is_sent: sent }
    PendingConsent = PendingConsent { person, order, house, wording, revoked_at: revoked_at_ms }
    StandbyEnd = StandbyEnd { person, mail }
    PassNotice = PassNotice { device, ticket, shown, is_gone: gone }
    Invitation = Invite {
        house, founder, founder_contact, person, revision, role, contact, mail, events,
    }
}

oneof! { PeopleAcceptance = people_outcome::Kind {
    CodeRequested(until),
    SessionStarted { person, profile, until: until_ms },
    SessionsEnded {},
    PersonSaved {},
    PersonErased {},
    ExpiredErased { inactive, unclaimed },
    MailQueued {},
    MailsFinished {},
    ClockReset {},
    AnswersSaved {},
    LetterWritten {},
    LettersFinished {},
    MembersSaved {},
    InvoiceAddressSaved {},
    StandbySaved {},
    OrderFileSaved {},
    RemindersSaved {},
    WalletPassesSaved {},
    BankRecordsSaved {},
    ConsentSaved {},
    OrderReviewed {};
    decode { Kind::Rejection(_) => return Err(DecodeError::Missing("receipt")), }
}}

numbered! { PeopleRejection = PeopleRejection {
    TooManyCodes { retry_at: detail } = 1,
    CodeWrong { tries_left: detail } = 2,
    SignInOver = 3,
    RoleNotGranted = 4,
    PersonUnknown = 5,
    TooLarge = 6,
    Full = 7,
    VersionTooLow { required: detail } = 8,
    PasskeyRequired = 9,
    PasskeysMax = 10,
    PasskeyRemoved = 11,
    ChallengeUsed = 12,
    MemberKnown = 20,
    MemberUnknown = 21,
    MemberChanged = 22,
    LastMember = 23,
    MembersMax = 24,
    TooManyInvitations { retry_at: detail } = 25,
    StandbyClosed = 41,
    StandbyOffered = 42,
    StandbyChanged = 43,
    StandbyMax = 44,
    NotesMax = 30,
    InvoiceAddressChanged = 50,
    BankRecordChanged = 51,
    AnswersChanged = 52,
    ConsentRevoked = 60,
}}

pub fn encode_command(command: &PeopleCommand) -> Vec<u8> {
    let command: v1::PeopleCommand = command.encode();
    command.encode_to_vec()
}

pub fn decode_command(bytes: &[u8]) -> Result<PeopleCommand, DecodeError> {
    Wire::decode(v1::PeopleCommand::decode(bytes)?, "people")
}

pub fn encode_outcome(outcome: &PeopleOutcome) -> Bytes {
    let kind = match outcome {
        Ok(acceptance) => acceptance.encode(),
        Err(rejection) => Some(Kind::Rejection(rejection.encode())),
    };
    v1::PeopleOutcome { kind }.encode_to_vec().into()
}

pub fn decode_outcome(bytes: &[u8]) -> Result<PeopleOutcome, DecodeError> {
    match v1::PeopleOutcome::decode(bytes)?.kind {
        Some(Kind::Rejection(rejection)) => Wire::decode(rejection, "outcome").map(Err),
        acceptance => Wire::decode(acceptance, "outcome").map(Ok),
    }
}
