//! The visitor's session: two cookies, and their renewal.
//!
//! The cookie `session` contains the access token, which the API accepts for 15 minutes. The cookie `renewal` contains
//! the secret that gets new access tokens for 30 days. Browsers drop the first one a minute before its token expires,
//! so a request without it and with the second one is the signal to renew.
//!
//! Organizers have a second session with their role for the pages below `/organizer`, so that the shop works for them
//! as for every buyer.
//!
//! With one session for all roles, or one that can be upgraded, a stolen buyer's session would run the sale and bypass
//! passkeys. Signing out ends both.

use api_types::accounts::{RenewalRequest, StartedSession};
use api_types::client::calls;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use http::{HeaderMap, HeaderValue};
use ledger::Timestamp;
use people::StaffRole;
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::shop::api_client::{Caller, Refusal};
use crate::shop::cookies::Cookies;

/// Shows the organizer's pages in the menu. It grants nothing.
const MENU: &str = "menu";
/// The house that an organizer has chosen.
const HOUSE: &str = "house";
const HOUSE_LIFETIME_S: u64 = 366 * 24 * 3_600;
/// Where the organizer's pages begin.
pub const ORGANIZER: &str = "/organizer";
/// How long before its end an access token is no longer used.
const RENEW_EARLY_S: u64 = 60;

/// A part of the site with sessions of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SitePart {
    Shop,
    Organizer,
}

impl SitePart {
    /// The part to which a page of this site belongs. A form that waits until its sender has signed in (`/resume`)
    /// belongs to that of its own page.
    pub fn of(path: &str) -> Self {
        if let Some(query) = path.strip_prefix("/resume?") {
            let mut fields = form_urlencoded::parse(query.as_bytes());
            let page = fields.find(|(name, _)| name == "to");
            return match page {
                Some((_, page)) if page.starts_with(ORGANIZER) => Self::of(&page),
                _ => Self::Shop,
            };
        }
        let rest = path.strip_prefix(ORGANIZER);
        if rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#'])) {
            Self::Organizer
        } else {
            Self::Shop
        }
    }

    /// The role of its sessions; `None` for buyers.
    pub fn role(self) -> Option<StaffRole> {
        match self {
            Self::Shop => None,
            Self::Organizer => Some(StaffRole::Organizer),
        }
    }

    /// The names of the cookies with access token and renewal secret.
    fn cookies(self) -> [&'static str; 2] {
        match self {
            Self::Shop => ["session", "renewal"],
            Self::Organizer => ["organizer", "organizer_renewal"],
        }
    }
}

/// The visitor's session according to a request's cookies.
pub enum Session {
    SignedOut,
    SignedIn {
        token: String,
    },
    /// The session could not be renewed now. The visitor may be signed in.
    Unavailable(Refusal),
}

/// Reads the session of a request, and renews it if its access token is about to expire. Also returns the cookies that
/// the response has to set.
pub async fn read(
    cookies: Cookies,
    caller: &Caller,
    headers: &HeaderMap,
    now: Timestamp,
    site_part: SitePart,
) -> (Session, Vec<HeaderValue>) {
    let [access, renewal] = site_part.cookies();
    if let Some(token) = cookies.read(headers, access) {
        let token = token.to_owned();
        return (Session::SignedIn { token }, Vec::new());
    }
    let Some(renewal) = cookies.read(headers, renewal) else {
        return (Session::SignedOut, Vec::new());
    };
    let request = RenewalRequest {
        renewal_token: renewal.to_owned(),
    };
    // Repeating a renewal returns another token and changes nothing, so it needs no key.
    match caller.send(calls::session_renew(&request)).await {
        Ok(StartedSession { token, expires_at, .. }) => {
            let cookie = access_cookie(cookies, site_part, &token, &expires_at, now);
            (Session::SignedIn { token }, cookie.into_iter().collect())
        }
        Err(refusal) if !refusal.is_final() => (Session::Unavailable(refusal), Vec::new()),
        Err(_) => (Session::SignedOut, end(cookies, site_part)),
    }
}

/// The cookies that begin a session. Every way to sign in uses them.
pub fn begin(cookies: Cookies, site_part: SitePart, session: &StartedSession, now: Timestamp) -> Vec<HeaderValue> {
    let lifetime = seconds_until(&session.session_until, now);
    let renewal = cookies.write(site_part.cookies()[1], &session.renewal_token, lifetime);
    let access = access_cookie(cookies, site_part, &session.token, &session.expires_at, now);
    access.into_iter().chain(renewal).collect()
}

/// The cookies that end the session of a part of the site in this browser.
pub fn end(cookies: Cookies, site_part: SitePart) -> Vec<HeaderValue> {
    let removed = site_part.cookies().map(|name| cookies.write(name, "", 0));
    removed.into_iter().flatten().collect()
}

/// The cookies that end all sessions in this browser.
pub fn end_all(cookies: Cookies) -> Vec<HeaderValue> {
    let menu = cookies.write(MENU, "", 0);
    let house = choose_house(cookies, "");
    let sessions = [SitePart::Shop, SitePart::Organizer].map(|site_part| end(cookies, site_part));
    let sessions = sessions.into_iter().flatten();
    sessions.chain(menu).chain(house).collect()
}

/// The house for which a request of an organizer speaks. The API refuses those of others.
pub fn house(cookies: Cookies, headers: &HeaderMap, site_part: SitePart) -> Option<&str> {
    let house = cookies.read(headers, HOUSE);
    house.filter(|_| site_part == SitePart::Organizer)
}

/// The cookie that chooses a house. An empty id leaves the choice to the API.
pub fn choose_house(cookies: Cookies, id: &str) -> Option<HeaderValue> {
    let lifetime = if id.is_empty() { 0 } else { HOUSE_LIFETIME_S };
    cookies.write(HOUSE, id, lifetime)
}

/// Whether the menu leads to the organizer's pages.
pub fn has_menu(cookies: Cookies, headers: &HeaderMap) -> bool {
    cookies.read(headers, MENU).is_some()
}

/// The cookie that adds the organizer's pages to the menu, if the person has that role.
pub async fn menu(cookies: Cookies, caller: &Caller, session: &StartedSession, now: Timestamp) -> Option<HeaderValue> {
    let caller = caller.with_token(&session.token);
    // Without an answer, the account's page still leads there.
    let person = caller.send(calls::me_show()).await.ok()?;
    organizer_menu(cookies, session, now).filter(|_| person.is_organizer())
}

/// Like [`menu`], for a person who is known to be an organizer.
pub fn organizer_menu(cookies: Cookies, session: &StartedSession, now: Timestamp) -> Option<HeaderValue> {
    let lifetime = seconds_until(&session.session_until, now);
    cookies.write(MENU, "organizer", lifetime)
}

/// A name for the person whose token this is: the same in each of their sessions, and of no use to others. Empty if the
/// token has no subject.
pub fn person(token: &str) -> String {
    let claims = claims(token);
    let Some(subject) = claims["sub"].as_str() else {
        return String::new();
    };
    let hash = Sha256::digest(format!("usher kept {} {subject}", claims["iss"]));
    text::hex(&hash[..8])
}

/// A name for the session whose token this is. It stays when the token is renewed, and ends with a sign-out or an
/// erasure.
pub fn name(token: &str) -> String {
    let claims = claims(token);
    let [issuer, subject, session] = ["iss", "sub", "sid"].map(|it| &claims[it]);
    let hash = Sha256::digest(format!("usher session {issuer} {subject} {session}"));
    text::hex(&hash[..8])
}

/// The claims of a token, which are not verified.
fn claims(token: &str) -> Value {
    let payload = token.split('.').nth(1).unwrap_or_default();
    let claims = URL_SAFE_NO_PAD.decode(payload).unwrap_or_default();
    serde_json::from_slice(&claims).unwrap_or_default()
}

fn access_cookie(
    cookies: Cookies,
    site_part: SitePart,
    token: &str,
    expires_at: &str,
    now: Timestamp,
) -> Option<HeaderValue> {
    let lifetime = seconds_until(expires_at, now).saturating_sub(RENEW_EARLY_S);
    cookies.write(site_part.cookies()[0], token, lifetime)
}

fn seconds_until(time: &str, now: Timestamp) -> u64 {
    let at = text::parse_time(time).map_or(0, |time| time.0);
    at.saturating_sub(now.0) / 1_000
}
