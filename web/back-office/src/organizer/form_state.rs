//! State of a form: the values of its fields, and their validation errors.

use std::collections::BTreeMap;

use http::StatusCode;
use web::shop::{Failure, Form, Refusal, form_status};

/// Values by the names of their fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FormState {
    values: BTreeMap<String, String>,
    error: BTreeMap<String, String>,
}

impl FormState {
    /// Browsers send the end of a line as two characters.
    pub fn of(form: &Form) -> Self {
        let values = form.0.iter();
        let values = values.map(|(name, value)| (name.clone(), value.replace("\r\n", "\n")));
        Self {
            values: values.collect(),
            error: BTreeMap::new(),
        }
    }

    pub fn set(&mut self, name: &str, value: impl Into<String>) {
        self.values.insert(name.to_owned(), value.into());
    }

    /// Removes the fields whose names begin with `prefix`, and returns their names and values.
    pub fn take_all(&mut self, prefix: &str) -> BTreeMap<String, String> {
        let values = std::mem::take(&mut self.values).into_iter();
        let (taken, rest) = values.partition(|(name, _)| name.starts_with(prefix));
        self.values = rest;
        taken
    }

    /// As it was typed; empty if the form has no such field.
    pub fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    pub fn is(&self, name: &str, value: &str) -> bool {
        self.get(name) == value
    }

    /// Without spaces around it.
    pub fn text(&self, name: &str) -> &str {
        self.get(name).trim()
    }

    /// See [`Form::expected_version`].
    pub fn expected_version(&self) -> Option<u64> {
        self.get(Form::VERSION).parse().ok()
    }

    /// Names of all fields.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.values.keys().chain(self.error.keys()).map(String::as_str)
    }

    /// Notes why a value is not accepted. The first reason stays.
    pub fn refuse(&mut self, name: &str, why: impl Into<String>) {
        let error = self.error.entry(name.to_owned());
        error.or_insert_with(|| why.into());
    }

    /// Why the value of a field was refused.
    pub fn error(&self, name: &str) -> Option<&str> {
        self.error.get(name).map(String::as_str)
    }

    pub fn has_error(&self, name: &str) -> bool {
        self.error.contains_key(name)
    }

    /// Whether one of these fields has a value, or was refused.
    pub fn has_any(&self, names: &[&str]) -> bool {
        let mut names = names.iter();
        names.any(|name| !self.text(name).is_empty() || self.has_error(name))
    }

    /// Sends a change unless a field has an error. If the API refuses it, `explain` returns the field and the reason to
    /// show there. `None` means that the form has errors, and is to be shown again.
    ///
    /// # Errors
    /// A refusal that is about no field.
    pub async fn submit<T, N: AsRef<str>>(
        &mut self,
        change: impl Future<Output = Result<T, Refusal>>,
        explain: impl FnOnce(&Refusal) -> Option<(N, &'static str)>,
    ) -> Result<Option<T>, Failure> {
        if self.faults() > 0 {
            return Ok(None);
        }
        let refusal = match change.await {
            Ok(answer) => return Ok(Some(answer)),
            Err(refusal) => refusal,
        };
        let (name, why) = explain(&refusal).ok_or(refusal)?;
        self.refuse(name.as_ref(), why);
        Ok(None)
    }

    /// The status of a page that shows this form.
    pub fn status(&self) -> StatusCode {
        form_status(self.faults() > 0)
    }

    /// Number of refused values.
    pub fn faults(&self) -> usize {
        self.error.len()
    }
}
