//! Starting a session with a code, and renewing it.

use api_types::accounts::{RenewalRequest, SignInRequest, StartedSession};
use api_types::problem::{Code, Problem};
use base::Context;
use base::context::replicas::CURRENT_MS_MAX;
use base::identity::{Role, SessionClaims};
use base::metrics::Kind;
use base::people::profile::Profile;
use base::rejections::{self, unexpected_acceptance};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::{BuyerId, Timestamp};
use people::address::Address;
use people::secrets::session_id_at;
use people::{
    HouseId, NewSession, PeopleAcceptance, PeopleCommand, PeopleRejection, SessionId, SignIn, SignInId, StaffRole,
};
use subtle::ConstantTimeEq;

use super::codes::known_sign_in;
use super::profile_change::adopt_language;
use super::restore_link::RestoreLink;

/// How long a token of a session is valid.
pub const TOKEN_MS: u64 = 15 * 60_000;

/// Starts a session with an emailed sign-in code. `house` is the house at whose domain the request arrived, or `None`
/// at the operator's domain. A code that was issued for a different domain is treated as a wrong code.
pub async fn start(
    context: &Context,
    house: Option<HouseId>,
    key: Option<String>,
    request: SignInRequest,
) -> Result<StartedSession, Problem> {
    let sign_in = text::parse_id(&request.sign_in_id).map(SignInId);
    let sign_in = sign_in.ok_or_else(|| Problem::field("sign_in_id", "this is not an id"))?;
    let role = staff_role(request.role.as_deref())?;
    if house.is_some() && role.is_some() {
        let detail = "staff sign in at the operator's domain";
        return Err(Problem::new(Code::FORBIDDEN, detail).at("role"));
    }
    if let Some(link) = RestoreLink::open(context, &request.code).filter(|_| house.is_none()) {
        return Box::pin(link.sign_in(context, key.as_deref())).await;
    }
    let secrets = &context.config.people;
    let typed: String = request
        .code
        .chars()
        .filter(|letter| !matches!(letter, ' ' | '-' | '\u{a0}'))
        .collect();
    let known = sign_in_to_finish(context, sign_in).await?;
    let code = secrets.code_at(house, sign_in, known.digits());
    let is_right = bool::from(typed.as_bytes().ct_eq(code.as_bytes()));
    // Checked before the log as well: codes that can start nothing must not cost every node an entry.
    let may_be_repeated = is_right && known.session.is_some();
    // By the log's time, not by this node's clock.
    let now = read_people(&*context.backend, |people, _| people.now());
    if !known.is_open(now) && !may_be_repeated {
        return Err(rejections::people(PeopleRejection::SignInOver, now));
    }
    if is_right && known.session.is_none() {
        let own = context.open_profile(&known.profile)?;
        adopt_language(context, known.person, &own).await?;
    }
    let secret = match &key {
        Some(key) => secrets.session_secret(sign_in, &(prefix(role) + key)),
        None => context.random_bytes(),
    };
    let session = NewSession {
        id: session_id_at(house, &secret),
        role,
        is_granted: false,
    };
    let command = PeopleCommand::EnterCode {
        sign_in,
        is_right,
        session,
    };
    let started = context.propose_people(command).await;
    let kind = match &started {
        Ok(_) => "code_right",
        Err(problem) if problem.code() == Code::CODE_WRONG => "code_wrong",
        Err(_) => "refused",
    };
    context.metrics.sign_ins.get_or_create(&Kind { kind }).inc();
    let answer = started_session(context, started?, house, role, secret)?;
    Ok(answer)
}

/// Issues a new token for a session. The session must have been started at the domain of `house`, or at the operator's
/// domain if `house` is `None`.
pub async fn renew(
    context: &Context,
    house: Option<HouseId>,
    request: RenewalRequest,
) -> Result<StartedSession, Problem> {
    let over = || Problem::new(Code::SESSION_OVER, "sign in again");
    let secret = URL_SAFE_NO_PAD.decode(&request.renewal_token).ok();
    let secret: [u8; 32] = secret.and_then(|bytes| bytes.try_into().ok()).ok_or_else(over)?;
    let id = session_id_at(house, &secret);
    let now = context.backend.now();
    let read = || {
        read_people(&*context.backend, |people, freshness| {
            let session = people.session(id, now).copied();
            let person = session.and_then(|session| people.person(session.person).cloned());
            (session.zip(person), freshness.age_ms <= CURRENT_MS_MAX)
        })
    };
    let (mut found, is_current) = read();
    // A session may have been started or ended a moment ago through another node.
    if found.is_none() || !is_current {
        context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
        found = read().0;
    }
    let (session, person) = found.ok_or_else(over)?;
    let profile = context.open_profile(&person.profile)?;
    let session = IssuedSession {
        id,
        person: session.person,
        house,
        role: session.role,
        until: session.until,
    };
    Ok(issue_session(context, session, &profile, &secret))
}

/// Parses the staff role that a sign-in request asks for; `None` if it asks for a buyer's session.
pub(super) fn staff_role(name: Option<&str>) -> Result<Option<StaffRole>, Problem> {
    match name {
        None | Some("buyer") => Ok(None),
        Some("organizer") => Ok(Some(StaffRole::Organizer)),
        Some("operator") => Ok(Some(StaffRole::Operator)),
        Some("gate") => Ok(Some(StaffRole::Gate)),
        Some(_) => Err(Problem::field("role", "buyer, organizer, operator or gate")),
    }
}

/// Returns a prefix that makes a session's secret depend on the requested staff role; it is empty for a buyer.
///
/// The secret is derived from this prefix and the sign-in's idempotency key or signature. Without the prefix, a sign-in
/// that is repeated with a different role would return the existing session with a role that was never checked.
pub(super) fn prefix(role: Option<StaffRole>) -> String {
    role.map_or(String::new(), |role| format!("{}\0", Role::of_staff(role).name()))
}

/// The claims of a session's tokens.
struct IssuedSession {
    id: SessionId,
    person: BuyerId,
    house: Option<HouseId>,
    role: Option<StaffRole>,
    until: Timestamp,
}

/// Reads the sign-in for which a code is entered. If the local replica lacks it, the replica catches up first.
///
/// # Errors
/// `CODE_EXPIRED` if no node knows the sign-in.
async fn sign_in_to_finish(context: &Context, id: SignInId) -> Result<SignIn, Problem> {
    if let Some(known) = known_sign_in(context, id) {
        return Ok(known);
    }
    // It may have been requested a moment ago through another node.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let over = || rejections::people(PeopleRejection::SignInOver, context.backend.now());
    known_sign_in(context, id).ok_or_else(over)
}

/// Builds the API response, with the first token, for a session that the people's store has just started.
pub fn started_session(
    context: &Context,
    acceptance: PeopleAcceptance,
    house: Option<HouseId>,
    role: Option<StaffRole>,
    secret: [u8; 32],
) -> Result<StartedSession, Problem> {
    let PeopleAcceptance::SessionStarted { person, profile, until } = acceptance else {
        return Err(unexpected_acceptance());
    };
    let session = IssuedSession {
        id: session_id_at(house, &secret),
        person,
        house,
        role,
        until,
    };
    Ok(issue_session(
        context,
        session,
        &context.open_profile(&profile)?,
        &secret,
    ))
}

fn issue_session(context: &Context, session: IssuedSession, profile: &Profile, secret: &[u8; 32]) -> StartedSession {
    let now = context.backend.now();
    let expires_at = now.plus_ms(TOKEN_MS).min(session.until);
    let role = session.role.map_or(Role::Buyer, Role::of_staff);
    let address = Address::parse(&profile.email).map(|it| context.config.address_keys(&it));
    let claims = SessionClaims {
        person: session.person,
        role,
        session: session.id,
        house: session.house,
        address: address.unwrap_or_default(),
        issued_at: now,
        until: expires_at,
    };
    let (tokens, config) = (&context.session_tokens, &context.config);
    let is_restored = config.cluster != config.present_cluster;
    StartedSession {
        // Nodes of 0.6.0 do not know the key of a restored cluster.
        token: if is_restored && context.backend.version() >= ledger::version::REFUND_FACTS {
            tokens.sign_for_this_cluster(&claims)
        } else {
            tokens.sign(&claims)
        },
        expires_at: text::time(expires_at),
        renewal_token: URL_SAFE_NO_PAD.encode(secret),
        session_until: text::time(session.until),
        email: profile.email.clone(),
    }
}
