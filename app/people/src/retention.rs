//! Last activity of each person, and erasure of those who have been inactive for a period (ADR 0098).
//!
//! The proposer checks what only the ledgers have: tickets, money and credit. Everything else is decided here, at the
//! time of the log entry, so a sign-in, a transfer or a counter sale that is applied first keeps the person.

use std::collections::BTreeSet;

use ledger::{BuyerId, Timestamp};

use crate::command::RETENTION_VERSION;
use crate::limits::{ENDED_SESSION_MS, ERASED_PER_COMMAND_MAX};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection, Roles};

/// Selects the retention period of an account. Activity never changes a kind to an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AccountKind {
    /// Created by a ticket transfer or at a counter. The person has never signed in.
    Unclaimed,
    SignedIn,
    /// An identity provider has granted a staff role, which [`crate::Person::roles`] does not contain.
    ProviderStaff,
}

/// The latest sign-in, ticket transfer to the person, counter sale, or change of staff roles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Activity {
    pub at: Timestamp,
    pub kind: AccountKind,
}

/// Time without activity after which an account is erased. `None`: never.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AccountPeriods {
    /// For [`AccountKind::SignedIn`].
    pub inactive_ms: Option<u64>,
    /// For [`AccountKind::Unclaimed`].
    pub unclaimed_ms: Option<u64>,
}

impl People {
    /// Whether a command was applied at a cluster version that records activity.
    pub fn records_activity(&self) -> bool {
        self.activity_since > Timestamp(0)
    }

    /// `None` for an unknown person, and while no activity is recorded. An account from before the recording counts as
    /// one that signed in when the recording began.
    pub fn activity(&self, person: BuyerId) -> Option<Activity> {
        let recorded = self.activity.get(&person).copied();
        recorded.or_else(|| {
            let is_earlier = self.records_activity() && self.persons.contains_key(&person);
            is_earlier.then_some(Activity {
                at: self.activity_since,
                kind: AccountKind::SignedIn,
            })
        })
    }

    /// The first `limit` ids from `from` on of people with a profile and of customers of box offices.
    pub fn accounts_from(&self, from: BuyerId, limit: usize) -> Vec<BuyerId> {
        let with_profile = self.persons.range(from..).map(|(id, _)| *id).take(limit);
        let active = self.activity.range(from..).map(|(id, _)| *id).take(limit);
        let both: BTreeSet<BuyerId> = with_profile.chain(active).collect();
        both.into_iter().take(limit).collect()
    }

    /// The kind of an account whose period has ended at `now`, unless something in this store keeps it.
    pub fn expired_account(&self, person: BuyerId, periods: AccountPeriods, now: Timestamp) -> Option<AccountKind> {
        let Activity { at, kind } = self.activity(person)?;
        let period_ms = match kind {
            AccountKind::Unclaimed => periods.unclaimed_ms,
            AccountKind::SignedIn => periods.inactive_ms,
            AccountKind::ProviderStaff => None,
        }?;
        (now.since_ms(at) >= period_ms && !self.is_in_use(person, now)).then_some(kind)
    }

    fn is_in_use(&self, person: BuyerId, now: Timestamp) -> bool {
        let record = self.persons.get(&person);
        // A session that has just ended can have placed an order after the proposer read the ledgers.
        let mut sessions = self.known_sessions_of(person);
        let mut codes = self.sign_ins_of(person);
        record.is_some_and(|record| record.roles != Roles::default())
            || self.memberships(person).next().is_some()
            || sessions.any(|(_, session)| session.until.plus_ms(ENDED_SESSION_MS) > now)
            || codes.any(|(_, code)| code.is_open(now))
            || self.standby_of(person).next().is_some()
    }

    pub(crate) fn begin_recording_activity(&mut self, version: u16) {
        if version >= RETENTION_VERSION && !self.records_activity() {
            self.activity_since = self.now;
        }
    }

    /// The kind that a person's account has, or gets if another person creates it.
    pub(crate) fn account_kind(&self, person: BuyerId) -> AccountKind {
        let known = self.activity(person);
        known.map_or(AccountKind::Unclaimed, |known| known.kind)
    }

    pub(crate) fn record_activity(&mut self, person: BuyerId, kind: AccountKind) {
        if self.records_activity() {
            let at = self.now;
            self.activity.insert(person, Activity { at, kind });
        }
    }

    pub(crate) fn erase_expired(
        &mut self,
        version: u16,
        persons: &[BuyerId],
        periods: AccountPeriods,
    ) -> PeopleOutcome {
        if persons.len() > ERASED_PER_COMMAND_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let (mut inactive, mut unclaimed) = (0, 0);
        for &person in persons {
            match self.expired_account(person, periods, self.now) {
                None => continue,
                Some(AccountKind::Unclaimed) => unclaimed += 1,
                Some(_) => inactive += 1,
            }
            self.erase(version, person)?;
        }
        Ok(PeopleAcceptance::ExpiredErased { inactive, unclaimed })
    }
}
