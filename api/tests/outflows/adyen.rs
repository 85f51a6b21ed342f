//! Adyen's stand-in as a [`Provider`].

use std::ops::Range;
use std::sync::{Arc, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use futures::future::{BoxFuture, ready};
use payments::{AdyenRequest, AdyenServer, AdyenSettings, PaymentGateway, ProviderSettings, connect_adyen};
use test_adyen::{API_KEY, Account, Chargeback, HMAC_KEY, Payment, Refund};
use test_server::LocalBackend;
use test_server::server::{CLUSTER, request};

use super::oracle::Movement;
use super::provider::{ACCOUNT, Faults, Provider, StandIn, WEBHOOK_PATH};

const MERCHANT: &str = "OperaECOM";

pub fn open(clock: Arc<LocalBackend>) -> Box<dyn Provider> {
    Box::new(StandIn::new(Account::new(MERCHANT), clock))
}

impl StandIn<Account> {
    fn adyen(&self) -> MutexGuard<'_, Account> {
        let (mut account, now_ms) = self.lock();
        account.now_ms = now_ms;
        account
    }

    fn payment(&self) -> Payment {
        self.adyen().payments()[0].clone()
    }
}

impl AdyenServer for StandIn<Account> {
    fn send<'a>(&'a self, call: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        Box::pin(ready(self.transmit(call.method, || {
            let mut account = self.adyen();
            account.answer(call.method, call.path, call.headers, call.body)
        })))
    }
}

impl Provider for StandIn<Account> {
    fn connect(&self) -> Arc<dyn PaymentGateway> {
        let settings = ProviderSettings {
            secret_key: Some(API_KEY.to_owned()),
            methods: Some(vec!["scheme".to_owned()]),
            webhook_secrets: vec![HMAC_KEY.into()],
            shop_url: "https://tickets.example".to_owned(),
            cluster: CLUSTER.to_owned(),
            account: Some(ACCOUNT.to_owned()),
            adyen: AdyenSettings {
                merchant_account: Some(MERCHANT.to_owned()),
                report_delay_hours: Some(0),
                ..AdyenSettings::default()
            },
            ..ProviderSettings::default()
        };
        connect_adyen(&settings, Box::new(self.clone())).expect("valid settings")
    }

    fn faults(&self) -> MutexGuard<'_, Faults> {
        self.lock_faults()
    }

    fn pay_on_page(&self, url: &str) {
        self.adyen().pay(url, "visa").expect("an open page");
    }

    fn refunds(&self) -> Vec<Movement> {
        let movement = |it: &Refund| Movement {
            id: it.reference.clone(),
            amount: it.value,
            is_live: !it.has_failed,
        };
        let account = self.adyen();
        let payments = account.payments().iter();
        payments.flat_map(|it| &it.refunds).map(movement).collect()
    }

    fn chargebacks(&self) -> Vec<Movement> {
        let movement = |it: &Chargeback| Movement {
            id: it.reference.clone(),
            amount: it.value,
            is_live: !it.is_reversed,
        };
        let account = self.adyen();
        let chargebacks = account.payments().iter().flat_map(|it| &it.chargebacks);
        chargebacks.map(movement).collect()
    }

    fn refund_in_dashboard(&self, amount: u64) -> bool {
        let payment = self.payment().reference;
        let refunded = self.adyen().refund_in_customer_area(&payment, amount);
        refunded.is_ok()
    }

    fn fail_refund(&self, position: usize) {
        let refund = &self.payment().refunds[position].reference;
        self.adyen().fail_refund(refund).expect("a live refund");
    }

    fn dispute(&self) {
        let payment = self.payment();
        let opened = self.adyen().open_dispute(&payment.reference, payment.value);
        opened.expect("a captured payment");
    }

    fn win_dispute(&self) {
        let payment = self.payment().reference;
        self.adyen().reverse_chargeback(&payment).expect("a chargeback");
    }

    /// The account forgets a key by its own clock, after seven days.
    fn expire_keys(&self) -> Duration {
        Duration::from_hours(8 * 24)
    }

    fn close_report(&self) {
        self.adyen().pay_out();
    }

    fn events(&self) -> Range<usize> {
        0..self.adyen().events().len()
    }

    fn webhook(&self, event: usize) -> http::Request<Body> {
        let account = self.adyen();
        let body = account.webhook(&account.events()[event..=event]);
        let post = request("POST", WEBHOOK_PATH, "");
        post.body(Body::from(body)).expect("a request")
    }
}
