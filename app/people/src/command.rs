//! The commands of the people's store, their acceptances and their rejections. A repeated command gets the same
//! acceptance.

use bytes::Bytes;
use ledger::{BuyerId, EventId, OrderId, TicketId, Timestamp};

use crate::{
    AccountPeriods, BankRecord, CodePriority, HouseId, HouseRole, Invitation, InvoiceAddress, LetterPart, LetterResult,
    Note, PassNotice, Passkey, PendingConsent, PrintedTicket, Reminder, Revocation, Roles, SessionId, SignInId,
    StaffRole, StandbyEnd, StandbyResult, StandbyRules, StandbyWish, WalletDeviceId, WalletPass,
};

/// The cluster version that introduced the people's store.
pub const PEOPLE_VERSION: u16 = 3;
/// The cluster version that introduced passkeys.
const PASSKEYS_VERSION: u16 = 4;
/// The cluster version that introduced answers of ticket holders.
const ANSWERS_VERSION: u16 = 4;
/// The cluster version from which on the box office adds people, notes and reminders.
const OFFICE_VERSION: u16 = 4;
/// The cluster version that introduced letters to ticket holders.
pub const LETTERS_VERSION: u16 = 4;
/// The cluster version that introduced members of houses.
const HOUSES_VERSION: u16 = 4;
/// The cluster version from which on tickets are passed on.
const AFTER_SALE_VERSION: u16 = 4;
/// The cluster version that introduced addresses of invoices.
const INVOICE_ADDRESSES_VERSION: u16 = 4;
/// The cluster version that introduced standby lists.
pub const STANDBY_VERSION: u16 = 4;
/// The cluster version that introduced decisions about orders that look like a reseller's.
const REVIEWS_VERSION: u16 = 4;
/// The cluster version that introduced phones with tickets in Apple Wallet.
pub const WALLET_PASSES_VERSION: u16 = 4;
/// The cluster version from which on a session records whether its holder has proven to have a passkey.
pub const PASSKEY_SESSIONS_VERSION: u16 = 5;
/// The cluster version from which on the name and address that a box office enters belong to the order.
pub const CUSTOMERS_VERSION: u16 = 5;
/// The cluster version from which on the customer of a single order can be erased.
pub const CUSTOMERS_ERASED_VERSION: u16 = 6;
/// The cluster version from which on every erasure is listed, other people cannot undo it, and it locks the memberships
/// that a passkey has protected.
pub(crate) const ERASURE_FINAL_VERSION: u16 = 5;
/// The cluster version from which on invitations are counted, and a person's houses are ordered by them.
pub(crate) const INVITATIONS_COUNTED_VERSION: u16 = 5;

/// The cluster version from which on a member can be limited to certain events.
const MEMBER_EVENTS_VERSION: u16 = 5;
/// The cluster version from which on a letter counts recipients who were erased between two of its parts.
pub(crate) const MISSED_COUNTED_VERSION: u16 = 5;
/// The cluster version from which on the last activity of people is recorded, and accounts can expire.
pub const RETENTION_VERSION: u16 = 5;
/// The cluster version from which on a changed profile has more room for the names and languages that issued documents
/// state.
pub const PROFILE_HISTORY_VERSION: u16 = 6;
/// The cluster version from which on records count towards the shares of houses, and those of ended reservations are
/// deleted.
pub const SHARES_VERSION: u16 = 6;
/// The cluster version from which on codes have priorities and a higher cap, and their mails are written when they are
/// sent.
pub const CODE_QUEUE_VERSION: u16 = 6;
/// The cluster version that introduced the import of bank statements.
pub const BANK_RECORDS_VERSION: u16 = 6;
/// The cluster version that introduced [`HouseRole::Cashier`].
pub const CASHIERS_VERSION: u16 = 6;
/// The cluster version from which on an erasure deletes the parties of a whole group of bank records.
pub(crate) const BANK_GROUPS_VERSION: u16 = 7;
/// The cluster version that introduced consent to the news of a house.
pub const CONSENTS_VERSION: u16 = 7;
/// The cluster version that introduced [`PeopleCommand::PauseExpiry`].
const EXPIRY_PAUSE_VERSION: u16 = 8;
/// The cluster version from which on a consent to news can wait for the payment of an order.
pub const PENDING_CONSENTS_VERSION: u16 = 8;
/// The cluster version that introduced the compare-and-set of a standby list's rules.
pub const STANDBY_COMPARED_VERSION: u16 = 8;
/// The cluster version from which on only a person who gains the role organizer is unlocked, not one who keeps it.
pub(crate) const UNLOCK_ON_GAIN_VERSION: u16 = 8;
/// The cluster version that introduced the compare-and-set of answers.
pub const ANSWERS_COMPARED_VERSION: u16 = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeopleCommand {
    /// Records that a code was requested, and puts the mail with the code into the outbox.
    RequestCode {
        sign_in: SignInId,
        person: BuyerId,
        /// The profile of a new person, encrypted. It is stored when the code has been entered.
        profile: Bytes,
        /// Encrypted, see [`crate::Mail`].
        mail: Bytes,
        /// See [`crate::SignIn`].
        network: u64,
        /// See [`crate::SignIn`].
        digits: u8,
        /// `None` below cluster version 6: `mail` is the whole mail.
        priority: Option<CodePriority>,
    },
    /// A person has entered a code. The API server that received it has compared it, because only servers have the key
    /// from which codes are derived; the log counts the tries.
    EnterCode {
        sign_in: SignInId,
        is_right: bool,
        session: NewSession,
    },
    /// Starts a session of a person whom an identity provider has authenticated.
    StartSession {
        person: BuyerId,
        /// Stored if the person has none yet.
        profile: Bytes,
        session: NewSession,
    },
    EndSession {
        session: SessionId,
    },
    /// Ends all sessions of a person.
    EndSessions {
        person: BuyerId,
    },
    /// Replaces a person's encrypted profile.
    SetProfile {
        person: BuyerId,
        profile: Bytes,
    },
    /// Stores a person whose address another person has entered, unless they are known or were erased.
    AddPerson {
        person: BuyerId,
        profile: Bytes,
    },
    /// Sets a person's staff roles, and ends the sessions that need one that was taken away. `profile` is stored if the
    /// person has none yet.
    SetRoles {
        person: BuyerId,
        roles: Roles,
        profile: Bytes,
    },
    AddPasskey {
        person: BuyerId,
        /// The time of its creation is that of the log entry.
        passkey: Passkey,
        /// The staff session that has created the passkey, and so has proven to have one.
        session: Option<SessionId>,
    },
    /// Starts a session of a person whose passkey has signed a challenge. The API server has verified the signature.
    UsePasskey {
        person: BuyerId,
        /// See [`Passkey::id`].
        id: Bytes,
        /// See [`crate::Session::challenge`].
        challenge: u64,
        session: NewSession,
    },
    /// Replaces the name and address that a box office has entered for a buyer or ticket holder of an order.
    SetCustomer {
        person: BuyerId,
        order: OrderId,
        /// Encrypted like a person's profile.
        profile: Bytes,
    },
    RemovePasskey {
        person: BuyerId,
        /// See [`Passkey::id`].
        id: Bytes,
    },
    /// Replaces what the holders of an order's tickets have answered.
    SetAnswers {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        /// Encrypted; empty: deletes the answers.
        answers: Bytes,
        /// When the store deletes them.
        until: Timestamp,
        /// What has to be stored at present; empty for no answers. `None`: no comparison.
        expected: Option<Bytes>,
    },
    /// Adds a note of a clerk to an order.
    AddNote {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        /// Its time is that of the log entry.
        note: Note,
        /// When the store deletes what the box office keeps about the order.
        until: Timestamp,
    },
    /// Deletes a note, if there still is one with this id.
    RemoveNote {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        note: u128,
    },
    /// Sends the mails about an order to another address than the buyer's own.
    SetMailTo {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        /// Encrypted; empty: to the buyer's own again.
        address: Bytes,
        /// As in `AddNote`.
        until: Timestamp,
    },
    /// Erases what the box office has entered for an order. Its customer is known only by the address of `SetMailTo`,
    /// so an erasure of that person does not find it.
    EraseCustomer {
        /// The buyer: a mistyped address, or none.
        person: BuyerId,
        order: OrderId,
    },
    /// The box office has printed tickets whose codes change on phones. From then on only the paper admits.
    PrintTickets {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        /// They replace what is known of the same tickets.
        tickets: Vec<PrintedTicket>,
        /// As in `AddNote`.
        until: Timestamp,
    },
    /// Stores a pro forma invoice, unless the order has one with its id.
    AddProForma {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        invoice: Note,
        /// As in `AddNote`.
        until: Timestamp,
    },
    /// Gives an order those notes, pro forma invoices and the address for mails of another order that it lacks.
    CopyOrderFile {
        /// The buyer of both.
        person: BuyerId,
        from: OrderId,
        to: OrderId,
        /// As in `AddNote`.
        until: Timestamp,
        removes_source: bool,
    },
    /// Deletes the customer, answers, billing address and reminders of orders that can never be paid.
    ForgetOrders {
        /// The buyer of all.
        person: BuyerId,
        orders: Vec<OrderId>,
    },
    /// Another command, whose records count towards the shares of a house. Above a share it is rejected as if the table
    /// were full.
    ForHouse {
        house: HouseId,
        /// Never `ForHouse` itself.
        command: Box<PeopleCommand>,
    },
    /// Reminds somebody of the seats that are kept for them.
    Remind(Reminder),
    /// These reminders were sent, or are not needed.
    FinishReminders {
        reminders: Vec<Reminder>,
    },
    /// Adds a member to a house.
    Invite(Box<Invitation>),
    /// Replaces the role and the events of a member, unless the member has changed since `revision`.
    ChangeMember {
        house: HouseId,
        person: BuyerId,
        revision: u64,
        role: HouseRole,
        /// See [`crate::Member::events`].
        events: Vec<EventId>,
    },
    /// Removes a member, if nobody else has changed them since `revision`.
    RemoveMember {
        house: HouseId,
        person: BuyerId,
        revision: u64,
    },
    /// Replaces the address of an order's invoice. With an empty content it is deleted.
    SetInvoiceAddress {
        /// The buyer.
        person: BuyerId,
        order: OrderId,
        address: InvoiceAddress,
        /// What has to be stored at present, with the default value for no address. `None` below cluster version 5: no
        /// comparison.
        expected: Option<InvoiceAddress>,
    },
    /// Puts somebody on the standby list of a sold-out event. Whoever is on it keeps their place, and can change their
    /// wish.
    JoinStandby {
        event: EventId,
        person: BuyerId,
        wish: StandbyWish,
    },
    LeaveStandby {
        event: EventId,
        persons: Vec<BuyerId>,
    },
    /// Nobody on the list gets an offer any more.
    EndStandby {
        event: EventId,
        ended: Vec<StandbyEnd>,
        /// See [`crate::Mail::until`].
        until: Timestamp,
    },
    SetStandby {
        event: EventId,
        /// `None`: forgets the list if nobody is on it.
        rules: Option<StandbyRules>,
        /// The rules that are replaced. `None`: any.
        expected: Option<StandbyRules>,
    },
    /// Names the order that will hold seats for somebody on the list.
    OfferStandby {
        event: EventId,
        person: BuyerId,
        order: OrderId,
        until: Timestamp,
    },
    /// Records what became of that order.
    RecordStandby {
        event: EventId,
        person: BuyerId,
        order: OrderId,
        result: StandbyResult,
        /// To the person, encrypted; empty: none.
        mail: Bytes,
    },
    /// Deletes everything about a person except addresses on invoices, and lists the person as erased.
    Erase {
        person: BuyerId,
    },
    /// Like `Erase`, for those of `persons` whose retention period has ended at this entry: see
    /// [`crate::People::expired_account`].
    EraseExpired {
        persons: Vec<BuyerId>,
        periods: AccountPeriods,
    },
    /// After a restore from a backup: erases the people who were erased since it was taken.
    EraseAgain {
        erased: Vec<(BuyerId, Timestamp)>,
    },
    /// Puts a mail to a person into the outbox.
    SendMail {
        person: BuyerId,
        /// Encrypted, see [`crate::Mail`].
        mail: Bytes,
        /// See [`crate::Mail::until`].
        until: Timestamp,
    },
    /// These mails were sent, or can never be delivered.
    FinishMails {
        numbers: Vec<u64>,
    },
    /// Records the measurement for [`crate::People::mail_time_ms`].
    SetMailTime {
        ms: u32,
    },
    /// Writes to many people.
    WriteLetter(LetterPart),
    /// These mails of letters were sent, or can never be delivered.
    FinishLetters {
        results: Vec<LetterResult>,
    },
    /// A phone has a ticket in Apple Wallet and wants to know of its changes.
    AddWalletPass {
        device: WalletDeviceId,
        ticket: TicketId,
        pass: WalletPass,
    },
    /// A phone has no longer a ticket.
    RemoveWalletPass {
        device: WalletDeviceId,
        ticket: TicketId,
    },
    /// Records what the organizer has decided about an order that looks like a reseller's.
    ReviewOrder {
        /// The buyer, who gets a mail with the tickets at `delivery`.
        person: BuyerId,
        order: OrderId,
        /// See [`crate::OrderReview`].
        delivery: Option<Timestamp>,
        /// See [`crate::OrderReview`].
        until: Timestamp,
    },
    /// Saves all records or none. Each must have the revision that follows the stored one.
    SaveBankRecords {
        records: Vec<BankRecord>,
    },
    /// Sets the store's clock back to the stamp of this entry. An operator's repair after a jump.
    ResetClock,
    /// Keeps lasting records beyond their periods for a day, because the clock may have jumped.
    PauseExpiry,
    /// These phones were told that their tickets have changed, or exist no more.
    RecordPassNotices {
        notices: Vec<PassNotice>,
    },
    /// Records a person's consent to the news of a house, with the time of the log entry.
    GiveConsent {
        house: HouseId,
        person: BuyerId,
        /// The text that the person has read. Not empty.
        wording: String,
        /// The revocation that was stored when the person was asked. After a later one, the command is rejected.
        revoked_at: Option<Timestamp>,
    },
    /// Revokes a person's consent to the news of a house, if there is one.
    RevokeConsent {
        house: HouseId,
        person: BuyerId,
    },
    /// After a restore from a backup: revokes the consents that were revoked since it was taken.
    RevokeAgain {
        revocations: Vec<Revocation>,
    },
    /// Replaces the consent that waits for the payment of an order. An empty wording removes it.
    SetPendingConsent(PendingConsent),
}

impl PeopleCommand {
    /// The cluster version from which on every node can decode the command.
    pub fn min_version(&self) -> u16 {
        match self {
            Self::UsePasskey { .. } => PASSKEY_SESSIONS_VERSION,
            Self::AddPasskey { session, .. } => {
                newest_version(PASSKEYS_VERSION, [(session.is_some(), PASSKEY_SESSIONS_VERSION)])
            }
            Self::RequestCode { priority, .. } => {
                newest_version(PEOPLE_VERSION, [(priority.is_some(), CODE_QUEUE_VERSION)])
            }
            Self::SetMailTime { .. } => CODE_QUEUE_VERSION,
            Self::GiveConsent { .. } | Self::RevokeConsent { .. } | Self::RevokeAgain { .. } => CONSENTS_VERSION,
            Self::SetCustomer { .. } => CUSTOMERS_VERSION,
            Self::ForgetOrders { .. } => SHARES_VERSION,
            Self::SaveBankRecords { .. } => BANK_RECORDS_VERSION,
            Self::ForHouse { command, .. } => command.min_version().max(SHARES_VERSION),
            Self::EraseCustomer { .. } => CUSTOMERS_ERASED_VERSION,
            Self::EraseExpired { .. } => RETENTION_VERSION,
            Self::RemovePasskey { .. } => PASSKEYS_VERSION,
            Self::SetAnswers { expected, .. } => {
                newest_version(ANSWERS_VERSION, [(expected.is_some(), ANSWERS_COMPARED_VERSION)])
            }
            Self::AddPerson { .. }
            | Self::AddNote { .. }
            | Self::RemoveNote { .. }
            | Self::SetMailTo { .. }
            | Self::PrintTickets { .. }
            | Self::Remind(_)
            | Self::FinishReminders { .. } => OFFICE_VERSION,
            Self::WriteLetter(_) | Self::FinishLetters { .. } => LETTERS_VERSION,
            Self::AddProForma { .. } | Self::CopyOrderFile { .. } => ledger::version::RESERVATIONS,
            Self::ReviewOrder { .. } => REVIEWS_VERSION,
            Self::SetPendingConsent(_) => PENDING_CONSENTS_VERSION,
            Self::PauseExpiry => EXPIRY_PAUSE_VERSION,
            Self::ResetClock => ledger::version::CLOCK_RESET,
            Self::Invite(invitation) => member_version(invitation.role, &invitation.events),
            Self::ChangeMember { role, events, .. } => member_version(*role, events),
            Self::RemoveMember { .. } => HOUSES_VERSION,
            Self::SetInvoiceAddress { expected, .. } => newest_version(
                INVOICE_ADDRESSES_VERSION,
                [(expected.is_some(), ledger::version::JOURNAL)],
            ),
            Self::SendMail { .. } => AFTER_SALE_VERSION,
            Self::SetStandby { expected, .. } => {
                newest_version(STANDBY_VERSION, [(expected.is_some(), STANDBY_COMPARED_VERSION)])
            }
            Self::JoinStandby { .. }
            | Self::LeaveStandby { .. }
            | Self::EndStandby { .. }
            | Self::OfferStandby { .. }
            | Self::RecordStandby { .. } => STANDBY_VERSION,
            Self::AddWalletPass { .. } | Self::RemoveWalletPass { .. } | Self::RecordPassNotices { .. } => {
                WALLET_PASSES_VERSION
            }
            _ => PEOPLE_VERSION,
        }
    }
}

/// The version that a command needs to give a member this role for these events.
fn member_version(role: HouseRole, events: &[EventId]) -> u16 {
    let fields = [
        (!events.is_empty(), MEMBER_EVENTS_VERSION),
        (role == HouseRole::Cashier, CASHIERS_VERSION),
    ];
    newest_version(HOUSES_VERSION, fields)
}

/// The newest cluster version among `base` and the fields that are set. Each pair states whether a field is set, and
/// the version that introduced the field.
pub fn newest_version(base: u16, fields: impl IntoIterator<Item = (bool, u16)>) -> u16 {
    let versions = fields
        .into_iter()
        .filter_map(|(is_set, version)| is_set.then_some(version));
    versions.fold(base, u16::max)
}

/// A session to be started. A repeated command has the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NewSession {
    pub id: SessionId,
    /// `None` for a buyer.
    pub role: Option<StaffRole>,
    /// The identity provider has granted the role. Otherwise the person needs it in this store.
    pub is_granted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeopleAcceptance {
    /// The code is valid until then.
    CodeRequested {
        until: Timestamp,
    },
    SessionStarted {
        person: BuyerId,
        /// The person's stored profile, encrypted.
        profile: Bytes,
        /// The session can be renewed until then.
        until: Timestamp,
    },
    SessionsEnded,
    PersonSaved,
    PersonErased,
    /// Numbers of the accounts that this entry has erased. A repetition does not count them again.
    ExpiredErased {
        inactive: u32,
        unclaimed: u32,
    },
    MailQueued,
    MailsFinished,
    /// Also the outcome of [`PeopleCommand::PauseExpiry`].
    ClockReset,
    AnswersSaved,
    LetterWritten,
    LettersFinished,
    MembersSaved,
    InvoiceAddressSaved,
    StandbySaved,
    OrderFileSaved,
    RemindersSaved,
    WalletPassesSaved,
    OrderReviewed,
    BankRecordsSaved,
    ConsentSaved,
}

/// Why a command changed nothing, except that [`PeopleRejection::CodeWrong`] counts a try.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeopleRejection {
    #[error("too many codes were requested for this address")]
    TooManyCodes { retry_at: Timestamp },
    #[error("the code is wrong")]
    CodeWrong { tries_left: u8 },
    /// The code has expired, was used, or was entered wrongly too often.
    #[error("the code is not valid any more; request a new one")]
    SignInOver,
    #[error("this person does not have the requested role")]
    RoleNotGranted,
    #[error("this person signs in to a staff role with a passkey")]
    PasskeyRequired,
    #[error("a person can have 16 passkeys")]
    PasskeysMax,
    #[error("this passkey was removed; create a new one")]
    PasskeyRemoved,
    #[error("this challenge was used for another sign-in; begin again")]
    ChallengeUsed,
    #[error("no such person")]
    PersonUnknown,
    #[error("a profile, an address, a mail or an answer is too large")]
    TooLarge,
    #[error("the store of people or the outbox of mails is full, or the house has used its share")]
    Full,
    #[error("this person is a member already, with another role")]
    MemberKnown,
    #[error("no such member; somebody may have removed them")]
    MemberUnknown,
    /// The caller should read the member and try again.
    #[error("this member was changed at the same time")]
    MemberChanged,
    #[error("somebody else needs the role for everything first")]
    LastMember,
    #[error("a house can have {} members", crate::limits::MEMBERS_PER_HOUSE_MAX)]
    MembersMax,
    #[error("this address was invited too often; try again tomorrow")]
    TooManyInvitations { retry_at: Timestamp },
    #[error("the organizer has closed the list")]
    StandbyClosed,
    #[error("seats are reserved for this person; pay for them or give them back first")]
    StandbyOffered,
    /// The person has left, or has another offer.
    #[error("the list was changed at the same time")]
    StandbyChanged,
    #[error("the list is full")]
    StandbyMax,
    #[error("an order can have {} notes", crate::limits::NOTES_PER_ORDER_MAX)]
    NotesMax,
    /// The caller should read the address and try again.
    #[error("the address of this invoice was changed at the same time")]
    InvoiceAddressChanged,
    /// The caller should read the records and try again.
    #[error("another request has changed these bank entries at the same time; try again")]
    BankRecordChanged,
    /// The caller should read the answers and try again.
    #[error("the answers were changed at the same time")]
    AnswersChanged,
    #[error("the person has revoked this consent since they were asked; ask again")]
    ConsentRevoked,
    #[error(
        "this needs cluster version {required}: upgrade every node, then raise the version (usher cluster upgrade --finish)"
    )]
    VersionTooLow { required: u16 },
}

pub type PeopleOutcome = Result<PeopleAcceptance, PeopleRejection>;
