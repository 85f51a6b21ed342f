//! Tickets in the wallets of phones: a phone adds one, wants to know of its changes, and removes it.

use bytes::Bytes;
use http::Request;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::{ClientRequest, Reply};
use crate::endpoint::Endpoint;
use crate::history::Success;
use crate::phone_wallets::PASS_TYPE;

const GOOGLE_LINK: &str = "https://pay.google.com/gp/v/save/";

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn use_wallets(&self, order: &Success) {
        let order = format!("/api/v1/orders/{}", order.order);
        let shown = self.client.call("GET", &order, None, &Value::Null).await;
        let Reply::Answered(200, shown) = shown else {
            return;
        };
        let Some(ticket) = shown["ticket_ids"][0].as_str() else {
            return;
        };
        if let Some(file) = self.download(&format!("{order}/apple-wallet"), &self.bearer()).await {
            self.must_contain(file.starts_with("PK"), "an archive with the order's tickets", ticket);
        }
        let google = format!("/api/v1/tickets/{ticket}/google-wallet");
        let link = self.client.call("GET", &google, None, &Value::Null).await;
        if let Reply::Answered(200, answer) = &link {
            let signed = answer["url"].as_str().and_then(|url| url.strip_prefix(GOOGLE_LINK));
            let is_jwt = signed.is_some_and(|signed| signed.split('.').count() == 3);
            self.must(is_jwt, "a signed link to Google Wallet", link.clone());
        }
        let file = format!("/api/v1/tickets/{ticket}/apple-wallet");
        let Some(file) = self.download(&file, &self.bearer()).await else {
            return;
        };
        self.must_contain(file.contains(ticket), "a pass with the ticket's id", ticket);
        let Some(token) = token_in(&file) else {
            return;
        };
        let service = "/api/apple-wallet/v1";
        let device = format!("{service}/devices/{}", self.client.name().replace(' ', "-"));
        let list = format!("{device}/registrations/{PASS_TYPE}");
        let registration = format!("{list}/{ticket}");
        let push = json!({"pushToken": "00ff"});
        let forged = self.as_phone("POST", &registration, "forged", &push).await;
        let is_refused = !matches!(forged, Reply::Answered(200..300, _));
        self.must(is_refused, "a refusal of a wrong token", forged);
        let added = self.as_phone("POST", &registration, token, &push).await;
        let listed = self.as_phone("GET", &list, token, &Value::Null).await;
        // The list is linearizable. Status 204 means that the phone has no tickets.
        if let (Reply::Answered(200 | 201, _), Reply::Answered(200 | 204, answer)) = (&added, &listed) {
            let mut tickets = answer["serialNumbers"].as_array().into_iter().flatten();
            let is_listed = tickets.any(|listed| listed == ticket) && answer["lastUpdated"].is_string();
            self.must(is_listed, "the ticket on the phone", listed.clone());
        }
        let pass = format!("{service}/passes/{PASS_TYPE}/{ticket}");
        if let Some(latest) = self.download(&pass, &format!("ApplePass {token}")).await {
            // The token stays even if the ticket has a new code, or the phone could not ask again.
            let is_same = latest.contains(ticket) && token_in(&latest) == Some(token);
            self.must_contain(is_same, "an update of the same pass", ticket);
        }
        let log = json!({"logs": ["a simulated fault"]});
        self.as_phone("POST", &format!("{service}/log"), token, &log).await;
        // The others are told of changes until the end of the run.
        if self.client.random().percent(50) {
            self.as_phone("DELETE", &registration, token, &Value::Null).await;
        }
    }

    async fn as_phone(&self, method: &str, path: &str, token: &str, body: &Value) -> Reply {
        let token = format!("ApplePass {token}");
        let request = ClientRequest {
            token: "",
            method,
            path,
            key: None,
            headers: &[("authorization", &token)],
            body,
        };
        self.client.send(&request).await.0
    }

    fn bearer(&self) -> String {
        format!("Bearer {}", self.client.token)
    }

    /// Like `must`, for a file of a ticket.
    fn must_contain(&self, so: bool, what: &str, ticket: &str) {
        self.must(so, &format!("{what} for {ticket}"), Reply::Answered(200, Value::Null));
    }

    /// A file as text; `None` unless it is answered with status 200. The files in a pass are not compressed.
    async fn download(&self, path: &str, authorization: &str) -> Option<String> {
        let request = Request::get(path)
            .header("authorization", authorization)
            .body(Bytes::new());
        let request = request.expect("a well formed request");
        let at = self.client.random().next();
        let answer = self.client.endpoint().exchange(at, request).await?;
        (answer.status == 200).then(|| String::from_utf8_lossy(&answer.body).into_owned())
    }
}

fn token_in(pass: &str) -> Option<&str> {
    let (_, rest) = pass.split_once("\"authenticationToken\":\"")?;
    rest.split('"').next()
}
