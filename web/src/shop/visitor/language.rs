//! The visitor's language.

use http::{HeaderMap, header};
use locale::Table;

use super::session::SitePart;
use crate::shop::cookies::Cookies;
use crate::shop::texts::Language;
use crate::texts::TABLES;

/// Name of the cookie with the chosen language.
pub const COOKIE: &str = "language";

/// Whether the pages of a part of the site exist in a language. The back office is translated less often than the shop.
pub fn is_offered(language: Language, site_part: SitePart) -> bool {
    let is_main = |table: &&Table| table.name == "back-office/organizer";
    let mut main = TABLES.iter().filter(is_main);
    site_part == SitePart::Shop || main.any(|table| table.is_translated(language))
}

/// The language that the visitor has chosen, or else the one that the browser prefers.
pub fn read(cookies: Cookies, headers: &HeaderMap, site_part: SitePart) -> Language {
    let chosen = cookies.read(headers, COOKIE).and_then(Language::parse);
    let chosen = chosen.filter(|it| is_offered(*it, site_part));
    let language = chosen.unwrap_or_else(|| preferred(accepted(headers), site_part));
    language.without_region()
}

/// A language with the numbers of the region for which the browser asks in it.
pub fn in_region(language: Language, headers: &HeaderMap) -> Language {
    let language = language.without_region();
    let regional = best(accepted(headers), |it| it.without_region() == language);
    regional.unwrap_or(language)
}

fn accepted(headers: &HeaderMap) -> &str {
    let accepted = headers.get(header::ACCEPT_LANGUAGE);
    accepted.and_then(|value| value.to_str().ok()).unwrap_or("")
}

/// English if the part of the site has none of the accepted languages.
pub fn preferred(accepted: &str, site_part: SitePart) -> Language {
    best(accepted, |it| is_offered(it, site_part)).unwrap_or(Language::EN)
}

/// The fitting language with the highest weight in `Accept-Language`.
fn best(accepted: &str, fits: impl Fn(Language) -> bool) -> Option<Language> {
    let mut best = (0.0, None);
    for item in accepted.split(',') {
        let (code, weight) = item.split_once(';').unwrap_or((item, "q=1"));
        let weight = weight.trim().strip_prefix("q=");
        let weight: f32 = weight.and_then(|it| it.parse().ok()).unwrap_or(0.0);
        if weight > best.0
            && let Some(language) = Language::parse(code)
            && fits(language)
        {
            best = (weight, Some(language));
        }
    }
    best.1
}
