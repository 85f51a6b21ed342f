//! Recording of a node's API responses about all records of a sale. The responses of a release are stored with its
//! data; later releases must give the same ones, and may add fields.

use base::keys::code::ShortCode;
use catalogue::text;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::api::{Api, Listener};
use super::sale::{BUYERS, ORGANIZER, Records};

/// Fields that change with time or with every request, or are text for people.
const VOLATILE: [&str; 10] = [
    "age_ms",
    "detail",
    "estimated_wait_minutes",
    "html",
    "index",
    "instance",
    "poll_after_ms",
    "request_id",
    "text",
    "title",
];
/// Logs, to which a node adds entries when it starts: an outage extends deadlines, for example.
const LOGS: [&str; 2] = ["facts", "records"];
/// Numbers and times that only become higher for the same reason. `at` is the time at which an order was opened,
/// without outages.
const RISING: [&str; 5] = ["admitted_until", "at", "end", "held_until", "next"];
/// Documents of the operators' listener that show stored records.
const ADMIN_DOCUMENTS: [&str; 6] = [
    "/admin/keys",
    "/admin/trail",
    "/admin/staff",
    "/admin/erased",
    "/admin/payments?group=1",
    "/admin/payments?group=2",
];

/// The others, which show the state of the node.
const ADMIN_STATE: [&str; 10] = [
    "/admin/audit?group=1",
    "/admin/audit?group=2",
    "/admin/backup/marks",
    "/admin/digests",
    "/admin/feed?group=1",
    "/admin/feed?group=2",
    // A stream, which ends after the second picture. That contains rates.
    "/admin/live?pictures=2",
    "/admin/members",
    "/admin/status",
    "/admin/version",
];

/// A `GET` request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    listener: Listener,
    path: String,
    /// Name of the token with which it is sent.
    token: Option<String>,
}

/// The answer of a release, without volatile fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recorded {
    #[serde(flatten)]
    question: Question,
    status: u16,
    body: Value,
}

impl Question {
    fn new(path: impl Into<String>, token: &str) -> Self {
        Self {
            listener: Listener::Http,
            path: path.into(),
            token: Some(token.to_owned()),
        }
    }

    async fn ask(self, api: &Api) -> Recorded {
        let (target, body) = (("GET", &*self.path), ("application/json", &b""[..]));
        let answer = api.send(self.listener, target, body, self.token.as_deref());
        let mut answer = answer.await;
        // After an outage, only the second is known in which an unpaid order was opened. These orders are opened
        // faster.
        if self.path == "/api/v1/organizer/orders"
            && let Some(Value::Array(orders)) = answer.body.get_mut("orders")
        {
            orders.sort_by_key(|order| order["order_id"].to_string());
        }
        // The time of the request.
        if self.path.ends_with("/settlement")
            && let Value::Object(fields) = &mut answer.body
        {
            fields.remove("at");
        }
        Recorded {
            question: self,
            status: answer.status,
            body: without_volatile(answer.body),
        }
    }
}

/// Asks for everything that a release can show of these records.
pub async fn record(api: &Api, document: &Value, records: &Records) -> Vec<Recorded> {
    let mut answers = Vec::new();
    for question in questions(document, records) {
        answers.push(question.ask(api).await);
    }
    for path in ADMIN_DOCUMENTS {
        let question = Question {
            listener: Listener::Admin,
            path: path.to_owned(),
            token: None,
        };
        answers.push(question.ask(api).await);
    }
    answers
}

/// Requests the documents of which only the fields are compared.
pub async fn read_operators_documents(api: &Api) {
    for path in ADMIN_STATE {
        assert_eq!(api.admin("GET", path).await.status, 200, "{path}");
    }
}

/// One question for each `GET` route of the OpenAPI document and each record that it can show.
fn questions(document: &Value, records: &Records) -> Vec<Question> {
    let mut questions = Vec::new();
    let paths = document["paths"].as_object().expect("paths");
    for (path, _) in paths.iter().filter(|(_, item)| item.get("get").is_some()) {
        let Some(route) = path.strip_prefix("/api/v1/") else {
            continue;
        };
        let mut ask = |path: &str, tokens: &[String]| {
            questions.extend(tokens.iter().map(|token| Question::new(path, token)));
        };
        match route.split_once("/{id}") {
            Some((collection, rest)) => {
                let of_collection = records.all.iter().filter(|one| one.collection == collection);
                for record in of_collection {
                    let path = format!("/api/v1/{collection}/{}{rest}", record.id);
                    let readers = [record.reader.clone()];
                    match rest {
                        "/feed" => {
                            ask(&format!("{path}?shard=1"), &readers);
                            ask(&format!("{path}?shard=2"), &readers);
                        }
                        // The figures of the moment.
                        "/live" | "/tour/live" | "/readiness" => {}
                        "/way" => ask(&format!("{path}?seat=Barn-A-2"), &readers),
                        _ => ask(&path, &readers),
                    }
                }
            }
            // The figures of the last 30 days.
            None if route == "organizer/home" => {}
            None if route.starts_with("queue/") => ask(path, &records.places),
            None if route.starts_with("me") => ask(path, &records.people),
            None if ["orders", "tickets"].contains(&route) => ask(path, &BUYERS.map(str::to_owned)),
            None => ask(path, &[ORGANIZER.to_owned()]),
        }
    }
    for path in ["/.well-known/usher-ticket-keys.json", "/dev/mails"] {
        questions.push(Question::new(path, ORGANIZER));
    }
    let order = records.all.iter().find(|one| one.collection == "orders");
    let order = format!("/api/v1/orders/{}", order.expect("an order").id);
    let with_keys = records.keys.iter().map(|key| Question::new(&*order, key));
    questions.extend(with_keys);
    questions
}

impl Recorded {
    pub fn path(&self) -> &str {
        &self.question.path
    }

    /// The token's name and the document, if it shows one record of a collection such as `orders`.
    pub fn record_of(&self, collection: &str) -> Option<(&str, &Value)> {
        let id = self.path().strip_prefix(&format!("/api/v1/{collection}/"))?;
        let token = self.question.token.as_deref()?;
        (self.status == 200 && !id.contains('/')).then_some((token, &self.body))
    }

    /// The present answer to the same question.
    pub async fn ask_again(&self, api: &Api) -> Self {
        self.question.clone().ask(api).await
    }

    /// Whether it shows an order, a ticket, a draw or the sums of an event.
    pub fn is_lasting(&self) -> bool {
        let path = self.path();
        let is_about = |collection| path.starts_with(&format!("/api/v1/{collection}/"));
        let ends = ["/queue/draw", "/attendees", "/tax"];
        let has_end = ends.iter().any(|end| path.ends_with(end));
        !self.is_feed() && (is_about("orders") || is_about("tickets") || has_end)
    }

    /// Whether it shows events, orders, tickets, people or books. Other answers are not recorded for killed clusters.
    pub fn is_essential(&self) -> bool {
        let ends = [
            "/me",
            "/seats",
            "/archived-events",
            "/bank",
            "/debts",
            "/statement",
            "/takings",
        ];
        let has_end = ends.iter().any(|end| self.path().ends_with(end));
        let is_event = self.record_of("events").is_some();
        self.status == 200 && (self.is_lasting() || is_event || has_end)
    }

    /// Whether it shows the feed of events, or a ticket's history from it. After a restore the feed begins anew.
    pub fn is_feed(&self) -> bool {
        let path = &self.question.path;
        path.contains("/feed") || path.starts_with("/api/v1/tickets/") && path.ends_with("/history")
    }
}

/// What a client of the recorded answer finds changed in the present one.
pub async fn compare(api: &Api, recorded: &[Recorded]) -> Vec<String> {
    let mut changes = Vec::new();
    for old in recorded {
        let new = old.ask_again(api).await;
        let Question { path, token, .. } = &old.question;
        let name = match token {
            Some(token) => format!("{path} as {token}"),
            None => path.clone(),
        };
        if old.status != new.status {
            changes.push(format!("{name}: status {} -> {}", old.status, new.status));
        } else {
            compare_values(&old.body, &new.body, &name, &mut changes);
        }
    }
    changes
}

/// Whether `code` is the typed code of a recorded ticket, or its end, and follows from the ticket's id.
pub fn is_old_typed_code(ticket: &Value, code: &str) -> bool {
    let id = ticket["ticket_id"].as_str().and_then(text::parse_ticket);
    // No recorded ticket has more codes.
    let is_old = |id| (0..4).any(|revision| ShortCode::of(id, revision).text().ends_with(code));
    !code.is_empty() && id.is_some_and(is_old)
}

/// Whether a recorded field has ended with the typed codes from below cluster version 5. Their tickets show new codes,
/// and `held::scan_tickets` checks what the recorded ones do at a door.
fn is_about_old_codes(record: &Value, field: &str) -> bool {
    let is_old = |field: &str| record[field].as_str().is_some_and(|it| is_old_typed_code(record, it));
    match field {
        "code" | "short_code" => is_old("short_code"),
        "code_end" => is_old(field),
        _ => field == "accepts_old_typed_codes",
    }
}

/// Objects may have new fields. Lists must have the same elements.
fn compare_values(old: &Value, new: &Value, place: &str, changes: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(fields), Value::Object(new)) => {
            for (name, value) in fields.iter().filter(|(name, _)| !is_about_old_codes(old, name)) {
                let place = format!("{place} {name}");
                match new.get(name) {
                    Some(new) if has_only_grown(name, value, new) => {}
                    // A log may have further lines behind the recorded ones.
                    Some(Value::Array(lines)) if LOGS.contains(&name.as_str()) => {
                        let recorded = value.as_array().map_or(0, Vec::len);
                        let lines = lines.iter().take(recorded).cloned().collect();
                        compare_values(value, &Value::Array(lines), &place, changes);
                    }
                    Some(new) => compare_values(value, new, &place, changes),
                    None => changes.push(format!("{place}: is gone (was {value})")),
                }
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (at, (old, new)) in old.iter().zip(new).enumerate() {
                compare_values(old, new, &format!("{place} [{at}]"), changes);
            }
        }
        (Value::Array(old), Value::Array(new)) => {
            let (old, new) = (old.len(), new.len());
            changes.push(format!("{place}: {old} -> {new} elements"));
        }
        _ if old == new => {}
        _ => changes.push(format!("{place}: {old} -> {new}")),
    }
}

fn has_only_grown(name: &str, old: &Value, new: &Value) -> bool {
    match (old, new) {
        (Value::Number(old), Value::Number(new)) => RISING.contains(&name) && new.as_u64() >= old.as_u64(),
        // RFC 3339, always with milliseconds and in UTC. `next` can also be an id.
        (Value::String(old), Value::String(new)) => RISING.contains(&name) && name != "next" && new >= old,
        _ => false,
    }
}

fn without_volatile(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let lasting = fields.into_iter();
            let lasting = lasting.filter(|(name, _)| !VOLATILE.contains(&name.as_str()));
            let lasting = lasting.map(|(name, value)| (name, without_volatile(value)));
            Value::Object(lasting.collect())
        }
        Value::Array(values) => values.into_iter().map(without_volatile).collect(),
        // A ticket's code, which begins with the node's address.
        Value::String(url) if url.starts_with("HTTP://") => url.rsplit('/').next().into(),
        value => value,
    }
}
