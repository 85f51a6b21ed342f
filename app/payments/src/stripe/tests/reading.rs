//! The reading of a payment's refunds, which is complete or fails.

use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use ledger::payments::RefundStatus::{Failed, Pending, Succeeded};
use service_client::Request;

use super::*;
use crate::PaymentReading;
use crate::transport::Transport;

/// A payment whose refunds fill two pages, the newest first. The second page has this status.
struct TwoPages(u16);

impl Transport for TwoPages {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        let page = |refunds: &[(&str, u64)], has_more: bool| {
            let refunds = refunds.iter().map(|&(status, amount)| {
                let mut refund = refund(status);
                (refund["id"], refund["amount"]) = (json!(format!("re_{amount}")), json!(amount));
                refund
            });
            json!({ "object": "list", "has_more": has_more, "data": refunds.collect::<Value>() })
        };
        let answer = match request.path {
            path if path.starts_with("/v1/payment_intents/pi_1") => (200, intent("succeeded")),
            path if path.contains("pi_former") => (404, error("invalid_request_error", "resource_missing")),
            path if !path.contains("starting_after=re_4") => {
                (200, page(&[("requires_action", 5), ("canceled", 4)], true))
            }
            _ if self.0 != 200 => (self.0, Value::Null),
            _ => {
                let refunds = [("failed", 3), ("pending", 20), ("succeeded", 100)];
                (200, page(&refunds, false))
            }
        };
        ready(Some(answer)).boxed()
    }
}

async fn read_with(status: u16, payment: &str) -> Result<PaymentReading, String> {
    let gateway = crate::stripe::connect(&standin::settings(), Box::new(TwoPages(status)));
    let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
    gateway.read_payment(THIS_ORDER, payment).await
}

#[tokio::test]
async fn all_pages_are_read_and_only_failed_refunds_leave_their_money() {
    let reading = read_with(200, "pi_1").await.expect("a reading");
    let refunds = reading.refunds.iter().map(|it| (it.amount.0, it.status));
    let expected = [(100, Succeeded), (20, Pending), (3, Failed), (4, Failed), (5, Pending)];
    assert_eq!(refunds.collect::<Vec<_>>(), expected);
    assert_eq!(reading.left, Money(9_875));
}

#[tokio::test]
async fn a_missing_page_fails_the_read() {
    for status in [403, 500] {
        assert!(read_with(status, "pi_1").await.is_err(), "{status}");
    }
}

#[tokio::test]
async fn a_payment_of_another_account_is_absent() {
    assert_eq!(read_with(200, "pi_former").await, Ok(PaymentReading::absent()));
}

#[tokio::test]
async fn the_return_of_an_absent_payment_fails_only_at_a_replaced_account() {
    let gateway = crate::stripe::connect(&standin::settings(), Box::new(TwoPages(200)));
    let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
    let call = call("pi_former", false);
    let replaced = refused(crate::ACCOUNT_REPLACED);
    for (has_replaced, expected) in [(false, GatewayAnswer::Unknown), (true, replaced)] {
        let answer = crate::refund_calls::return_payment(&*gateway, &call, has_replaced);
        assert_eq!(answer.await, expected);
    }
}
