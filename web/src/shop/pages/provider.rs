//! `/signin/oidc/{id}`: signing in at an identity provider (OpenID Connect), and the page to which it sends people
//! back.
//!
//! Between the two an encrypted cookie ties the provider's answer to the browser that began.

use std::ops::ControlFlow;
use std::sync::Arc;

use api_types::problem::Code;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{HeaderMap, header};
use oidc::{Login, Provider, SignInError};
use people::secrets::Purpose;
use sale::accounts::provider_session::start_provider_session;
use serde::{Deserialize, Serialize};

use super::hand_over;
use crate::shop::own_path::{encode, own_path};
use crate::shop::texts::PageProblem;
use crate::shop::visitor::session::{self, ORGANIZER, SitePart};
use crate::shop::{Failure, Form, PageResult, Params, Refusal, Shop, Visitor, redirect};

/// Far above the answers of providers, and below the 4 kB of headers that proxies read.
const CALLBACK_BYTES_MAX: usize = 3_500;
const COOKIE: &str = "provider";
/// How long a person may take to sign in at the provider.
const LIFETIME_S: u64 = 1_800;

#[derive(Serialize, Deserialize)]
struct Pending {
    provider: String,
    login: Login,
    return_to: String,
    /// In ms since the Unix epoch.
    until_ms: u64,
}

#[derive(Default, Deserialize)]
pub struct LoginQuery {
    return_to: Option<String>,
}

/// Parameters that the provider adds to the address (OpenID Connect Core 1.0 §3.1.2.5).
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Answer {
    state: String,
    code: String,
    error: String,
}

/// Sends the browser to the provider.
pub async fn begin(visitor: &Visitor, Path(id): Path<String>, Params(query): Params<LoginQuery>) -> PageResult {
    let shop = &visitor.shop;
    let provider = find(shop, &id)?;
    let pending = Pending {
        login: Login::new(&shop.state.random_bytes()),
        return_to: visitor.return_path(own_path(query.return_to.as_deref().unwrap_or("/"))),
        until_ms: shop.now().plus_ms(LIFETIME_S * 1_000).0,
        provider: id,
    };
    let back = redirect_uri(shop, &pending.provider)?;
    let url = provider.login_url(&pending.login, &back).await;
    let mut response = redirect(&url.map_err(|error| failed(&provider, &error))?);
    let plain = serde_json::to_vec(&pending).map_err(|_| Failure::Internal)?;
    let secrets = &shop.state.config.people;
    let sealed = secrets.seal(Purpose::Cookie, shop.state.random_bytes(), &plain);
    let cookie = shop
        .cookies()
        .write(COOKIE, &URL_SAFE_NO_PAD.encode(sealed), LIFETIME_S);
    response
        .headers_mut()
        .extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
    Ok(response)
}

/// The provider has sent the browser back.
pub async fn finish(
    visitor: &Visitor,
    Path(id): Path<String>,
    Params(answer): Params<Answer>,
    headers: HeaderMap,
) -> PageResult {
    let shop = &visitor.shop;
    let provider = find(shop, &id)?;
    let pending = read_pending(shop, &headers);
    let is_ours = |pending: &Pending| pending.provider == id && pending.login.state == answer.state;
    // The back button and a second tab lead here again, after the cookie was removed.
    let Some(pending) = pending.filter(is_ours) else {
        return if visitor.is_signed_in() {
            Ok(redirect("/"))
        } else {
            Err(problem(PageProblem::ProviderRefused))
        };
    };
    if !answer.error.is_empty() {
        // The person has changed their mind, or the provider does not let them in.
        let back = encode(&pending.return_to);
        return Ok(redirect(&format!("/signin?change=1&return_to={back}")));
    }
    let uri = redirect_uri(shop, &id)?;
    let identity = provider.finish(&pending.login, &answer.code, &uri, shop.now().0 / 1_000);
    let identity = identity.await.map_err(|error| failed(&provider, &error))?;
    if identity.verified_email.is_none() {
        return Err(problem(PageProblem::AddressNotVerified));
    }
    let core = shop.core()?;
    let start = |role| start_provider_session(&core, &identity, role, visitor.language);
    let (mut site_part, mut return_to) = (SitePart::of(&pending.return_to), &*pending.return_to);
    let mut started = start(site_part.role()).await;
    if site_part != SitePart::Shop
        && let Err(problem) = &started
        && problem.code() == Code::FORBIDDEN
    {
        // The organizer's first page says that the role is missing.
        (site_part, return_to) = (SitePart::Shop, ORGANIZER);
        started = start(None).await;
    }
    let started = started.map_err(|problem| Failure::Refused(Refusal::of(&problem)))?;
    let mut response = match hand_over::after_sign_in(visitor, &started, return_to).await {
        ControlFlow::Continue(response) => response,
        ControlFlow::Break(response) => return Ok(response),
    };
    let (cookies, now) = (shop.cookies(), shop.now());
    let menu = session::menu(cookies, visitor.caller(), &started, now).await;
    let removed = cookies.write(COOKIE, "", 0);
    let cookies = session::begin(cookies, site_part, &started, now);
    let cookies = cookies.into_iter().chain(menu).chain(removed);
    response
        .headers_mut()
        .extend(cookies.map(|cookie| (header::SET_COOKIE, cookie)));
    Ok(response)
}

/// Apple answers with a form of its own page (OAuth 2.0 Form Post Response Mode), with which browsers send no cookies.
/// They do with the request that follows this redirect.
pub async fn finish_by_form(State(shop): State<Shop>, mut request: Request) -> Response {
    let rule = api::bodies::BodyRule::SMALL;
    let _memory = match shop.http.admit_body(&mut request, rule, None, "").await {
        Ok(permit) => permit,
        Err(problem) => return problem.code().status.into_response(),
    };
    let form = Form::take(&mut request, rule).await.unwrap_or_default();
    let mut query = form_urlencoded::Serializer::new(String::new());
    for name in ["state", "code", "error"] {
        query.append_pair(name, form.get(name));
    }
    let target = format!("{}?{}", request.uri().path(), query.finish());
    if target.len() <= CALLBACK_BYTES_MAX {
        redirect(&target)
    } else {
        http::StatusCode::BAD_REQUEST.into_response()
    }
}

fn find(shop: &Shop, id: &str) -> Result<Arc<Provider>, Failure> {
    let mut providers = shop.state.config.providers.iter();
    let found = providers.find(|provider| provider.id() == id);
    found.cloned().ok_or(Failure::NotFound)
}

/// From the settings, never from the request: the code must not be sent to another site.
fn redirect_uri(shop: &Shop, id: &str) -> Result<String, Failure> {
    let url = shop.config.public_url.as_deref().ok_or_else(|| {
        tracing::error!("identity providers need the setting public_url");
        Failure::Internal
    })?;
    Ok(format!("{url}/signin/oidc/{id}/callback"))
}

fn read_pending(shop: &Shop, headers: &HeaderMap) -> Option<Pending> {
    let cookie = shop.cookies().read(headers, COOKIE)?;
    let sealed = URL_SAFE_NO_PAD.decode(cookie).ok()?;
    let plain = shop.state.config.people.open(Purpose::Cookie, &sealed)?;
    let pending: Pending = serde_json::from_slice(&plain).ok()?;
    (pending.until_ms > shop.now().0).then_some(pending)
}

fn failed(provider: &Provider, error: &SignInError) -> Failure {
    tracing::warn!(provider = provider.id(), %error, "a sign-in at an identity provider failed");
    match error {
        SignInError::Unavailable(_) => problem(PageProblem::ProviderUnavailable),
        SignInError::Refused(_) | SignInError::Token(_) => problem(PageProblem::ProviderRefused),
    }
}

fn problem(problem: PageProblem) -> Failure {
    Failure::Page(http::StatusCode::BAD_GATEWAY, problem)
}
