//! Goal: the request for a hosted payment page has the fields that Adyen's guide requires. The account check detects
//! settings that would hide a payment method or prevent the page from opening.

use futures::future::{BoxFuture, ready};
use ledger::payments::PaymentStep::Authorize;
use serde_json::Value;
use test_adyen::HOSTED_FIELDS;

use crate::adyen::tests::standin::{CLUSTER, NOW, StandIn, call, now, settings};
use crate::adyen::{AdyenRequest, AdyenServer, connect_adyen};
use crate::{GatewayAnswer, PaymentCall, ProviderSettings, Verdict};

fn strict_adyen() -> StandIn {
    let adyen = StandIn::new();
    adyen.account().required_session_fields = HOSTED_FIELDS;
    adyen.account().pay_out();
    adyen
}

/// The findings that an operator has to act on.
fn problems(adyen: &StandIn, change: fn(&mut ProviderSettings)) -> Vec<(Verdict, String)> {
    let mut settings = settings(CLUSTER);
    change(&mut settings);
    let findings = now(adyen.gateway(&settings).check(&["EUR".to_owned()], NOW)).into_iter();
    let problems = findings.filter(|it| it.verdict >= Verdict::Warning);
    problems.map(|it| (it.verdict, it.text)).collect()
}

#[test]
fn the_check_opens_a_page_with_the_fields_of_a_sale() {
    let adyen = strict_adyen();
    assert_eq!(problems(&adyen, |_| ()), []);
    adyen.buy(&call(1, Authorize, ""), "visa");
    let fields = |at: usize| {
        let request = adyen.account().sessions()[at].request.clone();
        Vec::from_iter(request.as_object().expect("an object").keys().cloned())
    };
    assert_eq!(fields(0), fields(1));

    let found = problems(&adyen, |it| it.adyen.theme_id = None);
    let [(Verdict::Stops, page), (Verdict::Warning, setting)] = &found[..] else {
        panic!("{found:?}");
    };
    assert!(page.contains("no hosted page") && setting.contains("payments.theme_id"));
}

#[test]
fn the_check_fails_for_reports_without_the_ids_of_refunds() {
    let adyen = strict_adyen();
    *adyen.report.lock().expect("no panic") = Some(b"Psp Reference,Type\n".to_vec());
    let found = problems(&adyen, |_| ());
    let [(Verdict::Stops, text)] = &found[..] else {
        panic!("{found:?}");
    };
    assert!(text.contains("Modification Reference"), "{text}");
}

#[test]
fn an_outage_is_not_blamed_on_a_key() {
    struct Failing(u16);
    impl AdyenServer for Failing {
        fn send<'a>(&'a self, _: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
            Box::pin(ready(Some((self.0, Vec::new()))))
        }
    }
    for (status, blamed) in [(401, 2), (429, 0), (503, 0)] {
        let gateway = connect_adyen(&settings(CLUSTER), Box::new(Failing(status)));
        let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
        let found = now(gateway.check(&[], NOW));
        assert_eq!(found[0].verdict, Verdict::Stops);
        let about_keys = found.iter().filter(|it| it.text.contains("key_file"));
        assert_eq!(about_keys.count(), blamed, "{found:?}");
    }
}

#[test]
fn the_check_names_methods_that_the_country_hides() {
    let found = problems(&strict_adyen(), |it| {
        it.methods = Some(["ideal", "bcmc", "swish"].map(str::to_owned).into());
    });
    let text = "EUR: the merchant account lacks swish; payments.country hides bcmc from all buyers";
    assert_eq!(found, [(Verdict::Warning, text.to_owned())]);
}

#[test]
fn a_call_that_is_repeated_after_an_erasure_gets_the_same_page() {
    let adyen = StandIn::new();
    let gateway = adyen.gateway(&settings(CLUSTER));
    let erased = |mut call: PaymentCall| {
        let payer = call.payer.as_mut().expect("a payer");
        (payer.email, payer.language) = (None, None);
        call
    };
    let first = call(1, Authorize, "");
    assert!(!format!("{first:?}").contains("example.org"));
    let page = now(gateway.authorize(&first));
    assert!(matches!(page, GatewayAnswer::BuyerMustAct { .. }));
    assert_eq!(now(gateway.authorize(&erased(first))), page);
    now(gateway.authorize(&erased(call(2, Authorize, ""))));
    let account = adyen.account();
    let [ann, other] = [0, 1].map(|at| &account.sessions()[at].request);
    assert_eq!(
        [&ann["shopperEmail"], &ann["shopperLocale"]],
        ["ann@example.org", "de-DE"]
    );
    assert_eq!(other["shopperEmail"], Value::Null);
    assert!(other["shopperReference"].is_string());
    assert_ne!(ann["shopperReference"], other["shopperReference"]);
}
