//! `POST /dev/token`, the development issuer: gives anyone a token for any person and role. Only nodes that
//! run with `dev = true` have the route.

use axum::extract::State;
use ledger::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::{Role, jwt};
use crate::config::{IssuerKey, OWN_ISSUER};
use crate::extract::Json;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

const TOKEN_LIFETIME_S: u64 = 12 * 3_600;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TokenRequest {
    /// Anything that tells people apart, 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    subject: String,
    /// `buyer`, `organizer`, `operator` or `gate`.
    #[schema(pattern = "^(buyer|organizer|operator|gate)$")]
    role: String,
}

#[derive(Serialize, ToSchema)]
pub struct TokenAnswer {
    /// For `Authorization: Bearer`.
    token: String,
    expires_at: String,
}

/// Issues a token for any person. Development only.
#[utoipa::path(post, path = "/dev/token", tag = "development", request_body = TokenRequest,
    responses((status = 200, body = TokenAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn dev_token(
    State(state): State<AppState>,
    Json(request): Json<TokenRequest>,
) -> Result<axum::Json<TokenAnswer>, Problem> {
    if !(1..=200).contains(&request.subject.chars().count()) {
        return Err(Problem::field("subject", "1 to 200 characters"));
    }
    if Role::parse(&request.role).is_none() {
        return Err(Problem::field("role", "buyer, organizer, operator or gate"));
    }
    let mut issuers = state.config.issuers.iter();
    let own = issuers.find(|issuer| issuer.name == OWN_ISSUER);
    let Some(IssuerKey::Hs256(secret)) = own.map(|issuer| &issuer.key) else {
        return Err(Problem::new(
            Code::NOT_FOUND,
            "there is no development issuer",
        ));
    };
    let now_s = state.backend.now().0 / 1_000;
    let exp = now_s + TOKEN_LIFETIME_S;
    let claims = json!({
        "iss": OWN_ISSUER, "sub": request.subject, "role": request.role, "iat": now_s, "exp": exp,
    });
    Ok(axum::Json(TokenAnswer {
        token: jwt::sign(secret, &claims),
        expires_at: text::time(Timestamp(exp * 1_000)),
    }))
}
