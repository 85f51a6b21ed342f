//! Consent to the news of a house: its wording, its revocation, and the house's export.

use base::people::profile::Profile;
use locale::Language;
use people::address::Address;
use people::{HouseId, PeopleCommand};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::example;

use crate::houses::organizer;

const CONSENTS: &str = "/api/v1/me/news-consents";
const SUBSCRIBERS: &str = "/api/v1/house/subscribers";

pub fn consent_path(event: &str) -> String {
    format!("/api/v1/events/{event}/news-consent")
}

async fn request(server: &TestServer, event: &str, token: &str) -> Value {
    server.get(&consent_path(event), token).await.expect(200)["request"].take()
}

pub async fn agree(server: &TestServer, event: &str, token: &str) {
    let request = request(server, event, token).await;
    let given = server.post(&consent_path(event), token, request).await;
    assert_eq!(given.status, 204);
}

/// The lines of the house's CSV file, without the column names.
pub async fn exported(server: &TestServer, token: &str) -> Vec<String> {
    let file = server.get(&format!("{SUBSCRIBERS}?format=en"), token).await;
    assert_eq!(file.status, 200);
    let text = String::from_utf8_lossy(&file.bytes);
    text.lines().skip(1).map(str::to_owned).collect()
}

/// The route behind the link in a line of the export.
pub fn link_route(line: &str) -> String {
    let (_, token) = line.rsplit_once("/unsubscribe/").expect("a link");
    format!("/api/v1/unsubscribe/{}", token.trim_end_matches('"'))
}

async fn rename(server: &TestServer, token: &str, name: &str) -> Value {
    let house = server.get("/api/v1/house", token).await.expect(200);
    let change = json!({"revision": house["revision"], "face": {"name": name}});
    server.patch("/api/v1/house", token, change).await.expect(200)
}

#[tokio::test]
async fn a_consent_keeps_the_wording_that_was_shown_until_it_is_revoked_or_erased() {
    let server = TestServer::start().await;
    let (event, olga) = (server.event(|_| ()).await, server.token("olga", "organizer").await);
    let (ann, bob) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("bob@example.org").await,
    );
    let house = rename(&server, &olga, "Globe").await["house_id"].take();
    let path = consent_path(&event);

    // The released consent counts for no house.
    let released = json!({"news_consent": true});
    server.patch("/api/v1/me", &ann, released).await.expect(200);
    assert_eq!(exported(&server, &olga).await, [""; 0]);

    let german = server.get(&format!("{path}?language=de"), &ann).await;
    let shown = german.expect(200)["request"].take();
    let wording = shown["wording"].as_str().expect("a wording");
    assert!(wording.contains("Angebote von Globe"), "{wording}");
    let mut changed = shown.clone();
    changed["wording"] = json!("Anything");
    for (token, request) in [(&ann, changed), (&bob, shown.clone())] {
        server.post(&path, token, request).await.refused(422, "FIELD_INVALID");
    }
    let unverified = server.token("carl", "buyer").await;
    assert_eq!(request(&server, &event, &unverified).await, Value::Null);
    server
        .post(&path, &unverified, shown.clone())
        .await
        .refused(403, "FORBIDDEN");

    rename(&server, &olga, "New Globe").await;
    assert_eq!(server.post(&path, &ann, shown.clone()).await.status, 204);
    assert_eq!(request(&server, &event, &ann).await, Value::Null);
    let change = json!({"name": "=Ann", "news_consent": false});
    server.patch("/api/v1/me", &ann, change).await.expect(200);
    let data = server.get("/api/v1/me/data", &ann).await.expect(200);
    let stored = &data["news_consents"][0];
    assert_eq!(
        (&stored["house_id"], &stored["house_name"], &stored["wording"]),
        (&house, &json!("New Globe"), &shown["wording"])
    );
    assert!(stored["agreed_at"].is_string());
    let lines = exported(&server, &olga).await;
    let [line] = &lines[..] else { panic!("{lines:?}") };
    for part in ["ann@example.org", "'=Ann", wording] {
        assert!(line.contains(part), "{line}");
    }

    // Neither a changed link nor a GET revokes it.
    let link = link_route(line);
    let last = if link.ends_with('A') { 'B' } else { 'A' };
    for wrong in [format!("{}{last}", &link[..link.len() - 1]), format!("{link}AAAA")] {
        server
            .post(&wrong, "", Value::Null)
            .await
            .refused(404, "PERSON_UNKNOWN");
    }
    assert_eq!(server.get(&link, "").await.expect(200)["subscribed"], true);
    for _ in 0..2 {
        assert_eq!(
            server.post(&link, "", Value::Null).await.expect(200)["subscribed"],
            false
        );
    }
    assert_eq!(exported(&server, &olga).await, [""; 0]);
    let revoked = server.get(CONSENTS, &ann).await.expect(200)["consents"][0].take();
    assert!(revoked["revoked_at"].is_string() && revoked["wording"].is_null());

    // An old form cannot bring it back. A new consent has the same link.
    server
        .post(&path, &ann, shown.clone())
        .await
        .refused(422, "FIELD_INVALID");
    agree(&server, &event, &ann).await;
    assert_eq!(link_route(&exported(&server, &olga).await[0]), link);
    let own = format!("{CONSENTS}/{}", house.as_str().expect("an id"));
    for (token, left) in [(&bob, 1), (&ann, 0)] {
        assert_eq!(server.delete(&own, token).await.status, 204);
        assert_eq!(exported(&server, &olga).await.len(), left);
    }

    agree(&server, &event, &ann).await;
    assert_eq!(server.delete("/api/v1/me", &ann).await.status, 204);
    let ann = server.sign_in("ann@example.org").await;
    let from_before = server.post(&path, &ann, shown).await;
    from_before.refused(422, "FIELD_INVALID");
    assert_eq!(server.get(CONSENTS, &ann).await.expect(200)["consents"], json!([]));
    assert_eq!(exported(&server, &olga).await, [""; 0]);
    agree(&server, &event, &ann).await;
}

#[tokio::test]
async fn a_house_exports_only_its_own_people_with_the_right_role_and_an_audit_entry() {
    const PEOPLE: usize = 300;
    let server = TestServer::start().await;
    let (olga, rita) = (
        server.token("olga", "organizer").await,
        server.token("rita", "organizer").await,
    );
    let house = rename(&server, &olga, "Globe").await["house_id"].take();
    let house_id = house.as_str().expect("an id");
    let house = HouseId(catalogue::text::parse_id(house_id).expect("an id"));
    // More than one page.
    for number in 0..PEOPLE {
        let email = format!("person{number}@example.org");
        let address = Address::parse(&email).expect("an address");
        let person = server.state.config.people.person_id(&address);
        let context = server.state.core().expect("a core node");
        let profile = context.seal_profile(&Profile::new(email, Language::EN));
        let given = PeopleCommand::GiveConsent {
            house,
            person,
            wording: "News".to_owned(),
            revoked_at: None,
        };
        for command in [PeopleCommand::AddPerson { person, profile }, given] {
            context.propose_people(command).await.expect("it is stored");
        }
    }
    let theirs = server.post("/api/v1/events", &rita, example()).await.expect(201);
    let ann = server.sign_in("ann@example.org").await;
    agree(&server, theirs["event_id"].as_str().expect("an id"), &ann).await;

    assert_eq!(server.get(SUBSCRIBERS, &olga).await.expect(200)["count"], PEOPLE);
    let lines = std::collections::BTreeSet::from_iter(exported(&server, &olga).await);
    assert_eq!(lines.len(), PEOPLE);
    assert!(lines.iter().all(|line| line.contains("person")));
    assert_eq!(exported(&server, &rita).await.len(), 1);

    let workbook = format!("{SUBSCRIBERS}?format=xlsx");
    for (role, status) in [("sale", 403), ("cashier", 403), ("box_office", 200)] {
        let email = format!("{role}@example.org");
        let invitation = json!({"email": email, "role": role});
        server
            .post("/api/v1/house/members", &olga, invitation)
            .await
            .expect(201);
        let file = server.get(&workbook, &organizer(&server, &email).await).await;
        assert_eq!(file.status, status, "{role}");
        assert_eq!(file.bytes.starts_with(b"PK"), status == 200);
    }
    assert_eq!(server.get(&workbook, &ann).await.status, 403);
    let unknown = server.get(&format!("{SUBSCRIBERS}?format=pdf"), &olga).await;
    assert_eq!(unknown.error(), "QUERY_INVALID");

    let (_, catalogue, _) = server.backend.copy();
    let recorded = catalogue.audit_log().about(house_id);
    let exports = recorded.iter().filter(|it| it.entry.action == "list.export");
    assert_eq!(exports.count(), 2);
}
