//! Handlers: accounts.

use api_types::accounts::{
    CodeAnswer, CodeRequest, MailList, MeView, NewPasskey, NewPasskeyOptions, PasskeySignIn,
    PasskeyView, PersonData, ProfileChange, RenewalRequest, SignInOptions, SignInRequest,
    StartedSession,
};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use catalogue::backend::read_people;
use catalogue::text;
use http::{Extensions, HeaderMap, StatusCode};
use ledger::BuyerId;
use people::address::Address;
use people::limits::{CODE_DIGITS, CODES_PER_PERSON_MAX};
use people::{PeopleCommand, PeopleReceipt, SignInId};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use services::accounts::code_demand::{FREE_PER_CLIENT, FREE_WAITING, SENT_MEANWHILE_MAX};
use services::accounts::code_mail::CodeMail;
use services::accounts::codes::is_own_path;
use services::accounts::{Profile, dev_mails, me, passkeys, sessions};
use services::auth::Caller;
use services::clients::Client;
use services::metrics::Kind;
use services::queue::Subject;
use services::queue::challenge::HEADER;
use services::rejections::unexpected_receipt;

use crate::AppState;
use crate::extract::{IdempotencyKey, Json, PathText};
use crate::handlers::queue;

impl AppState {
    /// Checks a request for a code for a person, the `by_client`-th of its client within ten minutes.
    ///
    /// # Errors
    /// `CHALLENGE_REQUIRED` or `CHALLENGE_INVALID`, with a new challenge.
    pub(crate) async fn check_code_request(
        &self,
        (person, network): (BuyerId, u64),
        by_client: u32,
        headers: &HeaderMap,
    ) -> Result<(), Problem> {
        let (own, sent, waiting) = read_people(&*self.backend, |people, _| {
            let own = people.codes_requested_from(network, person);
            (own, people.codes_requested(person), people.mails_waiting())
        });
        if own >= CODES_PER_PERSON_MAX {
            // The log refuses it in any case.
            return Ok(());
        }
        let excess = sent / CODES_PER_PERSON_MAX + waiting / FREE_WAITING;
        let excess = excess as u32 + by_client / FREE_PER_CLIENT;
        let sent = (0..=SENT_MEANWHILE_MAX).filter_map(|meanwhile| sent.checked_sub(meanwhile));
        let subjects: Vec<Subject> = sent.map(|sent| Subject::code(person, sent)).collect();
        let solution = headers.get(HEADER);
        let solution = solution.map(|value| value.to_str().unwrap_or_default());
        let detail = "many codes are being requested; solve the challenge, or wait a minute";
        let checked = self.challenges.demand(
            excess,
            detail,
            &subjects,
            solution,
            &self.random_bytes(),
            self.backend.now(),
        );
        match (checked, &self.config.human_check) {
            (Err(refusal), Some(service)) => {
                queue::verify(&**service, &subjects[0], headers, refusal).await
            }
            (checked, _) => checked,
        }
    }
}

/// Sends a code to an address. The answer does not depend on whether the address is known.
#[utoipa::path(post, path = "/api/v1/signin/codes", tag = "accounts", request_body = CodeRequest,
    responses((status = 202, body = CodeAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn code_request(
    State(state): State<AppState>,
    IdempotencyKey(key): IdempotencyKey,
    Client(client): Client,
    headers: HeaderMap,
    extensions: Extensions,
    Json(request): Json<CodeRequest>,
) -> Result<(StatusCode, axum::Json<CodeAnswer>), Problem> {
    let shop = &state.config.shop;
    if !shop.sends_mail {
        let detail = "this cluster has no mail server: see [mail] in the settings";
        return Err(Problem::new(Code::SIGN_IN_UNAVAILABLE, detail));
    }
    let address =
        Address::typed(&request.email).map_err(|why| Problem::field("email", why.to_string()))?;
    if !request.return_to.as_deref().is_none_or(is_own_path) {
        return Err(Problem::field(
            "return_to",
            "a path that starts with one slash",
        ));
    }
    let secrets = &state.config.people;
    let person = secrets.person_id(&address);
    let sign_in = match &key {
        Some(key) => state.sign_in_of_key(person, key),
        None => SignInId(state.random_id()),
    };
    let (network, digits) = state.network_and_digits(person, client);
    if state.known_sign_in(sign_in).is_none() {
        let by_client = state
            .clients
            .request_code(&extensions, &headers, state.backend.now())?;
        state
            .check_code_request((person, network), by_client, &headers)
            .await?;
    }
    let code = secrets.code(sign_in, if digits == 0 { CODE_DIGITS } else { digits });
    let mail = CodeMail {
        to: address.to_string(),
        language: request.language,
        shop: &shop.name,
        code: &code,
        legal: shop
            .legal
            .mail_links(request.language, shop.public_url.as_deref()),
        link: shop.public_url.as_deref().map(|url| {
            let id = text::id(sign_in.0);
            let who = state.seal_link(sign_in, &address.to_string());
            let to = request.return_to.as_deref().map_or(String::new(), |path| {
                format!("&to={}", utf8_percent_encode(path, NON_ALPHANUMERIC))
            });
            format!("{url}/signin/link?id={id}&code={code}&who={who}{to}")
        }),
    };
    let profile = Profile::new(address.to_string(), request.language);
    let command = PeopleCommand::RequestCode {
        sign_in,
        person,
        profile: state.seal_profile(&profile),
        mail: mail.message().seal(secrets, state.random_bytes()),
        network,
        digits,
    };
    let receipt = state.propose_people(command).await?;
    let PeopleReceipt::CodeRequested { until } = receipt else {
        return Err(unexpected_receipt());
    };
    state
        .metrics
        .sign_ins
        .get_or_create(&Kind {
            kind: "code_requested",
        })
        .inc();
    let answer = CodeAnswer {
        sign_in_id: text::id(sign_in.0),
        expires_at: text::time(until),
        resend_after_s: (people::limits::CODES_WINDOW_MS / 1_000) as u32
            / CODES_PER_PERSON_MAX as u32
            / 5,
    };
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}

/// The mails in the outbox. Development only.
#[utoipa::path(get, path = "/dev/mails", tag = "development",
    responses((status = 200, body = MailList), (status = "4XX", body = ProblemBody)))]
pub async fn dev_mails(State(state): State<AppState>) -> Result<axum::Json<MailList>, Problem> {
    dev_mails::list(&state).await.map(axum::Json)
}

/// The caller's profile.
#[utoipa::path(get, path = "/api/v1/me", tag = "accounts",
    responses((status = 200, body = MeView), (status = "4XX", body = ProblemBody)))]
pub async fn me_show(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<MeView>, Problem> {
    me::show(&state, caller).await.map(axum::Json)
}

/// Changes the caller's profile.
#[utoipa::path(patch, path = "/api/v1/me", tag = "accounts", request_body = ProfileChange,
    responses((status = 200, body = MeView), (status = "4XX", body = ProblemBody)))]
pub async fn me_change(
    State(state): State<AppState>,
    caller: Caller,
    Json(change): Json<ProfileChange>,
) -> Result<axum::Json<MeView>, Problem> {
    me::change(&state, caller, change).await.map(axum::Json)
}

/// Everything that is stored about the caller, except what box offices have written about their orders.
#[utoipa::path(get, path = "/api/v1/me/data", tag = "accounts",
    responses((status = 200, body = PersonData), (status = "4XX", body = ProblemBody)))]
pub async fn me_data(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<PersonData>, Problem> {
    me::data(&state, caller).await.map(axum::Json)
}

/// Erases the caller's personal data and ends all of their sessions. Orders and tickets remain valid, and addresses on invoices stay
/// as long as the law of keeping books requires. Staff and members of houses who have a passkey must have signed in with it.
#[utoipa::path(delete, path = "/api/v1/me", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn me_erase(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::erase(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends the session to which the caller's token belongs. The token of a buyer stays valid until it expires.
#[utoipa::path(delete, path = "/api/v1/me/session", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn sign_out(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::sign_out(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends all sessions of the caller. Tokens of buyers stay valid until they expire.
#[utoipa::path(delete, path = "/api/v1/me/sessions", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn sign_out_everywhere(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::sign_out_everywhere(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Starts a session with a code.
#[utoipa::path(post, path = "/api/v1/signin/sessions", tag = "accounts", request_body = SignInRequest,
    responses((status = 201, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn session_start(
    State(state): State<AppState>,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<SignInRequest>,
) -> Result<(StatusCode, axum::Json<StartedSession>), Problem> {
    let answer = sessions::start(&state, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Gets a new token for a session.
#[utoipa::path(post, path = "/api/v1/sessions/renewals", tag = "accounts", request_body = RenewalRequest,
    responses((status = 200, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn session_renew(
    State(state): State<AppState>,
    Json(request): Json<RenewalRequest>,
) -> Result<axum::Json<StartedSession>, Problem> {
    sessions::renew(&state, request).await.map(axum::Json)
}

/// Begins signing in with a passkey.
#[utoipa::path(post, path = "/api/v1/signin/passkeys/options", tag = "accounts",
    responses((status = 200, body = SignInOptions), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_sign_in_options(
    State(state): State<AppState>,
) -> Result<axum::Json<SignInOptions>, Problem> {
    passkeys::sign_in_options(&state).await.map(axum::Json)
}

/// Starts a session with a passkey.
#[utoipa::path(post, path = "/api/v1/signin/passkeys", tag = "accounts", request_body = PasskeySignIn,
    responses((status = 201, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_sign_in(
    State(state): State<AppState>,
    Json(request): Json<PasskeySignIn>,
) -> Result<(StatusCode, axum::Json<StartedSession>), Problem> {
    let answer = passkeys::sign_in(&state, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Begins adding a passkey.
#[utoipa::path(post, path = "/api/v1/me/passkeys/options", tag = "accounts",
    responses((status = 200, body = NewPasskeyOptions), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_add_options(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<NewPasskeyOptions>, Problem> {
    passkeys::add_options(&state, caller).await.map(axum::Json)
}

/// Adds a passkey. Staff and members of houses who have one already must have signed in with a passkey.
#[utoipa::path(post, path = "/api/v1/me/passkeys", tag = "accounts", request_body = NewPasskey,
    responses((status = 201, body = PasskeyView), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_add(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<NewPasskey>,
) -> Result<(StatusCode, axum::Json<PasskeyView>), Problem> {
    let answer = passkeys::add(&state, caller, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Removes a passkey. Staff and members of houses must have signed in with a passkey.
#[utoipa::path(delete, path = "/api/v1/me/passkeys/{id}", tag = "accounts", params(("id" = String, Path)),
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_remove(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    passkeys::remove(&state, caller, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}
