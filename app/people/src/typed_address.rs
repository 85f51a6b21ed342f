//! E-mail addresses as people type and paste them: with a name, brackets, punctuation and invisible letters around and
//! in them.

use percent_encoding::percent_decode_str;
use thiserror::Error;

use crate::address::Address;

/// An address with everything that stands around it.
const BYTES_MAX: usize = 1_000;

/// Why a text is not taken for an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum NotAnAddress {
    #[error("this is not an e-mail address")]
    Incomplete,
    #[error("these are several e-mail addresses, and one is needed")]
    Several,
    #[error("this e-mail address has a space in it")]
    Space,
    /// Also a letter that looks like one of the other letters and belongs to another alphabet.
    #[error("{0:?} does not belong into this e-mail address")]
    Letter(char),
}

const QUOTES: [(char, char); 9] = [
    ('"', '"'),
    ('\'', '\''),
    ('“', '”'),
    ('„', '“'),
    ('‘', '’'),
    ('«', '»'),
    ('(', ')'),
    ('[', ']'),
    ('<', '>'),
];

impl Address {
    /// Reads an address that a person has typed or pasted. Whatever cannot belong to it is removed, so that all these
    /// texts mean one person. [`Address::parse`] is for programs.
    ///
    /// # Errors
    /// The text is ambiguous, or no address.
    pub fn typed(text: &str) -> Result<Self, NotAnAddress> {
        if text.len() > BYTES_MAX {
            return Err(NotAnAddress::Incomplete);
        }
        let letters = text.chars().filter(|letter| !is_invisible(*letter));
        let text: String = letters.map(usual).collect();
        let address = unwrap(&text)?;
        if let Some(letter) = address.split(['@', '.']).find_map(look_alike) {
            return Err(NotAnAddress::Letter(letter));
        }
        Self::parse(&address).ok_or_else(|| reason(&address))
    }
}

/// Format characters, such as zero-width spaces, soft hyphens and marks for the direction of writing.
fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}'
    )
}

/// Letters of full width, as keyboards for Chinese and Japanese write them, and every kind of space.
fn usual(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - 0xfee0).unwrap_or(letter),
        '\u{fe6b}' => '@',
        '\u{3002}' | '\u{ff61}' => '.',
        '\u{3001}' => ',',
        letter if letter.is_whitespace() => ' ',
        letter => letter,
    }
}

/// The address without what stands around it.
fn unwrap(text: &str) -> Result<String, NotAnAddress> {
    let text = text.trim_start_matches([' ', ',', ';']);
    let text = text.trim_end_matches([' ', ',', ';', ':', '.']);
    let scheme = text.get(..7).unwrap_or_default();
    if scheme.eq_ignore_ascii_case("mailto:") {
        let address = text[7..].split('?').next().unwrap_or_default();
        return unwrap(&percent_decode_str(address).decode_utf8_lossy());
    }
    let quoted = QUOTES.iter().find_map(|(open, close)| {
        let inner = text.strip_prefix(*open)?.strip_suffix(*close)?;
        (!inner.contains([*open, *close])).then_some(inner)
    });
    if let Some(quoted) = quoted {
        return unwrap(quoted);
    }
    // `Ann Smith <ann@example.org>`. Some programs write the address twice.
    if let Some((name, address)) = text.strip_suffix('>').and_then(|text| text.split_once('<')) {
        let is_single = !address.contains('<') && (!name.contains('@') || is_same(name, address)?);
        return if is_single {
            unwrap(address)
        } else {
            Err(NotAnAddress::Several)
        };
    }
    let parts: Vec<&str> = text.split('@').map(str::trim).collect();
    if parts.len() > 2 && text.contains([' ', ',', ';', '/']) {
        Err(NotAnAddress::Several)
    } else {
        Ok(parts.join("@"))
    }
}

fn is_same(one: &str, other: &str) -> Result<bool, NotAnAddress> {
    let [one, other] = [unwrap(one)?, unwrap(other)?].map(|text| Address::parse(&text));
    Ok(one.is_some() && one == other)
}

/// A Greek or Cyrillic letter among Latin ones. Somebody has used the wrong keyboard, or wants to be taken for somebody
/// else.
fn look_alike(part: &str) -> Option<char> {
    let is_mixed = part.contains(|letter: char| letter.is_ascii_alphabetic());
    let mut letters = part.chars().filter(|_| is_mixed);
    letters.find(|letter| matches!(letter, '\u{370}'..='\u{52f}'))
}

fn reason(address: &str) -> NotAnAddress {
    let Some((local, domain)) = address.rsplit_once('@') else {
        return NotAnAddress::Incomplete;
    };
    if address.contains(' ') {
        return NotAnAddress::Space;
    }
    let is_wrong = |letter: &char, others: &str| !letter.is_alphanumeric() && !others.contains(*letter);
    let mut in_local = local.chars();
    let in_local = in_local.find(|letter| is_wrong(letter, "!#$%&'*+-/=?^_`{|}~."));
    let mut in_domain = domain.chars();
    let wrong = in_local.or_else(|| in_domain.find(|letter| is_wrong(letter, "-.")));
    wrong.map_or(NotAnAddress::Incomplete, NotAnAddress::Letter)
}
