//! Organizers draw halls without scripts, see the faults of a plan at their places, and correct what they have.

use serde_json::Value;
use test_server::TestServer;

use crate::organizer::organizer;

const ROWS: [(&str, &str); 6] = [
    ("hall_name", "Barn & byre"),
    ("from_0", "A"),
    ("to_0", "C"),
    ("seats_0", "12"),
    ("aisle_0", "6"),
    ("category_0", "Front"),
];

#[tokio::test]
async fn a_village_hall_is_described_without_scripts() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let halls = olga.open("/organizer/halls").await;
    halls.has("Nothing here yet.");
    let draw = olga.click(&halls, "Draw a hall").await;
    let wrong = [("seats_0", "many")];
    let refused = olga.press(&draw, "Preview", &[&ROWS[..3], &wrong[..]].concat()).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a number from 1 to 500.");
    assert_eq!(refused.values("from_0"), ["A"], "nothing is lost");
    let looked = olga.press(&refused, "Preview", &ROWS).await;
    looked.has("Capacity: 36 Front Capacity: 36");
    let more = olga.press(&looked, "More rows", &[]).await;
    let back = [("from_1", "D"), ("seats_1", "11"), ("category_1", "Back")];
    let saved = olga.press(&more, "Save the hall", &back).await;
    assert!(saved.path.starts_with("/organizer/halls?saved="), "{}", saved.path);
    saved.has("The hall is saved.");
    saved.has("Barn & byre");

    let event = olga.click(&saved, "Create event").await;
    let chosen = event.path.split(['=', '&']).nth(1).expect("an id").to_owned();
    let checked = format!("value=\"{chosen}\" checked");
    assert!(event.html.contains(&checked), "{}", event.html);
    // Others have halls of their own, and are not offered this one.
    let mut otto = organizer(&server, "otto").await;
    otto.open("/organizer/halls").await.has("Nothing here yet.");
    otto.open("/organizer/new").await.has_not("Barn & byre");

    let gone = olga.press(&saved, "Delete", &[]).await;
    gone.has("Barn & byre was deleted.");
    gone.has("Nothing here yet.");
}

#[tokio::test]
async fn faults_of_a_plan_are_marked_in_a_drawing() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open("/organizer/halls/plan").await;
    let twice = b"row,number,category\nA,1-4,</script>\nB,1-3,</script>\nB,3,</script>\n";
    let refused = olga.upload(&page, &[], ("barn.csv", twice)).await;
    assert_eq!(refused.status, 422);
    refused.has("Row B, Seat 3");
    assert!(refused.html.contains("href=\"#place-1\""));
    assert!(refused.html.contains("id=\"place-1\""));
    let plan = refused.html.split("id=\"plan\">").nth(1);
    let plan = plan.and_then(|rest| rest.split("</script>").next());
    let plan: Value = serde_json::from_str(plan.expect("the plan")).expect("JSON");
    assert_eq!(plan["categories"][0]["name"], "</script>");
    let right = b"row,number\nA,1-4\nB,1-3\n";
    let brought = olga.upload(&page, &[], ("barn.csv", right)).await;
    brought.has("barn Capacity: 7");
    let list = olga.open("/organizer/halls").await;
    list.has("barn");
}

#[tokio::test]
async fn faults_and_notes_of_a_plan_are_translated_with_their_values() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open("/organizer/halls/plan").await;
    let faulty = b"row,number,category\nA,1,Front\nB,1,\n";
    let refused = olga.upload(&page, &[], ("barn.csv", faulty)).await;
    refused.has("line 3: the category is missing; the line above has \"Front\"");

    olga.language = "de";
    let refused = olga.upload(&page, &[], ("barn.csv", faulty)).await;
    refused.has("Zeile 3: Die Kategorie fehlt. In der Zeile darüber steht \"Front\"");
    assert!(refused.html.contains("<span lang=\"de\">Zeile 3"));
    let ranges = b"row,number\nA,1-4\nB,1-3\n";
    let stored = olga.upload(&page, &[], ("barn.csv", ranges)).await;
    stored.has("Zeilen, die für mehrere Plätze stehen, wie 1-20: 2, 3");
}

#[tokio::test]
async fn the_editor_learns_what_is_wrong() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let mut page = olga.open("/organizer/halls/draw").await;
    let mut ask = async |path: &str, plan: &Value| {
        page.path = path.to_owned();
        let plan = plan.to_string();
        let answer = olga.upload(&page, &[], ("plan.json", plan.as_bytes())).await;
        serde_json::from_str::<Value>(&answer.html).expect("JSON")
    };
    let row = |numbers: Value| {
        serde_json::json!({
            "usher_chart": 1, "name": "Barn", "size": [500, 500], "focus": [0, 0], "categories": [{"key": "A", "name": "All"}],
            "blocks": [{"name": "Hall", "rows": [{"label": "G", "at": [[0, 100], [60, 100]], "numbers": numbers, "category": "A"}]}],
        })
    };
    let twice = row(serde_json::json!(["6", "6"]));
    for path in ["/organizer/halls/check", "/organizer/halls/save"] {
        let verdict = ask(path, &twice).await;
        let fault = &verdict["faults"][0];
        assert_eq!(fault["place"], "Hall, Row G, Seat 6");
        assert_eq!((&fault["seat"], &fault["is_twice"]), (&"6".into(), &true.into()));
        assert!(verdict["next"].is_null());
    }
    let right = row(serde_json::json!(["5", "6"]));
    let checked = ask("/organizer/halls/check", &right).await;
    assert_eq!(checked, serde_json::json!({"next": null, "faults": []}));
    let saved = ask("/organizer/halls/save", &right).await;
    let next = saved["next"].as_str().expect("a page");
    assert!(next.starts_with("/organizer/halls?saved="), "{next}");
    olga.open("/organizer/halls").await.has("Barn");
}
