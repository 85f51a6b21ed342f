//! Authentication. People send the token of a session of this cluster ([`session_token`]), or a bearer token of the
//! operator's identity provider ([`jwt`]); the ledger stores no more of them than a [`BuyerId`]. Programs of
//! organizers, operators and gates may send an API key of the cluster instead ([`key`]). [`access`] says which roles
//! may call which routes, and [`rights`] what their callers may do for which house.

pub mod access;

use after_sale::gate::scanners::{has_lost_its_key, has_lost_its_member};
use api_types::problem::{Code, Problem};
use axum::extract::FromRequestParts;
use base::Context;
use base::auth::ChosenHouse;
use base::identity::key::{self, ApiKey, PREFIX};
use base::identity::{AddressKeys, Caller, Role};
use base::metrics::Kind;
use catalogue::{KeyId, KeyRecord, text};
use http::request::Parts;
use http::{HeaderMap, header};
use ledger::Timestamp;
use people::HouseId;
use subtle::ConstantTimeEq;

use crate::{AppState, request_id};

impl AppState {
    /// The request's id: the one its sender chose (header `x-request-id`), or a new one.
    pub fn request_id(&self, headers: &HeaderMap) -> String {
        request_id::text(&self.request_ids.of(headers)).to_owned()
    }
}

/// The caller whom the middleware ([`crate::guard`]) has authenticated, and whose role it has checked.
pub(crate) fn caller(parts: &Parts) -> Result<Caller, Problem> {
    let caller = parts.extensions.get().copied();
    caller.ok_or_else(|| Problem::new(Code::FORBIDDEN, "the route is open to no role"))
}

impl FromRequestParts<AppState> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &AppState) -> Result<Self, Problem> {
        caller(parts)
    }
}

impl AppState {
    /// Authenticates the sender of a request by its token or API key. It must belong to the request's domain (ADR
    /// 0141).
    pub fn caller(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        let credential = bearer(headers)?;
        let caller = if credential.starts_with(PREFIX) {
            self.verify_key(credential)?
        } else {
            self.identities.verify(credential, self.backend.now())?
        };
        if caller.house != self.domain(headers).map(|domain| domain.house) {
            let detail = "this token or key is valid only at another domain";
            return Err(Problem::new(Code::UNAUTHENTICATED, detail));
        }
        Ok(caller)
    }

    /// Like [`Self::caller`], but a token ends with its session.
    pub(crate) fn present_caller(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        self.unless_signed_out(self.caller(headers)?)
    }

    /// Refuses a caller whose session this node knows to have ended. A front knows that only of buyers.
    pub fn unless_signed_out(&self, caller: Caller) -> Result<Caller, Problem> {
        let is_over = match (caller.session, &self.front) {
            (None, _) => false,
            (Some(session), Some(front)) if caller.role == Role::Buyer => front.cores.has_ended(session),
            (Some(session), _) => self.core()?.is_session_over(session),
        };
        if is_over {
            Err(Problem::new(Code::UNAUTHENTICATED, "the session has ended"))
        } else {
            Ok(caller)
        }
    }
}

/// Why a key is refused: metric label and explanation.
type Invalid = (&'static str, &'static str);

impl AppState {
    /// Authenticates the holder of a key.
    fn verify_key(&self, text: &str) -> Result<Caller, Problem> {
        let now = self.backend.now();
        check_key(self.core()?, text, now).map_err(|(kind, why)| {
            self.metrics.keys_refused.get_or_create(&Kind { kind }).inc();
            if !self.wrong_keys.exceeds_limit(now) {
                Problem::new(Code::UNAUTHENTICATED, why)
            } else {
                Problem::new(Code::TOO_MANY_WRONG_KEYS, "wait a second").retry_after_s(1)
            }
        })
    }
}

fn check_key(context: &Context, text: &str, now: Timestamp) -> Result<Caller, Invalid> {
    let key = ApiKey::parse(text).ok_or(("malformed", "the key is incomplete"))?;
    let unknown = ("unknown", "no such key");
    let record = context.backend.api_key(key.id).ok_or(unknown)?;
    if !bool::from(key.hash().ct_eq(&record.hash)) {
        return Err(unknown);
    }
    if has_lost_its_member(context, &record) {
        return Err(("revoked", "the member who set up this scanner no longer runs the doors"));
    }
    if has_lost_its_key(context, &record) {
        return Err((
            "revoked",
            "the API key that set up this scanner was revoked or has expired",
        ));
    }
    holder(key.id, &record, now)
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
        person: key::holder(id, record),
        role: key::role(record.role),
        until: record.expires_at.unwrap_or(Timestamp(u64::MAX)),
        session: None,
        key: Some(id),
        event: record.event,
        house: None,
        is_program: true,
        address: AddressKeys::default(),
    })
}

/// The bearer token of a request.
pub fn bearer(headers: &HeaderMap) -> Result<&str, Problem> {
    let missing = || Problem::new(Code::UNAUTHENTICATED, "send Authorization: Bearer <token>");
    let text = headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok())
        .ok_or_else(missing)?;
    let (scheme, token) = text.split_once(' ').ok_or_else(missing)?;
    if scheme.eq_ignore_ascii_case("bearer") {
        Ok(token.trim())
    } else {
        Err(missing())
    }
}

pub(crate) fn chosen_house(headers: &HeaderMap) -> Result<ChosenHouse, Problem> {
    let Some(value) = headers.get("usher-house") else {
        return Ok(ChosenHouse(None));
    };
    let id = value.to_str().ok().and_then(text::parse_id);
    let invalid = || Problem::new(Code::HOUSE_UNKNOWN, "the header Usher-House is no id");
    id.map(|id| ChosenHouse(Some(HouseId(id)))).ok_or_else(invalid)
}
