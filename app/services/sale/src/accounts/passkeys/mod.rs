//! Passkeys: adding them, removing them, and signing in with a passkey.
//!
//! The challenge that a passkey signs is an encrypted timestamp, so every node can check the challenge without storing
//! it. To prevent replay attacks, each session records the challenge that started it. The same challenge cannot start a
//! second session, even if an attacker re-encodes the signature or asks for another role.

pub(crate) mod ceremony;
pub mod protection;

use api_types::accounts::{NewPasskey, NewPasskeyOptions, PasskeySignIn, PasskeyView, SignInOptions, StartedSession};
use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::{Caller, Role};
use base::metrics::Kind;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use catalogue::backend::SYSTEM;
use catalogue::text;
use ledger::{BuyerId, Timestamp};
use people::secrets::{Purpose, session_id};
use people::{NewSession, Passkey, PeopleCommand, Person};
use sha2::{Digest, Sha256};

use super::sessions::{prefix, staff_role, started_session};
use ceremony::{ALGORITHMS, Ceremony, RelyingParty, is_public_key};
use protection::{check_change, end_other_sessions};

/// How long a passkey challenge is valid. People may take a while to find their security key.
const CHALLENGE_MS: u64 = 15 * 60_000;

// The store must know an ended session for as long as its challenge could start another one.
const _: () = assert!(CHALLENGE_MS < people::limits::ENDED_SESSION_MS);

const NAME_CHARS_MAX: usize = 100;

/// Begins a sign-in with a passkey: returns the challenge that the browser has to sign.
pub async fn sign_in_options(context: &Context) -> Result<SignInOptions, Problem> {
    let shop = relying_party(context)?;
    Ok(SignInOptions {
        challenge: new_challenge(context, None),
        rp_id: shop.id,
    })
}

/// Starts a session with a passkey.
pub async fn sign_in(context: &Context, request: PasskeySignIn) -> Result<StartedSession, Problem> {
    let role = staff_role(request.role.as_deref())?;
    let shop = relying_party(context)?;
    let id = bytes("id", &request.id)?;
    let user = bytes("user_id", &request.user_id)?;
    let client_data = bytes("client_data", &request.client_data)?;
    let authenticator_data = bytes("authenticator_data", &request.authenticator_data)?;
    let signature = bytes("signature", &request.signature)?;
    let ceremony = Ceremony {
        client_data: &client_data,
        authenticator_data: &authenticator_data,
    };
    let challenge = ceremony.check("webauthn.get", &shop).map_err(invalid)?;
    check_own_challenge(context, &challenge, None)?;
    let unknown = || invalid("nobody here has this passkey; it may have been removed");
    let user: [u8; 16] = user.try_into().map_err(|_| unknown())?;
    let person = BuyerId(u128::from_be_bytes(user));
    let known = owner_of(context, person, &id).await;
    let known = known.map_err(|problem| match problem.code() {
        Code::PERSON_UNKNOWN => unknown(),
        _ => problem,
    })?;
    let passkey = known.passkeys.iter().find(|passkey| *passkey.id == *id);
    let passkey = passkey.ok_or_else(unknown)?;
    if !ceremony.is_signed(&passkey.public_key, &signature) {
        return Err(invalid("the signature is wrong"));
    }
    let secrets = &context.config.people;
    let repeated = [prefix(role).as_bytes(), &signature].concat();
    let secret = secrets.passkey_session_secret(&repeated);
    let session = NewSession {
        id: session_id(&secret),
        role,
        is_granted: false,
    };
    let command = PeopleCommand::UsePasskey {
        person,
        id: passkey.id.clone(),
        challenge: short_hash(&challenge),
        session,
    };
    let receipt = context.propose_people(command).await?;
    let kind = "passkey";
    context.metrics.sign_ins.get_or_create(&Kind { kind }).inc();
    let started = started_session(context, receipt, None, role, secret)?;
    Ok(started)
}

/// Returns the challenge and the options with which the browser creates a new passkey for the caller.
pub async fn add_options(context: &Context, caller: Caller) -> Result<NewPasskeyOptions, Problem> {
    let shop = relying_party(context)?;
    let person = context.current_person(caller.person).await?;
    let known = person.passkeys.iter();
    Ok(NewPasskeyOptions {
        challenge: new_challenge(context, Some(caller.person)),
        rp_id: shop.id,
        rp_name: context.config.shop.name.clone(),
        user_id: URL_SAFE_NO_PAD.encode(caller.person.0.to_be_bytes()),
        user_name: context.open_profile(&person.profile)?.email,
        algorithms: ALGORITHMS.map(|(number, _)| number).to_vec(),
        known: known.map(|it| URL_SAFE_NO_PAD.encode(&it.id)).collect(),
    })
}

/// Adds a passkey, and ends the other staff sessions that were started without one.
pub async fn add(context: &Context, caller: Caller, request: NewPasskey) -> Result<PasskeyView, Problem> {
    let shop = relying_party(context)?;
    check_change(context, &caller).await?;
    context.current_person(caller.person).await?;
    let id = bytes("id", &request.id)?;
    let public_key = bytes("public_key", &request.public_key)?;
    if !is_public_key(&public_key) {
        return Err(Problem::field("public_key", "this is not a public key"));
    }
    let name = request.name.trim();
    let is_seen = name.trim().is_empty() || charts::is_visible(name);
    if name.chars().count() > NAME_CHARS_MAX || name.chars().any(char::is_control) || !is_seen {
        let detail = format!("at most {NAME_CHARS_MAX} characters in one line");
        return Err(Problem::field("name", detail));
    }
    let ceremony = Ceremony {
        client_data: &bytes("client_data", &request.client_data)?,
        authenticator_data: &bytes("authenticator_data", &request.authenticator_data)?,
    };
    let challenge = ceremony.check("webauthn.create", &shop).map_err(invalid)?;
    check_own_challenge(context, &challenge, Some(caller.person))?;
    let secrets = &context.config.people;
    let passkey = Passkey {
        id: id.into(),
        public_key: public_key.into(),
        name: secrets.seal(Purpose::Profile, context.random_bytes(), name.as_bytes()),
        created_at: context.backend.now(),
    };
    let view = passkey_view(context, &passkey);
    let person = caller.person;
    let session = caller.session.filter(|_| caller.role != Role::Buyer);
    let command = PeopleCommand::AddPasskey {
        person,
        passkey,
        session,
    };
    context.propose_people(command).await?;
    end_other_sessions(context, &caller, |it| it.role.is_some() && !it.has_passkey).await?;
    Ok(view)
}

/// Removes a passkey. Its device may be lost, and sessions do not record which passkey they have used, so all others
/// with one end.
pub async fn remove(context: &Context, caller: Caller, id: &str) -> Result<(), Problem> {
    check_change(context, &caller).await?;
    context.current_person(caller.person).await?;
    let id = Bytes::from(bytes("id", id)?);
    let person = caller.person;
    let command = PeopleCommand::RemovePasskey { person, id };
    context.propose_people(command).await?;
    end_other_sessions(context, &caller, |it| it.has_passkey).await
}

fn short_hash(challenge: &[u8]) -> u64 {
    let hash: [u8; 32] = Sha256::digest(challenge).into();
    u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
}

fn bytes(field: &str, text: &str) -> Result<Vec<u8>, Problem> {
    let decoded = URL_SAFE_NO_PAD.decode(text.trim_end_matches('='));
    decoded.map_err(|_| Problem::field(field, "this is not Base64 for URLs"))
}

fn invalid(why: &'static str) -> Problem {
    Problem::new(Code::PASSKEY_INVALID, why)
}

fn relying_party(context: &Context) -> Result<RelyingParty, Problem> {
    let url = context.config.shop.public_url.as_deref();
    url.and_then(RelyingParty::of).ok_or_else(|| {
        let detail = "passkeys need `public_url` with a host name in the settings";
        Problem::new(Code::SIGN_IN_UNAVAILABLE, detail)
    })
}

/// Reads the account of `person` in order to check one of its passkeys. If the local replica does not list `passkey`
/// for the account, the replica catches up and is read again, because another node may have just added the passkey.
async fn owner_of(context: &Context, person: BuyerId, passkey: &[u8]) -> Result<Person, Problem> {
    let known = context.current_person(person).await?;
    if known.passkeys.iter().any(|known| *known.id == *passkey) {
        return Ok(known);
    }
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    context.current_person(person).await
}

/// Creates a WebAuthn challenge. `person` is the account that adds a passkey; `None` for a sign-in.
fn new_challenge(context: &Context, person: Option<BuyerId>) -> String {
    let mut plain = context.backend.now().0.to_be_bytes().to_vec();
    plain.extend(person.map_or([0; 16], |person| person.0.to_be_bytes()));
    let secrets = &context.config.people;
    let sealed = secrets.seal(Purpose::Challenge, context.random_bytes(), &plain);
    URL_SAFE_NO_PAD.encode(sealed)
}

fn check_own_challenge(context: &Context, sealed: &[u8], person: Option<BuyerId>) -> Result<(), Problem> {
    let plain = context.config.people.open(Purpose::Challenge, sealed);
    let issued = plain.as_deref().and_then(|plain| {
        let (at, owner) = plain.split_first_chunk()?;
        let expected = person.map_or([0; 16], |person| person.0.to_be_bytes());
        (owner == expected).then(|| Timestamp(u64::from_be_bytes(*at)))
    });
    let issued = issued.ok_or_else(|| invalid("the challenge was not issued here"))?;
    if context.backend.now().since_ms(issued) <= CHALLENGE_MS {
        Ok(())
    } else {
        Err(invalid("the challenge has expired; begin again"))
    }
}

pub(super) fn passkey_view(context: &Context, passkey: &Passkey) -> PasskeyView {
    let name = context.config.people.open(Purpose::Profile, &passkey.name);
    PasskeyView {
        id: URL_SAFE_NO_PAD.encode(&passkey.id),
        name: String::from_utf8(name.unwrap_or_default()).unwrap_or_default(),
        created_at: text::time(passkey.created_at),
    }
}
