//! The visitor's language.

use http::{HeaderMap, header};

use super::session::Area;
use crate::shop::cookies::Cookies;
use crate::shop::texts::Language;
use crate::texts::OrganizerTexts;

/// Name of the cookie with the chosen language.
pub const COOKIE: &str = "language";

/// Whether an area's pages exist in a language. The back office is translated less often than the shop.
pub fn is_offered(language: Language, area: Area) -> bool {
    area == Area::Shop || OrganizerTexts::TABLE.is_translated(language)
}

/// The language that the visitor has chosen, or else the one that the browser prefers.
pub fn read(cookies: Cookies, headers: &HeaderMap, area: Area) -> Language {
    let chosen = cookies.read(headers, COOKIE).and_then(Language::parse);
    chosen
        .filter(|it| is_offered(*it, area))
        .unwrap_or_else(|| {
            let accepted = headers.get(header::ACCEPT_LANGUAGE);
            preferred(
                accepted.and_then(|value| value.to_str().ok()).unwrap_or(""),
                area,
            )
        })
}

/// The known language with the highest weight in `Accept-Language`; English if there is none.
fn preferred(accepted: &str, area: Area) -> Language {
    let mut best = (0.0, Language::EN);
    for item in accepted.split(',') {
        let (code, weight) = item.split_once(";q=").unwrap_or((item, "1"));
        let weight = weight.trim().parse().unwrap_or(0.0);
        if let Some(language) = Language::parse(code)
            && weight > best.0
            && is_offered(language, area)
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
            ("", Language::EN),
            ("de", Language::DE),
            ("de-AT,de;q=0.9,en;q=0.8", Language::DE),
            ("fr, de;q=0.5, en;q=0.7", Language::EN),
            ("de;q=0, fr", Language::EN),
            ("\u{e4}", Language::EN),
        ] {
            assert_eq!(preferred(accepted, Area::Organizer), expected, "{accepted}");
        }
        for (accepted, expected) in [
            ("fr-CA, de;q=0.5", "fr"),
            ("en-us", "en-US"),
            ("en-GB", "en"),
            ("frr", "en"),
        ] {
            assert_eq!(preferred(accepted, Area::Shop).code(), expected);
        }
    }
}
