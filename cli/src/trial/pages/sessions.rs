//! Sign-ins without credentials.
//!
//! The shop and the back office have separate cookies, so a browser is the visitor in one and the organizer in the
//! other.

use api_types::accounts::{RenewalRequest, StartedSession};
use api_types::client::calls;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, header};
use web::shop::cookies::Cookies;
use web::shop::visitor::session::{self, SitePart};

use crate::trial::api::Error;
use crate::trial::samples::{self, VISITOR_EMAIL, VISITOR_NAME};
use crate::trial::shared::Trial;

/// The trial has no TLS.
const COOKIES: Cookies = Cookies {
    has_prefix: false,
    secure: false,
};

pub struct SignIn {
    pub token: String,
    cookies: Vec<HeaderValue>,
}

impl SignIn {
    fn new(trial: &Trial, site_part: SitePart, started: StartedSession) -> Self {
        Self {
            cookies: session::begin(COOKIES, site_part, &started, trial.context.backend.now()),
            token: started.token,
        }
    }

    /// Adds the session's cookies to a response.
    pub fn begin(self, mut response: Response) -> Response {
        for cookie in self.cookies {
            response.headers_mut().append(header::SET_COOKIE, cookie);
        }
        response
    }
}

/// Signs in to the shop. A browser that has signed in with another email address keeps that account.
pub async fn visitor(trial: &Trial, headers: &HeaderMap) -> Result<SignIn, Error> {
    let started = match renew(trial, headers, "renewal").await? {
        Some(started) => started,
        None => trial.api.sign_in(VISITOR_EMAIL, VISITOR_NAME).await?,
    };
    Ok(SignIn::new(trial, SitePart::Shop, started))
}

/// Signs in to the back office of the sample house, whichever member and house the browser had before.
pub async fn organizer(trial: &Trial, headers: &HeaderMap) -> Result<SignIn, Error> {
    let started = match renew(trial, headers, "organizer_renewal").await? {
        Some(started) if started.email == samples::ORGANIZER_EMAIL => started,
        _ => samples::organizer_session(&trial.api).await?,
    };
    let mut sign_in = SignIn::new(trial, SitePart::Organizer, started);
    sign_in.cookies.extend(session::choose_house(COOKIES, ""));
    Ok(sign_in)
}

/// The session of the browser's `cookie`. `None` if it has ended, or is that of an earlier trial.
async fn renew(trial: &Trial, headers: &HeaderMap, cookie: &str) -> Result<Option<StartedSession>, Error> {
    let Some(secret) = COOKIES.read(headers, cookie) else {
        return Ok(None);
    };
    let request = RenewalRequest {
        renewal_token: secret.to_owned(),
    };
    match trial.api.send(calls::session_renew(&request)).await {
        Err(Error::Refused { refusal, .. }) if refusal.is_final() => Ok(None),
        renewed => renewed.map(Some),
    }
}
