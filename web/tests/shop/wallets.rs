//! A buyer adds tickets to the wallet of a phone, without scripts.

use std::sync::Arc;

use ::wallets::google::ServiceAccount;
use axum::body::Body;
use base::config::wallet_keys::WalletKeys;
use http::Request;
use serde_json::json;
use test_passes::Chain;
use test_server::TestServer;

use crate::{signed_in, theatre};

#[tokio::test]
async fn the_page_of_an_order_has_links_to_both_wallets() {
    let Some(chain) = Chain::new() else { return };
    let key = String::from_utf8(chain.read("pass.key")).expect("a text");
    // Makes the link as long as with a logo, long names and codes that change.
    let key_id = "c".repeat(2_500);
    let account =
        json!({"type": "service_account", "client_email": "a@b.example", "private_key_id": key_id, "private_key": key});
    let google = ServiceAccount::read(account.to_string().as_bytes(), "17");
    let keys = WalletKeys {
        apple: Some(chain.certificate()),
        google: Some(google.expect("a key file")),
        google_api: None,
    };
    let server = TestServer::with_config(|config| config.wallets = Arc::new(keys)).await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let tickets = ann.buy(&event).await;
    let file = ann.click(&tickets, "Add to Apple Wallet").await;
    assert_eq!(file.header("content-type"), "application/vnd.apple.pkpasses");
    tickets.has("Add to Google Wallet (2 of 2)");
    let (_, link) = tickets.html.split_once("\"/t/").expect("a link");
    let ticket = link.split('"').next().expect("it ends");
    let path = format!("/t/{ticket}");
    let cookies = ann.cookies.iter();
    let cookies: Vec<String> = cookies.map(|(name, value)| format!("{name}={value}")).collect();
    let request = Request::get(&path).header("cookie", cookies.join("; "));
    let answer = ann.send(&path, request.body(Body::empty()).expect("a request"));
    let answer = answer.await;
    // The link contains the ticket, and is too long for a header.
    assert_eq!(answer.header("cache-control"), "no-store");
    let refresh = answer.html.split_once("content=\"0;url=");
    let (_, target) = refresh.expect("the page leads on");
    assert!(target.starts_with("https://pay.google.com/gp/v/save/"), "{target}");
}

#[tokio::test]
async fn without_certificates_the_page_has_no_such_links() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let tickets = ann.buy(&event).await;
    tickets.has("Download tickets (PDF)");
    tickets.has_not("Wallet");
}
