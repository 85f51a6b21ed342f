//! Actions of others at Adyen. Buyers pay on the hosted page, whatever has become of their order: some twice, and some
//! after the page has expired. Banks take money back and return refunds, and organizers refund in the Customer Area.
//!
//! A payment has either a dispute or a refund in the Customer Area.

use std::sync::Arc;
use std::time::Duration;

use test_adyen::{Failure, Session, State};

use super::{Adyen, Books, order_of};

/// Percentage of buyers whose method takes the money at once.
const AT_ONCE_PERCENT: u64 = 30;
/// Percentage of buyers who take many seconds.
const SLOW_PERCENT: u64 = 15;
/// Percentage of pages that are paid twice while there are faults.
const TWICE_PERCENT: u64 = 15;
/// Percentage of pages that are left open, in runs that wait for their expiry.
const ABSENT_PERCENT: u64 = 20;
/// Longer than the time after a page's expiry for which Usher expects its payment.
const LATE_MS: u64 = 65_000;

impl Adyen {
    /// `_under_way` keeps the run from settling.
    pub(super) async fn use_page(self: Arc<Self>, session: Session, _under_way: Arc<()>) {
        let pages_expire = self.scenario.second_account.is_some_and(|it| it.pages_expire);
        let may_expire = pages_expire && !self.is_healed();
        if may_expire && self.happens(ABSENT_PERCENT, "34 a hosted page expires") {
            let left_ms = session.expires_ms.saturating_sub((self.now_ms)());
            tokio::time::sleep(Duration::from_millis(left_ms)).await;
            self.books().refused.insert(session.reference.clone());
            tokio::time::sleep(Duration::from_millis(LATE_MS)).await;
            if self.happens(50, "34 an expired page is paid") {
                self.pay_anyway(&session);
            }
            return;
        }
        if self.random.percent(SLOW_PERCENT) {
            self.wait(3_000, 15_000).await;
        } else {
            self.wait(50, 1_500).await;
        }
        if self.happens(self.scenario.decline_percent, "34 a card is declined") {
            // A page that has expired is noticed below.
            let _ = self.change(|books| books.account.refuse(&session.id, "visa"));
            self.wait(50, 1_500).await;
        }
        self.change(|books| match books.account.pay(&session.id, self.method()) {
            Ok(paid) => _ = books.results.insert(session.url.clone(), paid.result),
            // The clock of the node that has opened it was behind.
            Err(_) => _ = books.refused.insert(session.reference.clone()),
        });
        if self.random.percent(TWICE_PERCENT) {
            self.wait(1, 8_000).await;
            if !self.is_healed() {
                self.fault_counts.count("34 a hosted page is paid twice");
                self.pay_anyway(&session);
            }
        }
    }

    fn method(&self) -> &'static str {
        if self.random.percent(AT_ONCE_PERCENT) {
            "ideal"
        } else {
            "visa"
        }
    }

    fn pay_anyway(&self, session: &Session) {
        let paid = self.change(|books| books.account.pay_anyway(&session.id, self.method()));
        paid.expect("the page offers the method");
    }

    /// Waits, and acts unless the faults have ended. Returns whether the state of the payment has allowed it.
    async fn later(&self, action: impl FnOnce(&mut Books) -> Option<&'static str>) -> bool {
        self.wait(1, 12_000).await;
        !self.is_healed() && self.act(action)
    }

    /// `action` returns its row of the fault list.
    fn act(&self, action: impl FnOnce(&mut Books) -> Option<&'static str>) -> bool {
        let row = self.change(action);
        row.inspect(|row| self.fault_counts.count(row)).is_some()
    }

    pub(super) async fn after_refund(self: Arc<Self>, id: String, refund: String) {
        let percent = self.fault_rates().refund_sent_back_percent;
        self.repeat_refund(&id, &refund, percent).await;
        if !self.random.percent(percent) {
            return;
        }
        self.later(|books| {
            let failed = if self.random.percent(50) {
                books.account.fail_refund_with(&refund, Failure::EXPIRED_CARD)
            } else {
                books.account.reverse_refund(&refund)
            };
            failed.ok().map(|()| "34 a bank sends a refund back")
        })
        .await;
    }

    pub(super) async fn after_capture(self: Arc<Self>, id: String) {
        let rates = self.fault_rates();
        self.repeat_capture(&id, rates.dispute_percent).await;
        if self.random.percent(rates.returned_by_people_percent) {
            self.later(|books| self.refund_by_hand(books, &id)).await;
            return;
        }
        let win = |books: &mut Books| {
            let won = books.account.reverse_chargeback(&id);
            won.ok().map(|()| "34 a dispute is won")
        };
        if !(self.random.percent(rates.dispute_percent) && self.later(|books| self.take_back(books, &id)).await) {
            return;
        }
        self.duplicate_chargeback(&id).await;
        let is_won = !self.is_ambiguous(&id) && self.random.percent(50) && self.later(win).await;
        if is_won && self.random.percent(30) {
            self.later(|books| self.charge_back(books, &id)).await;
        }
    }

    /// Whether a further reversal would look like a repeated delivery of the duplicate's. Usher then only raises an
    /// alarm.
    fn is_ambiguous(&self, id: &str) -> bool {
        let account = &self.books().account;
        let payment = account.payment(id);
        !account.names_reversed_disputes && payment.is_some_and(|it| it.chargebacks.len() > 1)
    }

    pub(in crate::gateway) fn dispute_now(&self, order: &str) {
        if self.fault_rates().dispute_percent == 0 {
            return;
        }
        self.act(|books| {
            let mut payments = books.account.payments().iter();
            let sale = payments
                .find(|it| order_of(&it.merchant_reference) == order && books.captured_by_call.contains(&it.reference));
            let id = sale?.reference.clone();
            self.take_back(books, &id)
        });
    }

    /// What an undisputed payment has left.
    pub(super) fn untouched_balance(books: &Books, id: &str) -> Option<u64> {
        let payment = books.account.payment(id)?;
        let is_untouched = payment.state == State::Captured
            && payment.chargebacks.is_empty()
            && !books.awaiting_correction.contains(id)
            && !books.returned_by_people.contains_key(id);
        Some(payment.balance()).filter(|balance| is_untouched && *balance > 0)
    }

    /// Returns the whole payment, or a little as an apology.
    fn refund_by_hand(&self, books: &mut Books, id: &str) -> Option<&'static str> {
        let balance = Self::untouched_balance(books, id)?;
        let amount = if self.random.percent(40) { balance } else { 1 };
        books.account.refund_in_customer_area(id, amount).ok()?;
        books.returned_by_people.insert(id.to_owned(), amount);
        Some("34 people return money at the provider")
    }

    fn take_back(&self, books: &mut Books, id: &str) -> Option<&'static str> {
        Self::untouched_balance(books, id)?;
        if books.account.payment(id)?.refunds.is_empty() && self.random.percent(25) {
            books.account.fail_capture_with(id, Failure::REVOKED).ok()?;
            return Some("34 a debit bounces");
        }
        self.charge_back(books, id)
    }

    fn charge_back(&self, books: &mut Books, id: &str) -> Option<&'static str> {
        let payment = books.account.payment(id);
        let payment = payment.filter(|_| !books.awaiting_correction.contains(id))?;
        let amount = match (payment.chargebacks.first(), payment.balance()) {
            // The bank takes only money that the payment still has.
            (Some(first), balance) => Some(first.value).filter(|it| *it <= balance)?,
            (None, balance @ 2..) if self.random.percent(30) => self.random.between(1, balance - 1),
            (None, balance) => balance,
        };
        books.account.charge_back(id, amount).ok()?;
        Some("34 a payment is charged back")
    }
}
