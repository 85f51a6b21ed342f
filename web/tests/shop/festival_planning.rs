//! An organizer sets up a festival on the pages, changes it while it sells, and a clerk sells it at the counter.

use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::{long_form, organizer};
use crate::theatre;

const TOTAL: &str = "Show total";
const MOVE: &str = "Choose other seats";

/// Opens the form of an area, or with an empty name that of a new one.
async fn area(olga: &mut Browser, own: &str, kind: &str, name: &str) -> Page {
    let name = name.replace(' ', "%20");
    olga.open(&format!("{own}/areas?kind={kind}&name={name}")).await
}

/// Publishes the template with two early-bird passes, a child's ticket for Saturday, and a question for campers.
async fn publish(olga: &mut Browser) -> String {
    let new = long_form(olga).await;
    let facts = [
        ("name", "Meadow Days"),
        ("venue", "The Meadow"),
        ("starts", "2030-07-05T14:00"),
        ("zone", "Europe/Berlin"),
        ("hall", "festival"),
    ];
    let prices = olga.enter(&new, &facts).await;
    let draft = prices.path.replace("/prices", "");
    let list = olga.enter(&prices, &[("type-1", "Kid"), ("adult-1", "1")]).await;
    list.has("Sunday 7 July 2030, 14:00 – Monday 8 July 2030, 04:00");
    list.has("Early bird €99 · limited to 500");
    list.has("Only with a ticket");

    let days = olga.click(&list, "Edit days").await;
    let overlap = olga
        .enter(&days, &[("ends-0", "2030-07-06T15:00"), ("day-1", "Sat")])
        .await;
    overlap.has("The day cannot start before the previous one ends.");
    assert!(overlap.html.contains("id=\"starts-1-wrong\""));
    let shorter = olga.press(&overlap, "Remove", &[("remove", "2")]).await;
    let in_use = olga.enter(&shorter, &[("ends-0", "2030-07-06T03:00")]).await;
    in_use.has("“Sunday ticket” is valid on this day.");
    olga.enter(&in_use, &[("capacity-1", "10")])
        .await
        .has("Valid on Friday, Sat, Sunday");

    let pass = area(olga, &draft, "ticket", "Weekend pass").await;
    let more = olga.press(&pass, "Add price tier", &[("quantity-0", "2")]).await;
    let endless = olga.enter(&more, &[("tier-3", "Door"), ("price-3", "169")]).await;
    endless.has("This tier would overlap the next one.");
    let list = olga.enter(&endless, &[("quantity-2", "5")]).await;
    list.has("Early bird €99 · limited to 2");
    let until = area(olga, &draft, "ticket", "Weekend pass").await.values("until-1");
    for (until, is_late) in [("2030-08-01T00:00", true), (&*until[0], false)] {
        let pass = area(olga, &draft, "ticket", "Weekend pass").await;
        let list = olga.enter(&pass, &[("until-1", until)]).await;
        let preview = olga.click(&list, "Next: preview").await;
        assert_eq!(preview.html.contains("nobody can buy the next one"), is_late);
    }
    let saturday = area(olga, &draft, "ticket", "Saturday ticket").await;
    saturday.has("Kid optional");
    olga.enter(&saturday, &[("price-0-1", "10")]).await;
    let prices = olga.open(&prices.path).await;
    olga.enter(&prices, &[("type-1", "Child")])
        .await
        .has("€59 · Child: €10");

    let questions = olga.open(&format!("{draft}/questions")).await;
    let arrival = [
        ("text_0", "Day of arrival"),
        ("kind_0", "date"),
        ("areas_0_4", "Camping"),
    ];
    olga.enter(&questions, &arrival).await;
    let camping = area(olga, &draft, "extra", "Camping").await;
    camping.has_not("Child");
    olga.enter(&camping, &[("question-0", "")])
        .await
        .has("A question is asked only for this item.");

    let preview = olga.click(&list, "Next: preview").await;
    assert!(preview.html.contains("Up to 10,010 tickets can be sold."));
    assert!(!preview.html.contains(" costs ") && !preview.html.contains("first day is not"));
    olga.publish(&preview).await.path.replace("/live?done=published", "")
}

#[tokio::test]
async fn a_festival_is_set_up_from_the_template_and_changed_while_it_sells() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let own = publish(&mut olga).await;

    let path = own.replace("/organizer", "/api/v1");
    let published = server.get(&path, "").await.expect(200);
    let camping = &published["areas"][4];
    assert_eq!(camping["name"], "Camping");
    assert_eq!(camping["days"], json!(["Friday", "Sat", "Sunday"]));

    // Three passes do not fit into the first tier.
    let counter = olga.open(&format!("{own}/counter")).await;
    let too_many = olga.press(&counter, TOTAL, &[("area-1-0", "11")]).await;
    too_many.has("Saturday ticket: only 10 can be sold at the same price.");
    let wish = [
        ("area-1-0", "0"),
        ("area-1-1", "1"),
        ("area-3-0", "3"),
        ("area-4-0", "1"),
    ];
    let proposed = olga.press(&too_many, TOTAL, &wish).await;
    proposed.has("Total €432");
    let (start, _) = proposed
        .html
        .split_once("type=\"date\" name=\"a.")
        .expect("a question for a date");
    let field = proposed.html[start.len()..].split('"').nth(3).expect("its name");
    assert_eq!(
        proposed.html.matches("name=\"a.").count(),
        1,
        "only the camper is asked"
    );
    let no_date = olga.press(&proposed, "Card", &[(field, "Friday")]).await;
    no_date.has("Enter a date");
    let sold = olga.press(&no_date, "Card", &[(field, "2030-07-05")]).await;
    sold.has("Card terminal €432");

    let friday = olga.open(&format!("{own}/door-list?day=Friday")).await;
    friday.has("Check-in list: Friday");
    friday.has("Weekend pass");
    assert_eq!(friday.html.matches("class=\"box\"").count(), 3, "the passes");
    let saturday = olga.open(&format!("{own}/lists?day=Sat")).await;
    assert!(saturday.html.contains("list=attendees&#38;day=Sat&amp;format=xlsx"));
    for list in ["door-list?", "lists?", "lists/file?list=attendees&format=xlsx&"] {
        let unknown = olga.open(&format!("{own}/{list}day=Monday")).await;
        unknown.has("has no such day");
        assert!(!unknown.html.contains("<table"), "{list}");
    }
    olga.open(&format!("{own}/lists")).await.has_not("has no such day");
    let letters = olga.open(&format!("{own}/letters")).await;
    let letter = [("subject", "Rain"), ("text", "Bring boots."), ("day", "Friday")];
    let preview = olga.press(&letters, "Next: preview", &letter).await;
    assert_eq!(preview.values("day"), ["Friday"]);
    let renamed = [letter[0], letter[1], ("day", "Thursday")];
    olga.press(&letters, "Next: preview", &renamed)
        .await
        .has("has no such day");

    // The figures are shared for a quarter of a second.
    server.backend.advance(1_000);
    for range in ["all", "month", "today", "hour", "nonsense"] {
        let live = olga.open(&format!("{own}/live?range={range}")).await;
        live.has("4 tickets sold");
        live.has("€432 revenue after refunds");
        live.has("4 of 10 6 available");
        live.has("4 today 4 in 7 days");
        live.has("* The same 6 tickets: these products share Sat.");
        assert!(live.html.contains("aria-label=\"Tickets sold: 1 "), "{range}");
    }

    let token = server.token("olga", "organizer").await;
    let import = format!("{path}/imported-tickets");
    let tickets = json!({"tickets": [{"code": "OLD-1", "section": "Saturday ticket"}]});
    server.post(&import, &token, tickets).await.expect(201);
    server.backend.advance(1_000);
    let list = olga.open(&format!("{own}/areas")).await;
    list.has("Capacity: 10 4 sold 5 remaining");
    server.delete(&import, &token).await.expect(204);
    server.backend.advance(1_000);

    let list = olga.open(&format!("{own}/areas")).await;
    list.has("Capacity: 10 4 sold 6 remaining");
    let days = olga.click(&list, "Edit days").await;
    let small = olga.enter(&days, &[("capacity-1", "3")]).await;
    small.has("Enter at least 4");
    assert_eq!(
        (small.status.as_u16(), small.values("capacity-1")),
        (422, vec!["3".to_owned()])
    );
    olga.enter(&days, &[("day-1", "Saturday")])
        .await
        .has("its name cannot be changed");

    let new = area(&mut olga, &own, "ticket", "").await;
    let taken = olga
        .enter(
            &new,
            &[("name", "Friday ticket"), ("price-0", "0"), ("audience", "box_office")],
        )
        .await;
    taken.has("This name is taken.");
    let unlimited = olga.enter(&taken, &[("name", "Crew")]).await;
    unlimited.has("“Crew” needs a capacity");
    for _ in 0..2 {
        olga.enter(&unlimited, &[("capacity", "20")])
            .await
            .has("Crew Box office only · Capacity: 20");
    }
    let parking = area(&mut olga, &own, "extra", "Parking").await;
    olga.press(&list, "Close", &[("area", "Parking")])
        .await
        .has("Parking Closed");
    olga.enter(&parking, &[("price-0", "20")]).await.has("Parking Closed");

    let order = format!("/organizer/orders/{}", sold.values("order")[0]);
    let order = olga.open(&order).await;
    let tickets = order.values("ticket");
    let (ticket, extra) = (&*tickets[0], &*tickets[tickets.len() - 1]);
    olga.press(&order, MOVE, &[("ticket", extra)])
        .await
        .has("An extra cannot be moved");
    let moving = olga.press(&order, MOVE, &[("ticket", ticket)]).await;
    moving.has("Crew");
    moving.has_not("Camping");
    for page in ["counter", "reservations", "guests"] {
        let page = olga.open(&format!("{own}/{page}")).await;
        page.has("Crew");
        page.has_not("Parking");
    }
    let reservations = olga.open(&format!("{own}/reservations")).await;
    let group = [
        ("name", "Choir"),
        ("count-0", "2"),
        ("count-1", "1"),
        ("zone", "area-3"),
    ];
    let refused = olga.enter(&reservations, &group).await;
    refused.has("This ticket type is not sold for your choice");
    let crowd = [("count-0", "30"), ("count-1", "")];
    let refused = olga.enter(&refused, &crowd).await;
    refused.has("Weekend pass: only 6 can be sold at the same price.");
    olga.enter(&refused, &[("count-0", "2")]).await.has("€198");

    let limits = olga.open(&format!("{own}/correct")).await;
    let review = olga.enter(&limits, &[("limit", "6")]).await;
    assert!(
        olga.press(&review, "Apply changes", &[])
            .await
            .path
            .ends_with("done=saved")
    );
    let dates = olga.open(&format!("{own}/production")).await;
    let copy = olga
        .press(&dates, "Create drafts", &[("date-0", "2031-07-04T14:00")])
        .await;
    let areas = olga.open(&format!("{}/areas", copy.path)).await;
    areas.has("Sunday 6 July 2031, 14:00");
    olga.press(&areas, "Remove", &[("area", "Camping")])
        .await
        .has_not("Only with a ticket");
    olga.click(&areas, "Next: preview").await.has("Meadow Days");

    // Camping gets an added day although it is sold. The pass keeps its days.
    let days = olga.open(&format!("{own}/areas?days=true")).await;
    let monday = [
        ("day-3", "Monday"),
        ("starts-3", "2030-07-08T14:00"),
        ("ends-3", "2030-07-08T23:00"),
    ];
    let days = olga.press(&days, "Add day", &[]).await;
    olga.enter(&days, &monday).await;
    let longer = server.get(&path, "").await.expect(200);
    let days_of = |area: usize| &longer["areas"][area]["days"];
    assert_eq!(*days_of(4), json!(["Friday", "Sat", "Sunday", "Monday"]));
    assert_eq!(*days_of(3), json!(["Friday", "Sat", "Sunday"]));
}

#[tokio::test]
async fn a_seated_event_gets_an_extra_a_tier_and_a_type_for_one_category() {
    let server = TestServer::start().await;
    let id = theatre(&server).await;
    let own = format!("/organizer/events/{id}");
    let mut olga = organizer(&server, "olga").await;
    let types = olga.open(&format!("{own}/ticket-types")).await;
    let child = [
        ("name", "Child"),
        ("price-0", "20"),
        ("excluded-1", "1"),
        ("price-2", "5"),
        ("adult", "1"),
    ];
    olga.press(&types, "Add ticket type", &child)
        .await
        .has("Stalls: €20; Floor: €5 Only with an adult");

    let new = area(&mut olga, &own, "extra", "").await;
    let list = olga
        .enter(&new, &[("name", "Programme"), ("price-0", "4"), ("rate-area", "7")])
        .await;
    let floor = olga.click(&list, "Add tiers or days to Floor").await;
    let floor = olga.press(&floor, "Add price tier", &[]).await;
    let tiers = [
        ("tier-0", "Early"),
        ("quantity-0", "5"),
        ("tier-1", "Late"),
        ("price-1", "18"),
    ];
    olga.enter(&floor, &tiers)
        .await
        .has("Early €15 · Child: €5 · limited to 5");

    let counter = olga.open(&format!("{own}/counter")).await;
    let circle = olga
        .press(&counter, crate::counter::PROPOSE, &[("zone", "1"), ("area-0-0", "2")])
        .await;
    circle.has("Total €93");
    assert!(
        !circle.html.contains("name=\"count-1\""),
        "children are not offered in the circle"
    );
    // Other extras keep the seats, although better ones have become free.
    let stalls = [("zone", "0"), ("area-0-0", "0")];
    let ahead = olga.press(&counter, crate::counter::PROPOSE, &stalls).await;
    let behind = olga.enter(&circle, &[stalls[0], ("area-0-0", "1")]).await;
    let token = server.token("olga", "organizer").await;
    let seats_of = async |page: &Page| {
        let path = format!("/api/v1/orders/{}", page.values("order")[0]);
        let order = server.get(&path, &token).await.expect(200);
        [0, 1].map(|at| order["seats"][at]["seat_id"].as_str().expect("a seat").to_owned())
    };
    let proposed = seats_of(&behind).await;
    olga.press(&ahead, "Start over", &[]).await;
    let stalls = olga.enter(&behind, &[("area-0-0", "2"), ("count-1", "1")]).await;
    assert_eq!(seats_of(&stalls).await, proposed);
    olga.press(&stalls, "Card", &[]).await.has("Card terminal €96");

    let edit = olga.open(&format!("{own}/ticket-types?edit=1")).await;
    let everywhere = olga
        .press(&edit, "Save", &[("excluded-1", ""), ("price-1", "12")])
        .await;
    everywhere.has("Stalls: €20; Circle: €12; Floor: €5");
    let event = server.get(&format!("/api/v1/events/{id}"), &token).await.expect(200);
    assert_eq!(event["areas"][0]["tax_rate"], json!({"rate": 700}));
    assert_eq!(
        (&event["counts"]["sold"], &event["counts"]["held"]),
        (&json!(2), &json!(0))
    );
}
