//! Idempotency keys (<https://docs.stripe.com/api/idempotent_requests>).

use serde_json::Value;

use crate::form::Form;
use crate::refusal::Refusal;
use crate::{Account, Answer, Call};

/// What Stripe keeps for at least 24 hours.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Stored {
    path: String,
    parameters: Vec<(String, String)>,
    answer: Answer,
}

impl Account {
    /// Carries a call out, or repeats the answer that is stored for its key.
    pub(crate) fn once(
        &mut self,
        call: &Call,
        carry_out: impl FnOnce(&mut Self) -> Result<Value, Refusal>,
    ) -> Result<Answer, Refusal> {
        let key = call.header("idempotency-key");
        if call.method != "POST" || key.is_empty() {
            return carry_out(self).map(|object| Answer::new(200, object));
        }
        if key.len() > 255 {
            return Err(Refusal::new(400, "Idempotency keys have at most 255 characters."));
        }
        let parameters = Form::of_call(&call.body)?.sorted();
        if let Some(stored) = self.stored.get(key) {
            if stored.path != call.path || stored.parameters != parameters {
                return Err(Refusal {
                    kind: "idempotency_error",
                    ..Refusal::new(
                        400,
                        "Keys for idempotent requests can only be used with the same parameters they were first used with.",
                    )
                });
            }
            let mut answer = stored.answer.clone();
            let replayed = ("Idempotent-Replayed", "true".to_owned());
            answer.headers.push(replayed);
            return Ok(answer);
        }
        let answer = match carry_out(self) {
            Err(refusal) if refusal.is_early => return Err(refusal),
            Err(refusal) => refusal.answer(),
            Ok(object) => Answer::new(200, object),
        };
        let stored = Stored {
            path: call.path.clone(),
            parameters,
            answer: answer.clone(),
        };
        self.stored.insert(key.to_owned(), stored);
        Ok(answer)
    }

    /// The answer while another call with the same key is running.
    pub fn conflict() -> Answer {
        let why = "The idempotency key provided is currently being used in another request.";
        Refusal {
            kind: "idempotency_error",
            ..Refusal::new(409, why).with_code("idempotency_key_in_use")
        }
        .answer()
    }

    /// An error of Stripe's own, which is stored under the call's key like any other answer. The call is carried out
    /// before if `is_done`.
    pub fn answer_with_error(&mut self, call: &Call, is_done: bool) -> Answer {
        let key = call.header("idempotency-key");
        if self.stored.contains_key(key) {
            return self.answer(call);
        }
        if is_done {
            self.answer(call);
        }
        let why = "An unknown error occurred";
        let answer = Refusal {
            kind: "api_error",
            ..Refusal::new(500, why)
        }
        .answer();
        if !key.is_empty() {
            let parameters = Form::parse(&call.body).unwrap_or_default().sorted();
            let stored = Stored {
                path: call.path.clone(),
                parameters,
                answer: answer.clone(),
            };
            self.stored.insert(key.to_owned(), stored);
        }
        answer
    }

    /// More than 24 hours later.
    pub fn forget_keys(&mut self) {
        self.stored.clear();
    }
}
