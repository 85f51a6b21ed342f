//! Reading and writing cookies.
//!
//! With an https address, names begin with `__Host-`: browsers then accept the cookie only over TLS, for this host
//! alone and without a `Domain`, so no other subdomain can set it. Over plain http, as in development, browsers would
//! refuse both that prefix and `Secure`.

use http::{HeaderMap, HeaderValue, header};

/// With a renewed session and the other headers of a page, a longer value would exceed the 4 kB that proxies read.
pub const VALUE_BYTES_MAX: usize = 2_400;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cookies {
    /// The shop's address is known to begin with https.
    pub has_prefix: bool,
    /// Browsers send them over TLS only.
    pub secure: bool,
}

impl Cookies {
    /// The value of the cookie `name`, if the browser has sent it.
    pub fn read<'a>(self, headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
        let name = self.full_name(name);
        let value = pairs(headers).find_map(|pair| {
            let rest = pair.strip_prefix(name.as_bytes())?;
            rest.strip_prefix(b"=")
        });
        std::str::from_utf8(value?).ok().filter(|it| it.is_ascii())
    }

    /// The values of the cookies whose names begin with `prefix`. Browsers send the oldest first.
    pub fn read_all<'a>(self, headers: &'a HeaderMap, prefix: &str) -> Vec<&'a str> {
        let prefix = self.full_name(prefix);
        let own = pairs(headers).filter(|pair| pair.starts_with(prefix.as_bytes()));
        let own = own.filter_map(|pair| std::str::from_utf8(pair).ok()?.split_once('='));
        own.map(|(_, value)| value).collect()
    }

    /// The `Set-Cookie` header that stores `value` for `max_age_s` seconds; 0 removes the cookie. The cookie is
    /// invisible to scripts, and absent from requests that other sites send.
    ///
    /// Values consist of letters, digits, `-`, `_` and `.`. `None` for any other value, and above [`VALUE_BYTES_MAX`].
    pub fn write(self, name: &str, value: &str, max_age_s: u64) -> Option<HeaderValue> {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
        if value.len() > VALUE_BYTES_MAX || !value.bytes().all(is_plain) {
            return None;
        }
        let name = self.full_name(name);
        let secure = if self.secure { "; Secure" } else { "" };
        let cookie = format!("{name}={value}; Path=/; Max-Age={max_age_s}; HttpOnly; SameSite=Lax{secure}");
        HeaderValue::try_from(cookie).ok()
    }

    fn full_name(self, name: &str) -> String {
        let prefix = if self.has_prefix { "__Host-" } else { "" };
        format!("{prefix}usher_{name}")
    }
}

/// Each `name=value`. Cookies that other sites of the domain have set can have any bytes.
fn pairs(headers: &HeaderMap) -> impl Iterator<Item = &[u8]> {
    let lines = headers.get_all(header::COOKIE).into_iter();
    let pairs = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    pairs.map(<[u8]>::trim_ascii)
}
