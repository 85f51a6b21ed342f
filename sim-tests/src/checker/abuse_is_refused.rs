//! Requests that must be refused are refused with the correct code: forged, expired and foreign tokens, tokens
//! of another event, other buyers' orders, reused idempotency keys, more seats than allowed. A missing answer,
//! and an answer that asks for a repetition, prove nothing.
//!
//! Mechanism: the access rules of the routes, and the ledger's rejections.

use super::RunRecord;
use crate::client::Reply;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let granted = record.forbidden_requests.iter().filter_map(|forbidden_request| {
        let Reply::Answered(status, _) = &forbidden_request.reply else {
            return None;
        };
        let code = forbidden_request.reply.code();
        // A node that has just joined may not have the event yet.
        let behind = code == "EVENT_UNKNOWN";
        // A token can have expired because a clock jumped. It gives no access either.
        let unauthenticated = code == "UNAUTHENTICATED";
        let later = *status >= 500 || *status == 429 || behind || unauthenticated;
        let refused = forbidden_request.allowed.contains(&code.as_str());
        (!later && !refused).then(|| {
            format!(
                "{} tried {} and was answered with {code}, not {:?}",
                forbidden_request.who, forbidden_request.what, forbidden_request.allowed
            )
        })
    });
    granted.collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::history::ForbiddenRequest;

    #[test]
    fn a_refusal_with_another_code_is_a_violation() {
        let run = |status, body| {
            let mut record = RunRecord::default();
            record.forbidden_requests.push(ForbiddenRequest {
                who: "eve".to_owned(),
                what: "another's order".to_owned(),
                reply: Reply::Answered(status, body),
                allowed: &["ORDER_UNKNOWN"],
            });
            check(&record).len()
        };
        assert_eq!(run(404, json!({"error": "ORDER_UNKNOWN"})), 0);
        assert_eq!(run(503, json!({"error": "OVERLOADED"})), 0);
        assert_eq!(run(200, json!({"status": "paid"})), 1);
        assert_eq!(run(409, json!({"error": "SEAT_TAKEN"})), 1);
    }
}
