//! Last activity of each person, and erasure of those who have been inactive for a period (ADR 0098).
//!
//! The proposer checks what only the ledgers have: tickets, money and credit. Everything else is decided here, at the time of the log
//! entry, so a sign-in, a transfer or a counter sale that is applied first keeps the person.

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

    /// `None` for an unknown person, and while no activity is recorded. An account from before the recording counts as one that
    /// signed in when the recording began.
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
    pub fn expired_account(
        &self,
        person: BuyerId,
        periods: AccountPeriods,
        now: Timestamp,
    ) -> Option<AccountKind> {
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
        Ok(PeopleAcceptance::ExpiredErased {
            inactive,
            unclaimed,
        })
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use ledger::OrderId;

    use super::*;
    use crate::limits::{CODE_MS, SESSION_MS};
    use crate::{
        HouseId, HouseRole, Invitation, NewSession, PeopleCommand, SessionId, SignInId, StaffRole,
    };

    const DAY: u64 = 24 * 3_600_000;
    const PROFILE: Bytes = Bytes::from_static(b"profile");
    const PERIODS: AccountPeriods = AccountPeriods {
        inactive_ms: Some(100 * DAY),
        unclaimed_ms: Some(10 * DAY),
    };

    fn apply(people: &mut People, (at, version): (u64, u16), command: PeopleCommand) {
        let outcome = people.apply(Timestamp(at), version, &command);
        assert!(outcome.is_ok(), "{command:?}: {outcome:?}");
    }

    fn sign_in(person: u128, session: u128, role: Option<StaffRole>) -> PeopleCommand {
        PeopleCommand::StartSession {
            person: BuyerId(person),
            profile: PROFILE,
            session: NewSession {
                id: SessionId(session),
                role,
                is_granted: true,
            },
        }
    }

    fn transfer_to(person: u128) -> PeopleCommand {
        PeopleCommand::AddPerson {
            person: BuyerId(person),
            profile: PROFILE,
        }
    }

    /// Proposes the erasure of all accounts, and returns those that remain.
    fn remaining(people: &mut People, at: u64, periods: AccountPeriods) -> Vec<u128> {
        let persons = people.accounts_from(BuyerId(0), 100);
        let command = PeopleCommand::EraseExpired { persons, periods };
        apply(people, (at, 5), command);
        let remaining = people.accounts_from(BuyerId(0), 100);
        remaining.iter().map(|person| person.0).collect()
    }

    #[test]
    fn each_kind_of_account_ends_with_its_period_and_stays_erased_after_a_restore() {
        let mut people = People::default();
        let counter_sale = PeopleCommand::SetCustomer {
            person: BuyerId(3),
            order: OrderId(1),
            profile: PROFILE,
        };
        let claimed = [transfer_to(4), sign_in(4, 4, None), transfer_to(4)];
        let others = [sign_in(1, 1, None), transfer_to(2), counter_sale];
        for command in others.into_iter().chain(claimed) {
            apply(&mut people, (DAY, 5), command);
        }
        let mut backup = people.clone();
        assert_eq!(remaining(&mut people, 11 * DAY - 1, PERIODS), [1, 2, 3, 4]);
        assert_eq!(remaining(&mut people, 11 * DAY, PERIODS), [1, 4]);
        assert_eq!(people.customers_of(BuyerId(3)).count(), 0);
        assert_eq!(remaining(&mut people, 101 * DAY - 1, PERIODS), [1, 4]);
        let off = AccountPeriods::default();
        assert_eq!(remaining(&mut people, 101 * DAY, off), [1, 4]);
        assert_eq!(remaining(&mut people, 101 * DAY, PERIODS), [0; 0]);

        let erased = people.erased().collect();
        apply(&mut backup, (DAY, 5), PeopleCommand::EraseAgain { erased });
        assert_eq!(backup.accounts_from(BuyerId(0), 100), []);
        assert_eq!(backup.customers_of(BuyerId(3)).count(), 0);
    }

    #[test]
    fn an_account_of_an_earlier_release_gets_the_whole_period_after_the_upgrade() {
        let mut people = People::default();
        apply(&mut people, (DAY, 4), sign_in(1, 1, None));
        apply(&mut people, (DAY, 4), transfer_to(2));
        assert_eq!(people.activity(BuyerId(1)), None);
        assert_eq!(remaining(&mut people, 900 * DAY, PERIODS), [1, 2]);
        apply(&mut people, (900 * DAY, 5), transfer_to(1));
        assert_eq!(remaining(&mut people, 1_000 * DAY - 1, PERIODS), [1, 2]);
        assert_eq!(remaining(&mut people, 1_000 * DAY, PERIODS), [0; 0]);
    }

    #[test]
    fn staff_members_and_people_who_are_signing_in_are_kept() {
        let mut people = People::default();
        let staff = |person, roles| PeopleCommand::SetRoles {
            person: BuyerId(person),
            roles,
            profile: PROFILE,
        };
        let invitation = Invitation {
            house: HouseId(1),
            founder: BuyerId(1),
            founder_contact: PROFILE,
            person: BuyerId(3),
            revision: 0,
            role: HouseRole::Gate,
            events: Vec::new(),
            contact: PROFILE,
            mail: Bytes::new(),
        };
        for command in [
            staff(1, Roles::default().with(StaffRole::Organizer)),
            sign_in(2, 20, Some(StaffRole::Operator)),
            PeopleCommand::Invite(Box::new(invitation)),
        ] {
            apply(&mut people, (DAY, 5), command);
        }
        for person in 2..=6 {
            apply(&mut people, (DAY, 5), sign_in(person, person, None));
        }
        let now = 200 * DAY;
        let code = PeopleCommand::RequestCode {
            sign_in: SignInId(1),
            person: BuyerId(5),
            profile: PROFILE,
            mail: PROFILE,
            network: 0,
            digits: 0,
            priority: None,
        };
        apply(&mut people, (now, 5), sign_in(4, 40, None));
        apply(&mut people, (now, 5), code);
        assert_eq!(remaining(&mut people, now, PERIODS), [1, 2, 3, 4, 5]);

        // A session keeps its person also if the period is shorter.
        let short = AccountPeriods {
            inactive_ms: Some(1),
            unclaimed_ms: None,
        };
        assert_eq!(remaining(&mut people, now + CODE_MS, short), [1, 2, 3, 4]);
        apply(&mut people, (now, 5), staff(2, Roles::default()));
        let end = now + SESSION_MS + ENDED_SESSION_MS;
        assert_eq!(remaining(&mut people, end - 1, short), [1, 3, 4]);
        assert_eq!(remaining(&mut people, end, short), [1, 3]);
    }
}
