//! The filter of a list: in the query of the page, and in a cookie for the next visit.

use api_types::lists::ListQuery;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue};
use locale::format::known;
use web::shop::cookies::Cookies;
use web::shop::visitor::session::person;
use web::shop::{Caller, Failure, Form};

use crate::organizer::form_state::FormState;

const COOKIE: &str = "lists";
const REMEMBERED_S: u64 = 180 * 24 * 3_600;
/// Fields of the filter, named like the parameters of the API.
const FIELDS: [&str; 10] = [
    "from",
    "to",
    "day",
    "category",
    "block",
    "ticket_type",
    "state",
    "checked_in",
    "text",
    "without_email",
];
/// The search text is not kept because it names a person, and other dates belong to one event.
const FORGOTTEN: [&str; 3] = ["text", "event", "too_long"];

/// The fields in the query of a page's address.
pub fn query_fields(path: &str) -> Form {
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
        Some(query_fields(&format!("?{}", String::from_utf8(query).ok()?)))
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

/// The filter as a query of the API.
///
/// # Errors
/// `without_email` is neither `true` nor `false`.
pub fn api_query(event: &str, dates: &[String], input: &FormState) -> Result<ListQuery, Failure> {
    let events = std::iter::once(event).chain(dates.iter().map(String::as_str));
    let field = |name: &str| known(input.text(name));
    let without_email = field("without_email").map(|value| value.parse());
    Ok(ListQuery {
        events: events.collect::<Vec<_>>().join(","),
        from: field("from"),
        to: field("to"),
        day: field("day"),
        category: field("category"),
        block: field("block"),
        ticket_type: field("ticket_type"),
        state: field("state"),
        checked_in: field("checked_in"),
        text: field("text"),
        without_email: without_email.transpose().map_err(|_| Failure::BadForm)?,
        ..ListQuery::default()
    })
}

/// The same choice as a query of the pages.
pub fn page_query(list: &str, dates: &[String], input: &FormState) -> String {
    let fields = FIELDS.into_iter().map(|name| (name, input.text(name)));
    let dates = dates.iter().map(|date| ("event", date.as_str()));
    let all = std::iter::once(("list", list)).chain(fields).chain(dates);
    form_urlencoded::Serializer::new(String::new())
        .extend_pairs(all.filter(|(_, value)| !value.is_empty()))
        .finish()
}
