//! Movements that Adyen corrects by itself: it repeats captures and refunds after a technical issue, and defends
//! duplicate chargebacks.
//!
//! A correction follows within seconds, also after the faults have ended. No run lasts the ten days after which Usher
//! stops waiting.

use test_adyen::{Account, Failure};

use super::{Adyen, Books};

/// Percentage of chargebacks that are made twice.
const DUPLICATE_PERCENT: u64 = 50;

impl Adyen {
    pub(super) async fn repeat_capture(&self, id: &str, percent: u64) {
        let fail = |books: &mut Books| {
            Self::untouched_balance(books, id)?;
            books.account.fail_capture_with(id, Failure::ACQUIRER_ERROR).ok()
        };
        let row = "34 a capture fails, and is repeated";
        self.correct(id, percent, row, fail, |account, ()| account.recapture(id))
            .await;
    }

    pub(super) async fn repeat_refund(&self, id: &str, refund: &str, percent: u64) {
        let fail = |books: &mut Books| books.account.fail_refund_with(refund, Failure::ISSUER_UNAVAILABLE).ok();
        let row = "34 a refund fails, and is repeated";
        self.correct(id, percent, row, fail, |account, ()| account.repeat_refund(refund))
            .await;
    }

    pub(super) async fn duplicate_chargeback(&self, id: &str) {
        let duplicate = |books: &mut Books| {
            let amount = books.account.payment(id)?.chargebacks.first()?.value;
            books.account.open_dispute(id, amount).ok()
        };
        let defend = |account: &mut Account, dispute: String| account.reverse_dispute(&dispute);
        let row = "34 a chargeback is made twice";
        self.correct(id, DUPLICATE_PERCENT, row, duplicate, defend).await;
    }

    /// With a probability of `percent` %, makes a movement of the payment `id`, and later its correction. `movement`
    /// returns `None` if the payment's state does not allow it.
    async fn correct<T>(
        &self,
        id: &str,
        percent: u64,
        row: &'static str,
        movement: impl FnOnce(&mut Books) -> Option<T>,
        correction: impl FnOnce(&mut Account, T) -> Result<(), String>,
    ) {
        if !self.random.percent(percent) {
            return;
        }
        self.wait(1, 6_000).await;
        let made = self.change(|books| {
            if self.is_healed() || books.awaiting_correction.contains(id) {
                return None;
            }
            let made = movement(books)?;
            books.awaiting_correction.insert(id.to_owned());
            Some(made)
        });
        let Some(made) = made else { return };
        self.fault_counts.count(row);
        let _under_way = self.under_way.clone();
        self.wait(1, 15_000).await;
        let corrected = self.change(|books| {
            books.awaiting_correction.remove(id);
            correction(&mut books.account, made)
        });
        corrected.expect("no other action undoes the movement");
    }
}
