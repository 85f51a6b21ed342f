//! Checks that Stripe accepts both keys, and that they belong to one account.

use super::{NO_ANSWER, Reply, message_of, resource_of};
use crate::Finding;
use crate::Verdict::{NotChecked, Stops, Works};
use crate::stripe::{Stripe, VERSION};

impl Stripe {
    /// Checks that Stripe accepts the secret key and the API version. After an `Err`, nothing else can be checked.
    pub(super) async fn check_key(&self) -> Result<Vec<Finding>, Finding> {
        let path = "/v1/payment_intents?limit=1";
        let mode = if self.is_live {
            "live: payments take real money"
        } else {
            "test key: no money moves"
        };
        match self.ask("GET", path, "", "payment_intent_read").await {
            Some(Reply::Done(_) | Reply::Forbidden(_)) => Ok(vec![
                Finding::new(Works, "key", mode),
                Finding::new(Works, "version", format!("{VERSION} of Stripe's API")),
            ]),
            Some(Reply::Refused(body)) => {
                let why = message_of(&body);
                let is_version = why.contains("API version");
                let subject = if is_version { "version" } else { "key" };
                Err(Finding::new(Stops, subject, why))
            }
            None => {
                let text = "no answer. Unless status.stripe.com shows an outage, check this machine's network, its certificates of authorities, and payments.url";
                Err(Finding::new(Stops, "stripe", text))
            }
        }
    }

    /// Creates a token with the publishable key, as a buyer's browser does, and reads it with the secret key. Stripe
    /// shows a token only to the account that has created it. The token stands for a made-up id number, the one kind
    /// that needs no card or bank account (<https://docs.stripe.com/api/tokens/create_pii>).
    pub(super) async fn check_key_pair(&self) -> Finding {
        let finding = |verdict, text: String| Finding::new(verdict, "key pair", text);
        let wrong = |why: &str| finding(Stops, format!("payments.publishable_key: {why}"));
        let unknown = |why: &str| finding(NotChecked, format!("the keys may belong to different accounts: {why}"));
        let authorization = format!("Bearer {}", self.publishable_key);
        let form = "pii[id_number]=000000000";
        let token = match self.send_as(&authorization, "POST", "/v1/tokens", form).await {
            Some((200, token)) => token,
            Some((401, body)) => return wrong(&message_of(&body)),
            Some((_, body)) => return unknown(&message_of(&body)),
            None => return unknown(NO_ANSWER),
        };
        let Some(id) = token["id"].as_str() else {
            return unknown("Stripe's answer contains no token");
        };
        let path = format!("/v1/tokens/{id}");
        match self.ask("GET", &path, "", "token_read").await {
            Some(Reply::Refused(body)) if body["error"]["code"] == "resource_missing" => wrong(
                "it belongs to another account or sandbox than the secret key. Copy both from the same page of the dashboard",
            ),
            reply => match resource_of(reply) {
                Ok(_) => finding(Works, "both keys belong to one account".to_owned()),
                Err(why) => unknown(&why),
            },
        }
    }
}
