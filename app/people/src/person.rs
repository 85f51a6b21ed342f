//! Profiles, staff roles and erasure.

use std::sync::Arc;

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};

use crate::command::{ERASURE_FINAL_VERSION, UNLOCK_ON_GAIN_VERSION};
use crate::limits::{PROFILE_BYTES_MAX, changed_profile_bytes_max};
use crate::{AccountKind, Passkey, People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// What a member of an event's staff may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StaffRole {
    /// Creates events and runs their sales.
    Organizer,
    /// Runs the cluster and every sale.
    Operator,
    /// Checks tickets at the entrance.
    Gate,
}

impl StaffRole {
    pub const ALL: [Self; 3] = [Self::Organizer, Self::Operator, Self::Gate];

    /// Persisted: a number keeps its meaning. 0 stands for no role.
    pub const fn number(self) -> u8 {
        match self {
            Self::Organizer => 1,
            Self::Operator => 2,
            Self::Gate => 4,
        }
    }

    pub fn from_number(number: u8) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.number() == number)
    }
}

/// A set of staff roles: the sum of their numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Roles(u8);

impl Roles {
    /// `None` if `bits` contains a number that no role has.
    pub fn from_bits(bits: u8) -> Option<Self> {
        (bits < 8).then_some(Self(bits))
    }

    pub fn bits(self) -> u8 {
        self.0
    }

    #[must_use]
    pub fn with(self, role: StaffRole) -> Self {
        Self(self.0 | role.number())
    }

    #[must_use]
    pub fn without(self, role: StaffRole) -> Self {
        Self(self.0 & !role.number())
    }

    pub fn contains(self, role: StaffRole) -> bool {
        self.0 & role.number() != 0
    }

    pub fn iter(self) -> impl Iterator<Item = StaffRole> {
        StaffRole::ALL.into_iter().filter(move |role| self.contains(*role))
    }
}

/// A person who has signed in at least once, or to whom staff roles were given. There are millions, so the fields have
/// the smallest types.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// E-mail address, name, language and consents, encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub profile: Arc<[u8]>,
    pub roles: Roles,
    pub created_at: Timestamp,
    pub passkeys: Box<[Passkey]>,
    /// [`Passkey::short_hash`] of those removed last, the newest at the end.
    pub removed_passkeys: Box<[u64]>,
}

impl Person {
    /// [`Self::profile`] in the form that commands have.
    pub fn sealed_profile(&self) -> Bytes {
        Bytes::from_owner(self.profile.clone())
    }
}

impl People {
    /// The record of a person, which is created with `profile` if there is none.
    pub(crate) fn remember(&mut self, person: BuyerId, profile: Arc<[u8]>) -> Result<&mut Person, PeopleRejection> {
        if !self.persons.contains_key(&person) {
            if profile.len() > PROFILE_BYTES_MAX {
                return Err(PeopleRejection::TooLarge);
            }
            if self.persons.len() >= self.limits.persons {
                return Err(PeopleRejection::Full);
            }
            let new = Person {
                profile,
                roles: Roles::default(),
                created_at: self.now,
                passkeys: Box::default(),
                removed_passkeys: Box::default(),
            };
            self.persons.insert(person, new);
        }
        let record = self.persons.get_mut(&person);
        record.ok_or(PeopleRejection::PersonUnknown)
    }

    /// An erased person stays erased: a new profile would give their earlier orders an address again.
    pub(crate) fn add_person(&mut self, version: u16, person: BuyerId, profile: &Bytes) -> PeopleOutcome {
        if version < ERASURE_FINAL_VERSION || !self.erased.contains_key(&person) {
            let kind = self.account_kind(person);
            self.remember(person, profile[..].into())?;
            self.record_activity(person, kind);
        }
        Ok(PeopleAcceptance::PersonSaved)
    }

    pub(crate) fn set_profile(&mut self, version: u16, person: BuyerId, profile: &Bytes) -> PeopleOutcome {
        if profile.len() > changed_profile_bytes_max(version) {
            return Err(PeopleRejection::TooLarge);
        }
        let record = self.persons.get_mut(&person);
        let record = record.ok_or(PeopleRejection::PersonUnknown)?;
        record.profile = profile[..].into();
        Ok(PeopleAcceptance::PersonSaved)
    }

    pub(crate) fn set_roles(&mut self, version: u16, person: BuyerId, roles: Roles, profile: &Bytes) -> PeopleOutcome {
        let record = self.remember(person, profile[..].into())?;
        let was_organizer = record.roles.contains(StaffRole::Organizer);
        record.roles = roles;
        let loses_passkeys = roles == Roles::default();
        if loses_passkeys {
            record.remove_passkeys(|_| true);
        }
        let kind = match self.account_kind(person) {
            AccountKind::ProviderStaff if roles != Roles::default() => AccountKind::ProviderStaff,
            _ => AccountKind::SignedIn,
        };
        self.record_activity(person, kind);
        if roles.contains(StaffRole::Organizer) && (!was_organizer || version < UNLOCK_ON_GAIN_VERSION) {
            self.unlock_member(person);
        }
        self.end_sessions_of(person, |session| {
            let loses_role = session.role.is_some_and(|role| !roles.contains(role));
            loses_role || (loses_passkeys && session.has_passkey)
        });
        Ok(PeopleAcceptance::PersonSaved)
    }

    pub(crate) fn erase(&mut self, version: u16, person: BuyerId) -> PeopleOutcome {
        // A buyer with a token of another issuer has no profile, and can still have answers in a backup.
        if version >= ERASURE_FINAL_VERSION || self.persons.contains_key(&person) {
            self.list_erased(person, self.now);
        }
        self.forget(version, person);
        Ok(PeopleAcceptance::PersonErased)
    }

    fn forget(&mut self, version: u16, person: BuyerId) {
        let record = self.persons.remove(&person);
        self.activity.remove(&person);
        let had_passkey = record.is_some_and(|record| !record.passkeys.is_empty());
        self.end_sessions_of(person, |_| true);
        self.forget_sign_ins_of(person);
        self.forget_answers_of(person);
        self.forget_letters_to(person);
        self.forget_customers_of(person);
        self.forget_member(person, had_passkey && version >= ERASURE_FINAL_VERSION);
        self.forget_standby_of(person);
        self.forget_invoice_addresses_of(person);
        self.forget_order_files_of(person);
        self.forget_payers_of(version, person, None);
        self.forget_reminders_of(person);
        self.forget_wallet_passes_of(person);
        self.forget_consents_of(person);
        self.forget_mails_to(person);
    }

    /// Repeats the erasures that this state does not contain yet. Data that was stored after an erasure stays.
    ///
    /// The choice of people does not depend on the version: a restore applies the command before it writes the first
    /// snapshot, so no log contains it, and backups of earlier versions need it too.
    pub(crate) fn erase_again(&mut self, version: u16, erased: &[(BuyerId, Timestamp)]) -> PeopleOutcome {
        for &(person, at) in erased {
            let is_applied = self.erased.get(&person).is_some_and(|listed| *listed >= at);
            let record = self.persons.get(&person);
            if !is_applied && record.is_none_or(|record| record.created_at <= at) {
                self.forget(version, person);
            }
            self.list_erased(person, at);
        }
        Ok(PeopleAcceptance::PersonErased)
    }

    /// The time of a person's latest erasure, while it is listed.
    pub fn erased_at(&self, person: BuyerId) -> Option<Timestamp> {
        self.erased.get(&person).copied()
    }

    /// The time of the latest listed erasure that is not after `until`.
    pub fn latest_erasure(&self, until: Timestamp) -> Option<Timestamp> {
        let mut earlier = self.erased_by_time.range(..=(until, BuyerId(u128::MAX)));
        earlier.next_back().map(|(at, _)| *at)
    }

    pub(crate) fn list_erased(&mut self, person: BuyerId, at: Timestamp) {
        let before = self.erased.get(&person).copied();
        let at = before.map_or(at, |before| at.max(before));
        if let Some(before) = before {
            self.erased_by_time.remove(&(before, person));
        }
        self.erased.insert(person, at);
        self.erased_by_time.insert((at, person));
    }
}
