//! Requests to Stripe's API, and its answers.

use std::collections::BTreeMap;

use serde_json::Value;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Call {
    pub method: String,
    /// With the query.
    pub path: String,
    /// By name, in lower case.
    pub headers: BTreeMap<String, String>,
    /// A form.
    pub body: String,
}

impl Call {
    /// `headers` are lines that end in CRLF.
    pub fn new(method: &str, path: &str, headers: &str, body: &str) -> Self {
        let headers = headers.split("\r\n").filter_map(|line| {
            let (name, value) = line.split_once(':')?;
            Some((name.to_ascii_lowercase(), value.trim().to_owned()))
        });
        Self {
            method: method.to_owned(),
            path: path.to_owned(),
            headers: headers.collect(),
            body: body.to_owned(),
        }
    }

    /// A header's value; empty if the header is missing.
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", String::as_str)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub status: u16,
    pub headers: Vec<(&'static str, String)>,
    pub body: Value,
}

impl Answer {
    pub(crate) fn new(status: u16, body: Value) -> Self {
        let headers = Vec::new();
        Self { status, headers, body }
    }
}
