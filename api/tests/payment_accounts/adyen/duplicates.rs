//! Goal: once a repeated capture or refund may have failed again, no webhook moves money or ends the suspension,
//! whatever its date.
//!
//! Method: the stand-in makes the real movements and writes the settlement reports. The tests add duplicates with later
//! dates.

use ::sale::payment_notices::Doubt;
use api_types::problem::Code;
use catalogue::text;
use serde_json::Value;
use test_adyen::{Event, Failure};

use super::failures::ORDERS_OF_THREE;
use super::{Order, Sale};

/// A paid order of €100 with a movement that can fail: its capture, or a refund of €50.
struct Movement<'a> {
    sale: &'a Sale,
    order: Order<'a>,
    payment: String,
    refund: Option<String>,
}

impl<'a> Movement<'a> {
    async fn new(sale: &'a Sale, row: u32, is_refund: bool) -> Self {
        let (order, payment) = sale.buy(row, "visa").await;
        let mut refund = None;
        if is_refund {
            let event = sale.refund_ticket(&order, &payment).await;
            sale.send(std::slice::from_ref(&event)).await;
            refund = Some(event.reference);
        }
        Self {
            sale,
            order,
            payment,
            refund,
        }
    }

    fn fail(&self, failure: Failure) -> Event {
        let failed = match &self.refund {
            Some(refund) => self.sale.account().fail_refund_with(refund, failure),
            None => self.sale.account().fail_capture_with(&self.payment, failure),
        };
        failed.unwrap();
        self.sale.last_events(1).remove(0)
    }

    fn repeat(&self) -> Event {
        let repeated = match &self.refund {
            Some(refund) => self.sale.account().repeat_refund(refund),
            None => self.sale.account().recapture(&self.payment),
        };
        repeated.unwrap();
        self.sale.last_events(1).remove(0)
    }

    /// Whether the order is suspended, and whether the failure is posted.
    async fn state(&self) -> (bool, bool) {
        let name = self.refund.as_ref().map_or("failed", |_| "owed");
        let is_suspended = self.order.suspension().await != Value::Null;
        (is_suspended, self.order.money(name).await > 0)
    }
}

const MADE: (bool, bool) = (false, false);
const SUSPENDED: (bool, bool) = (true, false);
const FAILED: (bool, bool) = (false, true);

/// A duplicate whose date is later than all real events of its payment.
fn redated(event: &Event) -> Event {
    Event {
        at_ms: event.at_ms + 60_000,
        ..event.clone()
    }
}

#[tokio::test]
async fn a_duplicate_repetition_does_not_hide_a_second_failure_in_any_order() {
    for is_refund in [false, true] {
        let sale = Sale::start().await;
        let mut movements = Vec::new();
        for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
            let it = Movement::new(&sale, row, is_refund).await;
            sale.send(&[it.fail(Failure::ACQUIRER_ERROR)]).await;
            let repetition = it.repeat();
            let second = it.fail(Failure::ACQUIRER_ERROR);
            let events = [redated(&repetition), repetition, second];
            for turn in turns {
                sale.send(&events[turn..=turn]).await;
                if turn == 2 {
                    assert_eq!(it.state().await, SUSPENDED, "{is_refund} {turns:?}");
                }
            }
            assert_eq!(it.state().await, SUSPENDED, "{is_refund} {turns:?}");
            movements.push(it);
        }
        // Adyen may still repeat the failures that the report confirms.
        sale.decide_by_later_report().await;
        assert_eq!(movements[0].state().await, SUSPENDED);
        sale.end_expired(11).await;
        sale.decide_by_later_report().await;
        for it in movements {
            assert_eq!(it.state().await, FAILED, "{is_refund}");
        }
    }
}

#[tokio::test]
async fn a_final_failure_after_a_repetition_is_posted_only_if_a_report_shows_it() {
    let sale = Sale::start().await;
    for (row, is_refund) in [(1, false), (3, true)] {
        let real = Movement::new(&sale, row, is_refund).await;
        let doubled = Movement::new(&sale, row + 1, is_refund).await;
        let repeated = [real.fail(Failure::ACQUIRER_ERROR), real.repeat()];
        sale.send(&repeated).await;
        sale.send(&[real.fail(Failure::REVOKED)]).await;
        let first = doubled.fail(Failure::REVOKED);
        let duplicate = redated(&first);
        sale.send(&[first, doubled.repeat(), duplicate]).await;
        assert_eq!([real.state().await, doubled.state().await], [SUSPENDED; 2]);
        sale.decide_by_later_report().await;
        assert_eq!([real.state().await, doubled.state().await], [FAILED, MADE]);

        // Neither the same webhooks nor a duplicate of the repetition undo the posted failure.
        sale.send_all().await;
        assert_eq!(real.state().await, FAILED);
        sale.send(&[redated(&repeated[1])]).await;
        assert_eq!(real.state().await, (true, true));
        sale.decide_by_later_report().await;
        assert_eq!(real.state().await, FAILED);

        // Adyen has repeated this movement after a final code, so it may do that again.
        sale.send(&[doubled.fail(Failure::ACQUIRER_ERROR)]).await;
        sale.decide_by_later_report().await;
        assert_eq!(doubled.state().await, SUSPENDED);
    }
}

#[tokio::test]
async fn a_duplicate_repetition_does_not_settle_a_refund_that_the_bank_has_sent_back() {
    let sale = Sale::start().await;
    let it = Movement::new(&sale, 1, true).await;
    let events = [it.fail(Failure::ACQUIRER_ERROR), it.repeat()];
    sale.send(&events).await;
    let refund = &events[1].reference;
    sale.account().reverse_refund(refund).unwrap();
    sale.send(&sale.last_events(1)).await;
    sale.send(&events.each_ref().map(redated)).await;
    sale.decide_by_later_report().await;
    assert_eq!(it.state().await, FAILED);
}

#[tokio::test]
async fn an_operator_decides_only_a_doubtful_suspension_and_only_once() {
    let sale = Sale::start().await;
    let context = &sale.server.context;
    let cases = [(false, MADE), (false, FAILED), (true, MADE), (true, FAILED)];
    for (row, (is_refund, expected)) in (1..).zip(cases) {
        let it = Movement::new(&sale, row, is_refund).await;
        let order = text::parse_order(&it.order.id).unwrap();
        let id = it.refund.as_ref().unwrap_or(&it.payment);
        let refusal = async |id: &str| {
            let found = Doubt::find(context, order, id).await;
            found.err().map(|problem| problem.code())
        };
        let failure = it.fail(Failure::ACQUIRER_ERROR);
        sale.send(std::slice::from_ref(&failure)).await;
        assert_eq!(refusal(id).await, Some(Code::NOT_FOUND));
        sale.send(&[it.repeat(), redated(&failure)]).await;
        assert_eq!(refusal("OTHER").await, Some(Code::NOT_FOUND));

        let doubt = Doubt::find(context, order, id).await.unwrap();
        doubt.decide(context, expected == MADE).await.unwrap();
        assert_eq!(it.state().await, expected, "{is_refund}");
        assert_eq!(refusal(id).await, Some(Code::NOT_FOUND));
        let again = doubt.decide(context, expected != MADE).await;
        assert_eq!(again.unwrap_err().code(), Code::NOT_FOUND);
        assert_eq!(it.state().await, expected, "{is_refund}");
    }
}
