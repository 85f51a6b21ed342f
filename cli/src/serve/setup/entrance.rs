//! Access to the setup over HTTP: the page of the link, and the guard of the steps.
//!
//! Opening the link only gives the browser a cookie, and the button on its page binds the link to that cookie. So a
//! messenger's preview does not use the link up, and a button that is pressed twice binds the same browser twice.

use std::sync::Arc;

use askama::Template;
use axum::body::{Body, to_bytes};
use axum::extract::{RawQuery, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderMap, StatusCode, header};
use jiff::Timestamp;
use web::shop::cookies::Cookies;
use web::shop::visitor::same_origin::is_same_origin;

use super::form::Form;
use super::link::{self, Access, Admission};
use super::open::enter_shop;
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};
use super::stop::Stop;
use crate::CliError;

pub const PATH: &str = "/setup";

const COOKIES: Cookies = Cookies {
    has_prefix: true,
    secure: true,
};
const COOKIE: &str = "setup";
/// The cookie outlives the link, so that its browser can be told that the link has expired.
const COOKIE_AGE_S: u64 = 7 * 24 * 3_600;
const BEGIN_BYTES_MAX: usize = 1 << 10;
/// Enough for four legal texts of the greatest length in Latin script.
const STEP_BYTES_MAX: usize = 4 << 20;

#[derive(Template)]
#[template(path = "setup/begin.html")]
struct BeginPage<'a> {
    domain: &'a str,
    token: &'a str,
}

fn access(setup: &Setup) -> Result<Access, CliError> {
    Access::load(&setup.draft.dir, Timestamp::now())
}

fn next_step(setup: &Setup) -> Result<Response, Stop> {
    Ok(redirect(Step::next(&setup.draft.answers()?).path()))
}

async fn read_form(setup: &Setup, headers: &HeaderMap, body: Body, bytes_max: usize) -> Result<Form, Stop> {
    if !is_same_origin(headers, Some(&setup.draft.site.domain.url())) {
        return Err(Stop::ForeignForm);
    }
    let bytes = to_bytes(body, bytes_max).await;
    Ok(Form::parse(&bytes.map_err(|_| Stop::UnreadableForm)?))
}

/// The page of the link. It changes nothing on the machine.
pub async fn show(
    State(setup): State<Arc<Setup>>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, Stop> {
    let query = Form::parse(query.unwrap_or_default().as_bytes());
    let (token, cookie) = (query.get("token"), COOKIES.read(&headers, COOKIE));
    if token.is_empty() {
        access(&setup)?.of_browser(cookie)?;
        return next_step(&setup);
    }
    if access(&setup)?.of_link(token, cookie)? == Admission::Continue {
        return next_step(&setup);
    }
    let domain = setup.draft.site.domain.host();
    let mut response = html(StatusCode::OK, &BeginPage { domain, token });
    let cookie = COOKIES.write(COOKIE, &link::new_cookie(cookie), COOKIE_AGE_S);
    let cookie = cookie.expect("hex digits and a dot are a valid cookie");
    response.headers_mut().insert(header::SET_COOKIE, cookie);
    Ok(response)
}

/// Binds the link to the browser.
pub async fn begin(State(setup): State<Arc<Setup>>, headers: HeaderMap, body: Body) -> Result<Response, Stop> {
    let form = read_form(&setup, &headers, body, BEGIN_BYTES_MAX).await?;
    let (token, cookie) = (form.get("token"), COOKIES.read(&headers, COOKIE));
    // A request without a valid link does not wait for the turn.
    access(&setup)?.of_link(token, cookie)?;
    let _turn = setup.turn.lock().await;
    let access = access(&setup)?;
    if access.of_link(token, cookie)? == Admission::Begin {
        let cookie = cookie.filter(|it| !it.is_empty()).ok_or(Stop::NoCookie)?;
        if !access.is_last_browser(cookie) {
            setup.draft.hand_over()?;
        }
        link::bind(&setup.draft.dir, token, cookie)?;
    }
    next_step(&setup)
}

/// Lets only the bound browser reach the steps, and gives their handlers a [`Visit`] and the submitted [`Form`].
pub async fn guard(State(setup): State<Arc<Setup>>, request: Request, next: Next) -> Result<Response, Stop> {
    if request.method().is_safe() {
        return visit(&setup, request, next).await;
    }
    let (mut parts, body) = request.into_parts();
    access(&setup)?.of_browser(COOKIES.read(&parts.headers, COOKIE))?;
    let form = read_form(&setup, &parts.headers, body, STEP_BYTES_MAX).await?;
    parts.extensions.insert(form);
    // A browser abandons its request when the button is pressed again. The task still stores what the request has
    // caused elsewhere, such as the secret of a new webhook.
    let task = tokio::spawn(async move {
        let _turn = setup.turn.lock().await;
        match setup.opened.get() {
            Some(opened) => Ok(enter_shop(opened)),
            None => visit(&setup, Request::from_parts(parts, Body::empty()), next).await,
        }
    });
    let ended = task.await;
    ended.map_err(|error| CliError::Failed(error.to_string()))?
}

async fn visit(setup: &Setup, mut request: Request, next: Next) -> Result<Response, Stop> {
    let time_left = access(setup)?.of_browser(COOKIES.read(request.headers(), COOKIE))?;
    let answers = setup.draft.answers()?;
    let furthest = Step::next(&answers);
    let Some(step) = Step::of_path(request.uri().path()).filter(|step| *step <= furthest) else {
        return Ok(redirect(furthest.path()));
    };
    request.extensions_mut().insert(Visit {
        step,
        answers,
        minutes_left: (time_left.as_secs() + 59) / 60,
    });
    Ok(next.run(request).await)
}
