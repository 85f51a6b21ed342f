//! Repair of a clock that has jumped ahead (ADR 0002).
//!
//! Codes and sessions that were over stay over, and the others last no longer than new ones. Times that API servers
//! have chosen, such as how long answers are kept, stay as they are.

use ledger::Timestamp;
use ledger::clock::Rewind;

use crate::limits::SESSION_MS;
use crate::{People, PeopleAcceptance, PeopleOutcome};

const EXPIRY_PAUSE_MS: u64 = 24 * 3_600_000;

impl People {
    pub(crate) fn pause_expiry(&mut self) -> PeopleOutcome {
        self.expiry_paused_until = self.now.plus_ms(EXPIRY_PAUSE_MS);
        Ok(PeopleAcceptance::ClockReset)
    }

    pub(crate) fn reset_clock(&mut self, to: Timestamp) -> PeopleOutcome {
        let from = std::mem::replace(&mut self.now, to);
        if to < from {
            let rewind = Rewind { from, to };
            self.rewind_sign_ins(rewind);
            self.rewind_sessions(rewind);
            for member in self.members.values_mut() {
                member.changed_at = member.changed_at.min(to);
            }
            self.expiry_paused_until = self.expiry_paused_until.min(to.plus_ms(EXPIRY_PAUSE_MS));
            self.activity_since = self.activity_since.min(to);
            self.activity.change_all(|it| it.at = it.at.min(to));
        }
        Ok(PeopleAcceptance::ClockReset)
    }

    /// Each code keeps its age.
    fn rewind_sign_ins(&mut self, rewind: Rewind) {
        let by_ms = rewind.from.since_ms(rewind.to);
        for (&id, sign_in) in self.sign_ins.clone().iter() {
            let mut sign_in = sign_in.clone();
            sign_in.requested_at = Timestamp(sign_in.requested_at.0.saturating_sub(by_ms));
            self.remove_sign_in(id);
            self.insert_sign_in(id, sign_in);
        }
    }

    fn rewind_sessions(&mut self, rewind: Rewind) {
        for (&id, &(mut session)) in self.sessions.clone().iter() {
            let left_ms = if session.until > rewind.from { SESSION_MS } else { 0 };
            let until = rewind.limit(session.until, left_ms);
            if until != session.until {
                session.until = until;
                session.started_at = session.started_at.min(rewind.to);
                self.sessions.insert(id, session);
            }
        }
    }
}
