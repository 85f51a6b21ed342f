//! People who buy tickets or run events: profiles, sign-ins by a code sent by e-mail, sessions, staff roles, members of
//! houses, standby lists, consent to news and outgoing mail, as a pure state machine ([`People`]).
//!
//! Personal data is here and never in the ledger, which knows a person only by a keyed hash of the e-mail address
//! ([`secrets::PeopleSecrets::person_id`]). Profiles and mails are encrypted before they are proposed, so that logs,
//! snapshots and backups contain no readable personal data. A person can be erased; the list of erased people
//! ([`People::erased`]) is kept outside backups, because a restore has to erase them again.
//!
//! The system group replicates this state beside the catalogue (ADR 0024). Like the ledger, it has no clock, no
//! randomness and no I/O: a command contains everything that its outcome depends on.

pub mod address;
mod answers;
mod bank_records;
pub mod caps;
pub mod codec;
mod command;
mod consent;
mod customer;
mod house;
mod house_shares;
mod invariants;
mod invoice_address;
mod letters;
pub mod limits;
mod mail;
mod order_file;
mod owners;
mod passkey;
mod pending_consent;
mod person;
mod reminders;
mod reservation_file;
mod reset_clock;
mod retention;
mod review;
pub mod secrets;
mod session;
pub mod shares;
mod sign_in;
mod standby;
mod standby_list;
mod state;
mod table;
mod typed_address;
mod unpaid_orders;
mod wallet_pass;

pub use answers::Answers;
pub use bank_records::BankRecord;
pub use command::{
    ANSWERS_COMPARED_VERSION, BANK_RECORDS_VERSION, CASHIERS_VERSION, CODE_QUEUE_VERSION, CONSENTS_VERSION,
    CUSTOMERS_ERASED_VERSION, CUSTOMERS_VERSION, LETTERS_VERSION, NewSession, PASSKEY_SESSIONS_VERSION,
    PENDING_CONSENTS_VERSION, PEOPLE_VERSION, PROFILE_HISTORY_VERSION, PeopleAcceptance, PeopleCommand, PeopleOutcome,
    PeopleRejection, RETENTION_VERSION, SHARES_VERSION, STANDBY_COMPARED_VERSION, STANDBY_VERSION,
    WALLET_PASSES_VERSION, newest_version,
};
pub use consent::{Consent, Revocation};
pub use house::{HouseId, HouseRole, Invitation, Member};
pub use invoice_address::InvoiceAddress;
pub use letters::{Letter, LetterId, LetterPart, LetterResult};
pub use mail::{CodePriority, Mail, QueuedCode};
pub use order_file::{Note, OrderFile, PrintedTicket};
pub use passkey::Passkey;
pub use pending_consent::PendingConsent;
pub use person::{Person, Roles, StaffRole};
pub use reminders::Reminder;
pub use retention::{AccountKind, AccountPeriods, Activity};
pub use review::OrderReview;
pub use session::{Session, SessionId};
pub use sign_in::{SignIn, SignInId};
pub use standby::{StandbyEnd, StandbyResult};
pub use standby_list::{StandbyEntry, StandbyList, StandbyOffer, StandbyRules, StandbyWish};
pub use state::People;
pub use typed_address::NotAnAddress;
pub use wallet_pass::{PassNotice, WalletDeviceId, WalletPass};

/// Private parts that `app/people/tests/table.rs` tests on their own. Inline tests would make cargo compile this crate
/// twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::table::{Row, Table};
}
