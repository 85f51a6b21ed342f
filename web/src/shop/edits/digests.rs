//! Values of a form's fields, and the digests by which a page carries them.
//!
//! An empty value equals an absent one. Spaces around a value and the kind of its line ends do not count, because
//! browsers change them.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

use crate::shop::visitor::{Failure, Form};

/// By the names of the fields. Checkboxes can share a name.
pub type Values = BTreeMap<String, Vec<String>>;
/// By the names of the fields that are not empty.
pub type Digests = BTreeMap<String, BTreeSet<String>>;

pub fn pairs(values: &Values) -> Vec<(String, String)> {
    let fields = values.iter();
    let pairs = fields.flat_map(|(name, all)| all.iter().map(|it| (name.clone(), it.clone())));
    pairs.collect()
}

/// Empty for a field without a value.
pub fn first(values: Option<&Vec<String>>) -> &str {
    values.and_then(|it| it.first()).map_or("", String::as_str)
}

pub fn of_value(value: &str) -> String {
    let hash = Sha256::digest(value.trim().replace('\r', ""));
    URL_SAFE_NO_PAD.encode(&hash[..9])
}

/// `None` for an empty field, like [`Digests::get`].
pub fn of_field(values: Option<&Vec<String>>) -> Option<BTreeSet<String>> {
    let filled = values?.iter().filter(|it| !it.trim().is_empty());
    let digests: BTreeSet<String> = filled.map(|it| of_value(it)).collect();
    (!digests.is_empty()).then_some(digests)
}

/// Whether two entries mean the same. A form that is sent twice meets its own amounts as the page writes them: `70,5`
/// as `70.50`.
pub fn is_same(one: &str, other: &str) -> bool {
    let plain = |text: &str| {
        let text = text.trim().replace('\r', "");
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        match text.split_once(['.', ',']) {
            // Three digits can be thousands.
            Some((whole, cents)) if is_digits(whole) && is_digits(cents) && cents.len() < 3 => {
                let amount = format!("{whole}.{}", cents.trim_end_matches('0'));
                amount.trim_end_matches('.').to_owned()
            }
            _ => text,
        }
    };
    plain(one) == plain(other)
}

/// The text needs no escaping in an attribute.
pub fn encode(digests: &Digests) -> String {
    let mut text = form_urlencoded::Serializer::new(String::new());
    for (name, all) in digests {
        text.extend_pairs(all.iter().map(|digest| (name, digest)));
    }
    text.finish().replace('&', " ")
}

pub fn decode(text: &str) -> Result<Digests, Failure> {
    let text = text.replace(' ', "&");
    let pairs = form_urlencoded::parse(text.as_bytes());
    if pairs.count() > Form::FIELDS_MAX {
        return Err(Failure::BadForm);
    }
    let mut digests = Digests::new();
    for (name, digest) in pairs.into_owned() {
        digests.entry(name).or_default().insert(digest);
    }
    Ok(digests)
}
