//! Authentication. People send the token of a session of this cluster ([`session_token`]), or a bearer token of the
//! operator's identity provider ([`jwt`]); the ledger stores no more of them than a [`BuyerId`]. Programs of
//! organizers, operators and gates may send an API key of the cluster instead ([`key`]).

mod address_keys;
mod cache;
pub(crate) mod jwt;
pub mod key;
mod provider_token;
pub(crate) mod session_token;

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::{KeyId, text};
use ledger::{BuyerId, EventId, Timestamp};
use mail_domains::MailDomains;
use people::secrets::PeopleSecrets;
use people::{HouseId, SessionId, StaffRole};
use sha2::{Digest, Sha256};

use crate::config::ApiConfig;

pub use address_keys::AddressKeys;
pub use jwt::hmac;
pub use session_token::SessionClaims;
pub(crate) use session_token::SessionTokens;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Joins waiting rooms, holds seats, pays.
    Buyer,
    /// Runs events as a member of a house: see [`crate::auth::rights`].
    Organizer,
    /// Runs the cluster. May do at any event what its organizer may.
    Operator,
    /// Checks tickets at the entrance.
    Gate,
    /// Reads what operators can read and changes nothing. Only API keys have this role.
    ReadOnly,
}

impl Role {
    /// The role that a token's claim `role` names.
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "buyer" => Some(Self::Buyer),
            "organizer" => Some(Self::Organizer),
            "operator" => Some(Self::Operator),
            "gate" => Some(Self::Gate),
            _ => None,
        }
    }

    pub const fn of_staff(role: StaffRole) -> Self {
        match role {
            StaffRole::Organizer => Self::Organizer,
            StaffRole::Operator => Self::Operator,
            StaffRole::Gate => Self::Gate,
        }
    }

    pub const fn name(self) -> &'static str {
        match self {
            Self::Buyer => "buyer",
            Self::Organizer => "organizer",
            Self::Operator => "operator",
            Self::Gate => "gate",
            Self::ReadOnly => "read-only",
        }
    }
}

/// An authenticated caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caller {
    /// See [`person_id`].
    pub person: BuyerId,
    pub role: Role,
    /// When the token or key expires.
    pub until: Timestamp,
    /// The session whose token the caller sent; `None` for keys and tokens of other issuers.
    pub session: Option<SessionId>,
    /// `None` when the caller sent a token.
    pub key: Option<KeyId>,
    /// The only event that the caller's key is valid for; `None` for all.
    pub event: Option<EventId>,
    /// The house at whose domain the session was started. The token is valid only there (ADR 0141).
    pub house: Option<HouseId>,
    /// Whether a program of the operator has signed the token ([`ApiConfig::issuers`]).
    pub is_program: bool,
    pub address: AddressKeys,
}

impl Caller {
    /// Refuses all roles but buyers.
    pub fn require_buyer(&self) -> Result<BuyerId, Problem> {
        self.require(self.role == Role::Buyer, "this needs the role buyer")
            .map(|()| self.person)
    }

    /// Refuses keys that are valid for one event only, where a request is not about an event.
    pub fn require_all_events(&self) -> Result<(), Problem> {
        self.require(self.event.is_none(), "the key is for one event only")
    }

    pub fn require(&self, allowed: bool, detail: &'static str) -> Result<(), Problem> {
        allowed
            .then_some(())
            .ok_or_else(|| Problem::new(Code::FORBIDDEN, detail))
    }
}

/// A person's id: the first 16 bytes of SHA-256(issuer, 0, subject).
pub fn person_id(issuer: &str, subject: &str) -> BuyerId {
    let mut hash = Sha256::new();
    hash.update(issuer.as_bytes());
    hash.update([0]);
    hash.update(subject.as_bytes());
    BuyerId(text::id_of(hash.finalize().into()))
}

/// Verifies the identity tokens of the configured issuers.
pub struct Identities {
    keys: Vec<jwt::Key>,
    providers: Vec<Arc<oidc::Provider>>,
    people: Arc<PeopleSecrets>,
    mail_domains: Arc<MailDomains>,
    verified: cache::VerifiedTokens,
    /// Separate, because they are so many that they would evict all others.
    verified_sessions: cache::VerifiedTokens,
    /// Only on a development node, whose `/dev/token` gives anyone any role.
    accepts_signed_staff: bool,
}

impl Identities {
    /// # Errors
    /// The reason why a configured key cannot be used.
    pub fn new(config: &ApiConfig, sessions: &SessionTokens) -> Result<Self, String> {
        let own = sessions.issuers();
        let keys = own.iter().chain(&config.issuers).map(jwt::Key::new);
        Ok(Self {
            keys: keys.collect::<Result<_, _>>()?,
            providers: config.providers.clone(),
            people: config.people.clone(),
            mail_domains: config.mail_domains.clone(),
            verified: cache::VerifiedTokens::new(cache::TOKENS_MAX),
            verified_sessions: cache::VerifiedTokens::new(cache::SESSION_TOKENS_MAX),
            accepts_signed_staff: config.dev,
        })
    }

    pub fn verify(&self, token: &str, now: Timestamp) -> Result<Caller, Problem> {
        let verify_jwt = || {
            let verified = jwt::verify(&self.keys, token, now).and_then(|caller| {
                // A signing key cannot be revoked, so it must not make staff.
                if caller.is_program && caller.role != Role::Buyer && !self.accepts_signed_staff {
                    Err("a signed token must have the role buyer; use an API key for other roles")
                } else {
                    Ok(caller)
                }
            });
            verified.map_err(|why| Problem::new(Code::UNAUTHENTICATED, why))
        };
        let (verified, providers) = if token.starts_with(session_token::MAC_HEADER) {
            (&self.verified_sessions, &[][..])
        } else {
            (&self.verified, &self.providers[..])
        };
        if let Some(caller) = verified.get(token, now) {
            return Ok(caller);
        }
        let caller = match providers.iter().find(|it| it.has_issued(token)) {
            Some(provider) => provider_token::verify(provider, &self.people, &self.mail_domains, token, now)?,
            None => verify_jwt()?,
        };
        verified.put(token, caller);
        Ok(caller)
    }
}
