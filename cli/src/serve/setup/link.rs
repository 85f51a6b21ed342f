//! The setup link, and the browser to which it is bound.
//!
//! Only hashes of the link's token and of the browser's cookie are stored. The link and the binding have a file each,
//! because `usher setup-link` writes the first from another process: a binding that is written at the same time cannot
//! bring a replaced link back.

use std::io::ErrorKind;

use catalogue::text;
use jiff::{SignedDuration, Timestamp};
use ops::entropy::random_hex;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use crate::CliError;
use crate::serve::directory::ShopDir;

pub const VALIDITY: SignedDuration = SignedDuration::from_hours(1);

const LINK_FILE: &str = "link.json";
const BINDING_FILE: &str = "browser.json";
/// Older links are reported as unknown.
const REPLACED_MAX: usize = 20;
const SECRET_BYTES: usize = 16;

/// Why a request gets no access to the setup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denial {
    /// No such link was printed.
    Unknown,
    Expired,
    /// A newer link was printed.
    Replaced,
    /// The link is bound to another browser.
    OtherBrowser,
    /// The browser has not begun the setup.
    NoLink,
}

/// What a valid link allows a browser to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The link is not bound yet.
    Begin,
    /// The link is bound to this browser.
    Continue,
}

#[derive(Default, Serialize, Deserialize)]
struct Link {
    token_hash: String,
    expires_at_s: i64,
    /// The newest first.
    replaced_hashes: Vec<String>,
}

#[derive(Default, Serialize, Deserialize)]
struct Binding {
    token_hash: String,
    cookie_hash: String,
    /// Of the part of the cookie that a new link keeps.
    #[serde(default)]
    browser_hash: String,
}

/// The stored link and binding at one time.
pub struct Access {
    link: Link,
    binding: Binding,
    now: Timestamp,
}

fn random_secret() -> String {
    random_hex(SECRET_BYTES)
}

/// The cookie for a browser that opens a link which is not bound yet.
///
/// The part before the dot stays, and identifies the browser. The rest is new, so that a copy of the former cookie
/// gives no access.
pub fn new_cookie(former: Option<&str>) -> String {
    let browser = former.and_then(browser_of);
    let browser = browser.map_or_else(random_secret, str::to_owned);
    format!("{browser}.{}", random_secret())
}

fn browser_of(cookie: &str) -> Option<&str> {
    let (browser, _) = cookie.split_once('.')?;
    let is_hex = browser.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_hex && browser.len() == 2 * SECRET_BYTES).then_some(browser)
}

/// Replaces the link, and returns the new token.
pub fn issue(dir: &ShopDir, now: Timestamp) -> Result<String, CliError> {
    let old: Link = read(dir, LINK_FILE)?;
    let replaced = [old.token_hash].into_iter().chain(old.replaced_hashes);
    let token = random_secret();
    let link = Link {
        token_hash: hash(&token),
        expires_at_s: now.as_second() + VALIDITY.as_secs(),
        replaced_hashes: replaced.take(REPLACED_MAX).collect(),
    };
    write(dir, LINK_FILE, &link)?;
    Ok(token)
}

/// Binds a link to a browser. The caller has got [`Admission::Begin`], and lets no other request bind meanwhile.
pub fn bind(dir: &ShopDir, token: &str, cookie: &str) -> Result<(), CliError> {
    let binding = Binding {
        token_hash: hash(token),
        cookie_hash: hash(cookie),
        browser_hash: browser_of(cookie).map(hash).unwrap_or_default(),
    };
    write(dir, BINDING_FILE, &binding)
}

impl Access {
    pub fn load(dir: &ShopDir, now: Timestamp) -> Result<Self, CliError> {
        Ok(Self {
            link: read(dir, LINK_FILE)?,
            binding: read(dir, BINDING_FILE)?,
            now,
        })
    }

    /// Decides about a browser that presents a link.
    pub fn of_link(&self, token: &str, cookie: Option<&str>) -> Result<Admission, Denial> {
        if !is_hash_of(&self.link.token_hash, token) {
            let mut replaced = self.link.replaced_hashes.iter();
            return Err(if replaced.any(|old| is_hash_of(old, token)) {
                Denial::Replaced
            } else {
                Denial::Unknown
            });
        }
        self.time_left()?;
        match (self.is_bound(), self.has_cookie(cookie)) {
            (false, _) => Ok(Admission::Begin),
            (true, true) => Ok(Admission::Continue),
            (true, false) => Err(Denial::OtherBrowser),
        }
    }

    /// Decides about a browser that asks for a step, and returns how long its access lasts.
    pub fn of_browser(&self, cookie: Option<&str>) -> Result<SignedDuration, Denial> {
        match (self.has_cookie(cookie), self.is_bound()) {
            (false, _) => Err(Denial::NoLink),
            (true, false) => Err(Denial::Replaced),
            (true, true) => self.time_left(),
        }
    }

    /// Whether this browser was the last one to which a link was bound.
    pub fn is_last_browser(&self, cookie: &str) -> bool {
        browser_of(cookie).is_some_and(|it| is_hash_of(&self.binding.browser_hash, it))
    }

    /// Whether a browser has access.
    pub fn is_in_use(&self) -> bool {
        self.is_bound() && self.time_left().is_ok()
    }

    fn is_bound(&self) -> bool {
        self.binding.token_hash == self.link.token_hash
    }

    fn has_cookie(&self, cookie: Option<&str>) -> bool {
        cookie.is_some_and(|cookie| is_hash_of(&self.binding.cookie_hash, cookie))
    }

    fn time_left(&self) -> Result<SignedDuration, Denial> {
        match self.link.expires_at_s.saturating_sub(self.now.as_second()) {
            left @ 1.. => Ok(SignedDuration::from_secs(left)),
            _ => Err(Denial::Expired),
        }
    }
}

fn hash(secret: &str) -> String {
    text::hex(&Sha256::digest(secret))
}

fn is_hash_of(stored: &str, secret: &str) -> bool {
    stored.as_bytes().ct_eq(hash(secret).as_bytes()).into()
}

/// A missing file gives the default, whose empty hashes match no secret.
fn read<T: Default + DeserializeOwned>(dir: &ShopDir, name: &str) -> Result<T, CliError> {
    let path = dir.setup().join(name);
    match std::fs::read(&path) {
        Ok(bytes) => serde_json::from_slice(&bytes).map_err(|error| {
            let path = path.display();
            CliError::Failed(format!(
                "{path} is damaged ({error}). Delete it, and run `usher setup-link`"
            ))
        }),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(T::default()),
        Err(source) => Err(CliError::File { path, source }),
    }
}

fn write(dir: &ShopDir, name: &str, value: &impl Serialize) -> Result<(), CliError> {
    let bytes = serde_json::to_vec(value).expect("strings and numbers can be written as JSON");
    dir.write(&dir.setup().join(name), &bytes)
}
