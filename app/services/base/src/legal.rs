//! A shop's legal pages: legal notice, privacy policy, terms and contact. Each is a page of the organizer's own site,
//! or a text that the shop shows.

use http::Uri;
use locale::Language;

use crate::texts::LegalTexts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegalPage {
    Imprint,
    Privacy,
    Terms,
    Contact,
}

impl LegalPage {
    pub const ALL: [Self; 4] = [Self::Imprint, Self::Privacy, Self::Terms, Self::Contact];

    /// Name of the setting, and path of the page in the shop.
    pub fn name(self) -> &'static str {
        match self {
            Self::Imprint => "imprint",
            Self::Privacy => "privacy",
            Self::Terms => "terms",
            Self::Contact => "contact",
        }
    }

    pub fn title(self, language: Language) -> &'static str {
        let t = LegalTexts::of(language);
        match self {
            Self::Imprint => t.imprint,
            Self::Privacy => t.privacy,
            Self::Terms => t.terms,
            Self::Contact => t.contact,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// Address of a page, or of a mailbox with `mailto:`.
    At(String),
    /// Paragraphs are separated by empty lines.
    Text(String),
}

impl Statement {
    const CHARS_MAX: usize = 200_000;

    /// Reads a setting: a text, or a single word that is an address.
    ///
    /// # Errors
    /// The reason why the input is invalid.
    pub fn parse(given: &str) -> Result<Self, &'static str> {
        let given = given.trim();
        let is_word = !given.contains(char::is_whitespace);
        let is_page = |uri: Uri| {
            matches!(uri.scheme_str(), Some("https" | "http")) && uri.host().is_some_and(|host| !host.is_empty())
        };
        match given.split_once('@') {
            _ if given.is_empty() => Err("must not be empty: leave it out instead"),
            _ if given.chars().count() > Self::CHARS_MAX => Err("must have at most 200000 characters"),
            _ if given.starts_with("https://") || given.starts_with("http://") => {
                if is_word && given.parse().is_ok_and(is_page) {
                    Ok(Self::At(given.to_owned()))
                } else {
                    Err("is no valid address of a page")
                }
            }
            Some((name, host)) if is_word && given.is_ascii() && !name.is_empty() && host.contains('.') => {
                Ok(Self::At(format!("mailto:{given}")))
            }
            _ if is_word => {
                Err("must be the address of a page with https://, an e-mail address, or a text of several words")
            }
            _ => Ok(Self::Text(given.to_owned())),
        }
    }
}

/// The statements of a shop, in the order of [`LegalPage::ALL`].
#[derive(Clone, Debug, Default)]
pub struct Legal(pub Vec<(LegalPage, Statement)>);

impl Legal {
    pub fn get(&self, page: LegalPage) -> Option<&Statement> {
        let mut pages = self.0.iter();
        pages.find_map(|(known, statement)| (*known == page).then_some(statement))
    }

    /// Titles and addresses. `site` is the shop's address, or empty for links within the shop.
    pub fn links(&self, language: Language, site: &str) -> Vec<(&'static str, String)> {
        let pages = self.0.iter();
        let links = pages.filter_map(|(page, _)| {
            let address = self.address(*page, site)?;
            Some((page.title(language), address))
        });
        links.collect()
    }

    /// The address of a page; `None` if the shop does not have it.
    pub fn address(&self, page: LegalPage, site: &str) -> Option<String> {
        Some(match self.get(page)? {
            Statement::At(address) => address.clone(),
            Statement::Text(_) => format!("{site}/{}", page.name()),
        })
    }

    /// The links for a mail. Without the shop's address there are none to its own pages.
    pub fn mail_links(&self, language: Language, public_url: Option<&str>) -> Vec<(&'static str, String)> {
        let mut links = self.links(language, public_url.unwrap_or_default());
        links.retain(|(_, address)| !address.starts_with('/'));
        links
    }
}
