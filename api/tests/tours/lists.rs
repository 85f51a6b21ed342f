//! Uploads of access lists, as people save them.

use axum::body::Body;
use serde_json::{Value, json};
use test_server::server::{Answer, request};

use super::{Tour, id};

async fn upload(tour: &Tour, number: u8, query: &str, file: &str) -> Answer {
    let path = format!("{}/{number}/lists?{query}", tour.phases_path());
    let upload = request("POST", &path, &tour.olga).body(Body::from(file.to_owned()));
    tour.server.send(upload.expect("a request")).await
}

/// The codes and lines of the faults of a refused file.
async fn faults(tour: &Tour, number: u8, file: &str) -> Value {
    let refusal = upload(tour, number, "", file).await.refused(422, "ACCESS_LIST_INVALID");
    let faults = refusal["preview"]["faults"].as_array().expect("faults").iter();
    faults.map(|it| json!([it["code"], it["line"]])).collect()
}

#[tokio::test]
async fn a_file_of_codes_is_added_once_and_as_a_whole() {
    let tour = Tour::new().await;
    let server = &tour.server;
    let phase = tour.phase(json!({"access": "listed_codes"})).await;
    let entries = async || tour.timeline().await["phases"][0]["entries"].clone();
    let plain = "FAN-7K2M-Q9\nFAN-3X8P-W4\n";
    let file = id(&upload(&tour, 1, "check=true", plain).await.expect(200), "file_id");
    assert_eq!(entries().await, 0);
    let spellings = [
        plain,
        "code\n\nFAN-7K2M-Q9\n\n \n\"\"\nFAN-3X8P-W4\n",
        "\u{feff}Vorverkaufscode\r\nfan 3x8p w4\r\nfan 7k2m q9\r\n\r\n\r\n",
        "Presale codes\n\nName;Postal code;Code\nAda;24103;FAN-7K2M-Q9\nBen;24105;FAN-3X8P-W4\n",
    ];
    for (at, spelling) in spellings.into_iter().enumerate() {
        let answer = upload(&tour, 1, "", spelling).await.expect(201);
        assert_eq!(
            (&answer["file_id"], &answer["is_known"]),
            (&json!(file), &json!(at > 0))
        );
    }
    for (list, expected) in [
        (
            "code\nNEW-1111-A\nNEW-2222-B\nnew1111a\n",
            json!([["entry_repeated", 4]]),
        ),
        ("NEW-1111-A\nFAN-3X8P-W4\n", json!([["entry_listed", 2]])),
        ("Name,Code\nAda,\nBen,NEW-2222-B\n", json!([["entry_empty", 2]])),
        ("NEW-1111-A\nAB-12\n", json!([["code_too_short", 2]])),
        ("123456789012\n12345678901\n", json!([["code_too_short", 2]])),
        ("123456789012\n1.23457E+15\n", json!([["code_shortened", 2]])),
        ("NEW-1111-A,NEW-2222-B\n", json!([["entries_missing", null]])),
        ("code\n", json!([["no_entries", null]])),
    ] {
        assert_eq!(faults(&tour, 1, list).await, expected, "{list}");
    }
    assert_eq!(entries().await, 2);
    let feed = server.get("/api/v1/feed", &tour.olga).await.expect(200);
    assert!(feed.to_string().contains("phase_changed"));
    upload(&tour, 1, "columns=2:code", "NEW-1111-A,NEW-2222-B\n")
        .await
        .expect(201);
    let join = async |name: &str, code| tour.join(&phase, &server.token(name, "buyer").await, code).await;
    join("ada", "NEW-1111-A").await.refused(403, "PHASE_CODE_UNKNOWN");
    join("ada", "NEW-2222-B").await.expect(200);
    join("ben", "fan7k2mq9").await.expect(200);

    for path in [
        format!("pictures/{file}"),
        format!("charts/{file}"),
        format!("charts/{file}/map"),
    ] {
        server
            .get(&format!("/api/v1/{path}"), &tour.olga)
            .await
            .refused(404, "DOCUMENT_UNKNOWN");
    }
    let has_document = || {
        let document = catalogue::DocumentId(catalogue::text::parse_id(&file).expect("an id"));
        catalogue::backend::read_catalogue(&*server.backend, |it| it.documents().contains(document))
    };
    assert!(has_document());
    let path = format!("{}/1/lists/{file}", tour.phases_path());
    server.delete(&path, &tour.olga).await.expect(204);
    server.delete(&path, &tour.olga).await.expect(404);
    assert!(!has_document());
    join("cy", "FAN-3X8P-W4").await.refused(403, "PHASE_CODE_UNKNOWN");
}

#[tokio::test]
async fn a_member_export_gives_numbers_or_addresses() {
    let tour = Tour::new().await;
    let by_number = tour.phase(json!({"access": "member_numbers"})).await;
    let by_address = tour.phase(json!({"access": "email_addresses"})).await;
    let export = "Nr.;Name;Mitglied seit;Mitgliedsnummer;E-Mail;E-Mail erlaubt\n\
        1;Ada Quill;2019;00417;Ada@Example.org;ja\n2;Ben Roth;2021;00902;ben@example.org;nein\n";
    for number in [1, 2] {
        assert_eq!(upload(&tour, number, "", export).await.expect(201)["entries"], 2);
    }
    let invalid = "cy@example.org\ncy at example.org\n";
    assert_eq!(faults(&tour, 2, invalid).await, json!([["email_invalid", 2]]));
    let unnamed = "Name,Phone,Card\nCy,55501,77\n";
    assert_eq!(faults(&tour, 1, unnamed).await, json!([["entries_missing", null]]));
    let ada = tour.server.sign_in("ada@example.org").await;
    let cy = tour.server.sign_in("cy@example.org").await;
    tour.join(&by_number, &cy, "2").await.refused(403, "PHASE_CODE_UNKNOWN");
    tour.join(&by_number, &cy, "417")
        .await
        .refused(403, "PHASE_CODE_UNKNOWN");
    tour.join(&by_number, &ada, "417").await.expect(200);

    for guessable in [
        "Member no.\n17\n",
        "Member no.\nFAN-2024-00017\nFAN-2024-00018\n",
        "Member no.\nM-1001-2026\nM-1002-2026\n",
        "Member no.\n10001-BER\n10002-BER\n",
    ] {
        assert_eq!(faults(&tour, 1, guessable).await, json!([["check_missing", null]]));
    }
    assert_eq!(
        faults(&tour, 1, "Member no.,Surname\n1,Orr\n2,\n").await,
        json!([["check_empty", 3]])
    );
    let one_town = "Member no.,Surname,Postcode\n1,Orr,1067\n2,,1067\n3,Roth,1067\n";
    assert_eq!(faults(&tour, 1, one_town).await, json!([["check_empty", 3]]));
    let files = [
        (
            "Member no.,Surname\n17,van Müller\n18,Orr\n",
            "17+Orr",
            "017+Van+Mueller",
        ),
        ("Mitgliedsnummer;PLZ\n19;1067\n", "19", "01067,19"),
        (
            "Member no.\n739104826551\n204981377260\n",
            "739104826552",
            "739104826551",
        ),
    ];
    for (at, (file, wrong, right)) in files.into_iter().enumerate() {
        upload(&tour, 1, "", file).await.expect(201);
        let member = tour.server.sign_in(&format!("member{at}@example.org")).await;
        tour.join(&by_number, &member, wrong)
            .await
            .refused(403, "PHASE_CODE_UNKNOWN");
        tour.join(&by_number, &member, right).await.expect(200);
    }
    assert_eq!(
        tour.join(&by_number, &cy, "van+Muller+17").await.json()["error"],
        "PHASE_CODE_USED"
    );
    assert_eq!(
        tour.timeline().await["phases"][0]["member_checks"],
        json!(["email", "surname", "postcode"])
    );
    tour.join(&by_address, &ada, "").await.expect(200);
    tour.join(&by_address, &cy, "").await.refused(403, "NOT_ON_LIST");
}

#[tokio::test]
async fn shared_addresses_and_overlaps_are_accepted_after_a_question() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({"access": "email_addresses"})).await;
    let club = "Name;Email\nAda Quill;quill@example.org\nBen Quill;Quill@example.org\nCleo Orr;cleo@example.org\n";
    let refusal = upload(&tour, 1, "", club).await.refused(422, "ACCESS_LIST_INVALID");
    let question = &refusal["preview"]["columns"][1]["statuses"][0];
    assert_eq!(
        (&question["value"], &question["is_valid"]),
        (&json!("repeated"), &Value::Null)
    );
    let first = upload(&tour, 1, "valid=repeated", club).await.expect(201);
    assert_eq!(first["entries"], 2);
    assert_eq!(upload(&tour, 1, "", club).await.expect(201)["is_known"], true);

    let friends = "cleo@example.org\ndan@example.org\n";
    assert_eq!(faults(&tour, 1, friends).await, json!([["entry_listed", 1]]));
    upload(&tour, 1, "void=repeated", friends)
        .await
        .refused(422, "ACCESS_LIST_INVALID");
    upload(&tour, 1, "valid=1:repeated", friends).await.expect(201);

    // The second file is complete without the first.
    let path = format!("{}/1/lists/{}", tour.phases_path(), id(&first, "file_id"));
    tour.server.delete(&path, &tour.olga).await.expect(204);
    for (address, status) in [("cleo@example.org", 200), ("quill@example.org", 403)] {
        let buyer = tour.server.sign_in(address).await;
        tour.join(&phase, &buyer, "").await.expect(status);
    }
}

#[tokio::test]
async fn a_cancelled_member_gets_no_access_and_an_unknown_status_is_a_question() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({"access": "email_addresses"})).await;
    let club = "Email;Joined;Status\nada@example.org;12.03.2019;active\nben@example.org;01.04.2021;cancelled\n\
        cy@example.org;05.06.2022;honorary\n";
    let first = upload(&tour, 1, "", club).await.expect(201);
    assert_eq!(first["entries"], 1);
    assert_eq!(first["preview"]["questions"][0]["value"], "honorary");
    for (name, status) in [("ada", 200), ("ben", 403), ("cy", 403)] {
        let buyer = tour.server.sign_in(&format!("{name}@example.org")).await;
        tour.join(&phase, &buyer, "").await.expect(status);
    }
    let newer = club.replace("active", "cancelled");
    let second = upload(&tour, 1, "valid=honorary", &newer).await.expect(201);
    assert_eq!(second["entries"], 1);
    assert_eq!(second["preview"]["questions"][0]["code"], "void_entries_listed");
}
