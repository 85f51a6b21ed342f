//! The fields of a submitted form.

use std::str::FromStr;

use api::bodies::BodyRule;
use api::extract;
use axum::extract::Request;
use http::{HeaderMap, HeaderValue, header};

use super::Failure;

/// An organizer's form has two texts of 10,000 letters, of which each takes up to 12 bytes.
pub(super) const USUAL: BodyRule = BodyRule {
    bytes_max: 256 << 10,
    // The fields are copied for the page and for its state.
    weight: 8,
    right: None,
};
/// The legal texts of a house. Only members who may change something can send as much.
pub(super) const LONG: BodyRule = BodyRule {
    bytes_max: 2 << 20,
    ..USUAL
};

/// Names and values in the order of the page. A name can occur several times.
#[derive(Clone, Debug, Default)]
pub struct Form(pub Vec<(String, String)>);

impl Form {
    /// Pages search the fields one by one. The largest forms have one for each of 5,000 seats.
    pub(crate) const FIELDS_MAX: usize = 20_000;
    /// The field of [`Self::expected_version`].
    pub const VERSION: &str = "expected_version";

    /// Takes the form out of a request that was admitted with `rule`. `None` if it is too large, too slow, or no form.
    pub async fn take(request: &mut Request, rule: BodyRule) -> Option<Self> {
        let content_type = request.headers().get(header::CONTENT_TYPE);
        if !content_type.is_some_and(is_urlencoded) {
            return None;
        }
        let body = std::mem::take(request.body_mut());
        let headers = request.headers();
        let bytes = extract::bytes(headers, body, rule.bytes_max).await.ok()?;
        let fields = form_urlencoded::parse(&bytes);
        (fields.count() <= Self::FIELDS_MAX).then(|| Self(fields.into_owned().collect()))
    }

    /// The first value of a field; empty if the form has none.
    pub fn get(&self, name: &str) -> &str {
        let mut fields = self.0.iter();
        let found = fields.find(|(found, _)| found == name);
        found.map_or("", |(_, value)| value)
    }

    /// The first value of a field that the page itself has filled, such as a revision.
    ///
    /// # Errors
    /// [`Failure::BadForm`] if it is missing or malformed.
    pub fn parse<T: FromStr>(&self, name: &str) -> Result<T, Failure> {
        self.get(name).parse().map_err(|_| Failure::BadForm)
    }

    /// The version of the stored values with which the form was merged. `None` if it was not merged.
    pub fn expected_version(&self) -> Option<u64> {
        self.get(Self::VERSION).parse().ok()
    }

    /// Copies of all values of a field.
    pub fn list(&self, name: &str) -> Vec<String> {
        self.all(name).map(str::to_owned).collect()
    }

    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let fields = self.0.iter().filter(move |(found, _)| found == name);
        fields.map(|(_, value)| value.as_str())
    }
}

fn is_urlencoded(value: &HeaderValue) -> bool {
    is_kind(value, "application/x-www-form-urlencoded")
}

/// Whether a form contains files.
pub fn has_file(headers: &HeaderMap) -> bool {
    let content_type = headers.get(header::CONTENT_TYPE);
    content_type.is_some_and(|value| is_kind(value, "multipart/form-data"))
}

fn is_kind(value: &HeaderValue, kind: &str) -> bool {
    let media_type = value.to_str().unwrap_or_default().split(';').next();
    media_type.is_some_and(|media_type| media_type.trim().eq_ignore_ascii_case(kind))
}
