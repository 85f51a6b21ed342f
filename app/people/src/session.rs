//! Sessions. A session lets its holder get short-lived tokens until it is ended. A token is refused once its session is
//! known to have ended, and not because it is unknown: a replica may lack a session that has just begun.

use std::sync::Arc;

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};

use crate::limits::SESSION_MS;
use crate::state::{BY_EXPIRY, BY_PERSON};
use crate::table::Row;
use crate::{AccountKind, NewSession, People, PeopleAcceptance, PeopleOutcome, PeopleRejection, StaffRole};

/// The hash of the session's renewal secret ([`crate::secrets::session_id`]), so that the store contains nothing by
/// which a session could be renewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionId(pub u128);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Session {
    pub person: BuyerId,
    /// `None` for a buyer.
    pub role: Option<StaffRole>,
    pub started_at: Timestamp,
    /// The session can be renewed until then: its expiry, or when it was ended.
    pub until: Timestamp,
    /// Only the membership in a house gives the person this role.
    pub is_of_house: bool,
    /// The holder has signed in with a passkey, or has created one in this staff session.
    pub has_passkey: bool,
    /// A hash of the challenge whose signature started the session; 0 if no passkey started it.
    pub challenge: u64,
}

impl Row for Session {
    const INDEXES: &'static [fn(&Self) -> u128] = &[|it| it.person.0, |it| it.until.0.into()];
}

impl People {
    /// A session that has neither ended nor expired.
    pub fn session(&self, id: SessionId, now: Timestamp) -> Option<&Session> {
        // The server's clock may be behind the one that ended the session.
        let now = self.now.max(now);
        self.sessions.get(&id).filter(|session| session.until > now)
    }

    /// Whether a session is known to be over. Its tokens can still be valid: the store knows ended sessions longer than
    /// that.
    pub fn is_session_over(&self, id: SessionId, now: Timestamp) -> bool {
        self.sessions.contains_key(&id) && self.session(id, now).is_none()
    }

    /// The known sessions that were ended before their expiry, at `from` or later, and the `from` of the next call.
    /// Sessions of the same millisecond stay together, so there can be more than `limit`, and the next call can repeat
    /// the last ones.
    pub fn ended_sessions(&self, from: Timestamp, limit: usize) -> (Vec<SessionId>, Timestamp) {
        // The clock has been reset, or the caller has read a newer replica.
        let from = if from > self.now { Timestamp(0) } else { from };
        let over = self.sessions.sorted_from(BY_EXPIRY, from.0.into());
        let over = over.take_while(|(_, it)| it.until <= self.now);
        let (mut ended, mut last) = (Vec::new(), from);
        for (id, session) in over.filter(|(_, it)| it.until != it.started_at.plus_ms(SESSION_MS)) {
            if ended.len() >= limit && session.until > last {
                return (ended, session.until);
            }
            ended.push(*id);
            last = session.until;
        }
        (ended, self.now)
    }

    /// Whether the role of a session was granted by an operator or an identity provider. `false` if the session is not
    /// known here.
    pub fn is_session_granted(&self, id: SessionId) -> bool {
        let known = self.sessions.get(&id);
        known.is_some_and(|session| !session.is_of_house)
    }

    /// The sessions of a person that have neither ended nor expired.
    pub fn sessions_of(&self, person: BuyerId) -> impl Iterator<Item = (SessionId, &Session)> {
        let known = self.known_sessions_of(person);
        known.filter(|(_, session)| session.until > self.now)
    }

    /// The same with those that have ended and are still known.
    pub(crate) fn known_sessions_of(&self, person: BuyerId) -> impl Iterator<Item = (SessionId, &Session)> {
        let known = self.sessions.with(BY_PERSON, person.0);
        known.map(|(id, session)| (*id, session))
    }

    /// `challenge` is what a passkey has signed. It starts one session, whatever the role and the encoding of the
    /// signature: ended sessions are known for longer than a challenge is valid.
    pub(crate) fn start_session(
        &mut self,
        person: BuyerId,
        profile: Arc<[u8]>,
        new: NewSession,
        challenge: Option<u64>,
    ) -> PeopleOutcome {
        if let Some(session) = self.sessions.get(&new.id) {
            return if session.person == person && session.until > self.now {
                Ok(self.session_started(session))
            } else {
                Err(PeopleRejection::SignInOver)
            };
        }
        let roles = self.persons.get(&person).map(|person| person.roles);
        let has_role = |role| new.is_granted || roles.is_some_and(|roles| roles.contains(role));
        let is_of_house = !new.role.is_none_or(has_role);
        if is_of_house && !new.role.is_some_and(|role| self.is_member_with(person, role)) {
            return Err(PeopleRejection::RoleNotGranted);
        }
        let is_used = |challenge| {
            let mut known = self.known_sessions_of(person);
            known.any(|(_, session)| session.challenge == challenge)
        };
        if challenge.is_some_and(is_used) {
            return Err(PeopleRejection::ChallengeUsed);
        }
        let of_person = self.sessions_of(person).count();
        if of_person < self.limits.sessions_per_person && self.sessions.len() >= self.limits.sessions {
            return Err(PeopleRejection::Full);
        }
        self.remember(person, profile)?;
        let kind = if new.is_granted && new.role.is_some() {
            AccountKind::ProviderStaff
        } else {
            AccountKind::SignedIn
        };
        self.record_activity(person, kind.max(self.account_kind(person)));
        if of_person >= self.limits.sessions_per_person {
            let sessions = self.sessions_of(person);
            let oldest = sessions.min_by_key(|(id, session)| (session.started_at, *id));
            if let Some((oldest, _)) = oldest {
                self.end_session(oldest);
            }
        }
        let session = Session {
            person,
            role: new.role,
            started_at: self.now,
            until: self.now.plus_ms(SESSION_MS),
            is_of_house,
            has_passkey: challenge.is_some(),
            challenge: challenge.unwrap_or(0),
        };
        self.sessions.insert(new.id, session);
        Ok(self.session_started(&session))
    }

    fn session_started(&self, session: &Session) -> PeopleAcceptance {
        let person = self.persons.get(&session.person);
        PeopleAcceptance::SessionStarted {
            person: session.person,
            profile: person.map_or(Bytes::new(), |person| person.sealed_profile()),
            until: session.until,
        }
    }

    /// Ends a session now. It is removed after [`crate::limits::ENDED_SESSION_MS`].
    pub(crate) fn end_session(&mut self, id: SessionId) {
        if let Some(session) = self.session(id, self.now).copied() {
            let until = self.now;
            self.sessions.insert(id, Session { until, ..session });
        }
    }

    /// Makes it impossible to renew a staff session. Only for a restored state that no node has yet, because it is no
    /// command.
    ///
    /// Their tokens stay valid until they expire, like those of the sessions that the restore has lost.
    pub fn forget_staff_sessions(&mut self) {
        let sessions = self.sessions.iter();
        let of_staff = sessions.filter(|(_, it)| it.role.is_some() && it.until > self.now);
        for id in Vec::from_iter(of_staff.map(|(id, _)| *id)) {
            self.sessions.remove(&id);
        }
    }

    pub(crate) fn end_sessions_of(&mut self, person: BuyerId, ends: impl Fn(&Session) -> bool) {
        let ended = self.sessions_of(person).filter(|(_, session)| ends(session));
        let ended: Vec<SessionId> = ended.map(|(id, _)| id).collect();
        ended.into_iter().for_each(|id| self.end_session(id));
    }
}
