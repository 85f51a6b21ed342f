//! A shop that opens without a payment provider, and gets Stripe's keys later.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;

use serde_json::json;
use server::config::Config;
use test_stripe::{Call, Server, WebhookEndpoint};

use super::{GOOD, PUBLISHABLE_KEY, Reserved, SECRET_KEY, card, payments, start_stripe, stripe_configs};
use crate::support;
use crate::support::in_process::{TestCluster, open_event};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_order_cannot_be_paid_without_a_provider_and_is_paid_after_a_restart_with_stripe() {
    let stripe = start_stripe(&Arc::default()).await;
    let dir = tempfile::tempdir().expect("a directory");
    let with_stripe = stripe_configs(dir.path(), 1, &stripe);
    let mut without = with_stripe.clone();
    without[0].payments = toml::from_str(r#"gateway = "none""#).expect("valid settings");
    let cluster = TestCluster::start_new(without).await;
    let event = open_event(&cluster).await;
    let mut ann = Reserved::by(&cluster, "ann", &event.id).await;
    let (status, answer) = ann.pay("pm_ok").await;
    assert_eq!((status, &answer["error"]), (422, &json!("AMOUNT_NOT_PAYABLE")));
    let admin = cluster.admin_names()[0].clone();
    support::succeed(&["payments", "reconcile", "--admin", &admin]).await;
    cluster.stop().await;

    let cluster = TestCluster::start(with_stripe).await;
    cluster.await_ready().await;
    let token = card(&stripe, GOOD);
    // The node refuses payments until the log has adopted the new account.
    support::eventually(async || match ann.pay(&token).await {
        (200, _) => Ok(()),
        (_, answer) => Err(answer.to_string()),
    })
    .await;
    cluster.await_nothing_outstanding().await;
    assert_eq!(payments(&stripe), ["succeeded"]);
    cluster.stop().await;
}

/// Whether `usher payments connect` succeeds with this input, and what it prints.
async fn connect(dir: &Path, stripe: &Server, flags: &[&str], input: String) -> (bool, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_usher"));
    command.args(["payments", "connect", "--stripe-api", &stripe.url(), "--dir"]);
    command.arg(dir).args(flags).stdin(Stdio::piped());
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let run = tokio::task::spawn_blocking(move || {
        let mut child = command.spawn()?;
        let mut pipe = child.stdin.take().expect("it is piped");
        pipe.write_all(input.as_bytes())?;
        drop(pipe);
        child.wait_with_output()
    });
    let output = run.await.expect("no panic").expect("the program runs");
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8_lossy(&text).into_owned();
    assert!(!text.contains(SECRET_KEY) && !text.contains("whsec_"), "{text}");
    (output.status.success(), text)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_keys_change_nothing_and_connecting_twice_leaves_one_webhook_and_the_operators_edits() {
    let stripe = start_stripe(&Arc::default()).await;
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("node.toml");
    let before = r#"
        cluster_id = "0190b1a0-0000-7000-8000-000000000001"
        http = "127.0.0.1:8080"
        admin = "127.0.0.1:8091"
        public_url = "https://tickets.example"
        peers = []
        [payments]
        gateway = "none"
        calls_max = 7 # an edit
    "#;
    std::fs::write(&settings, before).expect("it can be written");
    let read = |path: &Path| std::fs::read_to_string(path).expect("it exists");
    for (publishable, secret, cause) in [
        (SECRET_KEY, PUBLISHABLE_KEY, "swapped"),
        ("pk_live_1", SECRET_KEY, "secret key is a test key"),
        (PUBLISHABLE_KEY, "sk_test_a b", "not a secret key"),
        (PUBLISHABLE_KEY, "sk_test_other", "refuses the secret key"),
        ("pk_test_other", SECRET_KEY, "refuses the publishable key"),
    ] {
        let input = format!("{publishable}\n{secret}\n");
        let (has_worked, text) = connect(dir.path(), &stripe, &[], input).await;
        assert!(!has_worked && text.contains(cause), "{cause}: {text}");
    }
    assert_eq!(read(&settings), before);
    assert_eq!(stripe.account().webhook_endpoints, []);

    // Another shop has a webhook for the same address.
    let input = format!("{PUBLISHABLE_KEY}\n{SECRET_KEY}\n");
    let url = "https://tickets.example/webhooks/payments/stripe";
    let mut unnamed = WebhookEndpoint::new(url, "whsec_1");
    unnamed.metadata.insert("usher_webhook".to_owned(), json!("payments"));
    stripe.account().webhook_endpoints.push(unnamed.clone());
    let (has_worked, text) = connect(dir.path(), &stripe, &[], input.clone()).await;
    assert!(!has_worked && text.contains("--replace-webhook"), "{text}");
    assert_eq!(read(&settings), before);
    assert_eq!(stripe.account().webhook_endpoints.len(), 1);

    stripe.account().methods = ["card", "ideal", "klarna"].map(str::to_owned).into();
    for flags in [&["--replace-webhook"][..], &[]] {
        let (has_worked, text) = connect(dir.path(), &stripe, flags, input.clone()).await;
        assert!(has_worked && text.contains("test keys"), "{text}");
        assert!(text.contains("not supported by Usher: klarna"), "{text}");
    }
    // A shop that 0.6.0 has connected replaces its webhook without a question. Its methods stay.
    let former = read(&settings).replace("webhook_id", "# webhook_id");
    std::fs::write(&settings, former).expect("it can be written");
    stripe.account().webhook_endpoints = vec![unnamed];
    stripe.account().methods.push("eps".to_owned());
    let (has_worked, text) = connect(dir.path(), &stripe, &[], input).await;
    assert!(has_worked, "{text}");
    assert!(read(&settings).contains("calls_max = 7 # an edit"));
    let config: Config = toml::from_str(&read(&settings)).expect("valid settings");
    assert_eq!(config.payments.gateway, "stripe");
    let secret = read(&config.payments.webhook_secret_file.expect("it is set"));
    let endpoints = stripe.account().webhook_endpoints.clone();
    let found: Vec<_> = endpoints.iter().map(|it| (&*it.url, &*it.secret)).collect();
    assert_eq!(found, [(url, secret.trim())]);
    assert_eq!(config.payments.webhook_id.as_ref(), Some(&endpoints[0].id));
    assert_eq!(config.payments.methods.expect("they are set"), ["card", "ideal"]);
    // With methods that redirect, the payment below would need a `return_url`.
    stripe.account().methods = vec!["card".to_owned()];

    // Secrets that cannot be stored leave the shop its webhook.
    let input = format!("{PUBLISHABLE_KEY}\n{SECRET_KEY}\n");
    let (secrets, aside) = (dir.path().join("secrets"), dir.path().join("aside"));
    std::fs::rename(&secrets, &aside).expect("it is moved");
    std::fs::write(&secrets, "").expect("it can be written");
    assert!(!connect(dir.path(), &stripe, &[], input.clone()).await.0);
    assert_eq!(stripe.account().webhook_endpoints, endpoints);
    std::fs::remove_file(&secrets).expect("it is removed");
    std::fs::rename(&aside, &secrets).expect("it is moved back");

    // The shop has payments, and gets test keys after live ones.
    let note = dir.path().join("payment-accounts");
    std::fs::write(&note, "default stripe acct_standin").expect("it can be written");
    let before = format!("data_dir = {:?}\n{}", dir.path(), read(&settings));
    std::fs::write(&settings, before.replace("pk_test_", "pk_live_")).expect("it can be written");
    let (has_worked, text) = connect(dir.path(), &stripe, &[], input.clone()).await;
    assert!(!has_worked && text.contains("has live keys"), "{text}");
    std::fs::write(&settings, &before).expect("it can be written");

    // Without both ids, only a payment shows that the account is the same.
    let rights = ["payment_intent_write", "charge_write", "webhook_write", "dispute_read"];
    stripe.account().add_restricted_key("rk_test_1", &rights);
    let restricted = format!("{PUBLISHABLE_KEY}\nrk_test_1\n");
    for (noted, keys) in [("default stripe", &input), ("default stripe acct_standin", &restricted)] {
        std::fs::write(&note, noted).expect("it can be written");
        let (has_worked, text) = connect(dir.path(), &stripe, &[], keys.clone()).await;
        assert!(!has_worked && text.contains("Accounts (read)"), "{text}");
    }
    let headers = format!("Authorization: Bearer {SECRET_KEY}\r\nStripe-Version: 2026-09-30.endive\r\n");
    let form = "amount=500&currency=eur&confirm=true&payment_method=pm_card_visa&metadata[usher_order]=1&metadata[usher_key]=1";
    let call = Call::new("POST", "/v1/payment_intents", &headers, form);
    assert_eq!(stripe.account().answer(&call).status, 200);
    let (has_worked, text) = connect(dir.path(), &stripe, &[], restricted).await;
    assert!(has_worked && !read(&settings).contains("removed"), "{text}");
    assert!(text.contains("could not check the account"), "{text}");

    // The shop has payments at another account.
    let (before, endpoints) = (read(&settings), stripe.account().webhook_endpoints.clone());
    std::fs::write(note, "default stripe acct_former").expect("it can be written");
    let (has_worked, text) = connect(dir.path(), &stripe, &[], input.clone()).await;
    assert!(!has_worked && text.contains("no longer refund"), "{text}");
    assert_eq!(read(&settings), before);
    assert_eq!(stripe.account().webhook_endpoints, endpoints);
    for _ in 0..2 {
        let (has_worked, text) = connect(dir.path(), &stripe, &["--replace-account"], input.clone()).await;
        assert!(has_worked, "{text}");
    }
    let config: Config = toml::from_str(&read(&settings)).expect("valid settings");
    assert_eq!(config.payments.removed_accounts, ["acct_former"]);
}
