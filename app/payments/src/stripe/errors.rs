//! Classification of Stripe's errors into final refusals and unknown outcomes
//! (<https://docs.stripe.com/error-handling>, <https://docs.stripe.com/error-low-level>).

use serde_json::Value;

/// The classification of an error response from Stripe (any HTTP status other than 200). It tells whether the call may
/// have had an effect, and whether to repeat it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    /// The call had no effect, and the same call never will have one: the bank declined, or the request is invalid.
    Refused { reason: String },
    /// It is unclear what the call did, and repeating the call cannot help, because Stripe has stored a response for
    /// its idempotency key. Either the stored response is a server error, or the key was first used with other
    /// parameters, for example by an earlier release. The payment has to be looked up.
    Stored,
    /// The call was not carried out now, or not completely: this node's API key is wrong, a rate limit is reached, or
    /// the same call is still running. The call has to be repeated.
    Unknown,
}

impl Failure {
    pub(super) fn of(status: u16, body: &Value) -> Self {
        let error = &body["error"];
        match (status, error["type"].as_str()) {
            _ if is_limit(status, body) => Self::Unknown,
            (400 | 404, Some("idempotency_error")) | (500.., _) => Self::Stored,
            (402, _) | (400 | 404, Some("invalid_request_error" | "card_error")) => Self::Refused {
                reason: reason_of(body),
            },
            // 401 and 403 are about this node's key. Without an error object the answer is not Stripe's but a proxy's.
            _ => Self::Unknown,
        }
    }
}

/// Whether Stripe has refused a call because of a rate limit, or because a concurrent call has locked the same object.
/// In both cases Stripe has not used the call's idempotency key, so the call can be repeated.
pub(super) fn is_limit(status: u16, body: &Value) -> bool {
    let code = body["error"]["code"].as_str();
    status == 429 || (status == 400 && matches!(code, Some("rate_limit" | "lock_timeout")))
}

/// Why Stripe refused something, for logs and for the order's history. Not for buyers: a bank's reason is confidential.
pub(super) fn reason_of(body: &Value) -> String {
    let error = match &body["error"] {
        Value::Null => body,
        error => error,
    };
    let fields = ["decline_code", "code", "failure_reason", "type"];
    let reason = fields.iter().find_map(|field| error[field].as_str());
    reason.unwrap_or("refused").chars().take(64).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_what_can_never_succeed_is_a_refusal() {
        let refused = |reason: &str| Failure::Refused {
            reason: reason.to_owned(),
        };
        #[rustfmt::skip] // one row a line
        let rows = [
            (402, "card_error", "card_declined", refused("card_declined")),
            (400, "invalid_request_error", "amount_too_small", refused("amount_too_small")),
            (404, "invalid_request_error", "resource_missing", refused("resource_missing")),
            (400, "invalid_request_error", "rate_limit", Failure::Unknown),
            (400, "idempotency_error", "parameters_differ", Failure::Stored),
            (401, "invalid_request_error", "api_key_expired", Failure::Unknown),
            (403, "invalid_request_error", "more_permissions_required", Failure::Unknown),
            (409, "idempotency_error", "idempotency_key_in_use", Failure::Unknown),
            (429, "invalid_request_error", "lock_timeout", Failure::Unknown),
            (500, "api_error", "", Failure::Stored),
            (503, "api_error", "", Failure::Stored),
        ];
        for (status, kind, code, expected) in rows {
            let body = json!({ "error": { "type": kind, "code": code } });
            assert_eq!(Failure::of(status, &body), expected, "{status} {code}");
        }
        // The address is a web server's, not Stripe's.
        assert_eq!(Failure::of(404, &Value::Null), Failure::Unknown);
    }
}
