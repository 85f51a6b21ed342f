//! Links, codes and tokens that people hold, and their use after an upgrade.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use uuid::Uuid;

use super::answers::{Recorded, is_old_typed_code};
use super::api::{Answer, Api, Listener};
use super::sale::ORGANIZER;

const SCANS: &str = "/api/v1/gate/scans";
/// The node's clock decides whether a door is open.
const SCANNED_AT: &str = "2027-01-01T00:00:00Z";

/// A request that uses something that a release has issued. It is sent to later releases only, because it may use that
/// thing up.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Use {
    pub method: String,
    pub path: String,
    /// JSON, or a bank statement in XML.
    pub body: String,
    /// Name of the token with which it is sent.
    pub token: Option<String>,
    pub idempotency_key: Option<String>,
    /// A text that the successful answer contains.
    pub shows: String,
    /// Whether a restore revokes what it uses.
    pub ends_with_restore: bool,
}

impl Use {
    pub fn get(path: &str, shows: &str) -> Self {
        Self {
            method: "GET".to_owned(),
            path: path.to_owned(),
            shows: shows.to_owned(),
            ..Self::default()
        }
    }

    pub fn post(path: &str, body: &impl ToString, shows: &str) -> Self {
        Self {
            method: "POST".to_owned(),
            body: body.to_string(),
            ..Self::get(path, shows)
        }
    }

    /// The scan of a code by the organizer, which must have this result.
    pub fn scan(event: &str, code: &str, result: &str) -> Self {
        let scan = json!({"scan_id": Uuid::from_u128(1), "code": code, "at": SCANNED_AT});
        Self::post(
            SCANS,
            &json!({"event_id": event, "scans": [scan]}),
            &format!("\"{result}\""),
        )
        .by(ORGANIZER)
    }

    pub fn by(self, token: &str) -> Self {
        let token = Some(token.to_owned());
        Self { token, ..self }
    }

    /// Sends a request that must succeed, and returns its answer.
    pub async fn send(&self, api: &Api) -> Value {
        let answer = self.attempt(api).await;
        assert_eq!(self.difference(&answer), None, "{}", answer.content);
        answer.body
    }

    pub async fn attempt(&self, api: &Api) -> Answer {
        let kind = if self.body.starts_with('<') {
            "application/xml"
        } else {
            "application/json"
        };
        let (target, body) = ((&*self.method, &*self.path), (kind, self.body.as_bytes()));
        let (token, key) = (self.token.as_deref(), self.idempotency_key.as_deref());
        api.send_keyed(Listener::Http, target, body, token, key).await
    }

    /// How an answer differs from the expected one.
    pub fn difference(&self, answer: &Answer) -> Option<String> {
        let (method, path, shows, status) = (&self.method, &self.path, &self.shows, answer.status);
        let is_expected = (200..300).contains(&status) && answer.content.contains(shows);
        (!is_expected).then(|| format!("{method} {path}: status {status}, without {shows}"))
    }
}

/// Scans each form in which the release has shown a ticket's code. All forms of a valid ticket admit, except a typed
/// code that can be calculated, and those of others do not.
pub async fn scan_tickets(api: &Api, recorded: &[Recorded]) {
    let (mut scan_ids, mut admitted) = ((2..).map(Uuid::from_u128), 0);
    for (_, ticket) in recorded.iter().filter_map(|it| it.record_of("tickets")) {
        let event = ticket["event_id"].as_str().expect("an id");
        let mut scan = async |code: &str, undoes: Option<&Value>| {
            let scan = json!({
                "scan_id": scan_ids.next(), "code": code, "at": SCANNED_AT, "undoes": undoes,
                "kind": if undoes.is_some() { "undo" } else { "entry" },
            });
            let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
            api.post(SCANS, &scans, ORGANIZER).await.body["results"][0].take()
        };
        let expected = match (ticket["status"] == "valid", ticket["offer"].is_object()) {
            (true, false) => "admitted",
            // A use has accepted the offer.
            (true, true) => "renewed",
            (false, _) => "void",
        };
        // A token has no revision, so it belongs to the ticket's first code.
        let has_first_code = ticket["revision"].as_u64().unwrap_or(0) == 0;
        let forms = ["code", "short_code"].into_iter();
        let forms = forms.chain(has_first_code.then_some("token"));
        for code in forms.filter_map(|form| ticket[form].as_str()) {
            let mut scanned = scan(code, None).await;
            if scanned["result"] == "too_early" {
                let door = json!({"name": "North", "from": "2000-01-01T00:00:00Z"});
                let (path, open) = (format!("/api/v1/events/{event}"), json!({"about": {"doors": [door]}}));
                api.change("PATCH", &path, &open, ORGANIZER).await;
                scanned = scan(code, None).await;
            }
            let expected = match expected {
                "admitted" if is_old_typed_code(ticket, code) => "unknown",
                other => other,
            };
            assert_eq!(scanned["result"], expected, "{code} of {ticket}");
            if expected == "admitted" {
                scan(code, Some(&scanned["scan_id"])).await;
                admitted += 1;
            }
        }
    }
    assert!(admitted >= 7, "every release has more than {admitted}");
}
