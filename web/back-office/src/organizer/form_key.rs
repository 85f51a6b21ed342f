//! Idempotency keys of forms that create something.
//!
//! The browser's back button loads a private page again, so a key that is chosen on each load would create a duplicate.
//! The key is therefore part of the page's URL. The same input then finds what it has created, and other input needs a
//! second confirmation.

use api_types::problem::Code;
use web::shop::{Failure, Refusal, Visitor};

use super::form_state::FormState;
use crate::texts::OrganizerTexts;

/// The name of the query parameter and of the hidden field.
const FIELD: &str = "key";
/// A URL with an older key is a bookmark, and opens a new form. The API binds a key for 24 hours.
const LIFETIME_MS: u64 = 12 * 3_600_000;
/// A key in a URL has this many hexadecimal digits. The first ones are the time of its creation, and the rest is
/// random.
const DIGITS: usize = 32;
const TIME_DIGITS: usize = 12;

/// The key in the page's URL.
///
/// # Errors
/// Without a current key, a redirect to the same page with a new one.
pub fn of_url(visitor: &Visitor) -> Result<String, Failure> {
    let (path, query) = visitor.path.split_once('?').unwrap_or((&visitor.path, ""));
    let (now, prefix) = (visitor.shop.now().0, format!("{FIELD}="));
    let mut keys = query.split('&').filter_map(|it| it.strip_prefix(&prefix));
    let is_current = |key: &&str| created_at(key).is_some_and(|at| at.abs_diff(now) < LIFETIME_MS);
    if let Some(key) = keys.find(is_current) {
        return Ok(key.to_owned());
    }
    let random = visitor.shop.new_key();
    let key = format!("{now:0TIME_DIGITS$x}{}", &random[TIME_DIGITS..]);
    // The visitor's path is `/` if the request's is not safe for a redirect.
    if path == "/" {
        return Ok(key);
    }
    let others = query.split('&');
    let others = others.filter(|it| !it.is_empty() && !it.starts_with(&prefix));
    let others: String = others.flat_map(|it| [it, "&"]).collect();
    Err(Failure::Redirect(format!("{path}?{others}{prefix}{key}")))
}

fn created_at(key: &str) -> Option<u64> {
    let is_key = key.len() == DIGITS && key.bytes().all(|it| it.is_ascii_hexdigit());
    u64::from_str_radix(key.get(..TIME_DIGITS).filter(|_| is_key)?, 16).ok()
}

/// The key of a form that is shown again: the same one, unless it is missing or used.
pub fn of_input(visitor: &Visitor, input: &FormState) -> String {
    match input.get(FIELD) {
        key if key.is_empty() || input.has_error(FIELD) => visitor.shop.new_key(),
        key => key.to_owned(),
    }
}

/// The field and the reason for [`FormState::refuse`], if the key has already created something else. `fields::summary`
/// shows it.
pub fn explain(visitor: &Visitor, refusal: &Refusal) -> Option<(&'static str, &'static str)> {
    let why = OrganizerTexts::of(visitor.language).sent_before;
    refusal.is(Code::IDEMPOTENCY_KEY_REUSED).then_some((FIELD, why))
}
