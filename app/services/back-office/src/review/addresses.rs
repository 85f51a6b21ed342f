//! The parts of an email address that reveal how it was made: the name, a number, and the owner of the domain.

use base::mail_domains::{MailDomains, Owner};

/// Length from which a mix of hexadecimal digits and letters is taken for a random one.
const RANDOM_CHARS_MIN: usize = 6;

/// In small letters.
#[derive(Debug, PartialEq, Eq)]
pub struct Parts {
    /// The name without dots and without what follows a `+`.
    pub mailbox: String,
    /// The letters of the mailbox.
    pub stem: String,
    /// The digits of the mailbox.
    pub digits: String,
    /// The group of a private domain, or else the whole host.
    pub domain: String,
    pub owner: Owner,
}

impl Parts {
    pub fn of(address: &str, domains: &MailDomains) -> Option<Self> {
        let address = address.to_lowercase();
        let (local, host) = address.rsplit_once('@')?;
        let name = local.split('+').next().unwrap_or(local);
        let words = name.split(|letter: char| !letter.is_alphanumeric());
        let chosen: String = words.filter(|word| !is_random(word)).collect();
        Some(Self {
            mailbox: name.replace('.', ""),
            stem: chosen.chars().filter(|it| !it.is_ascii_digit()).collect(),
            digits: chosen.chars().filter(char::is_ascii_digit).collect(),
            domain: domains.group(host).unwrap_or(host).to_owned(),
            owner: domains.owner(host),
        })
    }

    pub fn number(&self) -> Option<u64> {
        self.digits.parse().ok()
    }

    /// Whether the number can be a year of birth, which strangers with the same name have close to each other.
    pub fn has_year(&self) -> bool {
        let number = self.number();
        matches!((self.digits.len(), number), (2, Some(50..=99)) | (4, Some(1930..=2029)))
    }
}

/// Letters before a number, as in `abe012`, are a name.
fn is_random(word: &str) -> bool {
    let after_name = word.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let is_mixed = after_name.contains(|letter: char| letter.is_ascii_alphabetic());
    let is_hex = word.chars().all(|letter| letter.is_ascii_hexdigit());
    is_hex && is_mixed && word.len() >= RANDOM_CHARS_MIN
}
