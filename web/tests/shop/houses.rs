//! A theatre puts its own name on its pages and shares the work, without scripts. Whatever is refused stays in the
//! form.

use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::{organizer, sign_in};
use crate::{shop, theatre};

async fn save(browser: &mut Browser, page: &Page, fields: &[(&str, &str)]) -> Page {
    browser.press(page, "Save", fields).await
}

#[tokio::test]
async fn buyers_see_the_name_the_colour_and_the_imprint_of_the_house() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let path = format!("/e/{event}");
    let mut buyer = Browser::new(shop(&server, None));
    let before = buyer.open(&path).await;
    assert!(before.html.contains("Old &#60;Theatre&#62;</a>"));

    let mut olga = organizer(&server, "olga").await;
    let events = olga.open("/organizer").await;
    let page = olga.tab(&events, &["Settings"]).await;
    let fields = [
        ("name", "Harbour <b>Stage</b>"),
        ("own_colour", "1"),
        ("colour", "#1b5e7a"),
        ("imprint", "Harbour Stage Ltd\r\n\r\n<script>alert(1)</script> Quay 4"),
        ("terms", "theatre"),
        ("reply_to", "office"),
    ];
    let refused = save(&mut olga, &page, &fields).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a text of several words, or a link starting with https://.");
    assert_eq!(refused.values("name"), ["Harbour <b>Stage</b>"], "nothing is lost");
    assert_eq!(refused.values("colour"), ["#1b5e7a"]);
    buyer.open(&path).await.has_not("Harbour");
    let terms = ("terms", "https://stage.example/terms");
    let refused = save(&mut olga, &refused, &[terms]).await;
    refused.has("Enter an email address such as name@example.org.");
    let saved = save(&mut olga, &refused, &[("reply_to", "office@stage.example")]).await;
    saved.has("Saved. Buyers see the changes immediately.");
    // Whoever chooses a logo next keeps what was typed.
    let sender = [("sender", "Harbour Stage")];
    let logo = olga.press(&saved, "Choose a logo", &sender).await;
    let back = olga.click(&logo, "Back to the profile").await;
    assert_eq!(back.values("sender"), ["Harbour Stage"]);

    let shown = buyer.open(&path).await;
    assert!(shown.html.contains("Harbour &#60;b&#62;Stage&#60;/b&#62;</a>"));
    assert!(shown.html.contains("href=\"https://stage.example/terms\""));
    let css = "/assets/colour/1b5e7a.css";
    assert!(shown.html.contains(css));
    let css = buyer.open(css).await;
    assert_eq!(css.html, ":root { --accent: #1b5e7a; --on-accent: #ffffff; }\n");
    assert!(css.header("cache-control").contains("immutable"));
    for wrong in ["red", "1B5E7A", "1be", "1b5e7a%3B"] {
        let answer = buyer.open(&format!("/assets/colour/{wrong}.css")).await;
        assert_eq!(answer.status, 404, "{wrong}");
    }
    let imprint = buyer.click(&shown, "Legal notice").await;
    assert!(imprint.path.starts_with("/imprint?organizer="));
    buyer.open(&format!("{path}/imprint")).await.has("Harbour Stage Ltd");
    imprint.has("Harbour Stage Ltd");
    assert!(imprint.html.contains("&#60;script&#62;alert(1)"));
    // The list of all events is the shop's.
    assert!(!buyer.open("/").await.html.contains("Harbour"));
}

#[tokio::test]
async fn of_two_people_who_change_a_house_the_second_is_told() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open("/organizer/house").await;
    let mut other = organizer(&server, "olga").await;
    save(&mut other, &page, &[("name", "Old Theatre")]).await.has("Saved.");
    let told = save(&mut olga, &page, &[("name", "New Theatre"), ("contact", "a@b.example")]).await;
    assert_eq!(told.status, 409);
    told.has("Someone else has changed this");
    assert_eq!(told.values("name"), ["New Theatre", "Old Theatre"]);
    save(&mut olga, &told, &[("name", "New Theatre")]).await.has("Saved.");
    let page = other.open("/organizer/house").await;
    assert_eq!(page.values("name"), ["New Theatre"]);
}

#[tokio::test]
async fn people_are_invited_get_another_task_and_are_removed() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server, "olga").await;
    let people = olga.open("/organizer/house/people").await;
    people.has("Enter it before you invite people");
    let house = olga.click(&people, "Enter name").await;
    save(&mut olga, &house, &[("name", "Old Theatre")]).await;
    let people = olga.open("/organizer/house/people").await;
    let wrong = [("email", "bob"), ("role", "gate")];
    let refused = olga.press(&people, "Invite", &wrong).await;
    refused.has("Enter an email address such as name@example.org.");
    assert!(refused.values("email").contains(&"bob".to_owned()));
    let right = [("email", "bob@example.org")];
    let people = olga.press(&refused, "Invite", &right).await;
    people.has("bob@example.org can sign in now and will get an invitation by email.");
    let again = olga.press(&people, "Invite", &[right[0], ("role", "sale")]).await;
    again.has("This person is already on the team.");

    // Bob is no organizer, but works for the theatre.
    let mut bob = Browser::new(shop(&server, None));
    let page = bob.open("/organizer").await;
    let events = sign_in(&server, &mut bob, &page, "bob@example.org").await;
    events.has("The Night Ferry");
    events.has_not("New event");
    let own = format!("/organizer/events/{event}/live");
    let page = bob.open(&own).await;
    page.has("0 sold");
    page.has_not("Pause the sale");
    page.has_not("€0 ");
    page.has_not("Sales by source");
    let refused = bob.open("/organizer/orders?text=meike").await;
    assert_eq!(refused.status, 200);
    let refused = bob.open("/organizer/house/people").await;
    assert_eq!(refused.status, 403);
    refused.has("Your role does not allow this.");
    for path in ["/organizer/new", "/organizer/money", "/organizer/money/file?format=en"] {
        assert_eq!(bob.open(path).await.status, 403, "{path}");
    }

    let people = olga.open("/organizer/house/people").await;
    let members = server
        .get("/api/v1/house/members", &olga.cookies["usher_organizer"])
        .await;
    let members = members.expect(200)["members"].clone();
    let members = members.as_array().expect("a list");
    let member = members
        .iter()
        .find(|member| member["email"] == json!("bob@example.org"));
    let member = member.expect("Bob")["member_id"].as_str().expect("an id");
    let change = [("member", member), ("revision", "1"), ("role", "sale")];
    let people = olga.press(&people, "Change", &change).await;
    people.has("Changed.");
    bob.open(&own).await.has("Pause the sale");
    let gala = server.event(|_| ()).await;
    let choice = olga.click(&people, "Choose events</a>").await;
    let choice = save(&mut olga, &choice, &[("scope", "some")]).await;
    choice.has("Select 1 to 100 of your events.");
    save(&mut olga, &choice, &[("event", &gala)]).await.has("Only: Gala");
    let events = bob.open("/organizer").await;
    events.has("Gala");
    events.has_not("The Night Ferry");
    events.has_not("New event");
    assert_eq!(bob.open(&own).await.status, 403);
    assert_eq!(bob.open("/organizer/doors").await.status, 403);
    let doors = bob.open(&format!("/organizer/events/{gala}/doors")).await;
    doors.has("Add a door rule");
    doors.has_not("Show setup code");
    let admin = [
        ("email", "cem@example.org"),
        ("role", "everything"),
        ("scope", "some"),
        ("event", &gala),
    ];
    let people = olga.press(&people, "Invite", &admin).await;
    people.has("Admins always have all events.");
    let people = olga.press(&people, "Invite", &[("role", "gate")]).await;
    assert_eq!(people.text().matches("Only: Gala").count(), 2);
    let leave = olga.press(&people, "Leave the team", &[]).await;
    leave.has("The team needs at least one admin.");

    let people = olga.press(&people, "Remove", &[("member", member)]).await;
    people.has("Removed.");
    let page = bob.open(&own).await;
    page.has("For organizers. To protect your events");
}

#[tokio::test]
async fn somebody_with_two_houses_chooses_one() {
    let server = TestServer::start().await;
    for (founder, name) in [("olga", "Old Theatre"), ("otto", "Opera")] {
        let mut founder = organizer(&server, founder).await;
        let page = founder.open("/organizer/house").await;
        save(&mut founder, &page, &[("name", name)]).await;
        let page = founder.open("/organizer/house/people").await;
        let bob = [("email", "bob@example.org"), ("role", "sale")];
        founder.press(&page, "Invite", &bob).await;
    }
    theatre(&server).await;
    let mut bob = Browser::new(shop(&server, None));
    let page = bob.open("/organizer").await;
    let page = sign_in(&server, &mut bob, &page, "bob@example.org").await;
    page.has("Switch organization");
    let opera = bob.press(&page, "Opera", &[]).await;
    opera.has_not("The Night Ferry");
    let old = bob.press(&opera, "Old Theatre", &[]).await;
    old.has("The Night Ferry");
    let house = bob.open("/organizer/house").await;
    assert_eq!(house.values("name"), ["Old Theatre"]);
    house.has_not("Save");

    // Bob is removed while he works for the theatre.
    let olga = server.token("olga", "organizer").await;
    let members = server.get("/api/v1/house/members", &olga).await.expect(200);
    let members = members["members"].as_array().expect("a list");
    let member = members
        .iter()
        .find(|member| member["email"] == json!("bob@example.org"));
    let member = member.expect("Bob")["member_id"].as_str().expect("an id");
    let path = format!("/api/v1/house/members/{member}");
    assert_eq!(server.delete(&path, &olga).await.status, 204);
    let page = bob.open("/organizer").await;
    assert_eq!(page.status, 200);
    page.has_not("The Night Ferry");
    page.has_not("Switch organization");
}
