//! The values of a form and the reasons why it was refused.

use std::collections::BTreeMap;

use http::StatusCode;
use people::address::Address;

#[derive(Clone, Default)]
pub struct Form {
    values: BTreeMap<String, String>,
    /// By field, in the order in which they were found.
    errors: Vec<(&'static str, String)>,
    /// An error that belongs to no field.
    pub failure: Option<String>,
}

impl Form {
    pub fn with<'a>(values: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        let values = values.into_iter();
        let values = values.map(|(name, value)| (name.to_owned(), value.to_owned()));
        Self {
            values: values.collect(),
            ..Self::default()
        }
    }

    /// Parses a query or a body. Invalid UTF-8 is replaced, so every input is a form.
    pub fn parse(bytes: &[u8]) -> Self {
        Self {
            values: form_urlencoded::parse(bytes).into_owned().collect(),
            ..Self::default()
        }
    }

    /// The value without surrounding spaces; empty if the field is missing.
    pub fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", |value| value.trim())
    }

    /// The email address in a field, as sign-in reads it. If it is none, the field is refused.
    pub fn email(&mut self, name: &'static str) -> String {
        let typed = Address::typed(self.get(name));
        match typed.and_then(|address| address.check_deliverable().map(|()| address)) {
            Ok(address) => address.to_string(),
            Err(_) => {
                self.refuse(name, "Enter one email address, as in name@example.org.");
                String::new()
            }
        }
    }

    pub fn clear(&mut self, name: &str) {
        self.values.remove(name);
    }

    pub fn refuse(&mut self, name: &'static str, reason: impl Into<String>) {
        self.errors.push((name, reason.into()));
    }

    pub fn fail(&mut self, reason: String) {
        self.failure = Some(reason);
    }

    pub fn error(&self, name: &str) -> Option<&str> {
        let error = self.errors.iter().find(|(field, _)| *field == name);
        error.map(|(_, reason)| reason.as_str())
    }

    pub fn is_refused(&self) -> bool {
        !self.errors.is_empty() || self.failure.is_some()
    }

    pub fn status(&self) -> StatusCode {
        if self.is_refused() {
            StatusCode::UNPROCESSABLE_ENTITY
        } else {
            StatusCode::OK
        }
    }
}
