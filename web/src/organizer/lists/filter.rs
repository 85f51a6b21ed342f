//! What a filter has chosen: in the address of the page, and in a cookie for the next time.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue};

use crate::organizer::typed::Typed;
use crate::shop::api_client::Caller;
use crate::shop::cookies::Cookies;
use crate::shop::own_path::encode;
use crate::shop::visitor::Form;
use crate::shop::visitor::session::person;

const COOKIE: &str = "lists";
const REMEMBERED_S: u64 = 180 * 24 * 3_600;
/// Parameters of the API.
const FIELDS: [&str; 9] = [
    "from",
    "to",
    "category",
    "block",
    "ticket_type",
    "state",
    "checked_in",
    "text",
    "without_email",
];
/// What somebody was looked for by is not kept, and other dates belong to one event.
const FORGOTTEN: [&str; 3] = ["text", "event", "too_long"];

/// The fields in the query of a page's address.
pub fn asked(path: &str) -> Form {
    let query = path.split_once('?').map_or("", |(_, query)| query);
    let fields = form_urlencoded::parse(query.as_bytes()).into_owned();
    Form(fields.filter(|(_, value)| !value.is_empty()).collect())
}

/// The filter that this person has used last in this browser.
pub fn remembered(cookies: Cookies, headers: &HeaderMap, caller: &Caller) -> Form {
    let read = || {
        let (owner, query) = cookies.read(headers, COOKIE)?.split_once('.')?;
        let is_own = owner == person(caller.token.as_deref()?);
        let query = URL_SAFE_NO_PAD.decode(query).ok().filter(|_| is_own)?;
        Some(asked(&format!("?{}", String::from_utf8(query).ok()?)))
    };
    read().unwrap_or_default()
}

/// The cookie for [`remembered`].
pub fn remember(cookies: Cookies, caller: &Caller, fields: &Form) -> Option<HeaderValue> {
    let kept = fields.0.iter();
    let kept = kept.filter(|(name, _)| !FORGOTTEN.contains(&name.as_str()));
    let query = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(kept)
        .finish();
    let owner = person(caller.token.as_deref()?);
    let value = format!("{owner}.{}", URL_SAFE_NO_PAD.encode(&query));
    cookies.write(COOKIE, &value, REMEMBERED_S)
}

/// Path of the API for a list with this filter.
pub fn api_path(list: &str, event: &str, dates: &[String], typed: &Typed, more: &str) -> String {
    let dates = dates.iter().map(|date| format!(",{}", encode(date)));
    let dates: String = dates.collect();
    let fields = FIELDS
        .into_iter()
        .filter(|name| !typed.text(name).is_empty());
    let fields = fields.map(|name| format!("&{name}={}", encode(typed.text(name))));
    let fields: String = fields.collect();
    let list = encode(list);
    format!("/api/v1/organizer/lists/{list}?events={event}{dates}{fields}{more}")
}

/// The same choice as a query of the pages.
pub fn page_query(list: &str, dates: &[String], typed: &Typed) -> String {
    let fields = FIELDS.into_iter().map(|name| (name, typed.text(name)));
    let dates = dates.iter().map(|date| ("event", date.as_str()));
    let all = std::iter::once(("list", list)).chain(fields).chain(dates);
    form_urlencoded::Serializer::new(String::new())
        .extend_pairs(all.filter(|(_, value)| !value.is_empty()))
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_remembers_the_filter_of_its_person_without_names() {
        let cookies = Cookies {
            has_prefix: false,
            secure: false,
        };
        let token = |subject: &str| {
            let claims = format!(r#"{{"iss":"x","sub":"{subject}"}}"#);
            format!("a.{}.b", URL_SAFE_NO_PAD.encode(claims))
        };
        let caller = |subject| Caller::default().with_token(&token(subject));
        let fields = asked("/x?category=Loge+%26+Rang&text=Olsen&from=&event=7");
        let cookie = remember(cookies, &caller("olga"), &fields).expect("it is short");
        let cookie = cookie
            .to_str()
            .expect("text")
            .split(';')
            .next()
            .map(str::to_owned);
        let mut headers = HeaderMap::new();
        let cookie = HeaderValue::from_str(&cookie.expect("a value")).expect("plain");
        headers.insert(http::header::COOKIE, cookie);
        let known = remembered(cookies, &headers, &caller("olga"));
        assert_eq!(known.0, [("category".to_owned(), "Loge & Rang".to_owned())]);
        assert!(remembered(cookies, &headers, &caller("otto")).0.is_empty());
    }
}
