//! Goal: a ticket office gets complete lists that open rightly, whose sums agree to the cent, and nobody else gets
//! them.

use std::path::Path;
use std::process::Command;

use axum::body::Body;
use base::config::OWN_ISSUER;
use base::identity::person_id;
use base::people::profile::Profile;
use catalogue::backend::Backend;
use catalogue::text;
use http_body_util::BodyExt;
use locale::Language;
use people::{PeopleCommand, Roles};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::request;

/// Somebody with an account. Returns their token.
pub async fn person(server: &TestServer, name: &str, language: Language) -> String {
    let mail = name.split(' ').next().unwrap_or_default().to_lowercase();
    let mut profile = Profile::new(format!("{mail}@example.org"), language);
    profile.name = Some(name.to_owned());
    person_with(server, name, &profile).await
}

/// The token of a buyer with this profile.
pub async fn person_with(server: &TestServer, name: &str, profile: &Profile) -> String {
    let command = PeopleCommand::SetRoles {
        person: person_id(OWN_ISSUER, name),
        roles: Roles::default(),
        profile: server.context.seal_profile(profile),
    };
    let deadline = std::time::Duration::from_secs(1);
    let set = server.backend.propose_people(None, command, deadline).await;
    set.expect("in this process").outcome.expect("valid");
    server.token(name, "buyer").await
}

/// Buys seats of these types, and returns the path of the order and the ids of the tickets.
pub async fn buy_types(
    server: &TestServer,
    event: &str,
    buyer: &str,
    seats: &[&str],
    types: &[&str],
) -> (String, Vec<String>) {
    let path = server.reserve(event, buyer, seats).await;
    let chosen = json!({ "types": types });
    let types = format!("{path}/ticket-types");
    server.post(&types, buyer, chosen).await.expect(200);
    let name = |at: usize| json!({"name": format!("Guest {at}")});
    let asked = server.get(&format!("{path}/answers"), buyer).await.expect(200);
    if let Some(question) = asked["questions"][0]["id"].as_str() {
        let meal = asked["questions"][1]["id"].as_str().expect("an id");
        let answers = (0..seats.len()).map(|at| json!({question: name(at)["name"], meal: "Fish & Chips"}));
        let answers = json!({ "tickets": answers.collect::<Vec<_>>() });
        server
            .patch(&format!("{path}/answers"), buyer, answers)
            .await
            .expect(200);
    }
    let tickets = server.pay(&path, buyer).await.tickets();
    (path, tickets)
}

/// Full and half price, and two questions.
fn dinner(event: &mut Value) {
    event["ticket_types"] = json!([{"name": "Full"}, {"name": "Half"}]);
    for section in event["sections"].as_array_mut().expect("sections") {
        let price = section["price"].as_u64().expect("a price");
        section["type_prices"] = json!([price / 2]);
    }
    event["about"] = json!({
        "starts_at": "2027-12-18T19:00:00Z", "time_zone": "Europe/Berlin",
        "questions": [
            {"kind": "name"},
            {"kind": "choice", "text": "Which meal?", "options": ["Fish & Chips", "Nuts"]},
        ],
    });
}

/// An evening with three orders, of which parts were refunded.
async fn evening(server: &TestServer) -> String {
    let event = server.event(dinner).await;
    let olga = server.token("olga", "organizer").await;
    let ann = person(server, "=Ann Östberg 🎭", Language::EN).await;
    let ben = person(server, "Ben Lind", Language::DE).await;
    let cleo = person(server, "Cleo Ost", Language::DE).await;
    buy_types(server, &event, &ann, &["A-10-5", "A-9-5"], &["Full", "Half"]).await;
    let (order, tickets) = buy_types(server, &event, &ben, &["C-1-1", "C-1-2"], &["Half", "Full"]).await;
    let part = json!({"ticket_ids": [tickets[0]]});
    server.post(&format!("{order}/refund"), &olga, part).await.expect(202);
    let (order, _) = buy_types(server, &event, &cleo, &["A-2-2"], &["Full"]).await;
    server
        .post(&format!("{order}/refund"), &olga, json!({}))
        .await
        .expect(202);
    event
}

pub async fn list(server: &TestServer, token: &str, name: &str, query: &str) -> Value {
    let path = format!("/api/v1/organizer/lists/{name}?{query}");
    server.get(&path, token).await.expect(200)
}

/// The cells of a column.
pub fn column<'a>(list: &'a Value, id: &str) -> Vec<&'a Value> {
    let columns = list["columns"].as_array().expect("columns");
    let at = columns.iter().position(|column| column["id"] == id);
    let at = at.unwrap_or_else(|| panic!("no column {id}: {columns:?}"));
    let lines = list["lines"].as_array().expect("lines").iter();
    lines.map(|line| &line[at]).collect()
}

/// An amount such as `-67.50` in cents.
fn cents(amount: &Value) -> i64 {
    let text = amount.as_str().expect("an amount").replace('.', "");
    text.parse().expect("a number")
}

#[tokio::test]
async fn the_lists_of_an_evening_are_complete_and_their_sums_agree() {
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let olga = server.token("olga", "organizer").await;
    let query = format!("events={event}");
    let attendees = list(&server, &olga, "attendees", &query).await;
    // Rows and seats are numbers, so that 9 comes before 10.
    assert_eq!(column(&attendees, "row"), [9, 10, 1]);
    assert_eq!(column(&attendees, "number"), [1, 2, 3]);
    assert_eq!(column(&attendees, "block"), ["A", "A", "C"]);
    assert_eq!(column(&attendees, "name"), ["Guest 1", "Guest 0", "Guest 1"]);
    assert_eq!(column(&attendees, "ticket_type"), ["Half", "Full", "Full"]);
    assert_eq!(attendees["count"], 3);

    let orders = list(&server, &olga, "orders", &query).await;
    assert_eq!(column(&orders, "state"), ["paid", "paid", "refunded"]);
    assert_eq!(column(&orders, "name")[0], "=Ann Östberg 🎭");
    assert_eq!(column(&orders, "price"), ["135.00", "75.00", "90.00"]);
    assert_eq!(column(&orders, "reduction"), ["45.00", "25.00", "0.00"]);
    assert_eq!(column(&orders, "refunded"), ["0.00", "25.00", "90.00"]);
    let kept: i64 = column(&orders, "kept").into_iter().map(cents).sum();

    let sales = list(&server, &olga, "sales", &query).await;
    let refunds = column(&sales, "what").into_iter().filter(|what| *what == "Refund");
    assert_eq!(refunds.count(), 2);
    let sold: i64 = column(&sales, "amount").into_iter().map(cents).sum();
    assert_eq!((kept, sold), (18_500, 18_500));
    let sums = &sales["sums"][0];
    assert_eq!((&sums[4], &sums[5]), (&json!(3), &json!("185.00")));

    // Under a filter the two agree as well.
    let half = format!("{query}&ticket_type=Half&category=C");
    let orders = list(&server, &olga, "orders", &half).await;
    let sales = list(&server, &olga, "sales", &half).await;
    assert_eq!(column(&orders, "price"), ["25.00"]);
    assert_eq!(column(&sales, "amount"), ["25.00", "-25.00"]);

    let answers = list(&server, &olga, "answers", &format!("{query}&language=de")).await;
    assert_eq!(column(&answers, "answer"), ["Fish & Chips"; 3]);
    assert_eq!(answers["columns"][0]["name"], "Frage");
}

/// The first 500 lines of a file are read with the ids of all tickets. Before the last line is read, the replica of its
/// order goes back, as after a repair.
#[tokio::test]
async fn a_download_fails_instead_of_guessing_the_type_of_a_ticket() {
    let server = TestServer::start().await;
    let section = |name| json!({"name": name, "rows": 63, "seats_per_row": 8, "price": 1_000, "type_prices": [500]});
    let with_types = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Half"}]);
        event["sections"] = json!(["A", "B", "C"].map(section));
    };
    let event = server.event(with_types).await;
    let row = |row: u8| Vec::from_iter((1..=8).map(|seat| format!("A-{row}-{seat}")));
    for number in 2..=63 {
        server.buy_as(&event, &format!("buyer{number}"), row(number)).await;
    }
    // The first order decides the home of the second.
    let ann = server.token("ann", "buyer").await;
    let (_, first) = server.buy(&event, &ann, row(1)).await;
    let shard_of = |ticket: &str| text::parse_ticket(ticket).expect("an id").shard();
    let lag = server.backend.lag_later(shard_of(&first[0]), 0);
    let (_, second) = buy_types(&server, &event, &ann, &["B-1-1"], &["Half"]).await;
    assert_ne!(shard_of(&second[0]), shard_of(&first[0]));

    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/organizer/lists/attendees?events={event}&format=en");
    let download = request("GET", &path, &olga).body(Body::empty()).expect("a request");
    let response = server.stream(download).await;
    assert_eq!(response.status(), 200);
    lag();
    assert!(response.into_body().collect().await.is_err());
}

#[tokio::test]
async fn filters_choose_lines_and_several_dates_make_one_list() {
    let server = TestServer::start().await;
    let events = [evening(&server).await, evening(&server).await];
    let olga = server.token("olga", "organizer").await;
    let both = format!("events={}", events.join(","));
    let names = async |list_name: &str, query: &str| {
        let list = list(&server, &olga, list_name, &format!("{both}&{query}")).await;
        let names = column(&list, "name").into_iter();
        names
            .map(|name| name.as_str().expect("a name").to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(names("attendees", "").await.len(), 6);
    assert_eq!(names("attendees", "block=C").await, ["Guest 1"; 2]);
    assert_eq!(names("attendees", "checked_in=yes").await, [""; 0]);
    assert_eq!(names("orders", "text=ostb").await, ["=Ann Östberg 🎭"; 2]);
    assert_eq!(names("orders", "state=refunded").await, ["Cleo Ost"; 2]);
    // The test begins on 15 January 2027.
    assert_eq!(names("orders", "from=2027-01-15&to=2027-01-15").await.len(), 6);
    assert_eq!(names("orders", "from=2027-01-16").await, [""; 0]);
    let by_name = names("attendees", "order=name").await;
    assert!(by_name.is_sorted(), "{by_name:?}");
    let counted = list(&server, &olga, "attendees", &format!("{both}&limit=1")).await;
    assert_eq!(
        (counted["count"].as_u64(), column(&counted, "event").len()),
        (Some(6), 1)
    );
}

#[tokio::test]
async fn only_the_events_organizer_gets_lists_and_each_file_is_in_the_audit_log() {
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let path = format!("/api/v1/organizer/lists/attendees?events={event}");
    let file = format!("{path}&format=xlsx");
    for (person, role) in [("otto", "organizer"), ("ann", "buyer"), ("gus", "gate")] {
        let token = server.token(person, role).await;
        server.get(&file, &token).await.refused(403, "FORBIDDEN");
    }
    let olga = server.token("olga", "organizer").await;
    let exports = || {
        let (_, catalogue, _) = server.backend.copy();
        let records = catalogue.audit_log().records();
        let exports = records.filter(|record| record.entry.action == "list.export");
        exports.map(|record| record.entry.about.clone()).collect::<Vec<_>>()
    };
    server.get(&path, &olga).await.expect(200);
    assert_eq!(exports(), [""; 0]);
    let answer = server.get(&file, &olga).await;
    assert_eq!(
        answer.header("content-disposition"),
        "attachment; filename=\"attendees-2027-12-18.xlsx\""
    );
    server.get(&format!("{path}&limit=101"), &olga).await.expect(200);
    let about = |form: &str| format!("attendees {form} {event}");
    assert_eq!(exports(), [about("xlsx"), about("json")]);

    for (query, status, field) in [
        ("limit=10001", 400, "limit"),
        ("from=2027-02-30", 422, "from"),
        ("state=lost", 400, "state"),
        ("format=pdf", 400, "format"),
        ("colour=red", 400, "colour"),
    ] {
        let refused = server.get(&format!("{path}&{query}"), &olga).await;
        assert_eq!(refused.status.as_u16(), status, "{query}");
        assert_eq!(refused.json()["field"], field);
    }
    let none = server.get("/api/v1/organizer/lists/attendees?events=7", &olga).await;
    assert_eq!(none.refused(400, "QUERY_INVALID")["field"], "events");
}

/// Separated by tabs, in UTF-8, with all cells as they are shown.
const SHOWN: &str = "csv:Text - txt - csv (StarCalc):9,34,76,1,,0,false,true,true,false";

/// Lets LibreOffice convert files, with one start for all. Returns each one's text, or the bytes of its PDF. `opened`
/// is what its dialog for CSV has recognised: separator, quotation mark, UTF-8, first line, and the number of the
/// language.
fn converted(office: &Path, folder: &Path, files: &[String], opened: &str, to: &str) -> Vec<Vec<u8>> {
    let home = format!("-env:UserInstallation=file://{}/home", folder.display());
    let opened = (!opened.is_empty()).then(|| format!("--infilter=CSV:{opened},false,true"));
    let ran = Command::new(office)
        .args(opened)
        .args([home.as_str(), "--headless", "--convert-to", to, "--outdir"])
        .arg(folder.join("out"))
        .args(files.iter().map(|file| folder.join(file)))
        .output()
        .expect("LibreOffice starts");
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    let kind = to.split(':').next().expect("a kind");
    let read = |file| {
        let out = folder.join("out").join(file).with_extension(kind);
        std::fs::read(&out).unwrap_or_else(|error| panic!("{}: {error}", out.display()))
    };
    files.iter().map(read).collect()
}

/// Goal: what people see in a spreadsheet is what the list says. Method: LibreOffice opens the files and writes what it
/// has read.
#[tokio::test]
async fn spreadsheets_show_names_dates_and_amounts_as_they_are() {
    let Some(office) = test_programs::debian("soffice", "libreoffice-calc-nogui") else {
        return;
    };
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let olga = server.token("olga", "organizer").await;
    let folder = std::env::temp_dir().join(format!("usher-lists-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a temporary folder");
    let lists = [
        (
            "orders",
            vec!["=Ann Östberg 🎭", "2027-01-15 09:00", "135.00", "Sum", "185.00"],
        ),
        ("attendees", vec!["Guest 0", "Fish & Chips", "Which meal?"]),
        ("sales", vec!["2027-01-15\tRefund\tA\tFull\t-1\t-90.00\tEUR"]),
    ];
    let mut files = Vec::new();
    for (list, _) in &lists {
        let path = format!("/api/v1/organizer/lists/{list}?events={event}&format=xlsx");
        let file = server.get(&path, &olga).await;
        assert_eq!(file.status, 200);
        let name = format!("{list}.xlsx");
        std::fs::write(folder.join(&name), &file.bytes).expect("a file");
        files.push(name);
    }
    let texts = converted(&office, &folder, &files, "", SHOWN);
    for ((list, wanted), text) in lists.into_iter().zip(texts) {
        let text = String::from_utf8(text).expect("UTF-8");
        for wanted in wanted {
            assert!(text.contains(wanted), "{wanted:?} is not in {list}: {text}");
        }
    }
    for printed in converted(&office, &folder, &files, "", "pdf") {
        assert!(printed.starts_with(b"%PDF"));
    }
    std::fs::remove_dir_all(&folder).expect("the folder is there");
}

/// Whether a cell of a spreadsheet shows what the list says.
fn is_shown(said: &Value, shown: &str) -> bool {
    let said = match said {
        Value::String(text) => text.clone(),
        Value::Null => String::new(),
        number => number.to_string(),
    };
    // In CSV, an apostrophe keeps a name from being calculated.
    let text = shown.strip_prefix('\'');
    let text = text.filter(|text| text.starts_with('=')).unwrap_or(shown);
    let numbers = said.parse::<f64>().ok().zip(text.parse::<f64>().ok());
    let is_same_number = numbers.is_some_and(|(said, shown)| (said - shown).abs() < 0.001);
    // Workbooks show times without seconds.
    let is_same_time = text.len() == "2027-01-15 09:00".len() && said.starts_with(text);
    said == text || is_same_number || is_same_time
}

/// Goal: whatever format somebody chooses, every column, line and sum is there. Method: as above, and each cell is
/// compared with the list in JSON.
#[tokio::test]
async fn every_cell_of_a_list_arrives_in_every_format() {
    let Some(office) = test_programs::debian("soffice", "libreoffice-calc-nogui") else {
        return;
    };
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let olga = server.token("olga", "organizer").await;
    let folder = std::env::temp_dir().join(format!("usher-cells-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a temporary folder");
    for (format, language, opened) in [
        ("xlsx", "de", ""),
        ("en", "en", "44,34,76,1,,1033"),
        ("de", "de", "59,34,76,1,,1031"),
    ] {
        let (mut files, mut lists) = (Vec::new(), Vec::new());
        for name in ["attendees", "orders", "sales", "answers"] {
            let query = format!("events={event}&language={language}");
            lists.push(list(&server, &olga, name, &query).await);
            let path = format!("/api/v1/organizer/lists/{name}?{query}&format={format}");
            let file = server.get(&path, &olga).await;
            let extension = if format == "xlsx" { "xlsx" } else { "csv" };
            let file_name = format!("{name}-{format}.{extension}");
            std::fs::write(folder.join(&file_name), &file.bytes).expect("a file");
            files.push(file_name);
        }
        let texts = converted(&office, &folder, &files, opened, SHOWN);
        for ((file_name, wanted), text) in files.iter().zip(lists).zip(texts) {
            let text = String::from_utf8(text).expect("UTF-8");
            let mut lines = text.trim_start_matches('\u{feff}').lines();
            let columns = wanted["columns"].as_array().expect("columns").iter();
            let columns: Vec<&Value> = columns.map(|column| &column["name"]).collect();
            let all = wanted["lines"].as_array().expect("lines").iter();
            let all = all.map(|line| line.as_array().expect("cells").iter().collect());
            for wanted in std::iter::once(columns).chain(all) {
                let line = lines.next().expect("a line for each of the list");
                let shown: Vec<&str> = line.split('\t').collect();
                let is_same =
                    wanted.len() <= shown.len() && wanted.iter().zip(&shown).all(|(said, shown)| is_shown(said, shown));
                assert!(is_same, "{file_name}: {shown:?} instead of {wanted:?}");
            }
        }
    }
    std::fs::remove_dir_all(&folder).expect("the folder is there");
}

/// Ann pays 30.00 online, and 20.00 in cash for a better seat. After her refund, the list had kept the 20.00.
#[tokio::test]
async fn money_for_a_better_seat_goes_back_in_the_lists_too() {
    use crate::after_sale::{becomes, event};
    let server = TestServer::start().await;
    let event = event(&server, |_| {}).await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = server.buy(&event, &ann, ["B-1-1"]).await;
    let path = order.replace("/orders/", "/organizer/orders/") + "/move";
    let better = json!({
        "tickets": [{"ticket_id": tickets[0], "seat_id": "A-1-2"}], "price": {"amount": 5_000}, "method": "cash",
    });
    server.post(&path, &olga, better).await.expect(200);
    let kept = async || {
        let orders = list(&server, &olga, "orders", &format!("events={event}")).await;
        column(&orders, "kept")[0].clone()
    };
    assert_eq!(kept().await, "50.00");
    let refund = format!("{order}/refund");
    server.post(&refund, &olga, json!({})).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    assert_eq!(kept().await, "0.00");
}

/// It has no posting and no correction, so its return changed the day of its sale.
#[tokio::test]
async fn a_free_ticket_is_returned_on_the_day_of_its_return() {
    let server = TestServer::start().await;
    let free = json!([{"name": "A", "rows": 2, "seats_per_row": 9, "price": 0}]);
    let event = server.event(|event| event["sections"] = free.clone()).await;
    let ann = server.token("ann", "buyer").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-1-1", "A-1-2"]).await;
    for part in [json!({"ticket_ids": [tickets[0]]}), json!({})] {
        server.backend.advance(86_400_000);
        let olga = server.token("olga", "organizer").await;
        let refunded = server.post(&format!("{order}/refund"), &olga, part).await;
        assert!(refunded.status.is_success());
    }
    let olga = server.token("olga", "organizer").await;
    let sales = list(&server, &olga, "sales", &format!("events={event}")).await;
    assert_eq!(column(&sales, "day"), ["2027-01-15", "2027-01-16", "2027-01-17"]);
    assert_eq!(column(&sales, "tickets"), [2, -1, -1]);
}
