//! The visitor's language.

use http::{HeaderMap, header};

use crate::shop::cookies::Cookies;
use crate::shop::texts::Language;

/// Name of the cookie with the chosen language.
pub const COOKIE: &str = "language";

/// The language that the visitor has chosen, or else the one that the browser prefers.
pub fn read(cookies: Cookies, headers: &HeaderMap) -> Language {
    let chosen = cookies.read(headers, COOKIE).and_then(Language::parse);
    chosen.unwrap_or_else(|| {
        let accepted = headers.get(header::ACCEPT_LANGUAGE);
        preferred(accepted.and_then(|value| value.to_str().ok()).unwrap_or(""))
    })
}

/// The known language with the highest weight in `Accept-Language`; English if there is none.
fn preferred(accepted: &str) -> Language {
    let mut best = (0.0, Language::En);
    for item in accepted.split(',') {
        let (code, weight) = item.split_once(";q=").unwrap_or((item, "1"));
        let weight = weight.trim().parse().unwrap_or(0.0);
        if let Some(language) = Language::parse(code)
            && weight > best.0
        {
            best = (weight, language);
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_preferred_known_language_is_used() {
        for (accepted, expected) in [
            ("", Language::En),
            ("de", Language::De),
            ("de-AT,de;q=0.9,en;q=0.8", Language::De),
            ("fr, de;q=0.5, en;q=0.7", Language::En),
            ("de;q=0, fr", Language::En),
            ("\u{e4}", Language::En),
        ] {
            assert_eq!(preferred(accepted), expected, "{accepted}");
        }
    }
}
