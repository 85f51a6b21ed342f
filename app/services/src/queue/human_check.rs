//! CAPTCHA services, as an alternative to proof of work.
//!
//! [`HumanCheck`] has an implementation for each kind of service, and the configuration chooses one. Whoever cannot pass the
//! service's check can wait instead, as with proof of work.

use api_types::problem::{Code, Problem};
use catalogue::text;
use futures::future::BoxFuture;
use serde::Serialize;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::challenge::Subject;

/// The header in which a client sends the answer of the service's widget.
pub const HEADER: &str = "human-check";

/// What a page needs to show the service's check.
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

    /// Whether the service has recognized a person. It accepts each answer of its widget once, but the first verdict counts for
    /// all requests of the same `attempt`.
    ///
    /// # Errors
    /// The reason why the service has not decided.
    fn verify<'a>(
        &'a self,
        answer: &'a str,
        attempt: Attempt,
    ) -> BoxFuture<'a, Result<bool, String>>;
}

/// A person's answer for one purpose, such as joining an event. It is the same when the person sends the answer again, because the first request was lost or
/// failed later, also at another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt(pub u128);

pub(crate) fn attempt(subject: &Subject, answer: &str) -> Attempt {
    let mut hash = Sha256::new();
    hash.update(b"usher human check 1");
    hash.update(subject.bytes());
    hash.update(answer);
    Attempt(text::id_of(hash.finalize().into()))
}

/// Accepts a client whose `answer` the CAPTCHA service confirms. All others get `refusal`, with the widget to show.
pub async fn verify(
    service: &dyn HumanCheck,
    subject: &Subject,
    answer: Option<&str>,
    refusal: Problem,
) -> Result<(), Problem> {
    let refusal = refusal.with("human_check", json!(service.widget()));
    let Some(answer) = answer.filter(|answer| !answer.is_empty()) else {
        return Err(refusal);
    };
    match service.verify(answer, attempt(subject, answer)).await {
        Ok(true) => Ok(()),
        Ok(false) => {
            let detail = "the service has not recognized a person by this answer";
            Err(refusal.restated(Code::CHALLENGE_INVALID, detail))
        }
        Err(why) => {
            tracing::warn!(why, "the service that recognizes people has not answered");
            let detail = "the service that recognizes people does not answer; try again, or wait";
            Err(refusal.restated(Code::CHALLENGE_REQUIRED, detail))
        }
    }
}
