//! Goal: the checks concern the sale that opens next, and each caller gets only those of their role.

use std::sync::Arc;
use std::time::Duration;

use base::alarms::AlarmKind;
use base::config::probes::{Probes, SenderFinding, ShopCertificate};
use futures::future::BoxFuture;
use ledger::Timestamp;
use mail::MailLimits;
use people::PeopleCommand;
use serde_json::{Value, json};
use test_server::TestServer;

use super::Tour;
use crate::houses::{invite, name, organizer};

/// A missing DMARC record, and a certificate that has expired.
struct Findings;

impl Probes for Findings {
    fn sender_records(&self) -> BoxFuture<'_, Vec<SenderFinding>> {
        let dmarc = SenderFinding::warning("dmarc", "none".to_owned(), "publish one");
        Box::pin(async { vec![SenderFinding::fine("spf", "valid".to_owned()), dmarc] })
    }

    fn beacon(&self) -> BoxFuture<'_, Option<Duration>> {
        Box::pin(async { None })
    }

    fn certificate(&self) -> Option<ShopCertificate> {
        Some(ShopCertificate {
            valid_until: Timestamp(1),
            renews_itself: false,
        })
    }
}

impl Tour {
    fn readiness_path(&self) -> String {
        format!("/api/v1/events/{}/readiness", self.nights[1])
    }

    async fn readiness(&self, token: &str, query: &str) -> Value {
        let path = self.readiness_path() + query;
        self.server.get(&path, token).await.expect(200)
    }
}

fn verdicts(ready: &Value) -> Vec<String> {
    let checks = ready["checks"].as_array().expect("checks").iter();
    let words = checks.map(|it| format!("{} {}", it["verdict"], it["check"]));
    words.map(|it| it.replace('"', "")).collect()
}

#[tokio::test]
async fn the_next_phase_is_checked_and_keeps_its_own_crowd() {
    let mut tour = Tour::new().await;
    let own = tour.readiness(&tour.olga, "").await;
    assert!(own["sale"]["phase_number"].is_null());
    assert_eq!(own["forecast"]["tickets"], 120);
    assert_eq!(own["forecast"]["people"]["basis"], "assumed");
    let presale = json!({"name": "Presale", "opens_at": tour.in_hours(1), "ends_at": tour.in_hours(3), "share_percent": 50, "admit_per_minute": 17});
    tour.phase(presale).await;
    tour.phase(json!({"opens_at": tour.in_hours(4), "admit_per_minute": 0}))
        .await;

    let path = tour.readiness_path();
    let save = |body| tour.server.post(&path, &tour.olga, body);
    save(json!({"people": 500, "purchases_per_minute": 9}))
        .await
        .expect(204);
    for body in [
        json!({"people": 0}),
        json!({"people": 1, "arrivals_per_minute": 10_000_001}),
    ] {
        save(body).await.refused(422, "FIELD_INVALID");
    }
    let faster = tour.readiness(&tour.olga, "?purchases_per_minute=99").await;
    assert_eq!(faster["forecast"]["limited_by"], "admission");
    assert!(verdicts(&faster).contains(&"ready machine".to_owned()));
    let stored = tour.readiness(&tour.olga, "").await;
    let forecast = &stored["forecast"];
    assert_eq!(stored["sale"]["phase_name"], "Presale");
    assert_eq!(forecast["people"], json!({"value": 500, "basis": "stated"}));
    assert_eq!(forecast["purchases_per_minute"]["basis"], "measured");
    assert_eq!(forecast["arrivals_per_minute"]["basis"], "assumed");
    assert_eq!([&forecast["tickets"], &forecast["buyers"]], [60, 30]);
    assert_eq!(forecast["limited_by"], "machine");
    assert!(verdicts(&stored).contains(&"fix machine".to_owned()));

    for hours in [2, 3] {
        tour.advance_hours(hours).await;
        let general = tour.readiness(&tour.olga, "").await;
        assert_eq!(general["sale"]["phase_name"], "General sale");
        assert_eq!(general["sale"]["has_opened"], hours == 3);
        assert_eq!(general["forecast"]["people"]["basis"], "assumed");
        assert_eq!(general["forecast"]["tickets"], 120);
        assert!(general["forecast"]["sell_out_s"].is_null());
        assert!(verdicts(&general).contains(&"fix waiting_room".to_owned()));
    }
}

#[tokio::test]
async fn without_a_phase_the_nights_that_still_sell_add_up() {
    let tour = Tour::with(|it| it["queue"] = json!({"admit_per_minute": 40})).await;
    let supply = async || {
        let forecast = tour.readiness(&tour.olga, "").await["forecast"].take();
        json!([forecast["tickets"], forecast["admitted_per_minute"]["value"]])
    };
    assert_eq!(supply().await, json!([120, 80]));
    let sale = format!("/api/v1/events/{}/sale", tour.nights[0]);
    tour.server
        .patch(&sale, &tour.olga, json!({"action": "close"}))
        .await
        .expect(200);
    assert_eq!(supply().await, json!([60, 40]));
}

#[tokio::test]
async fn only_the_shops_admins_get_its_problems() {
    let tour = Tour::new().await;
    let (server, alarms) = (&tour.server, &tour.server.context.alarms);
    tour.phase(json!({"opens_at": tour.in_hours(1), "admit_per_minute": 100}))
        .await;
    server.context.probes.get_or_init(|| Arc::new(Findings));
    alarms.report(AlarmKind::DiskLow, "", Some("/srv is full".to_owned()));
    alarms.report_unchecked(AlarmKind::PaymentKeys, "default", "no answer");
    let all = tour.readiness(&tour.olga, "").await;
    let expected = "fix shop, fix sender_records, fix certificate, risk mail, risk payment_rate, risk payment_keys, risk draw, \
        risk backups, risk bot_protection, ready machine, ready waiting_room";
    assert_eq!(verdicts(&all).join(", "), expected);
    assert_eq!(all["checks"][0]["causes"], json!(["/srv is full"]));

    name(server, &tour.olga, "Lindhaven Live").await;
    for role in ["sale", "numbers"] {
        invite(server, &tour.olga, &format!("{role}@example.org"), role).await;
    }
    let seller = organizer(server, "sale@example.org").await;
    let rates = tour.readiness(&seller, "").await;
    assert_eq!(verdicts(&rates), ["risk mail", "risk payment_rate"]);
    let reader = organizer(server, "numbers@example.org").await;
    assert_eq!(server.get(&tour.readiness_path(), &reader).await.status, 403);

    // With a second house, Olga no longer runs the shop.
    let otto = server.token("otto", "organizer").await;
    let event = test_server::server::example();
    server.post("/api/v1/events", &otto, event).await.expect(201);
    let own = tour.readiness(&tour.olga, "").await;
    let expected = "risk mail, risk payment_rate, ready machine, ready waiting_room";
    assert_eq!(verdicts(&own).join(", "), expected);
    assert_eq!(own["has_shop_checks"], false);
}

#[tokio::test]
async fn the_mail_rate_is_assumed_until_it_is_measured_or_its_setting_is_lower() {
    let limits = MailLimits {
        connections: 16,
        per_minute: Some(10_000),
    };
    let server = TestServer::with_config(|it| it.mail_limits = Some(limits)).await;
    let path = format!("/api/v1/events/{}/readiness", server.event(|_| ()).await);
    let olga = server.token("olga", "organizer").await;
    for (mail_ms, value, basis) in [
        (None, 8_400, "assumed"),
        (Some(200), 4_200, "measured"),
        (Some(10), 10_000, "stated"),
    ] {
        if let Some(ms) = mail_ms {
            let (backend, command) = (&server.context.backend, PeopleCommand::SetMailTime { ms });
            let proposed = backend.propose_people(None, command, Duration::from_secs(5));
            proposed.await.expect("committed");
        }
        let ready = server.get(&path, &olga).await.expect(200);
        let expected = json!({"value": value, "basis": basis});
        assert_eq!(ready["forecast"]["emails_per_minute"], expected);
    }
}
