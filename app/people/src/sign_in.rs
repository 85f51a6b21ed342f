//! Signing in with a code that was sent to an e-mail address.
//!
//! The tries are counted here, in the replicated state, so that asking several nodes does not give more of them.

use std::sync::Arc;

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};
use probes::planted;

use crate::limits::{CODE_DIGITS, CODE_MS, CODE_TRIES, CODES_WINDOW_MS, MAIL_BYTES_MAX, PROFILE_BYTES_MAX};
use crate::state::BY_PERSON;
use crate::table::Row;
use crate::{
    CODE_QUEUE_VERSION, CodePriority, Mail, NewSession, People, PeopleAcceptance, PeopleOutcome, PeopleRejection,
    QueuedCode,
};

/// Chosen by the API server. The code is derived from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SignInId(pub u128);

/// A requested code. It is kept for [`CODES_WINDOW_MS`], because the number of codes per address is limited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignIn {
    pub person: BuyerId,
    /// The profile of a new person, encrypted. The code's mail goes to its address. It can be empty once the code was
    /// used.
    pub profile: Arc<[u8]>,
    pub requested_at: Timestamp,
    /// A keyed hash of the network that asked for the code ([`crate::secrets::PeopleSecrets::network`]); 0 if it is not
    /// known.
    pub network: u64,
    /// Digits of the code; 0 stands for [`CODE_DIGITS`].
    pub digits: u8,
    /// 0: too many wrong codes were entered.
    pub tries_left: u8,
    /// The id of the session that the code has started, big-endian. As a number it would add 16 bytes of padding.
    pub session: Option<[u8; 16]>,
}

impl Row for SignIn {
    const INDEXES: &'static [fn(&Self) -> u128] = &[|it| it.person.0, |it| it.requested_at.0.into()];
}

impl SignIn {
    pub(crate) fn new(person: BuyerId, profile: &Bytes, requested_at: Timestamp, network: u64, digits: u8) -> Self {
        Self {
            person,
            profile: Arc::from(&profile[..]),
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
            .map(|(_, sign_in)| sign_in)
            .filter(move |sign_in| sign_in.requested_at.0 > window_start)
    }

    /// When the next code may be requested; `None` if that is now.
    fn code_retry_at(&self, asked: &SignIn, priority: CodePriority) -> Option<Timestamp> {
        let of_network = self
            .recent_codes(asked.person)
            .filter(|recent| asked.network == 0 || recent.network == asked.network);
        let of_network: Vec<Timestamp> = of_network.map(|recent| recent.requested_at).collect();
        let is_over = of_network.len() >= priority.part_of(self.limits.codes_per_person)
            || self.codes_requested(asked.person) >= priority.part_of(self.limits.codes_per_person_of_all);
        let oldest = of_network.into_iter().min();
        let retry_at = oldest.map(|oldest| oldest.plus_ms(CODES_WINDOW_MS));
        retry_at.filter(|_| is_over)
    }

    pub(crate) fn request_code(
        &mut self,
        version: u16,
        id: SignInId,
        asked: SignIn,
        mail: &Bytes,
        priority: Option<CodePriority>,
    ) -> PeopleOutcome {
        let person = asked.person;
        if let Some(known) = self.sign_ins.get(&id) {
            return if known.person == person {
                Ok(PeopleAcceptance::CodeRequested { until: known.until() })
            } else {
                Err(PeopleRejection::SignInOver)
            };
        }
        if mail.len() > MAIL_BYTES_MAX || asked.profile.len() > PROFILE_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let code = priority.map(|priority| QueuedCode { sign_in: id, priority });
        let priority = priority.unwrap_or(CodePriority::Ordinary);
        if let Some(retry_at) = self.code_retry_at(&asked, priority) {
            return Err(PeopleRejection::TooManyCodes { retry_at });
        }
        if self.sign_ins.len() >= priority.part_of(self.limits.sign_ins_at(version))
            || self.mails.len() >= priority.part_of(self.limits.mails)
        {
            return Err(PeopleRejection::Full);
        }
        let until = asked.until();
        self.push_mail(Mail {
            person,
            content: mail.clone(),
            until,
            code,
        });
        self.insert_sign_in(id, asked);
        Ok(PeopleAcceptance::CodeRequested { until })
    }

    pub(crate) fn enter_code(
        &mut self,
        version: u16,
        id: SignInId,
        is_right: bool,
        session: NewSession,
    ) -> PeopleOutcome {
        let now = self.now;
        let known = self.sign_ins.get_mut(&id);
        let sign_in = known.ok_or(PeopleRejection::SignInOver)?;
        let is_repeated = is_right && sign_in.session == Some(session.id.0.to_be_bytes());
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
        let started = self.start_session(person, profile, session, None)?;
        let is_mail_due = self.mails_to(person).next().is_some();
        if let Some(sign_in) = self.sign_ins.get_mut(&id) {
            sign_in.session = Some(session.id.0.to_be_bytes());
            if version >= CODE_QUEUE_VERSION && !is_mail_due {
                sign_in.profile = Arc::default();
            }
        }
        Ok(started)
    }

    pub(crate) fn sign_ins_of(&self, person: BuyerId) -> impl Iterator<Item = (&SignInId, &SignIn)> {
        self.sign_ins.with(BY_PERSON, person.0)
    }

    pub(crate) fn insert_sign_in(&mut self, id: SignInId, sign_in: SignIn) {
        self.wrong_codes += wrong_codes(&sign_in);
        self.sign_ins.insert(id, sign_in);
    }

    pub(crate) fn remove_sign_in(&mut self, id: SignInId) {
        if let Some(sign_in) = self.sign_ins.remove(&id) {
            self.wrong_codes -= wrong_codes(&sign_in);
        }
    }

    pub(crate) fn forget_sign_ins_of(&mut self, person: BuyerId) {
        let ids: Vec<SignInId> = self.sign_ins_of(person).map(|(id, _)| *id).collect();
        ids.into_iter().for_each(|id| self.remove_sign_in(id));
    }
}

/// Number of wrong codes that were entered for a sign-in.
fn wrong_codes(sign_in: &SignIn) -> usize {
    CODE_TRIES.saturating_sub(sign_in.tries_left).into()
}
