//! The development token issuer, which signs a token for any person and role. Only nodes with `dev = true` have its
//! route.

use api_types::auth::{TokenAnswer, TokenRequest};
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::Timestamp;
use serde_json::json;

use crate::Context;
use crate::config::{IssuerKey, OWN_ISSUER};
use crate::identity::{Role, jwt};

const TOKEN_LIFETIME_S: u64 = 12 * 3_600;

/// Issues a token for any person.
pub async fn dev_token(context: &Context, request: TokenRequest) -> Result<TokenAnswer, Problem> {
    if !(1..=200).contains(&request.subject.chars().count()) {
        return Err(Problem::field("subject", "1 to 200 characters"));
    }
    if Role::parse(&request.role).is_none() {
        return Err(Problem::field("role", "buyer, organizer, operator or gate"));
    }
    let mut issuers = context.config.issuers.iter();
    let own = issuers.find(|issuer| issuer.name == OWN_ISSUER);
    let Some(IssuerKey::Hs256(secret)) = own.map(|issuer| &issuer.key) else {
        return Err(Problem::new(Code::NOT_FOUND, "there is no development issuer"));
    };
    let now_s = context.backend.now().0 / 1_000;
    let exp = now_s + TOKEN_LIFETIME_S;
    let claims = json!({
        "iss": OWN_ISSUER, "sub": request.subject, "role": request.role, "iat": now_s, "exp": exp,
    });
    Ok(TokenAnswer {
        token: jwt::sign(secret, &claims),
        expires_at: text::time(Timestamp(exp * 1_000)),
    })
}
