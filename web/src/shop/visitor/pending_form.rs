//! A form that a visitor has sent before signing in. A cookie keeps it until then, so that chosen seats are not lost.
//!
//! The form has its idempotency key, so sending it twice has one effect.

use catalogue::text;
use http::{HeaderMap, HeaderValue};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::Form;
use crate::shop::cookies::{Cookies, VALUE_BYTES_MAX};
use crate::shop::own_path::{encode, own_path};
use crate::shop::packed::{pack, unpack};

const COOKIE: &str = "form";
const LIFETIME_S: u64 = 1_800;

#[derive(Serialize, Deserialize)]
pub struct PendingForm {
    pub path: String,
    pub fields: Vec<(String, String)>,
    /// Hash of the page that is shown without the form.
    back: String,
}

impl PendingForm {
    /// The path to show after signing in, and the cookie with the form. Without a form, or if it is too large, there is
    /// no cookie, and the path is `back`.
    pub(super) fn keep(cookies: Cookies, path: &str, form: &Form, back: &str) -> (String, Option<HeaderValue>) {
        let pending = Self {
            path: path.to_owned(),
            fields: form.0.clone(),
            back: hash(back),
        };
        // The secret key of a bucket is never sent back to a browser.
        let is_kept = !form.0.is_empty() && form.get("secret_key").is_empty();
        let value = is_kept.then(|| pack(&pending, VALUE_BYTES_MAX)).flatten();
        match value.and_then(|value| cookies.write(COOKIE, &value, LIFETIME_S)) {
            Some(cookie) => (format!("/resume?to={}", encode(back)), Some(cookie)),
            None => (back.to_owned(), None),
        }
    }

    /// The form that the browser keeps for the page `back`, if any. A browser has one such cookie, which another tab
    /// can replace.
    pub fn read(cookies: Cookies, headers: &HeaderMap, back: &str) -> Option<Self> {
        let pending: Self = unpack(cookies.read(headers, COOKIE)?)?;
        let path = own_path(&pending.path).to_owned();
        let is_meant = pending.back == hash(back);
        is_meant.then_some(Self { path, ..pending })
    }

    /// The cookie that removes it.
    pub fn forget(cookies: Cookies) -> Option<HeaderValue> {
        cookies.write(COOKIE, "", 0)
    }
}

/// The page's address can be too long to share a cookie with the form.
fn hash(back: &str) -> String {
    text::hex(&Sha256::digest(back)[..8])
}
