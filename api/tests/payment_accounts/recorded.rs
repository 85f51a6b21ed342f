//! Goal: the recorded accounts decide where a house is paid, whatever the settings of one node say.
//!
//! Method: a node follows the record that other settings have led to.

use catalogue::SettingsReport;
use catalogue::payment_accounts::PaymentAccounts;
use payments::Accounts;

use super::*;

/// The record of a cluster whose nodes have reported `report`.
fn record(report: &SettingsReport) -> Arc<PaymentAccounts> {
    let adopted = PaymentAccounts::default().adopting(&[report]);
    Arc::new(adopted.expect("the first accounts"))
}

/// The settings in which all houses use the account `opera`.
fn with_opera(id: &str) -> SettingsReport {
    let opera = vec![named("opera", ScriptedGateway::new(), &[None])];
    let mut report = Accounts::new(ScriptedGateway::new(), None, opera).report();
    id.clone_into(&mut report.accounts[1].id);
    report
}

/// A node with one named account that has this id and no houses.
async fn start_with(name: &str, id: &str) -> (TestServer, Arc<ScriptedGateway>) {
    let own = ScriptedGateway::new();
    *own.account_id.lock().unwrap() = Some(id.to_owned());
    let accounts = vec![named(name, own.clone(), &[])];
    let server = start(LocalBackend::new(SHARDS), None, accounts).await;
    server.state.accounts.identify().await.expect("it answers");
    (server, own)
}

#[tokio::test]
async fn a_renamed_account_takes_and_refunds_the_payments_of_its_recorded_houses() {
    let (server, own) = start_with("city-opera", "acct_1").await;
    server.state.accounts.follow(record(&with_opera("acct_1")));
    let event = server.event(|_| ()).await;
    let ann = Order::reserve(&server, &event, 1).await;
    assert_eq!(ann.show().await["payment_account"], "opera");
    ann.buy_at(None).await;
    let captured = [&own, &server.gateway].map(|it| it.count(ProviderState::Captured));
    assert_eq!(captured, [1, 0]);
    let called = server.state.accounts.iter().filter(|it| it.is_called());
    assert!(called.map(|it| it.name.as_str()).eq(["opera"]));

    let reference = ann.attempt().expect("it is paid").reference;
    assert_eq!(reference.account(), "opera");
    let key = reference.id();
    let body = json!({
        "type": "charged_back", "order": ann.id, "key": key, "reference": key, "dispute": "dp_1", "disputed": 3_000,
    });
    let body = body.to_string();
    let signature = webhook_signature(WEBHOOK_SECRET, server.now_s(), body.as_bytes());
    let post = request("POST", "/webhooks/payments/city-opera", "");
    let post = post.header("usher-signature", signature);
    let answer = server.send(post.body(Body::from(body)).unwrap()).await;
    answer.expect(200);
    assert_eq!(ann.money("charged_back").await, 3_000);
    ann.refund(Value::Null).await;
    until("refunded", async || !own.refund_calls.lock().unwrap().is_empty()).await;
}

#[tokio::test]
async fn a_node_that_lacks_the_recorded_account_or_has_another_one_refuses_only_its_payments() {
    let (server, own) = start_with("opera", "acct_2").await;
    let (accounts, event) = (&server.state.accounts, server.event(|_| ()).await);
    let ann = Order::reserve(&server, &event, 1).await;
    let mut absent = with_opera("acct_1");
    "ballet".clone_into(&mut absent.accounts[1].name);
    let mut other_provider = accounts.report();
    "stripe".clone_into(&mut other_provider.accounts[0].provider);
    for report in [with_opera("acct_1"), absent, other_provider] {
        accounts.follow(record(&report));
        assert_eq!(ann.show().await["payment_account"], Value::Null);
        ann.pay_at(None).await.refused(503, "NOT_READY");
        assert_eq!(ann.attempt(), None);
    }
    assert!(accounts.of_webhook("sandbox").is_none() && accounts.of_webhook("opera").is_some());

    // The house's fallback is not affected.
    let mut report = with_opera("acct_1");
    DEFAULT_ACCOUNT.clone_into(&mut report.accounts[1].fallback);
    accounts.follow(record(&report));
    ann.buy_at(None).await;
    let captured = [&own, &server.gateway].map(|it| it.count(ProviderState::Captured));
    assert_eq!(captured, [0, 1]);
}

#[tokio::test]
async fn only_another_id_stops_an_account_and_its_refusal_lets_another_node_take_over() {
    for (id, is_same) in [("acct_1", true), ("acct_2", false)] {
        let own = ScriptedGateway::new();
        *own.account_id.lock().unwrap() = Some(id.to_owned());
        let accounts = Accounts::new(ScriptedGateway::new(), None, vec![named("opera", own, &[None])]);
        accounts.follow(record(&with_opera("acct_1")));
        // The provider has not answered the request for the id yet.
        let is_used = || accounts.of_house(1).is_ok_and(|it| it.0.name == "opera");
        assert!(is_used() && !accounts.has_refused());

        accounts.identify().await.expect("it answers");
        assert_eq!(is_used(), is_same);
        assert_eq!(accounts.has_refused(), !is_same);
        assert_eq!(accounts.probe().await.is_ok(), is_same);
    }
}

#[tokio::test]
async fn a_listed_former_id_excuses_absent_payments_only_at_an_account_with_the_recorded_id() {
    for (id, expected) in [(Some("acct_1"), true), (Some("acct_2"), false), (None, false)] {
        let own = ScriptedGateway::new();
        *own.account_id.lock().unwrap() = id.map(str::to_owned);
        let mut accounts = Accounts::new(ScriptedGateway::new(), None, vec![named("opera", own, &[None])]);
        accounts.follow(record(&with_opera("acct_1")));
        accounts.identify().await.expect("it answers");
        assert!(!accounts.has_replaced("opera"));

        accounts.removed.push("acct_former".to_owned());
        assert_eq!(accounts.has_replaced("opera"), expected, "{id:?}");
        assert!(!accounts.has_replaced(DEFAULT_ACCOUNT));
    }
}
