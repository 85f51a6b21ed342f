//! Signing in with a code that was sent to an e-mail address.
//!
//! The tries are counted here, in the replicated state, so that asking several nodes does not give more of them.

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};
use probes::planted;

use crate::limits::{
    CODE_DIGITS, CODE_MS, CODE_TRIES, CODES_WINDOW_MS, MAIL_BYTES_MAX, PROFILE_BYTES_MAX,
};
use crate::{NewSession, People, PeopleAcceptance, PeopleOutcome, PeopleRejection, SessionId};

/// Chosen by the API server. The code is derived from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SignInId(pub u128);

/// A requested code. It is kept for [`CODES_WINDOW_MS`], because the number of codes per address is limited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignIn {
    pub person: BuyerId,
    /// The profile of a new person, encrypted.
    pub profile: Bytes,
    pub requested_at: Timestamp,
    /// A keyed hash of the network that asked for the code ([`crate::secrets::PeopleSecrets::network`]); 0 if it is not known.
    pub network: u64,
    /// Digits of the code; 0 stands for [`CODE_DIGITS`].
    pub digits: u8,
    /// 0: too many wrong codes were entered.
    pub tries_left: u8,
    /// The session that the code has started.
    pub session: Option<SessionId>,
}

impl SignIn {
    pub(crate) fn new(
        person: BuyerId,
        profile: &Bytes,
        requested_at: Timestamp,
        (network, digits): (u64, u8),
    ) -> Self {
        Self {
            person,
            profile: profile.clone(),
            requested_at,
            network,
            digits,
            tries_left: CODE_TRIES,
            session: None,
        }
    }

    pub fn digits(&self) -> u8 {
        match self.digits {
            0 => CODE_DIGITS,
            digits => digits,
        }
    }

    pub fn until(&self) -> Timestamp {
        self.requested_at.plus_ms(CODE_MS)
    }

    /// Whether the right code would start a session.
    pub fn is_open(&self, now: Timestamp) -> bool {
        self.session.is_none() && self.tries_left > 0 && self.until() > now
    }
}

impl People {
    pub fn sign_in(&self, id: SignInId) -> Option<&SignIn> {
        self.sign_ins.get(&id)
    }

    /// Number of codes that were requested for an address within the last half hour.
    pub fn codes_requested(&self, person: BuyerId) -> usize {
        self.recent_codes(person).count()
    }

    /// The same for one network; 0 stands for all.
    pub fn codes_requested_from(&self, network: u64, person: BuyerId) -> usize {
        let recent = self.recent_codes(person);
        let of_network = recent.filter(|recent| network == 0 || recent.network == network);
        of_network.count()
    }

    /// Number of wrong codes that were entered within the last half hour, by everybody.
    pub fn wrong_codes(&self) -> usize {
        self.wrong_codes
    }

    fn recent_codes(&self, person: BuyerId) -> impl Iterator<Item = &SignIn> {
        let window_start = self.now.0.saturating_sub(CODES_WINDOW_MS);
        self.sign_ins_of(person)
            .filter_map(|id| self.sign_ins.get(&id))
            .filter(move |sign_in| sign_in.requested_at.0 > window_start)
    }

    /// When the next code may be requested; `None` if that is now.
    fn code_retry_at(&self, asked: &SignIn) -> Option<Timestamp> {
        let of_network = self
            .recent_codes(asked.person)
            .filter(|recent| asked.network == 0 || recent.network == asked.network);
        let of_network: Vec<Timestamp> = of_network.map(|recent| recent.requested_at).collect();
        let is_over = of_network.len() >= self.limits.codes_per_person
            || self.codes_requested(asked.person) >= self.limits.codes_per_person_of_all;
        let oldest = of_network.into_iter().min();
        let retry_at = oldest.map(|oldest| oldest.plus_ms(CODES_WINDOW_MS));
        retry_at.filter(|_| is_over)
    }

    pub(crate) fn request_code(
        &mut self,
        id: SignInId,
        asked: SignIn,
        mail: &Bytes,
    ) -> PeopleOutcome {
        let person = asked.person;
        if let Some(known) = self.sign_ins.get(&id) {
            return match known.person == person {
                true => Ok(PeopleAcceptance::CodeRequested {
                    until: known.until(),
                }),
                false => Err(PeopleRejection::SignInOver),
            };
        }
        if mail.len() > MAIL_BYTES_MAX || asked.profile.len() > PROFILE_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if let Some(retry_at) = self.code_retry_at(&asked) {
            return Err(PeopleRejection::TooManyCodes { retry_at });
        }
        if self.sign_ins.len() >= self.limits.sign_ins {
            return Err(PeopleRejection::Full);
        }
        let until = asked.until();
        self.queue_mail(person, mail, until)?;
        self.insert_sign_in(id, asked);
        Ok(PeopleAcceptance::CodeRequested { until })
    }

    pub(crate) fn enter_code(
        &mut self,
        id: SignInId,
        is_right: bool,
        session: NewSession,
    ) -> PeopleOutcome {
        let now = self.now;
        let known = self.sign_ins.get_mut(&id);
        let sign_in = known.ok_or(PeopleRejection::SignInOver)?;
        let is_repeated = is_right && sign_in.session == Some(session.id);
        if !is_repeated && !sign_in.is_open(now) {
            return Err(PeopleRejection::SignInOver);
        }
        if !is_right {
            if !planted!(WrongCodesNotCounted) {
                sign_in.tries_left -= 1;
                self.wrong_codes += 1;
            }
            return Err(PeopleRejection::CodeWrong {
                tries_left: sign_in.tries_left,
            });
        }
        let (person, profile) = (sign_in.person, sign_in.profile.clone());
        if self.needs_passkey(person, &session) {
            return Err(PeopleRejection::PasskeyRequired);
        }
        let started = self.start_session(person, &profile, session, None)?;
        if let Some(sign_in) = self.sign_ins.get_mut(&id) {
            sign_in.session = Some(session.id);
        }
        Ok(started)
    }

    pub(crate) fn sign_ins_of(&self, person: BuyerId) -> impl Iterator<Item = SignInId> {
        let ids = (person, SignInId(0))..=(person, SignInId(u128::MAX));
        self.sign_ins_by_person.range(ids).map(|(_, id)| *id)
    }

    pub(crate) fn insert_sign_in(&mut self, id: SignInId, sign_in: SignIn) {
        self.sign_ins_by_person.insert((sign_in.person, id));
        self.sign_ins_by_time.insert((sign_in.requested_at, id));
        self.wrong_codes += wrong_codes(&sign_in);
        self.sign_ins.insert(id, sign_in);
    }

    pub(crate) fn remove_sign_in(&mut self, id: SignInId) {
        if let Some(sign_in) = self.sign_ins.remove(&id) {
            self.sign_ins_by_person.remove(&(sign_in.person, id));
            self.sign_ins_by_time.remove(&(sign_in.requested_at, id));
            self.wrong_codes -= wrong_codes(&sign_in);
        }
    }

    pub(crate) fn forget_sign_ins_of(&mut self, person: BuyerId) {
        let ids: Vec<SignInId> = self.sign_ins_of(person).collect();
        ids.into_iter().for_each(|id| self.remove_sign_in(id));
    }
}

/// Number of wrong codes that were entered for a sign-in.
fn wrong_codes(sign_in: &SignIn) -> usize {
    CODE_TRIES.saturating_sub(sign_in.tries_left).into()
}
