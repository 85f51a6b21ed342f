//! Test helpers that connect the gateway to an in-process stand-in for Adyen, without a network.

use std::sync::{Arc, Mutex, MutexGuard};

use catalogue::text;
use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use ledger::payments::PaymentStep;
use ledger::{Money, OrderId, Timestamp};
use test_adyen::{API_KEY, Account, HMAC_KEY};

use crate::adyen::{AdyenRequest, AdyenServer, connect_adyen};
use crate::{
    AdyenSettings, AttemptName, GatewayAnswer, Notice, NoticeError, NoticeRequest, PaymentCall, PaymentGateway,
    ProviderSettings, payment_key,
};

pub(crate) const MERCHANT: &str = "OperaECOM";
pub(in crate::adyen) const CLUSTER: &str = "a cluster";
pub(in crate::adyen) const NOW: Timestamp = Timestamp(1_800_000_000_000);

pub(crate) fn settings(cluster: &str) -> ProviderSettings {
    ProviderSettings {
        secret_key: Some(API_KEY.to_owned()),
        methods: Some(vec!["scheme".to_owned(), "ideal".to_owned()]),
        webhook_secrets: vec![HMAC_KEY.into()],
        shop_url: "https://shop.example".to_owned(),
        cluster: cluster.to_owned(),
        adyen: AdyenSettings {
            merchant_account: Some(MERCHANT.to_owned()),
            theme_id: Some("AZ1234567".to_owned()),
            country: Some("NL".to_owned()),
            ..AdyenSettings::default()
        },
        ..ProviderSettings::default()
    }
}

/// Passes a webhook's body to the gateway, and returns the notices that the gateway parses from it.
pub(crate) fn read(gateway: &dyn PaymentGateway, body: &[u8]) -> Result<Vec<Notice>, NoticeError> {
    gateway.read_notices(NoticeRequest {
        headers: &http::HeaderMap::new(),
        body,
        now: NOW,
    })
}

/// Builds a test call for the first payment attempt of an order, with an amount of 100.00 EUR.
pub(in crate::adyen) fn call(order: u128, step: PaymentStep, reference: &str) -> PaymentCall {
    let attempt = AttemptName {
        number: 1,
        opened_s: (NOW.0 / 1_000) as u32,
    };
    PaymentCall {
        key: payment_key(CLUSTER, OrderId(order), step, attempt),
        order: text::id(order),
        amount: Money(10_000),
        currency: "EUR".to_owned(),
        reference: reference.into(),
        now: NOW,
        payer: Some(crate::Payer {
            id: ledger::BuyerId(order),
            email: Some("ann@example.org".to_owned()),
            language: Some("de"),
        }),
        ..PaymentCall::default()
    }
}

pub(in crate::adyen) fn now<T>(answer: BoxFuture<'_, T>) -> T {
    answer.now_or_never().expect("the stand-in does not wait")
}

/// One recorded HTTP request to the stand-in for Adyen's Checkout API, together with the response.
pub(in crate::adyen) struct Exchange {
    pub(in crate::adyen) path: String,
    pub(in crate::adyen) request: String,
    pub(in crate::adyen) status: u16,
    pub(in crate::adyen) answer: String,
}

#[derive(Clone)]
pub(crate) struct StandIn {
    account: Arc<Mutex<Account>>,
    pub(in crate::adyen) exchanges: Arc<Mutex<Vec<Exchange>>>,
    /// If set, the Adyen stand-in serves this file instead of its first settlement report.
    pub(in crate::adyen) report: Arc<Mutex<Option<Vec<u8>>>>,
}

impl StandIn {
    pub(crate) fn new() -> Self {
        let mut account = Account::new(MERCHANT);
        account.now_ms = NOW.0;
        Self {
            account: Arc::new(Mutex::new(account)),
            exchanges: Arc::default(),
            report: Arc::default(),
        }
    }

    pub(crate) fn gateway(&self, settings: &ProviderSettings) -> Arc<dyn PaymentGateway> {
        let gateway = connect_adyen(settings, Box::new(self.clone()));
        gateway.unwrap_or_else(|error| panic!("{error}"))
    }

    pub(in crate::adyen) fn account(&self) -> MutexGuard<'_, Account> {
        self.account.lock().expect("no panic")
    }

    /// Opens a hosted payment page at the Adyen stand-in, pays it with `method`, and returns the payment's id.
    pub(in crate::adyen) fn buy(&self, authorize: &PaymentCall, method: &str) -> String {
        let answer = now(self.gateway(&settings(CLUSTER)).authorize(authorize));
        let GatewayAnswer::BuyerMustAct { url, .. } = answer else {
            panic!("{answer:?}");
        };
        self.account().pay(&url.0, method).expect("a page").payment
    }

    /// Plays a scenario that makes every gateway call, and causes every kind of webhook event and settlement report
    /// line. Returns the payment ids of four test orders:
    ///
    /// 1. A payment that is refunded in parts.
    /// 2. A payment that ends with a lost chargeback.
    /// 3. A payment whose capture fails.
    /// 4. A payment that is cancelled.
    pub(in crate::adyen) fn play_everything(&self) -> [String; 4] {
        use PaymentStep::{Authorize, Cancel, Capture, Refund};
        let gateway = self.gateway(&settings(CLUSTER));
        let ids = [1, 2, 3, 4].map(|order| self.buy(&call(order, Authorize, ""), "visa"));
        for (order, id) in (1..).zip(&ids[..3]) {
            now(gateway.capture(&call(order, Capture, id)));
        }
        now(gateway.cancel(&call(4, Cancel, &ids[3])));
        // The second one is refused.
        for (tickets, amount) in [(".t1", 3_000), (".t2", 8_000)] {
            let mut refund = call(1, Refund, &ids[0]);
            (refund.key, refund.amount) = (refund.key.clone() + tickets, Money(amount));
            now(gateway.refund(&refund));
        }
        let play = |account: &mut Account| {
            let failed = account.refund_in_customer_area(&ids[0], 1_000)?;
            let reversed = account.refund_in_customer_area(&ids[0], 500)?;
            account.fail_refund(&failed)?;
            account.reverse_refund(&reversed)?;
            account.pay_out();
            account.charge_back(&ids[1], 4_000)?;
            account.reverse_chargeback(&ids[1])?;
            account.charge_back(&ids[1], 4_000)?;
            account.fail_capture(&ids[2])
        };
        play(&mut self.account()).expect("the states allow it");
        self.account().pay_out();
        ids
    }
}

impl AdyenServer for StandIn {
    fn send<'a>(&'a self, request: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        let (method, path) = (request.method, request.path);
        let (status, mut body) = self.account().answer(method, path, request.headers, request.body);
        if !request.is_report {
            self.exchanges.lock().expect("no panic").push(Exchange {
                path: path.to_owned(),
                request: String::from_utf8_lossy(request.body).into_owned(),
                status,
                answer: String::from_utf8_lossy(&body).into_owned(),
            });
        } else if path.ends_with("_1.csv") {
            body = self.report.lock().expect("no panic").clone().unwrap_or(body);
        }
        ready(Some((status, body))).boxed()
    }
}
