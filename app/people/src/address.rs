//! E-mail addresses: validation, and the canonical form by which one person is recognised.

use std::fmt;

use email_address::Options;
use unicode_normalization::UnicodeNormalization;

use crate::NotAnAddress;

/// The longest address that a mail server accepts (RFC 5321 §4.5.3.1.3, without the brackets).
const BYTES_MAX: usize = 254;

/// RFC 5322 allows these in a domain, and existing accounts can have them. `email_address` accepts only host names.
const LIKE_HYPHENS: &str = "!#$%&'*+/=?^_`{|}~";

/// Providers that deliver `name+anything@` to the mailbox `name@`.
const WITH_TAGS: &[&str] = &[
    "fastmail.com",
    "gmail.com",
    "googlemail.com",
    "hotmail.com",
    "icloud.com",
    "live.com",
    "mac.com",
    "me.com",
    "mailbox.org",
    "outlook.com",
    "posteo.de",
    "proton.me",
    "protonmail.com",
    "pm.me",
];

/// A valid e-mail address with an ASCII domain in lower case.
#[derive(Clone, PartialEq, Eq)]
pub struct Address {
    local: String,
    domain: String,
}

impl Address {
    /// Parses an address. Spaces around it are ignored, and an internationalised domain is converted (RFC 5891). For
    /// what people type there is [`Address::typed`].
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let options = Options::default()
            .without_display_text()
            .without_domain_literal()
            .with_required_tld();
        let is_valid =
            text.len() <= BYTES_MAX && !text.contains(|letter: char| letter.is_control() || letter.is_whitespace());
        let (local, domain) = text.rsplit_once('@').filter(|_| is_valid)?;
        let domain = idna::domain_to_ascii(domain).ok()?;
        let address = Self {
            // Some keyboards write an accent as a letter of its own.
            local: local.nfc().collect(),
            domain,
        };
        let host_name = address.domain.replace(|letter| LIKE_HYPHENS.contains(letter), "-");
        let checked = format!("{}@{host_name}", address.local);
        let valid = email_address::EmailAddress::parse_with_options(&checked, options);
        // Mail programs disagree about quoted names, and no provider gives them out.
        (valid.is_ok() && !local.contains('"')).then_some(address)
    }

    /// Checks that SMTP can carry the address: its domain is a host name (RFC 5321 §4.1.2) and no IP address, and it is
    /// short enough with the domain in ASCII. Parsing accepts more, because existing accounts can have such addresses.
    ///
    /// # Errors
    /// Why mail servers refuse it.
    pub fn check_deliverable(&self) -> Result<(), NotAnAddress> {
        let is_wrong = |letter: &char| !letter.is_ascii_alphanumeric() && !"-.".contains(*letter);
        if let Some(letter) = self.domain.chars().find(is_wrong) {
            return Err(NotAnAddress::Letter(letter));
        }
        let top_level = self.domain.rsplit('.').next().unwrap_or_default();
        let is_number = top_level.bytes().all(|byte| byte.is_ascii_digit());
        if is_number || self.to_string().len() > BYTES_MAX {
            Err(NotAnAddress::Incomplete)
        } else {
            Ok(())
        }
    }

    /// The same text for all spellings that reach one mailbox, so that limits per person apply to all of them.
    ///
    /// Tags (`name+tag@`) are removed only for providers that are known to ignore them: elsewhere `name+tag@` may
    /// belong to somebody else.
    pub fn canonical(&self) -> String {
        let local = self.local.to_lowercase();
        let domain = match self.domain.as_str() {
            "googlemail.com" => "gmail.com",
            domain => domain,
        };
        let mut mailbox = local.as_str();
        if WITH_TAGS.contains(&domain) {
            mailbox = mailbox.split('+').next().unwrap_or_default();
        }
        let mailbox = match domain {
            "gmail.com" => mailbox.replace('.', ""),
            _ => mailbox.to_owned(),
        };
        format!("{mailbox}@{domain}")
    }

    /// The address without its +tag at any domain, and without the differences that its provider ignores. Accounts with
    /// the same mailbox share the limits of a sale. Unlike [`Self::canonical`], it decides about no access, and can
    /// change between releases.
    pub fn mailbox(&self) -> Self {
        let tagged = self.local.split_once('+').filter(|it| !it.0.is_empty());
        let name = tagged.map_or(&*self.local, |(name, _)| name);
        let (local, domain) = match &*self.domain {
            "proton.me" | "protonmail.com" | "protonmail.ch" | "pm.me" => {
                (name.replace(['.', '-', '_'], ""), "proton.me")
            }
            "yandex.ru" | "yandex.com" | "yandex.by" | "yandex.kz" | "yandex.com.tr" | "ya.ru" => {
                (name.replace('-', "."), "yandex.ru")
            }
            "me.com" | "mac.com" => (name.to_owned(), "icloud.com"),
            // Only Yahoo's disposable addresses have a hyphen: `base-keyword@`.
            domain if is_of_yahoo(domain) => {
                let base = name.split('-').next().filter(|it| !it.is_empty());
                (base.unwrap_or(name).to_owned(), domain)
            }
            domain => (name.to_owned(), domain),
        };
        let domain = domain.to_owned();
        Self { local, domain }
    }

    pub fn domain(&self) -> &str {
        &self.domain
    }

    /// The address as people read it: with the letters of an internationalised domain.
    pub fn shown(&self) -> String {
        let (domain, _) = idna::domain_to_unicode(&self.domain);
        format!("{}@{domain}", self.local)
    }
}

/// Yahoo has domains in many countries. That in Japan belongs to another company, with other rules.
fn is_of_yahoo(domain: &str) -> bool {
    let labels = Vec::from_iter(domain.split('.'));
    let has_name = matches!(labels[..], ["yahoo", _] | ["yahoo", "co" | "com", _]);
    has_name && domain != "yahoo.co.jp" || ["myyahoo.com", "ymail.com", "rocketmail.com"].contains(&domain)
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.local, self.domain)
    }
}

/// Without the address, so that it cannot get into a log by accident.
impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Address(..)")
    }
}
