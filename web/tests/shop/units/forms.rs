//! Unit tests of forms of the back office: files, filters and hidden fields.

use api_types::after_sale::{ReseatedOrder, ReseatedTicket};
use api_types::batches::TicketMove;
use api_types::feed::FACT_TYPES;
use api_types::subscriptions::DEFAULT_TYPES;
use axum::extract::Request;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use http::{HeaderMap, HeaderValue};
use locale::Language;
use web::for_tests::{ApiClient, Caller, Cookies};
use web_back_office::for_tests::{
    FileForm, GERMAN, filter, meaning, move_value, query_fields, read_move, remember, remembered,
};

const TYPE: &str = "multipart/form-data; boundary=----WebKitFormBoundaryAbc";

fn body(parts: &[(&str, &str)]) -> Bytes {
    let parts = parts.iter().map(|(headers, content)| {
        format!("------WebKitFormBoundaryAbc\r\nContent-Disposition: form-data; {headers}\r\n\r\n{content}\r\n")
    });
    let parts: String = parts.collect();
    (parts + "------WebKitFormBoundaryAbc--\r\n").into()
}

fn request(content_type: &str, body: Bytes) -> Request {
    let request = Request::builder().header(http::header::CONTENT_TYPE, content_type);
    request.body(body.into()).expect("a request")
}

/// `None` if the form is refused.
async fn read(content_type: &str, body: Bytes) -> Option<FileForm> {
    let form = FileForm::read(request(content_type, body), 1 << 20).await;
    form.ok().map(|form| form.expect("it is small"))
}

#[tokio::test]
async fn a_form_without_an_announced_length_has_a_limit_too() {
    let sent = body(&[("name=\"plan\"; filename=\"a\"", "1234")]);
    for (bytes_max, fits) in [(sent.len(), true), (sent.len() - 1, false)] {
        let form = FileForm::read(request(TYPE, sent.clone()), bytes_max).await;
        assert_eq!(form.expect("a form").is_some(), fits);
    }
}

#[tokio::test]
async fn fields_and_the_file_are_found() {
    let table = "row;seat\r\nA;1\r\n--\r\n";
    let sent = body(&[
        ("name=\"revision\"", "7"),
        (
            "name=\"plan\"; filename=\"Hall %22A%22.csv\"\r\nContent-Type: text/csv",
            table,
        ),
    ]);
    let form = read(TYPE, sent).await.expect("a form");
    assert_eq!(form.get("revision"), "7");
    assert_eq!(form.get("other"), "");
    assert_eq!(form.file, Some(("Hall \"A\".csv".to_owned(), table.into())));
    let none = body(&[("name=\"plan\"; filename=\"\"", "")]);
    assert_eq!(read(TYPE, none).await, Some(FileForm::default()));
}

#[tokio::test]
async fn an_incomplete_form_is_refused() {
    let sent = body(&[("name=\"plan\"; filename=\"a\"", "1234")]);
    for end in 0..sent.len() - 4 {
        assert_eq!(read(TYPE, sent.slice(..end)).await, None, "{end}");
    }
    assert_eq!(read("multipart/form-data", sent).await, None);
    assert_eq!(read(TYPE, "a=b".into()).await, None);
}

#[tokio::test]
async fn a_form_has_at_most_a_thousand_fields() {
    let with = |count| read(TYPE, body(&vec![("name=\"a\"", "1"); count]));
    assert_eq!(with(1_000).await.expect("a form").fields.len(), 1_000);
    assert_eq!(with(1_001).await, None);
}

#[test]
fn a_browser_remembers_the_filter_of_its_person_without_names() {
    let cookies = Cookies {
        has_prefix: false,
        secure: false,
    };
    let token = |subject: &str| {
        let claims = format!(r#"{{"iss":"x","sub":"{subject}"}}"#);
        format!("a.{}.b", URL_SAFE_NO_PAD.encode(claims))
    };
    let api = ApiClient::new(axum::Router::new());
    let caller = |subject| Caller::new(&api, &Default::default()).with_token(&token(subject));
    let fields = query_fields("/x?category=Loge+%26+Rang&text=Olsen&from=&event=7");
    let cookie = remember(cookies, &caller("olga"), &fields).expect("it is short");
    let cookie = cookie.to_str().expect("text").split(';').next().map(str::to_owned);
    let mut headers = HeaderMap::new();
    let cookie = HeaderValue::from_str(&cookie.expect("a value")).expect("plain");
    headers.insert(http::header::COOKIE, cookie);
    let known = remembered(cookies, &headers, &caller("olga"));
    assert_eq!(known.0, [("category".to_owned(), "Loge & Rang".to_owned())]);
    assert!(remembered(cookies, &headers, &caller("otto")).0.is_empty());
}

#[test]
fn a_form_sends_back_what_the_page_has_proposed() {
    let ticket = |id: &str, to: Option<&str>| ReseatedTicket {
        ticket_id: id.to_owned(),
        from: "Box Left, 2-1-1".to_owned(),
        to: to.map(str::to_owned),
    };
    let mut order = ReseatedOrder {
        order_id: "7".to_owned(),
        number: "000007".to_owned(),
        name: None,
        tickets: vec![ticket("1", Some("Box Left, 2-1-2")), ticket("2", Some("A-1-1"))],
        together: true,
        error: None,
    };
    let value = move_value(&order).expect("all have a seat");
    let moved = read_move(&value).expect("its own value");
    let seats = [("1", "Box Left, 2-1-2"), ("2", "A-1-1")];
    let seats = seats.map(|(ticket, seat)| TicketMove {
        ticket_id: ticket.to_owned(),
        seat_id: seat.to_owned(),
    });
    assert_eq!((&*moved.order_id, &*moved.tickets), ("7", &seats[..]));
    order.tickets.push(ticket("3", None));
    assert_eq!(move_value(&order), None);
    assert_eq!(read_move("7\t1"), None);
}

#[test]
fn every_type_has_a_german_meaning() {
    for fact_type in FACT_TYPES {
        assert_ne!(meaning(Language::DE, fact_type), fact_type.description);
    }
    assert_eq!(GERMAN.len(), FACT_TYPES.len());
}

#[test]
fn only_the_default_selection_gives_the_empty_filter() {
    let default = DEFAULT_TYPES.iter().rev().copied();
    assert_eq!(filter(default), Some(Vec::new()));
    let one = filter(["order_paid"].into_iter());
    assert_eq!(one, Some(vec!["order_paid".to_owned()]));
    assert_eq!(filter(std::iter::empty()), None);
}
