//! Error messages of Google Wallet's API.

use base::config::google_api::refusal;

#[test]
fn a_refusal_has_googles_reason() {
    for (body, reason) in [
        (r#"{"error": {"message": "No issuer"}}"#, "No issuer"),
        (
            r#"{"error": "invalid_grant", "error_description": "Bad key"}"#,
            "Bad key",
        ),
        ("<html>", "no reason was given"),
    ] {
        assert_eq!(refusal(400, body.as_bytes()), format!("status 400: {reason:?}"));
    }
}
