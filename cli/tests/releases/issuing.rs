//! The part of a sale that issues links, codes, tokens and an invoice, and notes their later uses.

use serde_json::{Value, json};

use super::held::Use;
use super::sale::{ORGANIZER, Sale};
use super::support::eventually;

const EVENT: &str = "With links";
const HOLDER: &str = "hal@example.org";
const RECIPIENT: &str = "ivy@example.org";

impl Sale<'_> {
    pub async fn issue_links_and_codes(&mut self) {
        let face = json!({"name": "Old Theatre"});
        self.change_house(face).await;
        let event = self.taxed_event(EVENT).await;
        for person in [HOLDER, RECIPIENT] {
            let session = self.sign_in_by_email(person).await;
            self.records.people.push(person.to_owned());
            let renewal = json!({"renewal_token": session["renewal_token"]});
            self.uses(Use::post("/api/v1/sessions/renewals", &renewal, person));
        }
        let order = self.buy_with_invoice(HOLDER, &event).await;
        let link = self.link_in_email(HOLDER, "/o/").await;
        self.uses(Use::get(&link, EVENT).by(HOLDER));
        let order = format!("/api/v1/orders/{order}");
        let tickets = self.api.get(&order, Some(HOLDER)).await.body["ticket_ids"].take();
        let ticket = |at: usize| tickets[at].as_str().expect("an id");
        self.replace_code(&event, ticket(0)).await;
        self.offer_ticket(&event, ticket(1)).await;
        self.request_sign_in_link().await;
        self.set_up_scanners(&event).await;
        self.create_promo_code(&event).await;
        self.subscribe(&event).await;
    }

    fn uses(&mut self, request: Use) {
        self.records.uses.push(request);
    }

    /// The path of the link that begins with `start` in the newest email to `person` that has one.
    async fn link_in_email(&self, person: &str, start: &str) -> String {
        eventually(async || {
            let mails = self.api.get("/dev/mails", None).await.body;
            let all = mails["mails"].as_array().expect("a list").iter();
            let mut own = all.filter(|mail| mail["to"] == person);
            let link = own.find_map(|mail| path_in(mail["text"].as_str()?, start));
            link.ok_or_else(|| format!("no {start} for {person} in {mails}"))
        })
        .await
    }

    async fn replace_code(&mut self, event: &str, ticket: &str) {
        let path = format!("/api/v1/tickets/{ticket}");
        let old = self.api.get(&path, Some(HOLDER)).await.text("code");
        let (renew, first) = (format!("{path}/renew"), json!({"revision": 0}));
        let new = self.api.post(&renew, &first, HOLDER).await.text("code");
        self.uses(Use::scan(event, &old, "renewed"));
        self.uses(Use::get(&path_in(&new, "/T/").expect("a URL"), EVENT));
    }

    async fn offer_ticket(&mut self, event: &str, ticket: &str) {
        let offer = json!({"email": RECIPIENT, "ticket_ids": [ticket]});
        self.api.post("/api/v1/ticket-offers", &offer, HOLDER).await;
        let link = self.link_in_email(RECIPIENT, "/offers?").await;
        self.uses(Use::get(&link, HOLDER));
        let accepted = json!({"tickets": [{"ticket_id": ticket}]});
        self.uses(Use::post("/api/v1/ticket-offers/accept", &accepted, "").by(RECIPIENT));
        self.uses(Use::get("/api/v1/tickets", ticket).by(RECIPIENT));
        let attendees = format!("/api/v1/events/{event}/attendees");
        self.uses(Use::get(&attendees, RECIPIENT).by(ORGANIZER));
    }

    async fn request_sign_in_link(&mut self) {
        let person = "joe@example.org";
        let code = self.request_code(person).await;
        let link = self.link_in_email(person, "/signin/link?").await;
        self.uses(Use::get(&link, person));
        self.uses(Use::post("/api/v1/signin/sessions", &code, person));
    }

    /// One scanner has its key, and another only its setup code.
    async fn set_up_scanners(&mut self, event: &str) {
        let setups = format!("/api/v1/events/{event}/gate/setups");
        let register = async |door: &str, device: u8| {
            let body = json!({"door": door});
            let setup = self.api.post(&setups, &body, ORGANIZER).await;
            let device = format!("{device:064x}");
            let device = json!({"device": device, "setup_code": setup.text("setup_code")});
            Use::post("/api/v1/gate/devices", &device, door)
        };
        let (north, south) = (register("North", 1).await, register("South", 2).await);
        let key = north.send(self.api).await["token"].take();
        let key = key.as_str().expect("a key").to_owned();
        self.api.tokens.insert("scanner".to_owned(), key);
        self.uses(Use::get("/api/v1/gate/event", EVENT).by("scanner"));
        self.uses(Use {
            ends_with_restore: true,
            ..south
        });
    }

    async fn create_promo_code(&mut self, event: &str) {
        let path = format!("/api/v1/events/{event}/voucher");
        let code = json!({"name": "Poster", "code": "POSTER", "discount": {"share": 2_000}});
        self.api.post(&format!("{path}s"), &code, ORGANIZER).await;
        self.uses(Use::get(&format!("{path}?code=POSTER"), r#""share":2000"#).by(HOLDER));
    }

    async fn subscribe(&mut self, event: &str) {
        let path = format!("/api/v1/events/{event}/news-consent");
        let consent: Value = self.api.get(&path, Some(HOLDER)).await.body;
        // In the data of an earlier release, the holder has already subscribed.
        if consent["request"].is_null() {
            return;
        }
        self.api.post(&path, &consent["request"], HOLDER).await;
        let list = "/api/v1/house/subscribers?format=en";
        let link = eventually(async || {
            let list = self.api.get(list, Some(ORGANIZER)).await.content;
            path_in(&list, "/unsubscribe/").ok_or(list)
        });
        let link = link.await;
        self.uses(Use::get(&link, "Old Theatre"));
        let unsubscribed = r#""subscribed":false"#;
        self.uses(Use::post(&format!("/api/v1{link}"), &"", unsubscribed));
    }
}

/// The path and query of the first URL in a text whose path begins with `start`.
fn path_in(text: &str, start: &str) -> Option<String> {
    let link = &text[text.find(start)?..];
    let mut parts = link.split(|it: char| it.is_whitespace() || "\",;".contains(it));
    parts.next().map(str::to_owned)
}
