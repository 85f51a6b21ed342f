//! Stripe's errors (<https://docs.stripe.com/api/errors>, <https://docs.stripe.com/error-codes>).

use serde_json::{Value, json};

use crate::Answer;

/// Why a call is not carried out.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Refusal {
    pub(crate) status: u16,
    pub(crate) kind: &'static str,
    pub(crate) code: Option<&'static str>,
    pub(crate) decline_code: Option<&'static str>,
    pub(crate) param: Option<String>,
    pub(crate) message: String,
    /// The payment that a refused confirmation leaves.
    pub(crate) payment_intent: Option<Box<Value>>,
    /// The refusal was decided before the operation began, so it is not stored under the idempotency key.
    pub(crate) is_early: bool,
}

impl Refusal {
    pub(crate) fn new(status: u16, message: impl Into<String>) -> Self {
        Self {
            status,
            kind: "invalid_request_error",
            code: None,
            decline_code: None,
            param: None,
            message: message.into(),
            payment_intent: None,
            is_early: false,
        }
    }

    pub(crate) fn invalid(code: &'static str, message: impl Into<String>) -> Self {
        Self::new(400, message).with_code(code)
    }

    /// A parameter that cannot be understood.
    pub(crate) fn parameter(code: &'static str, name: &str, message: impl Into<String>) -> Self {
        Self {
            is_early: true,
            ..Self::invalid(code, message).about(name)
        }
    }

    pub(crate) fn missing(kind: &str, param: &str, id: &str) -> Self {
        let refusal = Self::new(404, format!("No such {kind}: '{id}'"));
        refusal.with_code("resource_missing").about(param)
    }

    pub(crate) fn with_code(self, code: &'static str) -> Self {
        let code = Some(code);
        Self { code, ..self }
    }

    pub(crate) fn about(self, param: &str) -> Self {
        let param = Some(param.to_owned());
        Self { param, ..self }
    }

    pub(crate) fn answer(&self) -> Answer {
        let mut error = json!({ "type": self.kind, "message": self.message });
        if let Some(code) = self.code {
            let anchor = code.replace('_', "-");
            error["code"] = json!(code);
            error["doc_url"] = json!(format!("https://docs.stripe.com/error-codes#{anchor}"));
        }
        if let Some(code) = self.decline_code {
            error["decline_code"] = json!(code);
        }
        if let Some(param) = &self.param {
            error["param"] = json!(param);
        }
        if let Some(intent) = &self.payment_intent {
            error["payment_intent"] = (**intent).clone();
        }
        Answer::new(self.status, json!({ "error": error }))
    }
}
