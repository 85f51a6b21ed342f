//! Lists and announcements that are limited to one day.

use back_office::letters::LetterMails;
use mail::MailSource;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

use super::Festival;

impl Festival {
    async fn announce(&self, day: &str) -> Answer {
        let letter = json!({"events": [self.event], "day": day, "subject": "Rain", "text": "Bring boots."});
        self.server.post("/api/v1/organizer/letters", &self.olga, letter).await
    }

    async fn attendees(&self, filter: &str) -> Value {
        self.report("attendees", filter, &["email"]).await
    }
}

async fn recipients(server: &TestServer) -> Vec<String> {
    let context = server.context.clone();
    let mails = LetterMails { context }.preview(10).await;
    let mut recipients: Vec<_> = mails.into_iter().map(|it| it.to).collect();
    recipients.sort();
    recipients
}

#[tokio::test]
async fn a_day_has_its_day_tickets_the_passes_and_the_tickets_without_days() {
    let mut festival = Festival::with(|it| {
        it["sections"] = json!([{"name": "Lawn", "capacity": 5, "price": 3000, "type_prices": [0]}]);
    })
    .await;
    let mut tickets = Vec::new();
    for (name, places) in [
        ("ann", &[("Friday", 1), ("Parking", 1)][..]),
        ("ben", &[("Saturday", 1)]),
        ("cleo", &[("Weekend", 1)]),
        ("dan", &[("Lawn", 1)]),
    ] {
        let buyer = festival.buyer(name).await;
        let (_, ids) = festival.buy(&buyer, places).await;
        tickets.push(festival.ticket(&ids[0], &buyer).await);
    }
    let [ann, ben, cleo, dan] = ["ann", "ben", "cleo", "dan"].map(|it| format!("{it}@example.org"));
    assert_eq!(festival.attendees("&day=Friday").await, json!([[dan], [ann], [cleo]]));
    assert_eq!(festival.attendees("&day=Sunday").await, json!([[dan], [cleo]]));
    assert_eq!(festival.attendees("&day=Sunday&category=Parking").await, json!([[ann]]));

    let lists = format!("/api/v1/organizer/lists/attendees?events={}", festival.event);
    let file = request("GET", &format!("{lists}&day=Saturday&format=en"), &festival.olga);
    let file = festival
        .server
        .send(file.body(axum::body::Body::empty()).expect("a request"))
        .await;
    let file = String::from_utf8_lossy(&file.bytes).into_owned();
    assert!(file.contains(&ben) && !file.contains(&ann), "{file}");
    for path in [
        format!("{lists}&day=Monday"),
        format!("{}&day=Friday", lists.replace("attendees", "journal")),
    ] {
        let refused = festival.server.get(&path, &festival.olga).await;
        assert_eq!(refused.json()["field"], "day", "{path}");
    }

    assert_eq!(festival.announce("Monday").await.json()["field"], "day");
    assert_eq!(festival.announce("Saturday").await.expect(202)["day"], "Saturday");
    let expected = [ben.clone(), cleo.clone(), dan.clone()];
    assert_eq!(recipients(&festival.server).await, expected, "parking admits on no day");

    // A pass that was used on Friday is expected again on Saturday. A ticket without days is used up.
    let scanner = festival.scanner("Main").await;
    festival.advance_hours(101).await;
    for (number, ticket) in (1..).zip(&tickets[2..]) {
        assert_eq!(festival.enter(&scanner, number, ticket).await, "admitted");
    }
    assert_eq!(festival.attendees("&day=Friday&checked_in=no").await, json!([[ann]]));
    assert_eq!(
        festival.attendees("&day=Saturday&checked_in=no").await,
        json!([[ben], [cleo]])
    );
}
