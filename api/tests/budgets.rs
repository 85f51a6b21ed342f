//! Goal: promo codes cannot be guessed, and only paying and the public document of a queue are exempt from the budgets
//! of requests.

use api::clients::Peer;
use axum::body::Body;
use base::load_class::LoadClass;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

const RESERVE: &str = "/api/v1/seats/reserve";

/// An event with the promo code VIP1999.
async fn event_with_code(server: &TestServer) -> String {
    let event = server.event(|event| event["spread"] = json!(1)).await;
    let olga = server.token("olga", "organizer").await;
    let voucher = json!({"name": "Press", "code": "VIP1999", "discount": {"price": 0}});
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, voucher).await.expect(201);
    event
}

async fn show_code(server: &TestServer, event: &str, code: &str, token: &str, peer: u8) -> Answer {
    let path = format!("/api/v1/events/{event}/voucher?code={code}");
    let request = request("GET", &path, token).extension(Peer([192, 0, 2, peer].into()));
    server.send(request.body(Body::empty()).expect("a request")).await
}

/// At least `burst` requests get `error`, and then one gets status 429. The budget refills meanwhile.
async fn assert_budget(burst: usize, error: &str, send: impl AsyncFn(usize) -> Answer) {
    for sent in 0..2 * burst {
        let answer = send(sent).await;
        if sent >= burst && answer.status == 429 {
            return;
        }
        assert_eq!(answer.error(), error, "request {sent}");
    }
    panic!("no request was refused");
}

#[tokio::test]
async fn wrong_promo_codes_have_one_budget_over_all_routes() {
    let server = TestServer::start().await;
    let event = event_with_code(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let want = |code: Value| json!({"event_id": event, "best_available": {"count": 1}, "voucher": code});
    let order = server.post(RESERVE, &ann, want(Value::Null)).await.expect(201);
    let apply = format!("/api/v1/orders/{}/voucher", order["order_id"].as_str().expect("an id"));
    let try_code = async |route: usize, code: &str| match route % 3 {
        0 => server.post(&apply, &ann, json!({ "code": code })).await,
        1 => server.post(RESERVE, &ann, want(json!(code))).await,
        _ => show_code(&server, &event, code, &ann, 1).await,
    };
    for _ in 0..200 {
        try_code(2, "VIP1999").await.expect(200);
    }
    let wrong = async |route| try_code(route, "VIP0000").await;
    assert_budget(100, "VOUCHER_UNKNOWN", wrong).await;
    for route in 0..3 {
        let refused = try_code(route, "VIP1999").await;
        assert!(refused.headers.contains_key("retry-after"));
        refused.refused(429, "VOUCHER_TRIES_MAX");
    }
    let tagged = server.sign_in("ann+2@example.org").await;
    let refused = show_code(&server, &event, "VIP1999", &tagged, 2).await;
    refused.refused(429, "VOUCHER_TRIES_MAX");
    let bob = server.sign_in("bob@example.org").await;
    show_code(&server, &event, "VIP1999", &bob, 1).await.expect(200);
}

#[tokio::test]
async fn without_a_sign_in_wrong_promo_codes_count_for_the_address() {
    let server = TestServer::start().await;
    let event = event_with_code(&server).await;
    let wrong = async |at| show_code(&server, &event, "VIP0000", ["", "forged"][at % 2], 1).await;
    assert_budget(300, "VOUCHER_UNKNOWN", wrong).await;
    show_code(&server, &event, "VIP1999", "", 2).await.expect(200);
}

#[tokio::test]
async fn invented_addresses_share_the_budget_of_their_connection() {
    let server = TestServer::start().await;
    let path = format!("/api/v1/events/{}/voucher?code=VIP0000", event_with_code(&server).await);
    let wrong = async |at: usize| {
        let request = request("GET", &path, "").extension(Peer([192, 0, 2, 1].into()));
        let request = request.header("x-forwarded-for", format!("10.0.{}.{}", at / 256, at % 256));
        server.send(request.body(Body::empty()).expect("a request")).await
    };
    assert_budget(600, "VOUCHER_UNKNOWN", wrong).await;
}

#[tokio::test]
async fn changes_of_buyers_and_staff_have_budgets_and_paying_has_none() {
    let exempt = api::routes().into_iter().filter(|route| route.class == LoadClass::Pay);
    let exempt: Vec<&str> = exempt.map(|route| route.name).collect();
    assert_eq!(
        exempt,
        ["office_pay", "order_pay", "order_pay_resume", "order_pay_abandon"]
    );

    let server = TestServer::with_config(|config| {
        config.client_limits.person_per_s = 2;
        config.client_limits.program_per_s = 2;
    });
    let server = server.await;
    let event = server.event(|_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let otto = server.token("otto", "organizer").await;
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let order = order["order_id"].as_str().expect("an id");
    let path = format!("/api/v1/orders/{order}/ticket-types");
    let change = async |_| server.post(&path, &ann, json!({})).await;
    assert_budget(10, "BODY_INVALID", change).await;
    let policy = server.post(&path, &otto, json!({})).await.header("ratelimit-policy");
    assert_eq!(policy, "\"staff\";q=25000;w=10");
    let (pay, card) = (
        format!("/api/v1/orders/{order}/pay"),
        json!({"payment_method": "pm_ok"}),
    );
    assert!(server.post(&pay, &ann, card).await.status.is_success());
}
