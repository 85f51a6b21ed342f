//! People who sign in with codes during the faults, guess codes, use a code twice, buy a ticket, sign out and erase
//! their data. What must be refused is checked by `checker/abuse_is_refused`. A mail whose code request was
//! acknowledged must not disappear, nor may the mail with the ticket.
//!
//! `mails_are_sent`: sign-in codes, tickets and changes of events are emailed, even if nodes or the mail server fail
//! (`app/mail/src/`).

use std::sync::Arc;
use std::time::Duration;

use ledger::OrderId;
use ledger::events::Sale;
use ledger::mail::OrderMail;
use ledger::orders::OrderState;
use people::SignInId;
use people::limits::{CODE_DELIVERY_MS, CODE_MS, CODE_TRIES};
use serde_json::{Value, json};

use super::{World, domains, news, passing_on, passkeys, phases, reminders, repeated_mails};
use crate::client::{Client, Reply};
use crate::history::{ForbiddenRequest, History};
use crate::workload::{self, EventOnSale};

pub(super) const CODES: &str = "/api/v1/signin/codes";
const SESSIONS: &str = "/api/v1/signin/sessions";
const RENEWALS: &str = "/api/v1/sessions/renewals";
/// A node whose replica is older refuses to renew sessions, so an ended one is refused everywhere after this time.
pub(super) const ENDED_EVERYWHERE: Duration = Duration::from_secs(12);
const TRIES: u32 = 30;

/// Lets the number of people sign in that the scenario asks for, one after the other.
pub async fn work(world: Arc<World>, event: EventOnSale, history: Arc<History>) {
    for number in 0..world.scenario.sign_ins {
        let person = Person::new(&world, &history, &event, &format!("account{number}"));
        person.sign_in().await;
    }
    if world.scenario.sign_ins > 0 {
        let customer = Person::new(&world, &history, &event, "corrected");
        customer.erase_at_once().await;
    }
}

/// Everyone with a valid ticket knows where the event takes place, however often that was changed. No mail is due any
/// more.
pub fn check_news(world: &World) {
    let Some(running) = world.members().into_iter().find_map(|node| world.running_node(node)) else {
        return;
    };
    repeated_mails::check(world, &running);
    reminders::check(world, &running);
    phases::check_ballot_mails(world, &running);
    for (email, id) in world.lock(&world.ticket_holders).iter() {
        let holder = running
            .replicas
            .ledgers
            .get(id.home())
            .expect("a core node has every shard")
            .read(|ledger, _, _| {
                let order = ledger.order(*id);
                let paid = order.filter(|order| order.state() == OrderState::Paid);
                paid.filter(|order| order.mail == OrderMail::Sent)
                    .map(|order| (order.buyer, order.event))
            });
        let Some((buyer, event)) = holder else {
            continue;
        };
        let catalogue = &running.replicas.catalogue;
        let venue = catalogue.read(|catalogue, _, _| Some(catalogue.event(event)?.venue.clone()));
        let is_known = running
            .replicas
            .people
            .read(|people, _, _| people.person(buyer).is_some());
        let Some(venue) = venue.filter(|_| is_known) else {
            continue;
        };
        if !world.mailbox.has_tickets(email, &venue) {
            let found = format!("{email} has a ticket and was never told about {venue:?}");
            world.report_violation("mails_are_sent", found);
        }
    }
}

pub(super) struct Person {
    pub client: Client<World>,
    pub event: EventOnSale,
    pub world: Arc<World>,
}

impl Person {
    pub fn new(world: &Arc<World>, history: &Arc<History>, event: &EventOnSale, name: &str) -> Self {
        Self {
            client: Client::new(world.clone(), history.clone(), world.scenario.entropy, name),
            event: event.clone(),
            world: world.clone(),
        }
    }

    async fn sign_in(&self) {
        let email = format!("{}@example.org", self.client.name());
        if self.client.random().percent(30) {
            self.sign_in_at_house().await;
        }
        let body = json!({ "email": email });
        let requested = self
            .client
            .call_until_final(TRIES, "POST", CODES, Some("code"), &body)
            .await;
        let Reply::Answered(202, answer) = requested else {
            return;
        };
        let id = answer["sign_in_id"].clone();
        let Some(code) = self.await_code(&email, &id).await else {
            return;
        };
        self.world.fault_counts.count("a code is sent");
        if self.client.random().percent(40) {
            self.guess(&id, &code).await;
        } else {
            self.use_session(&id, &code).await;
        }
    }

    async fn sign_in_at_house(&self) {
        let email = format!("{}-at-house@example.org", self.client.name());
        if let Some(id) = domains::request_code(&self.client, &email).await
            && let Some(code) = self.await_code(&email, &id).await
            && domains::replay(&self.client, &id, &code, &self.event.event_id).await
        {
            self.world
                .fault_counts
                .count("a session is started at a house's domain");
        }
    }

    /// Signs in without detours, and returns the token.
    pub async fn session(&self) -> Option<String> {
        self.session_at("example.org").await
    }

    pub async fn session_at(&self, domain: &str) -> Option<String> {
        let (client, email) = (&self.client, format!("{}@{domain}", self.client.name()));
        let body = json!({ "email": email });
        let requested = client.call_until_final(TRIES, "POST", CODES, Some("code"), &body);
        let Reply::Answered(202, answer) = requested.await else {
            return None;
        };
        let code = self.await_code(&email, &answer["sign_in_id"]).await?;
        let enter = json!({ "sign_in_id": answer["sign_in_id"], "code": code });
        let started = client.call_until_final(TRIES, "POST", SESSIONS, Some("first"), &enter);
        match started.await {
            Reply::Answered(201, session) => session["token"].as_str().map(str::to_owned),
            _ => None,
        }
    }

    /// For the customer to whose address clerks redirect the emails of counter sales.
    async fn erase_at_once(&self) {
        let client = &self.client;
        if let Some(token) = self.session().await {
            let erased = client.call_as(&token, "DELETE", "/api/v1/me", None, &Value::Null);
            let note = format!("a customer is erased: {}", erased.await.code());
            client.history().note(&note);
        }
    }

    async fn await_code(&self, email: &str, id: &Value) -> Option<String> {
        let sign_in = id.as_str().and_then(catalogue::text::parse_id).map(SignInId)?;
        for _ in 0..240 {
            let is_removed = self.is_mail_removed(sign_in);
            if let Some(code) = self.world.mailbox.code(email) {
                return Some(code);
            }
            if is_removed {
                let found = format!("the mail to {email} left the outbox and was never sent");
                self.world.report_violation("mails_are_sent", found);
                return None;
            }
            tokio::time::sleep(Duration::from_millis(500)).await;
        }
        None
    }

    /// Whether a replica knows the sign-in, and no longer has its mail although the code could still arrive in time.
    fn is_mail_removed(&self, sign_in: SignInId) -> bool {
        self.world.members().into_iter().any(|node| {
            let running = self.world.running_node(node);
            running.is_some_and(|running| {
                running.replicas.people.read(|people, _, _| {
                    people.sign_in(sign_in).is_some_and(|known| {
                        let until = known.requested_at.plus_ms(CODE_MS - CODE_DELIVERY_MS);
                        let mut mails = people.mails();
                        people.now() < until && !mails.any(|(_, mail)| mail.person == known.person)
                    })
                })
            })
        })
    }

    /// Enters wrong codes until they are refused, at different nodes. Then the right one must be refused as well.
    async fn guess(&self, id: &Value, code: &str) {
        let wrong = if code == "000000" { "000001" } else { "000000" };
        let enter = |code: &str| json!({ "sign_in_id": id, "code": code });
        let mut counted = 0;
        for _ in 0..CODE_TRIES * 3 {
            let reply = self.client.call("POST", SESSIONS, None, &enter(wrong)).await;
            let is_over = counted >= CODE_TRIES;
            counted += u8::from(reply.code() == "CODE_WRONG");
            if is_over {
                self.forbidden("a code after too many wrong ones", reply, "CODE_EXPIRED");
            }
        }
        if counted >= CODE_TRIES {
            let reply = self.client.call("POST", SESSIONS, None, &enter(code)).await;
            self.forbidden("the right code after too many wrong ones", reply, "CODE_EXPIRED");
        }
    }

    async fn use_session(&self, id: &Value, code: &str) {
        let enter = json!({ "sign_in_id": id, "code": code });
        let started = self
            .client
            .call_until_final(TRIES, "POST", SESSIONS, Some("first"), &enter)
            .await;
        let Reply::Answered(201, session) = started else {
            return;
        };
        let again = self.client.call("POST", SESSIONS, Some("second"), &enter).await;
        self.forbidden("a code that was used", again, "CODE_EXPIRED");
        let ends = ["/api/v1/me/session", "/api/v1/me/sessions", "/api/v1/me"];
        let end = ends[self.client.random().below(3) as usize];
        let token = session["token"].as_str().unwrap_or_default();
        let profile = json!({ "name": self.client.name(), "news_consent": true });
        for (method, path, body) in [
            ("PATCH", "/api/v1/me", &profile),
            ("GET", "/api/v1/me", &Value::Null),
            ("GET", "/api/v1/me/data", &Value::Null),
            ("GET", "/dev/mails", &Value::Null),
        ] {
            self.client.call_as(token, method, path, None, body).await;
        }
        let renewal = json!({ "renewal_token": session["renewal_token"] });
        let renewed = self.client.call("POST", RENEWALS, None, &renewal).await;
        self.client
            .history()
            .note(&format!("a session is renewed: {}", renewed.code()));
        if self.client.random().percent(50) {
            passkeys::use_one(&self.client, token).await;
        }
        let email = format!("{}@example.org", self.client.name());
        news::agree_and_revoke(&self.world, &self.with_token(token), &email, &self.event).await;
        self.buy(token).await;
        if self.client.random().percent(60) {
            passing_on::receive(&self.with_token(token), &email, &self.event).await;
        }
        for _ in 0..TRIES {
            let ended = self.client.call_as(token, "DELETE", end, None, &Value::Null).await;
            if matches!(ended, Reply::Answered(204, _)) {
                self.world.fault_counts.count("a session is ended");
                tokio::time::sleep(ENDED_EVERYWHERE).await;
                let reply = self.client.call("POST", RENEWALS, None, &renewal).await;
                return self.forbidden("a session that was ended", reply, "SESSION_OVER");
            }
            self.client.pause(100, 800).await;
        }
    }

    pub fn with_token(&self, token: &str) -> Client<World> {
        let (history, entropy) = (self.client.history().clone(), self.world.scenario.entropy);
        let mut client = Client::new(self.world.clone(), history, entropy, self.client.name());
        client.token = token.to_owned();
        client
    }

    /// Buys a ticket and waits until it arrives by mail.
    async fn buy(&self, token: &str) {
        let name = self.client.name();
        let client = self.with_token(token);
        let Some(order) = workload::buy_one(client, self.event.clone()).await else {
            return;
        };
        let Some(id) = catalogue::text::parse_order(&order.order) else {
            return;
        };
        let email = format!("{name}@example.org");
        for _ in 0..240 {
            let is_finished = self.is_mail_finished(id);
            if self.world.mailbox.has_tickets(&email, "") {
                self.world.fault_counts.count("a ticket is mailed");
                self.world.lock(&self.world.ticket_holders).push((email, id));
                return repeated_mails::ask_again(&self.world, &self.with_token(token), id).await;
            }
            if is_finished {
                let found = format!("the mail with the ticket of {} was never sent", order.order);
                self.world.report_violation("mails_are_sent", found);
                return;
            }
            tokio::time::sleep(Duration::from_millis(500)).await;
        }
    }

    /// Whether a replica knows the paid order, and no mail about it is due. Mails about a cancelled event contain no
    /// tickets.
    fn is_mail_finished(&self, id: OrderId) -> bool {
        self.world.members().into_iter().any(|node| {
            let running = self.world.running_node(node);
            // A node that lags has not opened an added shard yet.
            let replica = running.as_ref().and_then(|it| it.replicas.ledgers.get(id.home()));
            replica.is_some_and(|replica| {
                replica.read(|ledger, _, _| {
                    let order = ledger.order(id);
                    let paid = order.filter(|order| order.state() == OrderState::Paid);
                    paid.is_some_and(|order| {
                        let event = ledger.event(order.event);
                        event.is_some_and(|event| event.plan.rules.sale != Sale::Cancelled)
                            && !matches!(order.mail, OrderMail::Due(_) | OrderMail::None)
                    })
                })
            })
        })
    }

    fn forbidden(&self, what: &str, reply: Reply, allowed: &'static str) {
        let allowed: &'static [&'static str] = match allowed {
            "CODE_EXPIRED" => &["CODE_EXPIRED"],
            _ => &["SESSION_OVER"],
        };
        self.client.history().forbidden_request(ForbiddenRequest {
            who: self.client.name().to_owned(),
            what: what.to_owned(),
            reply,
            allowed,
        });
    }
}
