//! Tests of the Adyen gateway against a stand-in for Adyen. Tests that also need a ledger are in `failure_matrix`.

mod contract;
pub(crate) mod standin;

use ledger::payments::DisputeStatus::{ChargedBack, Won};
use ledger::payments::PaymentStep::{Authorize, Cancel, Capture, Refund};
use ledger::{Money, Timestamp};
use test_adyen::Failure;
use test_changes::try_changed;

use self::standin::{CLUSTER, NOW, StandIn, call, now, read, settings};
use crate::{
    Dispute, EventKind, GatewayAnswer, ListedPayment, NotPayable, Notice, PaymentCall, PaymentPage, ProviderEvent,
    ProviderSettings, Purchase, Verdict, connect_adyen,
};

/// Returns all events that the Adyen stand-in has produced so far, as the gateway parses them from a webhook.
fn events(adyen: &StandIn) -> Vec<ProviderEvent> {
    let account = adyen.account();
    let body = account.webhook(account.events());
    let notices = read(&*adyen.gateway(&settings(CLUSTER)), &body).expect("it is signed");
    let event = |notice| match notice {
        Notice::Event(event) => event,
        other => panic!("{other:?}"),
    };
    notices.into_iter().map(event).collect()
}

fn list(adyen: &StandIn) -> Result<PaymentPage, String> {
    now(adyen.gateway(&settings(CLUSTER)).list(Timestamp(0), None))
}

#[test]
fn a_page_is_declined_or_cancelled_only_after_it_has_expired() {
    let adyen = StandIn::new();
    let gateway = adyen.gateway(&settings(CLUSTER));
    let first = now(gateway.authorize(&call(1, Authorize, "")));
    let GatewayAnswer::BuyerMustAct { reference, url } = &first else {
        panic!("{first:?}");
    };
    let expires = Timestamp(adyen.account().sessions()[0].expires_ms);
    let at = |step, now| PaymentCall {
        now,
        ..call(1, step, reference)
    };
    // A payment of the last second can still be reported.
    assert_eq!(now(gateway.authorize(&at(Authorize, expires))), first);
    let waits = GatewayAnswer::Accepted {
        reference: reference.clone(),
    };
    assert_eq!(now(gateway.resume(&at(Authorize, expires))), waits);
    assert_eq!(now(gateway.cancel(&at(Cancel, expires))), waits);
    let end = expires.plus_ms(60_000);
    let is_refused = |answer| matches!(answer, GatewayAnswer::Refused { .. });
    assert!(is_refused(now(gateway.authorize(&at(Authorize, end)))));
    assert!(is_refused(now(gateway.resume(&at(Authorize, end)))));
    let cancelled = now(gateway.cancel(&at(Cancel, end)));
    assert!(matches!(cancelled, GatewayAnswer::Done { .. }));

    // A buyer who has paid goes on waiting for the webhook.
    let paid = adyen.account().pay(&url.0, "visa").expect("a page");
    assert_eq!(now(gateway.read_proof(reference, "forged")), None);
    let method = now(gateway.read_proof(reference, &paid.result)).expect("a proof");
    let back = PaymentCall {
        method,
        ..at(Authorize, end)
    };
    assert_eq!(now(gateway.resume(&back)), waits);
}

#[test]
fn amounts_have_adyens_decimals_in_calls_and_those_of_iso_4217_elsewhere() {
    for (currency, amount, at_adyen) in [
        ("EUR", 12_345, 12_345),
        ("JPY", 1_234, 1_234),
        ("KWD", 12_345, 12_345),
        ("CLP", 1_234, 123_400),
        ("ISK", 1_234, 123_400),
        ("CVE", 123_400, 1_234),
        ("IDR", 123_400, 1_234),
    ] {
        let adyen = StandIn::new();
        let priced = |call| PaymentCall {
            amount: Money(amount),
            currency: currency.to_owned(),
            ..call
        };
        let id = adyen.buy(&priced(call(1, Authorize, "")), "visa");
        let gateway = adyen.gateway(&settings(CLUSTER));
        now(gateway.capture(&priced(call(1, Capture, &id))));
        assert_eq!(adyen.account().payments()[0].balance(), at_adyen);
        let stated = &events(&adyen)[0];
        assert_eq!((stated.amount.0, &*stated.currency), (amount, currency));
        now(gateway.refund(&priced(call(1, Refund, &id))));
        adyen.account().pay_out();
        let listed = &list(&adyen).expect("a report").payments[0];
        assert_eq!([listed.amount.0, listed.refunded.0], [amount; 2], "{currency}");
    }
    let with_cents = Purchase {
        amount: Money(123_450),
        currency: "IDR",
        starts_in: None,
    };
    let offer = StandIn::new().gateway(&settings(CLUSTER)).offer(&with_cents);
    assert_eq!(offer, Err(NotPayable::Unsupported));
}

#[test]
fn reports_and_webhooks_agree_on_refunds_and_disputes() {
    for names_reversed_disputes in [false, true] {
        let adyen = StandIn::new();
        adyen.account().names_reversed_disputes = names_reversed_disputes;
        let ids = adyen.play_everything();
        let page = list(&adyen).expect("two reports");
        let sums = |it: &ListedPayment| [it.amount, it.captured, it.refunded, it.disputed].map(|amount| amount.0);
        assert_eq!(
            page.payments.iter().map(sums).collect::<Vec<_>>(),
            [[10_000, 7_000, 3_000, 0], [10_000, 10_000, 0, 4_000], [10_000, 0, 0, 0]]
        );
        let first = &page.payments[0];
        assert_eq!(first.key, call(1, Authorize, "").key);
        assert_eq!(first.fee.as_ref().map(|it| it.amount.0), Some(100));
        assert_eq!(page.complete_until, Some(Timestamp(NOW.0 - 96 * 3_600_000)));

        let is_chargeback = |it: &ProviderEvent| it.kind == EventKind::ChargedBack;
        let dispute = events(&adyen).into_iter().find(is_chargeback);
        let dispute = dispute.expect("a chargeback").id;
        let named = |it: &Dispute| (it.id.clone(), it.status);
        let listed: Vec<_> = page.payments[1].disputes.iter().map(named).collect();
        let second = format!("{dispute}.2");
        assert_eq!(listed, [(dispute, Won), (second, ChargedBack)]);

        adyen.account().recapture(&ids[2]).expect("it has failed");
        adyen.account().pay_out();
        let repeated = &list(&adyen).expect("three reports").payments[2];
        assert_eq!(sums(repeated), [10_000, 10_000, 0, 0]);
    }
}

#[test]
fn only_a_refusal_code_makes_a_failure_final() {
    let adyen = StandIn::new();
    let id = adyen.buy(&call(1, Authorize, ""), "ideal");
    let failed = adyen.account().fail_capture_because(&id, "Card account closed");
    failed.expect("it was captured");
    for failure in Failure::ALL {
        adyen.account().recapture(&id).expect("it has failed");
        let failed = adyen.account().fail_capture_with(&id, failure);
        failed.expect("it was captured");
    }
    let is_final = |it: ProviderEvent| match it.kind {
        EventKind::CaptureFailed { is_final } => Some(is_final),
        _ => None,
    };
    let all: Vec<bool> = events(&adyen).into_iter().filter_map(is_final).collect();
    assert_eq!(all, [false, false, false, true, true]);
}

/// The JSON format of a stored event must not change, because other releases read it from the inbox. An event with a
/// very long reason must still fit the inbox's size limit.
#[test]
fn a_stored_event_keeps_its_format_and_fits_into_the_inbox() {
    let stored = r#"{"kind":{"refund_refused":{"is_reversal":true,"refusal":"no_balance"}},"code":"C","id":"I","payment":"P","hint":{"order":"O","key":"K"},"amount":1,"currency":"EUR","reason":"R","at_ms":2}"#;
    let event: ProviderEvent = serde_json::from_str(stored).expect("a stored event");
    assert_eq!(serde_json::to_string(&event).expect("JSON"), stored);

    let adyen = StandIn::new();
    let id = adyen.buy(&call(1, Authorize, ""), "ideal");
    let failed = adyen.account().fail_capture_because(&id, &"\u{1}".repeat(5_000));
    failed.expect("it was captured");
    let stored = serde_json::to_vec(&events(&adyen)[1]).expect("JSON");
    assert!(stored.len() + 256 < catalogue::INBOX_ITEM_BYTES_MAX);
}

#[test]
fn reports_may_have_other_columns_and_lines_but_no_unreadable_ones() {
    let adyen = StandIn::new();
    adyen.account().pay_out();
    let with = |lines: &str| {
        let header = "\u{feff}Type,Store,Merchant Account,Psp Reference,Merchant Reference,Creation Date,Gross Currency,\
            Gross Debit (GC),Gross Credit (GC),Net Currency,Markup (NC)\r\n";
        *adyen.report.lock().expect("no panic") = Some(format!("{header}{lines}").into_bytes());
        list(&adyen)
    };
    let page = with(
        "Settled,,OperaECOM,A,\"Shop, 7\",2027-01-02 03:04:05,GBP,,5.00,EUR,0.045\r\n\
         Settled,,OtherECOM,B,x,2027-01-02 03:04:05,GBP,,5.00,EUR,\r\n\
         Refunded,,OperaECOM,C,x,2027-01-02 03:04:05,GBP,5.00,,EUR,\r\n\
         DepositCorrection,,OperaECOM,,,2027-01-03 00:00:00.123,,,,EUR,\r\n",
    );
    let [foreign] = &page.expect("a report").payments[..] else {
        panic!("one payment was settled at this account");
    };
    assert_eq!((foreign.captured.0, &*foreign.order), (500, ""));
    let fee = foreign.fee.as_ref().expect("a fee");
    assert_eq!((fee.amount.0, &*fee.currency), (5, "EUR"));
    for (line, cause) in [
        ("Settled,,OperaECOM,A,x,02.01.2027,GBP,,5.00,EUR,", "line 2: the date"),
        (
            "Settled,,OperaECOM,A,x,2027-01-02 03:04:05,GBP,,\"5,00\",EUR,",
            "line 2: an amount",
        ),
        ("Settled,,OperaECOM,A", "settlement report 1"),
    ] {
        let why = with(line).expect_err(line);
        assert!(why.contains(cause), "{why}");
    }
}

#[test]
fn wrong_settings_are_named_at_the_start_or_by_the_check() {
    let adyen = StandIn::new();
    let changed = |change: fn(&mut ProviderSettings)| {
        let mut settings = settings(CLUSTER);
        change(&mut settings);
        connect_adyen(&settings, Box::new(adyen.clone()))
    };
    let refused = |change| changed(change).err().map(|it| it.field);
    let refused = [
        refused(|it| it.secret_key = None),
        refused(|it| it.adyen.merchant_account = Some("../x".to_owned())),
        refused(|it| it.webhook_secrets = vec![b"whsec_1".to_vec()]),
        refused(|it| it.methods = Some(vec!["klarna".to_owned()])),
    ];
    let fields = ["secret_key_file", "merchant_account", "webhook_secret", "methods"];
    let refused = refused.map(|it| it?.strip_prefix("payments."));
    assert_eq!(refused, fields.map(Some));

    let worst = |change| {
        let findings = now(changed(change).expect("a gateway").check(&[], NOW));
        let worst = findings.into_iter().rev().max_by_key(|it| it.verdict);
        worst.map(|it| (it.verdict, it.subject))
    };
    assert_eq!(worst(|_| ()), Some((Verdict::Warning, "reports")));
    adyen.account().pay_out();
    assert_eq!(worst(|_| ()), Some((Verdict::NotChecked, "webhook")));
    let found = [
        worst(|it| it.secret_key = Some("other".to_owned())),
        worst(|it| it.adyen.report_key = Some("other".to_owned())),
        worst(|it| it.methods = Some(vec!["swish".to_owned()])),
    ];
    let expected = [
        (Verdict::Stops, "account"),
        (Verdict::Warning, "reports"),
        (Verdict::Stops, "methods"),
    ];
    assert_eq!(found, expected.map(Some));
}

#[test]
fn changed_webhooks_and_reports_are_refused_or_read() {
    let adyen = StandIn::new();
    let gateway = adyen.gateway(&settings(CLUSTER));
    let ids = adyen.play_everything();
    let mut account = adyen.account().clone();
    let webhooks = account.events().chunks(1).map(|it| account.webhook(it));
    try_changed("adyen's webhooks", &webhooks.collect::<Vec<_>>(), |body| {
        for notice in read(&*gateway, &body).unwrap_or_default() {
            if let Notice::Event(event) = notice {
                assert!(ids.iter().any(|id| event.payment == **id), "{event:?}");
            }
        }
    });
    let reports = [1, 2].map(|number| {
        let path = format!("/reports/download/MerchantAccount/OperaECOM/settlement_detail_report_batch_{number}.csv");
        let key = [("X-API-Key", test_adyen::API_KEY)];
        account.answer("GET", &path, &key, &[]).1
    });
    try_changed("adyen's reports", &reports, |file| {
        *adyen.report.lock().expect("no panic") = Some(file);
        match list(&adyen) {
            Ok(page) => assert!(page.payments.iter().all(|it| it.captured <= it.amount)),
            Err(why) => assert!(why.starts_with("settlement report "), "{why}"),
        }
    });
}
