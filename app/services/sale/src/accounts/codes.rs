//! Issuing sign-in codes by email.

use api_types::accounts::{CodeAnswer, CodeRequest};
use api_types::problem::{Code, Problem};
use base::address_block::AddressBlock;
use base::config::domains::Domain;
use base::metrics::Kind;
use base::people::profile::Profile;
use base::{Context, rejections};
use catalogue::backend::read_people;
use catalogue::text;
use ledger::BuyerId;
use people::limits::{
    CODE_DIGITS, CODE_DIGITS_UNDER_ATTACK, CODE_MS, CODES_PER_PERSON_MAX, CODES_WINDOW_MS, STAFF_CODE_DIGITS,
    WRONG_CODES_USUAL,
};
use people::{CodePriority, PeopleAcceptance, PeopleCommand, Roles, SignIn, SignInId};
use sha2::{Digest, Sha256};

use super::{code_demand, code_mail, code_queue};
use crate::queue::{ChallengeResponse, Challenges};

const RETURN_TO_BYTES_MAX: usize = 1_000;

/// The client that requests a sign-in code.
pub struct Requester<'a> {
    pub client: Option<AddressBlock>,
    /// The house's own domain name at which the sign-in code was requested. The code is valid only there. `None` stands
    /// for the domain name of the operator's shared shop.
    pub domain: Option<&'a Domain>,
    pub response: ChallengeResponse<'a>,
}

/// A step in applying a client's limits of sign-in codes.
#[derive(Clone, Copy)]
pub enum CodeCount {
    /// Checks the next code without counting it. A request that gets only a challenge sends no email, and must not use
    /// up the codes of others at its address.
    Check,
    Add,
    /// Counts a code that enters a busy queue of emails, of which a client gets this share.
    AddToBusyQueue(u32),
}

/// Sends a sign-in code by email. The result does not reveal whether the email address has an account, except for an
/// address that SMTP cannot deliver to ([`Context::recipient`]).
///
/// The callback `count_request` applies the client's rate limit, and returns the number of this code among the client's
/// within ten minutes. It is not called if the request repeats an earlier idempotency key (`key`).
///
/// # Errors
/// `OVERLOADED` if the email would wait for more than four minutes.
pub async fn send(
    context: &Context,
    challenges: &Challenges,
    requester: Requester<'_>,
    count_request: impl Fn(CodeCount) -> Result<u32, Problem>,
    key: Option<String>,
    request: CodeRequest,
) -> Result<CodeAnswer, Problem> {
    let shop = &context.config.shop;
    if !shop.sends_mail {
        let detail = "this cluster has no mail server: see [mail] in the settings";
        return Err(Problem::new(Code::SIGN_IN_UNAVAILABLE, detail));
    }
    let domain = requester.domain;
    let address = context
        .recipient(&request.email)
        .map_err(|why| Problem::field("email", why.to_string()))?;
    if !request.return_to.as_deref().is_none_or(is_own_path) {
        return Err(Problem::field("return_to", "a path that starts with one slash"));
    }
    let secrets = &context.config.people;
    let person = secrets.person_id(&address);
    let sign_in = match &key {
        Some(key) => sign_in_of_key(context, person, key),
        None => SignInId(context.random_id()),
    };
    let (network, digits) = network_and_digits(context, person, requester.client);
    let priority = if request.early {
        CodePriority::Last
    } else {
        CodePriority::Ordinary
    };
    let email_wait_s = code_queue::wait_s(context, priority);
    if known_sign_in(context, sign_in).is_none() {
        code_queue::check_wait(email_wait_s)?;
        let by_client = count_request(CodeCount::Check)?;
        code_demand::check(context, challenges, person, network, by_client, requester.response).await?;
        count_request(CodeCount::Add)?;
        if let Some(share) = code_queue::client_share(context, email_wait_s) {
            count_request(CodeCount::AddToBusyQueue(share))?;
        }
    }
    let profile = Profile::new(address.to_string(), request.language);
    let return_to = request.return_to.as_deref();
    let command = PeopleCommand::RequestCode {
        sign_in,
        person,
        profile: context.seal_profile(&profile),
        mail: code_mail::content(context, domain, return_to),
        network,
        digits,
        priority: Some(priority),
    };
    let acceptance = context.propose_people(command).await?;
    let PeopleAcceptance::CodeRequested { until } = acceptance else {
        return Err(rejections::unexpected_acceptance());
    };
    context
        .metrics
        .sign_ins
        .get_or_create(&Kind { kind: "code_requested" })
        .inc();
    let email_wait_s = email_wait_s.min((CODE_MS / 1_000) as u32);
    Ok(CodeAnswer {
        sign_in_id: text::id(sign_in.0),
        expires_at: text::time(until),
        resend_after_s: (CODES_WINDOW_MS / 1_000) as u32 / CODES_PER_PERSON_MAX as u32 / 5 + email_wait_s,
        email_wait_s,
    })
}

/// Whether `path` is a path of this shop to which a visitor can return.
pub fn is_own_path(path: &str) -> bool {
    path.len() <= RETURN_TO_BYTES_MAX && stays_at_shop(path)
}

/// Whether a browser stays at this shop when it is redirected to `path`.
///
/// `//host` and `/\host` would lead to another site. Control characters are removed by browsers before they read an
/// address, so `/<tab>/host` would as well.
pub fn stays_at_shop(path: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && byte != b'\\';
    path.starts_with('/') && !path.starts_with("//") && path.bytes().all(is_plain)
}

/// Derives the id of a sign-in from the person and the request's `Idempotency-Key`. While the sign-in code is valid, a
/// repeated request gets the same id and causes no second email. Afterwards the key gives a new id, so that an old code
/// never becomes valid again.
fn sign_in_of_key(context: &Context, person: BuyerId, key: &str) -> SignInId {
    let now = context.backend.now();
    let of_window = |window: u64| {
        let hash = Sha256::new().chain_update(b"usher sign-in 2");
        let hash = hash.chain_update(person.0.to_be_bytes());
        let hash = hash.chain_update(window.to_be_bytes()).chain_update(key);
        SignInId(text::id_of(hash.finalize().into()))
    };
    let window = now.0 / CODE_MS;
    let earlier = of_window(window.saturating_sub(1));
    let known = known_sign_in(context, earlier);
    if known.is_some_and(|sign_in| sign_in.until() > now) {
        earlier
    } else {
        of_window(window)
    }
}

/// Reads a pending sign-in from the local replica; `None` if the replica does not have it.
pub(super) fn known_sign_in(context: &Context, id: SignInId) -> Option<SignIn> {
    read_people(&*context.backend, |people, _| people.sign_in(id).cloned())
}

/// Returns two values that are stored with a new sign-in code: a keyed hash of the requester's network address, and the
/// code's number of digits.
fn network_and_digits(context: &Context, person: BuyerId, client: Option<AddressBlock>) -> (u64, u8) {
    let network = client.map_or(0, |client| context.config.people.network(person, &client.to_string()));
    let digits = read_people(&*context.backend, |people, _| {
        let known = people.person(person);
        let is_staff = known.is_some_and(|known| known.roles != Roles::default());
        if is_staff || people.houses_of(person).next().is_some() {
            STAFF_CODE_DIGITS
        } else if people.wrong_codes() > WRONG_CODES_USUAL {
            CODE_DIGITS_UNDER_ATTACK
        } else {
            CODE_DIGITS
        }
    });
    (network, digits)
}
