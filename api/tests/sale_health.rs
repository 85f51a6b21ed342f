//! Goal: with each trouble the live figures name its cause within four minutes, and without one they raise no alert.
//!
//! Method: people pass the waiting room and buy while the clock is moved. `resale_watch.rs` has the alert about
//! resellers.

use base::config::ChallengeMode;
use base::incidents::Incidents;
use catalogue::backend::{Shards, read_people};
use futures::future::join_all;
use mail::MailLimits;
use people::{CodePriority, PeopleCommand};
use serde_json::{Value, json};
use test_server::TestServer;

const MINUTE_MS: u64 = 60_000;
const CROWD: usize = 20;

struct Sale {
    server: TestServer,
    event: String,
    olga: String,
}

impl Sale {
    async fn new() -> Self {
        Self::with_mail_server(None).await
    }

    /// The mail server sends nothing.
    async fn with_mail_server(limits: Option<MailLimits>) -> Self {
        let server = TestServer::with_config(|config| {
            config.challenge = ChallengeMode::Off;
            config.mail_limits = limits;
        });
        let server = server.await;
        let event = server.event(|it| it["queue"] = json!({"admit_per_minute": 60_000}));
        let (event, olga) = (event.await, server.token("olga", "organizer").await);
        Self { server, event, olga }
    }

    /// Admits a crowd, which reserves. Returns each person's order and token.
    async fn reserve(&self, name: &str) -> Vec<(String, String)> {
        let person = async |number| {
            let token = format!("{name}{number}");
            let token = self.server.token(&token, "buyer").await;
            let pass = self.server.admitted(&self.event, &token).await;
            let mut wanted = test_server::best(1);
            wanted["queue_token"] = json!(pass);
            let order = self.server.reserve(&self.event, &token, wanted).await;
            (order, token)
        };
        join_all((0..CROWD).map(person)).await
    }

    async fn pay(&self, people: &[(String, String)], method: &str) {
        for (order, token) in people {
            self.server.pay_with(order, token, method).await;
        }
    }

    async fn change(&self, action: &str) {
        let path = format!("/api/v1/events/{}/sale", self.event);
        let changed = self.server.patch(&path, &self.olga, json!({"action": action}));
        changed.await.expect(200);
    }

    async fn health_after(&self, ms: u64) -> Value {
        self.server.backend.advance(ms.max(300));
        let path = format!("/api/v1/events/{}/live", self.event);
        self.server.get(&path, &self.olga).await.expect(200)["health"].take()
    }
}

fn steps(health: &Value) -> Value {
    json!(["admitted", "reserved", "paid", "declined"].map(|it| &health[it]))
}

#[tokio::test]
async fn a_sale_that_works_has_its_figures_and_no_alert_also_after_a_pause() {
    let sale = Sale::new().await;
    let people = sale.reserve("fan").await;
    sale.pay(&people[..2], "pm_decline").await;
    sale.pay(&people[1..16], "pm_ok").await;
    for minute in 0..5 {
        let health = sale.health_after(minute.min(1) * MINUTE_MS).await;
        assert_eq!(steps(&health), json!([20, 20, 15, 2]));
        assert_eq!(health["trouble"], Value::Null);
    }
    for (action, minutes) in [("pause", 10), ("resume", 0)] {
        sale.change(action).await;
        let health = sale.health_after(minutes * MINUTE_MS).await;
        assert_eq!(steps(&health), json!([0, 0, 0, 0]));
        assert_eq!(health["trouble"], Value::Null);
    }
    sale.change("close").await;
    assert_eq!(sale.health_after(0).await, Value::Null);
}

#[tokio::test]
async fn declined_payments_are_named_and_stay_during_a_pause_until_people_pay() {
    let sale = Sale::new().await;
    let people = sale.reserve("fan").await;
    sale.pay(&people, "pm_decline").await;
    let health = sale.health_after(0).await;
    assert_eq!(steps(&health), json!([20, 20, 0, 20]));
    let trouble = &health["trouble"];
    assert_eq!(trouble["cause"], "declined_payments");
    assert_eq!(trouble["decline_reason"], "declined");

    sale.change("pause").await;
    let health = sale.health_after(6 * MINUTE_MS).await;
    assert_eq!(health["trouble"]["cause"], "declined_payments");
    sale.pay(&people[..10], "pm_ok").await;
    assert_eq!(sale.health_after(0).await["trouble"], Value::Null);
}

#[tokio::test]
async fn one_buyer_does_not_raise_the_alert_about_payments_and_free_orders_do_not_clear_it() {
    let mut sale = Sale::new().await;
    let sections = json!([
        {"name": "Floor", "capacity": 50, "price": 3000},
        {"name": "Free", "capacity": 50, "price": 0},
    ]);
    let change = |it: &mut Value| {
        it["sections"] = sections;
        it["spread"] = json!(1);
    };
    sale.event = sale.server.event(change).await;
    let order = async |name: &str, section: &str| {
        let token = sale.server.token(name, "buyer").await;
        let wanted = json!({"general_admission": [{"section": section, "count": 1}]});
        let order = sale.server.reserve(&sale.event, &token, wanted).await;
        [(order, token)]
    };
    for _ in 0..7 {
        let repeated = order("one", "Floor").await;
        for _ in 0..3 {
            sale.pay(&repeated, "pm_decline").await;
        }
    }
    let health = sale.health_after(0).await;
    assert_eq!(steps(&health), json!([null, 7, 0, 1]));
    assert_eq!(health["trouble"], Value::Null);

    for number in 1..CROWD {
        let name = format!("fan{number}");
        sale.pay(&order(&name, "Floor").await, "pm_decline").await;
        sale.pay(&order(&name, "Free").await, "pm_ok").await;
    }
    let health = sale.health_after(0).await;
    assert_eq!(steps(&health), json!([null, 45, 19, 20]));
    assert_eq!(health["trouble"]["cause"], "declined_payments");
    assert_eq!(health["trouble"]["authorized"], 0);
}

#[tokio::test]
async fn people_who_reserve_and_do_not_pay_count_after_three_minutes() {
    let sale = Sale::new().await;
    sale.reserve("fan").await;
    assert_eq!(sale.health_after(2 * MINUTE_MS).await["trouble"], Value::Null);
    assert_eq!(sale.health_after(MINUTE_MS).await["trouble"]["cause"], "unknown");
}

#[tokio::test]
async fn slow_codes_are_named_but_not_those_that_wait_because_of_their_address() {
    let sale = Sale::with_mail_server(Some(MailLimits::default())).await;
    let context = &sale.server.context;
    for number in 0..12 {
        let body = json!({"email": format!("fan{number}@example.org")});
        let asked = sale.server.post("/api/v1/signin/codes", "", body).await;
        asked.expect(202);
    }
    assert_eq!(sale.health_after(50_000).await["trouble"], Value::Null);
    let health = sale.health_after(15_000).await;
    assert_eq!(health["trouble"]["cause"], "slow_codes");
    assert!(health["code_wait_s"].as_u64() >= Some(65), "{health}");

    // The node that sends the emails reports that the mail server has postponed all of them, and then none.
    let sender = Incidents::default();
    sender.set_process(2);
    for (postponed, cause) in [(12, Value::Null), (0, json!("slow_codes"))] {
        let now = sale.server.backend.now();
        sender.note_postponed_codes(postponed, now);
        context.incidents.merge(sender.reports(now), now);
        assert_eq!(sale.health_after(0).await["trouble"]["cause"], cause);
    }

    let numbers = read_people(&*context.backend, |people, _| {
        people.codes(CodePriority::Ordinary).skip(3).collect()
    });
    let sent = context.propose_people(PeopleCommand::FinishMails { numbers });
    sent.await.expect("a valid command");
    assert_eq!(sale.health_after(0).await["trouble"], Value::Null);
}

#[tokio::test]
async fn refusals_and_failures_that_other_nodes_report_count_once_and_for_five_minutes() {
    let sale = Sale::new().await;
    let (own, other) = (&sale.server.context.incidents, Incidents::default());
    let mut refused = 0;
    for _ in 0..8 {
        let body = json!({"email": "bot@example.org"});
        let asked = sale.server.post("/api/v1/signin/codes", "", body).await;
        refused += u64::from(asked.status == 429);
    }
    assert!(refused > 0);
    assert_eq!(sale.health_after(0).await["refused"], refused);

    let now = sale.server.backend.now();
    other.set_process(2);
    other.merge(own.reports(now), now);
    other.count_refusal(api_types::problem::Code::RATE_LIMITED, || now);
    other.count_refusal(api_types::problem::Code::SALE_PAUSED, || now);
    other.record_node_failure(now);
    for _ in 0..2 {
        own.merge(other.reports(now), now);
    }
    let health = sale.health_after(4 * MINUTE_MS).await;
    assert_eq!(health["refused"], refused + 1);
    assert_eq!(health["trouble"]["cause"], "failed_node");
    let health = sale.health_after(MINUTE_MS).await;
    assert_eq!((&health["refused"], &health["trouble"]), (&json!(0), &Value::Null));
}
