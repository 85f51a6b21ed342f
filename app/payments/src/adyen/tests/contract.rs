//! Goal: Adyen's API accepts the gateway's requests, and our stand-in for Adyen answers as the real service does. The
//! gateway and the stand-in calculate webhook signatures as Adyen does.
//!
//! Method: the TypeScript compiler checks all requests, answers and webhooks against the types of Adyen's own client
//! (npm package `@adyen/api-library`). The client's signature validator then checks both valid and altered webhooks. No
//! request is sent to Adyen.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::process::Command;

use ledger::payments::PaymentStep;
use serde_json::{Value, json};
use test_adyen::HMAC_KEY;

use super::standin::{CLUSTER, Exchange, NOW, StandIn, call, now, read, settings};
use crate::GatewayAnswer;
use crate::typescript::{COMPILER, compile, run};

/// Two releases of Adyen's npm client: the last one for the API version that the gateway uses, and a newer one with a
/// stricter validator.
const PACKAGES: &str = "@adyen/api-library@31.0.0 adyen-newer@npm:@adyen/api-library@32.3.0";

/// For each endpoint that the gateway calls: its file in Adyen's npm client, its path, and the types of its request and
/// response.
#[rustfmt::skip] // it is a table
const ENDPOINTS: [(&str, &str, &str, &str); 6] = [
    ("paymentsApi", "/sessions", "CreateCheckoutSessionRequest", "CreateCheckoutSessionResponse"),
    ("paymentsApi", "/sessions/{sessionId}", "", "SessionResultResponse"),
    ("paymentsApi", "/paymentMethods", "PaymentMethodsRequest", "PaymentMethodsResponse"),
    ("modificationsApi", "/payments/{paymentPspReference}/captures", "PaymentCaptureRequest", "PaymentCaptureResponse"),
    ("modificationsApi", "/payments/{paymentPspReference}/refunds", "PaymentRefundRequest", "PaymentRefundResponse"),
    ("modificationsApi", "/payments/{paymentPspReference}/reversals", "PaymentReversalRequest", "PaymentReversalResponse"),
];

const PRELUDE: &str = r#"import type { Types } from "@adyen/api-library";
import { hmacValidator } from "adyen-newer";
/** A type of the client as it is in JSON. */
type Json<T> = T extends Date ? string : T extends string ? `${T}` : T extends Array<infer I> ? Array<Json<I>>
  : T extends object ? { [K in keyof T]: Json<T[K]> } : T;
// @ts-expect-error An unknown field is noticed.
({ merchantAccount: "", amount: {} }) satisfies Json<Types.checkout.PaymentReversalRequest>;
// @ts-expect-error So is an unknown value.
"framed" satisfies Json<Types.checkout.CreateCheckoutSessionRequest>["mode"];
const isValid = (item: unknown, key: string) => {
  try { return new hmacValidator().validateHMAC(item as never, key); } catch { return false; }
};
"#;

fn endpoint_of(path: &str) -> (&'static str, &'static str, &'static str, &'static str) {
    let path = path.strip_prefix("/v71").expect("the version");
    let parts: Vec<&str> = path.split('/').collect();
    let fits = |pattern: &str| {
        let mut pairs = pattern.split('/').zip(&parts);
        pattern.split('/').count() == parts.len()
            && pairs.all(|(wanted, part)| wanted == *part || wanted.starts_with('{'))
    };
    let found = ENDPOINTS.into_iter().find(|it| fits(it.1));
    found.unwrap_or_else(|| panic!("{path} has no row"))
}

fn check_types(program: &mut String, exchange: &Exchange) -> std::fmt::Result {
    let (_, _, sent, got) = endpoint_of(&exchange.path);
    let got = match exchange.status {
        200 | 201 => got,
        _ => "ServiceError",
    };
    let request: Value = serde_json::from_str(&exchange.request).unwrap_or_default();
    let additional = request.get("additionalData").map(Value::to_string);
    for (value, name) in [
        (&exchange.request, sent),
        (&additional.unwrap_or_default(), "AdditionalDataCommon"),
        (&exchange.answer, got),
    ] {
        if !value.is_empty() {
            writeln!(program, "({value}) satisfies Json<Types.checkout.{name}>;")?;
        }
    }
    Ok(())
}

/// Returns a signed webhook item, together with copies of it in which one field is changed or missing.
fn variants(item: &Value) -> Vec<Value> {
    let signature = item["additionalData"]["hmacSignature"].as_str();
    let signature = signature.expect("it is signed");
    let signatures = [
        signature.to_lowercase(),
        signature.replace('=', ""),
        format!("{signature} "),
        signature[..40].to_owned(),
        String::new(),
    ];
    let signatures = signatures.map(|it| ("/additionalData/hmacSignature", json!(it)));
    let fields = [
        ("/pspReference", json!("X")),
        ("/originalReference", Value::Null),
        ("/merchantAccountCode", json!("X")),
        ("/merchantReference", Value::Null),
        ("/amount/value", json!(-1)),
        ("/amount/currency", json!("CHF")),
        ("/eventCode", json!("CAPTURE")),
        ("/success", json!("false")),
        ("/reason", json!("X")),
        ("/paymentMethod", json!("X")),
        ("/eventDate", json!("X")),
        ("/additionalData", Value::Null),
    ];
    let changed = fields.into_iter().chain(signatures);
    let changed = changed.filter_map(|(field, value)| {
        let mut item = item.clone();
        *item.pointer_mut(field)? = value;
        Some(item)
    });
    changed.chain([item.clone()]).collect()
}

#[test]
fn adyens_client_accepts_the_requests_answers_webhooks_and_signatures() {
    let Some(packages) = test_programs::npm_packages(&format!("{COMPILER} {PACKAGES}")) else {
        return;
    };
    let adyen = StandIn::new();
    let gateway = adyen.gateway(&settings(CLUSTER));
    adyen.play_everything();
    let answer = now(gateway.authorize(&call(5, PaymentStep::Authorize, "")));
    let GatewayAnswer::BuyerMustAct { reference, url } = answer else {
        panic!("{answer:?}");
    };
    adyen.account().refuse(&url.0, "visa").expect("a page");
    let paid = adyen.account().pay(&url.0, "ideal").expect("a page");
    for proof in [&*paid.result, "forged"] {
        now(gateway.read_proof(&reference, proof));
    }
    now(gateway.check(&["EUR".to_owned()], NOW));

    let (mut program, mut used) = (PRELUDE.to_owned(), BTreeSet::new());
    for exchange in adyen.exchanges.lock().expect("no panic").iter() {
        check_types(&mut program, exchange).expect("a string grows");
        used.insert(endpoint_of(&exchange.path));
    }
    assert_eq!(used, BTreeSet::from(ENDPOINTS));
    for (file, path, ..) in ENDPOINTS {
        let file = format!("@adyen/api-library/lib/src/services/checkout/{file}.js");
        let client = std::fs::read_to_string(packages.join(file)).expect("the client");
        assert!(client.contains(&format!("{{this.baseUrl}}{path}`")), "{path}");
        assert!(client.contains("adyen.com/v71\""), "another version");
    }

    let mut events = adyen.account().events().to_vec();
    // Neither side escapes these.
    events[0].merchant_reference = "Zoë: a\\b".to_owned();
    events[1].merchant_reference.clear();
    let webhook: Value = serde_json::from_slice(&adyen.account().webhook(&events)).expect("JSON");
    program += &format!("({webhook}) satisfies Json<Types.notification.Notification>;\n");
    let items = webhook["notificationItems"].as_array().expect("a list");
    let items = items.iter().map(|it| &it["NotificationRequestItem"]);
    let items: Vec<Value> = items.flat_map(variants).collect();
    program += &format!(
        "const items: unknown[] = JSON.parse({});\nconsole.log(JSON.stringify(items.map((it) => isValid(it, {HMAC_KEY:?}))));\n",
        json!(json!(items).to_string())
    );
    let folder = compile(&packages, &[("contract.cts", program)], true);
    let verdicts = run(Command::new("node").arg("out/contract.cjs"), &folder);
    let verdicts: Vec<bool> = serde_json::from_str(&verdicts).expect("the program prints JSON");
    assert_eq!(verdicts.len(), items.len());
    for (item, is_valid) in items.iter().zip(&verdicts) {
        let body = json!({"notificationItems": [{"NotificationRequestItem": item}]});
        let ours = read(&*gateway, body.to_string().as_bytes());
        assert_eq!(ours.is_ok(), *is_valid, "{item}");
    }
    let valid = verdicts.iter().filter(|it| **it).count();
    assert!((4 * events.len()..items.len() / 2).contains(&valid), "{valid}");
    eprintln!("{} signatures, {valid} valid", items.len());
}
