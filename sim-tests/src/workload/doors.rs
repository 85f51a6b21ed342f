//! The evening of a paid order: two copies of a ticket come at the same time, a door without a connection reports
//! later, people go out and in, and some tickets get new codes. Some people have a ticket that another system has sold.
//! The checker `ticket_admits_once` judges the log and the answers.

use catalogue::text;
use futures::future::join;
use ledger::Timestamp;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::Success;

const SCANS: &str = "/api/v1/gate/scans";
const TRIES: u32 = 12;
/// Some organizers close this door.
pub(super) const CLOSED_DOOR: &str = "Door 5";

impl<D: Endpoint> BuyerClient<D> {
    /// `ticket` is the API's view of one ticket of a paid order.
    pub(super) async fn come_in(&self, order: &Success, ticket: &Value) {
        let Some(code) = ticket["code"].as_str() else {
            return;
        };
        let (endpoint, history) = (self.client.endpoint(), self.client.history());
        let entropy = self.entropy ^ self.client.random().next();
        let door = Client::sign_in(endpoint.clone(), history.clone(), entropy, "door", "gate");
        let door = door.await;
        if self.client.random().percent(20) {
            let early = self.scan(code, "entry", false);
            let answer = self.send(&door, CLOSED_DOOR, &early).await;
            self.note(&format!("a closed door {}: {}", order.order, result(&answer)));
        }
        let [first, copy, later] = [(); 3].map(|()| self.scan(code, "entry", false));
        // Two people show the same code at different doors.
        let (one, other) = join(self.send(&door, "Door 1", &first), self.send(&door, "Door 2", &copy)).await;
        let results = [result(&one), result(&other)].join(", ");
        self.note(&format!("doors {}: {results}", order.order));
        if self.client.random().percent(30) {
            // The phone has not heard the answer.
            self.send(&door, "Door 1", &first).await;
        }
        match self.client.random().below(6) {
            0 => {
                let exit = self.scan(code, "exit", false);
                self.send(&door, "Door 2", &exit).await;
                self.send(&door, "Door 1", &later).await;
            }
            1 => {
                let mut undo = self.scan(code, "undo", false);
                undo["undoes"] = first["scan_id"].clone();
                self.send(&door, "Door 1", &undo).await;
                self.send(&door, "Door 1", &first).await;
            }
            2 => {
                // A door had no connection, and sends its scans again and again.
                let offline = self.scan(code, "entry", true);
                self.client.pause(500, 8_000).await;
                for _ in 0..3 {
                    self.send(&door, "Door 3", &offline).await;
                }
            }
            3 => {
                let path = format!("/api/v1/tickets/{}/renew", text_of(&ticket["ticket_id"]));
                let revision = json!({ "revision": ticket["revision"] });
                let client = &self.client;
                client.call_until_final(TRIES, "POST", &path, None, &revision).await;
                self.send(&door, "Door 2", &later).await;
            }
            4 => self.come_with_imported_ticket(order, &door).await,
            _ => self.look_at_the_evening(&door).await,
        }
    }

    /// A door of another event lets somebody in.
    pub(super) async fn enter_other(&self, event: &str, code: &str) {
        let (endpoint, history) = (self.client.endpoint(), self.client.history());
        let entropy = self.entropy ^ self.client.random().next();
        let door = Client::sign_in(endpoint.clone(), history.clone(), entropy, "door", "gate");
        let scan = self.scan(code, "entry", false);
        let body = json!({"event_id": event, "door": "Door 1", "scans": [scan]});
        let door = door.await;
        let entered = door.call_until_final(TRIES, "POST", SCANS, None, &body);
        self.note(&format!("{event}: {}", result(&entered.await)));
    }

    /// Somebody else has a ticket of another system, and so does a friend who got a copy.
    async fn come_with_imported_ticket(&self, order: &Success, door: &Client<D>) {
        let event = &self.event.event_id;
        let organizer = self.organizer().await;
        let imported = format!("/api/v1/events/{event}/imported-tickets");
        let code = format!("old {}", order.order);
        let ticket = json!({"code": code, "name": "Ada", "seat": "F 12", "status": "paid"});
        let list = json!({ "tickets": [ticket] });
        let import = format!("{imported}?accept_seats=true");
        for _ in 0..2 {
            organizer.call_until_final(TRIES, "POST", &import, None, &list).await;
        }
        let [first, copy] = [(); 2].map(|()| self.scan(&code, "entry", false));
        let (one, other) = join(self.send(door, "Door 1", &first), self.send(door, "Door 2", &copy)).await;
        let results = [result(&one), result(&other)].join(", ");
        self.note(&format!("doors {code}: {results}"));
        let attendees = format!("/api/v1/events/{event}/attendees");
        organizer.call("GET", &attendees, None, &Value::Null).await;
        if self.client.random().percent(20) {
            organizer.call("DELETE", &imported, None, &Value::Null).await;
        }
    }

    fn scan(&self, code: &str, kind: &str, offline: bool) -> Value {
        let random = self.client.random();
        let id = u128::from(random.next()) << 64 | u128::from(random.next());
        let at = text::time(Timestamp(self.client.endpoint().now_ms()));
        json!({"scan_id": text::id(id), "kind": kind, "code": code, "at": at, "offline": offline})
    }

    async fn send(&self, client: &Client<D>, door: &str, scan: &Value) -> Reply {
        let event = &self.event.event_id;
        let body = json!({"event_id": event, "door": door, "scans": [scan]});
        client.call_until_final(TRIES, "POST", SCANS, None, &body).await
    }

    /// What the phone of a steward loads, and what the organizer sees.
    async fn look_at_the_evening(&self, door: &Client<D>) {
        let event = &self.event.event_id;
        let organizer = self.organizer().await;
        let setups = format!("/api/v1/events/{event}/gate/setups");
        let new = json!({"door": "Door 4"});
        let setup = organizer.call("POST", &setups, None, &new).await;
        if let Reply::Answered(201, setup) = setup {
            let device = text::hex(&[7; 32]);
            let pair = json!({"setup_code": setup["setup_code"], "device": device});
            let path = "/api/v1/gate/devices";
            let paired = door.call_until_final(TRIES, "POST", path, None, &pair);
            if let Reply::Answered(201, phone) = paired.await {
                // A request with the phone's own key records its contact.
                let key = phone["token"].as_str().unwrap_or_default();
                door.call_as(key, "GET", "/api/v1/gate/event", None, &Value::Null).await;
            }
        }
        let scanners = format!("/api/v1/events/{event}/gate/scanners");
        let listed = organizer.call("GET", &scanners, None, &Value::Null).await;
        if let Reply::Answered(200, listed) = listed
            && let Some(scanner) = listed["scanners"][0]["scanner_id"].as_str()
        {
            let path = format!("{scanners}/{scanner}");
            organizer.call("DELETE", &path, None, &Value::Null).await;
        }
        let get = async |path: &str| door.call("GET", path, None, &Value::Null).await;
        get(&format!("/api/v1/gate/event?event_id={event}")).await;
        get(&format!("/api/v1/gate/search?event_id={event}&text=example")).await;
        let tickets = get(&format!("/api/v1/gate/tickets?event_id={event}")).await;
        if let Reply::Answered(200, tickets) = tickets {
            let cursor = text_of(&tickets["cursor"]);
            get(&format!("/api/v1/gate/changes?event_id={event}&after={cursor}")).await;
        }
        let attendance = format!("/api/v1/events/{event}/attendance");
        organizer.call("GET", &attendance, None, &Value::Null).await;
    }
}

fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn result(reply: &Reply) -> String {
    match reply {
        Reply::Answered(200, answer) => text_of(&answer["results"][0]["result"]).to_owned(),
        other => other.code(),
    }
}
