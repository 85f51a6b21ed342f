//! Authenticates the callers of requests: by an identity token, or by an API key.

use axum::extract::FromRequestParts;
use catalogue::{KeyId, KeyRecord, KeyRole};
use http::HeaderMap;
use http::request::Parts;
use ledger::Timestamp;
use subtle::ConstantTimeEq;

use super::key::{self, ApiKey};
use super::{Caller, bearer, person_id};
use crate::metrics::Kind;
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// The issuer in [`person_id`] of a key's holder. Keys of the same name have the same holder.
const ISSUER: &str = "usher key";
/// The same for keys with the role `gate`. Stewards choose their names, so each of these keys is a holder of its own.
const GATE_ISSUER: &str = "usher gate key";

/// The middleware ([`crate::guard`]) has authenticated the caller and checked the role.
impl FromRequestParts<AppState> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &AppState) -> Result<Self, Problem> {
        let caller = parts.extensions.get().copied();
        caller.ok_or_else(|| Problem::new(Code::FORBIDDEN, "the route is open to no role"))
    }
}

impl AppState {
    /// Authenticates the sender of a request by its token or API key.
    pub fn caller(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        let credential = bearer(headers)?;
        if credential.starts_with(key::PREFIX) {
            return self.verify_key(credential);
        }
        self.identities.verify(credential, self.backend.now())
    }
}

/// Why a key is refused: metric label and explanation.
type Invalid = (&'static str, &'static str);

impl AppState {
    /// Authenticates the holder of a key.
    fn verify_key(&self, text: &str) -> Result<Caller, Problem> {
        let now = self.backend.now();
        self.check_key(text, now).map_err(|(kind, why)| {
            self.metrics
                .keys_refused
                .get_or_create(&Kind { kind })
                .inc();
            match self.wrong_keys.exceeds_limit(now) {
                false => Problem::new(Code::UNAUTHENTICATED, why),
                true => Problem::new(Code::TOO_MANY_WRONG_KEYS, "wait a second").retry_after_s(1),
            }
        })
    }

    fn check_key(&self, text: &str, now: Timestamp) -> Result<Caller, Invalid> {
        let key = ApiKey::parse(text).ok_or(("malformed", "the key is incomplete"))?;
        let unknown = ("unknown", "no such key");
        let record = self.backend.api_key(key.id).ok_or(unknown)?;
        if !bool::from(key.hash().ct_eq(&record.hash)) {
            return Err(unknown);
        }
        if self.has_lost_its_member(&record) {
            return Err((
                "revoked",
                "the member who set up this scanner no longer runs the doors",
            ));
        }
        holder(key.id, &record, now)
    }
}

/// The caller behind a key whose secret was right.
fn holder(id: KeyId, record: &KeyRecord, now: Timestamp) -> Result<Caller, Invalid> {
    if record.revoked_at.is_some() {
        return Err(("revoked", "the key was revoked"));
    }
    if record.expires_at.is_some_and(|at| at <= now) {
        return Err(("expired", "the key has expired"));
    }
    Ok(Caller {
        person: match record.role {
            KeyRole::Gate => person_id(GATE_ISSUER, &id.to_string()),
            _ => person_id(ISSUER, &record.name),
        },
        role: key::role(record.role),
        until: record.expires_at.unwrap_or(Timestamp(u64::MAX)),
        session: None,
        key: Some(id),
        event: record.event,
        is_program: true,
    })
}
