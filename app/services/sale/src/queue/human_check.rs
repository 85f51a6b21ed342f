//! Verification of CAPTCHA responses, as an alternative to proof of work.
//!
//! [`HumanCheck`] has an implementation for each kind of service, and the configuration chooses one. A buyer who cannot
//! pass the service's check can wait instead, as with proof of work.

use api_types::problem::{Code, Problem};
use base::config::human_check::{Attempt, HumanCheck};
use catalogue::text;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::challenge::Subject;

/// The HTTP header in which a client sends the answer of a CAPTCHA widget.
pub const HEADER: &str = "human-check";

pub(crate) fn attempt(subject: &Subject, answer: &str) -> Attempt {
    let mut hash = Sha256::new();
    hash.update(b"usher human check 1");
    hash.update(subject.bytes());
    hash.update(answer);
    Attempt(text::id_of(hash.finalize().into()))
}

/// Asks the CAPTCHA service to confirm the client's `answer`. If the answer is missing or not confirmed, returns the
/// error `refusal` together with the CAPTCHA widget that the client should show.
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
