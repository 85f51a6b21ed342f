//! Tests of the findings of the account check, for accounts with one fault each.

use std::collections::BTreeSet;
use std::sync::Arc;

use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use serde_json::{Value, json};
use service_client::Request;
use test_stripe::{Account, Call, WebhookEndpoint};

use super::webhook::EVENTS;
use crate::stripe::VERSION;
use crate::stripe::tests::standin::{SECRET_KEY, StandIn, WEBHOOK_SECRET, call_of, read_event, settings};
use crate::transport::Transport;
use crate::{
    Finding, KeyCheck, Notice, PaymentGateway, ProviderSettings, RegisteredWebhook, Replace, Verdict, WebhookError,
};

const URL: &str = "https://shop.example/webhooks/payments/stripe";
const RESTRICTED: &str = "rk_test_1";
/// The permissions of the restricted Stripe API key in these tests. They are those that `docs/operators/payments.md`
/// lists, plus those that only Usher's check of the Stripe account needs.
const RIGHTS: [&str; 11] = [
    "payment_intent_write",
    "charge_write",
    "confirmation_token_read",
    "payment_method_read",
    "balance_read",
    "connected_account_read",
    "payment_method_configurations_read",
    "webhook_read",
    "dispute_read",
    "payment_method_domain_read",
    "token_read",
];

/// A correctly configured account with one payment.
fn account() -> Account {
    let mut account = Account::new(SECRET_KEY, "pk_test_1");
    let headers = format!("Authorization: Bearer {SECRET_KEY}\r\nStripe-Version: {VERSION}\r\n");
    let form = "amount=500&currency=eur&confirm=true&payment_method=pm_card_visa";
    let paid = account.answer(&Call::new("POST", "/v1/payment_intents", &headers, form));
    assert_eq!(paid.status, 200, "{}", paid.body);
    let endpoint = WebhookEndpoint::new(URL, WEBHOOK_SECRET);
    account.webhook_endpoints.push(endpoint);
    account.domains.push("shop.example".to_owned());
    account
}

fn check(account: Account, settings: &ProviderSettings, currencies: &[&str]) -> Vec<Finding> {
    let contents = |account: &Account| {
        (
            account.intents().to_vec(),
            account.refunds().to_vec(),
            account.events().len(),
        )
    };
    let before = contents(&account);
    let stripe = StandIn::of(account);
    let gateway = crate::stripe::connect(settings, Box::new(stripe.clone()));
    let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
    let currencies: Vec<String> = currencies.iter().map(|&it| it.to_owned()).collect();
    let findings = gateway.check(&currencies, ledger::Timestamp(0)).now_or_never();
    assert_eq!(contents(&stripe.account()), before, "the check has changed something");
    findings.expect("the stand-in answers at once")
}

fn gateway(settings: &ProviderSettings, transport: impl Transport + 'static) -> Arc<dyn PaymentGateway> {
    let gateway = crate::stripe::connect(settings, Box::new(transport));
    gateway.unwrap_or_else(|error| panic!("{error}"))
}

fn now<T>(call: BoxFuture<'_, T>) -> T {
    call.now_or_never().expect("the stand-in answers at once")
}

fn register(
    stripe: &StandIn,
    settings: &ProviderSettings,
    replace: Replace,
) -> Result<RegisteredWebhook, WebhookError> {
    now(gateway(settings, stripe.clone()).register_webhook(replace))
}

/// A transport whose answers a function chooses.
struct Scripted<F>(F);

impl<F: Fn(&Call) -> (u16, Value) + Send + Sync> Transport for Scripted<F> {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        ready(Some((self.0)(&call_of(&request)))).boxed()
    }
}

fn answer(stripe: &StandIn, call: &Call) -> (u16, Value) {
    let answer = stripe.account().answer(call);
    (answer.status, answer.body)
}

/// Returns the verdict, subject and text of each finding of the account check whose verdict is not `Works`.
fn faults(findings: &[Finding]) -> Vec<(Verdict, &'static str, &str)> {
    let faults = findings.iter().filter(|finding| finding.verdict != Verdict::Works);
    faults.map(|it| (it.verdict, it.subject, it.text.as_str())).collect()
}

#[test]
fn an_account_that_is_ready_has_a_line_for_everything_that_a_sale_needs() {
    let mut account = account();
    account.add_restricted_key(RESTRICTED, &RIGHTS);
    let settings = ProviderSettings {
        secret_key: Some(RESTRICTED.to_owned()),
        ..settings()
    };
    let findings = check(account, &settings, &["CHF", "EUR", "ISK", "JPY", "KWD", "MGA"]);
    assert_eq!(faults(&findings), []);
    let subjects: BTreeSet<_> = findings.iter().map(|finding| finding.subject).collect();
    let expected = [
        "account", "currency", "key", "key pair", "methods", "rights", "secret", "version", "wallets", "webhook",
    ];
    assert_eq!(subjects, BTreeSet::from(expected));
}

#[test]
fn a_running_node_finds_a_paused_account_and_a_deleted_webhook() {
    let standing = |key: &str, charges_enabled: bool, has_webhook: bool| {
        let mut account = Account::new("sk_live_1", "pk_live_1");
        account.add_restricted_key("rk_live_1", &["payment_intent_write"]);
        account.charges_enabled = charges_enabled;
        let endpoint = has_webhook.then(|| WebhookEndpoint::new(URL, WEBHOOK_SECRET));
        account.webhook_endpoints.extend(endpoint);
        let settings = ProviderSettings {
            secret_key: Some(key.to_owned()),
            publishable_key: Some("pk_live_1".to_owned()),
            ..settings()
        };
        match now(gateway(&settings, StandIn::of(account)).check_keys()) {
            KeyCheck::Accepted => Vec::new(),
            KeyCheck::Unready(found) => found.iter().map(|it| (it.verdict, it.subject)).collect(),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(standing("sk_live_1", true, true), []);
    assert_eq!(standing("sk_live_1", false, true), [(Verdict::Stops, "account")]);
    assert_eq!(standing("sk_live_1", true, false), [(Verdict::Stops, "webhook")]);
    let unread = ["account", "webhook"].map(|subject| (Verdict::NotChecked, subject));
    assert_eq!(standing("rk_live_1", true, true), unread);
}

#[test]
fn the_id_of_the_account_is_read_if_the_key_may_read_it() {
    let id_with = |key: &str| {
        let mut account = account();
        account.add_restricted_key(RESTRICTED, &["payment_intent_write"]);
        let settings = ProviderSettings {
            secret_key: Some(key.to_owned()),
            ..settings()
        };
        let gateway = crate::stripe::connect(&settings, Box::new(StandIn::of(account)));
        let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
        let id = gateway.account_id().now_or_never();
        id.expect("the stand-in answers at once")
    };
    assert_eq!(id_with(SECRET_KEY), Ok(Some("acct_standin".to_owned())));
    assert_eq!(id_with(RESTRICTED), Ok(None));
    assert!(id_with("sk_test_2").is_err());
}

#[test]
fn each_fault_is_named_with_what_to_do_about_it() {
    type Change = fn(&mut Account, &mut ProviderSettings);
    let cases: [(Change, Verdict, &str, &str); 17] = [
        (
            |it, _| it.domains = vec!["www.shop.example".to_owned()],
            Verdict::Warning,
            "wallets",
            "Register and enable shop.example",
        ),
        (
            |it, _| {
                let events = EVENTS.into_iter().filter(|it| *it != "charge.dispute.closed");
                it.webhook_endpoints[0].enabled_events = events.map(str::to_owned).collect();
            },
            Verdict::Stops,
            "webhook",
            "charge.dispute.closed",
        ),
        (
            |it, _| it.expire_key(SECRET_KEY),
            Verdict::Stops,
            "key",
            "Expired API Key",
        ),
        (
            |_, it| it.secret_key = Some("sk_test_2".to_owned()),
            Verdict::Stops,
            "key",
            "Invalid API Key",
        ),
        (
            |_, it| it.publishable_key = Some("pk_test_2".to_owned()),
            Verdict::Stops,
            "key pair",
            "payments.publishable_key",
        ),
        (
            |it, _| it.charges_enabled = false,
            Verdict::Warning,
            "account",
            "does not let it take real payments",
        ),
        (
            |it, _| it.settlement_currency = "xyz".to_owned(),
            Verdict::Stops,
            "currency",
            "XYZ: ",
        ),
        (
            |it, _| it.methods.clear(),
            Verdict::Stops,
            "methods",
            "off in Stripe's dashboard: card",
        ),
        (
            |_, it| it.methods = Some(vec!["card".to_owned(), "ideal".to_owned()]),
            Verdict::Warning,
            "methods",
            "off in Stripe's dashboard: ideal",
        ),
        (
            |it, _| it.methods.push("ideal".to_owned()),
            Verdict::Warning,
            "methods",
            "add them to payments.methods: ideal",
        ),
        (
            |_, it| it.webhook_id = Some("we_former".to_owned()),
            Verdict::Stops,
            "webhook",
            "we_former, whose secret the shop has, is deleted",
        ),
        (|it, _| it.webhook_endpoints.clear(), Verdict::Stops, "webhook", URL),
        (
            |it, _| it.webhook_endpoints[0].is_enabled = false,
            Verdict::Stops,
            "webhook",
            "switched off",
        ),
        (
            |it, _| it.webhook_endpoints[0].enabled_events = vec!["charge.refunded".to_owned()],
            Verdict::Stops,
            "webhook",
            "refund.failed",
        ),
        (
            |it, _| it.webhook_endpoints[0].api_version = Some("2024-06-20".to_owned()),
            Verdict::Warning,
            "webhook",
            "2024-06-20",
        ),
        (
            |_, it| it.webhook_secrets = vec![b"we_1Pq".to_vec()],
            Verdict::Stops,
            "secret",
            "signing secret",
        ),
        (
            |_, it| it.shop_url = "http://127.0.0.1:8080".to_owned(),
            Verdict::Warning,
            "webhook",
            "public_url",
        ),
    ];
    for (number, (change, verdict, subject, text)) in cases.into_iter().enumerate() {
        let (mut account, mut settings) = (account(), settings());
        change(&mut account, &mut settings);
        let findings = check(account, &settings, &[]);
        let found = faults(&findings);
        let is_named = found
            .iter()
            .any(|it| it.0 == verdict && it.1 == subject && it.2.contains(text));
        assert!(is_named, "case {number}: {found:?}");
        assert!(!format!("{found:?}").contains(SECRET_KEY), "a key is shown");
    }
}

#[test]
fn a_missing_right_is_named_as_in_the_dashboard() {
    let expected = [
        (Verdict::Stops, "Payment Intents (write)"),
        (Verdict::Stops, "Charges and Refunds (write)"),
        (Verdict::Warning, "Confirmation Tokens (read)"),
        (Verdict::Warning, "Payment Methods (read)"),
        (Verdict::Warning, "Balance (read)"),
        (Verdict::NotChecked, "Accounts (read)"),
        (Verdict::NotChecked, "Payment Method Configurations (read)"),
        (Verdict::NotChecked, "Webhook Endpoints (read)"),
        (Verdict::Stops, "Payment Disputes (read)"),
        (Verdict::NotChecked, "Payment Method Domains (read)"),
        (Verdict::NotChecked, "Tokens (read)"),
    ];
    for (missing, (verdict, name)) in RIGHTS.into_iter().zip(expected) {
        let mut account = account();
        let owned: Vec<&str> = RIGHTS.into_iter().filter(|right| *right != missing).collect();
        account.add_restricted_key(RESTRICTED, &owned);
        let settings = ProviderSettings {
            secret_key: Some(RESTRICTED.to_owned()),
            ..settings()
        };
        let findings = check(account, &settings, &["EUR"]);
        let found = faults(&findings);
        let is_named = found.iter().any(|it| it.0 == verdict && it.2.contains(name));
        assert!(is_named, "{missing}: {found:?}");
    }
}

/// The check must require every event type that the gateway reads. Otherwise a webhook that lacks one would pass.
#[test]
fn the_check_asks_for_all_events_that_the_gateway_reads() {
    let talk = crate::stripe::tests::contract::talk();
    let account = account();
    let gateway = crate::stripe::connect(&settings(), Box::new(StandIn::new()));
    let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
    let mut read = BTreeSet::new();
    for event in &talk.events {
        let notice = read_event(&*gateway, &account, event);
        if notice != Notice::Irrelevant {
            read.insert(event.kind);
        }
    }
    let asked = BTreeSet::from(EVENTS);
    assert!(read.is_subset(&asked), "{read:?}");
    assert!(read.len() >= 9, "{read:?}");
}

#[test]
fn registering_again_leaves_one_webhook_that_passes_the_check_and_keeps_all_others() {
    let stripe = StandIn::of(account());
    let register = |settings: ProviderSettings| register(&stripe, &settings, Replace::Own);
    let other_shop = ProviderSettings {
        shop_url: "https://other.example".to_owned(),
        ..settings()
    };
    register(other_shop).expect("it is created");
    let others = stripe.account().webhook_endpoints.clone();

    let with_port = ProviderSettings {
        shop_url: format!("{}:443", settings().shop_url),
        ..settings()
    };
    register(with_port).expect("it is created");
    register(settings()).expect("it is replaced, although it has the default port");
    let latest = register(settings()).expect("it is replaced");
    let mut account = stripe.account().clone();
    let own = account.webhook_endpoints.split_off(others.len());
    assert_eq!(account.webhook_endpoints, others);
    assert_eq!(own.len(), 1);
    assert_eq!((&*own[0].url, &own[0].secret), (URL, &latest.secret));
    assert_eq!(own[0].api_version.as_deref(), Some(VERSION));
    assert_eq!(own[0].enabled_events, EVENTS);
    // A person has added the first endpoint, for the same URL.
    assert_eq!(latest.findings.len(), 1);
    assert!(latest.findings[0].text.starts_with(&others[0].id));
    account.webhook_endpoints = own;
    assert_eq!(faults(&check(account, &settings(), &["EUR"])), []);

    stripe.account().add_restricted_key(RESTRICTED, &RIGHTS);
    let refused = register(ProviderSettings {
        secret_key: Some(RESTRICTED.to_owned()),
        ..settings()
    });
    let why = refused.err().expect("the key may only read endpoints");
    let lacks = "the key lacks the right Webhook Endpoints (write)";
    assert_eq!(why, WebhookError::Failed(lacks.to_owned()));
}

#[test]
fn the_webhook_of_another_shop_is_deleted_only_with_permission_and_that_shop_notices_it() {
    let stripe = StandIn::of(account());
    let endpoints = || stripe.account().webhook_endpoints.clone();
    let stops = |settings: &ProviderSettings| {
        let findings = check(stripe.account().clone(), settings, &[]);
        faults(&findings)
            .iter()
            .any(|it| (it.0, it.1) == (Verdict::Stops, "webhook"))
    };
    // As release 0.6.0 has created it.
    let mark = ("usher_webhook".to_owned(), json!("payments"));
    stripe.account().webhook_endpoints[0].metadata.extend([mark]);
    assert!(!stops(&settings()));
    let refused = register(&stripe, &settings(), Replace::Own).err();
    assert_eq!(refused, Some(WebhookError::Taken("we_dashboard".to_owned())));
    let own = register(&stripe, &settings(), Replace::Unnamed).expect("it is replaced");
    let first = ProviderSettings {
        webhook_id: Some(own.id.clone()),
        ..settings()
    };
    assert!(endpoints().len() == 1 && !stops(&first));

    let second = ProviderSettings {
        cluster: "cluster-2".to_owned(),
        ..settings()
    };
    let before = endpoints();
    let refused = register(&stripe, &second, Replace::Unnamed).err();
    assert_eq!(refused, Some(WebhookError::Taken(own.id)));
    assert_eq!(endpoints(), before);
    register(&stripe, &second, Replace::All).expect("it is replaced");
    assert_eq!(endpoints().len(), 1);
    assert!(stops(&first) && stops(&settings()) && !stops(&second));
}

#[test]
fn keys_of_two_accounts_stop_the_sale() {
    let own = StandIn::of(account());
    let other = StandIn::of(Account::new("sk_test_2", "pk_test_2"));
    let both = Scripted(move |call: &Call| {
        if call.header("authorization").ends_with("_2") {
            answer(&other, call)
        } else {
            answer(&own, call)
        }
    });
    let mixed = ProviderSettings {
        publishable_key: Some("pk_test_2".to_owned()),
        ..settings()
    };
    let findings = now(gateway(&mixed, both).check(&[], ledger::Timestamp(0)));
    let [(Verdict::Stops, "key pair", text)] = faults(&findings)[..] else {
        panic!("{findings:?}");
    };
    assert!(text.contains("another account"), "{text}");
}

#[test]
fn an_outage_is_neither_blamed_on_the_account_nor_taken_for_a_passed_check() {
    let error = json!({ "error": { "type": "api_error" } });
    // The last one is the answer of a proxy.
    for failure in [(500, error.clone()), (429, error), (403, Value::Null)] {
        let check_with = |spared: &'static str| {
            let (stripe, failure) = (StandIn::of(account()), failure.clone());
            let failing = Scripted(move |call: &Call| {
                if call.path == spared {
                    answer(&stripe, call)
                } else {
                    failure.clone()
                }
            });
            let gateway = gateway(&settings(), failing);
            assert!(now(gateway.dashboard_methods()).is_err());
            now(gateway.check(&["EUR".to_owned()], ledger::Timestamp(0)))
        };
        let findings = check_with("");
        assert!(matches!(faults(&findings)[..], [(Verdict::Stops, "stripe", _)]));
        // The outage begins after the first request.
        for finding in check_with("/v1/payment_intents?limit=1") {
            let expected = match finding.subject {
                "key" | "version" | "secret" => Verdict::Works,
                _ => Verdict::NotChecked,
            };
            assert_eq!(finding.verdict, expected, "{finding:?}");
        }
    }
}

#[test]
fn an_account_that_stripe_has_not_verified_takes_test_payments_only() {
    for (mode, expected) in [("test", &[][..]), ("live", &["account", "methods"])] {
        let (secret, publishable) = (format!("sk_{mode}_1"), format!("pk_{mode}_1"));
        let mut new = Account::new(&secret, &publishable);
        new.charges_enabled = false;
        new.webhook_endpoints = account().webhook_endpoints;
        let settings = ProviderSettings {
            secret_key: Some(secret),
            publishable_key: Some(publishable),
            ..settings()
        };
        let findings = check(new, &settings, &[]);
        let stops = findings.iter().filter(|it| it.verdict == Verdict::Stops);
        let subjects: Vec<_> = stops.map(|it| it.subject).collect();
        assert_eq!(subjects, expected, "{findings:?}");
    }
}

#[test]
fn the_dashboards_methods_are_offered_except_unsupported_ones_and_debits_that_are_not_listed() {
    let names = |names: &[&str]| Vec::from_iter(names.iter().map(|&it| it.to_owned()));
    let mut account = account();
    account.methods = names(&["card", "ideal", "klarna", "sepa_debit"]);
    let with = |methods: &[&str]| ProviderSettings {
        methods: Some(names(methods)),
        ..settings()
    };
    let offered =
        |settings: ProviderSettings| now(gateway(&settings, StandIn::of(account.clone())).dashboard_methods());
    assert_eq!(offered(settings()), Ok(Some(names(&["card", "ideal"]))));
    let with_debit = names(&["card", "ideal", "sepa_debit"]);
    assert_eq!(offered(with(&["eps", "sepa_debit"])), Ok(Some(with_debit)));

    let findings = check(account, &with(&["card", "ideal"]), &[]);
    assert_eq!(faults(&findings), []);
    let methods = findings.iter().filter(|it| it.subject == "methods");
    let texts: Vec<_> = methods.map(|it| it.text.as_str()).collect();
    let expected = [
        "buyers can pay with card, ideal",
        "on in Stripe's dashboard, but offered only if you add them to payments.methods: sepa_debit",
        "on in Stripe's dashboard, but not supported by Usher: klarna",
    ];
    assert_eq!(texts, expected);
}
