//! Every limit of the people's store. Reaching one leads to a named rejection, or ends the oldest entry.

/// How long a code is valid.
pub const CODE_MS: u64 = 10 * 60_000;
/// Digits of a buyer's code.
pub const CODE_DIGITS: u8 = 6;
/// Digits of the code of somebody with a staff role.
pub const STAFF_CODE_DIGITS: u8 = 10;
/// Digits of every new code while more than [`WRONG_CODES_USUAL`] were wrong.
pub const CODE_DIGITS_UNDER_ATTACK: u8 = 9;
/// Wrong codes within [`CODES_WINDOW_MS`], of all people, that mistakes explain: of 100,000 people who sign in, one in
/// a hundred mistypes a code.
pub const WRONG_CODES_USUAL: usize = 1_000;
/// Wrong codes that can be entered for one sign-in. Five tries guess a code of six digits with a probability of 1 in
/// 200,000.
pub const CODE_TRIES: u8 = 5;
/// A code is not sent any more when it is valid for less than this: it has to arrive, and to be typed.
pub const CODE_DELIVERY_MS: u64 = 60_000;
/// Codes that one address can request from one network within [`CODES_WINDOW_MS`].
pub const CODES_PER_PERSON_MAX: usize = 6;
/// The same for all networks together. Above it, a network that has not asked before still gets one code, so that
/// nobody can keep the owner of an address out.
pub const CODES_PER_PERSON_OF_ALL: usize = 30;
pub const CODES_WINDOW_MS: u64 = 30 * 60_000;
/// Sign-ins within the window, of all people.
pub const SIGN_INS_MAX: usize = 6_000_000;
/// The same below cluster version 6.
const EARLIER_SIGN_INS_MAX: usize = 2_000_000;
/// How long a session can be renewed.
pub const SESSION_MS: u64 = 30 * 24 * 3_600_000;
/// How long the store knows a session that has ended. A repetition of the command that started it can arrive late, and
/// must not start it again.
pub const ENDED_SESSION_MS: u64 = CODES_WINDOW_MS;
/// Sessions of one person. A new one ends the oldest.
pub const SESSIONS_PER_PERSON_MAX: usize = 16;
pub const SESSIONS_MAX: usize = 5_000_000;
pub const PERSONS_MAX: usize = 10_000_000;
pub const PASSKEYS_PER_PERSON_MAX: usize = 16;
/// Removed passkeys that the store knows of one person. A repetition of the command that added one can arrive late, and
/// must not add it again.
pub const REMOVED_PASSKEYS_MAX: usize = 4 * PASSKEYS_PER_PERSON_MAX;
/// Id, public key or encrypted name of a passkey. An id has at most 1,023 bytes (WebAuthn Level 3, 4).
pub const PASSKEY_PART_BYTES_MAX: usize = 1_023;
/// An encrypted profile.
pub const PROFILE_BYTES_MAX: usize = 4_096;
/// The same after changes, from cluster version 6 on: about 500 earlier names and languages.
pub const CHANGED_PROFILE_BYTES_MAX: usize = 32 << 10;
/// The encrypted answers of one order: 64 tickets with ten answers of a line each.
pub const ANSWERS_BYTES_MAX: usize = 512 << 10;
/// Orders with answers.
pub const ANSWERED_ORDERS_MAX: usize = 10_000_000;
/// Orders for which a box office has entered an email address. An erased entry keeps its key, so this is sized for ten
/// years: 2,700 a day.
pub const CUSTOMERS_MAX: usize = 10_000_000;
/// Houses that one organizer can found. A founder who leaves a house gets the next one.
pub const HOUSES_PER_FOUNDER_MAX: usize = 16;
/// Invitations of one address by one house. The count restarts [`REMOVED_MEMBER_MS`] after the member's removal.
pub const INVITATIONS_PER_MEMBER_MAX: usize = 10;
/// Events to which one member can be limited.
pub const EVENTS_PER_MEMBER_MAX: usize = 100;
/// Members of one house.
pub const MEMBERS_PER_HOUSE_MAX: usize = 200;
/// Members of one house with those who were removed within [`REMOVED_MEMBER_MS`].
pub const REMOVED_PER_HOUSE_MAX: usize = 1_000;
/// How long the store knows a removed member. A repetition of the invitation can arrive late, and must not invite them
/// again.
pub const REMOVED_MEMBER_MS: u64 = 24 * 3_600_000;
/// Members of all houses.
pub const HOUSE_MEMBERS_MAX: usize = 1_000_000;
/// How long the mail with an invitation is due. The invitation itself holds until the member is removed.
pub const INVITATION_MS: u64 = 7 * 24 * 3_600_000;
/// An encrypted address for an invoice.
pub const INVOICE_ADDRESS_BYTES_MAX: usize = 8 << 10;
/// Orders whose invoice has an address.
pub const INVOICE_ADDRESSES_MAX: usize = 10_000_000;
/// People on the standby list of one event.
pub const STANDBY_PER_EVENT_MAX: usize = 20_000;
/// People on all standby lists.
pub const STANDBY_MAX: usize = 1_000_000;
/// Orders about which the box office keeps something.
pub const ORDER_FILES_MAX: usize = 1_000_000;
/// Notes of clerks about one order.
pub const NOTES_PER_ORDER_MAX: usize = 100;
/// Tickets of one order that the box office has printed, those that have other seats now included.
pub const PRINTED_MAX: usize = 256;
/// An encrypted note of 2,000 letters.
pub const NOTE_BYTES_MAX: usize = 8 << 10;
/// An encrypted pro forma invoice.
pub const PRO_FORMA_BYTES_MAX: usize = 32 << 10;
pub const PRO_FORMAS_PER_ORDER_MAX: usize = 20;
/// Orders about which an organizer has decided after a review.
pub const ORDER_REVIEWS_MAX: usize = 1_000_000;
/// Entries of bank statements, payers of orders and outgoing transfers. A paid order takes two, for two years.
pub const BANK_RECORDS_MAX: usize = 2_000_000;
/// The encrypted parts of one of them.
pub const BANK_RECORD_BYTES_MAX: usize = 3_000;
/// A command has to be smaller than 1 MiB, which so many outgoing transfers are.
pub const BANK_RECORDS_PER_COMMAND_MAX: usize = 1_000;
/// Reminders of seats that are kept, and mails with tickets that are delivered later.
pub const REMINDERS_MAX: usize = 1_000_000;
/// How long the store knows a reminder after it was due. By then, nobody keeps the seats any more.
pub const REMINDER_KNOWN_MS: u64 = 3 * 24 * 3_600_000;
/// An encrypted push token of a phone. Apple's have 32 bytes, and may get longer.
pub const PUSH_TOKEN_BYTES_MAX: usize = 512;
/// Tickets in wallets of phones, of one buyer: 60 tickets on 16 phones.
pub const WALLET_PASSES_PER_PERSON_MAX: usize = 1_000;
/// The same for all buyers.
pub const WALLET_PASSES_MAX: usize = 5_000_000;
/// Consents to the news of houses, with the revoked ones that are still listed.
pub const CONSENTS_MAX: usize = 5_000_000;
/// The text to which a person has agreed, which contains the name of a house.
pub const CONSENT_WORDING_BYTES_MAX: usize = 2_000;
/// An encrypted mail.
pub const MAIL_BYTES_MAX: usize = 512 << 10;
/// Mails that wait to be sent.
pub const MAILS_MAX: usize = 1_000_000;
/// The encrypted text of a letter to many people.
pub const LETTER_BYTES_MAX: usize = 128 << 10;
/// Events to whose ticket holders one letter can go.
pub const EVENTS_PER_LETTER_MAX: usize = 64;
/// Recipients in one command, which has to be smaller than 1 MiB.
pub const PERSONS_PER_COMMAND_MAX: usize = 32_000;
/// Letters that the store has, sent ones included.
pub const LETTERS_MAX: usize = 20_000;
/// Recipients of all letters whose mail was not sent yet.
pub const LETTERS_WAITING_MAX: usize = 2_000_000;
/// Expired entries removed by one command, so that no command blocks the group for long.
pub const EXPIRED_PER_COMMAND_MAX: usize = 64;
/// The same for a command that does not advance the clock, from cluster version 6 on.
pub const EXPIRED_PER_FURTHER_COMMAND_MAX: usize = 1;
/// Accounts that one command erases at the end of their retention period.
pub const ERASED_PER_COMMAND_MAX: usize = 200;
/// How long the store lists an erased person or a revoked consent. Backups that are older must not be restored.
pub const ERASURE_LISTED_MS: u64 = 3 * 366 * 24 * 3_600_000;

/// Bytes of the profile in [`crate::PeopleCommand::SetProfile`] at a cluster version.
pub fn changed_profile_bytes_max(version: u16) -> usize {
    if version >= crate::PROFILE_HISTORY_VERSION {
        CHANGED_PROFILE_BYTES_MAX
    } else {
        PROFILE_BYTES_MAX
    }
}

/// Limits on numbers of records, named after the constants above. Every replica uses the defaults; tests lower them to
/// reach them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    pub codes_per_person: usize,
    pub codes_per_person_of_all: usize,
    pub sign_ins: usize,
    pub sessions_per_person: usize,
    pub sessions: usize,
    pub persons: usize,
    pub passkeys_per_person: usize,
    pub answered_orders: usize,
    pub customers: usize,
    pub members_per_house: usize,
    pub removed_per_house: usize,
    pub house_members: usize,
    pub invitations_per_member: usize,
    pub invoice_addresses: usize,
    pub standby_per_event: usize,
    pub standby: usize,
    pub order_files: usize,
    pub notes_per_order: usize,
    pub printed: usize,
    pub order_reviews: usize,
    pub bank_records: usize,
    pub reminders: usize,
    pub wallet_passes_per_person: usize,
    pub wallet_passes: usize,
    pub consents: usize,
    pub mails: usize,
    pub letters: usize,
    pub letters_waiting: usize,
    pub expired_per_command: usize,
}

impl Limits {
    pub(crate) fn sign_ins_at(&self, version: u16) -> usize {
        if version >= crate::CODE_QUEUE_VERSION {
            self.sign_ins
        } else {
            self.sign_ins.min(EARLIER_SIGN_INS_MAX)
        }
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            codes_per_person: CODES_PER_PERSON_MAX,
            codes_per_person_of_all: CODES_PER_PERSON_OF_ALL,
            sign_ins: SIGN_INS_MAX,
            sessions_per_person: SESSIONS_PER_PERSON_MAX,
            sessions: SESSIONS_MAX,
            persons: PERSONS_MAX,
            passkeys_per_person: PASSKEYS_PER_PERSON_MAX,
            answered_orders: ANSWERED_ORDERS_MAX,
            customers: CUSTOMERS_MAX,
            members_per_house: MEMBERS_PER_HOUSE_MAX,
            removed_per_house: REMOVED_PER_HOUSE_MAX,
            house_members: HOUSE_MEMBERS_MAX,
            invitations_per_member: INVITATIONS_PER_MEMBER_MAX,
            invoice_addresses: INVOICE_ADDRESSES_MAX,
            standby_per_event: STANDBY_PER_EVENT_MAX,
            standby: STANDBY_MAX,
            order_files: ORDER_FILES_MAX,
            notes_per_order: NOTES_PER_ORDER_MAX,
            printed: PRINTED_MAX,
            order_reviews: ORDER_REVIEWS_MAX,
            bank_records: BANK_RECORDS_MAX,
            reminders: REMINDERS_MAX,
            wallet_passes_per_person: WALLET_PASSES_PER_PERSON_MAX,
            wallet_passes: WALLET_PASSES_MAX,
            consents: CONSENTS_MAX,
            mails: MAILS_MAX,
            letters: LETTERS_MAX,
            letters_waiting: LETTERS_WAITING_MAX,
            expired_per_command: EXPIRED_PER_COMMAND_MAX,
        }
    }
}
