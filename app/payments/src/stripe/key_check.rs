//! The running node's check that Stripe still accepts its keys (<https://docs.stripe.com/api/errors>).

use service_client::Request;

use super::errors::reason_of;
use super::{Stripe, headers};
use crate::KeyCheck;

impl Stripe {
    pub(super) async fn check_both_keys(&self) -> KeyCheck {
        let path = "/v1/payment_intents?limit=1";
        match self.try_key("secret", &self.authorization, path).await {
            KeyCheck::Accepted => {}
            other => return other,
        }
        // A request that browsers may make. No payment has this id.
        let path = "/v1/payment_intents/pi_usher_check?client_secret=pi_usher_check_secret_0";
        let authorization = format!("Bearer {}", self.publishable_key);
        match self.try_key("publishable", &authorization, path).await {
            KeyCheck::Accepted => self.check_standing().await,
            other => other,
        }
    }

    async fn try_key(&self, kind: &str, authorization: &str, path: &str) -> KeyCheck {
        let headers = headers("GET", authorization);
        let request = Request::get(path).with_headers(&headers);
        let Some((status, body)) = self.transport.send(request).await else {
            return KeyCheck::Unknown("no answer".to_owned());
        };
        // An error without a type is a proxy's.
        match (status, body["error"]["type"].is_string()) {
            (200, _) | (400 | 404, true) => KeyCheck::Accepted,
            (401, true) => KeyCheck::Refused(format!("{kind} key: {}", reason_of(&body))),
            (403, true) if kind == "secret" => KeyCheck::Refused("secret key: it may not read payments".to_owned()),
            (403, true) => KeyCheck::Accepted,
            _ => KeyCheck::Unknown(format!("status {status}")),
        }
    }
}
