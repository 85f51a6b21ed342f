//! Settings and port of a CAPTCHA service.

use futures::future::BoxFuture;
use serde::Serialize;

/// The parameters that a page needs to render the CAPTCHA.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Widget {
    /// URL of the service's script.
    pub script: String,
    /// Class of the element that the script fills. The script adds the field `CLASS-response` to the element's form.
    pub class: String,
    /// The shop's public key at the service.
    pub site_key: String,
    /// Origins of the script and of everything that it loads, separated by spaces.
    #[serde(skip)]
    pub origins: String,
}

impl Widget {
    /// Name of the form's field with the widget's answer.
    pub fn field(&self) -> String {
        format!("{}-response", self.class)
    }
}

pub trait HumanCheck: Send + Sync + 'static {
    fn widget(&self) -> &Widget;

    /// Whether the service has recognized a person. It accepts each answer of its widget once, but the first verdict
    /// counts for all requests of the same `attempt`.
    ///
    /// # Errors
    /// The reason why the service has not decided.
    fn verify<'a>(&'a self, answer: &'a str, attempt: Attempt) -> BoxFuture<'a, Result<bool, String>>;
}

/// A person's answer for one purpose, such as joining an event. It is the same when the person sends the answer again,
/// because the first request was lost or failed later, also at another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt(pub u128);
